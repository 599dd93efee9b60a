package owner

import (
	"cmp"
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/stored"
	"example.com/platform/autoscale-operator/controller/internal/target"
)

// Settle sets the binding's phase, guard and zero flags to what an evaluation found and wrote. It returns the facts
// afterwards, which differ if it has woken the workload for another replica manager.
func (o *Owner) Settle(ctx context.Context, f count.Facts, contention *v1alpha1.Contention, write count.Attempt) (count.Facts, error) {
	var err error
	switch {
	case f.Target.Missing != "":
		err = o.openGuard(ctx, &f, v1alpha1.PhaseOrphaned, fmt.Sprintf("there is no %s to own", f.Target.Key.Kind()))
	case f.Claim.Yields() && f.Target.Replicas > 0:
		err = o.clearIdle(ctx, &f, contention, write)
	case f.Claim.Yields():
		err = o.wakeForManager(ctx, &f)
	case f.Claim.Ownership != nil:
		err = o.hold(ctx, &f, contention, write)
	}
	return f, err
}

// SettleInvalid lets a person scale the workload of a paused AutoScaler even though its spec is invalid.
func (o *Owner) SettleInvalid(ctx context.Context, f count.Facts) error {
	if !f.Paused() {
		return nil
	}
	return o.openGuard(ctx, &f, "", "")
}

func (o *Owner) hold(ctx context.Context, f *count.Facts, contention *v1alpha1.Contention, write count.Attempt) error {
	if err := o.clearIdle(ctx, f, contention, write); err != nil {
		return err
	}
	phase, reason := v1alpha1.PhaseHeld, "no other writer changes the replica count any more"
	if count.Contended(contention, f.Now) {
		phase, reason = v1alpha1.PhaseContended, count.OtherWriter(contention)+" changed the replica count"
	}
	_, err := o.Arbiter.Update(ctx, f.Claim.Binding, phase, f.Guard(), reason)
	return err
}

// openGuard lets others set the count. An empty phase keeps the binding's phase.
func (o *Owner) openGuard(ctx context.Context, f *count.Facts, phase v1alpha1.ScaleBindingPhase, reason string) error {
	a := f.AutoScaler
	owned, err := o.bindingsOf(ctx, client.ObjectKeyFromObject(a))
	if err != nil {
		return err
	}
	for i := range owned {
		b := &owned[i]
		if b.DecodeError != "" || b.Spec.OwnerUID != a.UID || !IsFor(b, target.KeyOf(a)) || a.Spec.DryRun {
			continue
		}
		zero := stored.Read(nil, b, f.Now).Binding.ZeroFlags
		if f.Paused() {
			zero.WakeReplicas = 0
		}
		if b, err = o.Arbiter.SetZeroFlags(ctx, b, zero); err != nil {
			return err
		}
		if b, err = o.Arbiter.SetPause(ctx, b, f.PauseMode()); err != nil {
			return err
		}
		if _, err := o.Arbiter.Update(ctx, b, cmp.Or(phase, b.Phase()), v1alpha1.GuardOpen, reason); err != nil {
			return err
		}
	}
	return nil
}

// clearIdle removes "idle" from the binding of a workload that is awake or stopped. It reads the count
// live first, because a cache that has yet to see our 0 would turn that into a person's.
func (o *Owner) clearIdle(ctx context.Context, f *count.Facts, contention *v1alpha1.Contention, write count.Attempt) error {
	if !f.Claim.Binding.Spec.Idle || f.IdleAfter(write) || write.Err != nil {
		return nil //nolint:nilerr // a write of 0 may have succeeded although it reported an error
	}
	if write.ZeroRetryWaits {
		return nil // the retry would set the flag again, and each change of it queues another evaluation
	}
	version, replicas := write.Version, write.Replicas
	if !write.Succeeded() {
		live, err := o.liveScale(ctx, &f.Target)
		if err != nil {
			return err
		}
		if live.UID != f.Target.UID || live.Spec.Replicas != f.Target.Replicas {
			return nil
		}
		version, replicas = live.ResourceVersion, live.Spec.Replicas
	}
	if replicas > 0 {
		o.Lowered.Awake(f.Target.Object, version)
	}
	return o.setZeroFlags(ctx, &f.Claim, f.ZeroFlagsOnceAwake(write, contention))
}
