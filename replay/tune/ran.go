package tune

import (
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/stats"
)

const (
	// A replay matches what ran unless it differs by more than both this share and this many replicas.
	matchShare, matchReplicas = 0.1, 0.5
	// Saturated is the share of its ceiling from which a pod is taken to be saturated.
	Saturated = 0.95
	// held is how long the pods must stay at a level for it to count.
	held = 5 * time.Minute
	// longestRecovery is the most time that an autoscaler is expected to need to catch up with a jump.
	longestRecovery = 30 * time.Minute
)

// Means are the mean replicas of a period, as they were recorded and in the replay of today's settings.
type Means struct{ Recorded, Replayed float64 }

// Matches reports whether the replay is close to what ran. It is false if nothing was recorded.
func (m Means) Matches() bool {
	return math.Abs(m.Replayed-m.Recorded) <= max(matchShare*m.Recorded, matchReplicas)
}

// Comparison checks the replay of today's settings against what ran.
type Comparison struct{ Whole, Later Means }

// Matches reports whether the replay is close to what ran, both on the whole and on the days that are reported.
func (c Comparison) Matches() bool { return c.Whole.Matches() && c.Later.Matches() }

// Compare checks the replay of today's settings against Workload.Recorded. Without that, it always matches.
func (t *Tuner) Compare() Comparison {
	rows := t.history.rows()
	return Comparison{Whole: t.means(0, rows), Later: t.means(int(t.history.split/t.history.step), rows)}
}

func (t *Tuner) means(from, to int) Means {
	var recorded, replayed []float64
	for row := from; row < to; row++ {
		if a, b := t.ran.Replicas[row], t.replayed.Replicas[row]; !math.IsNaN(a + b) {
			recorded, replayed = append(recorded, a), append(replayed, b)
		}
	}
	return Means{stats.Mean(recorded), stats.Mean(replayed)}
}

// Replayed returns the counts in the replay of today's settings.
func (t *Tuner) Replayed() Counts {
	padded := func(series []float64) []float64 {
		all := slices.Repeat([]float64{math.NaN()}, len(t.workload.Metrics[0].Load))
		copy(all[t.history.firstRow:], series)
		return all
	}
	return Counts{Replicas: padded(t.replayed.Replicas), Serving: padded(t.replayed.Serving)}
}

// recordedCPU returns the load of each CPU metric as it was recorded, and nil for the other metrics.
func (t *Tuner) recordedCPU() [][]float64 {
	loads := make([][]float64, len(t.space.targets))
	for i := range loads {
		if t.space.targets[i].isCPU {
			loads[i] = t.history.values(i, &t.space.capacities[i])
		}
	}
	return loads
}

// restoreDemand replaces the CPU that throttled pods used by what they would have used.
func (t *Tuner) restoreDemand(recorded [][]float64) {
	for i, load := range recorded {
		if load == nil || t.space.targets[i].ceiling == 0 {
			continue
		}
		demand, _ := t.demand(load, t.space.targets[i].ceiling)
		t.history.loads[i] = slices.Clone(t.history.loads[i])
		for row := range demand {
			if demand[row] > load[row] {
				t.history.loads[i][row] = simulate.Load{Value: demand[row]}
			}
		}
	}
}

// demand estimates the load that saturated pods could not show. A jump is recorded as a staircase that rises with
// the pods, and any settings would seem to keep up with that. If added pods ended the saturation, the demand was
// what they then used. If it ended because the load fell, its height stays hidden.
func (t *Tuner) demand(load []float64, ceiling float64) (demand []float64, isHidden []bool) {
	demand, isHidden = slices.Clone(load), make([]bool, len(load))
	if ceiling == 0 || t.workload.Recorded == nil {
		return demand, isHidden
	}
	pods, level := t.ran.Serving, Saturated*ceiling/max(1, t.workload.Unevenness.Typical)
	for from := 0; from < len(load); from++ {
		to := from
		for to < len(load) && pods[to] > 0 && load[to] >= level*pods[to] {
			to++
		}
		if to == from {
			continue
		}
		highest := slices.Max(load[from:to])
		isShort := time.Duration(to-from)*t.history.step <= longestRecovery
		hasCaughtUp := isShort && to < len(load) && pods[to] > pods[from] && load[to] >= Saturated*highest
		for row := from; row < to; row++ {
			if isHidden[row] = !hasCaughtUp; hasCaughtUp {
				demand[row] = max(highest, load[to])
			}
		}
		from = to
	}
	return demand, isHidden
}

// usage is a CPU load with the number of pods that shared it. Either may be NaN.
type usage struct {
	load, pods []float64
	step       time.Duration
}

// levels returns the use of the mean pod.
func (u *usage) levels() []float64 {
	levels := make([]float64, len(u.load))
	for row := range levels {
		if levels[row] = u.load[row] / u.pods[row]; u.pods[row] == 0 {
			levels[row] = math.NaN()
		}
	}
	return levels
}

func (u *usage) rowsOf(d time.Duration) int { return int(max(1, (d+u.step-1)/u.step)) }

// highestHeld returns the highest level that the pods held for five minutes.
func (u *usage) highestHeld() float64 {
	levels, rows := u.levels(), u.rowsOf(held)
	var highest float64
	for from := 0; from+rows <= len(levels); from++ {
		if level := slices.Min(levels[from : from+rows]); level > highest {
			highest = level
		}
	}
	return highest
}

// lowest returns the lowest level, apart from a few minutes a day in which samples may have been missing.
func (u *usage) lowest() float64 {
	const ignored = 0.002
	if level := stats.Quantile(u.levels(), ignored); level > 0 {
		return level
	}
	return 0
}

// idle estimates the CPU that a pod uses without any load, and an upper bound of it. It is at most the lowest level.
//
// Load divides among the pods, so whatever the total gains with each added pod is idle CPU. To tell that from the
// course of the day, each five minutes are compared with the mean of the times ten minutes before and after. The
// count follows the load, so a restless load makes the estimate too high rather than too low.
func (u *usage) idle() (likely, most float64) {
	const (
		fewestPods    = 0.4 // by which the count must differ
		fewestSamples = 30
		// A change of the count shows in about three samples, and the rate of the load blurs it.
		samplesPerChange, blur = 3, 1.25
	)
	rows := u.rowsOf(held)
	bump := func(series []float64, at int) float64 {
		mean := func(from int) float64 { return stats.Sum(series[from:from+rows]) / float64(rows) }
		return mean(at) - (mean(at-2*rows)+mean(at+2*rows))/2
	}
	var perPod []float64
	for at := 2 * rows; at+3*rows <= len(u.load); at += rows {
		if pods, load := bump(u.pods, at), bump(u.load, at); math.Abs(pods) >= fewestPods && !math.IsNaN(load) {
			perPod = append(perPod, load/pods)
		}
	}
	lowest := u.lowest()
	if len(perPod) < fewestSamples {
		return lowest, lowest
	}
	twoStandardErrors := math.Sqrt(samplesPerChange / float64(len(perPod)))
	within := func(level float64) float64 { return max(0, min(level, lowest)) }
	return within(stats.Quantile(perPod, 0.5)), within(blur * stats.Quantile(perPod, 0.5+twoStandardErrors))
}
