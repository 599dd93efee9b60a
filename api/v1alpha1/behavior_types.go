package v1alpha1

import "k8s.io/apimachinery/pkg/util/intstr"

// Behavior limits how fast the replica count changes. The defaults are those of a
// HorizontalPodAutoscaler: up by the larger of 100 % and 4 replicas in 15 s, down without a
// limit after the stabilization window.
type Behavior struct {
	// scaleUpMaxStep is the most that is added per poll interval: a number of replicas, as 4,
	// or a percentage of the current count, as "100%". With scaleUpRate, the larger limit
	// applies.
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:Pattern=`^[1-9][0-9]{0,3}%$`
	// +kubebuilder:validation:XValidation:rule="type(self) != int || self >= 1 && self <= 100000",message="must be a number of replicas from 1 to 100000, or a percentage of them, as \"100%\""
	// +optional
	ScaleUpMaxStep *intstr.IntOrString `json:"scaleUpMaxStep,omitempty"`

	// scaleUpRate is the most that is added in any period of the given length. With
	// scaleUpMaxStep, the larger limit applies.
	// +optional
	ScaleUpRate *ScaleRate `json:"scaleUpRate,omitempty"`

	// scaleUpStabilizationSeconds is the length of the window whose lowest recommendation is
	// used for scaling up, 0 to 3600. A shorter peak adds no replicas. Default: the
	// platform's, or 0.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=3600
	// +optional
	ScaleUpStabilizationSeconds *int32 `json:"scaleUpStabilizationSeconds,omitempty"`

	// scaleDownMaxStep is the most that is removed per poll interval: a number of replicas, or
	// a percentage of the current count. Default: no limit.
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:Pattern=`^[1-9][0-9]{0,3}%$`
	// +kubebuilder:validation:XValidation:rule="type(self) != int || self >= 1 && self <= 100000",message="must be a number of replicas from 1 to 100000, or a percentage of them, as \"100%\""
	// +optional
	ScaleDownMaxStep *intstr.IntOrString `json:"scaleDownMaxStep,omitempty"`

	// scaleDownStabilizationSeconds is the length of the window whose highest recommendation
	// is used for scaling down, 0 to 86400. Default: the platform's, or 300.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=86400
	// +optional
	ScaleDownStabilizationSeconds *int32 `json:"scaleDownStabilizationSeconds,omitempty"`

	// scaleDownMinIntervalSeconds is the minimum time between two scale-downs, 0 to 86400.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=86400
	// +optional
	ScaleDownMinIntervalSeconds *int32 `json:"scaleDownMinIntervalSeconds,omitempty"`

	// toleranceUp is the share by which the load may exceed the capacity of the current
	// replicas before replicas are added, 0 to 1. A decimal string, as "0.1"; a trailing m
	// divides by 1000 ("100m" is 0.1). Default: the platform's, or 0.1.
	// +kubebuilder:validation:MaxLength=8
	// +kubebuilder:validation:Pattern=`^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$`
	// +kubebuilder:validation:XValidation:rule="self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')",message="must be a share from 0 to 1 with at most 6 digits after the point, as \"0.1\"; a trailing m divides by 1000, so \"100m\" is 0.1"
	// +optional
	ToleranceUp string `json:"toleranceUp,omitempty"`

	// toleranceDown is the share by which the load may be below the capacity of the current
	// replicas before replicas are removed. It has the format of toleranceUp.
	// +kubebuilder:validation:MaxLength=8
	// +kubebuilder:validation:Pattern=`^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$`
	// +kubebuilder:validation:XValidation:rule="self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')",message="must be a share from 0 to 1 with at most 6 digits after the point, as \"0.1\"; a trailing m divides by 1000, so \"100m\" is 0.1"
	// +optional
	ToleranceDown string `json:"toleranceDown,omitempty"`

	// scaleUp has the policies of an HPA for adding replicas. They override scaleUpMaxStep and
	// scaleUpRate.
	// +optional
	ScaleUp *ScalingRules `json:"scaleUp,omitempty"`

	// scaleDown has the policies of an HPA for removing replicas. They override scaleDownMaxStep.
	// +optional
	ScaleDown *ScalingRules `json:"scaleDown,omitempty"`
}

// ScalingRules limit the changes in one direction, as in an HPA. The stabilization window and
// the tolerance are fields of the behavior itself.
type ScalingRules struct {
	// selectPolicy is Max to use the policy that allows the largest change, Min for the smallest,
	// or Disabled to make no change in this direction. Default: Max.
	// +optional
	SelectPolicy PolicySelect `json:"selectPolicy,omitempty"`

	// policies are the allowed changes, at most 16. Without them, the step fields or their
	// defaults apply.
	// +kubebuilder:validation:MaxItems=16
	// +listType=atomic
	// +optional
	Policies []ScalingPolicy `json:"policies,omitempty"`
}

// PolicySelect chooses among the policies of a direction.
//
// +kubebuilder:validation:Enum=Max;Min;Disabled
type PolicySelect string

// Choices among policies.
const (
	SelectMax      PolicySelect = "Max"
	SelectMin      PolicySelect = "Min"
	SelectDisabled PolicySelect = "Disabled"
)

// ScalingPolicyType is the unit of a policy's value.
//
// +kubebuilder:validation:Enum=Pods;Percent
type ScalingPolicyType string

// Units of a policy.
const (
	PolicyPods    ScalingPolicyType = "Pods"
	PolicyPercent ScalingPolicyType = "Percent"
)

// ScalingPolicy is a change that is allowed within any period of the given length.
type ScalingPolicy struct {
	// type is Pods for a number of replicas, or Percent for a share of the count at the start of
	// the period.
	// +required
	Type ScalingPolicyType `json:"type"`

	// value is the size of the change, 1 to 100000.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +required
	Value int32 `json:"value"`

	// periodSeconds is the length of the period, 1 to 3600.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3600
	// +required
	PeriodSeconds int32 `json:"periodSeconds"`
}

// ScaleRate limits how many replicas are added over time.
type ScaleRate struct {
	// maxReplicas is the most that is added in a period: a number of replicas, or a
	// percentage of the count at its start.
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:Pattern=`^[1-9][0-9]{0,3}%$`
	// +kubebuilder:validation:XValidation:rule="type(self) != int || self >= 1 && self <= 100000",message="must be a number of replicas from 1 to 100000, or a percentage of them, as \"100%\""
	// +required
	MaxReplicas intstr.IntOrString `json:"maxReplicas"`

	// periodSeconds is the length of the period, 1 to 3600.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3600
	// +required
	PeriodSeconds int32 `json:"periodSeconds"`
}

// Fallback applies if no metric has been usable for a long time.
type Fallback struct {
	// floorReplicas is the new replica count if the current one is lower. At most maxReplicas.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +required
	FloorReplicas int32 `json:"floorReplicas"`

	// afterSeconds is how long no metric must have been usable, 15 to 86400.
	// +kubebuilder:validation:Minimum=15
	// +kubebuilder:validation:Maximum=86400
	// +required
	AfterSeconds int32 `json:"afterSeconds"`
}

// ScheduleFreeze is what a schedule forbids.
//
// +kubebuilder:validation:Enum=ScaleDown;All
type ScheduleFreeze string

// Freezes of a schedule.
const (
	// FreezeScaleDown forbids to remove replicas, even above maxReplicas.
	FreezeScaleDown ScheduleFreeze = "ScaleDown"
	// FreezeAll forbids every change.
	FreezeAll ScheduleFreeze = "All"
)

// Schedule changes minReplicas and maxReplicas, or freezes the replica count, for some time
// after each start. If several are in force, the highest minReplicas, the lowest maxReplicas and
// the strongest freeze apply. A minReplicas above maxReplicas raises that.
//
// +kubebuilder:validation:XValidation:rule="has(self.minReplicas) || has(self.maxReplicas) || has(self.freeze)",message="set minReplicas, maxReplicas or freeze; without one of them the schedule changes nothing"
// +kubebuilder:validation:XValidation:rule="!has(self.minReplicas) || !has(self.maxReplicas) || self.maxReplicas >= self.minReplicas",message="the schedule's maxReplicas must be at least its minReplicas",fieldPath=".maxReplicas"
type Schedule struct {
	// name of the schedule, unique in this AutoScaler.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +required
	Name string `json:"name"`

	// start is when it comes into force, as five cron fields: minute, hour, day of the month,
	// month and day of the week. "30 7 * * 1-5" is 7:30 on weekdays. At most 100 characters.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=100
	// +required
	Start string `json:"start"`

	// durationSeconds is how long it stays in force, 60 to 604800 (7 days).
	// +kubebuilder:validation:Minimum=60
	// +kubebuilder:validation:Maximum=604800
	// +required
	DurationSeconds int32 `json:"durationSeconds"`

	// timeZone of start, as "Europe/Berlin". Default: UTC.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +optional
	TimeZone string `json:"timeZone,omitempty"`

	// minReplicas applies if it is higher than spec.minReplicas. If it is higher than
	// spec.maxReplicas, it raises that too.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +optional
	MinReplicas *int32 `json:"minReplicas,omitempty"`

	// maxReplicas replaces spec.maxReplicas, and may be higher.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +optional
	MaxReplicas *int32 `json:"maxReplicas,omitempty"`

	// freeze forbids changes of the replica count. ScaleDown: no replicas are removed. All:
	// the count stays.
	// +optional
	Freeze ScheduleFreeze `json:"freeze,omitempty"`
}
