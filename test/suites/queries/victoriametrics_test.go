//go:build integration

package queries

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/victoriametrics"
)

func TestVictoriaMetrics(t *testing.T) {
	t.Parallel()
	server := victoriametrics.Start(t)
	daily := func(at time.Time) float64 { return 200 + 100*math.Sin(2*math.Pi*float64(at.Unix())/day.Seconds()) }
	server.Import(t, map[string]string{"__name__": "load", "pod": "web-1"}, 9*day, time.Minute, daily)
	server.Import(t, map[string]string{"__name__": "load", "pod": "web-2"}, 9*day, time.Minute, func(time.Time) float64 { return 7 })
	env := &testEnv{client: newClient(t, server.URL)}
	query := func(expr string) prometheus.MetricQuery {
		return prometheus.MetricQuery{Query: prometheus.Query{Endpoint: "main", Load: expr, Timeout: waitTimeout}, MaxAge: time.Minute}
	}
	env.waitFor(t, query("count(load)"), hasValue(2))

	t.Run("returns a usage per pod", func(t *testing.T) {
		t.Parallel()
		q := query("sum by (pod) (load)")
		q.PodLabel = "pod"
		s := env.sample(t, q)
		require.Equal(t, scaling.Valid, s.Validity, s.Message)
		assert.Len(t, s.Usage.Pods, 2)
		assert.Equal(t, 7.0, s.Usage.Pods["web-2"].Value)
	})
	t.Run("returns the history for a forecast", func(t *testing.T) {
		t.Parallel()
		q := query(`sum(load{pod="web-1"})`)
		for i := range q.PastDays {
			q.PastDays[i] = time.Duration(i+1) * day
		}
		s := env.sample(t, q)
		require.NotNil(t, s.Past, s.Message)
		require.Len(t, *s.Past, scaling.ForecastDays)
		for _, past := range *s.Past {
			assert.WithinDuration(t, time.Now(), past.Start, 4*time.Minute)
			assert.InDelta(t, daily(past.Start), past.Values[0], 1)
		}
	})
}
