package owner

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/controller/internal/stored"
	"example.com/platform/autoscale-operator/controller/internal/target"
)

// leave gives the workload of an abandoned binding the count that it is owed, and frees the binding. The AutoScaler
// is nil if it was deleted.
func (o *Owner) leave(ctx context.Context, b *v1alpha1.ScaleBinding, a *v1alpha1.AutoScaler) (time.Duration, error) {
	now := o.Clock.Now()
	recorded := stored.Read(nil, b, now).Binding
	deleted := a == nil || a.UID != b.Spec.OwnerUID
	handsOff := !deleted && (a.PausedAt(now) || !IsFor(b, target.KeyOf(a)))
	last := &v1alpha1.AutoScaler{Spec: v1alpha1.AutoScalerSpec{TargetRef: b.Spec.TargetRef}}
	last.Namespace = b.Namespace
	successor, err := o.Arbiter.WaiterBefore(ctx, o.Client, last)
	if err != nil {
		return 0, err
	}
	zero := recorded.ZeroFlags
	if !zero.Idle {
		return 0, o.leaveAwake(ctx, b, recorded, b.Closed() && !handsOff && successor == nil)
	}
	if handsOff {
		zero.WakeReplicas = 0
	}
	switch {
	case successor != nil:
		return 0, o.Arbiter.Release(ctx, b, zero)
	case zero.WakeReplicas == 0:
		return 0, o.leaveAtZero(ctx, b, zero, "AutoScaler "+b.Spec.OwnerRef.Name+" was paused or given another target while it was idle")
	case deleted && o.isDeployedAtZero(ctx, b):
		if !zero.IgnoreManifestZero { // with a minimum above 0, a deploy's 0 is a stop
			return 0, o.leaveAtZero(ctx, b, zero, "its manifest asks for 0 replicas and AutoScaler "+b.Spec.OwnerRef.Name+" was deleted")
		}
		zero.WakeReplicas = 1 // not the count of an earlier deploy, which the flags may still have
	}
	return o.leaveWoken(ctx, b, zero)
}

// leaveAwake frees the binding of a workload that runs or is stopped. Only a conflict delays that, because the guard
// would block deploys meanwhile.
func (o *Owner) leaveAwake(ctx context.Context, b *v1alpha1.ScaleBinding, recorded stored.Binding, finishesDeploy bool) error {
	if finishesDeploy {
		err := o.applyAskedFor(ctx, b, o.Clock.Now().Add(-count.DeployWindow))
		if apierror.IsStale(err) {
			return err
		}
		if err != nil {
			log.FromContext(ctx).Error(err, "the count of the last deploy was not applied")
		}
	}
	left := binding.ZeroFlags{Stopped: o.isStopped(ctx, b, recorded)}
	if b.Closed() {
		left.WokenAt = recorded.WokenAt
	}
	return o.Arbiter.Release(ctx, b, left)
}

// leaveWoken wakes an idle workload and frees its binding.
func (o *Owner) leaveWoken(ctx context.Context, b *v1alpha1.ScaleBinding, zero binding.ZeroFlags) (_ time.Duration, err error) {
	// The guard opens first, so that a deploy can start the workload if the wake keeps failing.
	if b, err = o.Arbiter.SetZeroFlags(ctx, b, zero); err != nil {
		return 0, err
	}
	if b, err = o.Arbiter.Update(ctx, b, b.Phase(), v1alpha1.GuardOpen, ""); err != nil {
		return 0, err
	}
	woken, err := o.wake(ctx, b, b.Spec.WakeReplicas)
	switch wait := o.Arbiter.EarlierWrites(); {
	case err != nil:
		return 0, err
	case woken > 0:
		return 0, o.Arbiter.Release(ctx, b, binding.ZeroFlags{}.Woken(o.Clock.Now()))
	case wait > 0:
		return wait, nil // a write of 0 may yet arrive
	}
	return 0, o.Arbiter.Release(ctx, b, binding.ZeroFlags{})
}

// leaveAtZero frees the binding of an idle workload that is owed no wake. Nothing reports on that workload any more,
// so it gets an event.
func (o *Owner) leaveAtZero(ctx context.Context, b *v1alpha1.ScaleBinding, zero binding.ZeroFlags, cause string) error {
	if err := o.Arbiter.Release(ctx, b, zero); err != nil {
		return err
	}
	if w, _ := WorkloadOf(ctx, o.Workloads, o.Kinds, b); w != nil && w.HasReplicas && w.Replicas == 0 {
		o.Events.Eventf(w.Object, nil, corev1.EventTypeWarning, events.LeftAtZero, events.ActionScale,
			"stays at 0, because %s; an HPA does not start it, but kubectl scale does", cause)
	}
	return nil
}

// isDeployedAtZero reports whether a manifest certainly asks for the workload's 0, and no other replica manager takes over.
func (o *Owner) isDeployedAtZero(ctx context.Context, b *v1alpha1.ScaleBinding) bool {
	w, _ := WorkloadOf(ctx, o.Arbiter.Live, o.Kinds, b)
	return w != nil && count.HelmAppliedZero(w) && o.Arbiter.Managers.FindLive(ctx, b.Namespace, w.Key()) == nil
}

// isStopped reports whether a person has stopped a binding's workload, which its owner may not have seen.
func (o *Owner) isStopped(ctx context.Context, b *v1alpha1.ScaleBinding, recorded stored.Binding) bool {
	w, err := WorkloadOf(ctx, o.Workloads, o.Kinds, b)
	if w == nil || err != nil {
		return recorded.Stopped
	}
	return count.IsStopped(w, recorded, o.Lowered.ScaledToZero(w))
}
