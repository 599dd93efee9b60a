package script

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/helm"
)

// NewReader imitates a new user's shell: a folder with links to the checkout's charts and
// config, kubectl with the plugin, helm, and the administrator's kubeconfig. The user's own
// settings and caches are kept out.
func NewReader(tb testing.TB, kubeconfig string) *Reader {
	tb.Helper()
	plugin, err := binaries.Checkout(tb.Context(), os.Stderr, "./cmd/kubectl-autoscaler")
	require.NoError(tb, err)
	root, err := binaries.CheckoutRoot()
	require.NoError(tb, err)
	r, bin := newShell(tb, kubeconfig)
	require.NoError(tb, os.Symlink(plugin, filepath.Join(bin, "kubectl-autoscaler")))
	for _, name := range []string{"charts", "config"} {
		require.NoError(tb, os.Symlink(filepath.Join(root, name), filepath.Join(r.Dir, name)))
	}
	r.Env = append(r.Env, "HOME="+tb.TempDir())
	return r
}

// NewBuilder imitates the shell of a user who builds from source: an empty folder, kubectl without the
// plugin, and helm. $REPO is the checkout, and $GOBIN is an otherwise unused folder in the PATH. Builds are for
// one platform and use Go's ordinary flags instead of the reproducible ones, so that they find their dependencies in the cache.
func NewBuilder(tb testing.TB, kubeconfig string) *Reader {
	tb.Helper()
	root, err := binaries.CheckoutRoot()
	require.NoError(tb, err)
	r, bin := newShell(tb, kubeconfig)
	r.Env = append(r.Env, "REPO="+root, "GOBIN="+bin, "PROGRAM_BUILD=go build", "PLATFORMS=linux/"+runtime.GOARCH, "DOCKER_CONFIG="+tb.TempDir(),
		// The test may run under make, whose variables would reach the reader's make.
		"MAKEFLAGS=", "MAKELEVEL=")
	return r
}

// newShell returns a reader with kubectl and helm, and the folder that is first in its PATH.
func newShell(tb testing.TB, kubeconfig string) (r *Reader, bin string) {
	tb.Helper()
	tools, err := binaries.Build(tb.Context(), os.Stderr, binaries.Kubectl, binaries.Helm4)
	require.NoError(tb, err)
	bin, state := tb.TempDir(), tb.TempDir()
	require.NoError(tb, os.Symlink(tools.Path(binaries.Kubectl), filepath.Join(bin, "kubectl")))
	require.NoError(tb, os.Symlink(tools.Path(binaries.Helm4), filepath.Join(bin, "helm")))
	return &Reader{
		Dir: tb.TempDir(), Log: tb.Output(),
		Env: append(helm.Variables(state, kubeconfig), "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH")),
	}, bin
}
