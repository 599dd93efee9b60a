package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// This file keeps programs compiling that were written against earlier releases. The operator uses
// none of it.

// Bounds and formats of the first release.
//
// Deprecated: Read them from the CRDs in config/crd, which may accept more.
const (
	DecimalMaxLength        = 20
	DecimalPattern          = `^(0|[1-9][0-9]{0,11})(\.[0-9]{1,6})?m?$`
	DefaultMaxSeries        = 10000
	MaxMetrics              = 10
	MaxParameters           = 16
	MaxParameterValueLength = 253
	MaxParameterValues      = 64
	MaxPatternLength        = 256
	MaxPauseReasonLength    = 256
	MaxRangeSecondsCeiling  = 2592000
	MaxSchedules            = 20
	MaxScheduleStartLength  = 100
	MaxTimeZoneLength       = 64
	ShareMaxLength          = 8
	SharePattern            = `^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$`
)

// Reasons of ConditionScalingLimited.
//
// Deprecated: Use the Rule constants of package scaling.
const (
	ReasonAllMetricsInvalid    = "AllMetricsInvalid"
	ReasonAtMaxReplicas        = "AtMaxReplicas"
	ReasonAtMinReplicas        = "AtMinReplicas"
	ReasonFallbackFloor        = "FallbackFloor"
	ReasonFrozen               = "Frozen"
	ReasonScaleDownInterval    = "ScaleDownIntervalLimited"
	ReasonScaleDownStabilized  = "ScaleDownStabilized"
	ReasonScaleDownStepLimited = "ScaleDownStepLimited"
	ReasonScaleUpStabilized    = "ScaleUpStabilized"
	ReasonScaleUpStepLimited   = "ScaleUpStepLimited"
	ReasonSomeMetricsInvalid   = "SomeMetricsInvalid"
	ReasonWithinTolerance      = "WithinTolerance"
)

// Reasons of ConditionScalingLimited that only the first release reports. They keep their values, so
// that a switch over all reasons still compiles.
//
// Deprecated: Use scaling.RuleBelowMinReplicas, scaling.RuleAboveMaxReplicas and scaling.RuleScaleUpStepLimited.
const (
	ReasonBelowMinimum       = "BelowMinimum"
	ReasonOutOfBounds        = "OutOfBounds"
	ReasonScaleUpRateLimited = "ScaleUpRateLimited"
)

// ReasonTargetSuspended is the former name of ReasonTargetAtZero.
//
// Deprecated: Use ReasonTargetAtZero.
const ReasonTargetSuspended = ReasonTargetAtZero

// Seen is the former name of OwnerStored.
//
// Deprecated: Use OwnerStored.
func (b *ScaleBinding) Seen() bool { return b.OwnerStored() }

// DecisionMemory is the type of the first release's status.memory.
//
// Deprecated: The status no longer has this field. Use AutoScalerStatus.LastDecision.
type DecisionMemory struct {
	TargetUID         types.UID         `json:"targetUID"`
	ObservedTime      metav1.MicroTime  `json:"observedTime"`
	LastScaleDownTime *metav1.MicroTime `json:"lastScaleDownTime,omitempty"`
	StepUp            *StepMemory       `json:"stepUp,omitempty"`
	StepDown          *StepMemory       `json:"stepDown,omitempty"`
	RecentUps         []UpMemory        `json:"recentUps,omitempty"`
	AllInvalidSince   *metav1.MicroTime `json:"allInvalidSince,omitempty"`
	Windows           []WindowMemory    `json:"windows,omitempty"`
}

// StepMemory is the start of a step and the count that it started from.
//
// Deprecated: See DecisionMemory.
type StepMemory struct {
	Time metav1.MicroTime `json:"time"`
	Base int32            `json:"base"`
}

// UpMemory is a scale-up and the number of replicas that it added.
//
// Deprecated: See DecisionMemory.
type UpMemory struct {
	Time     metav1.MicroTime `json:"time"`
	Replicas int32            `json:"replicas"`
}

// WindowMemory holds the stabilization windows of one metric.
//
// Deprecated: See DecisionMemory.
type WindowMemory struct {
	Key       string            `json:"key"`
	Since     metav1.MicroTime  `json:"since"`
	Buckets   []BucketMemory    `json:"buckets,omitempty"`
	UpSince   *metav1.MicroTime `json:"upSince,omitempty"`
	UpBuckets []BucketMemory    `json:"upBuckets,omitempty"`
}

// BucketMemory is the extreme recommendation in one part of a window.
//
// Deprecated: See DecisionMemory.
type BucketMemory struct {
	Time     metav1.MicroTime `json:"time"`
	Replicas int32            `json:"replicas"`
}
