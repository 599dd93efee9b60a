package chart

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/chart"
)

func renderKinds(t *testing.T, list string) ([]*unstructured.Unstructured, error) {
	t.Helper()
	values := map[string]any{}
	require.NoError(t, yaml.Unmarshal([]byte("config: {targetKinds: ["+list+"]}"), &values))
	return chart.Render(chart.Release{}, values)
}

func TestTargetKinds(t *testing.T) {
	const statefulSet = "{apiVersion: apps/v1, kind: StatefulSet}"
	defaults := render(t)
	rights := func(objects []*unstructured.Unstructured) []string {
		return granted(t, find(t, objects, "ClusterRole", chart.Name))
	}
	config := func(objects []*unstructured.Unstructured) string {
		return ofKind[corev1.ConfigMap](t, objects, "ConfigMap")[0].Data["config.yaml"]
	}

	for name, tc := range map[string]struct{ list, resource, group string }{
		"a built-in kind":          {statefulSet, "statefulsets", "apps"},
		"a kind of the core group": {"{apiVersion: v1, kind: ReplicationController}", "replicationcontrollers", ""},
		"an irregular plural":      {"{apiVersion: example.com/v1, kind: Proxy, resource: proxies}", "proxies", "example.com"},
	} {
		t.Run("grant only reading and scaling for "+name, func(t *testing.T) {
			objects, err := renderKinds(t, tc.list)
			require.NoError(t, err)
			added := slices.DeleteFunc(rights(objects), func(right string) bool { return slices.Contains(rights(defaults), right) })
			resource, scale := tc.resource+"."+tc.group, tc.resource+"/scale."+tc.group
			assert.ElementsMatch(t, []string{"get " + resource, "list " + resource, "watch " + resource, "get " + scale, "update " + scale}, added)
		})
	}

	t.Run("are in the configuration only if there are any", func(t *testing.T) {
		objects, err := renderKinds(t, statefulSet)
		require.NoError(t, err)
		assert.Contains(t, config(objects), "kind: StatefulSet")
		assert.NotContains(t, config(defaults), "targetKinds")
	})

	t.Run("leave the other policies as they are, except for the kinds that they accept in lower case", func(t *testing.T) {
		objects, err := renderKinds(t, statefulSet+", {apiVersion: argoproj.io/v1alpha1, kind: Rollout}")
		require.NoError(t, err)
		names := map[string]bool{}
		for _, o := range objects {
			id := o.GetKind() + " " + o.GetName()
			assert.False(t, names[id], "there are two of %s", id)
			names[id] = true
		}
		const addedSpellings = `,\"rollout\":\"Rollout\",\"statefulset\":\"StatefulSet\"`
		for _, o := range defaults {
			if !strings.Contains(o.GetKind(), "AdmissionPolicy") {
				continue
			}
			want, err := o.MarshalJSON()
			require.NoError(t, err)
			got, err := find(t, objects, o.GetKind(), o.GetName()).MarshalJSON()
			require.NoError(t, err)
			assert.JSONEq(t, string(want), strings.ReplaceAll(string(got), addedSpellings, ""))
		}
	})

	t.Run("may list Deployment", func(t *testing.T) {
		objects, err := renderKinds(t, "{apiVersion: apps/v1, kind: Deployment}")
		require.NoError(t, err)
		assert.Len(t, objects, len(defaults))
		assert.Equal(t, rights(defaults), rights(objects))
	})

	for name, tc := range map[string]struct{ list, want string }{
		"a kind without a scale":    {"{apiVersion: apps/v1, kind: DaemonSet}", "config.targetKinds[0]: apps/v1 DaemonSet is not a kind with a scale subresource"},
		"a kind in the wrong group": {"{apiVersion: v1, kind: StatefulSet}", "Check its apiVersion"},
		"a missing apiVersion":      {"{kind: StatefulSet}", "apiVersion"},
		"a wildcard":                {"{apiVersion: example.com/v1, kind: Cache, resource: '*'}", "resource"},
		"a path outside the spec":   {"{apiVersion: example.com/v1, kind: Cache, replicasPath: .status.size}", "replicasPath"},
		"a path with an index":      {"{apiVersion: example.com/v1, kind: Cache, replicasPath: '.spec.pools[0].size'}", "replicasPath"},
		"another path of a built-in kind": {
			"{apiVersion: apps/v1, kind: StatefulSet, replicasPath: .spec.size}", "config.targetKinds[0]: the defaults of resource and replicasPath",
		},
		"two versions of a kind": {
			"{apiVersion: example.com/v1, kind: Cache}, {apiVersion: example.com/v2, kind: Cache}",
			"config.targetKinds[1] and config.targetKinds[0] are both caches.example.com",
		},
	} {
		t.Run("reject "+name, func(t *testing.T) {
			_, err := renderKinds(t, tc.list)
			assert.ErrorContains(t, err, tc.want)
		})
	}
}
