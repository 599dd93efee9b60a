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
	// A hard top is the weakest evidence, so it must be that of recorded pods, and nothing may speak against it.
	case len(an.recorded.Levels) > 0 && an.cpu.periods.hasHardTop() && !an.cpu.periods.shareLoad(p):
		an.plateau, p.mayBeLoad = p, true
	default:
		an.constant = p
	}
}

// findConstant returns the level of the last days, if it is constant and high enough to be the pods' ceiling. It returns
// nil if they have been clearly busier.
func (u *cpuUse) findConstant() *plateau {
	recent := u.periods.lastDays()
	levels, totals := recent.levels(), recent.totals()
	p := &plateau{level: stats.Quantile(levels, 0.5), total: stats.Quantile(totals, 0.5), length: day, isCurrent: true}
	isConstant := clearly*stats.Quantile(totals, quietShare) >= p.total && top(totals) <= clearly*p.total
	busier := slices.DeleteFunc(stats.Known(u.periods.levels()), func(level float64) bool { return level <= clearly*p.level })
	if isConstant && time.Duration(len(busier))*history.LevelPeriod < minEvidence && p.level >= lowestNoisyPlateau*u.wholePod() {
		return p
	}
	return nil
}

func (d cpuPeriods) lastDays() cpuPeriods { return d[max(0, len(d)-maxRecentDays*levelsPerDay):] }

// hasHardTop reports whether the busier hours of the last days all have practically the same level. Even steady
// traffic drifts by more than that from hour to hour, but a ceiling does not.
func (d cpuPeriods) hasHardTop() bool {
	const busier, busiest, drift = 0.6, 0.9, 0.004
	var hours []float64
	for hour := range slices.Chunk(d.lastDays().levels(), int(time.Hour/history.LevelPeriod)) {
		hours = append(hours, stats.Mean(hour))
	}
	return len(d) >= maxRecentDays*levelsPerDay && stats.Quantile(hours, busiest) <= (1+drift)*stats.Quantile(hours, busier)
}

// ignoreCount reports whether the pods were at the same level while clearly more or fewer of them ran. A constant load
// would have divided among them.
func (d cpuPeriods) ignoreCount(p *plateau) bool {
	return mostlyEqual(d.withOtherCount(p).levels(), p.level)
}

// shareLoad reports whether clearly more or fewer pods used the same CPU in total, as they would for a constant load.
func (d cpuPeriods) shareLoad(p *plateau) bool {
	return mostlyEqual(d.withOtherCount(p).totals(), p.total)
}

func (d cpuPeriods) withOtherCount(p *plateau) cpuPeriods {
	usual := p.total / p.level
	return slices.DeleteFunc(slices.Clone(d), func(period cpuPeriod) bool {
		isOtherCount := period.pods >= clearly*usual || clearly*period.pods <= usual
		return !isOtherCount
	})
}

// mostlyEqual reports whether most periods, and enough of them to count as evidence, have about the wanted value.
func mostlyEqual(values []float64, want float64) bool {
	const about = 0.03
	known := stats.Known(values)
	equal := slices.DeleteFunc(slices.Clone(known), func(v float64) bool { return math.Abs(v-want) > about*want })
	return time.Duration(len(equal))*history.LevelPeriod >= minEvidence && 2*len(equal) > len(known)
}
