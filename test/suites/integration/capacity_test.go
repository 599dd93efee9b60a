//go:build integration

package integration

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

// manageKind creates the workload "web" of another kind, and its AutoScaler.
func (h *podsHarness) manageKind(kind workload.Kind, replicas int32, a *builders.AutoScaler) {
	h.Helper()
	enabled, err := workload.NewKinds(kinds.All)
	require.NoError(h, err)
	h.restartWith(func(o *controller.Options) { o.Kinds = enabled })
	h.create(kinds.New(kind, h.namespace, "web", replicas), a.Workload(kind, "web").Obj())
}

// scalerOfAnyKind returns a builder for an AutoScaler whose profile suits every kind.
func (h *harness) scalerOfAnyKind(semantics v1alpha1.MetricSemantics) *builders.AutoScaler {
	h.Helper()
	p := builders.MakeMetricProfile(h.namespace + "-any").Obj()
	p.Spec.Semantics, p.Spec.TargetKinds = semantics, []v1alpha1.KindName{v1alpha1.AllKinds}
	h.create(p)
	h.Cleanup(func() { _ = admin.Delete(context.Background(), p) })
	return builders.MakeAutoScaler(h.namespace, "web").Metric("load", p.Name, "100")
}

func (h *podsHarness) countOf(kind workload.Kind) int32 {
	h.Helper()
	w, err := workload.Get(h.Context(), admin, kind, h.key("web"))
	require.NoError(h, err)
	return w.Replicas
}

// reportPods sets the status of the workload "web", as its controller would.
func (h *harness) reportPods(kind workload.Kind, pods, ready int32) {
	h.Helper()
	status := fmt.Appendf(nil, `{"status":{"observedGeneration":1,"replicas":%d,"updatedReplicas":%d,"readyReplicas":%d}}`, pods, pods, ready)
	require.NoError(h, admin.Status().Patch(h.Context(), kinds.New(kind, h.namespace, "web", 0), client.RawPatch(types.MergePatchType, status)))
}

func (h *harness) requireRule(rule string) {
	h.Helper()
	assert.NotEmpty(h, h.requireCondition(h.get("web"), v1alpha1.ConditionScalingLimited, metav1.ConditionTrue, rule))
}

func jobsPerPod(target v1alpha1.Quantity) v1alpha1.MetricSpec {
	return v1alpha1.MetricSpec{Name: "jobs", Pods: &v1alpha1.PodsMetricSource{
		Metric: v1alpha1.MetricIdentifier{Name: "jobs"},
		Target: v1alpha1.MetricTarget{Type: v1alpha1.TargetAverageValue, AverageValue: target},
	}}
}

func TestWorkInPods(t *testing.T) {
	for name, tc := range map[string]struct {
		ready  bool
		warmup *int32
		want   int32
	}{
		"counts in workers that have been unready since they took a job": {want: 8},
		"counts in pods that have just become Ready":                     {ready: true, want: 8},
		"does not count during a warm-up that the user has set":          {ready: true, warmup: new(int32(300)), want: 4},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newPodsHarness(t, withoutWebhooks)
			h.restartWith(func(o *controller.Options) { o.MetricsAPIs.Custom = true })
			h.manage(4, builders.MakeAutoScaler(h.namespace, "web").Source(jobsPerPod("1")))
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.PodWarmupSeconds = tc.warmup })
			h.run(4, 2)
			for i := range h.pods[:2] {
				pod := &h.pods[i]
				pod.Ready, pod.Started, pod.ReadyChanged = tc.ready, h.clock.Now().Add(-time.Second), h.clock.Now().Add(time.Second)
			}
			h.poll()
			assert.Equal(t, tc.want, h.replicas())
		})
	}
}

func TestScaleDownOfAStatefulSet(t *testing.T) {
	start := func(t *testing.T, a func(*podsHarness) *builders.AutoScaler) *podsHarness {
		t.Helper()
		t.Parallel()
		h := newPodsHarness(t, withoutWebhooks)
		h.manageKind(kinds.StatefulSet, 6, a(h).Window(0))
		h.reportPods(kinds.StatefulSet, 6, 4)
		h.run(6, 0.28)
		for i := range h.pods[:2] {
			h.pods[i].Ready, h.pods[i].Phase = false, scaling.PodPending
		}
		h.metrics.Value(200)
		return h
	}
	onCPU := func(h *podsHarness) *builders.AutoScaler {
		return builders.MakeAutoScaler(h.namespace, "web").Utilization(v1alpha1.ResourceCPU, 60)
	}
	onTotal := func(h *podsHarness) *builders.AutoScaler { return h.scalerOfAnyKind(v1alpha1.SemanticsTotal) }

	t.Run("keeps the Ready pods that CPU needs", func(t *testing.T) {
		h := start(t, onCPU)
		h.poll()
		assert.EqualValues(t, 4, h.countOf(kinds.StatefulSet))
	})
	t.Run("keeps those that a total needs, until the first pods are Ready", func(t *testing.T) {
		h := start(t, onTotal)
		h.pollFor(3 * time.Minute)
		require.EqualValues(t, 4, h.countOf(kinds.StatefulSet))
		h.requireRule("LowOrdinalsNotReady")
		h.run(4, 0.28)
		h.pollFor(3 * time.Minute)
		assert.EqualValues(t, 2, h.countOf(kinds.StatefulSet))
	})
	t.Run("assumes the worst if the pods cannot be listed", func(t *testing.T) {
		h := start(t, onTotal)
		h.listErr = errInternal
		h.poll()
		assert.EqualValues(t, 4, h.countOf(kinds.StatefulSet))
	})
}

func TestAverageWithoutAReadyCount(t *testing.T) {
	t.Run("does not compound while pods may be starting", func(t *testing.T) {
		require.NoError(t, kinds.InstallCRDs(t.Context(), environment.Config))
		h := newPodsHarness(t, withoutWebhooks)
		h.manageKind(kinds.Cache, 2, h.scalerOfAnyKind(v1alpha1.SemanticsPerReplicaAverage))
		h.metrics.Value(200)
		h.pollFor(4 * time.Minute)
		require.EqualValues(t, 4, h.countOf(kinds.Cache))
		h.pollFor(2 * time.Minute)
		assert.EqualValues(t, 8, h.countOf(kinds.Cache), "the warm-up is over, and the value has not fallen")
	})
}

func TestSleepWithPods(t *testing.T) {
	start := func(t *testing.T, resource v1alpha1.ResourceName, minActive, maxReplicas int32) *podsHarness {
		t.Helper()
		t.Parallel()
		h := newPodsHarness(t)
		settings := v1alpha1.ScaleToZero{CooldownSeconds: new(int32(zeroCooldown / time.Second)), MinActiveReplicas: minActive}
		h.manage(2, h.queueWorker("web").Utilization(resource, 70).Bounds(0, maxReplicas).ScaleToZero(settings))
		h.metrics.Value(0)
		return h
	}
	t.Run("does not happen while they are overloaded at the maximum", func(t *testing.T) {
		h := start(t, v1alpha1.ResourceCPU, 2, 2)
		h.run(2, 1.5)
		h.pollFor(6 * time.Minute)
		assert.EqualValues(t, 2, h.replicas())
	})
	t.Run("does not happen while they are busy, and says so", func(t *testing.T) {
		h := start(t, v1alpha1.ResourceCPU, 1, 10)
		h.run(2, 0.55)
		h.pollFor(6 * time.Minute)
		assert.EqualValues(t, 2, h.replicas())
		h.requireRule("PodsBusy")
	})
	t.Run("happens although they use memory", func(t *testing.T) {
		h := start(t, v1alpha1.ResourceMemory, 1, 10)
		h.run(2, 0.55)
		h.requireIdle(h.pollFor(6 * time.Minute))
	})
	t.Run("happens although they crash", func(t *testing.T) {
		h := start(t, v1alpha1.ResourceCPU, 1, 10)
		h.run(2, 0)
		h.pods[0].Ready, h.pods[1].Ready = false, false
		h.reportPods(workload.Deployment, 2, 0)
		h.requireIdle(h.pollFor(16 * time.Minute))
	})
	for name, created := range map[string]int32{"waits for a whole cooldown after the first is Ready": 1, "also waits if that one is created late": 0} {
		t.Run(name, func(t *testing.T) {
			h := idleWorker(t)
			h.metrics.Value(100)
			h.next()
			h.reportPods(workload.Deployment, created, 0)
			h.metrics.Value(0)
			h.pollFor(5 * time.Minute)
			require.EqualValues(t, 1, h.replicas())
			h.requireRule("PodsStarting")
			h.reportPods(workload.Deployment, 1, 1)
			h.pollFor(zeroCooldown)
			require.EqualValues(t, 1, h.replicas())
			h.next()
			h.requireIdle(h.poll())
		})
	}
	t.Run("waits for the first to be created in a kind without a ready count", func(t *testing.T) {
		require.NoError(t, kinds.InstallCRDs(t.Context(), environment.Config))
		h := newPodsHarness(t, withoutWebhooks)
		settings := v1alpha1.ScaleToZero{CooldownSeconds: new(int32(zeroCooldown / time.Second))}
		h.manageKind(kinds.Rollout, 1, h.scalerOfAnyKind(v1alpha1.SemanticsTotal).Activation("0").Bounds(0, 10).ScaleToZero(settings))
		h.metrics.Value(100)
		h.poll()
		h.metrics.Value(0)
		h.pollFor(5 * time.Minute)
		require.EqualValues(t, 1, h.countOf(kinds.Rollout))
		h.requireRule("PodsStarting")
	})
}
