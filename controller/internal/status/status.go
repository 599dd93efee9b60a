package status

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/stored"
	"example.com/platform/autoscale-operator/spec"
)

// maxMessage bounds a condition's message well below what the API server accepts, so that a
// hostile value cannot make the status unwritable.
const maxMessage = 4096

// Status derives the status from what the evaluation found.
func (o *Outcome) Status() *v1alpha1.AutoScalerStatus {
	s := o.AutoScaler.Status.DeepCopy()
	s.ObservedGeneration = o.AutoScaler.Generation
	switch {
	case o.Target.Missing != "":
		*s = v1alpha1.AutoScalerStatus{ObservedGeneration: s.ObservedGeneration, Conditions: s.Conditions}
		s.DesiredReplicas = o.History.ToRestore // for the next workload of this name
	case o.SpecError != nil:
		clearDecision(s)
	case o.Target.UID != "":
		o.describeTarget(s)
	}
	if o.Trace != nil {
		s.RecommendedReplicas, s.DesiredReplicas, s.LastDecision = o.Recommendation(), new(o.Decision.Desired), o.Trace
		s.Load, s.CompensatedFrom = spec.Load(o.Trace), o.Memory.CompensatedFrom
		s.Shadow, s.ScaleDownPendingSince = o.describeShadow(), o.pendingSince()
		s.Busy = spec.BusyStatus(o.Decision.Busy, o.Memory.BusyWait)
	}
	s.Forecast = cmp.Or(o.Forecast.Status, s.Forecast)
	if o.AutoScaler.ForecastMode() == v1alpha1.ForecastOff {
		s.Forecast = nil
	}
	for _, c := range o.conditions() {
		switch {
		case c.Type == v1alpha1.ConditionBound && o.failedAtZero():
		case c.Status == absent.Status:
			s.Conditions = slices.DeleteFunc(s.Conditions, func(was metav1.Condition) bool { return was.Type == c.Type })
		default:
			c.Message, c.ObservedGeneration, c.LastTransitionTime = condition.Shorten(c.Message, maxMessage), o.AutoScaler.Generation, metav1.NewTime(o.Now)
			meta.SetStatusCondition(&s.Conditions, c)
		}
	}
	return s
}

// clearDecision removes a decision that no later one is going to replace.
func clearDecision(s *v1alpha1.AutoScalerStatus) {
	s.RecommendedReplicas, s.DesiredReplicas, s.LastDecision, s.Load, s.ScaleDownPendingSince = nil, nil, nil, "", nil
	s.Busy, s.CompensatedFrom = nil, 0
}

func (o *Outcome) describeTarget(s *v1alpha1.AutoScalerStatus) {
	if s.TargetUID != o.Target.UID { // another workload of the same name
		s.TargetUID, s.AppliedReplicas, s.LastSuccessfulScaleTime, s.LastScaleUp = o.Target.UID, nil, nil, nil
	}
	s.ReadyReplicas = new(o.Target.Ready)
	if !o.failedAtZero() {
		s.TargetReplicas, s.Idle = new(o.Target.Replicas), o.IdleAfter(o.Write)
		if o.Stopped() {
			clearDecision(s)
		}
	}
	s.Contention = o.History.Contention.DeepCopy()
	describeWrites(s, &o.History)
	if write := o.History.Unreported; write != nil && write.To > write.From && s.LastSuccessfulScaleTime != nil {
		s.LastScaleUp = &v1alpha1.ScaleUp{From: write.From, To: write.To, Time: *s.LastSuccessfulScaleTime}
	}
	if o.Write.Succeeded() {
		s.TargetReplicas = s.AppliedReplicas
	}
}

// describeWrites puts the last write into the status.
func describeWrites(status *v1alpha1.AutoScalerStatus, h *count.History) {
	if h.Applied == nil || h.Applied.Target != status.TargetUID {
		return
	}
	status.AppliedReplicas, status.LastSuccessfulScaleTime = new(h.Applied.Replicas), stored.Time(h.Applied.At)
	if !h.LastDown.IsZero() {
		status.LastScaleDownTime = stored.Time(h.LastDown)
	}
}

// describeShadow returns the count of a dry run for the status.
func (o *Outcome) describeShadow() *v1alpha1.Shadow {
	shadow := o.History.Shadow
	if shadow == nil {
		return nil
	}
	return &v1alpha1.Shadow{
		TargetUID: shadow.Target, Replicas: shadow.Replicas, Divergence: shadow.Replicas - o.Target.Replicas,
		Time: *stored.Time(shadow.At),
	}
}

// pendingSince is what the next process needs to know of a pending scale-down: nothing, once
// this one has observed whole windows.
func (o *Outcome) pendingSince() *metav1.Time {
	since := o.Memory.PendingSince
	if complete := o.WindowsComplete; since.IsZero() || !o.InCharge() || !complete.IsZero() && !o.Now.Before(complete) {
		return nil
	}
	return stored.Time(since)
}
