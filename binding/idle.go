package binding

import (
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// idleRetention is how long a free binding's spec.idle holds for the next owner. Nobody clears it while
// people scale the workload by hand.
const idleRetention = time.Hour

// IsIdle reports whether a count of 0 is an AutoScaler's own, according to the workload's binding. For a
// free binding, the result applies to a claim that is made now.
func IsIdle(b *v1alpha1.ScaleBinding, now time.Time) bool {
	claimed := now
	if b.Spec.ClaimedAt != nil {
		claimed = b.Spec.ClaimedAt.Time
	}
	released, found := lastRelease(b)
	return b.Spec.Idle && (!found || claimed.Sub(released) <= idleRetention)
}

// lastRelease returns when the binding was released, unless a claim has been confirmed since.
func lastRelease(b *v1alpha1.ScaleBinding) (at time.Time, found bool) {
	for i := range b.Status.Transitions {
		if t := &b.Status.Transitions[i]; t.Phase != v1alpha1.PhasePending {
			return t.Time.Time, t.Phase == v1alpha1.PhaseFree
		}
	}
	return time.Time{}, false
}
