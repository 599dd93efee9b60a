package chart

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling/spec"
	"example.com/platform/autoscale-operator/test/env/chart"
)

const withProfiles = "metricProfiles.enabled=true,config.endpoints[0].name=long-term,config.endpoints[0].url=http://thanos"

// metricProfiles returns the chart's profiles by name, including hooks.
func metricProfiles(t *testing.T, release chart.Release) map[string]*v1alpha1.MetricProfile {
	t.Helper()
	files, err := chart.Files(&release, chart.Set(withProfiles))
	require.NoError(t, err)
	found := map[string]*v1alpha1.MetricProfile{}
	for _, document := range strings.Split(files["autoscale-operator/templates/metricprofiles.yaml"], "\n---\n")[1:] {
		p := &v1alpha1.MetricProfile{}
		require.NoError(t, yaml.UnmarshalStrict([]byte(document), p), document)
		found[p.Name] = p
	}
	return found
}

func TestTheMetricProfilesAreValid(t *testing.T) {
	profiles := metricProfiles(t, chart.Release{})
	for _, name := range []string{"cpu", "cpu-cores", "memory", "memory-bytes", "http-requests"} {
		require.Contains(t, profiles, name)
		assert.Empty(t, spec.ValidateMetricProfile(profiles[name]), name)
		assert.True(t, profiles[name].Spec.RequireNamespaceMatcher)
		assert.Equal(t, "long-term", profiles[name].Spec.Endpoint)
	}
	assert.Len(t, profiles, 5)
}

// Helm adopts or rejects a profile left by an uninstalled release like any other object. A hook
// would delete it first.
func TestFC46_OnlyNewMetricProfilesWaitForTheWebhook(t *testing.T) {
	const hook = "helm.sh/hook"
	assert.Equal(t, "post-install", metricProfiles(t, chart.Release{})["cpu"].Annotations[hook])

	stored := &unstructured.Unstructured{Object: map[string]any{"apiVersion": v1alpha1.GroupVersion.String(), "kind": "MetricProfile"}}
	stored.SetName("cpu")
	again := metricProfiles(t, chart.Release{
		APIVersions: []string{v1alpha1.GroupVersion.String() + "/MetricProfile"}, Stored: []*unstructured.Unstructured{stored},
	})
	assert.NotContains(t, again["cpu"].Annotations, hook)
	assert.Contains(t, again["memory"].Annotations, hook)
}
