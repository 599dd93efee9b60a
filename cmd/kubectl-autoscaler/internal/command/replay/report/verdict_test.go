package report

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/replay/simulate"
)

func TestVerdict(t *testing.T) {
	used := func(replicaHours float64, short time.Duration) simulate.Summary {
		return simulate.Summary{Played: 24 * time.Hour, ReplicaSeconds: 3600 * replicaHours, Provision: simulate.Provision{Under: short}}
	}
	for want, summaries := range map[string][]simulate.Summary{
		"web used 100.0 replica-hours in 24h and was short of capacity for 1m30s.":                                   {used(100, 90*time.Second)},
		"web did better than hpa (10% fewer replica-hours, short of capacity for 0s instead of 5m).":                 {used(90, 0), used(100, 5*time.Minute)},
		"web did better than hpa (0.2% more replica-hours, short of capacity for 1m instead of 5m).":                 {used(100.2, time.Minute), used(100, 5*time.Minute)},
		"web did worse than hpa (28% more replica-hours, both short of capacity for 1m).":                            {used(128, time.Minute), used(100, time.Minute)},
		"web did worse than hpa (2.0 replica-hours instead of none, neither short of capacity).":                     {used(2, 0), used(0, 0)},
		"web was safer but more expensive than hpa (5% more replica-hours, short of capacity for 1m instead of 2h).": {used(105, time.Minute), used(100, 2*time.Hour)},
		"web was cheaper but riskier than hpa (5% fewer replica-hours, short of capacity for 2h instead of 1m).":     {used(95, 2*time.Hour), used(100, time.Minute)},
		"web did about as well as hpa (the same replica-hours, neither short of capacity).":                          {used(100.001, 0), used(100, 0)},
	} {
		opts := about()
		opts.Autoscalers = []string{"web", "hpa"}[:len(summaries)]
		assert.Equal(t, want, headline(opts, summaries))
	}

	t.Run("is about the run with a forecast if there is one", func(t *testing.T) {
		opts := about()
		opts.Autoscalers, opts.WithForecast = []string{"plain", "hpa", "ours", "lean"}, 2
		assert.Equal(t, "ours used 100.0 replica-hours in 24h and was short of capacity for 1m, "+
			"so it did better than plain and hpa, and was safer but more expensive than lean.",
			headline(opts, []simulate.Summary{used(100, 9*time.Minute), used(200, time.Minute), used(100, time.Minute), used(50, time.Hour)}))
	})
	t.Run("does not take an unknown load for one that was served", func(t *testing.T) {
		blind := used(48, 0)
		blind.Unknown = blind.Played
		assert.Equal(t, "web used 48.0 replica-hours in 24h; the load was unknown for 24h (100%).", headline(about(), []simulate.Summary{blind}))
	})
	t.Run("does not rate autoscalers without a load", func(t *testing.T) {
		opts := &Options{Autoscalers: []string{"web", "other"}}
		assert.Equal(t, "web used 50% fewer replica-hours compared with other.", headline(opts, []simulate.Summary{used(24, 0), used(48, 0)}))
	})
}
