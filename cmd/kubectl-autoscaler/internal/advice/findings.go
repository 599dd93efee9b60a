package advice

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/replay/stats"
	"example.com/platform/autoscale-operator/replay/tune"
)

const (
	// minFindingHistory is the shortest history that says something about a workload. It is a day, less some gaps.
	minFindingHistory = 20 * time.Hour
	// These are the shares of the time from which a state is a finding.
	minAtMinimum, minAtMaximum, minHeldByMemory = 0.9, 0.02, 0.25
	// farAboveRequest is the ratio of the usual CPU to the request from which the request is a finding.
	farAboveRequest = 1.5
	// trifle is the CPU of all pods together, in cores, that is not worth a finding.
	trifle = 0.5
)

func (an *analysis) describePod() {
	if request := an.pods.cores(); request > 0 {
		an.result.Pod = &result.Pod{Request: request, Limit: an.pods.ceiling("", containerUse(an.recorded))}
	}
}

// find adds the findings, the most urgent first. ran is what Prometheus recorded, or else the replay of today's settings.
func (an *analysis) find(ran tune.Counts) {
	known := len(stats.Known(ran.Replicas))
	if known > 0 && an.Source.Prometheus != "" {
		an.result.Recorded = &result.Recorded{Replicas: stats.Mean(ran.Replicas)}
	}
	// With several clusters, the counts and the levels are not those of this workload.
	if time.Duration(known)*an.workload.Step < minFindingHistory || len(an.recorded.Clusters) > 1 {
		an.findTargetOutOfReach()
		return
	}
	an.cpu = an.readCPUUse(ran)
	an.plateau, an.result.CPU = an.cpu.findPlateau(), an.describeCPU()
	if an.plateau == nil || !an.plateau.isCurrent {
		an.plateau = cmp.Or(an.cpu.findConstant(), an.plateau)
	}
	an.findSaturation(ran)
	an.findTargetOutOfReach()
	an.findThrottling(ran)
	an.findMaximum(ran)
	an.findUseAboveRequest(ran)
	an.findMemory(ran)
	an.findMinimum(ran)
}

// holds returns the share of the time in which a series meets a condition, and whether that share is enough both over
// the whole history and recently. A problem that has been fixed is no finding.
func (an *analysis) holds(series []float64, enough float64, meets func(float64) bool) (share float64, isEnough bool) {
	share = stats.Share(series, meets)
	return share, min(share, stats.Share(an.recentOf(series, an.workload.Step), meets)) >= enough
}

func (an *analysis) recentOf(series []float64, step time.Duration) []float64 {
	return series[max(0, len(series)-int(an.cpu.recent()/step)):]
}

// isCount allows for the mean of a step in which the count changed.
func isCount(replicas float64, count int32) bool { return math.Round(replicas) == float64(count) }

func (an *analysis) addFinding(kind result.FindingKind, summary, format string, args ...any) {
	an.result.Findings = append(an.result.Findings, result.Finding{Kind: kind, Summary: summary, Message: fmt.Sprintf(format, args...)})
}

// finding returns nil if there is none of the kind.
func (an *analysis) finding(kind result.FindingKind) *result.Finding {
	if i := slices.IndexFunc(an.result.Findings, func(f result.Finding) bool { return f.Kind == kind }); i >= 0 {
		return &an.result.Findings[i]
	}
	return nil
}

func (an *analysis) hasFinding(kind result.FindingKind) bool { return an.finding(kind) != nil }

// ofTheTime says how often something was so, and that it is an estimate if a file does not show what ran.
func (an *analysis) ofTheTime(share float64) string {
	if an.Source.Prometheus == "" {
		return formatShare(share) + " of the time in the replay"
	}
	return formatShare(share) + " of the time"
}

// tolerance returns how far above its target the autoscaler lets a metric go.
func (an *analysis) tolerance(m *metric) float64 {
	behavior := cmp.Or(m.spec.Behavior, an.autoscaler.effective.Spec.Behavior)
	if given, err := v1alpha1.ParseShare(cmp.Or(behavior.ToleranceUp, an.autoscaler.effective.Spec.Behavior.ToleranceUp)); err == nil {
		return given
	}
	return tune.DefaultTolerance
}

func (an *analysis) findTargetOutOfReach() {
	for i := range an.metrics {
		m := &an.metrics[i]
		if most, tolerance := an.ceiling(m), an.tolerance(m); ceiling.OutOfReach(m.target(), tolerance, most) {
			lower := m.format(ceiling.HighestTarget(most, ceiling.DefaultReserve, tolerance))
			an.addFinding(result.TargetOutOfReach, "lower the target to "+lower+", or raise the CPU limit",
				"A pod at its CPU limit shows %s, which does not exceed the target of %s by more than the tolerance, so CPU never adds a replica. Lower the target to %s, or raise the limit.",
				m.format(most), m.format(m.target()), lower)
		}
	}
}

// levels returns a metric's load for each serving pod. It is empty if the load was not read.
func (m *metric) levels(ran tune.Counts) []float64 {
	levels := make([]float64, len(m.load))
	for row, load := range m.load {
		if levels[row] = load.Value / ran.Serving[row]; load.Absent || ran.Serving[row] == 0 {
			levels[row] = math.NaN()
		}
	}
	return levels
}

// findThrottling leaves out the consumers of a queue. They work as fast as they can, and the queue shows their load.
func (an *analysis) findThrottling(ran tune.Counts) {
	if an.scalesOnQueue() {
		return
	}
	const summary = "raise the CPU limit, or lower the target"
	const advice = "That slows the service down and hides load from the autoscaler. Raise the limit, or lower the target."
	if names := throttledContainers(an.recorded); len(names) > 0 {
		an.addFinding(result.Throttled, summary, "Container %s was throttled heavily for %s of the last day. %s", names[0], formatShare(an.recorded.Throttled[names[0]]), advice)
		return
	}
	for i := range an.metrics {
		most := an.ceiling(&an.metrics[i])
		share, holds := an.holds(an.metrics[i].levels(ran), minThrottled, func(level float64) bool { return level >= tune.Saturated*most })
		if most > 0 && holds {
			an.addFinding(result.Throttled, summary, "The pods are at their CPU limit %s. %s", an.ofTheTime(share), advice)
			return
		}
	}
}

// timeAtMaximum does not hold for a fixed count.
func (an *analysis) timeAtMaximum(ran tune.Counts) (share float64, holds bool) {
	s := &an.autoscaler.effective.Spec
	share, holds = an.holds(ran.Replicas, minAtMaximum, func(replicas float64) bool { return isCount(replicas, s.MaxReplicas) })
	return share, holds && s.MaxReplicas > s.MinReplicas
}

func (an *analysis) findMaximum(ran tune.Counts) {
	share, holds := an.timeAtMaximum(ran)
	if !holds {
		return
	}
	maximum, advice := an.autoscaler.effective.Spec.MaxReplicas, "Consider raising the maximum."
	if an.hasNoisyPlateauAtMaximum() {
		advice += fmt.Sprintf(" Its CPU is flat at %s then, which is either a steady load or all that the pods can do.", an.cpu.format(an.plateau.level))
	}
	an.addFinding(result.AtMaximum, fmt.Sprintf("raise the maximum of %d, reached %s of the time", maximum, formatShare(share)),
		"It is at its maximum of %d replicas %s, and cannot follow a higher load then. %s", maximum, an.ofTheTime(share), advice)
}

// coresPerPod returns the CPU that the mean pod used over time. It is empty if that is not known.
func (an *analysis) coresPerPod(ran tune.Counts) []float64 {
	i := slices.IndexFunc(an.metrics, func(m metric) bool { return m.isCPU() && m.usage.Container == "" && m.inTargetUnit(1) > 0 })
	if recorded := podUse(an.recorded); len(recorded) > 0 || i < 0 {
		return recorded
	}
	cores, most := stats.Known(an.metrics[i].levels(ran)), cmp.Or(an.ceiling(&an.metrics[i]), math.Inf(1))
	for row := range cores {
		// A file has the demand, of which a pod gets no more than its limit.
		cores[row] = min(cores[row], most) / an.metrics[i].inTargetUnit(1)
	}
	return cores
}

func (an *analysis) findUseAboveRequest(ran tune.Counts) {
	cores, step := an.coresPerPod(ran), an.workload.Step
	if len(an.recorded.Levels) > 0 {
		step = history.LevelPeriod
	}
	usual, request := min(stats.Quantile(cores, 0.5), stats.Quantile(an.recentOf(cores, step), 0.5)), an.pods.cores()
	if request > 0 && usual >= farAboveRequest*request && (usual-request)*stats.Mean(ran.Replicas) >= trifle {
		an.addFinding(result.AboveRequest, fmt.Sprintf("raise the CPU request of %s: a pod uses %s", human.Rounded(request), human.Rounded(usual)),
			"A pod usually uses %s but requests %s, so it depends on spare CPU of its node. Raise the request.", human.Cores(usual), human.Rounded(request))
	}
}

// findMemory looks for memory that allows no scale-down. A heap does not shrink with the load or with more pods.
func (an *analysis) findMemory(ran tune.Counts) {
	minimum := float64(an.autoscaler.effective.Spec.MinReplicas)
	for i := range an.metrics {
		m := &an.metrics[i]
		if m.usage.Resource != v1alpha1.ResourceMemory || m.spec.IsBusyOnly() {
			continue
		}
		levels := m.levels(ran)
		// held has the level wherever memory holds the count, and 0 wherever it does not.
		held := slices.Clone(levels)
		for row, level := range levels {
			replicas, ratio := math.Round(ran.Replicas[row]), level/m.target()
			// A few replicas cannot shrink by one even if memory is well below its target.
			roundsUp := math.Ceil(ratio*replicas) >= replicas && an.neededForLoad(row) < replicas
			if isHeld := replicas > minimum && (ratio >= 1-tune.DefaultTolerance || roundsUp); !isHeld && !math.IsNaN(level) {
				held[row] = 0
			}
		}
		if share, holds := an.holds(held, minHeldByMemory, func(level float64) bool { return level > 0 }); holds {
			an.addFinding(result.HeldByMemory, "remove the memory metric, or raise its target",
				"Memory keeps the count from falling %s: a pod usually uses %s at a target of %s. If that does not depend on the load, remove the memory metric or raise its target.",
				an.ofTheTime(share), m.format(stats.Quantile(levels, 0.5)), m.format(m.target()))
			return
		}
	}
}

// neededForLoad returns the most replicas that any metric but memory would keep, which includes the tolerance.
func (an *analysis) neededForLoad(row int) float64 {
	var needed float64
	for _, m := range an.metrics {
		if isLoad(m) && m.target() > 0 {
			needed = max(needed, math.Ceil(m.load[row].Value/m.target()/(1-tune.DefaultTolerance)))
		}
	}
	return needed
}

// mayBeOverloaded reports whether the pods' low CPU may be all that they can do.
func (an *analysis) mayBeOverloaded() bool {
	return an.plateau != nil && an.plateau.isCurrent || an.hasFinding(result.Throttled)
}

// timeAtMinimum does not count the time at 0 replicas, which looks like a gap if the pods were counted.
func (an *analysis) timeAtMinimum(ran tune.Counts) (share float64, holds bool) {
	minimum, replicas := an.autoscaler.effective.Spec.MinReplicas, slices.Clone(ran.Replicas)
	for row := range replicas {
		if an.recorded.AreCounted && math.IsNaN(replicas[row]) {
			replicas[row] = 0
		}
	}
	return an.holds(replicas, minAtMinimum, func(replicas float64) bool { return minimum > 0 && isCount(replicas, minimum) })
}

// findMinimum leaves out a minimum at which there is nothing to gain.
func (an *analysis) findMinimum(ran tune.Counts) {
	share, holds := an.timeAtMinimum(ran)
	minimum := an.autoscaler.effective.Spec.MinReplicas
	if !holds || minimum <= fewestReplicas || an.mayBeOverloaded() {
		return
	}
	f := result.Finding{
		Kind: result.AtMinimum, Summary: fmt.Sprintf("run a load test before lowering the minimum of %d", minimum),
		Message: fmt.Sprintf("It is at its minimum of %d replicas %s.", minimum, an.ofTheTime(share)),
	}
	if cores, request := an.coresPerPod(ran), an.pods.cores(); len(cores) > 0 && request > 0 {
		replicas := stats.Mean(ran.Replicas)
		if f.IdleCores = max(0, replicas*(request-stats.Mean(cores))); f.IdleCores < trifle && an.LowestMinimum == 0 {
			return
		}
		f.Message += fmt.Sprintf(" Its pods request %s and use %s, but CPU alone does not show whether they could handle more.", human.Cores(replicas*request), human.Rounded(replicas*stats.Mean(cores)))
	}
	an.result.Findings = append(an.result.Findings, f)
}
