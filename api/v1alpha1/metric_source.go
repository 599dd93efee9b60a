package v1alpha1

import "strconv"

// metricSource is what code outside this file needs to know about the source of a metric. The methods below spare it a
// case for each type.
//
// +kubebuilder:object:generate=false
type metricSource struct {
	metricType MetricType
	field, api string
	target     *MetricTarget
	metric     *MetricIdentifier
	resource   ResourceName
	container  string
	isPerPod   bool
}

func (m *MetricSpec) source() metricSource {
	const resourceAPI, customAPI, externalAPI = "metrics.k8s.io", "custom.metrics.k8s.io", "external.metrics.k8s.io"
	switch {
	case m.Resource != nil:
		return metricSource{metricType: MetricTypeResource, field: "resource", api: resourceAPI, target: &m.Resource.Target, resource: m.Resource.Name, isPerPod: true}
	case m.ContainerResource != nil:
		s := m.ContainerResource
		return metricSource{
			metricType: MetricTypeContainerResource, field: "containerResource", api: resourceAPI, target: &s.Target,
			resource: s.Name, container: s.Container, isPerPod: true,
		}
	case m.Pods != nil:
		return metricSource{metricType: MetricTypePods, field: "pods", api: customAPI, target: &m.Pods.Target, metric: &m.Pods.Metric, isPerPod: true}
	case m.Object != nil:
		return metricSource{metricType: MetricTypeObject, field: "object", api: customAPI, target: &m.Object.Target, metric: &m.Object.Metric}
	case m.External != nil:
		return metricSource{metricType: MetricTypeExternal, field: "external", api: externalAPI, target: &m.External.Target, metric: &m.External.Metric}
	}
	return metricSource{metricType: MetricTypePrometheus, field: "metricProfileRef"}
}

// SourceOnly returns a metric that has nothing but the source, unless that is a MetricProfile.
func (m *MetricSpec) SourceOnly() *MetricSpec {
	return &MetricSpec{Resource: m.Resource, ContainerResource: m.ContainerResource, Pods: m.Pods, Object: m.Object, External: m.External}
}

// SourceType returns the type that follows from the source that is set.
func (m *MetricSpec) SourceType() MetricType { return m.source().metricType }

// SourceField returns the name of the field that has the source.
func (m *MetricSpec) SourceField() string { return m.source().field }

// SourceAPI returns the API that serves the metric, or "" for a MetricProfile.
func (m *MetricSpec) SourceAPI() string { return m.source().api }

// SourceTarget returns the target of the source that is set, or nil for a MetricProfile.
func (m *MetricSpec) SourceTarget() *MetricTarget { return m.source().target }

// SourceMetric returns how the custom or external metrics API identifies the metric, or nil for another source.
func (m *MetricSpec) SourceMetric() *MetricIdentifier { return m.source().metric }

// SourceResource returns what a metric reads from the resource metrics API. The resource is empty for another source,
// and the container is empty for the whole pod.
func (m *MetricSpec) SourceResource() (resource ResourceName, container string) {
	s := m.source()
	return s.resource, s.container
}

// SourceIsPerPod reports whether the source has a value for each pod. For a MetricProfile, the profile says so.
func (m *MetricSpec) SourceIsPerPod() bool { return m.source().isPerPod }

// IsBusyOnly reports whether the metric has a busyThreshold and no target, so that it asks for no replicas.
func (m *MetricSpec) IsBusyOnly() bool {
	target := m.SourceTarget()
	return m.BusyThreshold != "" && m.TargetPerReplica == "" && (target == nil || *target == MetricTarget{})
}

// TargetText returns the metric's target as it is written, in the unit of its load.
func (m *MetricSpec) TargetText() string {
	switch target := m.SourceTarget(); {
	case target == nil:
		return m.TargetPerReplica
	case target.Type == TargetUtilization:
		return strconv.Itoa(int(target.AverageUtilization))
	case target.Type == TargetValue:
		return string(target.Value)
	default:
		return string(target.AverageValue)
	}
}
