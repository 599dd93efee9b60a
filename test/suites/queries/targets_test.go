//go:build integration

package queries

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/utils/clock"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// pods has two Deployments, one of them with two pods.
const pods = `orders{namespace=$namespace,deployment="web",pod="web-1"} 10
orders{namespace=$namespace,deployment="web",pod="web-2"} 30
orders{namespace=$namespace,deployment="api",pod="api-1"} 7`

// forTarget selects one target from a query that returns many.
func (s *testEnv) forTarget(t *testing.T, target, template string) prometheus.MetricQuery {
	t.Helper()
	m := s.query(t, template)
	m.Target = target
	m.Series = prometheus.SeriesLabels{Namespace: "namespace", Target: "deployment"}
	return m
}

func TestOneAnswerServesManyTargets(t *testing.T) {
	t.Parallel()
	s, other := newTestEnv(t), newTestEnv(t)
	s.serve(pods)
	other.serve(`orders{namespace=$namespace,deployment="web"} 1000`)
	// The result covers both namespaces.
	all := fmt.Sprintf(`sum by (namespace, deployment) (orders{namespace=~"%s|%s"})`, s.namespace, other.namespace)
	s.waitFor(t, s.forTarget(t, "web", all), hasValue(40))
	other.waitFor(t, other.forTarget(t, "web", all), hasValue(1000))

	s.waitFor(t, s.forTarget(t, "api", all), hasValue(7))
	absent := s.forTarget(t, "none", all)
	assert.Equal(t, prometheus.ReasonNoData, s.sample(t, absent).Reason)
	absent.OnEmptyZero = true
	assert.True(t, hasValue(0)(s.sample(t, absent)), "the profile treats a missing series as zero")

	beyond := s.forTarget(t, "web", all)
	beyond.MaxSeries = 1
	assert.True(t, hasValue(40)(s.sample(t, beyond)), "the target's own series is always kept")
}

func TestTwoSeriesForOneTargetSpoilItForThatTargetOnly(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	s.serve(pods)
	const each = `orders{namespace=$namespace}`
	s.waitFor(t, s.forTarget(t, "api", each), hasValue(7))

	assert.Equal(t, prometheus.ReasonDuplicateSeries, s.sample(t, s.forTarget(t, "web", each)).Reason)
}

func TestThePodsOfAnAverageAreCounted(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	s.serve(`threads{namespace=$namespace,deployment="web",pod="web-1",pool="a"} 10
threads{namespace=$namespace,deployment="web",pod="web-1",pool="b"} 30
threads{namespace=$namespace,deployment="web",pod="web-2",pool="a"} 50
queue{namespace=$namespace} 5`)
	s.waitFor(t, s.query(t, `sum(threads{namespace=$namespace})`), hasValue(90))
	counted := func(q prometheus.MetricQuery) scaling.Sample {
		q.Pods = prometheus.PodCountQuery(q.Load)
		require.NotEmpty(t, q.Pods)
		return s.sample(t, q)
	}
	want := scaling.Sample{Value: 30, Replicas: 2, Validity: scaling.Valid}
	const one, each = `avg(threads{namespace=$namespace})`, `avg by (namespace, deployment) (threads{namespace=$namespace})`
	assert.Equal(t, want, counted(s.query(t, one)))
	assert.Equal(t, want, counted(s.forTarget(t, "web", each)))

	const unnamed = `avg(queue{namespace=$namespace})`
	assert.Equal(t, scaling.Sample{Value: 5, Validity: scaling.Valid}, counted(s.query(t, unnamed)), "the series has no pod label")
}

// With OnEmptyZero, a lost target would otherwise read as zero load.
func TestFC3_EmptyIsZeroOnlyWhileTheSourceIsHealthy(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	s.serve(`other{namespace=$namespace} 1`)
	m := s.withHealthCheck(t, s.query(t, `sum(orders{namespace=$namespace})`))
	m.OnEmptyZero = true
	s.waitFor(t, m, hasValue(0))
	s.serve(`orders{namespace=$namespace} 40`)
	s.waitFor(t, m, hasValue(40))

	s.failScrapes()

	s.waitFor(t, m, scaleUpOnly(prometheus.ReasonStaleSource), neverZero(t))
}

// wakeCounter counts notifications per subscriber.
type wakeCounter struct {
	mu    sync.Mutex
	times map[prometheus.Subscriber]int
}

func (w *wakeCounter) wake(id prometheus.Subscriber, _ bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.times[id]++
}

// bounds returns the lowest and highest count over all subscribers.
func (w *wakeCounter) bounds() (least, most int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, times := range w.times {
		if most = max(most, times); least == 0 || times < least {
			least = times
		}
	}
	if len(w.times) < subscribers {
		return 0, most
	}
	return least, most
}

const subscribers = 20

func target(i int) string { return fmt.Sprintf("web-%d", i) }

func subscriber(i int) prometheus.Subscriber { return prometheus.Subscriber("shop/" + target(i)) }

// startSampler subscribes all targets to one query through the federation proxy.
func startSampler(t *testing.T, s *testEnv, f *federation) (*prometheus.Sampler, *wakeCounter) {
	t.Helper()
	w := &wakeCounter{times: map[prometheus.Subscriber]int{}}
	sampler := prometheus.NewSampler(newClient(t, f.server.URL), prometheus.SamplerOptions{
		Clock: clock.RealClock{}, Jitter: func() float64 { return 0.5 }, Wake: w.wake,
	})
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- sampler.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		assert.NoError(t, <-ended)
	})
	for i := range subscribers {
		q := s.forTarget(t, target(i), `sum by (namespace, deployment) (orders{namespace=$namespace})`)
		q.Timeout = time.Second // otherwise the last valid sample would outlive the test's wait
		sampler.Subscribe(subscriber(i), time.Second, []prometheus.MetricQuery{q})
	}
	return sampler, w
}

func TestFC54_SamplerAsksPrometheusOnceForAllTargetsOfAQuery(t *testing.T) {
	t.Parallel()
	s, f := newTestEnv(t), newFederation(t)
	var page strings.Builder
	for i := range subscribers {
		fmt.Fprintf(&page, "orders{namespace=$namespace,deployment=%q} %d\n", target(i), i)
	}
	s.serve(page.String())
	s.waitFor(t, s.query(t, `count(orders{namespace=$namespace})`), hasValue(subscribers))

	sampler, w := startSampler(t, s, f)

	require.Eventually(t, func() bool { least, _ := w.bounds(); return least >= 3 }, waitTimeout, waitInterval)
	queryCount := f.queries()
	_, most := w.bounds()
	assert.LessOrEqual(t, queryCount, most+1, "one query per interval, plus one in flight")
	for i := range subscribers {
		samples, newest, ready := sampler.Samples(subscriber(i), time.Now())
		require.True(t, ready)
		assert.Equal(t, []scaling.Sample{{Value: float64(i), Validity: scaling.Valid, At: samples[0].At}}, samples)
		assert.WithinDuration(t, time.Now(), newest, waitTimeout)
	}

	s.failScrapes()

	for i := range subscribers {
		require.Eventually(t, func() bool {
			samples, _, ready := sampler.Samples(subscriber(i), time.Now())
			return ready && invalid(prometheus.ReasonNoData)(samples[0])
		}, waitTimeout, waitInterval)
	}
}
