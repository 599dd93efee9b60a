package controller

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

// A count of 0 is either idle, which an AutoScaler has set and ends when there is work, or stopped, which a
// person has set and only a person ends. The ScaleBinding's spec.idle tells them apart. It is set before the
// write of 0 and cleared after the wake, so wherever the operator is killed, its own 0 is marked.

// idleRetention is how long a free binding's spec.idle holds for the next owner. Nobody clears it while
// people scale the workload by hand.
const idleRetention = time.Hour

// stopped reports whether somebody else has scaled the workload to 0, so that it is left alone. An
// AutoScaler that could scale to 0 itself goes on recommending while it does not own the count, because
// that 0 is probably the owner's.
func (e *evaluation) stopped() bool {
	observes := e.claim.ownership == nil && e.autoScaler.Spec.MinReplicas == 0
	return e.target.replicas == 0 && !e.target.idle && !observes
}

// isIdle reports whether the count, as this evaluation leaves it, is an AutoScaler's own 0.
func (e *evaluation) isIdle() bool {
	if e.scaled {
		return e.decision.Replicas == 0
	}
	return e.target.idle && e.claim.ownership != nil
}

// recognizeIdle finds out whose a count of 0 is. managedFields do not tell, because a Scale omits a count
// of 0, so the status stands in for a binding that was lost.
func (e *evaluation) recognizeIdle(b *v1alpha1.ScaleBinding) {
	t := &e.target
	marked := b.Spec.Idle && !e.wasFreeForLong(b)
	before := &e.autoScaler.Status
	lost := before.Idle && before.TargetUID == t.uid && !b.Confirmed(t.uid)
	t.idle = t.replicas == 0 && (marked || lost || e.adoptsZero(b))
}

// wasFreeForLong reports whether an unconfirmed claim follows a long time without an owner.
func (e *evaluation) wasFreeForLong(b *v1alpha1.ScaleBinding) bool {
	for i := range b.Status.Transitions {
		switch t := &b.Status.Transitions[i]; t.Phase {
		case v1alpha1.PhasePending:
		case v1alpha1.PhaseFree:
			return e.now.Sub(t.Time.Time) > idleRetention
		default:
			return false
		}
	}
	return false
}

// adoptsZero reports whether this is the takeover to which startIdle applies. Claiming a workload again,
// after its binding was deleted, is none.
func (e *evaluation) adoptsZero(b *v1alpha1.ScaleBinding) bool {
	before := &e.autoScaler.Status
	heldBefore := before.TargetUID == e.target.uid && meta.IsStatusConditionTrue(before.Conditions, v1alpha1.ConditionBound)
	return e.autoScaler.StartsIdle() && !b.Confirmed(e.target.uid) && !heldBefore
}

// clearIdle removes the mark from the binding of a workload that is awake or stopped. It reads the count
// live first, because a cache that has yet to see our 0 would turn that into a person's.
func (r *Reconciler) clearIdle(ctx context.Context, e *evaluation) error {
	if !e.claim.binding.Spec.Idle || e.isIdle() || e.scaleError != nil {
		return nil //nolint:nilerr // a write of 0 may have succeeded although it reported an error
	}
	if !e.scaled {
		live, err := r.liveScale(ctx, &e.target)
		if err != nil {
			return err
		}
		if live.UID != e.target.uid || live.Spec.Replicas != e.target.replicas {
			return nil
		}
	}
	return r.setIdle(ctx, e, false)
}

// setIdle records in the binding whether a count of 0 is, or is about to be, an AutoScaler's own.
func (r *Reconciler) setIdle(ctx context.Context, e *evaluation, idle bool) error {
	b, err := r.Arbiter.SetIdle(ctx, e.claim.binding, idle)
	if err != nil {
		return err
	}
	e.claim.binding = b
	if e.claim.ownership != nil {
		e.claim.ownership = new(binding.OwnershipOf(b))
	}
	return nil
}

// noteManualWake gives the count with which a person has woken an idle workload a full window. The guard
// allows that, so it is no contention either. The API server records no manager of a /scale write from 0.
func (e *evaluation) noteManualWake() {
	s, t := e.state, &e.target
	if s.baseline != nil && s.baseline.target == t.uid && s.baseline.replicas == 0 && t.replicas > 0 && (t.scaledByOthers() || t.unowned) {
		s.suspend()
		s.baseline, s.unconfirmed, s.owned = nil, nil, 0
	}
}

// lacksPods reports whether a metric is measured in the pods while there are none, so that it is not queried.
func (e *evaluation) lacksPods(metric int) bool {
	return e.target.replicas == 0 && e.policy.Metrics[metric].Activation == nil
}
