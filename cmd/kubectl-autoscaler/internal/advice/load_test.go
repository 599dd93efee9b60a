package advice

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/replay/simulate"
)

func TestRaiseFirstRates(t *testing.T) {
	const absent = -1
	loads := func(values []float64) []simulate.Load {
		all := make([]simulate.Load, len(values))
		for i, v := range values {
			all[i] = simulate.Load{Value: max(0, v), Absent: v == absent}
		}
		return all
	}
	for name, tc := range map[string]struct {
		step           time.Duration
		recorded, want []float64
	}{
		"removes the climb, but no later jump": {time.Minute, []float64{2, 6, 9, 9, 9, 9, 1, 30}, []float64{9, 9, 9, 9, 9, 9, 1, 30}},
		"keeps an early spike":                 {time.Minute, []float64{2, 20, 9, 9, 9, 9}, []float64{9, 20, 9, 9, 9, 9}},
		"starts at the metric's first value":   {3 * time.Minute, []float64{absent, 2, 6, 9}, []float64{absent, 9, 9, 9}},
		"removes the climb after a gap":        {3 * time.Minute, []float64{9, 9, 4, absent, 2, 6, 9}, []float64{9, 9, 4, absent, 9, 9, 9}},
		"keeps a ramp after a gap":             {3 * time.Minute, []float64{8, 8, 8, absent, 2, 12, 16}, []float64{8, 8, 8, absent, 8, 12, 16}},
		"raises one value at a long step":      {time.Hour, []float64{2, 9, 12}, []float64{9, 9, 12}},
		"raises nothing across a gap":          {3 * time.Minute, []float64{2, 6, absent, 9}, []float64{2, 6, absent, 9}},
		"leaves a short history":               {time.Minute, []float64{2, 6, 9}, []float64{2, 6, 9}},
		"leaves a history without a value":     {time.Hour, []float64{absent, absent}, []float64{absent, absent}},
	} {
		t.Run(name, func(t *testing.T) {
			got := loads(tc.recorded)
			raiseFirstRates(got, tc.step, 5*time.Minute)
			assert.Equal(t, loads(tc.want), got)
		})
	}
	for rateRange, want := range map[time.Duration][]float64{0: {2, 6, 9, 12}, time.Minute: {6, 6, 9, 12}} {
		t.Run("goes no further than a range of "+rateRange.String(), func(t *testing.T) {
			got := loads([]float64{2, 6, 9, 12})
			raiseFirstRates(got, time.Minute, rateRange)
			assert.Equal(t, loads(want), got)
		})
	}
}
