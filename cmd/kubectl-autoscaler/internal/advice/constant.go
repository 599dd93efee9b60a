package advice

import (
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/internal/stats"
	"example.com/platform/autoscale-operator/internal/tune"
)

// minEvidence is how long the pods must have been in another state for it to explain a constant level.
const minEvidence = 30 * time.Minute

// examineConstantCPU looks at CPU that has not varied for days. Pods that are saturated around the clock show that, and
// so do pods with a constant load. It becomes a plateau if there is evidence of saturation, and otherwise a doubt.
func (an *analysis) examineConstantCPU() {
	p, m := an.cpu.findConstant(), an.cpu.metric
	isTested := m != nil && m.isTested
	switch {
	case p == nil, isTested && p.level < tune.Saturated*m.capacity:
	// Near its target, it is the autoscaler that keeps the level the same for any number of pods.
	case isTested, m != nil && clearly*p.level < m.target() && an.cpu.periods.ignoreCount(p):
		an.plateau = p
	default:
		an.constant = p
	}
}

// findConstant returns the level of the last days, if it is constant and high enough to be the pods' ceiling. It returns
// nil if they have been clearly busier.
func (u *cpuUse) findConstant() *plateau {
	recent := u.periods[max(0, len(u.periods)-maxRecentDays*levelsPerDay):]
	levels, totals := recent.levels(), recent.totals()
	p := &plateau{level: stats.Quantile(levels, 0.5), total: stats.Quantile(totals, 0.5), length: day, isCurrent: true}
	isConstant := clearly*stats.Quantile(totals, quietShare) >= p.total && top(totals) <= clearly*p.total
	busier := slices.DeleteFunc(stats.Known(u.periods.levels()), func(level float64) bool { return level <= clearly*p.level })
	if isConstant && time.Duration(len(busier))*history.LevelPeriod < minEvidence && p.level >= lowestNoisyPlateau*u.wholePod() {
		return p
	}
	return nil
}

// ignoreCount reports whether the pods were at the same level while clearly more or fewer of them ran. A constant load
// would have divided among them.
func (d cpuPeriods) ignoreCount(p *plateau) bool {
	const sameLevel = 0.03
	usual := p.total / p.level
	var atSameLevel, atOtherLevel time.Duration
	for _, period := range d {
		switch isOtherCount := period.pods >= clearly*usual || clearly*period.pods <= usual; {
		case !isOtherCount || math.IsNaN(period.level):
		case math.Abs(period.level-p.level) <= sameLevel*p.level:
			atSameLevel += history.LevelPeriod
		default:
			atOtherLevel += history.LevelPeriod
		}
	}
	return atSameLevel >= minEvidence && atSameLevel > atOtherLevel
}
