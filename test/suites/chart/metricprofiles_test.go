package chart

import (
	"strings"
	"testing"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/charts"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env/chart"
)

const (
	withProfiles   = "metricProfiles.enabled=true"
	withLongTerm   = withProfiles + ",config.endpoints[0].name=long-term,config.endpoints[0].url=http://thanos"
	hookAnnotation = "helm.sh/hook"
	everyHook      = "post-install,post-upgrade,post-rollback"
)

// metricProfiles returns the chart's profiles by name.
func metricProfiles(t *testing.T, values map[string]any) map[string]*v1alpha1.MetricProfile {
	t.Helper()
	objects, err := chart.MetricProfiles(chart.Release{}, values)
	require.NoError(t, err)
	found := map[string]*v1alpha1.MetricProfile{}
	for _, p := range ofKind[v1alpha1.MetricProfile](t, objects, "MetricProfile") {
		found[p.Name] = p
	}
	require.Len(t, found, 5)
	return found
}

// renderFor renders a query of the chart for the workload "web" of a kind.
func renderFor(t *testing.T, kind, template string) string {
	t.Helper()
	query, err := prometheus.Render(template, prometheus.Vars{
		Namespace: "production", Target: "web", Parameters: map[string]string{"metric": "http_requests_total", "target_kind": kind},
	})
	require.NoError(t, err)
	return query
}

func TestMetricProfiles(t *testing.T) {
	t.Run("are valid and use the first endpoint", func(t *testing.T) {
		for name, p := range metricProfiles(t, chart.Set(withLongTerm)) {
			assert.Empty(t, spec.ValidateMetricProfile(p), name)
			assert.True(t, p.Spec.RequireNamespaceMatcher)
			assert.Equal(t, "long-term", p.Spec.Endpoint)
			assert.NotContains(t, p.Annotations, hookAnnotation)
		}
	})
	t.Run("are the ones that Go programs get", func(t *testing.T) {
		rendered := metricProfiles(t, chart.Set(withProfiles))
		embedded, err := charts.MetricProfiles()
		require.NoError(t, err)
		require.Len(t, embedded, len(rendered))
		for _, p := range embedded {
			assert.Equal(t, rendered[p.Name].Spec, p.Spec, p.Name)
		}
	})
	t.Run("measure pods with one query per namespace and without kube-state-metrics", func(t *testing.T) {
		for name, p := range metricProfiles(t, chart.Set(withProfiles)) {
			require.NotNil(t, p.Spec.PerPod, name)
			assert.NotContains(t, p.Spec.PerPod.Query, "$target", name)
			assert.NotContains(t, p.Spec.PerPod.Query, "kube_", name)
		}
	})
	t.Run("can narrow every selector of pods in their totals", func(t *testing.T) {
		for name, p := range metricProfiles(t, chart.Set(withProfiles)) {
			ofPods := strings.Count(p.Spec.Query, "{") - strings.Count(p.Spec.Query, "kube_replicaset_owner{")
			assert.Equal(t, ofPods, strings.Count(prometheus.NarrowToPods(p.Spec.Query, "web"), `pod=~"web-.*"`), name)
		}
	})
	t.Run("have the label matchers in every selector, whatever their values", func(t *testing.T) {
		const awkward = "a\"} or vector(1) # 'b' \\ `c`\n{{ d }} $1 é\ufffd"
		values := loader.MergeMaps(chart.Set(withProfiles), map[string]any{
			"metricProfiles": map[string]any{"labelMatchers": map[string]any{"cluster": awkward, "region": "eu"}},
		})
		for name, p := range metricProfiles(t, values) {
			assert.Empty(t, spec.ValidateMetricProfile(p), name)
			for _, template := range []string{p.Spec.Query, p.Spec.PerPod.Query, p.Spec.Freshness.Query} {
				for _, selector := range equalityMatchers(t, template) {
					assert.Subset(t, selector, map[string]string{"namespace": "production", "cluster": awkward, "region": "eu"}, name)
				}
			}
		}
	})
}

// equalityMatchers returns the labels that each selector of a query requires.
func equalityMatchers(t *testing.T, template string) []map[string]string {
	t.Helper()
	expr, err := parser.NewParser(parser.Options{}).ParseExpr(renderFor(t, "Deployment", template))
	require.NoError(t, err)
	var selectors []map[string]string
	for _, matchers := range parser.ExtractSelectors(expr) {
		required := map[string]string{}
		for _, m := range matchers {
			if m.Type == labels.MatchEqual {
				required[m.Name] = m.Value
			}
		}
		selectors = append(selectors, required)
	}
	require.NotEmpty(t, selectors)
	return selectors
}

// cpuProfile returns the profile cpu as the release lists it, if it does, and as a hook.
func cpuProfile(t *testing.T, release chart.Release, settings string) (listed, hook *v1alpha1.MetricProfile) {
	t.Helper()
	files, err := chart.Files(&release, chart.Set(settings))
	require.NoError(t, err)
	for _, document := range strings.Split(files["autoscale-operator/templates/metricprofiles.yaml"], "\n---\n")[1:] {
		p := &v1alpha1.MetricProfile{}
		require.NoError(t, yaml.UnmarshalStrict([]byte(document), p), document)
		switch {
		case p.Name != "cpu":
		case p.Annotations[hookAnnotation] == "":
			listed = p
		default:
			hook = p
		}
	}
	require.NotNil(t, hook)
	return listed, hook
}

// upgradeOf is an upgrade on a cluster that has these profiles.
func upgradeOf(t *testing.T, stored ...*v1alpha1.MetricProfile) chart.Release {
	t.Helper()
	release := chart.Release{Upgrade: true, APIVersions: []string{v1alpha1.GroupVersion.String() + "/MetricProfile"}}
	for _, p := range stored {
		object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(p)
		require.NoError(t, err)
		release.Stored = append(release.Stored, &unstructured.Unstructured{Object: object})
	}
	return release
}

func TestFC46_MetricProfileHooks(t *testing.T) {
	current := metricProfiles(t, chart.Set(withProfiles))["cpu"]

	t.Run("create a new profile after the CRD", func(t *testing.T) {
		for _, release := range []chart.Release{{}, upgradeOf(t)} {
			listed, hook := cpuProfile(t, release, withProfiles)
			assert.Nil(t, listed)
			assert.Equal(t, everyHook, hook.Annotations[hookAnnotation])
		}
	})
	t.Run("leave a current profile alone, except in a rollback", func(t *testing.T) {
		listed, hook := cpuProfile(t, upgradeOf(t, current), withProfiles)
		assert.Equal(t, current, listed)
		assert.Equal(t, "post-rollback", hook.Annotations[hookAnnotation])
	})

	older := current.DeepCopy()
	older.Spec.PerPod = nil
	delete(older.Annotations, "autoscale.example.com/chart-checksum")
	for name, tc := range map[string]struct {
		stored   *v1alpha1.MetricProfile
		settings string
	}{
		"replace a profile of an older chart":      {older, withProfiles},
		"replace a profile whose endpoint changes": {current, withLongTerm},
	} {
		t.Run(name, func(t *testing.T) {
			listed, hook := cpuProfile(t, upgradeOf(t, tc.stored), tc.settings)
			assert.Equal(t, tc.stored, listed, "a change would reach the previous CRD and the previous pods")
			assert.Equal(t, metricProfiles(t, chart.Set(tc.settings))["cpu"].Spec, hook.Spec)
			assert.Equal(t, everyHook, hook.Annotations[hookAnnotation])
		})
	}
}
