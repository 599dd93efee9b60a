//go:build integration

//nolint:thelper // the methods are the bodies of subtests, so failures belong to their lines
package integration

import (
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
)

// usePrometheus gives the workers the operator's own sampler, and a server for their queue and their jobs.
func (w *workers) usePrometheus() *fixture.MetricServer {
	w.Helper()
	server := fixture.NewMetricServer(w)
	server.Value(float64(w.needed))
	server.On("jobs_in_progress").PerPod("0", w.names()...)
	source, err := prometheus.NewClient([]prometheus.Endpoint{{Name: "main", URL: server.URL()}}, time.Now)
	require.NoError(w, err)
	sampler := prometheus.NewSampler(source, prometheus.SamplerOptions{Clock: clock.RealClock{}, Jitter: func() float64 { return 0 }})
	var running sync.WaitGroup
	running.Go(func() { _ = sampler.Run(w.Context()) })
	w.Cleanup(running.Wait)
	w.restartWith(func(o *controller.Options) { o.Sampler = sampler })

	queue := builders.MakeMetricProfile(w.namespace + "-queue").Query("sum(queue_length{namespace=$namespace})").Obj()
	jobs := builders.MakeMetricProfile(w.namespace + "-jobs").Obj()
	jobs.Spec.PerPod = &v1alpha1.PerPodQuery{Query: "sum by (pod) (jobs_in_progress{namespace=$namespace})"}
	require.NoError(w, w.cluster.Client.Create(w.Context(), queue))
	require.NoError(w, w.cluster.Client.Create(w.Context(), jobs))
	w.edit(func(s *v1alpha1.AutoScalerSpec) {
		s.PollIntervalSeconds = 5
		s.Metrics = builders.MakeAutoScaler("", "").Metric("queue", queue.Name, "1").Metric("jobs", jobs.Name, "").Obj().Spec.Metrics
		s.Metrics[1].BusyThreshold = "0"
		s.Metrics[1].MaxAgeSeconds = 300
	})
	w.until("the first samples", func() bool {
		status := w.autoScaler().Status
		if status.LastDecision == nil || status.LastDecision.Metrics[0].Name != "queue" {
			return false
		}
		return w.reason(v1alpha1.ConditionMetricsAvailable) == v1alpha1.ReasonSamplesValid
	})
	return server
}

func failWithError(a *fixture.Answer) { a.Status(http.StatusInternalServerError) }

// testUnseenJob begins a job after the last valid sample, in the pod that would go first.
func (c *busyCluster) testUnseenJob(fail func(*fixture.Answer)) func(*testing.T) {
	return func(t *testing.T) {
		w := c.start(t, workload.Deployment, 3)
		server := w.usePrometheus()
		queriesOfJobs := func() int {
			return len(slices.DeleteFunc(server.Requests(), func(r fixture.Request) bool { return !strings.Contains(r.Query, "jobs_in_progress") }))
		}
		names := w.names()
		w.busy = names[:1]
		w.setCost(w.pods()[w.busy[0]], "-5")
		fail(server.On("jobs_in_progress"))
		// A query is sent only after the response to the one before it has become a sample.
		sent := queriesOfJobs()
		w.await("a failed query", func() bool { return queriesOfJobs() >= sent+2 })

		server.Value(1)
		w.until("a decision on the lower load", func() bool { return w.replicas() < 3 || w.autoScaler().Status.Busy.Deadline != nil })
		require.EqualValues(t, 3, w.replicas())
		assert.Contains(t, w.waiting(), "3 of them for lack of a fresh sample")
		assert.Equal(t, "Valid", w.autoScaler().Status.LastDecision.Metrics[1].Validity, "the last valid sample still counts")

		server.On("jobs_in_progress").PerPod("0", names[1:]...)
		w.shrinkTo(1)
	}
}

// passDeadline evaluates before and after the time at which a wait with a deadline would end.
func (w *workers) passDeadline() {
	w.Helper()
	w.pass(time.Minute)
	w.clock.skip(defaultBusyWait)
	w.pass(2 * time.Minute)
}

// waitingForMarks evaluates until the scale-down waits without a deadline, and returns the message of the condition.
func (w *workers) waitingForMarks() string {
	w.Helper()
	var limited *metav1.Condition
	w.until("the wait without a deadline", func() bool {
		status := w.autoScaler().Status
		limited = meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionScalingLimited)
		return limited.Reason == scaling.RuleWaitingForBusyPods && status.Busy.Deadline == nil
	})
	assert.Contains(w, limited.Message, "with no deadline")
	return limited.Message
}

func (c *busyCluster) testWithoutMarks(t *testing.T) {
	w := c.start(t, workload.Deployment, 10)
	w.restartWith(withoutMarks)
	w.needed, w.busy = 3, w.names()[:3]
	w.passDeadline()
	require.EqualValues(t, 10, w.replicas())
	assert.Contains(t, w.waitingForMarks(), "config.markPods")

	w.restart()
	w.awaitReady(10)
	w.restartWith(withoutMarks)
	w.passDeadline()
	require.EqualValues(t, 10, w.replicas(), "after a restart")

	w.edit(func(s *v1alpha1.AutoScalerSpec) { s.MaxReplicas = 8 })
	w.waiting()
	w.passDeadline()
	w.until("the lowered maximum", func() bool { return len(w.pods()) == 8 && len(w.watched()) == 8 })
	w.busy = w.names()[:3]
	w.passDeadline()
	require.EqualValues(t, 8, w.replicas(), "within the maximum")

	w.busy = nil
	w.shrinkTo(3)
	assert.Zero(t, w.patches.Load())
}

func (c *busyCluster) testRolloutWithoutMarks(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	w.restartWith(withoutMarks)
	w.busy = w.names()[:1]
	w.pauseRollout()
	w.needed = 2
	w.passDeadline()
	require.EqualValues(t, 3, w.replicas())
	assert.Regexp(t, "during a rollout.*config.markPods", w.waitingForMarks())
}
