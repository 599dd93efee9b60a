package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/owner"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/metrics/kubemetrics"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

// fixture is a Reconciler with one AutoScaler, whose Deployment has the 5 replicas that its load needs.
type fixture struct {
	*fakeapi.Server
	t          *testing.T
	reconciler *Reconciler
	clock      *clocktesting.FakeClock
	scaler     *v1alpha1.AutoScaler
	deployment *appsv1.Deployment
	// need is the count that the metric calls for.
	need       int32
	subscribed bool
	// awaitsSamples is set until the first sample has arrived.
	awaitsSamples bool
	// failure is the reason why the metric has no valid sample, or empty.
	failure string
}

func (f *fixture) Subscribe(prometheus.Subscriber, time.Duration, []kubemetrics.Query) {
	f.subscribed = true
}

func (f *fixture) Unsubscribe(prometheus.Subscriber) { f.subscribed = false }

func (f *fixture) Samples(_ prometheus.Subscriber, now time.Time) ([]scaling.Sample, time.Time, bool) {
	if f.awaitsSamples {
		return []scaling.Sample{{Reason: v1alpha1.ReasonAwaitingSamples}}, time.Time{}, false
	}
	if f.failure != "" {
		return []scaling.Sample{{Validity: scaling.Invalid, Reason: f.failure, Message: "the query failed"}}, now, true
	}
	return []scaling.Sample{{Value: float64(f.need), Validity: scaling.Valid, At: now}}, now, true
}

func (*fixture) Eventf(_, _ runtime.Object, _, _, _, _ string, _ ...any) {}

// noQueries is the sampler of Prometheus, which the AutoScaler does not use.
type noQueries struct {
	sampling.Sampler[prometheus.MetricQuery]
}

func (noQueries) Unsubscribe(prometheus.Subscriber) {}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{t: t, clock: clocktesting.NewFakeClock(noon), need: 5, Server: fakeapi.New(t,
		fakeapi.Index{Of: &v1alpha1.ScaleBinding{}, Name: owner.BindingIndex, Values: owner.IndexBinding},
		fakeapi.Index{Of: &v1alpha1.AutoScaler{}, Name: binding.AutoScalerTarget, Values: binding.IndexAutoScaler},
		fakeapi.Index{Of: &autoscalingv2.HorizontalPodAutoscaler{}, Name: binding.ManagerTarget, Values: binding.IndexHPA},
	)}
	f.scaler = builders.MakeAutoScaler("shop", "web").UID("a").External("queue", "1").Window(60).Obj()
	f.deployment = builders.Deployment("shop", "web", 5)
	f.scaler.CreationTimestamp, f.deployment.UID, f.deployment.Status.ReadyReplicas = metav1.NewTime(noon), "d", 5
	f.Put(f.scaler, f.deployment)
	f.restart()
	return f
}

func (f *fixture) restart() {
	managers, err := binding.NewManagers(binding.ManagersOptions{Cached: f.Cached, Live: f.Live})
	require.NoError(f.t, err)
	f.reconciler = New(Options{
		Client: f.Cached, Managers: managers, Clock: f.clock, Events: f, Limits: v1alpha1.Limits{MaxReplicas: 100},
		Sampler: noQueries{}, APISampler: f, MetricsAPIs: v1alpha1.MetricsAPIs{External: true},
		Arbiter: binding.NewArbiter(binding.ArbiterOptions{
			Live: f.Live, Writer: f.Cached, Clock: f.clock, Managers: managers, IsValid: func(*v1alpha1.AutoScaler) bool { return true },
		}),
	})
}

func (f *fixture) reconcile() (ctrl.Result, error) {
	return f.reconciler.Reconcile(f.t.Context(), requestFor("shop", "web"))
}

// countAfter evaluates the AutoScaler after some time, and reads both objects again.
func (f *fixture) countAfter(wait time.Duration) int {
	f.clock.Step(wait)
	_, err := f.reconcile()
	require.NoError(f.t, err)
	f.Read(f.scaler)
	f.Read(f.deployment)
	return int(*f.deployment.Spec.Replicas)
}

// managing returns a fixture after its first evaluation.
func managing(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t)
	require.Equal(t, 5, f.countAfter(0))
	f.Requests = nil
	return f
}

func (f *fixture) setCount(replicas int32, writers []metav1.ManagedFieldsEntry) {
	f.deployment.Spec.Replicas, f.deployment.Status.ReadyReplicas, f.deployment.ManagedFields = &replicas, replicas, writers
	f.Put(f.deployment)
}

func (f *fixture) binding() *v1alpha1.ScaleBinding {
	b := &v1alpha1.ScaleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web"}}
	require.True(f.t, f.Read(b))
	return b
}

func TestReconcile(t *testing.T) {
	t.Run("writes nothing while the count fits", func(t *testing.T) {
		f := managing(t)
		assert.Equal(t, 5, f.countAfter(time.Second))
		assert.Empty(t, f.Writes())
	})
	t.Run("starts the window over for a recreated AutoScaler", func(t *testing.T) {
		f := managing(t)
		f.need = 2
		for range 3 {
			require.Equal(t, 5, f.countAfter(15*time.Second))
		}
		f.Remove(f.scaler)
		f.scaler.UID, f.scaler.Status = "b", v1alpha1.AutoScalerStatus{}
		f.Put(f.scaler)
		for range 3 {
			assert.Equal(t, 5, f.countAfter(15*time.Second))
		}
		for range 3 {
			f.countAfter(15 * time.Second)
		}
		assert.Less(t, f.countAfter(0), 5, "its own window has passed")
	})
	t.Run("keeps nothing of a deleted AutoScaler", func(t *testing.T) {
		f := managing(t)
		f.Remove(f.scaler)
		f.countAfter(time.Second)
		assert.Empty(t, f.reconciler.states.byName)
		assert.False(t, f.subscribed)
	})
	t.Run("drops the status of a workload that was recreated while no operator ran", func(t *testing.T) {
		f := managing(t)
		f.Remove(f.deployment)
		f.deployment.UID = "new"
		f.Put(f.deployment)
		f.restart()
		f.awaitsSamples = true
		f.countAfter(time.Second)
		assert.Equal(t, f.deployment.UID, f.scaler.Status.TargetUID)
		assert.Equal(t, v1alpha1.ReasonAwaitingSamples, condition.Find(&f.scaler.Status, v1alpha1.ConditionReady).Reason)
	})
	t.Run("backs off from a writer that keeps coming back", func(t *testing.T) {
		f := managing(t)
		for _, want := range []int{5, 5, 5, 2} {
			f.setCount(2, builders.AppliedBy("helm"))
			require.Equal(t, want, f.countAfter(time.Second))
		}
		assert.Equal(t, v1alpha1.PhaseContended, f.binding().Phase())
		assert.Equal(t, 2, f.countAfter(14*time.Second))
		assert.Equal(t, 5, f.countAfter(time.Second))
	})
	t.Run("does not evaluate a stopped workload until a person starts it", func(t *testing.T) {
		f := managing(t)
		f.setCount(0, nil)
		assert.Zero(t, f.countAfter(time.Second))
		assert.False(t, f.subscribed)
		assert.Equal(t, v1alpha1.ReasonNotEvaluated, condition.Find(&f.scaler.Status, v1alpha1.ConditionScalingLimited).Reason)
		f.restart()
		assert.Zero(t, f.countAfter(time.Hour))

		f.setCount(3, nil)
		assert.Equal(t, 5, f.countAfter(time.Second))
		assert.True(t, f.subscribed)
	})
	t.Run("does not take a cache that lags for another writer", func(t *testing.T) {
		f := managing(t)
		before := f.deployment.DeepCopy()
		f.need = 8
		require.Equal(t, 8, f.countAfter(time.Second))
		f.FreezeCache(f.scaler, f.binding(), before)
		f.Requests = nil
		result, err := f.reconcile()
		require.NoError(t, err)
		assert.Equal(t, retry.Soon, result.RequeueAfter)
		assert.Empty(t, f.Writes())
	})
	for name, tc := range map[string]struct {
		writers []metav1.ManagedFieldsEntry
		want    int
	}{"restores the count after a deploy": {builders.AppliedBy("helm"), 5}, "accepts a person's count": {builders.ScaledBy("kubectl"), 2}} {
		t.Run(name+" while no operator ran", func(t *testing.T) {
			f := managing(t)
			f.need = 2
			f.setCount(2, tc.writers)
			f.restart()
			assert.Equal(t, tc.want, f.countAfter(time.Second))
		})
	}
	t.Run("restores the count of the HPA that a deploy has replaced", func(t *testing.T) {
		f, hpa := newFixture(t), builders.HPA("shop", "old", "web")
		f.need = 2
		f.Put(hpa)
		require.Equal(t, 5, f.countAfter(0))
		f.reconciler.owner.Lowered.Observe(workload.Deployment, f.deployment.DeepCopy())
		f.Remove(hpa)
		f.setCount(2, builders.AppliedBy("helm"))
		assert.Equal(t, 5, f.countAfter(time.Second))
	})

	for name, tc := range map[string]struct {
		change  func(*fixture)
		phase   v1alpha1.ScaleBindingPhase
		samples bool
	}{
		"during a pause": {func(f *fixture) { f.scaler.Spec.Paused = true }, v1alpha1.PhaseHeld, true},
		"during an invalid one's pause": {func(f *fixture) {
			f.scaler.Spec.Paused, f.scaler.Spec.Metrics[0].External.Target.AverageValue = true, "0"
		}, v1alpha1.PhaseHeld, false},
		"as a dry run":              {func(f *fixture) { f.scaler.Spec.DryRun = true }, v1alpha1.PhaseFree, true},
		"while it is being deleted": {func(f *fixture) { f.scaler.DeletionTimestamp = new(metav1.NewTime(noon)) }, v1alpha1.PhaseFree, false},
		"alongside an HPA":          {func(f *fixture) { f.Put(builders.HPA("shop", "new", "web")) }, v1alpha1.PhaseContended, true},
		"without a workload":        {func(f *fixture) { f.Remove(f.deployment) }, v1alpha1.PhaseOrphaned, false},
	} {
		t.Run("opens the guard and does not scale "+name, func(t *testing.T) {
			f := managing(t)
			f.need = 8
			tc.change(f)
			f.scaler.Generation++
			f.Put(f.scaler)
			assert.Equal(t, 5, f.countAfter(time.Second))
			assert.False(t, f.binding().Closed())
			assert.Equal(t, tc.phase, f.binding().Phase())
			assert.Equal(t, tc.samples, f.subscribed)
		})
	}
}

func TestReconcileWithFaults(t *testing.T) {
	var result ctrl.Result
	scaleUp := func(f *fixture) (err error) {
		f.need = 8
		result, err = f.reconcile()
		return err
	}
	t.Run("the first evaluation", func(t *testing.T) {
		fakeapi.EachFault(t, newFixture, scaleUp, func(f *fixture, fault fakeapi.Fault, err error) {
			if fault.IsConflict() {
				require.NoError(f.t, err)
				assert.Equal(f.t, retry.Soon, result.RequeueAfter)
			} else if fault.Request != "cached get ScaleBinding" { // One of these reads only saves a live one.
				require.ErrorIs(f.t, err, fault.Err)
			}
			assert.Equal(f.t, 8, f.countAfter(time.Second))
			assert.Nil(f.t, f.scaler.Status.Contention, "its own write is no other writer's")
			assert.True(f.t, f.binding().Closed())
		})
	})
	t.Run("a deletion", func(t *testing.T) {
		remove := func(f *fixture) error { f.Remove(f.scaler); return scaleUp(f) }
		fakeapi.EachFault(t, managing, remove, func(f *fixture, _ fakeapi.Fault, err error) {
			assert.True(f.t, f.binding().Free() || err != nil || result.RequeueAfter > 0, "an unfinished release must be retried")
			assert.Equal(f.t, 5, f.countAfter(time.Second))
			assert.True(f.t, f.binding().Free())
		})
	})
}
