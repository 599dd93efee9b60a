package workload_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

var (
	statefulSet = workload.Kind{APIVersion: "apps/v1", Kind: "StatefulSet"}
	cache       = workload.Kind{APIVersion: "example.com/v1", Kind: "Cache", ReplicasPath: ".spec.pool.size"}
)

func TestKey(t *testing.T) {
	for _, tc := range []struct{ apiVersion, kind, key, binding string }{
		{"", "", "web", "web"},
		{"apps/v1", "Deployment", "web", "web"},
		{"extensions/v1beta1", "Deployment", "web", "web"},
		{"", "StatefulSet", "StatefulSet.apps:web", "web.statefulset.apps"},
		{"argoproj.io/v1alpha1", "Rollout", "Rollout.argoproj.io:web", "web.rollout.argoproj.io"},
		{"example.com/v1", "Deployment", "Deployment.example.com:web", "web.deployment.example.com"},
		{"v1", "ReplicationController", "ReplicationController:web", "web.replicationcontroller"},
	} {
		t.Run(tc.apiVersion+" "+tc.kind+" is "+tc.key, func(t *testing.T) {
			key := workload.KeyOf(v1alpha1.TargetReference{APIVersion: tc.apiVersion, Kind: tc.kind, Name: "web"})
			assert.Equal(t, workload.Key(tc.key), key)
			assert.Equal(t, "web", key.Name())
			assert.Equal(t, tc.binding, key.BindingName())
			assert.Equal(t, key, workload.KeyOf(key.Reference(tc.apiVersion)), "a binding's targetRef gives the key back")
		})
	}
	t.Run("a name with a colon does not pass for another kind", func(t *testing.T) {
		key := workload.NewKey(schema.GroupKind{Group: "apps", Kind: "Deployment"}, "StatefulSet.apps:web")
		assert.NotEqual(t, statefulSet.Key("web"), key)
	})
	t.Run("long names have valid and distinct bindings", func(t *testing.T) {
		names := map[string]bool{}
		for length := 230; length <= 251; length++ {
			for _, end := range []string{".a", ".b"} {
				name := statefulSet.Key(strings.Repeat("x", length) + end).BindingName()
				assert.Empty(t, validation.IsDNS1123Subdomain(name), name)
				assert.False(t, names[name], name)
				names[name] = true
			}
		}
	})
}

func TestKinds(t *testing.T) {
	rollout := workload.Kind{APIVersion: "argoproj.io/v1alpha1", Kind: "Rollout"}
	kinds, err := workload.NewKinds([]workload.Kind{statefulSet, rollout, workload.Deployment})
	require.NoError(t, err)
	t.Run("fills in defaults, and lists Deployments once", func(t *testing.T) {
		require.Len(t, kinds.All(), 3)
		assert.Equal(t, workload.Kind{APIVersion: "apps/v1", Kind: "StatefulSet", Resource: "statefulsets", ReplicasPath: ".spec.replicas"}, kinds.All()[1])
	})
	t.Run("uses the listed version for any other", func(t *testing.T) {
		kind, err := kinds.Of(v1alpha1.TargetReference{APIVersion: "argoproj.io/v1", Kind: "Rollout", Name: "web"})
		require.NoError(t, err)
		assert.Equal(t, rollout.APIVersion, kind.APIVersion)
	})
	for want, ref := range map[string]v1alpha1.TargetReference{
		"add {apiVersion: example.com/v1, kind: Cache} to the chart value config.targetKinds": {APIVersion: "example.com/v1", Kind: "Cache"},
		"write apiVersion: argoproj.io/v1alpha1 and kind: Rollout":                            {Kind: "Rollout"},
		"kinds are case-sensitive; write kind: Deployment":                                    {Kind: "deployment"},
		"a DaemonSet has no replica count":                                                    {Kind: "DaemonSet"},
	} {
		t.Run("says "+want, func(t *testing.T) {
			_, err := kinds.Of(ref)
			assert.ErrorContains(t, err, want)
		})
	}
	t.Run("reports every mistake in the list", func(t *testing.T) {
		_, err := workload.NewKinds([]workload.Kind{
			{APIVersion: "apps", Kind: "stateful set", Resource: "Sets", ReplicasPath: "spec.size"}, statefulSet, statefulSet, {APIVersion: "batch/v1", Kind: "Job"},
		})
		for _, field := range []string{"[0].apiVersion", "[0].kind", "[0].resource", "[0].replicasPath", "[2].kind: Duplicate", "[3].kind: Forbidden"} {
			assert.ErrorContains(t, err, "targetKinds"+field)
		}
	})
}

func view(t *testing.T, kind workload.Kind, manifest string) *workload.Workload {
	t.Helper()
	obj := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(manifest), &obj.Object))
	obj.SetGroupVersionKind(kind.GroupVersionKind())
	w, err := kind.View(obj)
	require.NoError(t, err)
	return w
}

func TestView(t *testing.T) {
	t.Run("a built-in kind without a count has 1, and none ready", func(t *testing.T) {
		w := view(t, statefulSet, `{metadata: {name: db}}`)
		assert.Equal(t, workload.Workload{Object: w.Object, Kind: statefulSet, Replicas: 1, HasReplicas: true, HasReady: true}, *w)
	})
	t.Run("a custom resource without counts has none", func(t *testing.T) {
		w := view(t, cache, `{metadata: {name: db}, spec: {replicas: 3, selector: app=db, template: text}}`)
		assert.Equal(t, workload.Workload{Object: w.Object, Kind: cache}, *w)
		assert.Nil(t, w.Selector())
		assert.Nil(t, w.Template())
	})
	t.Run("the cache keeps everything but the template", func(t *testing.T) {
		w := view(t, cache, `
metadata:
  name: db
  annotations: {large: text}
  ownerReferences: [{apiVersion: example.com/v1, kind: Cluster, name: main, uid: u, controller: true}]
  managedFields:
  - {manager: helm, fieldsV1: {"f:spec": {"f:template": {"f:size": {}}}}}
  - {manager: keda, subresource: scale, fieldsV1: {"f:spec": {"f:pool": {"f:size": {}}}}}
spec:
  pool: {size: 4}
  selector: {matchLabels: {app: db}}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  template: {spec: {containers: [{name: main}]}}
status:
  readyReplicas: 3
  conditions: [{type: ReplicaFailure, status: "True", message: exceeded quota}]
`)
		require.NotNil(t, w.Template())
		_, err := cache.Reduce()(w.Object)
		require.NoError(t, err)
		w, err = cache.View(w.Object)
		require.NoError(t, err)
		assert.Equal(t, []int32{4, 3}, []int32{w.Replicas, w.Ready})
		assert.Equal(t, []string{"keda"}, w.FieldManagers())
		assert.Equal(t, "keda", w.ScaledBy())
		assert.Equal(t, "main", w.Controller().Name)
		assert.Equal(t, "db", w.Selector().MatchLabels["app"])
		assert.Equal(t, "exceeded quota", w.Failure())
		assert.True(t, w.DeletesVolumes())
		assert.Nil(t, w.Template())
		assert.Empty(t, w.GetAnnotations())
	})
}
