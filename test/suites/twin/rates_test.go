//go:build release

package twin

import (
	"os"
	"strconv"
	"testing"
	"time"

	"github.com/prometheus/prometheus/prompb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/backfill"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/podmodel"
	"example.com/platform/autoscale-operator/test/env/process"
	"example.com/platform/autoscale-operator/test/env/promserver"
	"example.com/platform/autoscale-operator/test/env/twinbed"
)

const (
	// loadedReplicas is what ratedLoad needs, at 100 per replica.
	loadedReplicas = 16
	ratedLoad      = 1590
	// scrapeSeconds is also the number of counters, so that one of them is scraped in each second.
	scrapeSeconds = 15
	sampleDelay   = 20 * time.Second
)

// ratedServices has the query of each service. All read the same counters, and none has a scale-down window.
var ratedServices = map[string]string{
	"one-minute":  "sum(rate(requests_total{namespace=$namespace}[1m]))",
	"two-minutes": "sum(rate(requests_total{namespace=$namespace}[2m]))",
	"offset":      "sum(rate(requests_total{namespace=$namespace}[2m] offset 30s))",
}

// remoteWriter sends a service's counters to Prometheus, each sample sampleDelay after its scrape.
type remoteWriter struct {
	*twinbed.Bed
	namespace string
	// isDown is set while Prometheus is stopped. The samples of that time are lost.
	isDown   bool
	load     float64
	requests float64
	scraped  time.Time
}

func (w *remoteWriter) write(t *testing.T) {
	t.Helper()
	var series []prompb.TimeSeries
	for w.scraped.Before(time.Now().Add(-sampleDelay - time.Second)) {
		w.scraped = w.scraped.Add(time.Second)
		w.requests += w.load
		pod := strconv.FormatInt(w.scraped.Unix()%scrapeSeconds, 10)
		series = append(series, prompb.TimeSeries{
			Labels:  backfill.Labels(map[string]string{"__name__": "requests_total", "namespace": w.namespace, "pod": pod}),
			Samples: []prompb.Sample{{Timestamp: w.scraped.UnixMilli(), Value: w.requests / scrapeSeconds}},
		})
	}
	if !w.isDown {
		require.NoError(t, backfill.Write(t.Context(), w.PrometheusURL, series))
	}
}

// watch writes samples until all services have a count or the time is over, and reports which came first.
// No service may fall below loadedReplicas meanwhile.
func (w *remoteWriter) watch(t *testing.T, length time.Duration, count int32) (reached bool) {
	t.Helper()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for end := time.Now().Add(length); !reached && time.Now().Before(end); <-tick.C {
		w.write(t)
		var deployments appsv1.DeploymentList
		require.NoError(t, w.Client.List(t.Context(), &deployments, client.InNamespace(w.namespace)))
		reached = true
		for _, d := range deployments.Items {
			require.GreaterOrEqual(t, *d.Spec.Replicas, int32(loadedReplicas), d.Name)
			reached = reached && *d.Spec.Replicas == count
		}
	}
	return reached
}

func (w *remoteWriter) hold(t *testing.T, length time.Duration) {
	t.Helper()
	require.False(t, w.watch(t, length, 2*loadedReplicas))
}

func (w *remoteWriter) assertMetricsAvailable(t *testing.T) {
	t.Helper()
	var autoscalers v1alpha1.AutoScalerList
	require.NoError(t, w.Client.List(t.Context(), &autoscalers, client.InNamespace(w.namespace)))
	for _, a := range autoscalers.Items {
		assert.True(t, meta.IsStatusConditionTrue(a.Status.Conditions, v1alpha1.ConditionMetricsAvailable), "%s: %v", a.Name, a.Status.Conditions)
	}
}

func TestRates(t *testing.T) {
	tools, err := binaries.Build(t.Context(), os.Stderr, binaries.Prometheus)
	require.NoError(t, err)
	w := &remoteWriter{Bed: twinbed.Start(t), load: ratedLoad}
	w.StartPods(t, podmodel.Options{})
	w.namespace = w.Namespace(t)
	address := env.FreeAddress(t)
	w.PrometheusURL = "http://" + address
	server, err := promserver.StartWith(t.Context(), tools.Path(binaries.Prometheus), t.TempDir(), address, promserver.Options{Flags: backfill.Flags})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, server.Stop()) })
	w.InstallOperator(t)

	w.scraped = time.Now().Add(-5 * time.Minute).Truncate(time.Second)
	for name, query := range ratedServices {
		require.NoError(t, w.Client.Create(t.Context(), builders.MakeMetricProfile(name).Query(query).Obj()))
		require.NoError(t, w.Client.Create(t.Context(), builders.Deployment(w.namespace, name, loadedReplicas)))
	}
	w.hold(t, 5*time.Second)
	for name := range ratedServices {
		a := builders.MakeAutoScaler(w.namespace, name).Target(name).Bounds(2, 40).Tolerance("0").Metric("load", name, "100")
		require.NoError(t, w.Client.Create(t.Context(), a.Obj()))
		w.write(t)
	}

	t.Log("late samples remove no replica")
	w.hold(t, time.Minute)
	w.assertMetricsAvailable(t)

	for _, outage := range []time.Duration{40 * time.Second, 100 * time.Second} {
		t.Logf("neither does an outage of %s", outage)
		w.isDown = true
		require.NoError(t, server.Stop())
		w.hold(t, outage)
		restarted, err := process.Start(t.Context(), server.Spec())
		require.NoError(t, err)
		server = restarted
		w.isDown = false
		w.hold(t, 3*time.Minute)
		w.assertMetricsAvailable(t)
	}

	for _, factor := range []int32{2, 1} {
		t.Logf("the count follows a load of %d times the first", factor)
		w.load = float64(factor * ratedLoad)
		require.True(t, w.watch(t, 4*time.Minute, factor*loadedReplicas), "%d replicas", factor*loadedReplicas)
	}
}
