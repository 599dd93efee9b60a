package explain

import (
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

const (
	maxMoves = 5
	// horizon is slightly longer than the longest stabilization window.
	horizon = 25 * time.Hour
)

// Move is a projected change of the replica count.
type Move struct {
	// In is the longest time until the move is allowed. The next evaluation after that applies it.
	In       time.Duration `json:"-"`
	Seconds  int64         `json:"inSeconds"`
	Replicas int32         `json:"replicas"`
}

// project runs the policy second by second, assuming constant recommendations and successful writes. The status
// does not record how much of a window has passed, so a scale-down may come up to one window earlier.
func project(a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile, now time.Time) ([]Move, error) {
	trace := a.Status.LastDecision
	if trace == nil {
		return nil, nil
	}
	policy, schedule, err := spec.Policy(a, profiles, now)
	if err != nil {
		return nil, err
	}
	o := &scaling.Observation{Target: string(a.Status.TargetUID), Current: current(a), Samples: samples(trace)}
	o.Idle = a.Status.Idle || a.Spec.DryRun && trace.Rule != scaling.RuleTargetAtZero
	o.Starting = trace.Rule == scaling.RulePodsStarting
	memory := spec.Memory(a, now)
	memory.HadWork, memory.Scales = o.Starting, lastStep(a)
	var moves []Move
	for t := now; t.Sub(now) <= horizon && len(moves) < maxMoves; t = t.Add(time.Second) {
		if !schedule.Change.IsZero() && !t.Before(schedule.Change) {
			if policy, schedule, err = spec.Policy(a, profiles, t); err != nil {
				return nil, err
			}
		}
		useReplicaSamples(&policy)
		useTracedActivity(&policy, trace)
		var d scaling.Decision
		o.Now = t
		if d, memory = scaling.Decide(&policy, o, memory); d.Replicas == o.Current {
			continue
		}
		memory = memory.Scaled(t, o.Current, d.Replicas)
		o.Current, o.Idle = d.Replicas, d.Replicas == 0
		moves = append(moves, Move{In: t.Sub(now), Seconds: int64(t.Sub(now) / time.Second), Replicas: d.Replicas})
	}
	return moves, nil
}

// lastStep returns the write that has used up the steps of a scale-down, if one has. The status does not keep its size,
// so it is taken to be large enough for any step.
func lastStep(a *v1alpha1.AutoScaler) []scaling.Scale {
	isLimited := slices.ContainsFunc(a.Status.LastDecision.Metrics, func(m v1alpha1.MetricTrace) bool { return m.Rule == scaling.RuleScaleDownStepLimited })
	if at := a.Status.LastScaleDownTime; isLimited && at != nil {
		return []scaling.Scale{{At: at.Time, Change: -math.MaxInt16}}
	}
	return nil
}

// current returns the count to project from. A dry run uses its shadow count.
func current(a *v1alpha1.AutoScaler) int32 {
	switch s := &a.Status; {
	case a.Spec.DryRun && s.Shadow != nil:
		return s.Shadow.Replicas
	case s.TargetReplicas != nil:
		return *s.TargetReplicas
	default:
		return s.LastDecision.Result
	}
}

// samples reproduces a decision's recommendations. It uses the values after the tolerance, because the status
// does not record the exact load.
func samples(trace *v1alpha1.DecisionTrace) []scaling.Sample {
	all := make([]scaling.Sample, len(trace.Metrics))
	for i := range trace.Metrics {
		m := &trace.Metrics[i]
		all[i] = scaling.Sample{Value: float64(max(m.Tolerated, m.Forecast)), Reason: m.Reason}
		switch m.Validity {
		case scaling.Valid.String():
			all[i].Validity = scaling.Valid
		case scaling.ScaleUpOnly.String():
			all[i].Validity = scaling.ScaleUpOnly
		default:
			all[i].Validity = scaling.Invalid
		}
	}
	return all
}

// useReplicaSamples makes the policy read samples as replica counts. It keeps the keys, so windows still apply.
func useReplicaSamples(p *scaling.Policy) {
	for i := range p.Metrics {
		m := &p.Metrics[i]
		if m.Semantics != scaling.NoLoad {
			m.Semantics, m.TargetPerReplica = scaling.Total, 1
		}
		m.Behavior.ToleranceUp, m.Behavior.ToleranceDown = 0, 0
	}
}
