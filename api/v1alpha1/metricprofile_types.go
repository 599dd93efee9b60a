package v1alpha1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Defaults of a MetricProfile.
const (
	DefaultTimeoutSeconds   = 5
	DefaultMaxRangeSeconds  = 3600
	DefaultNamespaceLabel   = "namespace"
	DefaultTargetLabel      = "deployment"
	DefaultPodLabel         = "pod"
	DefaultPodWindowSeconds = 30
)

// AllNamespaces in allowedNamespaces allows every namespace.
const AllNamespaces NamespaceName = "*"

// MetricProfile is an administrator's definition of a metric: the Prometheus endpoint, the query,
// what its result means, and the namespaces that may use it.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Cluster,shortName=mp,categories=autoscaling
// +kubebuilder:printcolumn:name="Endpoint",type=string,JSONPath=`.spec.endpoint`
// +kubebuilder:printcolumn:name="Semantics",type=string,JSONPath=`.spec.semantics`
// +kubebuilder:printcolumn:name="Namespaces",type=string,JSONPath=`.spec.allowedNamespaces`
// +kubebuilder:printcolumn:name="Query",type=string,JSONPath=`.spec.query`,priority=1
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type MetricProfile struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the definition of the metric.
	// +required
	Spec MetricProfileSpec `json:"spec"`

	// DecodeError is set if the stored object does not match this type. Spec is empty then.
	DecodeError string `json:"-"`
}

// MetricProfileList is a list of MetricProfiles.
//
// +kubebuilder:object:root=true
type MetricProfileList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []MetricProfile `json:"items"`
}

// MetricSemantics is what the result of a query means.
//
// +kubebuilder:validation:Enum=Total;PerReplicaAverage;Backlog
type MetricSemantics string

// Semantics of a query's result. N is the number of replicas and t is targetPerReplica.
const (
	// SemanticsTotal is the load V of the whole service: N = ceil(V / t).
	SemanticsTotal MetricSemantics = "Total"
	// SemanticsPerReplicaAverage is the average load V of n replicas: N = ceil(n * V / t).
	SemanticsPerReplicaAverage MetricSemantics = "PerReplicaAverage"
	// SemanticsBacklog is the number Q of waiting items. Lambda arrive per second, and the
	// backlog is cleared in T seconds: N = ceil((lambda + Q / T) / t).
	SemanticsBacklog MetricSemantics = "Backlog"
)

// SeriesMode is how the series of a result belong to Deployments.
//
// +kubebuilder:validation:Enum=Single;PerTarget
type SeriesMode string

// Series modes.
const (
	// SeriesSingle: there is one query for each Deployment, with one series.
	SeriesSingle SeriesMode = "Single"
	// SeriesPerTarget: there is one query for all Deployments, with a series for each.
	SeriesPerTarget SeriesMode = "PerTarget"
)

// EmptyMode is what a result without series means.
//
// +kubebuilder:validation:Enum=Invalid;Zero
type EmptyMode string

// Meanings of an empty result.
const (
	// EmptyInvalid: the load is unknown.
	EmptyInvalid EmptyMode = "Invalid"
	// EmptyZero: there is no load.
	EmptyZero EmptyMode = "Zero"
)

// LabelName is the name of a Prometheus label.
//
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=128
// +kubebuilder:validation:Pattern=`^[a-zA-Z_][a-zA-Z0-9_]*$`
type LabelName string

// SeriesLabels are the labels that identify the Deployment of a series.
//
// +kubebuilder:validation:XValidation:rule="(has(self.__namespace__) ? self.__namespace__ : 'namespace') != (has(self.target) ? self.target : 'deployment')",message="namespace and target must be different labels"
type SeriesLabels struct {
	// namespace is the label with the namespace. Default: namespace.
	// +optional
	Namespace LabelName `json:"namespace,omitempty"`
	// target is the label with the name of the Deployment. Default: deployment.
	// +optional
	Target LabelName `json:"target,omitempty"`
}

// ParameterValue is an allowed value of a parameter.
//
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=253
type ParameterValue string

// ProfileParameter is a placeholder in the query for which each AutoScaler has a value.
//
// +kubebuilder:validation:XValidation:rule="has(self.values) != has(self.pattern)",message="set exactly one of values and pattern"
// +kubebuilder:validation:XValidation:rule="!has(self.values) || !has(self.default) || self.default in self.values",message="must be one of values",fieldPath=".default"
type ProfileParameter struct {
	// name of the placeholder, as queue_name for $queue_name in the query.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z][a-z0-9_]*$`
	// +kubebuilder:validation:XValidation:rule="self != 'namespace' && self != 'target'",message="$namespace and $target are set by the operator; choose another name"
	// +required
	Name string `json:"name"`
	// values are the allowed values, 1 to 64.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	// +listType=set
	// +optional
	Values []ParameterValue `json:"values,omitempty"`
	// pattern is an RE2 regular expression that the whole value must match, of at most 256
	// characters.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	// +optional
	Pattern string `json:"pattern,omitempty"`
	// default value. Without it each AutoScaler must have a value.
	// +optional
	Default ParameterValue `json:"default,omitempty"`
}

// Freshness is a check whether the data behind a metric is up to date. It has either maxAgeSeconds or
// minHealthyShare.
//
// +kubebuilder:validation:XValidation:rule="has(self.maxAgeSeconds) != has(self.minHealthyShare)",message="set exactly one bound: maxAgeSeconds where the query gives an age in seconds, minHealthyShare where it gives the share of healthy targets"
type Freshness struct {
	// query is a PromQL expression for the age of the data, as
	// max(time() - timestamp(requests_total{namespace=$namespace})), or for the share of healthy
	// targets, as avg(up{namespace=$namespace}). It has the placeholders and the series of the
	// profile's query. Without a result the metric can only scale up.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	// +required
	Query string `json:"query"`
	// maxAgeSeconds is the maximum of the query's result, 1 to 86400. Above it the metric can
	// only scale up.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=86400
	// +optional
	MaxAgeSeconds *int32 `json:"maxAgeSeconds,omitempty"`
	// minHealthyShare is the minimum of the query's result, a decimal string from 0 to 1, as
	// "0.8". Below it the metric can only scale up.
	// +kubebuilder:validation:MaxLength=8
	// +kubebuilder:validation:Pattern=`^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$`
	// +kubebuilder:validation:XValidation:rule="self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')",message="must be a share from 0 to 1 with at most 6 digits after the point, as \"0.1\"; a trailing m divides by 1000, so \"100m\" is 0.1"
	// +optional
	MinHealthyShare string `json:"minHealthyShare,omitempty"`
}

// PerPodQuery is the load of each pod. The operator joins it with the Deployment's pods, so it knows
// without delay which of them are starting or ending, and what they request.
//
// +kubebuilder:validation:XValidation:rule="!has(self.relativeToRequest) || !self.relativeToRequest || has(self.resource)",message="relativeToRequest needs the resource whose request it is relative to: cpu or memory",fieldPath=".resource"
type PerPodQuery struct {
	// query is a PromQL expression with one series per pod. It has the placeholders of the
	// profile's query, and may return other pods of the namespace too. If it uses only $namespace,
	// it is sent once for all AutoScalers of a namespace.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	// +required
	Query string `json:"query"`
	// podLabel is the label with the name of the pod. Default: pod.
	// +optional
	PodLabel LabelName `json:"podLabel,omitempty"`
	// resource is set if the query measures CPU in cores or memory in bytes.
	// +optional
	Resource ResourceName `json:"resource,omitempty"`
	// relativeToRequest makes targetPerReplica a percentage of what a pod requests of the resource.
	// +optional
	RelativeToRequest bool `json:"relativeToRequest,omitempty"`
	// windowSeconds is how far back the data behind a value reaches, 1 to 3600. A starting pod counts
	// once it has been Ready for this long. Default: 30.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3600
	// +optional
	WindowSeconds int32 `json:"windowSeconds,omitempty"`
}

// NamespaceName is the name of a namespace, or "*" for all.
//
// +kubebuilder:validation:MaxLength=63
// +kubebuilder:validation:Pattern=`^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$`
type NamespaceName string

// MetricProfileSpec is the definition of a metric.
//
// +kubebuilder:validation:XValidation:rule="(self.semantics == 'Backlog') == has(self.arrivalRateQuery)",message="arrivalRateQuery is needed for semantics Backlog, and only there",fieldPath=".arrivalRateQuery"
// +kubebuilder:validation:XValidation:rule="(self.semantics == 'Backlog') == has(self.clearanceSeconds)",message="clearanceSeconds is needed for semantics Backlog, and only there",fieldPath=".clearanceSeconds"
// +kubebuilder:validation:XValidation:rule="!has(self.seriesLabels) || has(self.series) && self.series == 'PerTarget'",message="seriesLabels are for series PerTarget only",fieldPath=".seriesLabels"
// +kubebuilder:validation:XValidation:rule="!has(self.parameters) || !has(self.series) || self.series != 'PerTarget'",message="a query of series PerTarget is the same for all AutoScalers and takes no parameters",fieldPath=".parameters"
// +kubebuilder:validation:XValidation:rule="!has(self.perPod) || self.semantics == 'Total' && (!has(self.series) || self.series == 'Single')",message="perPod needs semantics Total and series Single: query is then the sum over the Deployment's pods",fieldPath=".perPod"
type MetricProfileSpec struct {
	// endpoint is the name of a Prometheus endpoint in the operator's configuration.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +required
	Endpoint string `json:"endpoint"`

	// query is a PromQL expression with one number as its result. $namespace and $target are
	// replaced by the AutoScaler's namespace and Deployment, and $name by the parameter of
	// that name, each as a quoted string: write namespace=$namespace, without quotes. With
	// series PerTarget it has no placeholders, and a number for each Deployment.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	// +required
	Query string `json:"query"`

	// semantics is what the result means. Total: the load of the whole service.
	// PerReplicaAverage: the average load of a replica. Backlog: the number of waiting items;
	// targetPerReplica is then the number of items that a replica processes per second.
	// +required
	Semantics MetricSemantics `json:"semantics"`

	// perPod is the same load for each pod. If it is set, live decisions use it instead of query
	// and freshness, and query serves the forecast and replays.
	// +optional
	PerPod *PerPodQuery `json:"perPod,omitempty"`

	// arrivalRateQuery is the number of items that arrive per second. Only for semantics
	// Backlog, and required there.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	// +optional
	ArrivalRateQuery string `json:"arrivalRateQuery,omitempty"`

	// clearanceSeconds is the time in which the backlog should be cleared, 1 to 86400. Only for
	// semantics Backlog, and required there.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=86400
	// +optional
	ClearanceSeconds int32 `json:"clearanceSeconds,omitempty"`

	// series is Single for one query per Deployment, or PerTarget for one query with a series
	// for each Deployment. Default: Single.
	// +optional
	Series SeriesMode `json:"series,omitempty"`

	// seriesLabels are the labels that identify the Deployment of a series. Only for series
	// PerTarget.
	// +optional
	SeriesLabels *SeriesLabels `json:"seriesLabels,omitempty"`

	// onEmpty is what a result without series means. Invalid: the load is unknown, and no
	// replicas are removed. Zero: there is no load. Default: Invalid.
	// +optional
	OnEmpty EmptyMode `json:"onEmpty,omitempty"`

	// parameters are placeholders in the query for which each AutoScaler has a value. At most
	// 16; not for series PerTarget.
	// +kubebuilder:validation:MaxItems=16
	// +listType=map
	// +listMapKey=name
	// +optional
	Parameters []ProfileParameter `json:"parameters,omitempty"`

	// freshness is a check whether the data behind the metric is up to date.
	// +optional
	Freshness *Freshness `json:"freshness,omitempty"`

	// allowedNamespaces are the namespaces whose AutoScalers may use this profile; "*" for all.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=256
	// +listType=set
	// +required
	AllowedNamespaces []NamespaceName `json:"allowedNamespaces"`

	// maxRangeSeconds is how far the query may look back, as the sum of range, offset and
	// subquery, 1 to 2592000 (30 days).
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2592000
	// +kubebuilder:default=3600
	// +optional
	MaxRangeSeconds int32 `json:"maxRangeSeconds,omitempty"`

	// requireNamespaceMatcher requires namespace=$namespace in every selector of the query, so
	// that it cannot read the series of other namespaces.
	// +optional
	RequireNamespaceMatcher bool `json:"requireNamespaceMatcher,omitempty"`

	// timeoutSeconds is the timeout of a query, 1 to 60.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=60
	// +kubebuilder:default=5
	// +optional
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`

	// maxSeries is how many series of a result are kept, 1 to 100000. Those of Deployments with
	// an AutoScaler are always kept. Only for series PerTarget. Default: 10000.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +optional
	MaxSeries int32 `json:"maxSeries,omitempty"`

	// maxResponseBytes is the maximum size of a response, 1024 to 67108864 bytes. Default: the
	// endpoint's maximum.
	// +kubebuilder:validation:Minimum=1024
	// +kubebuilder:validation:Maximum=67108864
	// +optional
	MaxResponseBytes int64 `json:"maxResponseBytes,omitempty"`

	// budget has no effect. An endpoint's maxConcurrentQueries limits the load on Prometheus.
	//
	// Deprecated: set maxConcurrentQueries in the operator's configuration instead.
	// +optional
	Budget int32 `json:"budget,omitempty"`
}

// Allows reports whether AutoScalers of a namespace may use the profile.
func (p *MetricProfile) Allows(namespace string) bool {
	allowed := p.Spec.AllowedNamespaces
	return slices.Contains(allowed, AllNamespaces) || slices.Contains(allowed, NamespaceName(namespace))
}
