package binding

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// checkOwner returns a *HeldError unless c may take the binding.
func (a *Arbiter) checkOwner(ctx context.Context, b *v1alpha1.ScaleBinding, c Claimant) error {
	if b.Free() || b.Spec.OwnerUID == c.UID {
		return nil
	}
	state, err := a.ownerState(ctx, b, c.UID)
	// Two objects of one name are being created, and only one can be stored. The controller
	// claims for that one.
	sameName := state == ownerPending && b.Spec.OwnerRef.Name == c.Name
	if err != nil || state == ownerGone || sameName {
		return err
	}
	held := &HeldError{Namespace: c.Namespace, Target: c.Target, Holder: b.Spec.OwnerRef.Name, Pending: state == ownerPending}
	if other := keyOf(b); other != c.Target {
		held.Other = other
	}
	return held
}

type ownerState int

const (
	// ownerGone: the owner was deleted, or does not ask for the workload.
	ownerGone ownerState = iota
	// ownerPending: the owner is not stored yet, and the claim is in its grace period.
	ownerPending
	// ownerAlive: the owner is stored and asks for the workload.
	ownerAlive
)

// ownerState reads the AutoScaler that a binding names. A stored AutoScaler with another UID than the
// binding's owner may have been created at the same time as that. It will claim for itself, and until
// the grace period ends only that claimant may take the binding.
func (a *Arbiter) ownerState(ctx context.Context, b *v1alpha1.ScaleBinding, claimant types.UID) (ownerState, error) {
	var owner v1alpha1.AutoScaler
	key := types.NamespacedName{Namespace: b.Namespace, Name: b.Spec.OwnerRef.Name}
	err := a.Live.Get(ctx, key, &owner)
	isOwner := owner.UID == b.Spec.OwnerUID
	switch {
	case apierrors.IsNotFound(err):
		return a.pendingOrGone(b), nil
	case err != nil:
		return ownerAlive, fmt.Errorf("reading AutoScaler %s, which owns %s: %w", key, keyOf(b).Describe(), err)
	case owner.UID == claimant, owner.DeletionTimestamp != nil:
		return ownerGone, nil
	case owner.DecodeError != "":
		return ownerAlive, nil
	case owner.Spec.DryRun || workload.KeyOf(owner.Spec.TargetRef) != keyOf(b):
		if !isOwner {
			return ownerGone, nil // the owner cannot be stored any more, because its name is taken
		}
		return a.pendingOrGone(b), nil
	case !isOwner && a.graceLeft(b) == 0:
		return ownerGone, nil
	case !b.OwnerStored() && !a.IsValid(&owner):
		return a.pendingOrGone(b), nil
	}
	return ownerAlive, nil
}

func (a *Arbiter) pendingOrGone(b *v1alpha1.ScaleBinding) ownerState {
	if a.graceLeft(b) > 0 {
		return ownerPending
	}
	return ownerGone
}

// graceLeft is the rest of an unconfirmed claim's grace period. A claim from the far future, which
// a wrong clock has made, has none.
func (a *Arbiter) graceLeft(b *v1alpha1.ScaleBinding) time.Duration {
	if b.Spec.ClaimedAt == nil || b.OwnerStored() {
		return 0
	}
	age := a.Clock.Since(b.Spec.ClaimedAt.Time)
	if age < -GracePeriod {
		return 0
	}
	return min(GracePeriod, max(0, GracePeriod-age))
}
