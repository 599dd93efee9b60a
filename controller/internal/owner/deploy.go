package owner

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/controller/internal/target"
)

// A deploy that removes an AutoScaler, as a rollback can, changes the workload while the guard is still closed.
// The operator finishes such a deploy.

const (
	// guardLag is how long the guard may take to open after a binding is released.
	guardLag = 5 * time.Second
	// finishWithin is how long after the release that is still attempted.
	finishWithin = time.Minute
)

// FinishDeploy looks at the workload of a free binding once more when the guard has opened, because Argo CD can
// delete the AutoScaler first and update the workload right afterwards. It returns a wait if that is still to come.
func (o *Owner) FinishDeploy(ctx context.Context, b *v1alpha1.ScaleBinding, released time.Time) (time.Duration, error) {
	age := o.Clock.Since(released)
	switch {
	case age < guardLag:
		return guardLag - age, nil
	case age > finishWithin:
		return 0, nil
	}
	defer o.Locks.Lock(client.ObjectKeyFromObject(b))()
	wait, err := o.undoStaleZero(ctx, b)
	err = errors.Join(err, o.applyAskedFor(ctx, b, released.Add(-guardLag)))
	if apierror.IsStale(err) {
		return retry.Soon, nil
	}
	if err != nil {
		return 0, err
	}
	return wait, nil
}

// undoStaleZero wakes a workload once more if a deploy tool may have undone the wake with a copy of the idle count.
// It returns a wait while that deploy may still come.
func (o *Owner) undoStaleZero(ctx context.Context, b *v1alpha1.ScaleBinding) (time.Duration, error) {
	if binding.ZeroFlagsOf(b, o.Clock.Now()).WokenAt.IsZero() {
		return 0, nil
	}
	w, err := WorkloadOf(ctx, o.Arbiter.Live, o.Kinds, b)
	if w == nil || err != nil {
		return 0, err
	}
	if w.Replicas > 0 && !w.SetByUpdate() && !b.Spec.Stopped {
		return guardLag, nil
	}
	scaledToZero := o.Lowered.ScaledToZero(w)
	if count.MayHaveCopiedZero(w) && !scaledToZero {
		if _, err := o.wake(ctx, b, o.Lowered.Before(w)); err != nil {
			return 0, err
		}
	}
	_, err = o.Arbiter.SetZeroFlags(ctx, b, binding.ZeroFlags{Stopped: b.Spec.Stopped && scaledToZero})
	return 0, err
}

// applyAskedFor gives a running workload the count that the guard has held back since a time. A lower count is
// not applied, because the load may need the replicas. The caller holds the binding's lock.
func (o *Owner) applyAskedFor(ctx context.Context, b *v1alpha1.ScaleBinding, since time.Time) error {
	w, err := WorkloadOf(ctx, o.Arbiter.Live, o.Kinds, b)
	if w == nil || err != nil {
		return err
	}
	asked, found := count.AskedFor(w, since)
	replicas := min(asked, o.highestCount(ctx, b))
	if !found || replicas <= w.Replicas || w.GetDeletionTimestamp() != nil {
		return nil
	}
	switch err := o.Arbiter.Managers.FindLive(ctx, b.Namespace, w.Key()); {
	case errors.As(err, new(*binding.ManagerError)):
		return nil // the count is that manager's now
	case err != nil:
		return err
	}
	if err := o.write(ctx, binding.OwnershipOf(b), w.Kind, w.Scale(), replicas).Err; err != nil {
		return fmt.Errorf("scaling %s to the count of its last deploy: %w", w.Key().Describe(), err)
	}
	o.Events.Eventf(w.Object, nil, corev1.EventTypeNormal, events.DeployApplied, events.ActionScale,
		"scaled from %d to %d, because the last deploy that changed it asked for %d and no AutoScaler scales it any more", w.Replicas, replicas, asked)
	return nil
}

// highestCount limits the count that a workload is left with. If its last owner has only become a dry run, that
// AutoScaler's maximum still says how many replicas the workload can take.
func (o *Owner) highestCount(ctx context.Context, b *v1alpha1.ScaleBinding) int32 {
	var a v1alpha1.AutoScaler
	err := o.Client.Get(ctx, client.ObjectKey{Namespace: b.Namespace, Name: lastOwner(b)}, &a)
	if err != nil || !a.Spec.DryRun || !IsFor(b, target.KeyOf(&a)) {
		return o.Limits.MaxReplicas
	}
	return min(a.Spec.MaxReplicas, o.Limits.MaxReplicas)
}

func lastOwner(b *v1alpha1.ScaleBinding) string {
	if b.Spec.OwnerRef != nil {
		return b.Spec.OwnerRef.Name
	}
	for i := range b.Status.Transitions {
		if owner := b.Status.Transitions[i].Owner; owner != "" {
			return owner
		}
	}
	return ""
}
