package spec

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// maxBusyNames is how many busy pods a status names.
const maxBusyNames = 10

// busyOf returns nil for a metric without a busyThreshold.
func busyOf(m *v1alpha1.MetricSpec) (*scaling.Busy, error) {
	if m.BusyThreshold == "" {
		return nil, nil
	}
	threshold, err := v1alpha1.ParseThreshold(m.BusyThreshold)
	return &scaling.Busy{Threshold: threshold}, err
}

func maxBusyWait(a *v1alpha1.AutoScaler) time.Duration {
	switch {
	case !a.SparesBusyPods():
		return 0
	case a.Spec.MaxBusyWaitSeconds == nil:
		return seconds(v1alpha1.DefaultMaxBusyWaitSeconds)
	}
	return seconds(*a.Spec.MaxBusyWaitSeconds)
}

func anyHasTarget(metrics []v1alpha1.MetricSpec) bool {
	return slices.ContainsFunc(metrics, func(m v1alpha1.MetricSpec) bool { return !m.IsBusyOnly() })
}

// busyOnlyMetric translates a metric without a target. If no metric has one, the first also stands in for
// the schedules.
func busyOnlyMetric(a *v1alpha1.AutoScaler, i int, profile *v1alpha1.MetricProfile, busy *scaling.Busy) (translated scaling.Metric, err error) {
	if i == 0 && !anyHasTarget(a.Spec.Metrics) {
		translated, err = scheduleMetric(a)
	} else {
		translated, busy.Only = scaling.Metric{Semantics: scaling.NoLoad, TargetPerReplica: 1}, true
	}
	m := &a.Spec.Metrics[i]
	translated.Name, translated.Key = m.Name, key(m, profile, 0, translated.Behavior.DownStabilization)
	translated.PerPod, translated.Busy = PodMetric(a, m, profile), busy
	return translated, err
}

// busyErrors returns the errors of metrics without a target.
func busyErrors(path *field.Path, a *v1alpha1.AutoScaler) field.ErrorList {
	var errs field.ErrorList
	path = path.Child("metrics")
	for i := range a.Spec.Metrics {
		if m := &a.Spec.Metrics[i]; m.IsBusyOnly() && m.Behavior != nil {
			errs = append(errs, field.Forbidden(path.Index(i).Child("behavior"), "a metric without a target asks for no replicas; remove its behavior, or give it a target"))
		}
	}
	if a.SparesBusyPods() && !anyHasTarget(a.Spec.Metrics) && len(a.Spec.Schedules) == 0 {
		errs = append(errs, field.Required(path, "no metric has a target, so nothing would add replicas; give one a target, or add a schedule"))
	}
	return errs
}

// NotPerPodMessage says why a profile without a query per pod is of no use to a busyThreshold.
func NotPerPodMessage(p *v1alpha1.MetricProfile) string {
	return fmt.Sprintf("MetricProfile %q has no perPod query, so it cannot tell which pods are busy; "+
		"move busyThreshold to a per-pod metric, such as CPU or the jobs in progress", p.Name)
}

// CheckBusy returns an error if metric i of an AutoScaler has a busy threshold although its profile has no
// value for each pod.
func CheckBusy(a *v1alpha1.AutoScaler, i int, p *v1alpha1.MetricProfile) field.ErrorList {
	if a.Spec.Metrics[i].BusyThreshold == "" || p.Spec.PerPod != nil {
		return nil
	}
	return field.ErrorList{field.Forbidden(field.NewPath("spec", "metrics").Index(i).Child("busyThreshold"), NotPerPodMessage(p))}
}

// describeBusyOnly traces a metric without a target, whose sample the decision says nothing about.
func describeBusyOnly(t *v1alpha1.MetricTrace, s *scaling.Sample) {
	t.Validity, t.Reason = s.Validity.String(), s.Reason
	if s.Pods != nil {
		t.Pods = describePods(s.Pods)
	}
}

// BusyStatus describes the busy pods of a decision and the wait after it. It is nil if the decision has none.
func BusyStatus(d *scaling.BusyDecision, wait scaling.BusyWait) *v1alpha1.BusyStatus {
	if d == nil {
		return nil
	}
	s := &v1alpha1.BusyStatus{
		Count: int32(len(d.Pods)), Unmeasured: d.Unmeasured, Names: d.Pods[:min(len(d.Pods), maxBusyNames)], //nolint:gosec // a number of pods
		WaitingSince: storedTime(wait.Since), AboveMaxSince: storedTime(wait.AboveMaxSince), OrderBrokenTime: storedTime(wait.OrderBroken),
	}
	if wait.Expired {
		s.ExpiredDownTo = new(wait.Goal)
	}
	if s.WaitingSince != nil || d.LacksMarks { // a removal has just ended the wait otherwise
		s.Deadline = storedTime(d.Deadline)
	}
	return s
}

// storedTime is a time as the API server stores it, or nil for the zero time.
func storedTime(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return new(metav1.NewTime(t.Truncate(time.Second)))
}
