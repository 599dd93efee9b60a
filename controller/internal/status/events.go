package status

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/scaling"
)

// Events returns the events to record once a status is stored: a scale, a pause, schedules, and each
// condition that became or ceased to be a problem.
func (o *Outcome) Events(next *v1alpha1.AutoScalerStatus) []events.Event {
	var all []events.Event
	record := func(eventType, reason, action, note string) {
		all = append(all, events.Event{Type: eventType, Reason: reason, Action: action, Note: note})
	}
	if s := o.History.Unreported; s != nil {
		record(corev1.EventTypeNormal, events.Scaled, events.ActionScale, scaledNote(s))
	}
	recordPause(record, &o.AutoScaler.Status, next)
	recordSchedules(record, o.AutoScaler.Status.LastDecision, next.LastDecision)
	for _, now := range next.Conditions {
		was := meta.FindStatusCondition(o.AutoScaler.Status.Conditions, now.Type)
		// These rules also apply before a workload can have a sample.
		lacksSample := now.Reason == scaling.RuleBelowMinReplicas || now.Reason == scaling.RuleActivityUnknown
		if lacksSample && !meta.IsStatusConditionFalse(next.Conditions, v1alpha1.ConditionMetricsAvailable) || !transition(was, &now) {
			continue
		}
		eventType := corev1.EventTypeNormal
		if isProblem(&now) {
			eventType = corev1.EventTypeWarning
		}
		record(eventType, now.Reason, events.ActionEvaluate, now.Message)
	}
	return all
}

func scaledNote(s *count.Write) string {
	text := fmt.Sprintf("scaled %s %s from %d to %d", s.Target.Kind(), s.Target.Name(), s.From, s.To)
	var why []string
	if s.Recommended != nil {
		why = append(why, fmt.Sprintf("recommended %d", *s.Recommended))
	}
	if s.Rule != "" {
		why = append(why, "rule "+s.Rule)
	}
	if len(why) > 0 {
		text += " (" + strings.Join(why, ", ") + ")"
	}
	return text
}

type recordFunc func(eventType, reason, action, note string)

// recordPause reports the start and the end of a pause. The end is a warning if another
// autoscaler now prevents writes.
func recordPause(record recordFunc, before, next *v1alpha1.AutoScalerStatus) {
	able, bound := condition.Find(next, v1alpha1.ConditionAbleToScale), condition.Find(next, v1alpha1.ConditionBound)
	was, is := condition.Find(before, v1alpha1.ConditionAbleToScale).Reason == v1alpha1.ReasonPaused, able.Reason == v1alpha1.ReasonPaused
	switch {
	case is && !was:
		record(corev1.EventTypeNormal, v1alpha1.ReasonPaused, events.ActionEvaluate, able.Message)
	case is || !was:
	case bound.Status == metav1.ConditionFalse && bound.Reason != v1alpha1.ReasonDryRun:
		record(corev1.EventTypeWarning, events.Resumed, events.ActionEvaluate, "the pause is over, but nothing is written: "+bound.Message)
	default:
		record(corev1.EventTypeNormal, events.Resumed, events.ActionEvaluate, "the pause is over")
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
		record(corev1.EventTypeNormal, events.Scheduled, events.ActionEvaluate, "no schedule is active any more")
	default:
		record(corev1.EventTypeNormal, events.Scheduled, events.ActionEvaluate, "active schedules: "+strings.Join(next.Schedules, ", "))
	}
}

// transition reports whether a condition's change is worth an event: a new problem, the end of
// one, or the end of a wait for the claim.
func transition(was, now *metav1.Condition) bool {
	switch {
	case isProblem(now):
		return was == nil || !isSameState(was, now) || isUnconfirmed(was)
	case was != nil && was.Reason == v1alpha1.ReasonWaitingForRelease && now.Type == v1alpha1.ConditionBound:
		return now.Status == metav1.ConditionTrue
	case now.Reason == v1alpha1.ReasonAwaitingSamples, findsKnownTarget(was, now):
		return false
	}
	return was != nil && isProblem(was) && now.Type != v1alpha1.ConditionScalingLimited
}

// findsKnownTarget reports whether TargetFound follows a problem of a workload that has existed all along.
func findsKnownTarget(was, now *metav1.Condition) bool {
	return was != nil && now.Reason == v1alpha1.ReasonTargetFound &&
		(was.Reason == v1alpha1.ReasonReplicaFailure || was.Reason == v1alpha1.ReasonTargetAtZero)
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
	return slices.Contains(reasons, c.Reason) && (c.Type != v1alpha1.ConditionScalingLimited || c.Status == metav1.ConditionTrue && !isUnconfirmed(c))
}

// IsWorryingLimit reports whether a rule of the policy is worth a warning.
func IsWorryingLimit(rule string) bool {
	return slices.Contains(problems[v1alpha1.ConditionScalingLimited], rule)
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
