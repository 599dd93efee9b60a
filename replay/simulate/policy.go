package simulate

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// target stands for the UID of the simulated Deployment.
const target = "replay"

// Policy runs an AutoScaler as the operator does, with its schedules and memory.
type Policy struct {
	autoscaler *v1alpha1.AutoScaler
	profiles   []*v1alpha1.MetricProfile
	// metrics[i] is the index of metric i in the recording.
	metrics  []int
	policy   scaling.Policy
	schedule spec.Schedule
	// until is how long policy and schedule hold.
	until  time.Time
	memory scaling.Memory
	// lastResults has the last successful query of each metric.
	lastResults []queryResult
	// withoutPods[i] is set if the operator would not know how many pods metric i is the average of.
	withoutPods []bool
	// pods[i] is the storage of metric i's sample of pods, which is used again each time.
	pods []scaling.PodLoad
	// past[i] is the load of metric i; nil without a forecast.
	past      []past
	lookahead time.Duration
	// observation and decision are used again each time.
	observation scaling.Observation
	decision    scaling.Decision
}

// queryResult is a sample with the time of its query.
type queryResult struct {
	sample scaling.Sample
	at     time.Time
}

// policyTTL is how far ahead schedules are searched for a change.
const policyTTL = 12 * time.Hour

// NewPolicy takes a valid, defaulted AutoScaler. For metric i, profiles[i] is its profile or nil, and metrics[i]
// is its index in the recording.
func NewPolicy(a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile, metrics []int) *Policy {
	withoutPods := make([]bool, len(a.Spec.Metrics))
	for i, profile := range profiles[:min(len(profiles), len(withoutPods))] {
		withoutPods[i] = !countsPods(a, i, profile)
	}
	return &Policy{
		withoutPods: withoutPods, pods: make([]scaling.PodLoad, len(a.Spec.Metrics)),
		autoscaler: a, profiles: profiles, metrics: metrics, lastResults: make([]queryResult, len(a.Spec.Metrics)),
		observation: scaling.Observation{Target: target, Samples: make([]scaling.Sample, len(a.Spec.Metrics))},
	}
}

// countsPods reports whether the operator would query the number of pods in a metric's average.
func countsPods(a *v1alpha1.AutoScaler, i int, profile *v1alpha1.MetricProfile) bool {
	if profile == nil {
		return false
	}
	q, err := spec.MetricQuery(a, i, profile)
	return err == nil && q.Pods != ""
}

// Interval is the poll interval.
func (p *Policy) Interval() time.Duration { return spec.PollInterval(p.autoscaler) }

// Decide evaluates the policy as the reconciler does.
func (p *Policy) Decide(at time.Time, current, ready int32, load []Load) (Decision, error) {
	if err := p.refresh(at); err != nil {
		return Decision{}, err
	}
	d, o := &p.decision, &p.observation
	o.Now, o.Current, o.Idle = at, current, true // nobody else scales a simulated workload to 0
	o.Starting = current > 0 && ready == 0
	for i := range o.Samples {
		o.Samples[i] = p.sample(i, at, current, ready, &load[p.metrics[i]])
		if p.past != nil {
			o.Forecasts[i] = p.past[i].forecast(at, &load[p.metrics[i]], p.lookahead)
		}
	}
	*d, p.memory = scaling.Decide(&p.policy, o, p.memory)
	if d.Replicas != current {
		p.memory = p.memory.Scaled(at, current, d.Replicas)
	}
	return Decision{
		Recommended: d.Recommended, Desired: d.Desired, Replicas: d.Replicas, Rule: d.Rule,
		Min: p.schedule.MinReplicas, Max: p.schedule.MaxReplicas, Schedules: p.schedule.Names,
		Invalid: p.invalid(len(load)), NoUsableMetric: !d.Usable(),
	}, nil
}

// invalid has the reasons of the newest decision by the recording's metrics; nil where all
// are valid.
func (p *Policy) invalid(metrics int) []string {
	if !p.decision.Degraded() {
		return nil
	}
	reasons := make([]string, metrics)
	for i, metric := range p.metrics {
		reasons[metric] = p.decision.Metrics[i].Reason
	}
	return reasons
}

// refresh rebuilds the policy if it has expired.
func (p *Policy) refresh(now time.Time) error {
	if now.Before(p.until) {
		return nil
	}
	var err error
	if p.policy, p.schedule, err = spec.Policy(p.autoscaler, p.profiles, now); err != nil {
		return fmt.Errorf("AutoScaler %q: %w", p.autoscaler.Name, err)
	}
	p.until = now.Add(policyTTL)
	if change := p.schedule.Change; !change.IsZero() && change.Before(p.until) {
		p.until = change
	}
	p.schedule.Names = slices.Clone(p.schedule.Names)
	return nil
}

// sample imitates the sampler: after a failed query it reuses the last result for up to maxAgeSeconds.
func (p *Policy) sample(i int, at time.Time, current, ready int32, load *Load) scaling.Sample {
	if !load.Failed {
		p.lastResults[i] = queryResult{p.newSample(i, current, ready, load), at}
		p.lastResults[i].sample.At = at
		return p.lastResults[i].sample
	}
	maxAge := cmp.Or(p.autoscaler.Spec.Metrics[i].MaxAgeSeconds, v1alpha1.DefaultMaxAgeSeconds)
	if last := &p.lastResults[i]; at.Sub(last.at) <= time.Duration(maxAge)*time.Second {
		return last.sample
	}
	return scaling.Sample{Reason: prometheus.ReasonServerError}
}

// newSample turns the recorded total into the sample that the metric's source would give.
func (p *Policy) newSample(i int, current, ready int32, load *Load) scaling.Sample {
	// Decide validates the value.
	s := scaling.Sample{Value: load.Value, ArrivalRate: load.Arrivals, Validity: scaling.Valid, Replicas: ready}
	if load.Absent {
		if profile := p.profiles[i]; profile == nil || profile.Spec.OnEmpty != v1alpha1.EmptyZero {
			return scaling.Sample{Reason: prometheus.ReasonNoData}
		}
		s.Value, s.ArrivalRate = 0, 0
	}
	switch m := &p.policy.Metrics[i]; {
	case m.PerPod != nil && ready == 0:
		return scaling.Sample{Reason: v1alpha1.ReasonNoMeasuredPods}
	case m.PerPod != nil:
		// The ready pods share the load. The others have never been Ready, so the pod stage leaves them out.
		shared := scaling.PodGroup{Count: ready, Load: s.Value / float64(ready), Weight: 1, Ready: true}
		p.pods[i] = scaling.PodLoad{Replicas: current, Measured: append(p.pods[i].Measured[:0], shared)}
		s.Pods = &p.pods[i]
	case m.Semantics == scaling.PerReplicaAverage && ready > 0:
		s.Value /= float64(ready)
		if p.withoutPods[i] {
			s.WithoutPods, s.Replicas, s.Ready = true, current, ready
		}
	}
	return s
}
