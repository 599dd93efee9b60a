package spec

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// metric translates metric i of an AutoScaler.
func metric(a *v1alpha1.AutoScaler, i int, profile *v1alpha1.MetricProfile) (scaling.Metric, error) {
	m := &a.Spec.Metrics[i]
	busy, err := busyOf(m)
	if err != nil {
		return scaling.Metric{}, fmt.Errorf("spec.metrics[%d].busyThreshold: %w", i, err)
	}
	if m.IsBusyOnly() {
		return busyOnlyMetric(a, i, profile, busy)
	}
	target, err := targetOf(m)
	if err != nil {
		return scaling.Metric{}, fmt.Errorf("spec.metrics[%d].%w", i, err)
	}
	path, b := "spec.behavior", a.Spec.Behavior
	if m.Behavior != nil {
		path, b = fmt.Sprintf("spec.metrics[%d].behavior", i), m.Behavior
	}
	limits, err := behavior(b, PollInterval(a))
	if err != nil {
		return scaling.Metric{}, fmt.Errorf("%s.%w", path, err)
	}
	translated := scaling.Metric{
		Name:             m.Name,
		Key:              key(m, profile, limits.UpStabilization, limits.DownStabilization),
		TargetPerReplica: target,
		PerPod:           PodMetric(a, m, profile),
		Busy:             busy,
		Behavior:         limits,
	}
	translated.Semantics, translated.Clearance = semanticsOf(m, profile)
	if err := setActivation(&translated, a, m); err != nil {
		return scaling.Metric{}, fmt.Errorf("spec.metrics[%d].activationThreshold: %w", i, err)
	}
	return translated, nil
}

// semanticsOf returns what a metric's value means, and the clearance time of a backlog.
func semanticsOf(m *v1alpha1.MetricSpec, profile *v1alpha1.MetricProfile) (scaling.Semantics, time.Duration) {
	switch t := m.SourceTarget(); {
	case t != nil && t.Type == v1alpha1.TargetValue:
		return scaling.PerReplicaAverage, 0
	// A profile that was stored without admission can lack the clearance time. The sample of its
	// metric is invalid then, but the policy must be valid.
	case t == nil && profile != nil && (profile.Spec.Semantics != v1alpha1.SemanticsBacklog || profile.Spec.ClearanceSeconds > 0):
		return semantics[profile.Spec.Semantics], seconds(profile.Spec.ClearanceSeconds)
	}
	return scaling.Total, 0
}

// scheduleMetric stands in for the metrics of an AutoScaler that has only schedules.
func scheduleMetric(a *v1alpha1.AutoScaler) (scaling.Metric, error) {
	if len(a.Spec.Schedules) == 0 {
		return scaling.Metric{}, errors.New("spec.metrics: add at least one metric, or a schedule")
	}
	limits, err := behavior(a.Spec.Behavior, PollInterval(a))
	if err != nil {
		return scaling.Metric{}, fmt.Errorf("spec.behavior.%w", err)
	}
	return scaling.Metric{Name: "schedules", Semantics: scaling.NoLoad, TargetPerReplica: 1, Behavior: limits}, nil
}

// targetOf returns the load that one replica should carry. The error starts with the field's path.
func targetOf(m *v1alpha1.MetricSpec) (float64, error) {
	path, quantity := "targetPerReplica", m.TargetPerReplica
	if t := m.SourceTarget(); t != nil {
		path = m.SourceField() + ".target."
		switch t.Type {
		case v1alpha1.TargetUtilization:
			if t.AverageUtilization < 1 {
				return 0, errors.New(path + "averageUtilization: must be at least 1")
			}
			return float64(t.AverageUtilization), nil
		case v1alpha1.TargetValue:
			path, quantity = path+"value", string(t.Value)
		case v1alpha1.TargetAverageValue:
			path, quantity = path+"averageValue", string(t.AverageValue)
		default:
			return 0, errors.New(path + "type: must be Utilization, Value or AverageValue")
		}
	}
	target, err := v1alpha1.ParsePositiveDecimal(quantity)
	if err != nil {
		return 0, fmt.Errorf("%s: %w", path, err)
	}
	return target, nil
}

// PodRequest returns the request that belongs to a metric's usage. profile may be nil.
func PodRequest(m *v1alpha1.MetricSpec, profile *v1alpha1.MetricProfile) scaling.PodRequest {
	switch resource, container := m.SourceResource(); {
	case resource != "":
		return scaling.PodRequest{Resource: string(resource), Container: container}
	case profile != nil && profile.Spec.PerPod != nil:
		// A profile's total adds up the requests that exist. A workload that scales on it must go on
		// scaling when the profile gets a query per pod.
		return scaling.PodRequest{Resource: string(profile.Spec.PerPod.Resource), Partial: true}
	}
	return scaling.PodRequest{}
}

// PodMetric returns how a metric is measured on pods, or nil if it has no value per pod. profile may be nil.
func PodMetric(a *v1alpha1.AutoScaler, m *v1alpha1.MetricSpec, profile *v1alpha1.MetricProfile) *scaling.PodMetric {
	var relative bool
	switch {
	case m.SourceIsPerPod():
		relative = m.SourceTarget().Type == v1alpha1.TargetUtilization
	case profile != nil && profile.Spec.PerPod != nil:
		relative = profile.Spec.PerPod.RelativeToRequest
	default:
		return nil
	}
	resource := v1alpha1.ResourceName(PodRequest(m, profile).Resource)
	return &scaling.PodMetric{
		RelativeToRequest: relative,
		Memory:            resource == v1alpha1.ResourceMemory,
		Work:              resource == "",
		Warmup:            PodWarmup(a),
		Settling:          seconds(value(a.Spec.PodSettlingSeconds)),
		// Setting the field says that start-up distorts the metrics, as it does a latency.
		WarmupIsLowerBound: resource == "" && a.Spec.PodWarmupSeconds == nil,
		MaxAge:             seconds(cmp.Or(m.MaxAgeSeconds, v1alpha1.DefaultMaxAgeSeconds)),
	}
}

// PodWarmup is how long a pod of an AutoScaler's workload may take to start.
func PodWarmup(a *v1alpha1.AutoScaler) time.Duration {
	if warmup := a.Spec.PodWarmupSeconds; warmup != nil {
		return seconds(*warmup)
	}
	return seconds(v1alpha1.DefaultPodWarmupSeconds)
}
