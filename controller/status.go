package controller

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apiequality "k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// maxMessage bounds a condition's message well below what the API server accepts, so that a
// hostile value cannot make the status unwritable.
const maxMessage = 4096

// status derives the status from what the evaluation found.
func (e *evaluation) status() *v1alpha1.AutoScalerStatus {
	s := e.autoScaler.Status.DeepCopy()
	s.ObservedGeneration = e.autoScaler.Generation
	switch {
	case e.target.missing != "":
		*s = v1alpha1.AutoScalerStatus{ObservedGeneration: s.ObservedGeneration, Conditions: s.Conditions}
		if replicas, known := e.state.held.toRestore(); known { // for the next workload of this name
			s.DesiredReplicas = &replicas
		}
	case e.specError != nil:
		clearDecision(s)
	case e.target.uid != "":
		e.describeTarget(s)
	}
	if e.trace != nil {
		s.RecommendedReplicas, s.DesiredReplicas, s.LastDecision = nil, new(e.decision.Desired), e.trace
		if e.decision.Usable() {
			s.RecommendedReplicas = new(e.decision.Recommended)
		}
		s.Load = spec.Load(e.trace)
		s.Shadow, s.ScaleDownPendingSince = e.describeShadow(), e.pendingSince()
		s.Busy = spec.BusyStatus(e.decision.Busy, e.state.memory.BusyWait)
	}
	s.Forecast = cmp.Or(e.forecast, s.Forecast)
	for _, c := range e.conditions() {
		if c.Type == v1alpha1.ConditionBound && e.failedAtZero() {
			continue
		}
		c.Message, c.ObservedGeneration, c.LastTransitionTime = shortened(c.Message, maxMessage), e.autoScaler.Generation, metav1.NewTime(e.now)
		meta.SetStatusCondition(&s.Conditions, c)
	}
	if _, ok := e.scalingEffective(); !ok {
		meta.RemoveStatusCondition(&s.Conditions, v1alpha1.ConditionScalingEffective)
	}
	if e.autoScaler.ForecastMode() == v1alpha1.ForecastOff {
		s.Forecast = nil
		meta.RemoveStatusCondition(&s.Conditions, v1alpha1.ConditionForecastUseful)
	}
	return s
}

// clearDecision removes a decision that no later one is going to replace.
func clearDecision(s *v1alpha1.AutoScalerStatus) {
	s.RecommendedReplicas, s.DesiredReplicas, s.LastDecision, s.Load, s.ScaleDownPendingSince = nil, nil, nil, "", nil
	s.Busy = nil
}

func (e *evaluation) describeTarget(s *v1alpha1.AutoScalerStatus) {
	if s.TargetUID != e.target.uid { // another workload of the same name
		s.TargetUID, s.AppliedReplicas, s.LastSuccessfulScaleTime, s.LastScaleUp = e.target.uid, nil, nil, nil
	}
	s.ReadyReplicas = new(e.target.ready)
	if !e.failedAtZero() {
		s.TargetReplicas, s.Idle = new(e.target.replicas), e.isIdle()
		if e.stopped() {
			clearDecision(s)
		}
	}
	s.Contention = e.state.contention.DeepCopy()
	e.state.describe(s)
	if write := e.state.event; write != nil && write.to > write.from && s.LastSuccessfulScaleTime != nil {
		s.LastScaleUp = &v1alpha1.ScaleUp{From: write.from, To: write.to, Time: *s.LastSuccessfulScaleTime}
	}
	if e.scaled {
		s.TargetReplicas = s.AppliedReplicas
	}
}

// pendingSince is what the next process needs to know of a pending scale-down: nothing, once
// this one has observed whole windows.
func (e *evaluation) pendingSince() *metav1.Time {
	since := e.state.memory.PendingSince
	if complete := e.windowsComplete(); since.IsZero() || !e.mayWrite() || !complete.IsZero() && !e.now.Before(complete) {
		return nil
	}
	return storedTime(since)
}

// windowsComplete returns when the scale-down window of every metric is complete; zero while one
// has not started.
func (e *evaluation) windowsComplete() time.Time {
	latest := e.now
	for i := range e.policy.Metrics {
		window := e.policy.Metrics[i].Behavior.DownStabilization
		if window == 0 {
			continue
		}
		if i >= len(e.state.memory.Windows) {
			return time.Time{}
		}
		if at := e.state.memory.Windows[i].Down.Since.Add(window); at.After(latest) {
			latest = at
		}
	}
	return latest
}

// writeStatus patches the status if it has changed, and then records the events.
func (r *Reconciler) writeStatus(ctx context.Context, e *evaluation) error {
	if e.unchanged {
		return nil
	}
	next := *e.autoScaler
	next.Status = *e.status()
	r.Telemetry.logDecision(log.FromContext(ctx), e, &next.Status)
	if !e.worthWriting(&next.Status) || !r.hasWriteSlot(e, false) {
		return nil
	}
	patch := client.MergeFromWithOptions(e.autoScaler, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Status().Patch(ctx, next.DeepCopy(), patch, client.FieldOwner(FieldManager)); err != nil {
		// The API server refuses every write to an object that does not decode. Events are
		// then the only way to say so.
		if !apierrors.IsInvalid(err) || e.autoScaler.DecodeError == "" {
			return client.IgnoreNotFound(fmt.Errorf("writing the status of AutoScaler %s: %w", nameOf(e.autoScaler), err))
		}
	}
	r.recordEvents(e, &next.Status)
	e.state.event = nil
	return nil
}

// worthWriting reports whether a status differs from the stored one. What only follows the load is
// written with something else, or when the last write is spec.RefreshInterval old.
func (e *evaluation) worthWriting(next *v1alpha1.AutoScalerStatus) bool {
	before := &e.autoScaler.Status
	if before.LastDecision == nil || next.LastDecision == nil {
		return !apiequality.Semantic.DeepEqual(before, next)
	}
	// Work for an idle workload is news even if nothing can be written, as during a pause.
	hasNewWork := before.LastDecision.Result == 0 && next.LastDecision.Result > 0
	if hasNewWork || !apiequality.Semantic.DeepEqual(before, e.withoutLoad(next)) {
		return true
	}
	if e.now.Sub(before.LastDecision.Time.Time) < spec.RefreshInterval {
		return false
	}
	// A restart continues these waits only from a recent decision.
	waits := next.ScaleDownPendingSince != nil || next.Busy != nil && next.Busy.WaitingSince != nil
	return waits || !apiequality.Semantic.DeepEqual(withoutDecisionTimes(before), withoutDecisionTimes(next))
}

// withoutDecisionTimes returns a copy without the times that differ in every decision.
func withoutDecisionTimes(s *v1alpha1.AutoScalerStatus) *v1alpha1.AutoScalerStatus {
	s = s.DeepCopy()
	s.LastDecision.Time = metav1.Time{}
	for i := range s.LastDecision.Metrics {
		s.LastDecision.Metrics[i].SampleTime = nil
	}
	return s
}

// withoutLoad returns the new status with the stored values of what only follows the load. It shares memory with both.
func (e *evaluation) withoutLoad(next *v1alpha1.AutoScalerStatus) *v1alpha1.AutoScalerStatus {
	before, steady := &e.autoScaler.Status, new(*next)
	steady.Conditions = slices.Clone(next.Conditions)
	if slices.Equal(before.LastDecision.Schedules, steady.LastDecision.Schedules) {
		steady.LastDecision = before.LastDecision
	}
	steady.Load = before.Load
	if !beginsToWait(before.Busy, next.Busy) {
		steady.Busy = before.Busy
	}
	steady.Forecast = before.Forecast // its condition changes with it
	steady.RecommendedReplicas, steady.DesiredReplicas = before.RecommendedReplicas, before.DesiredReplicas
	if scaled := steady.LastSuccessfulScaleTime; scaled == nil || e.now.Sub(scaled.Time) > spec.RefreshInterval {
		steady.ReadyReplicas = before.ReadyReplicas // pods that come and go
	}
	if before.ScaleDownPendingSince == nil {
		steady.ScaleDownPendingSince = nil
	}
	for i := range steady.Conditions {
		if was := meta.FindStatusCondition(before.Conditions, steady.Conditions[i].Type); was != nil && followsLoad(was, &steady.Conditions[i]) {
			steady.Conditions[i] = *was
		}
	}
	return steady
}

// followsLoad reports whether a condition has only another message or another limit.
func followsLoad(was, now *metav1.Condition) bool {
	switch {
	case was.ObservedGeneration != now.ObservedGeneration:
		return false
	case now.Reason == v1alpha1.ReasonHeldByAnother || now.Reason == v1alpha1.ReasonWaitingForRelease:
		return *was == *now // the message names the holder
	case now.Reason == scaling.RuleSomeMetricsInvalid && was.Reason != now.Reason:
		return false // unlike the limit before it, this one does not end by itself
	case now.Type == v1alpha1.ConditionScalingEffective && now.Status == metav1.ConditionTrue:
		return true // the end of a problem can wait, so that one that comes and goes causes few writes
	}
	return now.Type == v1alpha1.ConditionScalingLimited || was.Status == now.Status && was.Reason == now.Reason
}

// shortened cuts a text to a number of bytes, between characters.
func shortened(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit], "") + "…"
}
