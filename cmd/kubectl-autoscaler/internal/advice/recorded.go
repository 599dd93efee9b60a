package advice

import (
	"maps"
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/replay/stats"
	"example.com/platform/autoscale-operator/replay/tune"
)

const (
	// minScrapedShare is the share of the pods that must have samples.
	minScrapedShare = 0.9
	// minBurst is the ratio of a pod's highest CPU to its mean above which it is more than noise.
	minBurst = 1.25
	// minThrottled is the share of the time from which throttling is a finding. It is about a quarter of an hour a day.
	minThrottled = 0.01
	// rare is the share of the recorded levels at either end that may be outliers.
	rare = 0.01
)

// recordedCounts has a value for each load. If no load was read, it has one for each step of the recorded replicas.
func (an *analysis) recordedCounts() tune.Counts {
	w, replicas := &an.workload, an.recorded.Replicas
	var rows int
	switch {
	case len(an.metrics) > 0 && an.metrics[0].load != nil:
		rows = len(an.metrics[0].load)
	case len(replicas) > 0:
		w.Start, w.Step = replicas[0].At, an.Source.Step
		rows = 1 + int(replicas[len(replicas)-1].At.Sub(w.Start)/w.Step)
	}
	inSteps := func(points []history.Point) []float64 {
		values := slices.Repeat([]float64{math.NaN()}, rows)
		for _, p := range points {
			if since := p.At.Sub(w.Start); rows > 0 && since >= 0 && int(since/w.Step) < rows {
				values[since/w.Step] = p.Value
			}
		}
		return values
	}
	counts := tune.Counts{Replicas: inSteps(replicas), Serving: inSteps(an.recorded.Serving)}
	if len(an.recorded.Serving) == 0 {
		counts.Serving = counts.Replicas
	}
	if lacksReadiness := len(an.recorded.Missing) > 0 || len(an.recorded.Serving) == 0; lacksReadiness && rows > 0 {
		counts.Serving = withoutStarting(counts.Serving, int((w.ReadyAfter+w.Step-time.Nanosecond)/w.Step))
	}
	return counts
}

// withoutStarting leaves out the pods that were added in the last rows. It stands in for their recorded readiness.
func withoutStarting(pods []float64, rows int) []float64 {
	ready := make([]float64, len(pods))
	for row := range ready {
		ready[row] = slices.Min(pods[max(0, row-rows) : row+1])
	}
	return ready
}

// scrapedShare returns the share of the replicas that have CPU samples, or 1 if that is not known.
func (an *analysis) scrapedShare() float64 {
	replicas := an.recorded.Replicas
	var measured, wanted float64
	for _, level := range an.recorded.Levels {
		i, _ := slices.BinarySearchFunc(replicas, level.At, func(p history.Point, at time.Time) int { return p.At.Compare(at) })
		// A pod that has just been asked for has no samples yet, so the lower count of the period applies.
		if before := i - int(history.LevelPeriod/an.Source.Step); before >= 0 && i < len(replicas) {
			count := min(replicas[before].Value, replicas[i].Value)
			measured, wanted = measured+min(float64(level.Measured), count), wanted+count
		}
	}
	if wanted == 0 {
		return 1
	}
	return measured / wanted
}

// understated returns the factor by which the CPU load may be higher than its history.
func (an *analysis) understated() float64 {
	factor := 1 / max(minScrapedShare, an.scrapedShare())
	if an.recorded.Burst > minBurst {
		factor *= an.recorded.Burst
	}
	return factor
}

// knowsPods reports whether the requests and limits of all containers are known. A template lacks injected sidecars.
func (an *analysis) knowsPods() bool {
	if an.pods.areRunning || len(an.pods.items) == 0 {
		return an.pods.areRunning
	}
	for name := range containerUse(an.recorded) {
		if name == "" || len(ceiling.Containers(&an.pods.items[0].Spec, name)) == 0 {
			return false
		}
	}
	return true
}

// levelsOf returns a figure of each recorded level that has pods past their warm-up.
func levelsOf(recorded *history.Pods, figure func(*history.Level) float64) []float64 {
	var all []float64
	for i := range recorded.Levels {
		if level := &recorded.Levels[i]; len(level.Containers) > 0 {
			all = append(all, figure(level))
		}
	}
	return all
}

// podUse returns the cores of the mean pod.
func podUse(recorded *history.Pods) []float64 {
	return levelsOf(recorded, func(l *history.Level) float64 { return l.Pod.Mean })
}

// containerUse returns what each container used while its pod was least and most busy. It is empty without a recording.
func containerUse(recorded *history.Pods) map[string]ceiling.Use {
	levels := slices.DeleteFunc(slices.Clone(recorded.Levels), func(l history.Level) bool { return len(l.Containers) == 0 })
	if len(levels) == 0 {
		return nil
	}
	names := maps.Keys(levels[len(levels)-1].Containers)
	// The tenths of the time at either end are enough to average the noise of a sidecar away.
	const tenths = 10
	pod := podUse(recorded)
	quiet, busy := stats.Quantile(pod, 1.0/tenths), stats.Quantile(pod, 1-1.0/tenths)
	use := map[string]ceiling.Use{}
	for name := range names {
		var whenQuiet, whenBusy []float64
		for _, l := range levels {
			if l.Pod.Mean <= quiet {
				whenQuiet = append(whenQuiet, l.Containers[name].Mean)
			}
			if l.Pod.Mean >= busy {
				whenBusy = append(whenBusy, l.Containers[name].Mean)
			}
		}
		use[name] = ceiling.Use{Quiet: stats.Mean(whenQuiet), Busy: stats.Mean(whenBusy)}
	}
	return use
}

// unevenness compares the busiest pod with the mean in the busier half of the time. Idle pods differ by chance.
func unevenness(recorded *history.Pods) tune.Unevenness {
	const high = 0.95
	median := stats.Quantile(podUse(recorded), 0.5)
	ratios := levelsOf(recorded, func(l *history.Level) float64 {
		if l.Measured < 2 || l.Pod.Mean < median {
			return math.NaN()
		}
		return l.Pod.Busiest / l.Pod.Mean
	})
	if len(stats.Known(ratios)) == 0 {
		return tune.Unevenness{}
	}
	return tune.Unevenness{Typical: stats.Quantile(ratios, 0.5), High: stats.Quantile(ratios, high)}
}

// hasManyThreads reports whether a container, or the one with the name, has used more than a single thread can.
// A few periods are not enough, because a garbage collector or a compiler has threads of its own.
func hasManyThreads(recorded *history.Pods, container string) bool {
	busiest := levelsOf(recorded, func(l *history.Level) float64 {
		var cores float64
		for name, use := range l.Containers {
			if container == "" || name == container {
				cores = max(cores, use.Busiest)
			}
		}
		return cores
	})
	return stats.Quantile(busiest, 1-rare) > tune.ManyThreads
}

// throttledContainers returns the names of those that were throttled heavily on the last day, in order.
func throttledContainers(recorded *history.Pods) []string {
	names := slices.Sorted(maps.Keys(recorded.Throttled))
	return slices.DeleteFunc(names, func(name string) bool { return recorded.Throttled[name] < minThrottled })
}
