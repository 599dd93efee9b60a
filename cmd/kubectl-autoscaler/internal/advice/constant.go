package advice

import (
	"slices"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/replay/stats"
	"example.com/platform/autoscale-operator/replay/tune"
)

// minEvidence is how long the pods must have been in another state for it to explain a constant level.
const minEvidence = 30 * time.Minute

// findConstant returns the level of the last days, if it is constant and high enough to be the pods' ceiling. Pods that
// are saturated around the clock show that. It returns nil if the history or a load test shows that they can do more.
func (u *cpuUse) findConstant() *plateau {
	from := len(u.periods) - maxRecentDays*levelsPerDay
	if from < 0 {
		return nil
	}
	levels, totals := u.periods[from:].levels(), u.periods[from:].totals()
	p := &plateau{level: stats.Quantile(levels, 0.5), total: stats.Quantile(totals, 0.5), length: day, isCurrent: true}
	if m := u.metric; m != nil && m.isTested && p.level < tune.Saturated*m.capacity {
		return nil
	}
	isConstant := clearly*stats.Quantile(totals, quietShare) >= p.total && top(totals) <= clearly*p.total
	busier := slices.DeleteFunc(stats.Known(u.periods.levels()), func(level float64) bool { return level <= clearly*p.level })
	if isConstant && time.Duration(len(busier))*history.LevelPeriod < minEvidence && p.level >= lowestNoisyPlateau*u.wholePod() {
		return p
	}
	return nil
}
