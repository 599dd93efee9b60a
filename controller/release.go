package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// The operator does not walk away from its own 0, because neither an HPA nor an unchanged manifest would end
// it. There is no finalizer, so all that the wake needs is in the binding.

// releaseStale releases the bindings that name an AutoScaler which is gone (nil), a dry run, or
// has another target. It returns a wait while a claim is so young that its owner may not be
// stored yet.
func (r *Reconciler) releaseStale(ctx context.Context, key types.NamespacedName, a *v1alpha1.AutoScaler) (time.Duration, error) {
	named, err := r.bindingsOf(ctx, key)
	if err != nil {
		return 0, err
	}
	var wait time.Duration
	for i := range named {
		b := &named[i]
		if b.DecodeError != "" || a != nil && r.owns(a, b) {
			continue
		}
		again, err := r.release(ctx, b, a)
		if err != nil {
			return 0, fmt.Errorf("releasing ScaleBinding %s/%s: %w", b.Namespace, b.Name, err)
		}
		if again > 0 && (wait == 0 || again < wait) {
			wait = again
		}
	}
	return wait, nil
}

// owns reports whether an AutoScaler keeps a binding that names it. A confirmed owner does,
// even if its spec is invalid now.
func (r *Reconciler) owns(a *v1alpha1.AutoScaler, b *v1alpha1.ScaleBinding) bool {
	asks := b.OwnerStored() && !a.Spec.DryRun || r.Arbiter.IsCandidate(a)
	return asks && b.Spec.OwnerUID == a.UID && isFor(b, targetOf(a))
}

// release releases a binding. An unreadable one does not stop the others of its owner.
func (r *Reconciler) release(ctx context.Context, cached *v1alpha1.ScaleBinding, a *v1alpha1.AutoScaler) (time.Duration, error) {
	defer r.locks.lock(client.ObjectKeyFromObject(cached))()
	b, wait, err := r.Arbiter.Abandoned(ctx, cached.Namespace, cached.Name, cached.Spec.OwnerUID)
	if b != nil {
		r.restoreMarksOfBinding(ctx, b)
		wait, err = r.leave(ctx, b, a)
	}
	var broken *binding.InvalidBindingError
	switch {
	case isStale(err):
		return conflictDelay, nil // it changed meanwhile
	case errors.As(err, &broken):
		log.FromContext(ctx).Info("a ScaleBinding that names this AutoScaler cannot be released", "why", broken.Error())
		return 0, nil
	}
	return wait, err
}

// leave wakes the workload of an abandoned binding if that is owed, and frees the binding. The AutoScaler is
// nil if it was deleted.
func (r *Reconciler) leave(ctx context.Context, b *v1alpha1.ScaleBinding, a *v1alpha1.AutoScaler) (time.Duration, error) {
	now := r.Clock.Now()
	marks := binding.ZeroOf(b, now)
	if !marks.Idle {
		return 0, r.Arbiter.Release(ctx, b, binding.Zero{Stopped: r.isStopped(ctx, b, marks)})
	}
	if a != nil && a.UID == b.Spec.OwnerUID && (a.PausedAt(now) || !isFor(b, targetOf(a))) {
		marks.WakeReplicas = 0
	}
	last := &v1alpha1.AutoScaler{Spec: v1alpha1.AutoScalerSpec{TargetRef: b.Spec.TargetRef}}
	last.Namespace = b.Namespace
	successor, err := r.Arbiter.WaiterBefore(ctx, r.Client, last)
	if err != nil {
		return 0, err
	}
	switch {
	case successor != nil:
		return 0, r.Arbiter.Release(ctx, b, marks)
	case marks.WakeReplicas == 0:
		return 0, r.leaveAtZero(ctx, b, marks)
	}
	// The guard opens first, so that a deploy can start the workload if the wake keeps failing.
	if b, err = r.Arbiter.SetZero(ctx, b, marks); err != nil {
		return 0, err
	}
	if b, err = r.Arbiter.Update(ctx, b, b.Phase(), v1alpha1.GuardOpen, ""); err != nil {
		return 0, err
	}
	woken, err := r.wake(ctx, b)
	if err != nil {
		return 0, err
	}
	if wait := r.Arbiter.EarlierWrites(); woken == 0 && wait > 0 {
		return wait, nil // a write of 0 may yet arrive
	}
	return 0, r.Arbiter.Release(ctx, b, binding.Zero{})
}

// leaveAtZero frees the binding of an idle workload that is owed no wake. Nothing reports on that workload any more,
// so it gets an event.
func (r *Reconciler) leaveAtZero(ctx context.Context, b *v1alpha1.ScaleBinding, marks binding.Zero) error {
	owner := b.Spec.OwnerRef.Name
	if err := r.Arbiter.Release(ctx, b, marks); err != nil {
		return err
	}
	if w, _ := workloadOfBinding(ctx, workloadsOr(r.Workloads, r.Kinds, r.Client), r.Kinds, b); w != nil && w.HasReplicas && w.Replicas == 0 {
		r.Events.Eventf(w.Object, nil, corev1.EventTypeWarning, reasonLeftAtZero, actionScale,
			"stays at 0, because AutoScaler %s was paused or given another target while it was idle; an HPA does not start it, but kubectl scale does", owner)
	}
	return nil
}

// isStopped reports whether a person has stopped a binding's workload, which its owner may not have seen.
func (r *Reconciler) isStopped(ctx context.Context, b *v1alpha1.ScaleBinding, marks binding.Zero) bool {
	w, err := workloadOfBinding(ctx, workloadsOr(r.Workloads, r.Kinds, r.Client), r.Kinds, b)
	if w == nil || err != nil {
		return marks.Stopped
	}
	facts := zeroFacts{markedStopped: marks.Stopped, wasRunning: wasGuarded(b, w.GetUID())}
	if marks.IgnoreManifestZero && w.SetByUpdate() {
		facts.wasRunning = false
	}
	return w.HasReplicas && w.Replicas == 0 && facts.kind() == zeroStopped
}

// wakeForManager wakes an idle workload whose AutoScaler yields to another replica manager.
func (r *Reconciler) wakeForManager(ctx context.Context, e *evaluation) error {
	if e.claim.binding.Spec.WakeReplicas == 0 {
		return nil
	}
	defer r.locks.lock(e.bindingName())()
	woken, err := r.wake(ctx, e.claim.binding)
	if woken == 0 {
		return err
	}
	e.target.replicas, e.target.zero = woken, zeroUnclaimed
	return r.setIdle(ctx, e, false)
}

// wake scales a binding's workload up from 0, and returns the count that it wrote. It writes nothing if the
// workload runs, or if it or its namespace is being deleted. The caller holds the binding's lock.
func (r *Reconciler) wake(ctx context.Context, b *v1alpha1.ScaleBinding) (int32, error) {
	w, err := workloadOfBinding(ctx, r.Arbiter.Live, r.Kinds, b)
	if w == nil || !w.HasReplicas || w.Replicas > 0 || w.GetDeletionTimestamp() != nil || r.isTerminating(ctx, b.Namespace) {
		return 0, err
	}
	if err := r.Arbiter.Verify(ctx, binding.OwnershipOf(b)); err != nil {
		return 0, err
	}
	scale := w.Scale()
	scale.Spec.Replicas = max(1, min(cmp.Or(w.Suppressed(), b.Spec.WakeReplicas), r.Limits.MaxReplicas))
	if err := r.updateScale(ctx, w.Kind, scale); err != nil {
		return 0, fmt.Errorf("waking idle %s: %w", w.Key().Describe(), err)
	}
	log.FromContext(ctx).Info("woke an idle workload that its AutoScaler no longer scales", "target", string(w.Key()), "replicas", scale.Spec.Replicas)
	r.Events.Eventf(w.Object, nil, corev1.EventTypeNormal, reasonWoken, actionScale,
		"scaled from 0 to %d, because it was idle and AutoScaler %s no longer scales it", scale.Spec.Replicas, b.Spec.OwnerRef.Name)
	return scale.Spec.Replicas, nil
}

// isTerminating reports whether a namespace is known to be on its way out.
func (r *Reconciler) isTerminating(ctx context.Context, name string) bool {
	var namespace corev1.Namespace
	return r.Arbiter.Live.Get(ctx, types.NamespacedName{Name: name}, &namespace) == nil && namespace.DeletionTimestamp != nil
}

// workloadOfBinding returns nil if the workload does not exist or its kind is not enabled.
func workloadOfBinding(ctx context.Context, from client.Reader, kinds workload.Kinds, b *v1alpha1.ScaleBinding) (*workload.Workload, error) {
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
