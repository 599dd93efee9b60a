package webhook

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestTargetWarnings(t *testing.T) {
	statefulSet := workload.Kind{APIVersion: "apps/v1", Kind: "StatefulSet"}
	cache := workload.Kind{APIVersion: "example.com/v1", Kind: "Cache", ReplicasPath: ".spec.size"}
	object := func(kind workload.Kind, spec string) client.Object {
		obj := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte(`{metadata: {namespace: shop, name: web}, spec: `+spec+`}`), &obj.Object))
		obj.SetGroupVersionKind(kind.GroupVersionKind())
		return obj
	}
	primary := builders.Deployment("shop", "web-primary", 2)
	primary.OwnerReferences = []metav1.OwnerReference{{APIVersion: "flagger.app/v1beta1", Kind: "Canary", Name: "web", Controller: new(true)}}
	stopped := builders.Deployment("shop", "web", 0)
	idle := &v1alpha1.ScaleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web"}, Spec: v1alpha1.ScaleBindingSpec{Idle: true}}
	now := time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	expired := idle.DeepCopy()
	expired.Status.Transitions = []v1alpha1.BindingTransition{{Phase: v1alpha1.PhaseFree, Time: metav1.NewTime(now.Add(-2 * time.Hour))}}
	web := func() *builders.AutoScaler { return builders.MakeAutoScaler("shop", "web") }
	crashing := builders.Deployment("shop", "web", 3)
	crashing.Status = appsv1.DeploymentStatus{Replicas: 3, UpdatedReplicas: 2, ReadyReplicas: 1, UnavailableReplicas: 2}

	for name, tc := range map[string]struct {
		autoScaler *v1alpha1.AutoScaler
		objects    []client.Object
		want       []string
	}{
		"has none for a plain StatefulSet": {web().Workload(statefulSet, "web").Obj(), []client.Object{object(statefulSet, `{replicas: 2}`)}, nil},
		"warns of deleted volumes": {
			web().Workload(statefulSet, "web").Obj(), []client.Object{object(statefulSet, `{persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}`)},
			[]string{fmt.Sprintf(warnDeletesVolumes, `StatefulSet "web"`)},
		},
		"warns of an unset count": {
			web().Workload(cache, "web").Obj(), []client.Object{object(cache, `{}`)},
			[]string{fmt.Sprintf(warnReplicasUnset, `Cache "web"`, "spec.size")},
		},
		"names Flagger's primary": {
			web().Obj(), []client.Object{stopped, primary},
			[]string{fmt.Sprintf(warnFlaggerTarget, `Deployment "web"`, "web-primary"), fmt.Sprintf(warnTargetAtZero, `Deployment "web"`)},
		},
		"promises no scale-down and offers no command while a rollout waits": {
			web().Bounds(1, 2).Obj(), []client.Object{crashing},
			[]string{`spec.maxReplicas: Deployment "web" has 3 replicas and a rollout that is waiting for new pods; until that finishes or is undone, ` +
				"the count can stay above 2, because a lower one might leave no Ready pod [above-maximum-in-rollout]"},
		},
		"warns of a controller": {
			web().Target("web-primary").Obj(), []client.Object{primary},
			[]string{fmt.Sprintf(warnControlled, `Deployment "web-primary"`, "Canary", "web", "spec.replicas")},
		},
		"warns of an idle workload that has had no owner for hours": {
			web().Obj(), []client.Object{stopped, expired},
			[]string{fmt.Sprintf(warnTargetAtZero, `Deployment "web"`)},
		},
		"warns of a stop even with a minimum of 0": {
			web().Bounds(0, 5).Obj(), []client.Object{stopped, &v1alpha1.ScaleBinding{ObjectMeta: idle.ObjectMeta, Spec: v1alpha1.ScaleBindingSpec{Stopped: true}}},
			[]string{fmt.Sprintf(warnTargetAtZero, `Deployment "web"`)},
		},
		"has none for any other 0 then": {web().Bounds(0, 5).Obj(), []client.Object{stopped}, nil},
		"has none for an idle workload": {web().Obj(), []client.Object{stopped, idle}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			scheme := runtime.NewScheme()
			require.NoError(t, v1alpha1.AddToScheme(scheme))
			require.NoError(t, workload.AddToScheme(scheme))
			kinds, err := workload.NewKinds([]workload.Kind{statefulSet, cache})
			require.NoError(t, err)
			c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(tc.objects...).Build()
			arbiter := binding.NewArbiter(binding.ArbiterOptions{Clock: clocktesting.NewFakePassiveClock(now)})
			v := &AutoScalerValidator{Cached: c, Live: c, Kinds: kinds, Arbiter: arbiter, Managers: validator(t, store(t), store(t)).Managers}
			assert.ElementsMatch(t, tc.want, v.targetWarnings(t.Context(), tc.autoScaler))
		})
	}
}
