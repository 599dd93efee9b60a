package workload_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/binding/workload"
)

var podKinds = map[string]workload.Kind{
	"Deployment":  workload.Deployment,
	"StatefulSet": {APIVersion: "apps/v1", Kind: "StatefulSet"},
	"Rollout":     {APIVersion: "argoproj.io/v1alpha1", Kind: "Rollout"},
	"Cache":       {APIVersion: "cache.example.com/v1", Kind: "Cache"},
}

// cachedWeb returns the workload "web" with these fields, as the operator's cache has it.
func cachedWeb(t *testing.T, kind, fields string) *workload.Workload {
	t.Helper()
	var content map[string]any
	require.NoError(t, yaml.Unmarshal([]byte(fields), &content))
	obj := podKinds[kind].NewObject()
	if u, ok := obj.(*unstructured.Unstructured); ok {
		u.Object = content
		u.SetGroupVersionKind(podKinds[kind].GroupVersionKind())
	} else {
		require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(content, obj))
	}
	obj.SetName("web")
	_, err := podKinds[kind].Reduce()(obj)
	require.NoError(t, err)
	w, err := podKinds[kind].View(obj)
	require.NoError(t, err)
	return w
}

func TestIsForeign(t *testing.T) {
	const replicaSet, statefulSet, job = "ReplicaSet.apps", "StatefulSet.apps", "Job.batch"
	const ofDeployment, ofRollout = "pod-template-hash", "rollouts-pod-template-hash"
	for name, tc := range map[string]struct {
		kind, controllerKind, controller, hashLabel string
		want                                        string
	}{
		"a Deployment owns the pods of its ReplicaSets":    {"Deployment", replicaSet, "web-5d4f", ofDeployment, "own"},
		"but not those of a canary":                        {"Deployment", replicaSet, "web-canary-5d4f", ofDeployment, "probably foreign"},
		"nor those of a Rollout of its name":               {"Deployment", replicaSet, "web-5d4f", ofRollout, "probably foreign"},
		"nor those of a StatefulSet of its name":           {"Deployment", statefulSet, "web", "", "foreign"},
		"nor those of a Job":                               {"Deployment", job, "web-migrate", "", "foreign"},
		"a Rollout owns the pods of its ReplicaSets":       {"Rollout", replicaSet, "web-5d4f", ofRollout, "own"},
		"but not those of the Deployment that it replaces": {"Rollout", replicaSet, "web-5d4f", ofDeployment, "probably foreign"},
		"a StatefulSet owns the pods that it controls":     {"StatefulSet", statefulSet, "web", "", "own"},
		"but not those of another":                         {"StatefulSet", statefulSet, "web-2", "", "foreign"},
		"another kind may own pods through a StatefulSet":  {"Cache", statefulSet, "cache-web", "", "own"},
		"and rarely through a Job":                         {"Cache", job, "backup", "", "probably foreign"},
	} {
		t.Run(name, func(t *testing.T) {
			foreign, certain := cachedWeb(t, tc.kind, "{}").IsForeign(schema.ParseGroupKind(tc.controllerKind), tc.controller, map[string]string{tc.hashLabel: "5d4f"})
			got := "own"
			if foreign {
				got = map[bool]string{true: "foreign", false: "probably foreign"}[certain]
			}
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestIsStarting(t *testing.T) {
	for _, tc := range []struct {
		kind, status string
		want         bool
	}{
		{"Deployment", "{replicas: 2}", true},
		{"Deployment", "{replicas: 2, readyReplicas: 1}", false},
		{"Deployment", "{observedGeneration: 3}", true},
		{"Deployment", "{}", false},
		{"StatefulSet", "{replicas: 1}", true},
		{"StatefulSet", "{observedGeneration: 3, replicas: 0}", true},
		{"StatefulSet", "{replicas: 0}", false},
		{"StatefulSet", "{}", false},
		{"Cache", "{readyReplicas: 0}", true},
		{"Cache", "{replicas: 0, readyReplicas: 0}", true},
		{"Cache", "{replicas: 2}", false},
	} {
		t.Run("of a "+tc.kind+" with the status "+tc.status, func(t *testing.T) {
			assert.Equal(t, tc.want, cachedWeb(t, tc.kind, "status: "+tc.status).IsStarting())
		})
	}
}

func TestPodNames(t *testing.T) {
	t.Run("begin at the first ordinal", func(t *testing.T) {
		assert.Equal(t, []string{"web-0", "web-1"}, cachedWeb(t, "StatefulSet", "{}").PodNames(2))
		assert.Equal(t, []string{"web-9", "web-10"}, cachedWeb(t, "StatefulSet", "spec: {ordinals: {start: 9}}").PodNames(2))
	})
}
