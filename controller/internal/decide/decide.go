// Package decide runs the policy of package scaling on an evaluation's samples, and owns the policy's memory. It is pure.
package decide

import (
	"cmp"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/busy"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// Policy returns an AutoScaler's policy at a time, within the platform's limit.
func Policy(a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile, limits v1alpha1.Limits, now time.Time) (scaling.Policy, spec.Schedule, error) {
	policy, schedule, err := spec.Policy(a, profiles, now)
	policy.MinReplicas = min(policy.MinReplicas, limits.MaxReplicas)
	policy.MaxReplicas = min(policy.MaxReplicas, limits.MaxReplicas)
	return policy, schedule, err
}

// Input is what a decision is based on, apart from the count.
type Input struct {
	Policy   scaling.Policy
	Schedule spec.Schedule
	Metrics  sampling.Result
	Busy     busy.Pods
}

func (in *Input) observation(f *count.Facts, current int32) scaling.Observation {
	m := &in.Metrics
	return scaling.Observation{
		Now: f.Now, Target: string(f.Target.UID), Current: current, Idle: current == 0, Samples: m.Samples, Pods: in.Busy.Set,
		Starting: m.Starting, AssumedStartup: m.AssumedStartup, UnreadyOrdinals: m.UnreadyOrdinals, Rollout: m.Rollout, Availability: m.Availability,
	}
}

// Result is a decision with its explanation.
type Result struct {
	// Base is the count that the decision started from.
	Base     int32
	Decision scaling.Decision
	// Trace is nil if nothing was decided.
	Trace *v1alpha1.DecisionTrace
	// WindowsComplete is when the scale-down window of every metric is complete, or zero while one has not started.
	WindowsComplete time.Time
}

// Recommendation returns the demand of the metrics, or nil if none is usable.
func (r *Result) Recommendation() *int32 {
	switch {
	case !r.Decision.Usable():
		return nil
	case r.Decision.Rule == scaling.RuleIdle:
		return new(int32(0)) // a load below the activation threshold needs no replica
	}
	return new(r.Decision.Recommended)
}

// Decide runs the policy.
func (s *State) Decide(f *count.Facts, in *Input, base int32, forecasts []scaling.Forecast) Result {
	o := in.observation(f, base)
	o.Forecasts = forecasts
	r := Result{Base: base}
	r.Decision, s.memory = scaling.Decide(&in.Policy, &o, s.memory)
	r.Trace, r.WindowsComplete = spec.Trace(&in.Policy, in.Schedule, &o, &r.Decision), WindowsComplete(&in.Policy, &s.memory, f.Now)
	if f.Paused() || !f.InCharge() && !f.AutoScaler.Spec.DryRun {
		// Time in which nothing can be written is no wait. Otherwise the end of a long pause would remove busy pods at once.
		s.memory.BusyWait = scaling.BusyWait{}
	}
	if !f.InCharge() {
		s.memory.CompensatedFrom = 0 // The count is somebody else's, so it is not ours to take back.
	}
	return r
}

// maxFirstSampleWait is how long a first sample may hold up the decision. After that its metric counts as
// invalid, so that a fallback and the wake of an idle workload still apply, and the status says so.
const maxFirstSampleWait = 2 * time.Minute

// MustWait reports whether a metric is awaited without which nothing can be decided. The others and the minimum
// may add replicas, and an owned count that another writer lowered is restored.
func (s *State) MustWait(f *count.Facts, in *Input, owned int32) bool {
	if !in.Metrics.Awaiting {
		s.awaitingSince = time.Time{}
		return false
	}
	s.awaitingSince = cmp.Or(s.awaitingSince, f.Now)
	if f.Now.Sub(s.awaitingSince) >= maxFirstSampleWait || owned != f.Target.Replicas {
		return false
	}
	o := in.observation(f, f.Target.Replicas)
	d, _ := scaling.Decide(&in.Policy, &o, s.memory)
	hasGrounds := d.Usable() || o.Current < in.Policy.MinReplicas
	return !f.InCharge() || !hasGrounds || d.Replicas <= o.Current
}

// WindowsComplete returns when the scale-down window of every metric is complete; zero while one
// has not started.
func WindowsComplete(p *scaling.Policy, memory *scaling.Memory, now time.Time) time.Time {
	latest := now
	for i := range p.Metrics {
		window := p.Metrics[i].Behavior.DownStabilization
		if window == 0 {
			continue
		}
		if i >= len(memory.Windows) {
			return time.Time{}
		}
		if at := memory.Windows[i].Down.Since.Add(window); at.After(latest) {
			latest = at
		}
	}
	return latest
}
