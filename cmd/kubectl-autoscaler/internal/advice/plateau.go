package advice

import (
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/stats"
	"example.com/platform/autoscale-operator/replay/tune"
)

const (
	// minPlateau is the time per day from which a flat top counts, and minPlateauDays the days that must have one.
	minPlateau, minPlateauDays = 90 * time.Minute, 2
	// crowding is how many times more often the pods are at a plateau than just below it. For the rounded peak of a
	// daily wave, that ratio is about 2.4.
	crowding = 4
	// clearly is the ratio from which two levels differ by more than noise.
	clearly = 1.1
	// quietShare is the share of the time that a load must spend clearly below its top not to be constant.
	quietShare = 0.05
	// lowestCalmPlateau is the share of a pod's request, or of one core if that is less, from which a flat top counts.
	lowestCalmPlateau = 0.15
	// A top that is as noisy as the rest of the day is weaker evidence. It counts from a share of the request, or from
	// the cores at which a single thread is nearly saturated.
	lowestNoisyPlateau, busyThread = 0.3, 0.9

	levelsPerDay = int(day / history.LevelPeriod)
)

// plateauWidths are the shares below its top that a plateau may span, from a hard ceiling to a noisy one.
var plateauWidths = []float64{0.01, 0.025, 0.05, 0.08}

// plateau is a level at which the CPU of the pods stops rising day after day, as if they were saturated.
type plateau struct {
	// level is that of a pod and total that of all pods, in the unit of the cpuUse.
	level, total float64
	// length is the time spent there on the latest day that has it.
	length time.Duration
	// isCurrent is false if it has not recurred for days, or if more pods have since served a higher load.
	isCurrent bool
	// isNoisy is set if it is as noisy as the rest of the day, like a load that is steady during office hours.
	isNoisy bool
}

// findPlateau returns nil if there is none, or if the pods have since been clearly busier.
func (u *cpuUse) findPlateau() *plateau {
	var latest *plateau
	var highestLevel, highestTotal float64
	var found int
	days := u.daysBackward()
	for age, d := range days {
		highestLevel = max(highestLevel, top(d.levels()))
		if p := u.flatTop(d); p != nil && clearly*p.level >= highestLevel {
			if latest == nil || clearly*latest.level < p.level {
				p.isCurrent = age < maxRecentDays && clearly*p.total >= highestTotal
				latest, found = p, 0
			}
			found++
			if found >= min(minPlateauDays, len(days)) {
				return latest
			}
		}
		highestTotal = max(highestTotal, top(d.totals()))
	}
	return nil
}

// top returns the highest of a day's values apart from a few outliers, or 0 if there is none.
func top(values []float64) float64 {
	if highest := stats.Quantile(values, 1-rare); highest > 0 {
		return highest
	}
	return 0
}

// flatTop returns the plateau of one day, or nil. A constant load has none.
func (u *cpuUse) flatTop(d cpuPeriods) *plateau {
	levels, totals := d.levels(), d.totals()
	highest := top(levels)
	for _, width := range plateauWidths {
		edge := highest * (1 - width)
		flat := slices.DeleteFunc(slices.Clone(d), func(p cpuPeriod) bool { return math.IsNaN(p.level) || p.level < edge })
		atTop := stats.Share(levels, func(level float64) bool { return level >= edge })
		justBelow := stats.Share(levels, func(level float64) bool { return level < edge && level >= edge-highest*width })
		p := &plateau{level: stats.Quantile(flat.levels(), 0.5), total: stats.Quantile(flat.totals(), 0.5), length: time.Duration(len(flat)) * history.LevelPeriod}
		if p.length < minPlateau || atTop < crowding*justBelow || clearly*stats.Quantile(totals, quietShare) >= p.total {
			continue
		}
		// Between its bounds, a healthy autoscaler also keeps the level flat. Only a ceiling takes the noise away.
		if d.isCalmerFrom(edge) && p.level >= lowestCalmPlateau*u.wholePod() {
			return p
		}
		if flat.areMostlyAtBound() && p.level >= min(lowestNoisyPlateau*u.request, busyThread*u.core) {
			p.isNoisy = true
			return p
		}
	}
	return nil
}

// isCalmerFrom reports whether the total CPU is much less noisy at or above a level than below it. The noise of
// independent requests grows with the square root of their number, so it is measured against that.
func (d cpuPeriods) isCalmerFrom(level float64) bool {
	const muchLess, rounding = 0.4, 1e-6
	var above, below []float64
	totals := d.totals()
	for i := 1; i+1 < len(d); i++ {
		noise := math.Abs(totals[i]-(totals[i-1]+totals[i+1])/2) / math.Sqrt(totals[i])
		if d[i].level >= level {
			above = append(above, noise)
		} else {
			below = append(below, noise)
		}
	}
	return stats.Quantile(above, 0.5)+rounding < muchLess*stats.Quantile(below, 0.5)
}

func (d cpuPeriods) areMostlyAtBound() bool {
	others := slices.DeleteFunc(slices.Clone(d), func(p cpuPeriod) bool { return p.isAtBound })
	return 2*len(others) < len(d)
}

// hasNoisyPlateauAtMaximum reports whether the maximum explains a plateau: any steady load looks like that once the
// count cannot follow it. The autoscaler has seen that load, and a higher maximum is the fix either way.
func (an *analysis) hasNoisyPlateauAtMaximum() bool {
	p := an.plateau
	return p != nil && p.isCurrent && p.isNoisy && isCount(p.total/p.level, an.autoscaler.effective.Spec.MaxReplicas)
}

// findSaturation reports a plateau. The consumers of a queue are meant to work as fast as they can.
func (an *analysis) findSaturation(ran tune.Counts) {
	p := an.plateau
	if p == nil || !p.isCurrent || an.scalesOnQueue() {
		return
	}
	if _, reportsMaximum := an.timeAtMaximum(ran); reportsMaximum && an.hasNoisyPlateauAtMaximum() {
		return
	}
	level := an.cpu.format(p.level)
	an.addFinding(result.Saturated, "may be saturated at "+level+" CPU: check its latency",
		"The pods may be saturated: their CPU rises to %s and stays flat there for %s a day. A worker pool, a lock or a limit can cause that, but so can a steady load. "+
			"To find out, check latency and errors at those times, or add a replica: the CPU per pod falls under a steady load, and stays the same if the pods are saturated.",
		level, human.Duration(p.length))
}
