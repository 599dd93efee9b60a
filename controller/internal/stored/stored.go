// Package stored reads what earlier evaluations left in the status and in the ScaleBinding.
//
// No other package restores state from the reason of a condition. Every release stores these reasons,
// so they are a format: TestRoundTrip in package status checks that what is written is read back.
//
// The policy's timers are read by spec.Memory instead, because kubectl autoscaler explain needs them too.
package stored

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/condition"
)

// Record is what an AutoScaler's status and its ScaleBinding say about the time before this evaluation.
type Record struct {
	// TargetUID is the workload that the status is about. Replicas is its count, or nil if it was missing.
	TargetUID types.UID
	Replicas  *int32
	// Desired is the count for the next workload of that name, while there is none.
	Desired *int32
	// Idle means that a count of 0 was the AutoScaler's own, and Stopped that it was somebody else's.
	Idle, Stopped bool
	// Bound means that the AutoScaler owned the count, and InCharge that it was also allowed to write it.
	Bound, InCharge bool
	// Yielded means that another replica manager had the count.
	Yielded bool
	// MayHaveBeenInactive means that the AutoScaler may have been paused or invalid since its last evaluation,
	// so that others were free to change the count.
	MayHaveBeenInactive bool
	// InTimedPause means that it has a pause with an end, and has decided nothing since that end.
	InTimedPause bool
	// Decided means that the status has a decision for the present spec.
	Decided bool
	// SparedBusyPods means that the last decision had a busy threshold, so pods may carry marks.
	SparedBusyPods bool
	// LackOfPods is the condition with which needed pods were reported as missing, or nil.
	LackOfPods *metav1.Condition
	// LastActive is the newest time in the status.
	LastActive, LastScaleDown time.Time

	Contention *v1alpha1.Contention
	Shadow     *v1alpha1.Shadow
	Forecast   *v1alpha1.ForecastStatus

	Binding Binding
}

// Binding is the ScaleBinding's part of a Record.
type Binding struct {
	binding.ZeroFlags
	// Confirmed is the workload for which the claim is confirmed, or empty.
	Confirmed types.UID
	// Guarded is the workload that the owner last saw running or idle, or empty.
	Guarded types.UID
	// Pending means that the owner has not taken over any workload yet.
	Pending bool
}

// Read interprets what is stored. Either object may be nil. The record shares memory with them.
func Read(a *v1alpha1.AutoScaler, b *v1alpha1.ScaleBinding, now time.Time) Record {
	var r Record
	if a != nil {
		r = readStatus(a)
	}
	if b == nil {
		return r
	}
	r.Binding = Binding{ZeroFlags: binding.ZeroFlagsOf(b, now), Pending: b.Spec.TargetUID == ""}
	if b.Confirmed(b.Spec.TargetUID) {
		r.Binding.Confirmed = b.Spec.TargetUID
	}
	if b.Closed() {
		r.Binding.Guarded = b.Spec.TargetUID
	}
	return r
}

func readStatus(a *v1alpha1.AutoScaler) Record {
	s := &a.Status
	bound, able := condition.Find(s, v1alpha1.ConditionBound), condition.Find(s, v1alpha1.ConditionAbleToScale)
	effective := condition.Find(s, v1alpha1.ConditionScalingEffective)
	r := Record{
		TargetUID: s.TargetUID, Replicas: s.TargetReplicas, Desired: s.DesiredReplicas, Idle: s.Idle,
		Contention: s.Contention, Shadow: s.Shadow, Forecast: s.Forecast,

		Stopped:             condition.Find(s, v1alpha1.ConditionTargetAvailable).Reason == v1alpha1.ReasonTargetAtZero,
		Bound:               bound.Status == metav1.ConditionTrue,
		Yielded:             bound.Reason == v1alpha1.ReasonConflictingHPA || bound.Reason == v1alpha1.ReasonConflictingManager,
		MayHaveBeenInactive: mayHaveBeenInactive(a),
		InTimedPause:        inTimedPause(a),
		Decided:             s.LastDecision != nil && s.ObservedGeneration == a.Generation,
		SparedBusyPods:      s.Busy != nil,
		LastActive:          lastActive(s),
		LastScaleDown:       ptr.Deref(s.LastScaleDownTime, metav1.Time{}).Time,
	}
	if condition.LacksPods(effective) {
		r.LackOfPods = new(condition.False(effective.Reason, effective.Message))
	}
	r.InCharge = r.Bound && able.Type != "" && able.Reason != v1alpha1.ReasonPaused && able.Reason != v1alpha1.ReasonTargetAtZero
	return r
}

func mayHaveBeenInactive(a *v1alpha1.AutoScaler) bool {
	unseenEdits := a.Generation - a.Status.ObservedGeneration
	wasInvalid := condition.Find(&a.Status, v1alpha1.ConditionReady).Reason == v1alpha1.ReasonInvalidSpec
	return unseenEdits > 1 || wasInvalid || a.Spec.Paused && unseenEdits != 0
}

// inTimedPause reports whether an AutoScaler has a pause with an end, and has decided nothing since that end.
func inTimedPause(a *v1alpha1.AutoScaler) bool {
	last := a.Status.LastDecision
	return a.Spec.Paused && a.Spec.PausedUntil != nil && (last == nil || last.Time.Before(a.Spec.PausedUntil))
}

func lastActive(s *v1alpha1.AutoScalerStatus) time.Time {
	var last time.Time
	if s.LastDecision != nil {
		last = s.LastDecision.Time.Time
	}
	for i := range s.Conditions {
		if changed := s.Conditions[i].LastTransitionTime.Time; changed.After(last) {
			last = changed
		}
	}
	return last
}

// Time is a time as the API server stores it.
func Time(t time.Time) *metav1.Time { return new(metav1.NewTime(t.Truncate(time.Second))) }
