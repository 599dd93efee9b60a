package guardindex

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestHPAEntries(t *testing.T) {
	type hpas = []autoscalingv2.HorizontalPodAutoscaler
	of := func(name, target string) autoscalingv2.HorizontalPodAutoscaler {
		return *builders.HPA("shop", name, target)
	}
	ofKind := func(apiVersion, kind string) hpas {
		hpa := of("a", "web")
		hpa.Spec.ScaleTargetRef.APIVersion, hpa.Spec.ScaleTargetRef.Kind = apiVersion, kind
		return hpas{hpa}
	}
	kinds, err := workload.NewKinds([]workload.Kind{{APIVersion: "argoproj.io/v1alpha1", Kind: "Rollout"}})
	require.NoError(t, err)
	bindings := []v1alpha1.ScaleBinding{closedBinding("held", "held")}
	for name, tc := range map[string]struct {
		hpas hpas
		want string
	}{
		"follow the bindings, sorted":             {hpas{of("a", "web"), of("b", "api")}, "api@hpa:b/web@hpa:a/"},
		"name the first of two HPAs":              {hpas{of("b", "web"), of("a", "web"), of("c", "web")}, "web@hpa:a/"},
		"spell a kind as the policies do":         {ofKind("argoproj.io/v1alpha1", "rollout"), "Rollout.argoproj.io:web@hpa:a/"},
		"leave out a kind that is not enabled":    {ofKind("apps/v1", "StatefulSet"), ""},
		"accept an old version of the group":      {ofKind("apps/v1beta1", "Deployment"), "web@hpa:a/"},
		"leave out an old group":                  {ofKind("extensions/v1beta1", "Deployment"), ""},
		"leave out a target without a group":      {ofKind("", "Deployment"), ""},
		"leave out a held workload":               {hpas{of("a", "held")}, ""},
		"leave out a name that no workload has":   {hpas{of("a", "web="), of("b", "web@keep")}, ""},
		"leave out a kind that imitates an entry": {ofKind("apps/v1", "web="), ""},
	} {
		t.Run(name, func(t *testing.T) {
			got := indexOf(bindings, v1alpha1.MaxHeldBytes, hpaEntries(tc.hpas, bindings, kinds)...)
			assert.Equal(t, []v1alpha1.ScaleGuardSpec{{Count: 1, Held: "/held=/" + tc.want}}, got)
		})
	}
	t.Run("are updated when an HPA's group is corrected", func(t *testing.T) {
		old, corrected := &ofKind("extensions/v1beta1", "Deployment")[0], new(of("a", "web"))
		assert.True(t, scaledWorkloadChanged.Update(event.UpdateEvent{ObjectOld: old, ObjectNew: corrected}))
		assert.False(t, scaledWorkloadChanged.Update(event.UpdateEvent{ObjectOld: corrected, ObjectNew: corrected}))
	})
	t.Run("are the same while KEDA has deleted the HPA for a pause", func(t *testing.T) {
		assert.Equal(t, []string{"web@hpa:a/"}, hpaEntries(nil, bindings, kinds, hpaTarget{"web", "a"}, hpaTarget{"held", "b"}))
	})
	t.Run("continue in the next ScaleGuard", func(t *testing.T) {
		assert.Equal(t, []v1alpha1.ScaleGuardSpec{{Count: 1, Held: "/held=/"}, {Held: "/web@hpa:a/"}}, indexOf(bindings, 12, "web@hpa:a/"))
	})
}

type forbiddenLister struct{ client.Reader }

func (forbiddenLister) List(context.Context, client.ObjectList, ...client.ListOption) error {
	return apierrors.NewForbidden(schema.GroupResource{Resource: "scaledobjects"}, "", assert.AnError)
}

func TestPausedHPAs(t *testing.T) {
	t.Run("block no other entry if ScaledObjects are forbidden", func(t *testing.T) {
		scheme := runtime.NewScheme()
		require.NoError(t, v1alpha1.AddToScheme(scheme))
		require.NoError(t, autoscalingv2.AddToScheme(scheme))
		managers, err := binding.NewManagers(binding.ManagersOptions{Live: forbiddenLister{}, Registered: binding.DefaultManagers()})
		require.NoError(t, err)
		objects := fake.NewClientBuilder().WithScheme(scheme).WithObjects(builders.HPA("shop", "a", "web")).Build()

		specs, _, err := (&Reconciler{Client: objects, KeepHPACounts: true, Managers: managers}).read(t.Context(), "shop")

		require.NoError(t, err)
		assert.Equal(t, []v1alpha1.ScaleGuardSpec{{Held: "/web@hpa:a/"}}, specs)
	})
}
