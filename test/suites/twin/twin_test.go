//go:build integration

package twin

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/podmodel"
	"example.com/platform/autoscale-operator/test/env/twinbed"
)

const (
	// pollInterval and scaleDownWindow are the defaults of both autoscalers.
	pollInterval    = 15 * time.Second
	scaleDownWindow = 5 * time.Minute
	// metricsLag is the longest time from a change in the pods to a decision that is based on it.
	metricsLag = 3 * pollInterval
	// awaitTimeout is far beyond anything that a case waits for.
	awaitTimeout = 10 * time.Minute
)

func TestTwin(t *testing.T) {
	selection := os.Getenv("TWIN")
	require.Contains(t, []string{"", "all"}, selection, "TWIN must be unset for the core cases, or all")
	cases := coreCases
	if selection == "all" {
		cases = slices.Concat(coreCases, furtherCases, incidentCases, releaseCases)
	}
	bed := startTestbed(t)
	// The cases mostly wait, so t.Parallel with its limit of one test per core would be too slow.
	var running sync.WaitGroup
	for _, c := range cases {
		namespace := bed.Namespace(t)
		for c := &c; c != nil; c = c.namesake {
			running.Go(func() { t.Run(c.name, func(t *testing.T) { runCase(t, bed, *c, namespace) }) })
		}
	}
	if selection == "all" {
		for _, c := range restartCases {
			t.Run(c.name, func(t *testing.T) {
				own := startTestbed(t)
				runCase(t, own, c, own.Namespace(t))
			})
		}
	}
	running.Wait()
}

// runCase plays a case under the HPA and, at the same time, under the operator with each source.
func runCase(t *testing.T, bed *twinbed.Bed, c twinCase, namespace string) {
	t.Helper()
	var hpa history
	var hpaRuns, sources sync.WaitGroup
	hpaRuns.Add(1)
	defer sources.Wait()
	defer hpaRuns.Done()
	for _, source := range operatorSources {
		sources.Go(func() {
			t.Run(source.name, func(t *testing.T) {
				ours := newTwin(t, bed, c, namespace, source).play(c.want.isFinal)
				hpaRuns.Wait()
				require.NotEmpty(t, hpa.changes, "the HPA did not finish the case")
				t.Logf("AutoScaler: %s; HPA: %s", ours, hpa)
				c.want.check(t, ours, hpa)
			})
		})
	}
	isFinal := func(count int32) bool { return c.want.hpaIsWrong || c.want.isFinal(count) }
	// The HPA's lowest count is a bound, so a last step down that waits for another window has to be seen.
	hasArrived := func(count int32) bool {
		return isFinal(count) && (c.want.hpaIsWrong || c.want.growth || count <= c.want.final)
	}
	hpa = newTwin(t, bed, c, namespace, hpaController).play(hasArrived)
	assert.True(t, isFinal(hpa.last()), "the case is not what it claims: the HPA's counts are %s, but should end at %d", hpa, c.want.final)
}

// twin is one of a case's three workloads with its autoscaler.
type twin struct {
	*testing.T
	twinCase
	bed        *twinbed.Bed
	service    *podmodel.Service
	workload   *workload
	autoscaler client.Object
}

// newTwin returns when the pods run under the initial load and the autoscaler has seen their metrics.
func newTwin(t *testing.T, bed *twinbed.Bed, c twinCase, namespace string, scaler autoscaler) *twin {
	t.Helper()
	kind := cmp.Or(c.kind, deployment)
	tw := &twin{T: t, twinCase: c, bed: bed, service: bed.Model.AddService(namespace, kind.service(scaler.name), c.app)}
	tw.workload = createWorkload(t, bed.Client, kind, client.ObjectKey{Namespace: namespace, Name: scaler.name}, c.replicas, c.pod)
	running := c.replicas - int32(len(c.app.Unschedulable)) //nolint:gosec // a few pods
	if c.app.MaxScheduled > 0 {
		running = min(running, c.app.MaxScheduled)
	}
	tw.await("the initial pods", func() bool { return tw.workload.readyPods() == running })
	tw.service.SetLoad(c.load)
	tw.await("the first samples", func() bool { return tw.isMeasured(int(running)) })

	tw.autoscaler = scaler.build(tw)
	require.NoError(t, bed.Client.Create(t.Context(), tw.autoscaler))
	t.Cleanup(tw.logAutoscalerIfFailed)
	tw.awaitMetrics()
	return tw
}

// isMeasured reports whether both the metrics API and Prometheus know the workload's pods.
func (tw *twin) isMeasured(pods int) bool {
	key := tw.workload.key
	sampled := 0
	for _, pod := range tw.bed.Model.PodMetrics(key.Namespace) {
		if pod.Labels[podmodel.ServiceLabel] == tw.workload.service() {
			sampled++
		}
	}
	const query = `count(
		irate(container_cpu_usage_seconds_total{%[1]s, container=%[2]q}[1m])
		and on (pod) kube_pod_status_ready{%[1]s, condition="true"} == 1
	) == %[3]d`
	matchers := fmt.Sprintf(`namespace=%q, pod=~%q`, key.Namespace, key.Name+tw.workload.kind.podSuffix)
	return sampled == pods && tw.bed.PrometheusHas(tw.T, fmt.Sprintf(query, matchers, mainContainer, pods))
}

// play runs the case's steps and then watches the replica count until it has settled.
func (tw *twin) play(isFinal func(count int32) bool) history {
	h := history{began: time.Now()}
	tw.workload.takeFewestReady()
	for _, step := range tw.steps {
		step(tw)
	}
	h.stepsDone = time.Now()
	tw.await("a stable replica count", func() bool {
		var err error
		h.changes, err = tw.workload.recorded()
		require.NoError(tw, err)
		// A recommendation that is too low only takes effect once it has filled the window.
		windowPassed := time.Since(h.began) > metricsLag+scaleDownWindow
		stable := min(time.Since(h.stepsDone), time.Since(h.changes[len(h.changes)-1].at)) > metricsLag
		overdue := time.Since(h.stepsDone) > 2*metricsLag+scaleDownWindow
		return windowPassed && stable && isFinal(h.last()) || overdue
	})
	h.fewestReady, h.finalReady = tw.workload.takeFewestReady(), tw.workload.readyPods()
	// An autoscaler that has lost its metrics would also keep the count. An HPA that is wrong may have
	// removed every pod that had any.
	if _, isOurs := tw.autoscaler.(*v1alpha1.AutoScaler); isOurs || !tw.want.hpaIsWrong {
		tw.awaitMetrics()
	}
	return h
}

func (tw *twin) awaitMetrics() {
	tw.Helper()
	tw.awaitWithin(2*metricsLag, "the autoscaler to report usable metrics", func() bool { return tw.hasMetrics(tw.autoscaler) })
}

func (tw *twin) await(what string, done func() bool) {
	tw.Helper()
	tw.awaitWithin(awaitTimeout, what, done)
}

func (tw *twin) awaitWithin(timeout time.Duration, what string, done func() bool) {
	tw.Helper()
	err := wait.PollUntilContextTimeout(tw.Context(), time.Second, timeout, true, func(context.Context) (bool, error) { return done(), nil })
	require.NoError(tw, err, "waiting for %s", what)
}

func (tw *twin) logAutoscalerIfFailed() {
	if !tw.Failed() {
		return
	}
	tw.autoscaler.SetManagedFields(nil)
	text, err := yaml.Marshal(tw.autoscaler)
	assert.NoError(tw, err)
	tw.Logf("the autoscaler, as last read:\n%s", text)
}
