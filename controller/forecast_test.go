package controller

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// pastLoad is a load with a daily pattern that grows from 900 by so much two minutes after noon.
func pastLoad(growth ...float32) scaling.Sample {
	load := scaling.PastLoad{}
	for _, by := range growth {
		load = append(load, scaling.PastDay{Start: noon, Values: []float32{900, 900, 900 + by, 900 + by, 900 + by}})
	}
	return scaling.Sample{Validity: scaling.Valid, Past: &load}
}

// forecasting is an evaluation of an AutoScaler with 9 replicas at a load of 900.
func forecasting(mode v1alpha1.ForecastMode, past scaling.Sample) *evaluation {
	e := managing()
	e.autoScaler.Spec.Forecast = &v1alpha1.Forecast{Mode: mode}
	e.policy = scaling.Policy{MinReplicas: 2, MaxReplicas: 20, PollInterval: 15 * time.Second, Metrics: []scaling.Metric{{Name: "load", TargetPerReplica: 100}}}
	e.past, e.inputs = []scaling.Sample{past}, []metricInput{{}}
	e.target.replicas = 9
	decideAt(e, noon, 900)
	return e
}

func decideAt(e *evaluation, now time.Time, load float64) {
	e.now, e.samples = now, []scaling.Sample{{Validity: scaling.Valid, Value: load}}
	_, _ = New(Options{Clock: clocktesting.NewFakePassiveClock(now)}).decide(context.Background(), e)
	e.autoScaler.Status = *e.status()
}

func TestAForecastIsShownAndOnlyScaleActsOnIt(t *testing.T) {
	for mode, want := range map[v1alpha1.ForecastMode]int32{v1alpha1.ForecastOff: 9, v1alpha1.ForecastObserve: 9, v1alpha1.ForecastScale: 12} {
		e := forecasting(mode, pastLoad(0, 300, 300, 0))
		assert.Equal(t, want, e.trace.Result, mode)
		assert.Equal(t, mode == v1alpha1.ForecastScale, e.trace.Metrics[0].Forecast == 12)
		if mode == v1alpha1.ForecastOff {
			assert.Nil(t, e.forecast)
			continue
		}
		assert.Equal(t, &v1alpha1.ForecastStatus{
			Replicas: 12, Days: 4, LookaheadSeconds: 165,
			Reason: `metric "load": on at least 2 of the last 4 days the load grew by 300 within 165 s of 12:00 UTC`,
		}, e.forecast)
	}
}

func TestAForecastThatCannotBeMadeSaysWhy(t *testing.T) {
	for name, tc := range map[string]struct {
		past   scaling.Sample
		status metav1.ConditionStatus
		reason string
	}{
		"a daily pattern":  {pastLoad(300, 300, 300), metav1.ConditionTrue, v1alpha1.ReasonDailyPattern},
		"no daily pattern": {scaling.Sample{Validity: scaling.Valid}, metav1.ConditionFalse, v1alpha1.ReasonNoDailyPattern},
		"a new service":    {pastLoad(300, 300), metav1.ConditionFalse, v1alpha1.ReasonNoDailyPattern},
		"the query failed": {invalid("Timeout", "no answer"), metav1.ConditionUnknown, "Timeout"},
	} {
		e := forecasting(v1alpha1.ForecastScale, tc.past)
		c := e.forecastUseful()
		assert.Equal(t, tc.status, c.Status, name)
		assert.Equal(t, tc.reason, c.Reason, name)
		assert.Equal(t, tc.reason == v1alpha1.ReasonDailyPattern, e.forecast.Replicas > 0, name)
	}
}

func TestAForecastThatIsSwitchedOffLeavesNothingInTheStatus(t *testing.T) {
	e := forecasting(v1alpha1.ForecastScale, pastLoad(300, 300, 300))
	assert.NotNil(t, e.autoScaler.Status.Forecast)
	assert.True(t, meta.IsStatusConditionTrue(e.autoScaler.Status.Conditions, v1alpha1.ConditionForecastUseful))

	e.autoScaler.Spec.Forecast = nil
	decideAt(e, noon, 900)
	assert.Nil(t, e.status().Forecast)
	assert.Nil(t, meta.FindStatusCondition(e.status().Conditions, v1alpha1.ConditionForecastUseful))
}

// Each day at noon 3 more replicas are forecast.
func TestTheErrorIsKnownAfterADayAndAWeekOfUnneededReplicasIsReported(t *testing.T) {
	for load, want := range map[float64]int32{1200: 0, 1000: 67, 900: 100} {
		past := pastLoad(300, 300, 300)
		e := forecasting(v1alpha1.ForecastObserve, past)
		for day := range 9 {
			now := noon.AddDate(0, 0, day)
			for i := range *past.Past {
				(*past.Past)[i].Start = now
			}
			decideAt(e, now, 900)
			assert.Equal(t, want == 100 && day > 7, e.forecastUseful().Reason == v1alpha1.ReasonMostlyUnneeded, "day %d", day)
			decideAt(e, now.Add(2*time.Minute), load)
			decideAt(e, now.Add(4*time.Minute), 900)
			assert.Equal(t, want, e.forecast.ErrorPercent, "day %d", day)
			if day == 3 {
				e.state = restoredState(e.autoScaler, e.now)
			}
		}
	}
}

func TestAForecastLooksAheadAsFarAsNewPodsTook(t *testing.T) {
	for took, want := range map[time.Duration]time.Duration{40 * time.Second: 85 * time.Second, time.Hour: scaling.MaxLookahead} {
		f := tellingAt(t)
		e := f.evaluate(8)
		e.target.replicas = 8
		f.observeWrite(e)
		f.after(took)
		f.evaluate(8, func(e *evaluation) { e.base, e.target.replicas, e.target.ready = 8, 8, 8 })
		assert.Equal(t, want, e.lookahead())
		e.state.forecast.learnLookahead(want - time.Minute)
		assert.Equal(t, want-30*time.Second, e.lookahead(), "an average")
	}
}
