package hpa

import (
	"math"
	"time"
)

const (
	// upFactor and upLeast limit the way up of an HPA without a behavior: to the double,
	// or to 4.
	upFactor = 2.0
	upLeast  = 4.0
)

// legacy is the way of an HPA without a behavior:
//
//	desired  = max(proposed, the proposals of the last 5 minutes)
//	replicas = clamp(desired, min, min(max, max(2*current, 4)))
func (a *Autoscaler) legacy(now time.Time, current int32, d *Decision) {
	// Unlike the windows of a behavior, this one includes a proposal of exactly its age.
	a.memory.highest.expire(now.Add(-downWindow - time.Nanosecond))
	d.Desired = a.memory.highest.add(now, d.Recommended, higher)
	if d.Desired != d.Recommended {
		d.Reason = ReasonDown
	}
	limit, reason := a.max, ReasonTooMany
	if fast := int32(math.Min(math.Max(upFactor*float64(current), upLeast), math.MaxInt32)); a.max > fast {
		limit, reason = fast, ReasonUpLimit
	}
	switch {
	case d.Desired < a.min:
		d.Replicas, d.Reason = a.min, ReasonTooFew
	case d.Desired > limit:
		d.Replicas, d.Reason = limit, reason
	default:
		d.Replicas = d.Desired
	}
}
