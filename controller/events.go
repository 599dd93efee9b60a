package controller

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// Actions of events, as the events API wants them.
const (
	actionScale    = "Scale"
	actionEvaluate = "Evaluate"
)

// Reasons of events that are not those of a condition.
const (
	reasonScheduled  = "Scheduled"
	reasonResumed    = "Resumed"
	reasonWoken      = "Woken"
	reasonLeftAtZero = "LeftAtZero"

	reasonBusyPodRemoved = "BusyPodRemoved"
	reasonMarkingFailed  = "MarkingFailed"
)

// maxNote is what the API server takes of an event's note, less the ellipsis.
const maxNote = 1024 - len("…")

// recordEvents records the events of a stored status: a scale, a pause, schedules, and each
// condition that became or ceased to be a problem.
func (r *Reconciler) recordEvents(e *evaluation, next *v1alpha1.AutoScalerStatus) {
	record := func(eventType, reason, action, note string) {
		r.Events.Eventf(e.autoScaler, nil, eventType, reason, action, "%s", shortened(note, maxNote))
	}
	if s := e.state.event; s != nil {
		record(corev1.EventTypeNormal, "Scaled", actionScale, s.String())
	}
	recordPause(record, &e.autoScaler.Status, next)
	recordSchedules(record, e.autoScaler.Status.LastDecision, next.LastDecision)
	for _, now := range next.Conditions {
		was := meta.FindStatusCondition(e.autoScaler.Status.Conditions, now.Type)
		if !transition(was, &now) {
			continue
		}
		eventType := corev1.EventTypeNormal
		if isProblem(&now) {
			eventType = corev1.EventTypeWarning
		}
		record(eventType, now.Reason, actionEvaluate, now.Message)
	}
}

type recordFunc func(eventType, reason, action, note string)

// recordPause reports the start and the end of a pause. The end is a warning if another
// autoscaler now prevents writes.
func recordPause(record recordFunc, before, next *v1alpha1.AutoScalerStatus) {
	able, bound := condition(next, v1alpha1.ConditionAbleToScale), condition(next, v1alpha1.ConditionBound)
	was, is := condition(before, v1alpha1.ConditionAbleToScale).Reason == v1alpha1.ReasonPaused, able.Reason == v1alpha1.ReasonPaused
	switch {
	case is && !was:
		record(corev1.EventTypeNormal, v1alpha1.ReasonPaused, actionEvaluate, able.Message)
	case is || !was:
	case bound.Status == metav1.ConditionFalse && bound.Reason != v1alpha1.ReasonDryRun:
		record(corev1.EventTypeWarning, reasonResumed, actionEvaluate, "the pause is over, but nothing is written: "+bound.Message)
	default:
		record(corev1.EventTypeNormal, reasonResumed, actionEvaluate, "the pause is over")
	}
}

// recordSchedules reports when other schedules come into force.
func recordSchedules(record recordFunc, before, next *v1alpha1.DecisionTrace) {
	var was []string
	if before != nil {
		was = before.Schedules
	}
	switch {
	case next == nil, slices.Equal(was, next.Schedules):
	case len(next.Schedules) == 0:
		record(corev1.EventTypeNormal, reasonScheduled, actionEvaluate, "no schedule is active any more")
	default:
		record(corev1.EventTypeNormal, reasonScheduled, actionEvaluate, "active schedules: "+strings.Join(next.Schedules, ", "))
	}
}

// condition returns a condition, or an empty one where it is not set.
func condition(s *v1alpha1.AutoScalerStatus, name string) metav1.Condition {
	if c := meta.FindStatusCondition(s.Conditions, name); c != nil {
		return *c
	}
	return metav1.Condition{}
}

// transition reports whether a condition's change is worth an event: a new problem, the end of
// one, or the end of a wait for the claim.
func transition(was, now *metav1.Condition) bool {
	switch {
	case isProblem(now):
		return was == nil || was.Status != now.Status || was.Reason != now.Reason
	case was != nil && was.Reason == v1alpha1.ReasonWaitingForRelease && now.Type == v1alpha1.ConditionBound:
		return now.Status == metav1.ConditionTrue
	case now.Reason == v1alpha1.ReasonAwaitingSamples:
		return false
	}
	return was != nil && isProblem(was) && now.Type != v1alpha1.ConditionScalingLimited
}

// isProblem reports whether a condition is worth a warning. Ready is so only where no other
// condition says it.
func isProblem(c *metav1.Condition) bool {
	switch c.Reason {
	case v1alpha1.ReasonDryRun, v1alpha1.ReasonPaused, v1alpha1.ReasonWaitingForRelease:
		return false // asked for
	case v1alpha1.ReasonManagersUnknown:
		return true
	case v1alpha1.ReasonPodsForbidden:
		return c.Type == v1alpha1.ConditionMetricsAvailable
	}
	reasons, known := problems[c.Type]
	if !known {
		return c.Status == metav1.ConditionFalse
	}
	return slices.Contains(reasons, c.Reason) && (c.Type != v1alpha1.ConditionScalingLimited || c.Status == metav1.ConditionTrue)
}

// problems are the reasons worth a warning, of the conditions whose False is not always one.
var problems = map[string][]string{
	v1alpha1.ConditionForecastUseful: {v1alpha1.ReasonMostlyUnneeded, v1alpha1.ReasonNoHistory},
	v1alpha1.ConditionReady:          {v1alpha1.ReasonInvalidSpec},
	v1alpha1.ConditionAbleToScale: {
		v1alpha1.ReasonForbidden, v1alpha1.ReasonScaleFailed, v1alpha1.ReasonEvaluationFailed, v1alpha1.ReasonContended,
	},
	v1alpha1.ConditionScalingLimited: {
		scaling.RuleAtMaxReplicas, scaling.RuleAboveMaxReplicas, scaling.RuleFallbackFloor, scaling.RuleBelowMinReplicas, scaling.RuleActivityUnknown,
	},
}
