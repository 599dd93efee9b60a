package controller

import (
	"context"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

// A count of 0 is either idle, which an AutoScaler has set and ends when there is work, or stopped, which a
// person has set and only a person ends. zero.go tells them apart, and this file keeps the result in the
// ScaleBinding. spec.idle is set before the write of 0 and cleared after the wake, so wherever the operator is
// killed, its own 0 is marked.

// stopped reports whether somebody else has scaled the workload to 0, so that it is left alone. An
// AutoScaler that could scale to 0 itself goes on recommending while it does not own the count, because
// that 0 is probably the owner's.
func (e *evaluation) stopped() bool {
	observes := e.claim.ownership == nil && e.autoScaler.Spec.MinReplicas == 0
	return e.target.replicas == 0 && !e.target.idle() && !observes
}

// isIdle reports whether the count, as this evaluation leaves it, is an AutoScaler's own 0.
func (e *evaluation) isIdle() bool {
	if e.scaled {
		return e.decision.Replicas == 0
	}
	return e.target.idle() && e.claim.ownership != nil
}

// failedAtZero reports whether the evaluation failed before it could tell whose a count of 0 is. The status
// must then keep what it says about that, because it may be the only record.
func (e *evaluation) failedAtZero() bool {
	sameTarget := e.target.uid != "" && e.target.uid == e.autoScaler.Status.TargetUID
	return e.err != nil && !e.claim.checked && sameTarget && e.target.replicas == 0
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

// withdrawIdle removes the mark for a write of 0 that was not sent, because a count of 0 is then somebody
// else's. If that fails, clearIdle removes it later from a workload that is awake.
func (r *Reconciler) withdrawIdle(ctx context.Context, e *evaluation) {
	if err := r.setIdle(ctx, e, false); err != nil {
		log.FromContext(ctx).Info("the ScaleBinding stays marked as idle for now", "why", err.Error())
	}
}

// setIdle records in the binding whether a count of 0 is, or is about to be, an AutoScaler's own.
func (r *Reconciler) setIdle(ctx context.Context, e *evaluation, idle bool) error {
	return r.setZero(ctx, e, e.marks(idle))
}

func (r *Reconciler) setZero(ctx context.Context, e *evaluation, z binding.Zero) error {
	b, err := r.Arbiter.SetZero(ctx, e.claim.binding, z)
	if err != nil {
		return err
	}
	e.claim.binding = b
	if e.claim.ownership != nil {
		e.claim.ownership = new(binding.OwnershipOf(b))
	}
	return nil
}

// marks returns what the binding has to record, so that the operator can do without the AutoScaler.
func (e *evaluation) marks(idle bool) binding.Zero {
	z := binding.Zero{Idle: idle, Stopped: e.target.zero == zeroStopped, IgnoreManifestZero: e.autoScaler.IgnoresManifestZero()}
	if idle && !e.paused() {
		z.WakeReplicas = e.wakeReplicas()
	}
	return z
}

// marksWhileYielding returns the marks for an AutoScaler that leaves the count to another replica manager.
func (e *evaluation) marksWhileYielding(to *binding.ManagerError) binding.Zero {
	b := e.claim.binding
	known := binding.ZeroOf(b, e.now)
	z := e.marks(known.Idle)
	if b.Spec.TargetUID == "" {
		// It has not taken over yet, so it passes on only what its predecessor left.
		z.Stopped = z.Stopped && known.Stopped
		if !e.paused() {
			z.WakeReplicas = known.WakeReplicas
		}
	}
	// An HPA leaves a person's 0 alone. For others, such as KEDA, every 0 is their own.
	z.Stopped = z.Stopped && to.Kind == binding.HPAKind
	return z
}

// wakeReplicas returns the count of a deploy that was just undone, which may be the one that removes the
// AutoScaler, or else the lowest count of the awake workload.
func (e *evaluation) wakeReplicas() int32 {
	if c := e.state.contention; c != nil && c.From == 0 && c.Manager != "" {
		return max(1, c.To)
	}
	s := &e.autoScaler.Spec
	return max(1, s.MinReplicas, ptr.Deref(s.ScaleToZero, v1alpha1.ScaleToZero{}).MinActiveReplicas)
}

// noteManualWake gives the count with which a person has woken an idle workload a full window. The guard
// allows that, so it is no contention either. The API server records no manager of a /scale write from 0.
func (e *evaluation) noteManualWake() {
	s, t := e.state, &e.target
	last, known := s.held.lastSeen(t.uid)
	wasIdle := known && last == 0
	if wasIdle && t.replicas > 0 && !t.unset && (t.scaledByOthers() || t.unowned) {
		s.memory = s.memory.Stopped(e.now)
		s.held.superseded()
	}
}

// lacksPods reports whether a metric is measured in the pods while there are none, so that it is not queried.
func (e *evaluation) lacksPods(metric int) bool {
	return e.target.replicas == 0 && e.policy.Metrics[metric].Activation == nil
}
