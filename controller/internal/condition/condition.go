// Package condition builds and finds conditions. Package status gives them their types and times.
package condition

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// NotEvaluated is any condition of an evaluation that ended too early to tell.
var NotEvaluated = Unknown(v1alpha1.ReasonNotEvaluated, "not evaluated; see the Ready condition")

// True returns a condition that holds.
func True(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionTrue, Reason: reason, Message: message}
}

// False returns a condition that does not hold.
func False(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

// Unknown returns a condition that may or may not hold.
func Unknown(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionUnknown, Reason: reason, Message: message}
}

// Find returns a condition, or an empty one where it is not set.
func Find(s *v1alpha1.AutoScalerStatus, name string) metav1.Condition {
	if c := meta.FindStatusCondition(s.Conditions, name); c != nil {
		return *c
	}
	return metav1.Condition{}
}

// LacksPods reports whether the condition ScalingEffective says that pods do not come.
func LacksPods(c metav1.Condition) bool {
	switch c.Reason {
	case v1alpha1.ReasonPodsPending, v1alpha1.ReasonPodsNotReady, v1alpha1.ReasonRolloutStalled, v1alpha1.ReasonBlockedByUnreadyPod:
		return true
	}
	return false
}

// Shorten cuts a text to a number of bytes, between characters.
func Shorten(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit], "") + "…"
}
