//go:build integration

package queries

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// counter grows by 100 per second from now on.
func counter() func(now time.Time) string {
	start := time.Now()
	return func(now time.Time) string {
		return fmt.Sprintf(`orders_total{namespace=$namespace,deployment="web"} %d`, 1000+now.Sub(start).Milliseconds()/10)
	}
}

// neverZero checks that a lost source is not mistaken for an idle service.
func neverZero(t *testing.T) func(scaling.Sample) {
	t.Helper()
	return func(s scaling.Sample) { assert.False(t, s.Validity == scaling.Valid && s.Value == 0, "%+v", s) }
}

func TestFC3_FC9_SeriesOfALostTargetIsNoDataAndNeverZero(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	load := s.query(t, `sum(orders{namespace=$namespace,deployment=$target})`)
	s.waitFor(t, load, invalid(prometheus.ReasonNoData))
	s.serve(`orders{namespace=$namespace,deployment="web"} 40`)
	s.waitFor(t, load, hasValue(40), neverZero(t))

	s.failScrapes()

	s.waitFor(t, load, invalid(prometheus.ReasonNoData), neverZero(t))
}

// rate() divides by the full window even when few samples remain, so a lost target looks like a
// falling load with fresh samples. Only a freshness query detects it.
func TestFC9_RateOfALostTargetFallsLikeALoadThatFreshnessDoesNotBelieve(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	plain := s.query(t, `sum(rate(orders_total{namespace=$namespace,deployment=$target}[6s]))`)
	guarded := s.withHealthCheck(t, plain)
	s.serveFunc(counter())
	s.waitFor(t, guarded, above(85))

	s.failScrapes()

	s.waitFor(t, guarded, scaleUpOnly(prometheus.ReasonStaleSource), func(sample scaling.Sample) {
		if sample.Validity == scaling.Valid {
			assert.Greater(t, sample.Value, 60.0, "the rate fell too far before the source was marked stale")
		}
	})
	s.waitFor(t, plain, func(sample scaling.Sample) bool { return sample.Validity == scaling.Valid && sample.Value < 60 },
		neverZero(t),
		func(scaling.Sample) { assert.Equal(t, prometheus.ReasonStaleSource, s.sample(t, guarded).Reason) })
	s.waitFor(t, plain, invalid(prometheus.ReasonNoData), neverZero(t))
}

func TestFC9_SumOverTargetsOfWhichOneIsLostFallsAndTheShareOfHealthyOnesTells(t *testing.T) {
	t.Parallel()
	s := prepareTestEnv(t, shared)
	other := newSource(t, s.namespace)
	both := s.job()
	both.Targets = append(both.Targets, targets{[]string{other.address()}})
	shared.scrape(t, both)
	plain := s.query(t, `sum(orders{namespace=$namespace})`)
	guarded := s.withHealthCheck(t, plain)
	s.serve(`orders{namespace=$namespace,deployment="web"} 40`)
	other.serve(`orders{namespace=$namespace,deployment="web"} 30`)
	s.waitFor(t, guarded, hasValue(70))

	other.failScrapes()

	s.waitFor(t, plain, hasValue(40))
	s.waitFor(t, guarded, scaleUpOnly(prometheus.ReasonStaleSource))

	other.serve(`orders{namespace=$namespace,deployment="web"} 30`)
	s.waitFor(t, guarded, hasValue(70))
}

// A target that drops out of service discovery has no "up" series at all.
func TestFC9_FreshnessOfATargetThatIsNoLongerDiscoveredIsUnknown(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	plain := s.query(t, `sum(max_over_time(orders{namespace=$namespace,deployment=$target}[1m]))`)
	guarded := s.withHealthCheck(t, plain)
	s.serve(`orders{namespace=$namespace,deployment="web"} 40`)
	s.waitFor(t, guarded, hasValue(40))

	shared.change(t, func(p *prometheusServer) {
		i := slices.IndexFunc(p.jobs, func(j job) bool { return j.Name == s.namespace })
		p.jobs[i].Targets = []targets{{[]string{}}}
	})

	s.waitFor(t, guarded, scaleUpOnly(prometheus.ReasonFreshnessUnknown))
	assert.True(t, hasValue(40)(s.sample(t, plain)), "the window still has samples, so only a freshness query detects the loss")
}

// lingering is a series that gets no staleness marker. Prometheus keeps returning it for the
// 5-minute lookback after its source stops.
type lingering struct {
	// begin creates the series "lingering", and stop stops its source.
	begin, stop func(t *testing.T, s *testEnv)
}

var lingeringCases = map[string]lingering{
	"a series with times of its own": {
		begin: func(_ *testing.T, s *testEnv) {
			s.serveFunc(func(now time.Time) string {
				return fmt.Sprintf(`lingering{namespace=$namespace} 40 %d`, now.UnixMilli())
			})
		},
		stop: func(_ *testing.T, s *testEnv) { s.failScrapes() },
	},
	"a federated series": {
		begin: func(t *testing.T, s *testEnv) {
			t.Helper()
			s.serve(`orders{namespace=$namespace} 40`)
			shared.scrape(t, job{
				Name: s.namespace + "-federation", Path: "/federate", HonorLabels: true,
				Params:  map[string][]string{"match[]": {fmt.Sprintf(`orders{namespace=%q}`, s.namespace)}},
				Targets: []targets{{[]string{shared.address}}},
				Relabel: []relabeling{{From: []string{"__name__"}, Regex: "orders", To: "__name__", Value: "lingering"}},
			})
		},
		stop: func(_ *testing.T, s *testEnv) { s.failScrapes() },
	},
	"a recorded series whose rule fails": {
		begin: func(t *testing.T, s *testEnv) {
			t.Helper()
			s.serve("orders{namespace=$namespace} 20\nweight{namespace=$namespace} 2")
			shared.record(t, s.namespace, rule{Record: "lingering", Expr: fmt.Sprintf(
				`sum by (namespace) (orders{namespace=%[1]q}) * on (namespace) weight{namespace=%[1]q}`, s.namespace)})
		},
		stop: func(_ *testing.T, s *testEnv) {
			// Two weights match, so the rule fails from now on.
			s.serve("orders{namespace=$namespace} 20\nweight{namespace=$namespace,zone=\"a\"} 2\nweight{namespace=$namespace,zone=\"b\"} 3")
		},
	},
}

func TestFC9_SeriesThatLingersLooksFreshByItsSampleAndStaleByTheTimestampQuery(t *testing.T) {
	t.Parallel()
	for name, c := range lingeringCases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newTestEnv(t)
			plain := s.query(t, `sum(lingering{namespace=$namespace})`)
			guarded := s.withAgeCheck(t, plain, `time() - max(timestamp(lingering{namespace=$namespace}))`)
			c.begin(t, s)
			s.waitFor(t, guarded, hasValue(40))

			c.stop(t, s)

			s.waitFor(t, guarded, scaleUpOnly(prometheus.ReasonStaleSource))
			assert.True(t, hasValue(40)(s.sample(t, plain)), "samples carry the evaluation time, so maxAge cannot detect this")
		})
	}
}
