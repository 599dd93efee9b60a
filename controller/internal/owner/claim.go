package owner

import (
	"context"
	"errors"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/controller/internal/stored"
)

// Claim claims the replica count. Admission has usually done that, but it may have been off. Without the claim
// the evaluation goes on and only recommends. A wait means that it is too early to tell.
func (o *Owner) Claim(ctx context.Context, f count.Facts, contention *v1alpha1.Contention) (_ count.Claim, wait time.Duration, _ error) {
	if f.AutoScaler.Spec.DryRun {
		return count.Claim{Checked: true}, 0, nil
	}
	err := o.confirm(ctx, &f, contention)
	c := f.Claim
	var manager *binding.ManagerError
	var early *binding.TooEarlyError
	switch {
	case errors.As(err, &early):
		return c, early.Wait, nil
	case errors.Is(err, errCacheBehind):
		log.FromContext(ctx).Info("the takeover waits", "why", err.Error())
		return c, retry.Soon, nil
	case errors.As(err, &manager) && c.Binding != nil:
		if err := o.setZeroFlags(ctx, &c, f.ZeroFlagsWhileYielding(manager, contention)); err != nil {
			return c, 0, err
		}
		yielded, conflict := o.Arbiter.Yield(ctx, c.Binding, manager)
		if conflict != nil {
			return c, 0, conflict
		}
		c.Binding = yielded
	case manager != nil, apierror.IsHeld(err):
	case err != nil:
		return c, 0, err
	default:
		c.Ownership = new(binding.OwnershipOf(c.Binding))
	}
	if c.Binding != nil {
		// The end of a pause is recorded last, when the guard has closed again.
		resumed, err := o.Arbiter.SetPause(ctx, c.Binding, f.PauseMode())
		if err != nil {
			return c, 0, err
		}
		c.Binding = resumed
	}
	c.Checked, c.Err = true, err
	return c, 0, nil // a lost claim is a fact of the evaluation
}

// confirm makes this AutoScaler the confirmed owner.
func (o *Owner) confirm(ctx context.Context, f *count.Facts, contention *v1alpha1.Contention) (err error) {
	c := &f.Claim
	if c.Binding, err = o.ownBinding(ctx, f); err != nil {
		return err
	}
	recorded := o.findWhoseZero(f)
	if f.Paused() {
		// Before anything can fail, so that the user can scale by hand.
		if c.Binding, err = o.Arbiter.SetPause(ctx, c.Binding, f.PauseMode()); err != nil {
			return err
		}
	}
	err = o.Managers.Find(ctx, f.AutoScaler.Namespace, f.Target.Key)
	if manager := (*binding.ManagerError)(nil); err != nil && !errors.As(err, &manager) && c.Binding.Confirmed(f.Target.UID) {
		// A failed lookup does not end a confirmed claim.
		c.ManagersUnknown, err = err, nil
	}
	if err != nil {
		return err
	}
	if f.TakesOver() && o.Arbiter.HasPredecessor(c.Binding) {
		if c.Inherited, err = o.inheritedCount(ctx, f); err != nil {
			return err
		}
		c.PausedPredecessor = o.Arbiter.PredecessorWasPaused(c.Binding)
		c.Zero = f.WhoseZero(recorded)
	}
	// The client gives each request a timeout. With a common one, a slow API server would never confirm a claim.
	defer o.Locks.Lock(f.Target.BindingName())()
	// The zero flags come first, because the confirmation changes the facts that they were derived from.
	if err := o.setZeroFlagsBeforeConfirming(ctx, f, f.ZeroFlags(f.Idle() || recorded.Binding.Idle, contention)); err != nil {
		return err
	}
	confirmed, err := o.Arbiter.Confirm(ctx, c.Binding, f.Target.UID, f.Guard())
	if err == nil {
		c.Binding = confirmed
	}
	return err
}

// setZeroFlagsBeforeConfirming returns a *binding.ManagerError instead of flagging the 0 of a replica manager that the cache
// has yet to see. Yielding would wake a workload that is flagged as idle, and would take back a stop at each evaluation.
func (o *Owner) setZeroFlagsBeforeConfirming(ctx context.Context, f *count.Facts, z binding.ZeroFlags) error {
	b := f.Claim.Binding
	addsMark := (z.Stopped && !b.Spec.Stopped) || (z.Idle && !b.Spec.Idle)
	if addsMark && !b.Confirmed(f.Target.UID) {
		if err := o.Arbiter.Managers.FindLive(ctx, b.Namespace, f.Target.Key); err != nil {
			return err
		}
	}
	return o.setZeroFlags(ctx, &f.Claim, z)
}

// findWhoseZero notes in the claim whose a count of 0 is, and returns the record that it went by.
func (o *Owner) findWhoseZero(f *count.Facts) stored.Record {
	c := &f.Claim
	recorded := stored.Read(f.AutoScaler, c.Binding, f.Now)
	recorded.Binding.Idle = recorded.Binding.Idle && !o.Lowered.StoppedSinceAwake(f.Target.Object)
	c.ScaledToZero = f.Target.Replicas == 0 && o.Lowered.ScaledToZero(f.Target.Object)
	c.Zero = f.WhoseZero(recorded)
	if !c.Binding.Spec.Idle || f.Idle() {
		o.Lowered.ForgetAwake(f.Target.Object)
	}
	return recorded
}

var errCacheBehind = errors.New("the cache has yet to see the workload's count")

// inheritedCount returns the count that the predecessor had set, even if a deploy has lowered it. The cache must have
// seen that deploy, because after the takeover its 0 would be a stop.
func (o *Owner) inheritedCount(ctx context.Context, f *count.Facts) (int32, error) {
	live, err := WorkloadOf(ctx, o.Arbiter.Live, o.Kinds, f.Claim.Binding)
	if err != nil {
		return 0, err
	}
	if live == nil || live.Kind.Changed(f.Target.Object.Object, live.Object) {
		return 0, errCacheBehind
	}
	return max(live.Replicas, o.Lowered.Before(live)), nil
}

// ownBinding returns the ScaleBinding that names this AutoScaler, and claims it if none does.
// A cached one is enough, because the write itself verifies it live.
func (o *Owner) ownBinding(ctx context.Context, f *count.Facts) (*v1alpha1.ScaleBinding, error) {
	cached, err := o.CachedBinding(ctx, f.Target.BindingName())
	switch {
	case err != nil:
		return nil, err
	case cached != nil && cached.Spec.OwnerUID == f.AutoScaler.UID && IsFor(cached, f.Target.Key):
		return cached, nil
	}
	c := binding.NewClaimant(f.AutoScaler, binding.FieldManager)
	c.HasBinding = cached != nil
	// A waiting AutoScaler asks the API server only when the cache names no owner any more.
	if err := o.Arbiter.CheckCached(ctx, o.Client, c); cached != nil && apierror.IsHeld(err) {
		return nil, err
	}
	if err := o.Arbiter.Check(ctx, c); err != nil {
		return nil, err
	}
	first, err := o.Arbiter.WaiterBefore(ctx, o.Client, f.AutoScaler)
	if err != nil {
		return nil, err
	}
	if first != nil {
		return nil, &binding.HeldError{Namespace: c.Namespace, Target: c.Target, Holder: first.Name, Next: true}
	}
	return o.Arbiter.Claim(ctx, c)
}
