package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// AutoScalerStatus is the observed state and the last decision.
type AutoScalerStatus struct {
	// observedGeneration is the generation of the spec that was evaluated last.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// targetUID is the UID of the Deployment.
	// +optional
	TargetUID types.UID `json:"targetUID,omitempty"`
	// targetReplicas is the Deployment's spec.replicas after the last evaluation
	// that changed this status.
	// +optional
	TargetReplicas *int32 `json:"targetReplicas,omitempty"`
	// readyReplicas is the Deployment's status.readyReplicas.
	// +optional
	ReadyReplicas *int32 `json:"readyReplicas,omitempty"`
	// load is each metric's value and target at the last decision, for example "57%/60%". While
	// the replica count stays the same, it is updated at most every 5 minutes.
	// +optional
	Load string `json:"load,omitempty"`
	// recommendedReplicas is what the metrics demand, without any limit. It can be above
	// maxReplicas.
	// +optional
	RecommendedReplicas *int32 `json:"recommendedReplicas,omitempty"`
	// desiredReplicas is the demand after bounds and stabilization, which is reached in steps.
	// Without a Deployment it is the count that the next one gets.
	// +optional
	DesiredReplicas *int32 `json:"desiredReplicas,omitempty"`
	// appliedReplicas is the last count that this AutoScaler set.
	// +optional
	AppliedReplicas *int32 `json:"appliedReplicas,omitempty"`
	// lastSuccessfulScaleTime is when appliedReplicas was set.
	// +optional
	LastSuccessfulScaleTime *metav1.Time `json:"lastSuccessfulScaleTime,omitempty"`
	// lastScaleDownTime is when this AutoScaler last removed replicas.
	// +optional
	LastScaleDownTime *metav1.Time `json:"lastScaleDownTime,omitempty"`
	// scaleDownPendingSince is since when fewer replicas are needed, while the operator has not
	// run for a whole scale-down window. So an operator that restarts often still scales down.
	// +optional
	ScaleDownPendingSince *metav1.Time `json:"scaleDownPendingSince,omitempty"`
	// lastDecision has the value after each stage, and the rule that limited it.
	// +optional
	LastDecision *DecisionTrace `json:"lastDecision,omitempty"`
	// contention is the last change of the replica count by another writer. It was undone, and
	// is shown for 15 minutes.
	// +optional
	Contention *Contention `json:"contention,omitempty"`
	// shadow is the simulated replica count of a dry run.
	// +optional
	Shadow *Shadow `json:"shadow,omitempty"`
	// forecast is the expected load, with spec.forecast.
	// +optional
	Forecast *ForecastStatus `json:"forecast,omitempty"`
	// conditions are Ready, Bound, TargetAvailable, MetricsAvailable, AbleToScale and
	// ScalingLimited; ScalingEffective with a metric of pods or an average; and ForecastUseful
	// with a forecast. docs/conditions.md explains their reasons.
	// +listType=map
	// +listMapKey=type
	// +optional
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// Contention is a change of a held replica count by another writer.
type Contention struct {
	// manager is the field manager of the other writer, if known.
	// +kubebuilder:validation:MaxLength=1024
	Manager string `json:"manager"`
	// from is the count before the change.
	From int32 `json:"from"`
	// to is the count after the change.
	To int32 `json:"to"`
	// changes is the number of changes in a row, each within 15 s after the last one was
	// undone.
	Changes int32 `json:"changes"`
	// time of the last change.
	Time metav1.Time `json:"time"`
	// retryTime is when the operator undoes the change: at once, or up to 15 seconds later if the
	// other writer repeats it.
	RetryTime metav1.Time `json:"retryTime"`
}

// Shadow is the simulated replica count of a dry run.
type Shadow struct {
	// targetUID is the UID of the Deployment.
	TargetUID types.UID `json:"targetUID"`
	// replicas that the Deployment would have.
	Replicas int32 `json:"replicas"`
	// divergence is replicas minus targetReplicas.
	Divergence int32 `json:"divergence"`
	// time of the last change of replicas.
	Time metav1.Time `json:"time"`
}

// DecisionTrace explains one decision.
type DecisionTrace struct {
	// time of the decision.
	Time metav1.Time `json:"time"`
	// current is spec.replicas before the decision, or the simulated count of a dry run.
	Current int32 `json:"current"`
	// minReplicas in force, schedules included.
	// +optional
	MinReplicas int32 `json:"minReplicas"`
	// maxReplicas in force, schedules included.
	// +optional
	MaxReplicas int32 `json:"maxReplicas"`
	// schedules in force, by name, in the order of the spec.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +optional
	Schedules []string `json:"schedules,omitempty"`
	// freeze in force: ScaleDown, All or empty.
	// +optional
	Freeze string `json:"freeze,omitempty"`
	// result is the decided count.
	Result int32 `json:"result"`
	// rule because of which the result is not the recommendation, if any.
	// +optional
	Rule string `json:"rule,omitempty"`
	// metrics in the order of the spec.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Metrics []MetricTrace `json:"metrics,omitempty"`
}

// MetricTrace has the value of a metric after each stage.
type MetricTrace struct {
	// name of the metric.
	Name string `json:"name"`
	// validity of its sample: Valid, ScaleUpOnly or Invalid.
	Validity string `json:"validity"`
	// reason for a validity other than Valid.
	// +optional
	Reason string `json:"reason,omitempty"`
	// value is the load per replica, for example "57%" or "120m". It is empty if the sample is invalid.
	// +optional
	Value string `json:"value,omitempty"`
	// target is what value is compared with.
	// +optional
	Target string `json:"target,omitempty"`
	// sampleTime is when the sample arrived.
	// +optional
	SampleTime *metav1.Time `json:"sampleTime,omitempty"`
	// pods tells which pods were measured, for a metric that has a value per pod.
	// +optional
	Pods *PodsTrace `json:"pods,omitempty"`
	// raw is the number of replicas that the sample needs.
	Raw int32 `json:"raw"`
	// tolerated is raw, or current if that is within the tolerance.
	// +optional
	Tolerated int32 `json:"tolerated"`
	// bounded is tolerated, limited to minReplicas and maxReplicas.
	Bounded int32 `json:"bounded"`
	// stabilized is bounded after the stabilization windows.
	Stabilized int32 `json:"stabilized"`
	// limited is stabilized after the steps and the minimum interval.
	Limited int32 `json:"limited"`
	// forecast is the floor that a forecast sets. The other values are as without it.
	// +optional
	Forecast int32 `json:"forecast,omitempty"`
	// rule that changed the value last.
	// +optional
	Rule string `json:"rule,omitempty"`
}

// PodsTrace tells which pods a metric was measured on.
type PodsTrace struct {
	// measured is the number of pods whose usage counted.
	Measured int32 `json:"measured"`
	// skipped are the other pods, by reason.
	// +listType=atomic
	// +optional
	Skipped []SkippedPods `json:"skipped,omitempty"`
}

// SkippedPods are pods whose usage did not count for the same reason.
type SkippedPods struct {
	// reason is Terminating, Pending, NeverReady, NoContainer, NoRequest, NoSample, StaleSample or WarmingUp.
	Reason string `json:"reason"`
	// count is the number of these pods.
	Count int32 `json:"count"`
	// names are those of the first three.
	// +listType=atomic
	// +optional
	Names []string `json:"names,omitempty"`
}
