package check

import (
	"cmp"
	"context"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// managers finds other replica managers in the files instead of a cluster.
type managers struct {
	*binding.Managers
	// byTarget has the first one of each workload.
	byTarget map[targetID]manager
}

type manager struct {
	order    int // of its kind
	conflict *binding.ManagerError
}

func newManagers(registered *binding.Managers) *managers {
	return &managers{Managers: registered, byTarget: map[targetID]manager{}}
}

// add returns an error for the part of a manager that cannot be read.
func (m *managers) add(ctx context.Context, u *unstructured.Unstructured) error {
	var obj client.Object = u
	if u.GetKind() == binding.HPAKind {
		hpa := &autoscalingv2.HorizontalPodAutoscaler{}
		// All versions of the kind have these fields.
		part := map[string]any{"metadata": u.Object["metadata"]}
		if spec, ok := u.Object["spec"].(map[string]any); ok {
			part["spec"] = map[string]any{"scaleTargetRef": spec["scaleTargetRef"]}
		}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(part, hpa); err != nil {
			return err
		}
		hpa.SetGroupVersionKind(u.GroupVersionKind())
		obj = hpa
	}
	order, conflicts, err := m.Conflicts(ctx, obj)
	for _, conflict := range conflicts {
		key := targetID{conflict.Namespace, conflict.Target}
		known, found := m.byTarget[key]
		if !found || cmp.Or(cmp.Compare(order, known.order), cmp.Compare(conflict.Name, known.conflict.Name)) < 0 {
			m.byTarget[key] = manager{order, conflict}
		}
	}
	return err
}

// Find replaces the method of binding.Managers.
func (m *managers) Find(_ context.Context, namespace string, target workload.Key) error {
	if found, ok := m.byTarget[targetID{namespace, target}]; ok {
		return found.conflict
	}
	return nil
}

// FindLive replaces the method of binding.Managers.
func (m *managers) FindLive(ctx context.Context, namespace string, target workload.Key) error {
	return m.Find(ctx, namespace, target)
}
