package advice

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/internal/stats"
	"example.com/platform/autoscale-operator/internal/tune"
)

const (
	// minFindingHistory is the shortest history that says something about a workload. It is a day, less some gaps.
	minFindingHistory = 20 * time.Hour
	// These are the shares of the time from which a state is a finding.
	minAtMinimum, minAtMaximum, minHeldByMemory = 0.9, 0.02, 0.25
	// farAboveRequest is the ratio of the usual CPU to the request from which the request is a finding.
	farAboveRequest = 1.5
)

func (an *analysis) describePod() {
	if request := an.pods.cores(); request > 0 {
		an.result.Pod = &result.Pod{Request: request, Limit: an.pods.ceiling("", containerUse(an.recorded))}
	}
}

// find adds the findings, the most urgent first. ran is what Prometheus recorded, or else the replay of today's settings.
func (an *analysis) find(ran tune.Counts) {
	an.findTargetOutOfReach()
	known := len(stats.Known(ran.Replicas))
	if known > 0 && an.Source.Prometheus != "" {
		an.result.Recorded = &result.Recorded{Replicas: stats.Mean(ran.Replicas)}
	}
	// With several clusters, the counts and the levels are not those of this workload.
	if time.Duration(known)*an.workload.Step < minFindingHistory || len(an.recorded.Clusters) > 1 {
		return
	}
	an.findThrottling(ran)
	an.findMaximum(ran)
	an.findUseAboveRequest(ran)
	an.findMemory(ran)
	an.findMinimum(ran)
}

func (an *analysis) addFinding(kind result.FindingKind, format string, args ...any) {
	an.result.Findings = append(an.result.Findings, result.Finding{Kind: kind, Message: fmt.Sprintf(format, args...)})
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
			an.addFinding(result.TargetOutOfReach,
				"A pod at its CPU limit shows %s, which does not exceed the target of %s by more than the tolerance, so CPU never adds a replica. Lower the target to %s, or raise the limit.",
				m.format(most), m.format(m.target()), m.format(ceiling.HighestTarget(most, ceiling.DefaultReserve, tolerance)))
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

func (an *analysis) findThrottling(ran tune.Counts) {
	const advice = "That slows the service down and hides load from the autoscaler. Raise the limit, or lower the target."
	if names := throttledContainers(an.recorded); len(names) > 0 {
		an.addFinding(result.Throttled, "Container %s was throttled heavily for %s of the last day. %s", names[0], formatShare(an.recorded.Throttled[names[0]]), advice)
		return
	}
	for i := range an.metrics {
		most := an.ceiling(&an.metrics[i])
		share := stats.Share(an.metrics[i].levels(ran), func(level float64) bool { return level >= tune.Saturated*most })
		if most > 0 && share >= minThrottled {
			an.addFinding(result.Throttled, "The pods are at their CPU limit %s. %s", an.ofTheTime(share), advice)
			return
		}
	}
}

func (an *analysis) findMaximum(ran tune.Counts) {
	s := &an.autoscaler.effective.Spec
	share := stats.Share(ran.Replicas, func(replicas float64) bool { return replicas >= float64(s.MaxReplicas) })
	if share >= minAtMaximum && s.MaxReplicas > s.MinReplicas {
		an.addFinding(result.AtMaximum, "It is at its maximum of %d replicas %s, and cannot follow a higher load then. Consider raising the maximum.", s.MaxReplicas, an.ofTheTime(share))
	}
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
	if usual, request := stats.Quantile(an.coresPerPod(ran), 0.5), an.pods.cores(); request > 0 && usual >= farAboveRequest*request {
		an.addFinding(result.AboveRequest, "A pod usually uses %s but requests %s, so it depends on spare CPU of its node. Raise the request.", human.Cores(usual), human.Rounded(request))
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
		var held int
		for row, level := range levels {
			replicas, ratio := math.Round(ran.Replicas[row]), level/m.target()
			// A few replicas cannot shrink by one even if memory is well below its target.
			roundsUp := math.Ceil(ratio*replicas) >= replicas && an.neededForLoad(row) < replicas
			if replicas > minimum && (ratio >= 1-tune.DefaultTolerance || roundsUp) {
				held++
			}
		}
		if share := float64(held) / float64(len(stats.Known(levels))); share >= minHeldByMemory {
			an.addFinding(result.HeldByMemory,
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

func (an *analysis) findMinimum(ran tune.Counts) {
	minimum := an.autoscaler.effective.Spec.MinReplicas
	share := stats.Share(ran.Replicas, func(replicas float64) bool { return replicas < float64(minimum)+0.5 })
	if minimum == 0 || share < minAtMinimum {
		return
	}
	an.addFinding(result.AtMinimum, "It is at its minimum of %s %s.", human.Count(int(minimum), "replica"), an.ofTheTime(share))
	cores, request := an.coresPerPod(ran), an.pods.cores()
	if len(cores) == 0 || request == 0 {
		return
	}
	f, replicas := an.finding(result.AtMinimum), stats.Mean(ran.Replicas)
	f.IdleCores = max(0, replicas*(request-stats.Mean(cores)))
	f.Message += fmt.Sprintf(" Its pods request %s and use %s%s.", human.Cores(replicas*request), human.Rounded(replicas*stats.Mean(cores)), describeIdle(f.IdleCores))
	// Even the fewest pods that may be proposed would leave most of their request unused.
	fewest := min(minimum, an.lowestMinimum())
	if peak := slices.Max(cores) * float64(minimum) / float64(fewest); peak < request/2 {
		f.Message += fmt.Sprintf(" The waste is in the request: with a minimum of %d, a pod would peak at %s of the %s that it requests.", fewest, human.Rounded(peak), human.Cores(request))
	}
}

// describeIdle returns a clause about the idle cores, or "" if there are none.
func describeIdle(cores float64) string {
	switch idle := human.Rounded(cores); idle {
	case "0":
		return ""
	case "1":
		return ", so 1 is idle"
	default:
		return ", so " + idle + " are idle"
	}
}
