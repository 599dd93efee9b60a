package status

import (
	"reflect"
	"slices"
	"time"

	apiequality "k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// newsInterval is the least time after a write before a load that has changed materially causes another.
const newsInterval = time.Minute

// WorthWriting reports whether a status differs from the stored one. What only follows the load is
// written with something else, if it is news, or when the last write is spec.RefreshInterval old.
func (o *Outcome) WorthWriting(next *v1alpha1.AutoScalerStatus) bool {
	before := &o.AutoScaler.Status
	if before.LastDecision == nil || next.LastDecision == nil {
		return !isSame(before, next)
	}
	age := o.Now.Sub(before.LastDecision.Time.Time)
	if isNews(before, next, age) || !isSame(before, o.withoutLoad(next)) {
		return true
	}
	if age < spec.RefreshInterval {
		return false
	}
	// A restart continues these waits only from a recent decision.
	waits := next.ScaleDownPendingSince != nil || next.Busy != nil && next.Busy.WaitingSince != nil
	if waits {
		return true
	}
	if age < 2*spec.RefreshInterval && shortageMayReturn(before, next) {
		return false
	}
	return !isSame(withoutDecisionTimes(before), withoutDecisionTimes(next))
}

// isSame reports whether two statuses would be stored alike. Most are identical, which is much cheaper to find out.
func isSame(a, b *v1alpha1.AutoScalerStatus) bool {
	return reflect.DeepEqual(a, b) || apiequality.Semantic.DeepEqual(a, b)
}

// isNews reports whether a person on call should see a change of the load before the next refresh.
func isNews(before, next *v1alpha1.AutoScalerStatus, age time.Duration) bool {
	// Work for an idle workload is news even if nothing can be written, as during a pause.
	hasNewWork := before.LastDecision.Result == 0 && next.LastDecision.Result > 0
	if hasNewWork || isShort(next) && !isShort(before) {
		return true
	}
	was, is := ptr.Deref(before.RecommendedReplicas, 0), ptr.Deref(next.RecommendedReplicas, 0)
	isMaterial := max(is-was, was-is) > max(1, was/2)
	waitsForPods := next.LastDecision.Rule != before.LastDecision.Rule && slices.Contains(waitsForPodsRules, next.LastDecision.Rule)
	return age >= newsInterval && (isMaterial || waitsForPods || !slices.Equal(failingMetrics(before), failingMetrics(next)))
}

var waitsForPodsRules = []string{scaling.RulePodsSettling, scaling.RuleRolloutInProgress, scaling.RulePodsTurnedUnready}

// isShort reports whether a limit keeps the count below the demand.
func isShort(s *v1alpha1.AutoScalerStatus) bool {
	d := s.LastDecision
	return ptr.Deref(s.RecommendedReplicas, 0) > d.Result && slices.Contains(upperLimits, d.Rule)
}

var upperLimits = []string{
	scaling.RuleAtMaxReplicas, scaling.RuleAboveMaxReplicas, scaling.RuleFrozen,
	scaling.RuleScaleUpStepLimited, scaling.RuleScaleUpDisabled, scaling.RuleScaleUpStabilized,
}

// shortageMayReturn reports whether a shortage has ended only narrowly. Its return would be written at once, so its
// end skips one refresh, and a load that hovers around a limit costs no more writes than any other.
func shortageMayReturn(before, next *v1alpha1.AutoScalerStatus) bool {
	const nearLimit = 0.75
	return isShort(before) && !isShort(next) && float64(ptr.Deref(next.RecommendedReplicas, 0)) >= nearLimit*float64(next.LastDecision.Result)
}

func failingMetrics(s *v1alpha1.AutoScalerStatus) (names []string) {
	for _, m := range s.LastDecision.Metrics {
		if m.Failing != "" {
			names = append(names, m.Name)
		}
	}
	return names
}

// withoutDecisionTimes returns a status without the times that differ in every decision. It shares the rest with s.
func withoutDecisionTimes(s *v1alpha1.AutoScalerStatus) *v1alpha1.AutoScalerStatus {
	s = new(*s)
	s.LastDecision = s.LastDecision.DeepCopy()
	s.LastDecision.Time = metav1.Time{}
	for i := range s.LastDecision.Metrics {
		s.LastDecision.Metrics[i].SampleTime = nil
	}
	return s
}

// withoutLoad returns the new status with the stored values of what only follows the load. It shares memory with both.
func (o *Outcome) withoutLoad(next *v1alpha1.AutoScalerStatus) *v1alpha1.AutoScalerStatus {
	before, steady := &o.AutoScaler.Status, new(*next)
	steady.Conditions = slices.Clone(next.Conditions)
	if slices.Equal(before.LastDecision.Schedules, steady.LastDecision.Schedules) {
		steady.LastDecision = before.LastDecision
	}
	steady.Load = before.Load
	if !waitChanged(before.Busy, next.Busy) {
		steady.Busy = before.Busy
	}
	steady.Forecast = before.Forecast // its condition changes with it
	steady.RecommendedReplicas, steady.DesiredReplicas = before.RecommendedReplicas, before.DesiredReplicas
	if scaled := steady.LastSuccessfulScaleTime; scaled == nil || o.Now.Sub(scaled.Time) > spec.RefreshInterval {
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

// followsLoad reports whether a condition has only another message, another limit or another symptom of the same outage.
func followsLoad(was, now *metav1.Condition) bool {
	switch {
	case was.ObservedGeneration != now.ObservedGeneration:
		return false
	case now.Reason == v1alpha1.ReasonHeldByAnother || now.Reason == v1alpha1.ReasonWaitingForRelease:
		return *was == *now // the message names the holder
	case isUnconfirmed(was) && isProblem(now):
		return false
	case now.Reason == v1alpha1.ReasonRolloutStalled:
		return *was == *now // the message names the cause
	case now.Reason == scaling.RuleSomeMetricsInvalid && was.Reason != now.Reason:
		return false // unlike the limit before it, this one does not end by itself
	case now.Reason == scaling.RuleWaitingForBusyPods && was.Reason != now.Reason:
		return false // without a deadline, nothing else in the status shows the wait
	case now.Type == v1alpha1.ConditionScalingEffective && now.Status == metav1.ConditionTrue:
		return true // the end of a problem can wait, so that one that comes and goes causes few writes
	}
	return now.Type == v1alpha1.ConditionScalingLimited || isSameState(was, now)
}

// isSameState reports whether a condition has kept its status and its cause.
func isSameState(was, now *metav1.Condition) bool {
	isSameOutage := IsOutage(was.Reason) && IsOutage(now.Reason)
	return was.Status == now.Status && (was.Reason == now.Reason || isSameOutage)
}

// waitChanged reports whether the wait for busy pods, which a restart continues, differs from the stored one. Any
// other change of them is written with the load.
func waitChanged(stored, next *v1alpha1.BusyStatus) bool {
	if stored == nil || next == nil {
		return stored != next
	}
	return stored.Deadline == nil && next.Deadline != nil || !stored.WaitingSince.Equal(next.WaitingSince) ||
		!stored.AboveMaxSince.Equal(next.AboveMaxSince) || !stored.OrderBrokenTime.Equal(next.OrderBrokenTime)
}
