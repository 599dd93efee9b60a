package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// AutoScalerStatus is the observed state and the last decision.
type AutoScalerStatus struct {
	// observedGeneration is the most recent generation of the spec that the operator has evaluated.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// targetUID is the UID of the workload.
	// +optional
	TargetUID types.UID `json:"targetUID,omitempty"`
	// targetReplicas is the workload's replica count as of the last evaluation that changed this status.
	// +optional
	TargetReplicas *int32 `json:"targetReplicas,omitempty"`
	// readyReplicas is the number of the workload's pods that are ready.
	// +optional
	ReadyReplicas *int32 `json:"readyReplicas,omitempty"`
	// idle means that the workload has no replicas because there is no work, and is woken when there is.
	// It is not set for a workload that someone stopped by scaling it to 0.
	// +optional
	Idle bool `json:"idle,omitempty"`
	// load is each metric's value and target at the last decision, for example "57%/60%". While
	// the replica count stays the same, a large change shows within a minute, and a small one can take several.
	// +optional
	Load string `json:"load,omitempty"`
	// recommendedReplicas is the number of replicas that the metrics call for, before any limit is
	// applied. It can exceed maxReplicas.
	// +optional
	RecommendedReplicas *int32 `json:"recommendedReplicas,omitempty"`
	// desiredReplicas is the recommendation after bounds and stabilization. The replica count moves
	// toward it in steps. While the workload is missing, it is the count that the workload gets
	// when it is recreated.
	// +optional
	DesiredReplicas *int32 `json:"desiredReplicas,omitempty"`
	// appliedReplicas is the last replica count that this AutoScaler set.
	// +optional
	AppliedReplicas *int32 `json:"appliedReplicas,omitempty"`
	// lastSuccessfulScaleTime is when appliedReplicas was set.
	// +optional
	LastSuccessfulScaleTime *metav1.Time `json:"lastSuccessfulScaleTime,omitempty"`
	// lastScaleUp is the last write with which this AutoScaler added replicas. kubectl autoscaler explain
	// shows how long their pods took to become ready.
	// +optional
	LastScaleUp *ScaleUp `json:"lastScaleUp,omitempty"`
	// compensatedFrom is the replica count before the operator raised it to make up for a failing rollout. If the
	// added pods find no room, the count can return to it without a scale-down window.
	// +optional
	CompensatedFrom int32 `json:"compensatedFrom,omitempty"`
	// lastScaleDownTime is when this AutoScaler last removed replicas.
	// +optional
	LastScaleDownTime *metav1.Time `json:"lastScaleDownTime,omitempty"`
	// scaleDownPendingSince is when the demand fell below the replica count. It is recorded until the
	// operator has run for a whole scale-down window, so that an operator that restarts often can still
	// scale down.
	// +optional
	ScaleDownPendingSince *metav1.Time `json:"scaleDownPendingSince,omitempty"`
	// lastDecision shows the replica count after each stage of the last decision, and the rule that
	// limited the result.
	// +optional
	LastDecision *DecisionTrace `json:"lastDecision,omitempty"`
	// contention describes the last time that another writer changed the replica count. The operator
	// reverts such a change and reports it here for 15 minutes.
	// +optional
	Contention *Contention `json:"contention,omitempty"`
	// shadow is the simulated replica count of a dry run.
	// +optional
	Shadow *Shadow `json:"shadow,omitempty"`
	// forecast describes the expected load. It is set only if spec.forecast is enabled.
	// +optional
	Forecast *ForecastStatus `json:"forecast,omitempty"`
	// busy describes the busy pods, and the scale-down that waits for them. It is set only if a metric has a
	// busyThreshold. While the replica count stays the same, it can be up to 5 minutes old.
	// +optional
	Busy *BusyStatus `json:"busy,omitempty"`
	// conditions describe the state of the AutoScaler. Ready, Bound, TargetAvailable, MetricsAvailable,
	// AbleToScale and ScalingLimited are always present. ScalingEffective is present with a per-pod
	// metric, an average or missing pods, and ForecastUseful with a forecast. See docs/conditions.md for their
	// reasons.
	// +listType=map
	// +listMapKey=type
	// +optional
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// BusyStatus describes the pods that a scale-down spares.
type BusyStatus struct {
	// count is the number of busy pods.
	Count int32 `json:"count"`
	// unmeasured is how many of them count as busy only because they have no fresh sample.
	// +optional
	Unmeasured int32 `json:"unmeasured,omitempty"`
	// names are the names of the first ten busy pods.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	// +optional
	Names []string `json:"names,omitempty"`
	// waitingSince is when the scale-down began to wait. The wait starts again whenever pods are removed
	// before the deadline.
	// +optional
	WaitingSince *metav1.Time `json:"waitingSince,omitempty"`
	// aboveMaxSince is when busy pods began to keep the count above maxReplicas. Removing pods does not restart
	// this wait, but a pause does.
	// +optional
	AboveMaxSince *metav1.Time `json:"aboveMaxSince,omitempty"`
	// deadline is when busy pods are removed at the latest. It is set while they hold up a scale-down,
	// unless that is only because pods cannot be marked.
	// +optional
	Deadline *metav1.Time `json:"deadline,omitempty"`
	// expiredDownTo is the count that was desired when the deadline passed. The steps down to it do not wait again.
	// +optional
	ExpiredDownTo *int32 `json:"expiredDownTo,omitempty"`
	// orderBrokenTime is when a scale-down removed a busy pod that it should have spared. For maxBusyWaitSeconds
	// after that, the workload shrinks only while no pod is busy.
	// +optional
	OrderBrokenTime *metav1.Time `json:"orderBrokenTime,omitempty"`
}

// ScaleUp is a write that added replicas.
type ScaleUp struct {
	// from is the count before the write.
	From int32 `json:"from"`
	// to is the count after the write.
	To int32 `json:"to"`
	// time is when the write was made.
	Time metav1.Time `json:"time"`
}

// Contention describes a change that another writer made to a held replica count.
type Contention struct {
	// manager is the field manager of the other writer, if known.
	// +kubebuilder:validation:MaxLength=1024
	Manager string `json:"manager"`
	// from is the count before the change.
	From int32 `json:"from"`
	// to is the count after the change.
	To int32 `json:"to"`
	// changes is the number of consecutive changes, each made within 15 seconds after the previous one
	// was reverted.
	Changes int32 `json:"changes"`
	// time is when the last change was made.
	Time metav1.Time `json:"time"`
	// retryTime is when the operator restores a lowered count: immediately, or up to 15 seconds later if the
	// other writer keeps repeating the change. A higher count can stay for one scale-down window.
	RetryTime metav1.Time `json:"retryTime"`
}

// Shadow is the simulated replica count of a dry run.
type Shadow struct {
	// targetUID is the UID of the workload.
	TargetUID types.UID `json:"targetUID"`
	// replicas is the replica count that the workload would have.
	Replicas int32 `json:"replicas"`
	// divergence is replicas minus targetReplicas.
	Divergence int32 `json:"divergence"`
	// time is when replicas last changed.
	Time metav1.Time `json:"time"`
}

// DecisionTrace explains one decision.
type DecisionTrace struct {
	// time is when the decision was made.
	Time metav1.Time `json:"time"`
	// current is spec.replicas before the decision, or the simulated count of a dry run.
	Current int32 `json:"current"`
	// minReplicas is the effective minimum, taking schedules into account.
	// +optional
	MinReplicas int32 `json:"minReplicas"`
	// maxReplicas is the effective maximum, taking schedules into account.
	// +optional
	MaxReplicas int32 `json:"maxReplicas"`
	// schedules are the names of the active schedules, in the order of the spec.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +optional
	Schedules []string `json:"schedules,omitempty"`
	// freeze is the active freeze: ScaleDown, All or empty.
	// +optional
	Freeze string `json:"freeze,omitempty"`
	// result is the replica count that was decided.
	Result int32 `json:"result"`
	// rule is the rule that limited the result. It is empty if the result equals the recommendation.
	// +optional
	Rule string `json:"rule,omitempty"`
	// metrics has one entry for each metric, in the order of the spec.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Metrics []MetricTrace `json:"metrics,omitempty"`
}

// MetricTrace shows the replica count that one metric calls for after each stage.
type MetricTrace struct {
	// name is the name of the metric.
	Name string `json:"name"`
	// validity is the validity of the metric's sample: Valid, ScaleUpOnly or Invalid.
	Validity string `json:"validity"`
	// reason explains a validity other than Valid.
	// +optional
	Reason string `json:"reason,omitempty"`
	// failing is the reason why the metric's latest queries have failed, while its last valid sample still counts.
	// +optional
	Failing string `json:"failing,omitempty"`
	// value is the load per replica, for example "57%" or "120m". It is empty if the sample is invalid.
	// +optional
	Value string `json:"value,omitempty"`
	// target is the load per replica that value is compared with.
	// +optional
	Target string `json:"target,omitempty"`
	// sampleTime is when the sample arrived.
	// +optional
	SampleTime *metav1.Time `json:"sampleTime,omitempty"`
	// pods reports which pods were measured. It is set only for a per-pod metric.
	// +optional
	Pods *PodsTrace `json:"pods,omitempty"`
	// raw is the number of replicas that the sample calls for.
	Raw int32 `json:"raw"`
	// tolerated is the current replica count if the demand is within the tolerance, and raw otherwise.
	// +optional
	Tolerated int32 `json:"tolerated"`
	// bounded is the tolerated count, limited to the range from minReplicas to maxReplicas.
	Bounded int32 `json:"bounded"`
	// stabilized is the bounded count after the stabilization windows are applied.
	Stabilized int32 `json:"stabilized"`
	// limited is the stabilized count after the step limits and the minimum interval are applied.
	Limited int32 `json:"limited"`
	// forecast is the floor that the forecast sets. The other values do not include the forecast.
	// +optional
	Forecast int32 `json:"forecast,omitempty"`
	// rule is the last rule that changed the count.
	// +optional
	Rule string `json:"rule,omitempty"`
}

// PodsTrace reports which pods a metric was measured on.
type PodsTrace struct {
	// measured is the number of pods whose usage was counted.
	Measured int32 `json:"measured"`
	// skipped lists the other pods, grouped by reason.
	// +listType=atomic
	// +optional
	Skipped []SkippedPods `json:"skipped,omitempty"`
}

// SkippedPods is a group of pods whose usage was not counted, all for the same reason.
type SkippedPods struct {
	// reason is Terminating, Pending, NeverReady, NoContainer, NoRequest, NoSample, StaleSample or WarmingUp.
	Reason string `json:"reason"`
	// count is the number of pods in the group.
	Count int32 `json:"count"`
	// names are the names of the first three pods.
	// +listType=atomic
	// +optional
	Names []string `json:"names,omitempty"`
}
