package controller

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

// withScaledObject lists one ScaledObject, which targets the Deployment.
type withScaledObject struct{ client.Reader }

func (r withScaledObject) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	registered, ok := list.(*unstructured.UnstructuredList)
	if !ok || registered.GetKind() != "ScaledObjectList" {
		return r.Reader.List(ctx, list, options...)
	}
	spec := map[string]any{"scaleTargetRef": map[string]any{"name": "web"}}
	registered.Items = []unstructured.Unstructured{{Object: map[string]any{"spec": spec}}}
	registered.Items[0].SetName("web")
	return nil
}

func TestStaleWatchOfManagers(t *testing.T) {
	t.Run("does not keep changing the binding of a workload at 0", func(t *testing.T) {
		f := newFixture(t)
		f.scaler.Spec = withoutWork(t).scaler.Spec
		f.Put(f.scaler)
		f.setCount(0, nil)
		arbiter := f.reconciler.owner.Arbiter
		withoutKEDA := arbiter.Managers
		var err error
		// Only the arbiter, which reads live, sees the ScaledObject.
		arbiter.Managers, err = binding.NewManagers(binding.ManagersOptions{
			Cached: f.Cached, Live: withScaledObject{f.Live},
			Registered: binding.DefaultManagers(),
		})
		require.NoError(t, err)

		assert.Zero(t, f.countAfter(0))
		require.Equal(t, v1alpha1.PhaseContended, f.binding().Phase())
		assert.False(t, f.changesBinding())
		assert.False(t, f.binding().Spec.Stopped, "the 0 may be KEDA's")
		assert.False(t, f.binding().Spec.Idle, "KEDA may be paused at 0")

		arbiter.Managers = withoutKEDA
		f.countAfter(0)
		assert.Equal(t, v1alpha1.PhaseHeld, f.binding().Phase())
	})
}
