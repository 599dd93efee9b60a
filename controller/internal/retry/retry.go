// Package retry has the delays with which the controllers run again.
package retry

import (
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// Soon gives the cache time to catch up, for example after a lost race.
const Soon = time.Second

// Earliest returns the shortest of some delays. A delay of 0 or less stands for none.
func Earliest(delays ...time.Duration) time.Duration {
	var earliest time.Duration
	for _, delay := range delays {
		if delay > 0 && (earliest == 0 || delay < earliest) {
			earliest = delay
		}
	}
	return earliest
}

// MaxBackoff is the default poll interval, so that nothing is left undone for long after an outage.
const MaxBackoff = v1alpha1.DefaultPollIntervalSeconds * time.Second

// NewLimiter backs off to MaxBackoff at most.
func NewLimiter() workqueue.TypedRateLimiter[reconcile.Request] {
	return workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](5*time.Millisecond, MaxBackoff)
}
