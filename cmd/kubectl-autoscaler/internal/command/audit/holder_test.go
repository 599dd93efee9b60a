package audit

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

func TestHolderHealth(t *testing.T) {
	const failing = "AutoScaler/web is failing: MetricsAvailable=False NoData"
	condition := func(f *facts) *metav1.Condition { return &f.autoscalers[0].Status.Conditions[0] }
	pauseUntil := func(end time.Time) func(*facts) {
		return func(f *facts) {
			f.autoscalers[0].Spec = v1alpha1.AutoScalerSpec{Paused: true, PausedUntil: new(metav1.NewTime(end))}
		}
	}
	for name, tc := range map[string]struct {
		change func(*facts)
		why    string
	}{
		"fails after five minutes": {func(*facts) {}, failing},
		"is only shown before that": {
			func(f *facts) { f.now = noon.Add(-time.Second) }, "AutoScaler web lacks a metric: MetricsAvailable=False NoData",
		},
		"is only shown while it is unknown": {
			func(f *facts) { condition(f).Status = metav1.ConditionUnknown }, "AutoScaler web lacks a metric: MetricsAvailable=Unknown NoData",
		},
		"says nothing of valid metrics":        {func(f *facts) { condition(f).Status = metav1.ConditionTrue }, ""},
		"does not fail in a pause":             {pauseUntil(noon.Add(time.Second)), ""},
		"fails once the pause has ended":       {pauseUntil(noon), failing},
		"does not fail for a stopped workload": {func(f *facts) { f.target.replicas = 0 }, "stopped: someone scaled it to 0"},
		"fails for an idle one, which may not wake": {
			func(f *facts) { f.target.replicas, f.binding.Spec.Idle = 0, true }, "idle: its AutoScaler scaled it to 0; " + failing,
		},
		"ignores a recreated AutoScaler": {func(f *facts) { f.autoscalers[0].UID = "new" }, "AutoScaler web does not hold it"},
		"ignores a recreated workload":   {func(f *facts) { f.target.uid = "new" }, "AutoScaler web has claimed it: Held"},
		"ignores a deleted AutoScaler":   {func(f *facts) { f.autoscalers = nil }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			holder := anAutoScaler("web", "a", nil)
			holder.Status.Conditions = []metav1.Condition{{
				Type: v1alpha1.ConditionMetricsAvailable, Status: metav1.ConditionFalse, Reason: "NoData", LastTransitionTime: metav1.NewTime(noon.Add(-5 * time.Minute)),
			}}
			f := &facts{target: aDeployment(), binding: aBinding(v1alpha1.PhaseHeld), autoscalers: []*v1alpha1.AutoScaler{holder}, now: noon}
			tc.change(f)
			*holder = *trimAutoScaler(holder)

			e := newEntry(f)

			assert.Equal(t, tc.why, strings.Join(e.Why, "; "))
			assert.Equal(t, strings.Contains(tc.why, failing), report{entries: []Entry{e}}.has("failing"))
		})
	}
}

func TestHolderReadiness(t *testing.T) {
	const (
		failing = "AutoScaler/web is failing: Ready=False Forbidden"
		shown   = "AutoScaler web is not ready: Ready=False "
	)
	falseFor := func(age time.Duration, kind, reason string) metav1.Condition {
		return metav1.Condition{Type: kind, Status: metav1.ConditionFalse, Reason: reason, LastTransitionTime: metav1.NewTime(noon.Add(-age))}
	}
	has := func(conditions ...metav1.Condition) func(*facts) {
		return func(f *facts) { f.autoscalers[0].Status.Conditions = conditions }
	}
	ready := falseFor(5*time.Minute, v1alpha1.ConditionReady, v1alpha1.ReasonForbidden)
	unable := falseFor(5*time.Minute, v1alpha1.ConditionAbleToScale, v1alpha1.ReasonForbidden)
	for name, tc := range map[string]struct {
		change func(*facts)
		why    string
	}{
		"fails after five minutes":  {func(*facts) {}, failing},
		"is only shown before that": {func(f *facts) { f.now = noon.Add(-time.Second) }, shown + "Forbidden"},
		"is only shown for a full quota": {
			has(falseFor(time.Hour, v1alpha1.ConditionReady, v1alpha1.ReasonReplicaFailure)), shown + "ReplicaFailure",
		},
		"does not count the time of an earlier reason": {
			has(ready, falseFor(time.Second, v1alpha1.ConditionAbleToScale, v1alpha1.ReasonForbidden)), shown + "Forbidden",
		},
		"does not count it for a metric either": {
			has(falseFor(time.Hour, v1alpha1.ConditionReady, "ProfileNotFound"), falseFor(time.Second, v1alpha1.ConditionMetricsAvailable, "ProfileNotFound")),
			"AutoScaler web lacks a metric: MetricsAvailable=False ProfileNotFound",
		},
		"is not hidden by a metric that has just failed": {
			has(ready, unable, falseFor(time.Second, v1alpha1.ConditionMetricsAvailable, "NoData")), failing,
		},
		"fails alongside an HPA": {
			func(f *facts) { f.managers = []*manager{aManager(binding.HPAKind, "web", "")} },
			"AutoScaler web has claimed it, and HorizontalPodAutoscaler/web targets it; " + failing,
		},
		"says nothing while it is unknown":     {func(f *facts) { f.autoscalers[0].Status.Conditions[0].Status = metav1.ConditionUnknown }, ""},
		"does not fail in a pause":             {func(f *facts) { f.autoscalers[0].Spec.Paused = true }, ""},
		"does not fail for a stopped workload": {func(f *facts) { f.target.replicas = 0 }, "stopped: someone scaled it to 0"},
	} {
		t.Run(name, func(t *testing.T) {
			holder := anAutoScaler("web", "a", nil)
			holder.Status.Conditions = []metav1.Condition{ready, unable}
			f := &facts{target: aDeployment(), binding: aBinding(v1alpha1.PhaseHeld), autoscalers: []*v1alpha1.AutoScaler{holder}, now: noon}
			tc.change(f)
			*holder = *trimAutoScaler(holder)

			e := newEntry(f)

			assert.Equal(t, tc.why, strings.Join(e.Why, "; "))
			assert.Equal(t, strings.Contains(tc.why, failing), report{entries: []Entry{e}}.has("failing"))
		})
	}
}
