package status

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/decide"
	"example.com/platform/autoscale-operator/controller/internal/forecast"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/controller/internal/stored"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

var noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)

// outcomeAt gives an outcome whose status was written age ago.
func outcomeAt(age time.Duration) *Outcome {
	a := builders.MakeAutoScaler("production", "web").Obj()
	a.Status = v1alpha1.AutoScalerStatus{
		RecommendedReplicas: ptr.To[int32](9), DesiredReplicas: ptr.To[int32](9), TargetReplicas: ptr.To[int32](9),
		LastDecision: &v1alpha1.DecisionTrace{Time: metav1.NewTime(noon.Add(-age)), Current: 9, Result: 9},
		Conditions:   []metav1.Condition{{Type: v1alpha1.ConditionScalingLimited, Status: "False", Reason: v1alpha1.ReasonNotLimited}},
	}
	return &Outcome{Facts: count.Facts{Now: noon, AutoScaler: a, Target: target.Target{Key: "web", UID: "d", Replicas: 9}}}
}

func TestAPendingScaleDownIsStoredUntilAWholeWindowWasSeen(t *testing.T) {
	o := outcomeAt(time.Minute)
	o.Claim.Ownership = &binding.Ownership{TargetUID: "d"}
	o.Policy = scaling.Policy{Metrics: []scaling.Metric{{Behavior: scaling.Behavior{DownStabilization: 5 * time.Minute}}}}
	o.Memory = scaling.Memory{
		PendingSince: noon.Add(-time.Hour), Windows: []scaling.Window{{Down: scaling.History{Since: noon.Add(-4 * time.Minute)}}},
	}
	o.WindowsComplete = decide.WindowsComplete(&o.Policy, &o.Memory, noon)
	assert.Equal(t, new(metav1.NewTime(noon.Add(-time.Hour))), o.pendingSince())
	o.Now = noon.Add(time.Minute)
	assert.Nil(t, o.pendingSince())
}

func TestWhatTheStatusSaysOfAnotherDeploymentIsForgotten(t *testing.T) {
	o := managing()
	o.AutoScaler.Status.TargetUID, o.AutoScaler.Status.AppliedReplicas = "old", ptr.To[int32](3)
	s := o.Status()
	assert.Equal(t, o.Target.UID, s.TargetUID)
	assert.Nil(t, s.AppliedReplicas)
}

func TestWhatIsDueComesBeforeTheNextAnswer(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(o *Outcome)
		want   time.Duration
	}{
		"nothing": {func(*Outcome) {}, time.Hour},
		"the end of a pause": {func(o *Outcome) {
			o.AutoScaler.Spec.Paused, o.AutoScaler.Spec.PausedUntil = true, new(metav1.NewTime(noon.Add(time.Minute)))
		}, time.Minute},
		"the end of a pause that is none": {func(o *Outcome) {
			o.AutoScaler.Spec.PausedUntil = new(metav1.NewTime(noon.Add(time.Minute)))
		}, time.Hour},
		"a schedule":                      {func(o *Outcome) { o.Schedule.Change = noon.Add(time.Second) }, time.Second},
		"the end of what holds the count": {func(o *Outcome) { o.Decision.Recheck = noon.Add(30 * time.Second) }, 30 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			o := outcomeAt(time.Minute)
			tc.change(o)
			assert.Equal(t, tc.want, retry.Earliest(time.Hour, o.NextChange()))
		})
	}
}

func (o *Outcome) write(s *count.State, replicas int32) {
	o.Write = count.Attempt{Replicas: replicas, Sent: true}
	s.Attempted(&o.Facts, o.Write, o.Decision.Rule, o.Recommendation())
	o.History = s.History()
}

func TestStatus(t *testing.T) {
	t.Run("has only real scale-downs of the same workload", func(t *testing.T) {
		o, s := managing(), &count.State{}
		o.write(s, 12)
		assert.Nil(t, o.Status().LastScaleDownTime)
		o.write(s, 6)
		assert.Equal(t, new(metav1.NewTime(noon)), o.Status().LastScaleDownTime)
		o.Target.UID = "another"
		assert.Nil(t, o.Status().AppliedReplicas)
	})
	t.Run("has a dry run's count, with the time of its last change", func(t *testing.T) {
		o, s := managing(), &count.State{}
		o.AutoScaler.Spec.DryRun = true
		s.TrackDryRun(&o.Facts)
		assert.True(t, s.Simulate(&o.Facts, 7))
		o.Now = noon.Add(time.Hour)
		assert.False(t, s.Simulate(&o.Facts, 7))
		o.History = s.History()
		assert.Equal(t, &v1alpha1.Shadow{TargetUID: "d", Replicas: 7, Divergence: -2, Time: metav1.NewTime(noon)}, o.Status().Shadow)
	})
	t.Run("recommends 0 for an idle workload", func(t *testing.T) {
		o := managing()
		o.Decision.Recommended, o.Decision.Replicas, o.Decision.Rule = 1, 0, scaling.RuleIdle
		assert.Equal(t, ptr.To[int32](0), o.Status().RecommendedReplicas)
	})
	t.Run("keeps nothing of a forecast that is switched off", func(t *testing.T) {
		o := managing()
		o.AutoScaler.Spec.Forecast = &v1alpha1.Forecast{Mode: v1alpha1.ForecastScale}
		o.Forecast = forecast.Result{Status: &v1alpha1.ForecastStatus{}, Useful: condition.True(v1alpha1.ReasonDailyPattern, "")}
		o.AutoScaler.Status = *o.Status()
		assert.NotNil(t, o.AutoScaler.Status.Forecast)
		assert.True(t, meta.IsStatusConditionTrue(o.AutoScaler.Status.Conditions, v1alpha1.ConditionForecastUseful))

		o.AutoScaler.Spec.Forecast, o.Forecast = nil, forecast.Result{}
		assert.Nil(t, o.Status().Forecast)
		assert.Nil(t, meta.FindStatusCondition(o.Status().Conditions, v1alpha1.ConditionForecastUseful))
	})
	t.Run("has ScalingEffective only while decisions report it", func(t *testing.T) {
		o := managing()
		trace := o.Trace
		next := func(trace *v1alpha1.DecisionTrace, effect metav1.Condition) *metav1.Condition {
			o.Trace, o.Effect = trace, effect
			o.AutoScaler.Status = *o.Status()
			return meta.FindStatusCondition(o.AutoScaler.Status.Conditions, v1alpha1.ConditionScalingEffective)
		}
		assert.Nil(t, next(nil, metav1.Condition{}))
		assert.Equal(t, v1alpha1.ReasonPodsPending, next(trace, condition.False(v1alpha1.ReasonPodsPending, "")).Reason)
		assert.Equal(t, v1alpha1.ReasonNotEvaluated, next(nil, metav1.Condition{}).Reason)
		assert.Nil(t, next(trace, metav1.Condition{}))
	})
}

// The next process reads from the conditions whether to restore a count, so the order of their cases must not change that.
func TestRoundTrip(t *testing.T) {
	changes := []func(o *Outcome){
		func(o *Outcome) { o.AutoScaler.Spec.Paused = true },
		func(o *Outcome) { o.Target.Replicas = 0 },
		func(o *Outcome) { o.Target.Failure = "exceeded quota" },
		func(o *Outcome) { o.claimFails(&binding.ManagerError{Kind: binding.HPAKind}) },
		func(o *Outcome) { o.Claim.ManagersUnknown = errors.New("no") },
		func(o *Outcome) { o.Trace = nil },
		func(o *Outcome) { o.Write.Err = errors.New("no") },
		func(o *Outcome) { o.History.Contention = &v1alpha1.Contention{RetryTime: metav1.NewTime(noon)} },
	}
	for combination := range 1 << len(changes) {
		o := managing()
		for i, change := range changes {
			if combination&(1<<i) != 0 {
				change(o)
			}
		}
		r := stored.Read(&v1alpha1.AutoScaler{Status: *o.Status()}, nil, noon)
		assert.Equal(t, []bool{o.InCharge(), o.Stopped(), o.Claim.Yields(), o.Claim.Ownership != nil}, []bool{r.InCharge, r.Stopped, r.Yielded, r.Bound}, "%08b", combination)
	}
}

func TestIdleAfterAFailedEvaluation(t *testing.T) {
	o := outcomeAt(time.Minute)
	o.AutoScaler.Status.TargetUID, o.AutoScaler.Status.Idle = "d", true
	o.Target.Replicas = 0
	o.Err = assert.AnError
	assert.True(t, o.Status().Idle)
	o.Target.UID = "new"
	assert.False(t, o.Status().Idle, "a recreated workload does not inherit it")
}
