package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// MetricType is the source of a metric.
//
// +kubebuilder:validation:Enum=Prometheus;Resource;ContainerResource;Pods;Object;External
type MetricType string

// Sources of metrics. All but Prometheus are those of a HorizontalPodAutoscaler.
const (
	// MetricTypePrometheus is a query to a Prometheus endpoint of the operator's configuration.
	MetricTypePrometheus MetricType = "Prometheus"
	// MetricTypeResource is the CPU or memory usage of each pod, from metrics.k8s.io.
	MetricTypeResource MetricType = "Resource"
	// MetricTypeContainerResource is the CPU or memory usage of one container of each pod.
	MetricTypeContainerResource MetricType = "ContainerResource"
	// MetricTypePods is a metric of each pod, from custom.metrics.k8s.io.
	MetricTypePods MetricType = "Pods"
	// MetricTypeObject is a metric of one object in the namespace, from custom.metrics.k8s.io.
	MetricTypeObject MetricType = "Object"
	// MetricTypeExternal is a metric from external.metrics.k8s.io.
	MetricTypeExternal MetricType = "External"
)

// MetricSpec is a metric to scale on. It is either a MetricProfile with a target, or an entry from
// a HorizontalPodAutoscaler's metrics with a name added.
//
// +kubebuilder:validation:XValidation:rule="[has(self.metricProfileRef), has(self.resource), has(self.containerResource), has(self.pods), has(self.object), has(self.external)].exists_one(set, set)",message="set exactly one source: metricProfileRef, resource, containerResource, pods, object or external"
// +kubebuilder:validation:XValidation:rule="!has(self.type) || self.type == (has(self.resource) ? 'Resource' : has(self.containerResource) ? 'ContainerResource' : has(self.pods) ? 'Pods' : has(self.object) ? 'Object' : has(self.external) ? 'External' : 'Prometheus')",message="does not match the source that is set; correct it, or leave it out",fieldPath=".type"
// +kubebuilder:validation:XValidation:rule="has(self.metricProfileRef) == has(self.targetPerReplica) || has(self.metricProfileRef) && has(self.busyThreshold)",message="is required with metricProfileRef, unless the metric has a busyThreshold; leave it out for the other sources, which have their own target",fieldPath=".targetPerReplica"
// +kubebuilder:validation:XValidation:rule="!has(self.resource) || has(self.resource.target) || has(self.busyThreshold)",message="set a target; only a metric with a busyThreshold can do without",fieldPath=".resource.target",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule="!has(self.containerResource) || has(self.containerResource.target) || has(self.busyThreshold)",message="set a target; only a metric with a busyThreshold can do without",fieldPath=".containerResource.target",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule="!has(self.pods) || has(self.pods.target) || has(self.busyThreshold)",message="set a target; only a metric with a busyThreshold can do without",fieldPath=".pods.target",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule="!has(self.busyThreshold) || !has(self.object) && !has(self.external)",message="this metric is measured outside the pods, so it cannot tell which of them are busy; move busyThreshold to a per-pod metric, such as CPU or the jobs in progress",fieldPath=".busyThreshold"
// +kubebuilder:validation:XValidation:rule="has(self.metricProfileRef) || !has(self.parameters)",message="are for a metric with metricProfileRef; leave them out",fieldPath=".parameters"
type MetricSpec struct {
	// name identifies the metric. It must be unique within the AutoScaler.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +required
	Name string `json:"name"`

	// type is the type of the metric source. By default it is inferred from the source field that is
	// set.
	// +optional
	Type MetricType `json:"type,omitempty"`

	// metricProfileRef is the name of the MetricProfile that defines the query. The profile must allow
	// this namespace.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	// +optional
	MetricProfileRef string `json:"metricProfileRef,omitempty"`

	// targetPerReplica is the load that one ready replica can serve, in the unit of the
	// profile's query. It is a quantity above 0, for example 100, "0.5", 100m, 1k or 512Mi.
	// +kubebuilder:validation:Type=""
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=21
	// +kubebuilder:validation:Pattern=`^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$`
	// +kubebuilder:validation:XValidation:rule="type(self) != int || self >= 1 && self <= 999999999999",message="must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more"
	// +optional
	TargetPerReplica string `json:"targetPerReplica,omitempty"`

	// activationThreshold is the value above which there is work, for an AutoScaler with minReplicas: 0.
	// It is a quantity in the unit of the metric, for example 0 or 10. The metric must be measured outside
	// the pods, like the length of a queue.
	// +kubebuilder:validation:Type=""
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=21
	// +kubebuilder:validation:Pattern=`^(0|[1-9][0-9]{0,11})(\.[0-9]{1,6})?([mkMGT]|[KMGT]i)?$`
	// +kubebuilder:validation:XValidation:rule="type(self) != int || self >= 0 && self <= 999999999999",message="must be 0 or more and have at most 12 digits; use a suffix such as T or Ti for more"
	// +optional
	ActivationThreshold string `json:"activationThreshold,omitempty"`

	// busyThreshold is the value above which a pod is busy, so that a scale-down spares it. The metric must
	// have a value for each pod. The threshold is a quantity in the unit of the target, which is a percentage
	// of the request for Utilization. A metric with a busyThreshold may omit its target. It then asks for no
	// replicas, and the threshold is in the metric's own unit, for example 200m for CPU.
	// +kubebuilder:validation:Type=""
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=21
	// +kubebuilder:validation:Pattern=`^(0|[1-9][0-9]{0,11})(\.[0-9]{1,6})?([mkMGT]|[KMGT]i)?$`
	// +kubebuilder:validation:XValidation:rule="type(self) != int || self >= 0 && self <= 999999999999",message="must be 0 or more and have at most 12 digits; use a suffix such as T or Ti for more"
	// +optional
	BusyThreshold string `json:"busyThreshold,omitempty"`

	// resource is the CPU or memory usage of the pods. It needs metrics-server, but no Prometheus.
	// +optional
	Resource *ResourceMetricSource `json:"resource,omitempty"`

	// containerResource is the CPU or memory usage of one container of the pods.
	// +optional
	ContainerResource *ContainerResourceMetricSource `json:"containerResource,omitempty"`

	// pods is a per-pod metric from the custom metrics API, which the platform must enable.
	// +optional
	Pods *PodsMetricSource `json:"pods,omitempty"`

	// object is a metric that describes one object. It comes from the custom metrics API, which the
	// platform must enable.
	// +optional
	Object *ObjectMetricSource `json:"object,omitempty"`

	// external is a metric from the external metrics API, which the platform must enable.
	// +optional
	External *ExternalMetricSource `json:"external,omitempty"`

	// maxAgeSeconds is the maximum age of a sample that can cause a scale-down, 1 to 3600. A sample
	// always counts at least until the next one is due. For a MetricProfile, this is the age of the
	// query's result; the profile's freshness checks the age of the scraped data. Defaults to 60.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3600
	// +optional
	MaxAgeSeconds int32 `json:"maxAgeSeconds,omitempty"`

	// parameters supplies values for the parameters of the profile's query. At most 16 are allowed,
	// each with 1 to 253 characters.
	// +kubebuilder:validation:MaxProperties=16
	// +kubebuilder:validation:XValidation:rule="self.all(k, size(k) <= 63 && size(self[k]) >= 1 && size(self[k]) <= 253)",message="a name has at most 63 characters, and a value 1 to 253"
	// +optional
	Parameters map[string]string `json:"parameters,omitempty"`

	// behavior replaces all of spec.behavior for this metric.
	// +optional
	Behavior *Behavior `json:"behavior,omitempty"`
}

// ResourceName is a resource whose usage is measured.
//
// +kubebuilder:validation:Enum=cpu;memory
type ResourceName string

// Resources of a pod.
const (
	ResourceCPU    ResourceName = "cpu"
	ResourceMemory ResourceName = "memory"
)

// ResourceMetricSource is the usage of a resource by each pod.
//
// +kubebuilder:validation:XValidation:rule="!has(self.target) || self.target.type != 'Value'",message="must be Utilization or AverageValue for a resource",fieldPath=".target.type"
type ResourceMetricSource struct {
	// name is the name of the resource.
	// +required
	Name ResourceName `json:"name"`
	// target is the target value. Its type must be Utilization or AverageValue. It is required unless the
	// metric has a busyThreshold.
	// +optional
	Target MetricTarget `json:"target,omitzero"`
}

// ContainerResourceMetricSource is the usage of a resource by one container of each pod.
//
// +kubebuilder:validation:XValidation:rule="!has(self.target) || self.target.type != 'Value'",message="must be Utilization or AverageValue for a resource",fieldPath=".target.type"
type ContainerResourceMetricSource struct {
	// name is the name of the resource.
	// +required
	Name ResourceName `json:"name"`
	// container is the name of a container or a native sidecar.
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$`
	// +required
	Container string `json:"container"`
	// target is the target value. Its type must be Utilization or AverageValue. It is required unless the
	// metric has a busyThreshold.
	// +optional
	Target MetricTarget `json:"target,omitzero"`
}

// PodsMetricSource is a metric that has a value for each pod.
//
// +kubebuilder:validation:XValidation:rule="!has(self.target) || self.target.type == 'AverageValue'",message="must be AverageValue for a metric of pods",fieldPath=".target.type"
type PodsMetricSource struct {
	// metric identifies the metric by name and selector.
	// +required
	Metric MetricIdentifier `json:"metric"`
	// target is the target value. Its type must be AverageValue. It is required unless the metric has a
	// busyThreshold.
	// +optional
	Target MetricTarget `json:"target,omitzero"`
}

// ObjectMetricSource is a metric that describes one object, for example an Ingress.
//
// +kubebuilder:validation:XValidation:rule="self.target.type != 'Utilization'",message="must be Value or AverageValue, because only resources have requests",fieldPath=".target.type"
type ObjectMetricSource struct {
	// describedObject is an object in the AutoScaler's namespace.
	// +required
	DescribedObject ObjectReference `json:"describedObject"`
	// metric identifies the metric by name and selector.
	// +required
	Metric MetricIdentifier `json:"metric"`
	// target is the target value. Its type must be Value or AverageValue.
	// +required
	Target MetricTarget `json:"target"`
}

// ExternalMetricSource is a metric that belongs to no object, for example the length of a queue.
// The values of all its series are added up.
//
// +kubebuilder:validation:XValidation:rule="self.target.type != 'Utilization'",message="must be Value or AverageValue, because only resources have requests",fieldPath=".target.type"
type ExternalMetricSource struct {
	// metric identifies the metric by name and selector.
	// +required
	Metric MetricIdentifier `json:"metric"`
	// target is the target value. Its type must be Value or AverageValue.
	// +required
	Target MetricTarget `json:"target"`
}

// ObjectReference names an object in the AutoScaler's namespace.
type ObjectReference struct {
	// apiVersion is the API version of the object.
	// +kubebuilder:validation:MaxLength=317
	// +optional
	APIVersion string `json:"apiVersion,omitempty"`
	// kind is the kind of the object. The kind Namespace always refers to the AutoScaler's own
	// namespace.
	// +kubebuilder:validation:MaxLength=63
	// +required
	Kind string `json:"kind"`
	// name is the name of the object.
	// +kubebuilder:validation:MaxLength=253
	// +required
	Name string `json:"name"`
}

// MetricIdentifier names a metric of the custom or the external metrics API.
type MetricIdentifier struct {
	// name is the name of the metric.
	// +kubebuilder:validation:MaxLength=512
	// +required
	Name string `json:"name"`
	// selector selects the metric's series by label.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`
}

// MetricTargetType is what a target is compared with.
//
// +kubebuilder:validation:Enum=Utilization;Value;AverageValue
type MetricTargetType string

// Types of targets.
const (
	// TargetUtilization is the usage of the pods as a percentage of their requests.
	TargetUtilization MetricTargetType = "Utilization"
	// TargetValue is the metric's value itself.
	TargetValue MetricTargetType = "Value"
	// TargetAverageValue is the metric's value per pod.
	TargetAverageValue MetricTargetType = "AverageValue"
)

// MetricTarget is the value at which a metric should be kept.
//
// +kubebuilder:validation:XValidation:rule="self.type == 'Utilization' ? has(self.averageUtilization) : self.type == 'Value' ? has(self.value) : has(self.averageValue)",message="set the field that type names: averageUtilization for Utilization, value for Value, averageValue for AverageValue"
type MetricTarget struct {
	// type selects the field that is used.
	// +required
	Type MetricTargetType `json:"type"`
	// value is the target for type Value.
	// +optional
	Value Quantity `json:"value,omitempty"`
	// averageValue is the target per pod for type AverageValue.
	// +optional
	AverageValue Quantity `json:"averageValue,omitempty"`
	// averageUtilization is the target for type Utilization, as a percentage of the requests.
	// +kubebuilder:validation:Minimum=1
	// +optional
	AverageUtilization int32 `json:"averageUtilization,omitempty"`
}

// Quantity is a number above 0 with an optional suffix, for example 100, "0.5", 100m, 1k or 512Mi.
// Unlike a Kubernetes quantity, it cannot have an exponent.
//
// +kubebuilder:validation:Type=""
// +kubebuilder:validation:XIntOrString
// +kubebuilder:validation:Pattern=`^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$`
// +kubebuilder:validation:XValidation:rule="type(self) != int || self >= 1 && self <= 999999999999",message="must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more"
type Quantity string

// MetricsAPIs are the metrics APIs that the platform has enabled in addition to metrics.k8s.io.
// They are off by default, because no MetricProfile limits what a tenant reads through them.
//
// +kubebuilder:object:generate=false
type MetricsAPIs struct {
	// Custom enables metrics of the types Pods and Object.
	Custom bool `yaml:"custom"`
	// External enables metrics of the type External.
	External bool `yaml:"external"`
}

// MissingFor returns the configuration key that must be set for a type of metric, or "" if the
// type can be used.
func (m MetricsAPIs) MissingFor(t MetricType) string {
	switch {
	case !m.Custom && (t == MetricTypePods || t == MetricTypeObject):
		return "metricsAPIs.custom"
	case !m.External && t == MetricTypeExternal:
		return "metricsAPIs.external"
	}
	return ""
}
