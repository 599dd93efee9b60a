//go:build integration

//nolint:thelper // the methods are the bodies of subtests, so failures belong to their lines
package integration

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/kinds"
	"example.com/platform/autoscale-operator/test/env/script"
)

const newVersion = `{"spec": {"template": {"metadata": {"annotations": {"version": "2"}}}}}`

func (w *workers) patch(obj client.Object, body string) {
	w.Helper()
	require.NoError(w, w.cluster.Client.Patch(w.Context(), obj, client.RawPatch(types.MergePatchType, []byte(body))))
}

// pass evaluates every minute, which is often enough for the windows.
func (w *workers) pass(d time.Duration) {
	w.Helper()
	for range d / time.Minute {
		w.poll()
		w.clock.skip(time.Minute)
	}
	w.poll()
}

func (w *workers) reason(condition string) string {
	w.Helper()
	c := meta.FindStatusCondition(w.autoScaler().Status.Conditions, condition)
	require.NotNil(w, c, condition)
	return c.Reason
}

// workerProfiles serves the samples of the workers for MetricProfiles.
type workerProfiles struct{ *workers }

func (workerProfiles) Subscribe(prometheus.Subscriber, time.Duration, []prometheus.MetricQuery) {}

func (c *busyCluster) testManual(t *testing.T) {
	w := c.start(t, workload.Deployment, 8)
	for _, page := range []string{"scale-to-zero", "busy-pods"} {
		profile := script.Object[v1alpha1.MetricProfile](t, page, "MetricProfile")
		profile.Spec.AllowedNamespaces[0] = v1alpha1.NamespaceName(w.namespace)
		require.NoError(t, c.Client.Create(t.Context(), profile))
	}
	a := script.Object[v1alpha1.AutoScaler](t, "busy-pods", "AutoScaler")
	a.Spec.TargetRef.Name = "web"
	w.restartWith(func(o *controller.Options) { o.Sampler = workerProfiles{w} })
	w.edit(func(s *v1alpha1.AutoScalerSpec) { *s = a.Spec })

	for _, work := range []struct{ waiting, running int32 }{{30, 8}, {0, 8}, {0, 1}, {0, 0}} {
		w.needed, w.busy = work.waiting, w.names()[:work.running]
		w.pass(7 * time.Minute)
		w.shrinkTo(int(work.running))
		w.clock.skip(time.Duration(*a.Spec.MaxBusyWaitSeconds) * time.Second)
		w.pass(7 * time.Minute)
		require.Nil(t, w.autoScaler().Status.Busy.WaitingSince, "%+v", work)
		require.Equal(t, work.running, w.replicas(), "%+v", work)
	}
}

// testFailingRollout deploys a version whose pods never run.
func (c *busyCluster) testFailingRollout(kind workload.Kind, deploy string) func(*testing.T) {
	return func(t *testing.T) {
		w := c.start(t, kind, 4)
		w.patch(w.workload().Object, deploy)
		w.await("the rollout", func() bool { return w.workload().Ready == 3 && w.workload().Rollout() != nil })
		if deploy == newVersion {
			w.failNewPods(map[workload.Kind]int{workload.Deployment: 2, kinds.StatefulSet: 1}[kind])
		} else {
			w.await("the rejection", func() bool { return w.workload().Failure() != "" })
		}
		w.needed = 1
		w.pass(3 * time.Minute)
		require.EqualValues(t, 4, w.replicas())
		assert.Equal(t, scaling.RuleRolloutInProgress, w.reason(v1alpha1.ConditionScalingLimited))
		assert.Equal(t, "RolloutStalled", w.reason(v1alpha1.ConditionScalingEffective))

		w.restart()
		w.awaitReady(3)
		w.busy = w.names()[:1]
		w.poll()
		assert.Equal(t, "RolloutStalled", w.reason(v1alpha1.ConditionScalingEffective), "after a restart")
		w.clock.skip(defaultBusyWait)
		w.pass(time.Minute)
		require.EqualValues(t, 4, w.replicas())

		w.needed = 4
		if kind == workload.Deployment {
			w.until("another pod of the old revision", func() bool { return w.workload().Rollout().Old >= 4 })
		}
		w.poll()
		assert.Equal(t, map[workload.Kind]int32{workload.Deployment: 5, kinds.StatefulSet: 4}[kind], w.replicas())
		if kind == workload.Deployment {
			// This cluster has no scheduler, so the added pods find no room.
			w.pass(time.Minute)
			require.EqualValues(t, 5, w.replicas(), "a node may still come")
			w.restart()
			w.awaitReady(3)
			w.busy = nil
			w.pass(3 * time.Minute)
			assert.EqualValues(t, 4, w.replicas(), "the raise is taken back, even after a restart")
		}
	}
}

// failNewPods waits for so many Pending pods, and reports that their image cannot be pulled.
func (w *workers) failNewPods(count int) {
	w.Helper()
	status := mergePatch(`{"status": {"containerStatuses": [{"name": "app", "state": {"waiting": {"reason": "ImagePullBackOff"}}}]}}`)
	w.await("the failing pods", func() bool {
		for _, pod := range w.pods() {
			if pod.Status.Phase == corev1.PodPending {
				require.NoError(w, w.cluster.Client.Status().Patch(w.Context(), pod, status))
			}
		}
		return len(slices.DeleteFunc(w.watched(), func(p scaling.Pod) bool { return !p.CannotStart })) == count
	})
}

func (c *busyCluster) testUndoneRollout(t *testing.T) {
	w := c.start(t, workload.Deployment, 4)
	first := w.pods()[w.names()[0]].Labels
	isNewest := func() bool {
		revision, err := w.workload().NewestRevision(t.Context(), w.operator.options.Arbiter.Live)
		require.NoError(t, err)
		return revision.Selector.Matches(labels.Set(first))
	}
	w.patch(w.workload().Object, newVersion)
	w.await("the second revision", func() bool { return !isNewest() })
	w.patch(w.workload().Object, `{"spec": {"template": {"metadata": {"annotations": null}}}}`)
	w.await("the oldest ReplicaSet to be the newest revision", isNewest)
}

// pauseRollout adds a Ready pod of a new revision to three old ones.
func (w *workers) pauseRollout() {
	w.Helper()
	w.patch(w.workload().Object, newVersion)
	w.await("the surge pod", func() bool { return len(w.pods()) == 4 })
	w.patch(w.workload().Object, `{"spec": {"paused": true}}`)
	w.await("the pause", func() bool {
		d := w.workload().Object.(*appsv1.Deployment)
		return d.Status.ObservedGeneration == d.Generation
	})
	for _, pod := range w.pods() {
		w.setReady(pod, corev1.ConditionTrue)
	}
	w.awaitReady(4)
}

func (c *busyCluster) testPausedRollout(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	w.busy = w.names()[:1]
	w.setCost(w.pods()[w.busy[0]], "-5") // Without marks it would go first.
	w.pauseRollout()
	w.needed = 2
	assert.Contains(t, w.waiting(), "during a rollout")
	assert.EqualValues(t, 3, w.replicas())
	assert.Zero(t, w.patches.Load())
	w.clock.skip(defaultBusyWait)
	w.until("the scale-down", func() bool { return len(w.pods()) == 3 })
	assert.Subset(t, w.names(), w.busy)
}

func (c *busyCluster) testBarePod(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	w.busy = w.names()[:1]
	template := w.workload().Template()
	bare := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: "debug", Labels: template.Labels}, Spec: template.Spec}
	require.NoError(t, c.Client.Create(t.Context(), bare))
	w.await("the bare pod", func() bool { return len(w.watched()) == 4 })
	w.needed = 1
	w.until("the scale-down", func() bool { return len(w.pods()) == 2 })
	assert.Equal(t, []string{"debug", w.busy[0]}, w.names())
	assert.Empty(t, w.marked())
}

func (c *busyCluster) testOrderedStatefulSet(t *testing.T) {
	w := c.startWith(t, kinds.StatefulSet, 4, "OrderedReady")
	slow := w.pods()["web-3"]
	w.patch(slow, `{"metadata": {"finalizers": ["example.com/slow-shutdown"]}}`)
	w.needed = 1
	w.until("the first removal", func() bool { return len(w.pods()) == 3 })
	w.pass(time.Minute)
	require.EqualValues(t, 3, w.replicas())
	w.busy = []string{"web-1"}
	w.patch(slow, `{"metadata": {"finalizers": null}}`)
	w.shrinkTo(2)
}

func (c *busyCluster) testJobAfterDeadline(t *testing.T) {
	w := c.startWith(t, kinds.StatefulSet, 3, "OrderedReady")
	slow := w.pods()["web-2"]
	w.patch(slow, `{"metadata": {"finalizers": ["example.com/slow-shutdown"]}}`)
	w.needed, w.busy = 1, []string{"web-2"}
	w.waiting()
	w.clock.skip(defaultBusyWait)
	w.until("the first removal", func() bool { return len(w.pods()) == 2 })
	w.busy = append(w.busy, "web-1")
	w.poll()
	w.patch(slow, `{"metadata": {"finalizers": null}}`)
	w.reported("WaitExpired", 1)
}

func (c *busyCluster) testSteps(t *testing.T) {
	w := c.start(t, workload.Deployment, 4)
	w.edit(func(s *v1alpha1.AutoScalerSpec) {
		s.Behavior.ScaleDownMaxStep = builders.MakeAutoScaler("", "").Steps(1, 1).Obj().Spec.Behavior.ScaleDownMaxStep
	})
	w.needed, w.busy = 2, w.names()
	w.waiting()
	w.clock.skip(defaultBusyWait)
	w.reported("WaitExpired", 3)
	w.restart()
	w.awaitReady(3)
	w.until("the next step", func() bool { return w.replicas() == 2 })
}

func (c *busyCluster) testResetWait(t *testing.T) {
	w := c.start(t, workload.Deployment, 2)
	w.needed, w.busy = 1, w.names()
	w.waiting()
	first := w.autoScaler().Status.Busy.Deadline
	w.needed = 2
	w.pass(time.Minute)
	w.restart()
	w.awaitReady(2)
	w.needed = 1
	w.waiting()
	assert.GreaterOrEqual(t, w.autoScaler().Status.Busy.Deadline.Sub(first.Time), time.Minute)
}

func (c *busyCluster) testHoldAfterLoss(t *testing.T) {
	w := c.start(t, workload.Deployment, 4)
	w.atTheLastMoment(func() {
		require.True(t, w.overwriteMarks())
	})
	w.needed, w.busy = 3, w.names()[:3]
	w.reported("OrderNotFollowed", 3)
	w.restart()
	w.awaitReady(3)
	w.needed = 2
	assert.Contains(t, w.waiting(), "an earlier scale-down removed a busy pod")
	assert.EqualValues(t, 3, w.replicas())
}

func (c *busyCluster) testTwoMetrics(t *testing.T) {
	w := c.start(t, workload.Deployment, 4)
	w.edit(func(s *v1alpha1.AutoScalerSpec) {
		s.Metrics = append(s.Metrics, builders.MakeAutoScaler("", "").BusyByCPU("200m").Obj().Spec.Metrics...)
	})
	w.needed, w.busy, w.computing = 1, w.names()[:1], w.names()[3:]
	w.shrinkTo(2)
	w.waiting()
	assert.Equal(t, slices.Concat(w.busy, w.computing), w.names())
	w.computing = nil
	w.shrinkTo(1)
}
