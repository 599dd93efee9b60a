package owner

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/count"
)

// BindingIndex is the index of ScaleBindings by their AutoScaler.
const BindingIndex = "binding.owner"

// IndexBinding returns the name of the AutoScaler that owns a binding. A release that was not recorded yet
// is completed by the last owner.
func IndexBinding(obj client.Object) []string {
	b := obj.(*v1alpha1.ScaleBinding)
	switch {
	case b.Spec.OwnerRef != nil:
		return []string{b.Spec.OwnerRef.Name}
	case b.Status.Epoch != b.Spec.Epoch && len(b.Status.Transitions) > 0:
		return []string{b.Status.Transitions[0].Owner}
	}
	return nil
}

// CachedBinding returns nil where there is no readable binding. The live read reports what is
// wrong with one.
func (o *Owner) CachedBinding(ctx context.Context, name types.NamespacedName) (*v1alpha1.ScaleBinding, error) {
	var b v1alpha1.ScaleBinding
	err := o.Client.Get(ctx, name, &b)
	if apierrors.IsNotFound(err) || err == nil && b.DecodeError != "" {
		return nil, nil
	}
	return &b, err
}

// bindingsOf returns the bindings that name an AutoScaler, which must not be changed.
func (o *Owner) bindingsOf(ctx context.Context, key types.NamespacedName) ([]v1alpha1.ScaleBinding, error) {
	var list v1alpha1.ScaleBindingList
	err := o.Client.List(ctx, &list, client.InNamespace(key.Namespace), client.MatchingFields{BindingIndex: key.Name}, client.UnsafeDisableDeepCopy)
	return list.Items, err
}

// IsFor reports whether a binding is that of a workload. Its name does not tell.
func IsFor(b *v1alpha1.ScaleBinding, target workload.Key) bool {
	return workload.KeyOf(b.Spec.TargetRef) == target
}

// WorkloadOf returns nil if the workload does not exist or its kind is not enabled.
func WorkloadOf(ctx context.Context, from client.Reader, kinds workload.Kinds, b *v1alpha1.ScaleBinding) (*workload.Workload, error) {
	key := workload.KeyOf(b.Spec.TargetRef)
	kind, enabled := kinds.Find(key.GroupKind())
	if !enabled {
		return nil, nil
	}
	w, err := workload.Get(ctx, from, kind, types.NamespacedName{Namespace: b.Namespace, Name: key.Name()})
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil, nil
	}
	return w, err
}

// setZeroFlags stores in the claim's binding whose a count of 0 is, or is about to be. Idle is set before the write
// of 0 and cleared after the wake, so the operator recognizes its own 0 wherever it is killed.
func (o *Owner) setZeroFlags(ctx context.Context, c *count.Claim, z binding.ZeroFlags) error {
	b, err := o.Arbiter.SetZeroFlags(ctx, c.Binding, z)
	if err != nil {
		return err
	}
	c.Binding = b
	if c.Ownership != nil {
		c.Ownership = new(binding.OwnershipOf(b))
	}
	return nil
}
