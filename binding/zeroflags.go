package binding

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// zeroFlagsRetention is how long a free binding's zero flags hold for the next owner. People may scale the workload
// by hand in that time without the operator seeing it.
const zeroFlagsRetention = time.Hour

// staleZeroWindow is how long after a wake a deploy tool may still apply the 0 that it read before.
const staleZeroWindow = time.Minute

// ZeroFlags say whose a replica count of 0 is, and how it ends. Their fields are those of the binding's spec.
type ZeroFlags struct {
	Idle, Stopped      bool
	WakeReplicas       int32
	IgnoreManifestZero bool
	// WokenAt is in UTC and whole seconds, so that equal times compare as equal.
	WokenAt time.Time
}

// Woken returns the flags after a wake at this time.
func (z ZeroFlags) Woken(now time.Time) ZeroFlags {
	z.WokenAt = now.UTC().Truncate(time.Second)
	return z
}

func storedZeroFlags(s *v1alpha1.ScaleBindingSpec) ZeroFlags {
	z := ZeroFlags{Idle: s.Idle, Stopped: s.Stopped, WakeReplicas: s.WakeReplicas, IgnoreManifestZero: s.IgnoreManifestZero}
	if s.WokenAt != nil {
		return z.Woken(s.WokenAt.Time)
	}
	return z
}

func (z ZeroFlags) store(s *v1alpha1.ScaleBindingSpec) {
	s.Idle, s.Stopped, s.WakeReplicas, s.IgnoreManifestZero = z.Idle, z.Stopped, z.WakeReplicas, z.IgnoreManifestZero
	s.WokenAt = nil
	if !z.WokenAt.IsZero() {
		s.WokenAt = new(metav1.NewTime(z.WokenAt))
	}
}

// ZeroFlagsOf returns the zero flags of a binding that still hold. For a free binding, the result applies to a claim
// that is made now.
func ZeroFlagsOf(b *v1alpha1.ScaleBinding, now time.Time) ZeroFlags {
	claimed := now
	if b.Spec.ClaimedAt != nil {
		claimed = b.Spec.ClaimedAt.Time
	}
	if released, found := lastRelease(b); found && claimed.Sub(released) > zeroFlagsRetention {
		return ZeroFlags{}
	}
	z := storedZeroFlags(&b.Spec)
	if z.Idle && b.Closed() {
		z.WakeReplicas = max(z.WakeReplicas, 1) // a stored binding may have no count
	}
	if now.Sub(z.WokenAt) > staleZeroWindow {
		z.WokenAt = time.Time{}
	}
	return z
}

// lastRelease returns when the binding was released, unless a claim has been confirmed since.
func lastRelease(b *v1alpha1.ScaleBinding) (at time.Time, found bool) {
	if b.Spec.TargetUID != "" {
		return time.Time{}, false
	}
	for i := range b.Status.Transitions {
		if t := &b.Status.Transitions[i]; t.Phase == v1alpha1.PhaseFree || t.Phase == v1alpha1.PhaseHeld {
			return t.Time.Time, t.Phase == v1alpha1.PhaseFree
		}
	}
	return time.Time{}, false
}

// SetZeroFlags stores the zero flags of a binding if they differ.
func (a *Arbiter) SetZeroFlags(ctx context.Context, b *v1alpha1.ScaleBinding, z ZeroFlags) (*v1alpha1.ScaleBinding, error) {
	if storedZeroFlags(&b.Spec) == z {
		return b, nil
	}
	next := b.DeepCopy()
	z.store(&next.Spec)
	if err := a.Writer.Update(ctx, next); err != nil {
		return nil, err
	}
	return next, nil
}
