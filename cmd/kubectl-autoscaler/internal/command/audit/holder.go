package audit

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// holderPatience is how long an AutoScaler may lack a metric or not be ready before it is failing, so that a restart of
// Prometheus or an upgrade of the operator fails no pipeline.
const holderPatience = 5 * time.Minute

// activeHolder returns the AutoScaler that should be scaling the workload now, or nil.
func (f *facts) activeHolder() *v1alpha1.AutoScaler {
	if f.binding == nil || !f.binding.Confirmed(f.target.uid) {
		return nil
	}
	i := slices.IndexFunc(f.autoscalers, func(a *v1alpha1.AutoScaler) bool { return a.UID == f.binding.Spec.OwnerUID })
	if i < 0 || f.isStopped() || f.autoscalers[i].PausedAt(f.now) {
		return nil
	}
	return f.autoscalers[i]
}

// isStopped reports whether the workload is at 0, and no AutoScaler has scaled it there.
func (f *facts) isStopped() bool {
	isIdle := f.binding != nil && f.binding.Spec.Idle
	return f.target.replicas == 0 && f.target.noCount == "" && !isIdle
}

// isUnhealthy selects the conditions that addHolderHealth reads.
func isUnhealthy(c metav1.Condition) bool {
	if c.Type == v1alpha1.ConditionMetricsAvailable {
		return c.Status != metav1.ConditionTrue && c.Reason != v1alpha1.ReasonNotEvaluated
	}
	return (c.Type == v1alpha1.ConditionReady || c.Type == v1alpha1.ConditionAbleToScale) && c.Status == metav1.ConditionFalse
}

// hasLasted reports whether no condition with this reason is recent. Ready alone does not tell, because it keeps its
// time when only its reason changes, but the condition whose reason it repeats has a time of its own.
func hasLasted(a *v1alpha1.AutoScaler, reason string, now time.Time) bool {
	return !slices.ContainsFunc(a.Status.Conditions, func(c metav1.Condition) bool {
		return c.Reason == reason && now.Sub(c.LastTransitionTime.Time) < holderPatience
	})
}

// addHolderHealth says why the count of a held workload does not follow its load. It relies on trimAutoScaler, which
// drops the healthy conditions.
func (e *Entry) addHolderHealth(f *facts) {
	a := f.activeHolder()
	if a == nil {
		return
	}
	metrics := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionMetricsAvailable)
	ready := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionReady)
	switch {
	case metrics != nil && metrics.Status == metav1.ConditionFalse && f.now.Sub(metrics.LastTransitionTime.Time) >= holderPatience:
		e.add(Finding{Failing, fmt.Sprintf("AutoScaler/%s is failing: %s", a.Name, describeCondition(*metrics))}, false)
	// Pods that cannot be created, as with a full quota, fail no HPA either.
	case ready != nil && ready.Reason != v1alpha1.ReasonReplicaFailure && hasLasted(a, ready.Reason, f.now):
		e.add(Finding{Failing, fmt.Sprintf("AutoScaler/%s is failing: %s", a.Name, describeCondition(*ready))}, false)
	case metrics != nil:
		e.Why = append(e.Why, fmt.Sprintf("AutoScaler %s lacks a metric: %s", a.Name, describeCondition(*metrics)))
	case ready != nil && e.State == Held: // a contested workload has its reason already
		e.Why = append(e.Why, fmt.Sprintf("AutoScaler %s is not ready: %s", a.Name, describeCondition(*ready)))
	}
}
