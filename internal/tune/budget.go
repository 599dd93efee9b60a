package tune

import (
	"math"
	"time"
)

const (
	// margin is the share of the budget that a choice must leave unused. The best of many candidates has had some
	// luck, which it will not have again.
	margin = 0.05
	// headroom is the growth of the load that a choice must handle as well as today's settings do. Without it,
	// a workload that is never short would be tuned to the very edge of its highest peak.
	headroom = 0.05
	// A few days of shortage are a noisy measure, so the later days contradict a choice only if they exceed the
	// budget by more than this share plus this time per day.
	noiseShare  = 0.1
	noisePerDay = time.Minute
)

// budget is the shortage that settings may have on the earlier days.
type budget struct {
	// allowed is the time short of capacity, and shortage is the same less the margin.
	allowed, shortage time.Duration
	// missing bounds the depth of the shortages in replica-hours, so that they cannot become fewer but worse.
	missing float64
	// withoutHeadroom bounds the time in which the workload is short of capacity, or nearly so.
	withoutHeadroom time.Duration
}

func newBudget(today spans, maxReplicas int32, o Options) budget {
	f := today.figures(0)
	b := budget{allowed: allowedShortage(f, o), missing: math.Inf(1), withoutHeadroom: math.MaxInt64}
	if o.MaxShortage == nil {
		b.missing, b.withoutHeadroom = f.MissingReplicaHours, today.withoutHeadroom(0)
	}
	// No settings help while the load needs more than maxReplicas, so the margin does not apply to that time.
	avoidable := max(0, b.allowed-today.figures(maxReplicas).Shortage)
	b.shortage = b.allowed - time.Duration(margin*float64(avoidable))
	return b
}

// allowedShortage is the budget for the period of today's figures.
func allowedShortage(today Figures, o Options) time.Duration {
	if o.MaxShortage == nil {
		return today.Shortage
	}
	return inPeriod(min(*o.MaxShortage, day), today.Duration)
}

func inPeriod(perDay, period time.Duration) time.Duration {
	return time.Duration(float64(perDay) * (float64(period) / float64(day)))
}

// fits reports whether a replay is within the budget if there are never fewer pods than floor.
func (b *budget) fits(replay spans, floor int32) bool {
	const noise = 1e-9 // of a sum in another order
	f := replay.figures(floor)
	return f.Shortage <= b.shortage && f.MissingReplicaHours <= b.missing*(1+noise) && replay.withoutHeadroom(floor) <= b.withoutHeadroom
}

// confirms reports whether a choice kept its promise on the later days. If today's settings were over the budget,
// it promised less shortage and no saving.
func confirms(chosen, today Figures, promisedSaving bool, o Options) bool {
	tolerated := time.Duration((1+noiseShare)*float64(allowedShortage(today, o))) + inPeriod(noisePerDay, today.Duration)
	return chosen.Shortage <= tolerated && (!promisedSaving || chosen.ReplicaHours < today.ReplicaHours)
}
