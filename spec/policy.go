// Package spec validates the API's objects and translates them for the policy: a spec into a
// [scaling.Policy] and queries, a decision into a status, and a status into the policy's memory.
// Controller, webhook and command line all use it.
package spec

import (
	"cmp"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// PollInterval is the time between two evaluations of an AutoScaler.
func PollInterval(a *v1alpha1.AutoScaler) time.Duration {
	return seconds(cmp.Or(a.Spec.PollIntervalSeconds, v1alpha1.DefaultPollIntervalSeconds))
}

// Policy translates a valid AutoScaler with the schedules in force at a time. profiles[i] is the
// profile of metric i, nil where it is missing or the metric has another source. An AutoScaler
// without metrics gets one that needs no sample. The error names the first invalid field.
func Policy(a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile, now time.Time) (scaling.Policy, Schedule, error) {
	schedule, err := ScheduleAt(a, now)
	if err != nil {
		return scaling.Policy{}, Schedule{}, err
	}
	p := scaling.Policy{
		MinReplicas:  schedule.MinReplicas,
		MaxReplicas:  schedule.MaxReplicas,
		ImmediateMin: a.Spec.MinReplicas,
		PodStartup:   PodWarmup(a),
		Freeze:       schedule.Freeze,
		PollInterval: PollInterval(a),
		MaxBusyWait:  maxBusyWait(a),
		Metrics:      make([]scaling.Metric, len(a.Spec.Metrics)),
	}
	if f := a.Spec.Fallback; f != nil {
		p.Fallback = scaling.Fallback{FloorReplicas: f.FloorReplicas, After: seconds(f.AfterSeconds)}
	}
	for i := range a.Spec.Metrics {
		var profile *v1alpha1.MetricProfile
		if i < len(profiles) {
			profile = profiles[i]
		}
		if p.Metrics[i], err = metric(a, i, profile); err != nil {
			return scaling.Policy{}, Schedule{}, err
		}
	}
	if len(p.Metrics) == 0 {
		m, err := scheduleMetric(a)
		if err != nil {
			return scaling.Policy{}, Schedule{}, err
		}
		p.Metrics = []scaling.Metric{m}
	}
	if a.Spec.MinReplicas == 0 {
		scaleToZero(&p, a)
	}
	return p, schedule, nil
}

func seconds(n int32) time.Duration { return time.Duration(n) * time.Second }

// value returns an optional field, or 0, which is the policy's "no limit".
func value(n *int32) int32 {
	if n == nil {
		return 0
	}
	return *n
}
