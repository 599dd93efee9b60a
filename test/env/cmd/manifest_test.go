package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/chart"
)

func TestWriteManifests(t *testing.T) {
	write := func(t *testing.T, kubeVersion, values string) (crds, operator string) {
		t.Helper()
		dir := t.TempDir()
		require.NoError(t, writeManifests(dir, kubeVersion, chart.Set(values)))
		read := func(name string) string {
			text, err := os.ReadFile(filepath.Join(dir, name))
			require.NoError(t, err)
			return string(text)
		}
		return read(crdsFile), read(operatorFile)
	}
	count := func(manifest, kind string) int { return strings.Count(manifest, "\nkind: "+kind+"\n") }
	crds, operator := write(t, "", "metricProfiles.enabled=true")

	t.Run("keeps what users would lose out of the operator's file", func(t *testing.T) {
		for kind, want := range map[string]int{"Namespace": 1, "CustomResourceDefinition": 4, "MetricProfile": 5} {
			assert.Equal(t, want, count(crds, kind), kind)
			assert.Zero(t, count(operator, kind), kind)
		}
		assert.Equal(t, 1, count(operator, "Deployment"))
	})
	t.Run("protects only the other file from pruning", func(t *testing.T) {
		for _, annotation := range []string{"kustomize.toolkit.fluxcd.io/prune: disabled", "argocd.argoproj.io/sync-options: Prune=false,Delete=false"} {
			assert.Equal(t, strings.Count(crds, "\nkind: "), strings.Count(crds, annotation), annotation)
			assert.NotContains(t, operator, annotation)
		}
	})
	t.Run("leaves out Helm's hooks and ownership", func(t *testing.T) {
		assert.NotContains(t, crds+operator, "helm.sh/hook")
		assert.NotContains(t, crds+operator, "meta.helm.sh")
	})
	t.Run("has no profiles by default", func(t *testing.T) {
		crds, _ := write(t, "", "")
		assert.Zero(t, count(crds, "MetricProfile"))
	})
}
