//go:build integration && release

package upgrade

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/crds"
	"example.com/platform/autoscale-operator/test/env/helm"
	"example.com/platform/autoscale-operator/test/env/install"
)

func TestCertManagerCheck(t *testing.T) {
	c, err := cluster.Start(t.Context(), cluster.Options{Dir: filepath.Join(t.TempDir(), "cluster")})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, c.Stop()) })
	dryRun := func(t *testing.T, version binaries.Tool, verb string) error {
		t.Helper()
		args := []string{verb, chart.Name, currentChart, "--dry-run=server"}
		if verb == "template" { // A Helm 3 that is built from source assumes Kubernetes 1.20.
			args = append(args, "--kube-version="+chart.OldestKubernetes)
		}
		_, err := helm.New(t, version, c.Kubeconfig()).Run(t.Context(), args...)
		return err
	}
	versions := []binaries.Tool{binaries.Helm3, binaries.Helm4}
	for _, version := range versions {
		t.Run(fmt.Sprintf("stops %s install without cert-manager", version), func(t *testing.T) {
			assert.ErrorContains(t, dryRun(t, version, "install"), "the cluster does not have cert-manager")
		})
	}

	certManager, err := crds.CertManager(t.Context())
	require.NoError(t, err)
	require.NoError(t, install.ApplyCRDs(t.Context(), c.Config(), certManager))
	for _, version := range versions {
		for _, verb := range []string{"install", "template"} {
			t.Run(fmt.Sprintf("passes %s %s with cert-manager", version, verb), func(t *testing.T) {
				assert.NoError(t, dryRun(t, version, verb))
			})
		}
	}
}
