package guardindex

import (
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/retry"
)

// denial backs off from ScaleGuards that the API server keeps rejecting, for example because of another admission
// policy. The work queue cannot do that, because each wait for the namespace's pace resets its backoff.
type denial struct {
	specs   []v1alpha1.ScaleGuardSpec
	at      time.Time
	backoff time.Duration
}

// observe takes note of the result of a write.
func (d *denial) observe(now time.Time, specs []v1alpha1.ScaleGuardSpec, err error) {
	if !apierror.IsRejected(err) {
		*d = denial{}
		return
	}
	*d = denial{specs: specs, at: now, backoff: min(max(2*d.backoff, indexPause), retry.MaxBackoff)}
}

// retryAfter returns the wait until a change may be written, or 0. One that opens the guard or has not been tried yet never waits.
func (d *denial) retryAfter(now time.Time, specs []v1alpha1.ScaleGuardSpec, c *indexChange) time.Duration {
	if c.opens || !slices.Equal(specs, d.specs) || now.Before(d.at) {
		return 0
	}
	return max(0, d.backoff-now.Sub(d.at))
}
