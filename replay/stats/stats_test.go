package stats_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/replay/stats"
)

func TestSummaries(t *testing.T) {
	isLarge := func(v float64) bool { return v > 2 }
	t.Run("leave out what is not known", func(t *testing.T) {
		values := []float64{9, math.NaN(), 1, 2, 4}
		assert.Equal(t, 4.0, stats.Mean(values))
		assert.Equal(t, []float64{1, 4, 9}, []float64{stats.Quantile(values, 0), stats.Quantile(values, 0.5), stats.Quantile(values, 1)})
		assert.Equal(t, 0.5, stats.Share(values, isLarge))
		assert.Equal(t, 9.0, values[0], "the input is not modified")
	})
	t.Run("know nothing of an empty series", func(t *testing.T) {
		assert.True(t, math.IsNaN(stats.Mean(nil)))
		assert.True(t, math.IsNaN(stats.Quantile(nil, 0.5)))
		assert.Zero(t, stats.Share(nil, isLarge))
	})
}
