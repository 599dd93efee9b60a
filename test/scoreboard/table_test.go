package main

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/replay/tune"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

func flat(name string, value float64, days int) loads.Load {
	return loads.Load{Name: name, Start: time.Unix(0, 0), Step: time.Hour, Values: slices.Repeat([]float64{value}, 24*days)}
}

func TestTable(t *testing.T) {
	firstValues := table[float64]{
		func(_ context.Context, l *loads.Load) (float64, error) { return l.Values[0], nil },
		[]column[float64]{change("against 10", func(v float64) (a, b float64) { return v, 10 })},
	}

	t.Run("gives the median and the range, with the development traces apart", func(t *testing.T) {
		text, err := firstValues.render(t.Context(), byOrigin([]loads.Load{
			flat("a", 30, 7), flat("service1", 10, 7), flat("b", 8, 7), flat("c", 9, 7), flat("service3", 12, 7),
		}))
		require.NoError(t, err)
		assert.Equal(t, `| load | against 10 |
| --- | --- |
| **new traces** | **+5 % (−20 to +200)** |
| a | +200 % |
| b | −20 % |
| c | −10 % |
| service3 | +20 % |
| **development traces** | **0 %** |
| service1 | 0 % |
`, text)
	})

	t.Run("rejects a load that is too short to be split", func(t *testing.T) {
		_, err := firstValues.render(t.Context(), byOrigin([]loads.Load{flat("shop", 1, 3)}))
		assert.ErrorContains(t, err, "shop: covers 3.0 days, but at least 7 are needed")
	})

	t.Run("compares a load without any shortage", func(t *testing.T) {
		groups := []group{{"all", []loads.Load{flat("flat", 10, 7)}}}
		settings, err := settingsTable.render(t.Context(), groups)
		require.NoError(t, err)
		// 10 replicas' worth of load takes 17 at a target of 60 %, and 15 at the 68 % that a stated capacity allows.
		assert.Contains(t, settings, "| flat | 0 % | 0 % | −12 % | −12 % | 0.0 | 0.0 | 0.0 |")
		forecast, err := forecastTable.render(t.Context(), groups)
		require.NoError(t, err)
		assert.Contains(t, forecast, "| flat | n/a | 0 % | 0 % | 0.0 | 0.0 | 0.0 |")
	})
}

func TestJudge(t *testing.T) {
	all := []loads.Load{{Name: "a"}, {Name: "b"}}
	// Before, each load costs 100 replica-hours and is short for 10 minutes.
	result := func(hours float64, short time.Duration) *tune.Result {
		r := &tune.Result{}
		r.Today.Later = tune.Figures{Duration: day, ReplicaHours: 100, Shortage: 10 * time.Minute}
		r.HPA = &tune.Choice{Outcome: tune.Outcome{Later: tune.Figures{ReplicaHours: 95}}}
		r.AutoScaler.Later = tune.Figures{Duration: day, ReplicaHours: hours, Shortage: short}
		return r
	}

	t.Run("reports the geometric mean, the total and the worst loads", func(t *testing.T) {
		var out strings.Builder
		require.NoError(t, judge(&out, all, []*tune.Result{result(40, 13*time.Minute), result(90, 7*time.Minute)}))
		assert.Equal(t, `
Saving on the later days of 2 loads (geometric mean): 40.0 %, and 5.0 % for a tuned HPA
Shortage in total: 20 minutes instead of 20
Worst saving: b, 10.0 %
Worst change of shortage: a, +3.0 minutes a day
`, out.String())
	})

	t.Run("asks for no saving", func(t *testing.T) {
		assert.NoError(t, judge(io.Discard, all, []*tune.Result{result(100, 0), result(100, 0)}))
	})

	t.Run("fails on more shortage", func(t *testing.T) {
		assert.ErrorContains(t, judge(io.Discard, all, []*tune.Result{result(50, 21*time.Minute), result(50, 0)}), "more shortage")
	})
}
