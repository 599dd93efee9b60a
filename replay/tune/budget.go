package tune

import (
	"math"
	"time"
)

const (
	// margin is the share of the budget that a choice must leave unused. The best of many candidates has had some
	// luck, which it will not have again.
	margin = 0.05
	// Noise is the share by which the shortage of the later days may exceed the budget. A few days are a noisy measure.
	Noise = 0.1
	// spareReserve is the time per day for which a choice may use up the reserve beyond what today's settings do.
	// The later days allow twice as much.
	spareReserve = 5 * time.Minute
	// reserveInUse is the share of the time in which pods are taken to be missing. It converts a limit on the
	// shortage into one on the time without a reserve.
	reserveInUse = 0.1

	unlimited time.Duration = math.MaxInt64 / 4
)

// budget is the shortage and the risk that settings may have in a period.
type budget struct {
	caution     *caution
	today       spans
	maxShortage *time.Duration

	// shortage is that on full nodes, unless maxShortage sets it. reported bounds the one in the figures.
	shortage, reported time.Duration
	// missing bounds the depth of the shortages in replica-hours, so that they cannot become fewer but worse.
	missing float64
	risk    risk
	// bet is always that of today's settings.
	bet bet
}

// newBudget allows what today's settings have in a period, or else maxShortage a day.
func newBudget(today spans, c *caution, maxShortage *time.Duration) *budget {
	allowed := allowedShortage(today.figures(0), maxShortage)
	b := &budget{caution: c, today: today, maxShortage: maxShortage, shortage: allowed, reported: scaled(allowed, 1+Noise), bet: c.betOf(today, 0)}
	if maxShortage == nil {
		b.today = c.onFullNodes(today)
		f := b.today.figures(0)
		b.shortage, b.missing, b.risk = f.Shortage, f.MissingReplicaHours, c.riskOf(b.today, 0)
		return b
	}
	// No number of pods is known to be enough for a hidden load.
	b.missing, b.risk = math.Inf(1), risk{withoutHeadroom: unlimited, atWorst: b.shortage - c.hiddenIn(today), withoutReserve: scaled(b.shortage, 1/reserveInUse)}
	return b
}

// forChoosing returns the budget of the earlier days.
func (b budget) forChoosing(maxReplicas int32) *budget {
	// No settings help while the load needs more than maxReplicas, so the margin does not apply to that time.
	avoidable := max(0, b.shortage-b.today.figures(maxReplicas).Shortage)
	b.shortage -= scaled(avoidable, margin)
	b.allowReserve(spareReserve)
	return &b
}

// forConfirming returns the budget of the later days. The shortage at worst gets no allowance for noise, which leaves
// that allowance for the errors of the replay itself.
func (b budget) forConfirming() *budget {
	b.shortage, b.missing, b.risk.withoutHeadroom = scaled(b.shortage, 1+Noise), math.Inf(1), unlimited
	b.allowReserve(2 * spareReserve)
	return &b
}

func (b *budget) allowReserve(perDay time.Duration) {
	if b.maxShortage == nil {
		b.risk.withoutReserve += inPeriod(perDay, b.today.figures(0).Duration)
	}
}

// fits reports whether a replay is within the budget if there are never fewer pods than floor.
func (b *budget) fits(replay spans, floor int32) bool {
	const noise = 1e-9 // of a sum in another order
	if b.maxShortage == nil && b.caution.neededAtRequest != nil {
		if replay.figures(floor).Shortage > b.reported {
			return false
		}
		replay = b.caution.onFullNodes(replay)
	}
	if f := replay.figures(floor); f.Shortage > b.shortage || f.MissingReplicaHours > b.missing*(1+noise) {
		return false
	}
	if bet := b.caution.betOf(replay, floor); bet.beyondSeen > b.bet.beyondSeen || bet.missing > b.bet.missing*(1+noise) {
		return false
	}
	r := b.caution.riskOf(replay, floor)
	return r.withoutHeadroom <= b.risk.withoutHeadroom && r.atWorst <= b.risk.atWorst && r.withoutReserve <= b.risk.withoutReserve
}

// allowedShortage is the budget for the period of today's figures.
func allowedShortage(today Figures, maxShortage *time.Duration) time.Duration {
	if maxShortage == nil {
		return today.Shortage
	}
	return inPeriod(min(*maxShortage, day), today.Duration)
}

func inPeriod(perDay, period time.Duration) time.Duration {
	return scaled(perDay, float64(period)/float64(day))
}

func scaled(d time.Duration, factor float64) time.Duration { return time.Duration(float64(d) * factor) }
