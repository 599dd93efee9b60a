package binding

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// Ownership is a confirmed claim, as a decision about the replica count was based on it.
type Ownership struct {
	Namespace           string
	Target              workload.Key
	OwnerUID, TargetUID types.UID
	// Epoch is the fencing token.
	Epoch int64
	// Idle is the binding's spec.idle, on which every write from or to 0 depends.
	Idle bool
}

// OwnershipOf returns the ownership that a confirmed binding stands for.
func OwnershipOf(b *v1alpha1.ScaleBinding) Ownership {
	return Ownership{
		Namespace: b.Namespace, Target: keyOf(b), Idle: b.Spec.Idle,
		OwnerUID: b.Spec.OwnerUID, TargetUID: b.Spec.TargetUID, Epoch: b.Spec.Epoch,
	}
}

// Verify reads the binding live and returns ErrOwnershipLost if it changed.
func (a *Arbiter) Verify(ctx context.Context, o Ownership) error {
	b, err := a.get(ctx, o.Namespace, o.Target.BindingName())
	if err != nil {
		return err
	}
	if b == nil || OwnershipOf(b) != o {
		return fmt.Errorf("ScaleBinding %s/%s: %w", o.Namespace, o.Target, ErrOwnershipLost)
	}
	return nil
}

// Confirm allows the owner to write the count of the workload with this UID, and sets the guard.
// Before that it looks live for another replica manager, which may have been created after the
// claim, and returns a *ManagerError if there is one. Right after a change of the leader it may return a
// *TooEarlyError. The binding may come from a cache.
func (a *Arbiter) Confirm(ctx context.Context, b *v1alpha1.ScaleBinding, target types.UID, guard v1alpha1.GuardState) (*v1alpha1.ScaleBinding, error) {
	if b.Confirmed(target) {
		return a.Update(ctx, b, b.Phase(), guard, "")
	}
	if err := a.checkEarlierWrites(b); err != nil {
		return nil, err
	}
	if err := a.Managers.FindLive(ctx, b.Namespace, keyOf(b)); err != nil {
		return nil, err
	}
	reason := "confirmed"
	if b.Spec.TargetUID != "" && b.Spec.TargetUID != target {
		reason = fmt.Sprintf("confirmed again: the %s was replaced", keyOf(b).Kind())
	}
	next := b.DeepCopy()
	next.Spec.TargetUID = target
	if b.Spec.TargetUID == "" && a.Departed != nil {
		next.Spec.Predecessor = latestPredecessor(b.Spec.Predecessor, a.Departed(b.Namespace, keyOf(b)))
	}
	return a.update(ctx, b, next, v1alpha1.PhaseHeld, guard, reason)
}

// SetPause records the owner's pause, or with an empty mode its end. A pause opens the guard in the same
// write, so that no deploy finds the count without either.
func (a *Arbiter) SetPause(ctx context.Context, b *v1alpha1.ScaleBinding, mode v1alpha1.PauseMode) (*v1alpha1.ScaleBinding, error) {
	opens := mode != "" && b.Closed()
	if b.Spec.Pause == mode && !opens {
		return b, nil
	}
	next := b.DeepCopy()
	next.Spec.Pause = mode
	if opens {
		next.Spec.Guard = v1alpha1.GuardOpen
	}
	if err := a.Writer.Update(ctx, next); err != nil {
		return nil, err
	}
	return next, nil
}

// Update sets the phase and the guard of an owned binding. The reason is recorded if the phase
// changes. If the binding has both already, it is returned as it is.
func (a *Arbiter) Update(ctx context.Context, b *v1alpha1.ScaleBinding, phase v1alpha1.ScaleBindingPhase, guard v1alpha1.GuardState, reason string) (*v1alpha1.ScaleBinding, error) {
	if phase == b.Phase() && hasGuard(b, guard) {
		return b, nil
	}
	return a.update(ctx, b, b.DeepCopy(), phase, guard, reason)
}

func hasGuard(b *v1alpha1.ScaleBinding, guard v1alpha1.GuardState) bool {
	return b.Closed() == (guard == v1alpha1.GuardClosed)
}

func (a *Arbiter) update(ctx context.Context, b, next *v1alpha1.ScaleBinding, phase v1alpha1.ScaleBindingPhase, guard v1alpha1.GuardState, reason string) (*v1alpha1.ScaleBinding, error) {
	if !hasGuard(b, guard) {
		next.Spec.Guard = guard
	}
	if next.Spec.TargetUID != b.Spec.TargetUID || next.Spec.Guard != b.Spec.Guard || !ptr.Equal(next.Spec.Predecessor, b.Spec.Predecessor) {
		if err := a.Writer.Update(ctx, next); err != nil {
			return nil, err
		}
	}
	if phase == b.Phase() && next.Spec.TargetUID == b.Spec.TargetUID {
		return next, nil
	}
	return a.record(ctx, next, phase, "", reason)
}

// ReleaseStale releases a binding if [Arbiter.Abandoned] returns it. While the claim is in its grace period,
// it returns the rest of that.
func (a *Arbiter) ReleaseStale(ctx context.Context, namespace, name string, owner types.UID) (time.Duration, error) {
	b, wait, err := a.Abandoned(ctx, namespace, name, owner)
	if b == nil {
		return wait, err
	}
	return 0, a.Release(ctx, b, ZeroFlagsOf(b, a.Clock.Now()))
}

// Abandoned reads a binding live, and returns it if its owner still is the given one and no longer asks for
// the workload. While the claim is in its grace period, it returns the rest of that instead. It completes a
// release that was not recorded.
func (a *Arbiter) Abandoned(ctx context.Context, namespace, name string, owner types.UID) (*v1alpha1.ScaleBinding, time.Duration, error) {
	b, err := a.get(ctx, namespace, name)
	switch {
	case err != nil || b == nil:
		return nil, 0, err
	case b.Free() && b.Status.Epoch != b.Spec.Epoch:
		_, err := a.record(ctx, b, v1alpha1.PhaseFree, "", "released")
		return nil, 0, err
	case b.Free() || b.Spec.OwnerUID != owner:
		return nil, 0, nil
	}
	state, err := a.ownerState(ctx, b, "")
	if err != nil || state == ownerAlive {
		return nil, 0, err
	}
	if state == ownerPending {
		return nil, a.graceLeft(b), nil
	}
	return b, 0, nil
}

// Release frees an abandoned binding, and leaves these zero flags for the next owner.
func (a *Arbiter) Release(ctx context.Context, b *v1alpha1.ScaleBinding, left ZeroFlags) error {
	reason := fmt.Sprintf("released: AutoScaler %s was deleted, or no longer claims the %s", b.Spec.OwnerRef.Name, keyOf(b).Kind())
	next := b.DeepCopy()
	next.Spec = nextEpoch(&b.Spec, left)
	if err := a.Writer.Update(ctx, next); err != nil {
		return err
	}
	// Otherwise a first claim that expires would leave no name, and its own retry would count as a takeover.
	if b.Spec.Epoch == 1 {
		first := b.DeepCopy()
		addUnrecordedClaim(first)
		next.Status.Transitions = first.Status.Transitions
	}
	_, err := a.record(ctx, next, v1alpha1.PhaseFree, "", reason)
	return err
}
