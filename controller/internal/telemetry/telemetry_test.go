package telemetry

import (
	"context"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	testingclock "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/decide"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/controller/internal/status"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env/builders"
)

var noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)

// cacheOf is a cache with these objects. As the real one it shares them with readers
// who ask for no copy.
type cacheOf struct {
	autoscalers []v1alpha1.AutoScaler
	profiles    []v1alpha1.MetricProfile
	deployments map[types.NamespacedName]*appsv1.Deployment
}

func (c *cacheOf) List(_ context.Context, into client.ObjectList, _ ...client.ListOption) error {
	switch list := into.(type) {
	case *v1alpha1.AutoScalerList:
		list.Items = c.autoscalers
	case *v1alpha1.MetricProfileList:
		list.Items = c.profiles
	}
	return nil
}

func (c *cacheOf) Get(_ context.Context, key types.NamespacedName, into client.Object, _ ...client.GetOption) error {
	if d := c.deployments[key]; d != nil {
		*into.(*appsv1.Deployment) = *d
		return nil
	}
	return apierrors.NewNotFound(schema.GroupResource{Group: "apps", Resource: "deployments"}, key.Name)
}

// telling is a Telemetry, its clock, and what it reads.
type telling struct {
	*Telemetry
	t     *testing.T
	clock *testingclock.FakePassiveClock
	cache *cacheOf
}

// tellingAt begins at noon; it does not lead.
func tellingAt(t *testing.T) *telling {
	t.Helper()
	c := &cacheOf{deployments: map[types.NamespacedName]*appsv1.Deployment{}}
	fake := testingclock.NewFakePassiveClock(noon)
	return &telling{Telemetry: New(c, workload.Kinds{}, c.workloads(), fake), t: t, clock: fake, cache: c}
}

// lead makes it lead until the test, or the returned function, ends that.
func (f *telling) lead() (end func()) {
	f.t.Helper()
	ctx, cancel := context.WithCancel(f.t.Context())
	done := make(chan error, 1)
	go func() { done <- f.Start(ctx) }()
	require.Eventually(f.t, func() bool { return f.leadingSince.Load() != nil }, 10*time.Second, time.Millisecond)
	return func() {
		cancel()
		require.NoError(f.t, <-done)
	}
}

func (f *telling) after(d time.Duration) { f.clock.SetTime(f.clock.Now().Add(d)) }

// series are those of a metric: its labels' values, in their order of name, and its
// value; of a histogram, the sum of the observations.
func (f *telling) series(name string) map[string]float64 {
	f.t.Helper()
	all := map[string]float64{}
	for _, m := range f.gather(name) {
		key := ""
		for _, l := range m.GetLabel() {
			key += "/" + l.GetValue()
		}
		switch {
		case m.GetGauge() != nil:
			all[key] = m.GetGauge().GetValue()
		case m.GetCounter() != nil:
			all[key] = m.GetCounter().GetValue()
		default:
			all[key] = m.GetHistogram().GetSampleSum()
		}
	}
	return all
}

// observed are the number and the sum of a histogram's observations.
func (f *telling) observed(name string) (n int, sum float64) {
	f.t.Helper()
	metrics := f.gather(name)
	require.Len(f.t, metrics, 1)
	return int(metrics[0].GetHistogram().GetSampleCount()), metrics[0].GetHistogram().GetSampleSum() //nolint:gosec // a small number
}

func (f *telling) gather(name string) []*dto.Metric {
	f.t.Helper()
	registry := prometheus.NewPedanticRegistry()
	require.NoError(f.t, registry.Register(f.Telemetry))
	families, err := registry.Gather()
	require.NoError(f.t, err)
	for _, family := range families {
		if family.GetName() == name {
			return family.GetMetric()
		}
	}
	return nil
}

// evaluation of the AutoScaler production/web, whose Deployment has 5 replicas, all
// ready, and whose one metric asks for so many.
func (f *telling) evaluation(result int32) *status.Outcome {
	a := builders.MakeAutoScaler("production", "web").UID("a").Obj()
	a.CreationTimestamp = metav1.NewTime(noon.Add(-time.Hour))
	e := &status.Outcome{Facts: count.Facts{Now: f.clock.Now(), AutoScaler: a}, Result: decide.Result{Base: 5}}
	e.Claim = count.Claim{Checked: true, Binding: &v1alpha1.ScaleBinding{}, Ownership: &binding.Ownership{TargetUID: "d"}}
	e.Target = target.Target{Key: "web", UID: "d", Replicas: 5, Ready: 5}
	e.Policy = scaling.Policy{MinReplicas: 2, MaxReplicas: 20, PollInterval: 15 * time.Second, Metrics: make([]scaling.Metric, 1)}
	e.Metrics.Samples = []scaling.Sample{{Value: float64(result) * 100, Validity: scaling.Valid}}
	e.Decision = scaling.Decision{Recommended: result, Desired: result, Replicas: result, TotalMetrics: 1, ValidMetrics: 1}
	e.Decision.Metrics[0] = scaling.MetricTrace{Validity: scaling.Valid, Raw: result, Bounded: result, Stabilized: result, Limited: result}
	traceAgain(e)
	return e
}

// traceAgain traces the decision after a change of it.
func traceAgain(e *status.Outcome) {
	o := scaling.Observation{Now: e.Now, Current: e.Base, Samples: e.Metrics.Samples}
	e.Trace = spec.Trace(&e.Policy, e.Schedule, &o, &e.Decision)
	e.WindowsComplete = decide.WindowsComplete(&e.Policy, &e.Memory, e.Now)
}

// evaluate goes through an evaluation up to its decision.
func (f *telling) evaluate(result int32, change ...func(*status.Outcome)) *status.Outcome {
	e := f.evaluation(result)
	for _, c := range change {
		c(e)
	}
	traceAgain(e)
	f.Begin(e.AutoScaler)
	f.Decided(e)
	return e
}

var web = types.NamespacedName{Namespace: "production", Name: "web"}

func TestTheDecisionLagIsOfTheArrivalThatWokeAndOncePerArrival(t *testing.T) {
	f := tellingAt(t)
	f.evaluate(5)
	n, _ := f.observed("autoscale_decision_lag_seconds")
	require.Zero(t, n, "a spec's change woke it: it has no lag, however old the answers are")

	f.Arrived(web)
	f.after(2 * time.Second)
	f.Arrived(web)
	f.evaluate(5)
	n, sum := f.observed("autoscale_decision_lag_seconds")
	assert.Equal(t, 1, n)
	assert.Equal(t, 2.0, sum, "from the first of the arrivals that the queue made one evaluation of")

	f.after(time.Second)
	f.evaluate(5)
	n, _ = f.observed("autoscale_decision_lag_seconds")
	assert.Equal(t, 1, n, "woken between two arrivals")
}

func TestDecisionLag(t *testing.T) {
	t.Run("leaves out the first decision of a new AutoScaler", func(t *testing.T) {
		f := tellingAt(t)
		f.Arrived(web)
		f.after(time.Minute)
		f.evaluate(5, func(e *status.Outcome) { e.AutoScaler.Status.LastDecision = nil })
		n, _ := f.observed("autoscale_decision_lag_seconds")
		assert.Zero(t, n)
	})
}

func TestAnArrivalDuringAnEvaluationIsTheNextOnes(t *testing.T) {
	f := tellingAt(t)
	e := f.evaluation(5)
	f.Begin(e.AutoScaler)
	f.Arrived(web)
	f.after(time.Second)
	f.Decided(e)
	n, _ := f.observed("autoscale_decision_lag_seconds")
	require.Zero(t, n)
	f.after(time.Second)
	f.evaluate(5)
	_, sum := f.observed("autoscale_decision_lag_seconds")
	assert.Equal(t, 2.0, sum)
}

func TestAnArrivalWhoseEvaluationDecidesNothingIsNoLagLater(t *testing.T) {
	f := tellingAt(t)
	f.Arrived(web)
	f.Begin(f.evaluation(5).AutoScaler) // and ends, as the Deployment is missing
	f.after(time.Hour)
	f.evaluate(5)
	n, _ := f.observed("autoscale_decision_lag_seconds")
	assert.Zero(t, n)
}

func TestTakeoverIsToldOncePerAutoScalerThatWasThereBefore(t *testing.T) {
	f := tellingAt(t)
	defer f.lead()()
	f.after(3 * time.Second)
	f.evaluate(5)
	f.after(15 * time.Second)
	f.evaluate(5)
	n, sum := f.observed("autoscale_takeover_seconds")
	assert.Equal(t, 1, n)
	assert.Equal(t, 3.0, sum)

	f.evaluate(5, func(e *status.Outcome) {
		e.AutoScaler.Name, e.AutoScaler.CreationTimestamp = "new", metav1.NewTime(noon.Add(time.Second))
	})
	n, _ = f.observed("autoscale_takeover_seconds")
	assert.Equal(t, 1, n, "nobody took that over")
}

func TestTheWriteLagIsFromTheDecisionToTheWrittenScale(t *testing.T) {
	f := tellingAt(t)
	e := f.evaluate(8)
	f.after(30 * time.Millisecond)
	f.observeWrite(e)
	n, sum := f.observed("autoscale_write_lag_seconds")
	assert.Equal(t, 1, n)
	assert.InDelta(t, 0.03, sum, 1e-9)
	f.Attempted(&status.Outcome{Write: count.Attempt{Err: binding.ErrOwnershipLost}})
	assert.Equal(t, map[string]float64{"/written": 1, "/ScaleConflict": 1}, f.series("autoscale_scale_writes_total"))
}

func TestAScaleUpIsReadyWhenAnEvaluationSeesAllItsReplicasReady(t *testing.T) {
	has := func(replicas, ready int32) func(*status.Outcome) {
		return func(e *status.Outcome) { e.Target.Replicas, e.Target.Ready = replicas, ready }
	}
	for name, tc := range map[string]struct {
		meanwhile, then func(*status.Outcome)
		want            float64 // 0: not told
	}{
		"all ready":                         {has(8, 6), has(8, 8), 40},
		"one is missing":                    {has(8, 6), has(8, 7), 0},
		"a ramp went on, its first step is": {has(12, 6), has(12, 8), 40},
		"lowered by hand meanwhile":         {has(3, 3), has(8, 8), 0},
		"a recreated one that is ready":     {has(8, 6), func(e *status.Outcome) { has(8, 8)(e); e.Target.UID = "new" }, 0},
		"another Deployment of that name":   {func(e *status.Outcome) { e.Target.UID = "new" }, has(8, 8), 0},
	} {
		t.Run(name, func(t *testing.T) {
			f := tellingAt(t)
			f.observeWrite(f.evaluate(8))
			f.after(20 * time.Second)
			f.evaluate(8, tc.meanwhile)
			f.after(20 * time.Second)
			f.evaluate(8, tc.then)
			_, sum := f.observed("autoscale_ready_lag_seconds")
			assert.Equal(t, tc.want, sum)
		})
	}
}

func TestAScaleDownEndsTheWaitForReadyReplicas(t *testing.T) {
	f := tellingAt(t)
	f.observeWrite(f.evaluate(8))
	f.observeWrite(f.evaluate(8, func(e *status.Outcome) { e.Base = 9 }))
	f.after(time.Minute)
	f.evaluate(8, func(e *status.Outcome) { e.Target.Replicas, e.Target.Ready = 8, 8 })
	n, _ := f.observed("autoscale_ready_lag_seconds")
	assert.Zero(t, n)
}

func TestDecisionsAreCountedByDirectionAndLimit(t *testing.T) {
	f := tellingAt(t)
	f.evaluate(8)
	f.evaluate(5)
	f.evaluate(4, func(e *status.Outcome) { e.Decision.Rule = scaling.RuleScaleDownStepLimited })
	f.evaluate(20, func(e *status.Outcome) { e.Decision.Rule = scaling.RuleAtMaxReplicas })
	assert.Equal(t, map[string]float64{"/up": 2, "/hold": 1, "/down": 1}, f.series("autoscale_decisions_total"))
	assert.Equal(t, map[string]float64{"/ScaleDownStepLimited": 1, "/AtMaxReplicas": 1}, f.series("autoscale_decisions_limited_total"))
}

func TestFC3_SamplesAreCountedByReason(t *testing.T) {
	f := tellingAt(t)
	e := f.evaluation(5)
	e.Metrics.Samples = []scaling.Sample{{Reason: "NoData"}, {Validity: scaling.Valid, Value: 1}, {Reason: v1alpha1.ReasonProfileNotFound}}
	orders := builders.MakeMetricProfile("orders").Obj()
	f.sampled(e, []*v1alpha1.MetricProfile{orders, orders, nil}, noon.Add(-4*time.Second))
	assert.Equal(t, map[string]float64{"/orders/NoData": 1, "/orders/Valid": 1, "//ProfileNotFound": 1}, f.series("autoscale_metric_samples_total"))
	_, age := f.observed("autoscale_sample_age_seconds")
	assert.Equal(t, 4.0, age)

	f.sampled(e, []*v1alpha1.MetricProfile{orders, orders, nil}, time.Time{})
	n, _ := f.observed("autoscale_sample_age_seconds")
	assert.Equal(t, 1, n, "without an answer there is no age")
}

func TestQueriesAreCountedByEndpointProfileAndReason(t *testing.T) {
	f := tellingAt(t)
	f.Queried("orders", "main", "", 40*time.Millisecond)
	f.Queried("orders", "main", "Timeout", 2*time.Second)
	assert.Equal(t, map[string]float64{"/main/orders/Answered": 1, "/main/orders/Timeout": 1}, f.series("autoscale_queries_total"))
	assert.InDelta(t, 2.04, f.series("autoscale_query_duration_seconds")["/main/orders"], 1e-9)
}

// ofProfiles are the metrics with a series per MetricProfile.
var ofProfiles = []string{
	"autoscale_queries_total", "autoscale_query_duration_seconds", "autoscale_metric_samples_total",
}

func TestTheSeriesOfAMetricProfileVanishWithIt(t *testing.T) {
	f := tellingAt(t)
	defer f.lead()()
	e := f.evaluation(5)
	f.cache.profiles = []v1alpha1.MetricProfile{*builders.MakeMetricProfile("orders").Obj(), *builders.MakeMetricProfile("gone").Obj()}
	for i := range f.cache.profiles {
		f.sampled(e, []*v1alpha1.MetricProfile{&f.cache.profiles[i]}, noon)
		f.Queried(f.cache.profiles[i].Name, "main", "", time.Second)
	}
	f.sampled(e, []*v1alpha1.MetricProfile{nil}, noon)
	for _, name := range ofProfiles[:2] {
		require.Len(t, f.series(name), 2, name)
	}
	f.cache.profiles = f.cache.profiles[:1]
	for _, name := range ofProfiles[:2] {
		assert.Len(t, f.series(name), 1, name)
	}
	assert.Equal(t, map[string]float64{"/orders/Valid": 1, "//Valid": 1}, f.series("autoscale_metric_samples_total"),
		"the series of metrics without a profile stays")
	assert.NotContains(t, f.profiles, "gone")
}

func TestNothingIsKeptOfADeletedAutoScaler(t *testing.T) {
	f := tellingAt(t)
	e := f.evaluate(5)
	f.Forget(web)
	// The rest of an evaluation that was under way brings nothing back.
	f.Decided(e)
	f.observeWrite(e)
	assert.Empty(t, f.observations)
}

func TestAnAutoScalerThatWasDeletedAndCreatedAgainIsAnotherOne(t *testing.T) {
	f := tellingAt(t)
	f.observeWrite(f.evaluate(8))
	again := f.evaluation(8).AutoScaler
	again.UID = "b"
	f.Begin(again)
	assert.Equal(t, &observation{uid: "b"}, f.observations[web])
}

func TestBusyPodsRemoved(t *testing.T) {
	t.Run("starts at 0, so that increase() sees the first removal", func(t *testing.T) {
		want := map[string]float64{"/WaitExpired": 0, "/MaxReplicasLowered": 0, "/OrderNotFollowed": 0}
		assert.Equal(t, want, tellingAt(t).series("autoscale_busy_pods_removed_total"))
	})
}

func (c *cacheOf) workloads() *workload.Cache {
	return workload.NewCache(workload.CacheOptions{Cached: c, Live: c})
}

func (f *telling) sampled(e *status.Outcome, profiles []*v1alpha1.MetricProfile, newest time.Time) {
	e.Metrics.Inputs, e.Metrics.Newest = nil, newest
	for _, p := range profiles {
		e.Metrics.Inputs = append(e.Metrics.Inputs, sampling.Input{Profile: p})
	}
	f.Sampled(e)
}

func TestLastDecision(t *testing.T) {
	f := tellingAt(t)
	a := f.evaluate(8, func(e *status.Outcome) { e.AutoScaler.UID = "old" }).AutoScaler
	require.NotNil(t, f.lastDecision(a, noon).desired)
	a.UID, a.Status = "new", v1alpha1.AutoScalerStatus{}
	assert.Nil(t, f.lastDecision(a, noon).desired, "a recreated AutoScaler has not decided yet")
}
