// Package release provides the sources and binaries of the released commits, from the Git history.
package release

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/hack/rename/names"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/filelock"
)

// Commit is the abbreviated hash of a released commit.
type Commit string

// Latest is the last release, 0.7.1.
const Latest Commit = "fad50e23"

// Path returns the path of a file in the commit's sources. They are unpacked once into the shared
// cache, because Go reuses compiled packages only at the same path. They get the checkout's API group
// and module path, in case make rename has changed those.
func (c Commit) Path(tb testing.TB, elements ...string) string {
	tb.Helper()
	cache, err := binaries.CacheDir()
	require.NoError(tb, err)
	root, err := binaries.CheckoutRoot()
	require.NoError(tb, err)
	current, err := names.Read(root)
	require.NoError(tb, err)
	dir := filepath.Join(cache, "releases", current.Group, strings.ReplaceAll(current.Module, "/", "_"), string(c))
	lock, err := filelock.Acquire(tb.Context(), dir+".lock", "a test", nil)
	require.NoError(tb, err)
	defer lock.Release() //nolint:errcheck // the kernel drops it in any case
	if _, err := os.Stat(dir); err != nil {
		c.unpack(tb, root, dir, current)
	}
	return filepath.Join(dir, filepath.Join(elements...))
}

func (c Commit) unpack(tb testing.TB, root, dir string, current names.Names) {
	tb.Helper()
	archive, err := exec.CommandContext(tb.Context(), "git", "-C", root, "archive", string(c)).Output()
	require.NoError(tb, err, "commit %s cannot be read from the Git history; in a shallow clone, run git fetch --unshallow", c)
	partial := dir + ".partial"
	require.NoError(tb, os.RemoveAll(partial))
	require.NoError(tb, os.Mkdir(partial, 0o755))
	extract := exec.CommandContext(tb.Context(), "tar", "-x", "-f", "-", "-C", partial)
	extract.Stdin = bytes.NewReader(archive)
	output, err := extract.CombinedOutput()
	require.NoError(tb, err, "%s", output)
	files, err := exec.CommandContext(tb.Context(), "git", "-C", root, "ls-tree", "-r", "-z", "--name-only", string(c)).Output()
	require.NoError(tb, err)
	require.NoError(tb, names.Change(partial, strings.FieldsFunc(string(files), func(r rune) bool { return r == 0 }), current))
	require.NoError(tb, os.Rename(partial, dir))
}

// Chart returns the folder of the commit's Helm chart.
func (c Commit) Chart(tb testing.TB) string {
	tb.Helper()
	return c.Path(tb, "charts", "autoscale-operator")
}

// Build compiles one of the commit's binaries, such as "manager", and returns its path. A binary that is built with
// further flags never replaces the released one.
func (c Commit) Build(tb testing.TB, name string, flags ...string) string {
	tb.Helper()
	path := c.Path(tb, "bin", name)
	if len(flags) > 0 {
		path = c.Path(tb, "bin", "variant", name)
	}
	args := slices.Concat([]string{"build", "-buildvcs=false", "-ldflags=-s -w", "-o", path}, flags, []string{"./cmd/" + name})
	build := exec.CommandContext(tb.Context(), "go", args...)
	build.Dir, build.Env = c.Path(tb), append(os.Environ(), "GOWORK=off")
	output, err := build.CombinedOutput()
	require.NoError(tb, err, "building %s of %s:\n%s", name, c, output)
	return path
}
