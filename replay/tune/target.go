package tune

import (
	"cmp"
	"math"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/scaling"
)

const (
	// wholeRequest is the utilization of a pod that uses what it requests.
	wholeRequest = 100
	// DefaultTolerance is how far above its target an HPA lets a pod go.
	DefaultTolerance = 0.1
	// finestTarget is the precision of an HPA's target.
	finestTarget = 0.001
	// belowSeen keeps a target within reach even if the highest level seen is the pods' ceiling.
	belowSeen = 0.95
	// ManyThreads is the use, in cores, above which a pod is taken to have more than one thread.
	ManyThreads = 1.3
	// costUncertainty is the share by which the idle CPU of the pods may make a target cheaper than its estimate.
	costUncertainty = 0.11
)

// targetRange is how far the target of a metric may move.
type targetRange struct {
	Assumption
	today, lowest, highest float64
	// tolerance is how far above the target the autoscaler lets a pod go.
	tolerance float64
	// unit is the smallest difference between two targets.
	unit float64

	isCPU, isTested bool
	hold            Bound
	// request, ceiling, core and plateau are those of the Metric, or 0.
	request, ceiling, core, plateau float64
	// lacksReserve is set if today's target is too high for the reserve.
	lacksReserve bool
}

// newTargetRange lets a target rise until a pod at the upper end of the tolerance just keeps its headroom. For CPU,
// the history narrows that later.
func newTargetRange(m *scaling.Metric, resource string, of *Metric) targetRange {
	r := targetRange{
		today: m.TargetPerReplica, highest: m.TargetPerReplica, unit: finestTarget,
		tolerance: max(DefaultTolerance, m.Behavior.ToleranceUp), isCPU: resource == string(v1alpha1.ResourceCPU),
	}
	request := of.Request
	if m.PerPod != nil && m.PerPod.RelativeToRequest {
		r.unit, request = 1, wholeRequest
	}
	tolerated := r.today * (1 + r.tolerance)
	switch {
	case of.Capacity > 0:
		r.Capacity, r.Basis = of.Capacity, BasisGiven
	// A target near or above the request shows that the request is not what a pod can handle.
	case r.isCPU && tolerated <= request:
		r.Capacity, r.Basis = request, BasisRequest
	default:
		r.Capacity, r.Basis = tolerated, BasisTarget
	}
	if r.isCPU {
		r.request, r.ceiling, r.core, r.hold = request, of.Ceiling, of.Core, of.Hold
		r.plateau, r.isTested = of.Plateau, of.IsTested
		if r.ceiling > 0 && r.ceiling < r.Capacity {
			r.Capacity, r.Basis = r.ceiling, BasisCeiling
		}
	}
	if r.Fixed = resource == string(v1alpha1.ResourceMemory); !r.Fixed {
		r.highest = max(r.today, r.Capacity/(1+r.tolerance)/(1+headroom))
	}
	return r
}

// capacity returns how the metric is replayed.
func (r *targetRange) capacity(w *Workload) simulate.Capacity {
	switch {
	case r.isCPU:
		// The service is short of capacity as soon as its busiest pod is.
		return simulate.Capacity{PerReplica: r.Capacity / max(1, w.Unevenness.Typical)}.OfCPU(r.ceiling)
	case r.Fixed && r.Basis != BasisGiven && len(w.Metrics) > 1:
		// Memory above its target is no shortage, and counting it as one would widen the budget of the other metrics.
		return simulate.Capacity{PerReplica: math.Inf(1)}
	}
	return simulate.Capacity{PerReplica: r.Capacity}
}

// presumedCeiling is the ceiling of a pod that has a single thread and saturates at its plateau, or 0 if there is none.
func (r *targetRange) presumedCeiling() float64 { return lowestLimit(r.ceiling, r.core, r.plateau) }

// lowestLimit takes 0 for no limit.
func lowestLimit(limits ...float64) (lowest float64) {
	for _, limit := range limits {
		if limit > 0 && (lowest == 0 || limit < lowest) {
			lowest = limit
		}
	}
	return lowest
}

// limitedCapacity is the capacity of a pod on a full node, which guarantees only the request. If today's target already
// relies on more, that is left alone.
func (r *targetRange) limitedCapacity() float64 {
	if r.request == 0 {
		return r.Capacity
	}
	return min(r.Capacity, max(r.request, r.today*(1+r.tolerance)))
}

// presumedCapacity is the capacity of such a pod under its presumed ceiling.
func (r *targetRange) presumedCapacity() float64 {
	return lowestLimit(r.limitedCapacity(), r.presumedCeiling())
}

// narrow limits a CPU target to what the earlier days give reason to believe:
//
//	highest = min(min(capacity, request) * (1 - reserve) / unevenness, 0.95 * seen) / (1 + tolerance)
//
// A tested capacity does not need to have been seen.
func (t *Tuner) narrow(r *targetRange, load []float64) {
	rows := int(t.history.split / t.history.step)
	if rows == 0 {
		rows = len(load)
	}
	earlier := usage{load: load[:rows], pods: t.ran.Serving[:rows], step: t.history.step}
	seen := t.seen(load[:rows])
	r.Seen, r.Idle = t.seen(load), earlier.lowest()
	// Pods that have never reached their target, and did not in a load test either, hide any load beyond that capacity.
	if r.isTested && max(r.Capacity, r.Seen) < r.today {
		r.plateau = lowestLimit(r.plateau, r.Capacity)
	}
	// From a file, nothing shows the idle CPU. It can only make a higher target cheaper than its replay.
	var likelyIdle float64
	if t.workload.Recorded != nil {
		likelyIdle, r.Idle = earlier.idle()
	} else if seen > ManyThreads*r.core {
		r.core = 0
	}

	r.Highest = math.Inf(1)
	bound := func(highest float64, reason Bound) {
		if highest < r.Highest {
			r.Highest, r.Bound = highest, reason
		}
	}
	unevenness := max(1, t.workload.Unevenness.High)
	bound(ceiling.HighestTarget(r.limitedCapacity()/unevenness, t.caution.reserve, r.tolerance), BoundReserve)
	if r.plateau > 0 {
		bound(ceiling.HighestTarget(r.plateau/unevenness, t.caution.reserve, r.tolerance), BoundPlateau)
	}
	bound(ceiling.HighestTarget(r.presumedCapacity()/unevenness, t.caution.reserve, r.tolerance), BoundCore)
	r.lacksReserve = r.today > r.Highest || r.hold != ""
	if r.hold != "" {
		bound(r.today, r.hold)
	}
	bound(r.targetAt(1-costUncertainty, likelyIdle), BoundIdle)
	if !r.isTested {
		if r.Highest >= r.today+r.unit {
			r.Untested = r.presumedCapacity()
		}
		bound(max(r.today, belowSeen*seen/(1+r.tolerance)), BoundSeen)
		t.addUnseen(load, cmp.Or(seen, r.today))
	}
	r.lowest, r.highest = r.targetAt(1+costUncertainty, r.Idle), max(r.today, r.Highest)
}

// surcharge is the factor by which a lower target may need more replicas than its replay. A replay takes all CPU for
// load, but each added pod brings its idle CPU with it:
//
//	replayed = today / target
//	at most  = (today - idle) / (target - idle)
func (r *targetRange) surcharge(target float64) float64 {
	if target >= r.today || r.Idle == 0 {
		return 1
	}
	return (r.today - r.Idle) / (target - r.Idle) * target / r.today
}

// targetAt returns the target at which the true replicas are a factor times the replayed ones, or +Inf.
func (r *targetRange) targetAt(factor, idle float64) float64 {
	divisor := factor*r.today - (r.today - idle)
	switch {
	case idle >= r.today:
		return r.today
	case divisor <= 0:
		return math.Inf(1)
	}
	return factor * idle * r.today / divisor
}

// at returns today's target times a factor, within the range and rounded to two or three digits.
func (r *targetRange) at(factor float64) float64 {
	target := max(r.lowest, min(r.today*factor, r.highest))
	if r.Fixed || target == r.today || target < r.unit {
		return r.today
	}
	const fewestSteps, noise = 20, 1e-9
	step := max(r.unit, math.Pow(10, math.Floor(math.Log10(target/fewestSteps))))
	rounded := math.Floor(target/step+noise) * step
	if rounded < r.lowest {
		rounded = min(r.today, rounded+step)
	}
	return math.Round(rounded*(1/finestTarget)) / (1 / finestTarget)
}
