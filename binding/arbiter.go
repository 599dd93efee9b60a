package binding

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// GracePeriod is how long a claim made at admission is valid without a stored owner: the API
// server's admission deadline of 30 s, and a margin.
const GracePeriod = 45 * time.Second

// Arbiter is the only code that writes the ownership of a ScaleBinding.
type Arbiter struct{ ArbiterOptions }

// NewArbiter returns an Arbiter.
func NewArbiter(options ArbiterOptions) *Arbiter { return &Arbiter{options} }

// ArbiterOptions are the dependencies of an Arbiter.
type ArbiterOptions struct {
	// Live reads from the API server, never from a cache.
	Live   client.Reader
	Writer client.Client
	Clock  clock.PassiveClock
	// Managers returns a *ManagerError if another replica manager scales a workload.
	Managers interface {
		FindLive(ctx context.Context, namespace string, target workload.Key) error
	}
	// IsValid reports whether the controller can evaluate an AutoScaler. An invalid one does not
	// wait for a count, and loses a claim that was never confirmed.
	IsValid func(a *v1alpha1.AutoScaler) bool
	// Departed is Managers.LastSeen, or nil.
	Departed func(namespace string, target workload.Key) *ManagerError
	// PreviousLeader is nil without leader election.
	PreviousLeader func() PreviousLeader
}

// Claimant is an AutoScaler that asks for the replica count of a workload.
type Claimant struct {
	Namespace, Name string
	UID             types.UID
	Target          workload.Key
	// TargetAPIVersion is that of the AutoScaler's targetRef.
	TargetAPIVersion string
	// User is the user who requests the claim.
	User string
	// AtAdmission renews a claim that the AutoScaler already has if its stored spec has another
	// target. The controller would release it before the new spec is stored.
	AtAdmission bool
	// HasBinding: the target has a ScaleBinding, so Claim reads it before it writes.
	HasBinding bool
}

// NewClaimant returns the Claimant for an AutoScaler.
func NewClaimant(a *v1alpha1.AutoScaler, user string) Claimant {
	return Claimant{
		Namespace: a.Namespace, Name: a.Name, UID: a.UID, User: user,
		Target: workload.KeyOf(a.Spec.TargetRef), TargetAPIVersion: a.Spec.TargetRef.APIVersion,
	}
}

func keyOf(b *v1alpha1.ScaleBinding) workload.Key { return workload.KeyOf(b.Spec.TargetRef) }

// Check returns a *HeldError if Claim would return one. It writes nothing.
func (a *Arbiter) Check(ctx context.Context, c Claimant) error {
	b, err := a.get(ctx, c.Namespace, c.Target.BindingName())
	if err != nil || b == nil {
		return err
	}
	return a.checkOwner(ctx, b, c)
}

// CheckCached is Check with a cache, which may be outdated.
func (a *Arbiter) CheckCached(ctx context.Context, cached client.Reader, c Claimant) error {
	outdated := *a
	outdated.Live = cached
	return outdated.Check(ctx, c)
}

// Claim makes c the owner of its target's replica count. It creates the ScaleBinding, or takes one
// whose owner is gone. Another owner leads to a *HeldError. A repeated claim changes nothing.
//
// The first claim of a workload is one write and no read.
func (a *Arbiter) Claim(ctx context.Context, c Claimant) (*v1alpha1.ScaleBinding, error) {
	if !c.HasBinding {
		b, err := a.create(ctx, c)
		if !apierrors.IsAlreadyExists(err) {
			return b, err
		}
	}
	var claimed *v1alpha1.ScaleBinding
	err := retry.OnError(retry.DefaultRetry, isWriteConflict, func() error {
		b, err := a.get(ctx, c.Namespace, c.Target.BindingName())
		if err != nil {
			return err
		}
		if b == nil {
			claimed, err = a.create(ctx, c)
			return err
		}
		if keyOf(b) != c.Target {
			claimed, err = a.replace(ctx, b, c)
			return err
		}
		if owns, err := a.owns(ctx, b, c); owns || err != nil {
			claimed = b
			return err
		}
		if err := a.checkOwner(ctx, b, c); err != nil {
			return err
		}
		claimed, err = a.take(ctx, b, c)
		return err
	})
	if err != nil {
		return nil, err
	}
	return claimed, nil
}

// owns reports whether the binding already belongs to c, and need not be renewed (see AtAdmission). A
// request with a forged UID cannot renew a confirmed claim.
func (a *Arbiter) owns(ctx context.Context, b *v1alpha1.ScaleBinding, c Claimant) (bool, error) {
	if b.Spec.OwnerUID != c.UID || !c.AtAdmission {
		return b.Spec.OwnerUID == c.UID, nil
	}
	state, err := a.ownerState(ctx, b, "")
	return state == ownerAlive, err
}

// isWriteConflict reports that the binding was written by another client since it was read.
func isWriteConflict(err error) bool {
	return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err)
}

// get reads a binding live. One with the name of a workload's binding may be another workload's.
func (a *Arbiter) get(ctx context.Context, namespace, name string) (*v1alpha1.ScaleBinding, error) {
	var b v1alpha1.ScaleBinding
	err := a.Live.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, &b)
	switch {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading ScaleBinding %s/%s: %w", namespace, name, err)
	case b.DecodeError != "":
		return nil, &InvalidBindingError{namespace, name, b.DecodeError}
	case b.Free() != (b.Spec.OwnerRef == nil):
		return nil, &InvalidBindingError{namespace, name, "only one of ownerRef and ownerUID is set"}
	case b.Spec.Epoch >= v1alpha1.MaxEpoch:
		return nil, &InvalidBindingError{namespace, name, "epoch has reached its maximum"}
	}
	return &b, nil
}

func (a *Arbiter) create(ctx context.Context, c Claimant) (*v1alpha1.ScaleBinding, error) {
	b := &v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: c.Target.BindingName()},
		Spec:       v1alpha1.ScaleBindingSpec{TargetRef: c.Target.Reference(c.TargetAPIVersion)},
	}
	a.setOwner(b, c)
	if err := a.Writer.Create(ctx, b); err != nil {
		return nil, err
	}
	return b, nil
}

// replace deletes another workload's binding of the same name, unless that is held, and creates c's.
func (a *Arbiter) replace(ctx context.Context, other *v1alpha1.ScaleBinding, c Claimant) (*v1alpha1.ScaleBinding, error) {
	if err := a.checkOwner(ctx, other, c); err != nil {
		return nil, err
	}
	unchanged := client.Preconditions{UID: &other.UID, ResourceVersion: &other.ResourceVersion}
	if err := client.IgnoreNotFound(a.Writer.Delete(ctx, other, unchanged)); err != nil {
		return nil, err
	}
	return a.create(ctx, c)
}

func (a *Arbiter) take(ctx context.Context, b *v1alpha1.ScaleBinding, c Claimant) (*v1alpha1.ScaleBinding, error) {
	reason := "claimed a free binding"
	switch {
	case b.Spec.OwnerUID == c.UID:
		reason = "claimed again"
	case !b.Free():
		reason = fmt.Sprintf("took over from AutoScaler %s", b.Spec.OwnerRef.Name)
	}
	a.setOwner(b, c)
	if err := a.Writer.Update(ctx, b); err != nil {
		return nil, err
	}
	return a.record(ctx, b, v1alpha1.PhasePending, c.User, reason)
}

func (a *Arbiter) setOwner(b *v1alpha1.ScaleBinding, c Claimant) {
	b.Spec = nextEpoch(&b.Spec, ZeroFlagsOf(b, a.Clock.Now()))
	b.Spec.OwnerRef, b.Spec.OwnerUID = &v1alpha1.OwnerReference{Name: c.Name}, c.UID
	b.Spec.ClaimedBy, b.Spec.ClaimedAt = c.User, new(metav1.NewTime(a.Clock.Now()))
}

// nextEpoch returns a free spec with what describes the workload rather than its owner.
func nextEpoch(s *v1alpha1.ScaleBindingSpec, left ZeroFlags) v1alpha1.ScaleBindingSpec {
	next := v1alpha1.ScaleBindingSpec{TargetRef: s.TargetRef, Epoch: s.Epoch + 1, Guard: v1alpha1.GuardOpen, Predecessor: s.Predecessor}
	left.IgnoreManifestZero = false
	left.store(&next)
	return next
}
