package owner

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/events"
)

// The operator does not walk away from its own 0, because neither an HPA nor an unchanged manifest would end
// it. There is no finalizer, so all that the wake needs is in the binding.

// wakeForManager wakes an idle workload whose AutoScaler yields to another replica manager.
func (o *Owner) wakeForManager(ctx context.Context, f *count.Facts) error {
	if f.Claim.Binding.Spec.WakeReplicas == 0 {
		return nil
	}
	defer o.Locks.Lock(f.Target.BindingName())()
	woken, err := o.wake(ctx, f.Claim.Binding, f.Claim.Binding.Spec.WakeReplicas)
	if woken == 0 {
		return err
	}
	f.Target.Replicas, f.Claim.Zero = woken, count.ZeroUnclaimed
	return o.setZeroFlags(ctx, &f.Claim, f.ZeroFlags(false, nil))
}

// wake scales a binding's workload from 0 to the count of its last deploy, or else to the given one, and returns
// the count that it wrote. It writes nothing if the workload runs or was stopped, or if it or its namespace is being deleted.
// The caller holds the binding's lock.
func (o *Owner) wake(ctx context.Context, b *v1alpha1.ScaleBinding, awake int32) (int32, error) {
	w, err := WorkloadOf(ctx, o.Arbiter.Live, o.Kinds, b)
	if w == nil || !w.HasReplicas || w.Replicas > 0 || o.Lowered.StoppedSinceAwake(w) || w.GetDeletionTimestamp() != nil || o.isTerminating(ctx, b.Namespace) {
		return 0, err
	}
	replicas := max(1, min(cmp.Or(w.Suppressed(), awake), o.highestCount(ctx, b)))
	write := o.write(ctx, binding.OwnershipOf(b), w.Kind, w.Scale(), replicas)
	if write.Err != nil {
		return 0, fmt.Errorf("waking idle %s: %w", w.Key().Describe(), write.Err)
	}
	o.Lowered.Awake(w, write.Version)
	log.FromContext(ctx).Info("woke an idle workload that its AutoScaler no longer scales", "target", string(w.Key()), "replicas", replicas)
	owner := "its AutoScaler"
	if b.Spec.OwnerRef != nil {
		owner = "AutoScaler " + b.Spec.OwnerRef.Name
	}
	note := fmt.Sprintf("scaled from 0 to %d, because it was idle and %s no longer scales it", replicas, owner)
	if count.DeployedZero(w) {
		note += "; the 0 of the last deploy may not have been meant as a stop, so to stop it, use kubectl scale, or deploy again after a minute"
	}
	events.Record(o.Events, w.Object, events.Event{Type: corev1.EventTypeNormal, Reason: events.Woken, Action: events.ActionScale, Note: note})
	return replicas, nil
}

// isTerminating reports whether a namespace is known to be on its way out.
func (o *Owner) isTerminating(ctx context.Context, name string) bool {
	var namespace corev1.Namespace
	return o.Arbiter.Live.Get(ctx, types.NamespacedName{Name: name}, &namespace) == nil && namespace.DeletionTimestamp != nil
}
