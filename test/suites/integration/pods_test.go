//go:build integration

package integration

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/metrics/kubemetrics"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// podsHarness is a harness whose pods and their usage are set by the test, so that minutes pass at once.
// test/suites/twin and test/suites/operator have the real sources.
type podsHarness struct {
	*harness
	pods      []scaling.Pod
	usage     float64
	sampleAge time.Duration
	listErr   error
	watched   bool
}

func newPodsHarness(t *testing.T, labels ...string) *podsHarness {
	t.Helper()
	h := &podsHarness{harness: newHarness(t, labels...)}
	h.restartWith(func(o *controller.Options) { o.Pods, o.APISampler = h, h })
	return h
}

// run sets the number of pods. They are Ready, request 1 and use so much.
func (h *podsHarness) run(count int32, usage float64) {
	h.pods, h.usage = nil, usage
	for i := range count {
		h.pods = append(h.pods, scaling.Pod{Name: fmt.Sprintf("web-%d", i), Ready: true, Request: 1})
	}
}

func (h *podsHarness) Pods(context.Context, types.NamespacedName, kubepods.Query) ([]scaling.Pod, error) {
	h.watched = true
	return h.pods, h.listErr
}

func (h *podsHarness) Release(types.NamespacedName) { h.watched = false }

func (*podsHarness) Subscribe(prometheus.Subscriber, time.Duration, []kubemetrics.Query) {}

func (*podsHarness) Unsubscribe(prometheus.Subscriber) {}

func (h *podsHarness) Samples(_ prometheus.Subscriber, now time.Time) ([]scaling.Sample, time.Time, bool) {
	usage := &scaling.Usage{Pods: map[string]scaling.PodSample{}}
	for _, p := range h.pods {
		usage.Pods[p.Name] = scaling.PodSample{Value: h.usage, At: now.Add(-h.sampleAge)}
	}
	return []scaling.Sample{{Validity: scaling.Valid, At: now, Usage: usage}}, now, true
}

func (h *podsHarness) manageBy(resource v1alpha1.ResourceName, replicas int32) {
	h.Helper()
	h.manage(replicas, builders.MakeAutoScaler(h.namespace, "web").Utilization(resource, 60))
}

// manageByProfile scales on a profile with a query per pod, whose total needs 7 replicas.
func (h *podsHarness) manageByProfile() {
	h.Helper()
	p := builders.MakeMetricProfile(h.namespace + "-cpu").Obj()
	p.Spec.PerPod = &v1alpha1.PerPodQuery{Query: "usage_per_pod{namespace=$namespace}", Resource: v1alpha1.ResourceCPU, RelativeToRequest: true}
	h.create(p)
	h.Cleanup(func() { _ = admin.Delete(context.Background(), p) })
	h.metrics.Value(420)
	h.manage(4, builders.MakeAutoScaler(h.namespace, "web").Metric("cpu", p.Name, "60"))
}

func TestPodMetrics(t *testing.T) {
	t.Run("show the load, and write it at most every five minutes", func(t *testing.T) {
		h := newPodsHarness(t)
		h.manageBy(v1alpha1.ResourceCPU, 4)
		h.run(4, 0.57)
		assert.Equal(t, "57%/60%", h.poll().Status.Load)
		writes := h.statusWrites.Load()
		h.usage = 0.62
		assert.Equal(t, "57%/60%", h.pollFor(4*time.Minute).Status.Load)
		assert.Equal(t, "62%/60%", h.pollFor(12*time.Minute).Status.Load)
		assert.Equal(t, writes+1, h.statusWrites.Load(), "an unchanged load is not written again")
	})
	t.Run("release the pods when they are not needed", func(t *testing.T) {
		h := newPodsHarness(t)
		h.manageBy(v1alpha1.ResourceCPU, 4)
		h.run(4, 0.6)
		h.poll()
		require.True(t, h.watched)
		cpu := h.get("web").Spec.Metrics
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Metrics = h.autoscaler().Obj().Spec.Metrics })
		assert.Nil(t, meta.FindStatusCondition(h.next().Status.Conditions, v1alpha1.ConditionScalingEffective))
		assert.False(t, h.watched, "with another metric")
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Metrics = cpu })
		h.next()
		require.True(t, h.watched)
		h.remove("web")
		assert.False(t, h.watched, "after the deletion")
	})
	t.Run("fall back on a profile's total without the permission", func(t *testing.T) {
		h := newPodsHarness(t)
		h.listErr = apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("no right"))
		h.manageByProfile()
		assert.Contains(t, h.requireCondition(h.poll(), v1alpha1.ConditionMetricsAvailable, metav1.ConditionTrue, v1alpha1.ReasonPodsForbidden), "list and watch pods")
		assert.EqualValues(t, 7, h.replicas())
	})
	t.Run("say what a forecast needs", func(t *testing.T) {
		forecast := func(a *v1alpha1.AutoScaler) { a.Spec.Forecast = &v1alpha1.Forecast{Mode: v1alpha1.ForecastScale} }
		h := newPodsHarness(t)
		h.manageBy(v1alpha1.ResourceCPU, 4)
		h.run(4, 0.6)
		h.edit(forecast)
		assert.Contains(t, h.requireCondition(h.poll(), v1alpha1.ConditionForecastUseful, metav1.ConditionFalse, v1alpha1.ReasonNoHistory), "use a MetricProfile")

		h = newPodsHarness(t)
		h.manageByProfile()
		h.pods = []scaling.Pod{{Name: "web-0", Ready: true, Request: 1, PodLevel: true}}
		h.edit(forecast)
		assert.Contains(t, h.requireCondition(h.poll(), v1alpha1.ConditionForecastUseful, metav1.ConditionFalse, v1alpha1.ReasonNoHistory), "pod-level requests")
	})
}

func TestUnmeasuredPods(t *testing.T) {
	for name, tc := range map[string]struct {
		pod         scaling.Pod
		listErr     error
		ready       metav1.ConditionStatus
		reason, fix string
	}{
		"without a request":      {pod: scaling.Pod{Ready: true}, ready: metav1.ConditionFalse, reason: v1alpha1.ReasonMissingRequest, fix: "set resources.requests.cpu"},
		"without the container":  {pod: scaling.Pod{Ready: true, NoContainer: true}, ready: metav1.ConditionFalse, reason: v1alpha1.ReasonContainerNotFound, fix: "containerResource.container"},
		"that are Pending":       {pod: scaling.Pod{Phase: scaling.PodPending}, ready: metav1.ConditionTrue, reason: v1alpha1.ReasonNoMeasuredPods, fix: "kubectl get pods"},
		"that cannot be listed":  {listErr: apierrors.NewServiceUnavailable("down"), ready: metav1.ConditionTrue, reason: v1alpha1.ReasonPodsUnavailable, fix: "down"},
		"that may not be listed": {listErr: apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("no")), ready: metav1.ConditionTrue, reason: v1alpha1.ReasonPodsForbidden, fix: "its role"},
	} {
		t.Run(name+" hold the count and name the cause", func(t *testing.T) {
			h := newPodsHarness(t)
			h.manageBy(v1alpha1.ResourceCPU, 8)
			h.pods, h.listErr = []scaling.Pod{tc.pod}, tc.listErr
			a := h.poll()
			if tc.reason == v1alpha1.ReasonNoMeasuredPods { // That is normal in a workload's first two minutes.
				assert.Contains(t, h.requireCondition(a, v1alpha1.ConditionMetricsAvailable, metav1.ConditionUnknown, tc.reason), tc.fix)
				assert.Empty(t, h.events.take(tc.reason))
				a = h.pollFor(scaling.Patience + 30*time.Second)
			}
			assert.Contains(t, h.requireCondition(a, v1alpha1.ConditionMetricsAvailable, metav1.ConditionFalse, tc.reason), tc.fix)
			h.requireCondition(a, v1alpha1.ConditionReady, tc.ready, tc.reason)
			assert.Equal(t, "<unknown>/60%", a.Status.Load)
			assert.EqualValues(t, 8, h.replicas())
		})
	}
}

func TestScalingEffective(t *testing.T) {
	t.Run("warns of nothing while all pods start slowly", func(t *testing.T) {
		h := newPodsHarness(t)
		h.manageBy(v1alpha1.ResourceCPU, 1)
		h.pods = []scaling.Pod{{Name: "web-0", Request: 1, Started: h.clock.Now(), ReadyChanged: h.clock.Now()}}
		h.reportPods(workload.Deployment, 1, 0)
		a := h.pollFor(4 * time.Minute)
		h.requireCondition(a, v1alpha1.ConditionScalingEffective, metav1.ConditionTrue, v1alpha1.ReasonNoProblemSeen)
		h.requireCondition(a, v1alpha1.ConditionMetricsAvailable, metav1.ConditionUnknown, v1alpha1.ReasonNoMeasuredPods)
		assert.Empty(t, h.events.take(v1alpha1.ReasonNoMeasuredPods))

		a = h.pollFor(2 * time.Minute)
		assert.Contains(t, h.requireCondition(a, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonPodsNotReady), "podWarmupSeconds")
		h.requireCondition(a, v1alpha1.ConditionMetricsAvailable, metav1.ConditionFalse, v1alpha1.ReasonNoMeasuredPods)
	})
	t.Run("watches the pods of a total only while a report is due", func(t *testing.T) {
		h := newPodsHarness(t)
		h.metrics.Value(800)
		h.manage(4, h.autoscaler())
		h.reportPods(workload.Deployment, 4, 4)
		h.pollFor(time.Minute)
		require.Greater(t, h.replicas(), int32(4))
		assert.False(t, h.watched, "during a scale-up")
		h.pollFor(2 * time.Minute)
		assert.True(t, h.watched, "when the pods do not come")
		h.reportPods(workload.Deployment, 20, 20)
		h.pollFor(time.Minute)
		assert.False(t, h.watched, "when they have come")
	})
	t.Run("reports pods that stay Pending", func(t *testing.T) {
		h := newPodsHarness(t)
		h.manageBy(v1alpha1.ResourceCPU, 4)
		h.run(4, 0.6)
		h.pods[3] = scaling.Pod{Name: "web-3", Phase: scaling.PodPending, Started: h.clock.Now(), Unschedulable: true}
		h.reportPods(workload.Deployment, 4, 3)
		h.poll()
		h.requireCondition(h.pollFor(2*time.Minute-pollInterval), v1alpha1.ConditionScalingEffective, metav1.ConditionTrue, v1alpha1.ReasonNoProblemSeen)
		h.requireCondition(h.next(), v1alpha1.ConditionScalingEffective, metav1.ConditionFalse, v1alpha1.ReasonPodsPending)
		assert.Len(t, h.events.take(v1alpha1.ReasonPodsPending), 1)
	})
	for name, tc := range map[string]struct {
		usage  func(pods int32) float64
		status metav1.ConditionStatus
		reason string
	}{
		"reports memory that is the same for any number of pods": {func(int32) float64 { return 0.75 }, metav1.ConditionFalse, v1alpha1.ReasonMetricNotFalling},
		"does not report a load that divides up to the maximum":  {func(pods int32) float64 { return 20 / float64(pods) }, metav1.ConditionTrue, v1alpha1.ReasonNoProblemSeen},
	} {
		t.Run(name, func(t *testing.T) {
			h := newPodsHarness(t)
			h.manageBy(v1alpha1.ResourceMemory, 4)
			for range 12 {
				h.run(h.replicas(), tc.usage(h.replicas()))
				h.next()
			}
			require.EqualValues(t, 20, h.replicas())
			h.requireCondition(h.get("web"), v1alpha1.ConditionScalingEffective, tc.status, tc.reason)
		})
	}
}

func TestSchedulesAlone(t *testing.T) {
	t.Run("set the count without a metric", func(t *testing.T) {
		h := newHarness(t)
		h.deployment(2)
		a := builders.MakeAutoScaler(h.namespace, "web").UpAtOnce().Obj()
		begin := h.clock.Now().UTC()
		a.Spec.Metrics, a.Spec.Schedules = nil, []v1alpha1.Schedule{{Name: "peak", Start: begin.Format("4 15 * * *"), DurationSeconds: 180, MinReplicas: new(int32(8))}}
		h.create(a)
		h.poll()
		assert.EqualValues(t, 8, h.replicas())
		h.requireCondition(h.pollFor(4*time.Minute), v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonManaging)
		assert.EqualValues(t, 2, h.replicas())
		assert.Zero(t, h.metrics.RequestCount())
	})
}
