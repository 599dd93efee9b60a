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

func TestForecastUseful(t *testing.T) {
	t.Run("an average whose series have no pod label has no history", func(t *testing.T) {
		e := forecasting(v1alpha1.ForecastScale, scaling.Sample{Validity: scaling.Valid})
		e.policy.Metrics[0].Semantics = scaling.PerReplicaAverage
		e.samples[0] = e.withReplicas(0, scaling.Sample{Validity: scaling.Valid, Value: 100})
		c := e.forecastUseful()
		assert.Equal(t, v1alpha1.ReasonNoHistory, c.Reason)
		assert.Contains(t, c.Message, "the number of pods in the average is not known")

		e.samples[0] = e.withReplicas(0, scaling.Sample{Validity: scaling.Valid, Value: 100, Replicas: 9})
		assert.Equal(t, v1alpha1.ReasonNoDailyPattern, e.forecastUseful().Reason, "with a pod count")
	})
	t.Run("a metric that cannot be queried says nothing about a pattern", func(t *testing.T) {
		e := forecasting(v1alpha1.ForecastScale, scaling.Sample{})
		e.samples[0] = invalid("ProfileNotFound", "there is no such MetricProfile")
		c := e.forecastUseful()
		assert.Equal(t, metav1.ConditionUnknown, c.Status)
		assert.Equal(t, "ProfileNotFound", c.Reason)
	})
}

// startingPods is a workload with a forecast, polled every 15 s, whose pods become ready when a test says so.
type startingPods struct {
	*evaluation
	reconciler *Reconciler
	clock      *clocktesting.FakePassiveClock
	// readyAt has the time at which each pod becomes ready.
	readyAt []time.Time
}

// never is the startup time of a pod that is stuck.
const never = 1000 * time.Hour

func newStartingPods() *startingPods {
	clock := clocktesting.NewFakePassiveClock(noon)
	e := forecasting(v1alpha1.ForecastObserve, pastLoad())
	e.state = &state{}
	e.policy.MaxReplicas = 100
	w := &startingPods{evaluation: e, reconciler: New(Options{Clock: clock}), clock: clock, readyAt: make([]time.Time, 4)}
	w.poll(len(w.readyAt))
	return w
}

// poll evaluates a load that needs this many replicas, and lets a poll interval pass.
func (w *startingPods) poll(needed int) {
	w.now, w.target.replicas, w.target.ready = w.clock.Now(), 0, 0
	for _, at := range w.readyAt {
		w.target.replicas++
		if !at.After(w.now) {
			w.target.ready++
		}
	}
	w.samples = []scaling.Sample{{Validity: scaling.Valid, Value: float64(100 * needed)}}
	_, _ = w.reconciler.decide(context.Background(), w.evaluation)
	if needed != len(w.readyAt) {
		w.reconciler.Telemetry.observeWrite(w.evaluation)
	}
	w.clock.SetTime(w.now.Add(w.policy.PollInterval))
}

// add scales up by one pod for each startup time.
func (w *startingPods) add(startups ...time.Duration) *startingPods {
	w.poll(len(w.readyAt) + len(startups))
	for _, startup := range startups {
		w.readyAt = append(w.readyAt, w.now.Add(startup))
	}
	return w
}

func (w *startingPods) wait(d time.Duration) *startingPods {
	for range d / w.policy.PollInterval {
		w.poll(len(w.readyAt))
	}
	return w
}

func TestLookahead(t *testing.T) {
	const usual = 30 * time.Second
	// learned is a workload that has scaled up three times, with a look-ahead of 75 s.
	learned := func() *startingPods {
		return newStartingPods().add(usual).wait(time.Hour).add(usual).wait(time.Hour).add(usual).wait(time.Hour)
	}
	t.Run("follows the first scale-up that is faster than assumed", func(t *testing.T) {
		w := newStartingPods()
		assert.Equal(t, 165*time.Second, w.lookahead())
		assert.Equal(t, 75*time.Second, w.add(usual, usual).wait(time.Minute).lookahead())
	})
	t.Run("ignores a pod that never becomes ready", func(t *testing.T) {
		w := learned().add(usual, never, usual).wait(time.Hour)
		for range 6 {
			assert.Equal(t, 75*time.Second, w.add(usual).wait(time.Hour).lookahead())
		}
	})
	t.Run("ignores a scale-up whose only pod never becomes ready", func(t *testing.T) {
		w := learned().add(never).wait(5 * time.Minute)
		for range 6 {
			assert.Equal(t, 75*time.Second, w.add(usual).wait(time.Hour).lookahead())
		}
	})
	t.Run("ignores a single slow scale-up", func(t *testing.T) {
		assert.Equal(t, 75*time.Second, learned().add(time.Hour).wait(2*time.Hour).lookahead())
		assert.Equal(t, 165*time.Second, newStartingPods().add(time.Hour).wait(2*time.Hour).lookahead(), "the first one")
	})
	t.Run("keeps learning alongside a stuck pod", func(t *testing.T) {
		w := learned().add(never).wait(time.Hour)
		for range 3 {
			w.add(4 * time.Minute).wait(time.Hour)
		}
		assert.Equal(t, 285*time.Second, w.lookahead())
	})
	t.Run("does not take the pods of an earlier step for the new ones", func(t *testing.T) {
		w := newStartingPods()
		for range 40 {
			w.add(2 * time.Minute)
		}
		assert.Equal(t, 165*time.Second, w.wait(time.Hour).lookahead())
	})
	t.Run("has an upper limit", func(t *testing.T) {
		w := newStartingPods().add(time.Hour).wait(2 * time.Hour).add(time.Hour).wait(2 * time.Hour)
		assert.Equal(t, scaling.MaxLookahead, w.lookahead())
	})
	t.Run("survives a restart", func(t *testing.T) {
		w := learned()
		w.autoScaler.Status.Forecast = w.forecast
		w.state = restoredState(w.autoScaler, w.now)
		assert.Equal(t, 75*time.Second, w.wait(time.Minute).lookahead())
	})
}
