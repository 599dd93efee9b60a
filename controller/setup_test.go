package controller

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/guardindex"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestADeploymentWakesForWhatBearsOnADecision(t *testing.T) {
	base := builders.Deployment("production", "web", 3)
	for name, tc := range map[string]struct {
		change func(d *appsv1.Deployment)
		want   bool
	}{
		"a new image":        {func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = "new" }, false},
		"a pod became ready": {func(d *appsv1.Deployment) { d.Status.ReadyReplicas = 1 }, false},
		"another count":      {func(d *appsv1.Deployment) { d.Spec.Replicas = ptr.To[int32](4) }, true},
		"no count":           {func(d *appsv1.Deployment) { d.Spec.Replicas = nil }, true},
		"going":              {func(d *appsv1.Deployment) { d.DeletionTimestamp = &metav1.Time{Time: noon} }, true},
		"replaced":           {func(d *appsv1.Deployment) { d.UID = "new" }, true},
	} {
		t.Run(name, func(t *testing.T) {
			next := base.DeepCopy()
			tc.change(next)
			assert.Equal(t, tc.want, replicasChanged.Update(event.UpdateEvent{ObjectOld: base, ObjectNew: next}))
		})
	}
}

func TestAnHPAWakesWhenItsTargetChangesAndNotForItsStatus(t *testing.T) {
	was := builders.HPA("production", "old", "web")
	status := was.DeepCopy()
	status.Status.CurrentReplicas = 7
	moved := was.DeepCopy()
	moved.Spec.ScaleTargetRef.Name = "api"
	changed := func(now *autoscalingv2.HorizontalPodAutoscaler) bool {
		return guardindex.HPATargetChanged.Update(event.UpdateEvent{ObjectOld: was, ObjectNew: now})
	}
	assert.False(t, changed(status))
	assert.True(t, changed(moved))
}

func TestByTarget(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, v1alpha1.AddToScheme(scheme))
	held := &v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "web"},
		Spec:       v1alpha1.ScaleBindingSpec{TargetRef: v1alpha1.TargetReference{Name: "web"}, OwnerRef: &v1alpha1.OwnerReference{Name: "holder"}},
	}
	for name, tc := range map[string]struct {
		bindings []client.Object
		want     []reconcile.Request
	}{
		"finds only the owner":                                 {[]client.Object{held}, []reconcile.Request{requestFor("ns", "holder")}},
		"finds all that may claim a workload without an owner": {nil, []reconcile.Request{requestFor("ns", "holder"), requestFor("ns", "waiter")}},
	} {
		t.Run(name, func(t *testing.T) {
			c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(tc.bindings...).
				WithObjects(builders.MakeAutoScaler("ns", "holder").Target("web").Obj(), builders.MakeAutoScaler("ns", "waiter").Target("web").Obj()).
				WithIndex(&v1alpha1.AutoScaler{}, binding.AutoScalerTarget, binding.IndexAutoScaler).Build()
			assert.Equal(t, tc.want, New(Options{Arbiter: &binding.Arbiter{}, Client: c}).byTarget(t.Context(), "ns", "web"))
		})
	}
}
