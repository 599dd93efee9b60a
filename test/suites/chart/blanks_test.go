package chart

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/chart"
)

// fixedSecret makes two renderings comparable.
var fixedSecret = "webhook.pathSecret=" + strings.Repeat("a", 32)

// chartForReuse returns a copy of the chart as helm upgrade --reuse-values sees it. Its defaults lack what the
// release has set to null, so Helm leaves those nulls in the values.
func chartForReuse(t *testing.T, nulls ...[]string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), chart.Name)
	require.NoError(t, os.CopyFS(dir, os.DirFS(chartDir)))
	defaults := readValues(t, filepath.Join(dir, "values.yaml"))
	for _, path := range nulls {
		unstructured.RemoveNestedField(defaults, path...)
	}
	text, err := yaml.Marshal(defaults)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "values.yaml"), text, 0o600))
	return dir
}

func withNulls(t *testing.T, values map[string]any, paths ...[]string) map[string]any {
	t.Helper()
	for _, path := range paths {
		require.NoError(t, unstructured.SetNestedField(values, nil, path...))
	}
	return values
}

// valuesThatKeepDefaults returns the paths of all switches, numbers and modes, and of the values whose default is empty.
func valuesThatKeepDefaults(t *testing.T) [][]string {
	t.Helper()
	root := readSchema(t)
	defaults := readValues(t, filepath.Join(chartDir, "values.yaml"))
	// The first two count as false. The operator has its own defaults for the others, which are not rendered then.
	exceptions := []string{"rbac.aggregate", "crds.enabled", "config.limits.maxReplicas", "config.claims.requirePermission", "webhook.pathSecret"}
	return slices.DeleteFunc(leaves(defaults, nil), func(path []string) bool {
		value := get(defaults, path)
		if value == nil || slices.Contains(exceptions, strings.Join(path, ".")) { // get finds nothing inside a list.
			return true
		}
		s := root
		for _, step := range path {
			s = s.at(root, step)
		}
		text, _ := value.(string)
		return text != "" && s.resolve(root)["enum"] == nil
	})
}

func TestBlankValues(t *testing.T) {
	t.Run("keep the default of a switch, a number or a mode", func(t *testing.T) {
		want, err := chart.Files(&chart.Release{}, chart.Set(fixedSecret))
		require.NoError(t, err)
		paths := valuesThatKeepDefaults(t)
		require.Contains(t, paths, []string{"crds", "keep"})
		for name, dir := range map[string]string{"in a values file": chartDir, "with --reuse-values": chartForReuse(t, paths...)} {
			got, err := chart.Files(&chart.Release{Chart: dir, Upgrade: true}, withNulls(t, chart.Set(fixedSecret), paths...))
			require.NoError(t, err, name)
			for file := range want {
				assert.Equal(t, want[file], got[file], "%s %s", file, name)
			}
		}
	})

	t.Run("are resolved by every template, because Helm promises no order", func(t *testing.T) {
		for _, pattern := range []string{"*.yaml", "*/*.yaml", "NOTES.txt"} {
			files, err := filepath.Glob(filepath.Join(chartDir, "templates", pattern))
			require.NoError(t, err)
			for _, file := range files {
				assert.True(t, strings.HasPrefix(read(t, file), `{{- include "autoscale-operator.resolveBlanks" . -}}`), file)
			}
		}
	})

	t.Run("remove a list, a label, a resource or a time, even with --reuse-values", func(t *testing.T) {
		paths := [][]string{
			{"topologySpreadConstraints"}, {"nodeSelector", "kubernetes.io/os"}, {"resources", "limits", "memory"},
			{"certificates", "duration"}, {"certificates", "renewBefore"}, {"certificates", "caDuration"}, {"certificates", "caRenewBefore"},
			{"metrics", "serviceMonitor", "interval"}, {"metrics", "prometheusRule"}, {"metrics", "dashboard"},
		}
		values := withNulls(t, chart.Set("crds.enabled=false,metrics.serviceMonitor.enabled=true"), paths...)
		objects, err := chart.Render(chart.Release{Chart: chartForReuse(t, paths...)}, values)
		require.NoError(t, err)
		// A server-side apply rejects a null in a custom resource.
		for name, kind := range map[string]string{chart.Name + "-ca": "Certificate", chart.Name + "-serving": "Certificate", chart.Name: "ServiceMonitor"} {
			assert.NotContains(t, canonical(t, find(t, objects, kind, name)), "null", name)
		}
		assert.NotRegexp(t, "null|topologySpreadConstraints|kubernetes.io/os|512Mi", canonical(t, find(t, objects, "Deployment", chart.Name)))
	})

	t.Run("count as false where the default could fail an upgrade or widen tenants' rights", func(t *testing.T) {
		const others = ",serviceAccount.name=mine,webhook.port=8443"
		switches := []string{"rbac.aggregate", "crds.enabled", "serviceAccount.create", "metrics.enabled", "rbac.create", "podDisruptionBudget.enabled"}
		release := chart.Release{Upgrade: true, Stored: []*unstructured.Unstructured{
			objectOf(t, "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: autoscale-operator}}"),
			objectOf(t, "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: autoscale-operator, namespace: autoscale-operator-system}}"),
		}}
		blank := chart.Set(strings.Join(switches, "=null,") + "=null," + fixedSecret + others)
		want, err := chart.Render(release, chart.Set(strings.Join(switches, "=false,")+"=false,"+fixedSecret+others))
		require.NoError(t, err)
		got, err := chart.Render(release, blank)
		require.NoError(t, err)
		assert.Equal(t, want, got)

		notes, err := chart.Notes(release, blank)
		require.NoError(t, err)
		for _, name := range switches {
			assert.Contains(t, notes, "WARNING: "+name+" is null or blank, and counts as false")
			assert.Regexp(t, "(?m)^\\| [^|]*`"+name+"`[^|]*\\|[^|]*\\|$", read(t, chartDir, "README.md"))
		}
	})

	for name, others := range map[string]string{"image.repository": "", "metrics.prometheusRule.runbookURL": ",metrics.prometheusRule.enabled=true"} {
		t.Run("are rejected for "+name+", whose default depends on who has packaged the chart", func(t *testing.T) {
			_, err := chart.Render(chart.Release{}, chart.Set(name+"=null"+others))
			assert.ErrorContains(t, err, name+" is null or blank")
		})
	}
}

func objectOf(t *testing.T, manifest string) *unstructured.Unstructured {
	t.Helper()
	object := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(manifest), &object.Object))
	return object
}
