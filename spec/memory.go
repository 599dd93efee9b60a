package spec

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// RefreshInterval is the least time between two status writes for a changed load alone.
const RefreshInterval = 5 * time.Minute

// Memory returns the part of the policy's memory that a status keeps, for an operator that has just
// started. Times in the future count as now.
func Memory(a *v1alpha1.AutoScaler, now time.Time) scaling.Memory {
	s := &a.Status
	m := scaling.Memory{Target: string(s.TargetUID), Observed: now, LastDown: timeOf(s.LastScaleDownTime, now)}
	available := meta.FindStatusCondition(s.Conditions, v1alpha1.ConditionMetricsAvailable)
	failing := available != nil && available.Status == metav1.ConditionFalse
	if s.Idle && failing {
		// An outage goes on across restarts, or frequent ones would keep the workload at 0.
		m.ActivityKnown = timeOf(&available.LastTransitionTime, now)
	}
	m.CompensatedFrom = s.CompensatedFrom
	busy := cmp.Or(s.Busy, &v1alpha1.BusyStatus{})
	m.BusyWait.AboveMaxSince, m.WereBusy = timeOf(busy.AboveMaxSince, now), busy.Names
	m.BusyWait.OrderBroken = timeOf(busy.OrderBrokenTime, now)
	// The demand since an older decision is not known.
	if s.LastDecision == nil || a.Generation != s.ObservedGeneration || now.Sub(s.LastDecision.Time.Time) > 2*RefreshInterval {
		return m
	}
	m.PendingSince, m.BusyWait.Since = timeOf(s.ScaleDownPendingSince, now), timeOf(busy.WaitingSince, now)
	m.BusyWait.Expired, m.BusyWait.Goal = busy.ExpiredDownTo != nil, value(busy.ExpiredDownTo)
	// One metric may have been invalid before the others. The fallback then comes earlier, which only
	// adds replicas.
	if failing && s.RecommendedReplicas == nil {
		m.InvalidSince = timeOf(&available.LastTransitionTime, now)
	}
	return m
}

func timeOf(t *metav1.Time, now time.Time) time.Time {
	switch {
	case t.IsZero():
		return time.Time{}
	case t.After(now):
		return now
	}
	return t.Time
}
