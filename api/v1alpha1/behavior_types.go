package v1alpha1

import "k8s.io/apimachinery/pkg/util/intstr"

// Behavior limits how fast the replica count changes. The defaults match a
// HorizontalPodAutoscaler's: scale up by 100% or 4 replicas every 15 seconds, whichever is more,
// and scale down without a limit after the stabilization window.
type Behavior struct {
	// scaleUpMaxStep limits how many replicas are added per poll interval. It is a number, for example
	// 4, or a percentage of the current count, for example "100%". If scaleUpRate is also set, the
	// larger limit applies.
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:Pattern=`^[1-9][0-9]{0,3}%$`
	// +kubebuilder:validation:XValidation:rule="type(self) != int || self >= 1 && self <= 100000",message="must be a number of replicas from 1 to 100000, or a percentage of them, as \"100%\""
	// +optional
	ScaleUpMaxStep *intstr.IntOrString `json:"scaleUpMaxStep,omitempty"`

	// scaleUpRate limits how many replicas are added in any period of the given length. If
	// scaleUpMaxStep is also set, the larger limit applies.
	// +optional
	ScaleUpRate *ScaleRate `json:"scaleUpRate,omitempty"`

	// scaleUpStabilizationSeconds is the length of the scale-up window, 0 to 3600. A scale-up uses the
	// lowest recommendation in the window, so a shorter peak adds no replicas. Defaults to the
	// platform's setting, or 0.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=3600
	// +optional
	ScaleUpStabilizationSeconds *int32 `json:"scaleUpStabilizationSeconds,omitempty"`

	// scaleDownMaxStep limits how many replicas are removed per poll interval. It is a number or a
	// percentage of the current count. Defaults to the platform's setting, or no limit.
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:Pattern=`^[1-9][0-9]{0,3}%$`
	// +kubebuilder:validation:XValidation:rule="type(self) != int || self >= 1 && self <= 100000",message="must be a number of replicas from 1 to 100000, or a percentage of them, as \"100%\""
	// +optional
	ScaleDownMaxStep *intstr.IntOrString `json:"scaleDownMaxStep,omitempty"`

	// scaleDownStabilizationSeconds is the length of the scale-down window, 0 to 86400. A scale-down
	// uses the highest recommendation in the window. Defaults to the platform's setting, or 300.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=86400
	// +optional
	ScaleDownStabilizationSeconds *int32 `json:"scaleDownStabilizationSeconds,omitempty"`

	// scaleDownMinIntervalSeconds is the minimum time between two scale-downs, 0 to 86400.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=86400
	// +optional
	ScaleDownMinIntervalSeconds *int32 `json:"scaleDownMinIntervalSeconds,omitempty"`

	// toleranceUp is the fraction by which the load may exceed the capacity of the current replicas
	// before replicas are added, 0 to 1. It is a decimal string, for example "0.1". The suffix m
	// divides by 1000, so "100m" is also 0.1. Defaults to the platform's setting, or 0.1.
	// +kubebuilder:validation:MaxLength=8
	// +kubebuilder:validation:Pattern=`^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$`
	// +kubebuilder:validation:XValidation:rule="self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')",message="must be a share from 0 to 1 with at most 6 digits after the point, as \"0.1\"; a trailing m divides by 1000, so \"100m\" is 0.1"
	// +optional
	ToleranceUp string `json:"toleranceUp,omitempty"`

	// toleranceDown is the fraction by which the load may fall below the capacity of the current
	// replicas before replicas are removed. It has the same format as toleranceUp. Defaults to the
	// platform's setting, or 0.1.
	// +kubebuilder:validation:MaxLength=8
	// +kubebuilder:validation:Pattern=`^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$`
	// +kubebuilder:validation:XValidation:rule="self.matches('^(0([.][0-9]{1,6})?|1([.]0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$')",message="must be a share from 0 to 1 with at most 6 digits after the point, as \"0.1\"; a trailing m divides by 1000, so \"100m\" is 0.1"
	// +optional
	ToleranceDown string `json:"toleranceDown,omitempty"`

	// scaleUp holds HPA-style policies for adding replicas. They override scaleUpMaxStep and
	// scaleUpRate.
	// +optional
	ScaleUp *ScalingRules `json:"scaleUp,omitempty"`

	// scaleDown holds HPA-style policies for removing replicas. They override scaleDownMaxStep.
	// +optional
	ScaleDown *ScalingRules `json:"scaleDown,omitempty"`
}

// ScalingRules limit scaling in one direction, as in an HPA. The stabilization window and the
// tolerance are set on the behavior itself.
type ScalingRules struct {
	// selectPolicy chooses among the policies. Max uses the one that allows the largest change, and Min
	// the one that allows the smallest. Disabled turns off scaling in this direction, except to bring
	// the count within minReplicas and maxReplicas. Defaults to Max.
	// +optional
	SelectPolicy PolicySelect `json:"selectPolicy,omitempty"`

	// policies lists the allowed changes, at most 16. If it is empty, the step fields or their defaults
	// apply.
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
	// type is Pods for a number of replicas, or Percent for a percentage of the count at the start of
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
	// maxReplicas limits how many replicas are added in one period. It is a number or a percentage of
	// the count at the start of the period.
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
	// floorReplicas is the count to which a lower replica count is raised. It cannot exceed
	// maxReplicas.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +required
	FloorReplicas int32 `json:"floorReplicas"`

	// afterSeconds is how long all metrics must have been unusable before the fallback applies, 15 to
	// 86400.
	// +kubebuilder:validation:Minimum=15
	// +kubebuilder:validation:Maximum=86400
	// +required
	AfterSeconds int32 `json:"afterSeconds"`
}

// ScheduleFreeze is the kind of change that a schedule prevents.
//
// +kubebuilder:validation:Enum=ScaleDown;All
type ScheduleFreeze string

// Freezes of a schedule.
const (
	// FreezeScaleDown prevents scale-downs, even if the count is above maxReplicas.
	FreezeScaleDown ScheduleFreeze = "ScaleDown"
	// FreezeAll prevents all changes.
	FreezeAll ScheduleFreeze = "All"
)

// Schedule changes minReplicas and maxReplicas, or freezes the replica count, for a recurring
// period or a single event. If several schedules are active, the highest minReplicas, the lowest
// maxReplicas and the strongest freeze apply. If the minimum is then above the maximum, the minimum
// wins.
//
// +kubebuilder:validation:XValidation:rule="has(self.minReplicas) || has(self.maxReplicas) || has(self.freeze)",message="set minReplicas, maxReplicas or freeze; without one of them the schedule changes nothing"
// +kubebuilder:validation:XValidation:rule="!has(self.minReplicas) || !has(self.maxReplicas) || self.maxReplicas >= self.minReplicas",message="the schedule's maxReplicas must be at least its minReplicas",fieldPath=".maxReplicas"
type Schedule struct {
	// name identifies the schedule. It must be unique within the AutoScaler.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +required
	Name string `json:"name"`

	// start is when the schedule becomes active, as five cron fields: minute, hour, day of the month,
	// month and day of the week. For example, "30 7 * * 1-5" is 7:30 on weekdays. For a single event,
	// it is a date and time such as "2027-11-26T08:00". It can have at most 100 characters.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=100
	// +required
	Start string `json:"start"`

	// durationSeconds is how long the schedule stays active, 60 to 604800 (7 days). When the clocks go back,
	// it lasts that much longer.
	// +kubebuilder:validation:Minimum=60
	// +kubebuilder:validation:Maximum=604800
	// +required
	DurationSeconds int32 `json:"durationSeconds"`

	// timeZone is the time zone of start, for example "Europe/Berlin". Defaults to UTC.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +optional
	TimeZone string `json:"timeZone,omitempty"`

	// minReplicas replaces spec.minReplicas if it is higher. If it is higher than spec.maxReplicas, it
	// raises the maximum too.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +optional
	MinReplicas *int32 `json:"minReplicas,omitempty"`

	// maxReplicas replaces spec.maxReplicas. It may be higher or lower.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +optional
	MaxReplicas *int32 `json:"maxReplicas,omitempty"`

	// freeze prevents changes to the replica count. ScaleDown prevents scale-downs, and All prevents
	// scaling in both directions.
	// +optional
	Freeze ScheduleFreeze `json:"freeze,omitempty"`
}
