//go:build integration

package queries

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/metrics/prometheus"
)

const sampleCountQuery = `count_over_time(orders_total{namespace=$namespace}[2m])`

func TestFC9_RestartWithoutDataIsNoDataUntilRateHasTwoSamples(t *testing.T) {
	t.Parallel()
	server, err := newPrometheus(t.TempDir())
	require.NoError(t, err)
	s := prepareTestEnv(t, server)
	server.jobs = []job{s.job()}
	require.NoError(t, server.start(t.Context()))
	t.Cleanup(func() { assert.NoError(t, server.stop()) })
	rate := s.query(t, `sum(rate(orders_total{namespace=$namespace}[2m]))`)
	total := s.query(t, `sum(orders_total{namespace=$namespace})`)
	s.serveFunc(counter())
	s.waitFor(t, rate, above(0), neverZero(t))

	require.NoError(t, server.stop())
	assert.Equal(t, prometheus.ReasonUnreachable, s.sample(t, rate).Reason)
	require.NoError(t, os.RemoveAll(server.data()))
	s.failScrapes()
	require.NoError(t, server.start(t.Context()))

	assert.Equal(t, prometheus.ReasonNoData, s.sample(t, total).Reason)
	assert.Equal(t, prometheus.ReasonNoData, s.sample(t, rate).Reason)

	s.serveSequence(`orders_total{namespace=$namespace} 1000`)
	s.waitFor(t, s.query(t, sampleCountQuery), hasValue(1))
	assert.Equal(t, prometheus.ReasonNoData, s.sample(t, rate).Reason, "rate() needs two samples")

	s.serveSequence(`orders_total{namespace=$namespace} 1100`)
	s.waitFor(t, rate, above(0), neverZero(t))
}

func TestRateOverACounterThatBeganAnewIsItsGrowth(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	s.serveSequence(
		`orders_total{namespace=$namespace} 1000`, `orders_total{namespace=$namespace} 1100`, // + 100
		`orders_total{namespace=$namespace} 50`,  // a restart, then + 50
		`orders_total{namespace=$namespace} 150`, // + 100
	)
	s.waitFor(t, s.query(t, sampleCountQuery), hasValue(4))

	assert.True(t, hasValue(1)(s.sample(t, s.query(t, `sum(resets(orders_total{namespace=$namespace}[2m]))`))))
	// The 250 orders span three intervals. Prometheus extrapolates by up to 1.1 intervals at each end.
	growth := s.sample(t, s.query(t, `sum(increase(orders_total{namespace=$namespace}[2m]))`))
	assert.GreaterOrEqual(t, growth.Value, 250.0)
	assert.LessOrEqual(t, growth.Value, 440.0)
}
