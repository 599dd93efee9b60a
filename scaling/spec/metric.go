package spec

import (
	"cmp"
	"errors"
	"fmt"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// metric translates metric i of an AutoScaler.
func metric(a *v1alpha1.AutoScaler, i int, profile *v1alpha1.MetricProfile) (scaling.Metric, error) {
	m := &a.Spec.Metrics[i]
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
		PerPod:           podMetric(a, m, profile),
		Behavior:         limits,
	}
	switch t := m.SourceTarget(); {
	case t != nil && t.Type == v1alpha1.TargetValue:
		translated.Semantics = scaling.PerReplicaAverage
	// A profile that was stored without admission can lack the clearance time. The sample of its
	// metric is invalid then, but the policy must be valid.
	case t == nil && profile != nil && (profile.Spec.Semantics != v1alpha1.SemanticsBacklog || profile.Spec.ClearanceSeconds > 0):
		translated.Semantics = semantics[profile.Spec.Semantics]
		translated.Clearance = seconds(profile.Spec.ClearanceSeconds)
	}
	return translated, nil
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

// sourceFields maps a type to the field with its source.
var sourceFields = map[v1alpha1.MetricType]string{
	v1alpha1.MetricTypePrometheus:        "metricProfileRef",
	v1alpha1.MetricTypeResource:          "resource",
	v1alpha1.MetricTypeContainerResource: "containerResource",
	v1alpha1.MetricTypePods:              "pods",
	v1alpha1.MetricTypeObject:            "object",
	v1alpha1.MetricTypeExternal:          "external",
}

// targetOf returns the load that one replica should carry. The error starts with the field's path.
func targetOf(m *v1alpha1.MetricSpec) (float64, error) {
	path, quantity := "targetPerReplica", m.TargetPerReplica
	if t := m.SourceTarget(); t != nil {
		path = sourceFields[m.SourceType()] + ".target."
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

// PodResource returns the resource that a metric measures and the container that it is limited to.
// The resource is empty for any other metric, and the container for the whole pod. profile may be nil.
func PodResource(m *v1alpha1.MetricSpec, profile *v1alpha1.MetricProfile) (resource v1alpha1.ResourceName, container string) {
	switch {
	case m.Resource != nil:
		return m.Resource.Name, ""
	case m.ContainerResource != nil:
		return m.ContainerResource.Name, m.ContainerResource.Container
	case profile != nil && profile.Spec.PerPod != nil:
		return profile.Spec.PerPod.Resource, ""
	}
	return "", ""
}

// podMetric returns nil for a metric that has no value per pod.
func podMetric(a *v1alpha1.AutoScaler, m *v1alpha1.MetricSpec, profile *v1alpha1.MetricProfile) *scaling.PodMetric {
	resource, _ := PodResource(m, profile)
	p := &scaling.PodMetric{
		Memory: resource == v1alpha1.ResourceMemory,
		Warmup: seconds(v1alpha1.DefaultPodWarmupSeconds),
		MaxAge: seconds(cmp.Or(m.MaxAgeSeconds, v1alpha1.DefaultMaxAgeSeconds)),
	}
	if warmup := a.Spec.PodWarmupSeconds; warmup != nil {
		p.Warmup = seconds(*warmup)
	}
	switch {
	case m.Resource != nil, m.ContainerResource != nil, m.Pods != nil:
		p.RelativeToRequest = m.SourceTarget().Type == v1alpha1.TargetUtilization
	case profile != nil && profile.Spec.PerPod != nil:
		p.RelativeToRequest = profile.Spec.PerPod.RelativeToRequest
	default:
		return nil
	}
	return p
}
