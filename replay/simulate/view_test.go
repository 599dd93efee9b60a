package simulate

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/resource"

	"example.com/platform/autoscale-operator/replay/simulate/hpa"
)

func TestView(t *testing.T) {
	t.Run("shows the load late, and no more than the ready pods can show", func(t *testing.T) {
		var a seen
		o := Options{Start: start, Replicas: 4, Capacities: []Capacity{{PerReplica: 100, Ceiling: 100, Delay: MetricsInterval}}}
		require.NoError(t, Run(t.Context(), o, &values{load: []float64{100, 200, 900, math.Inf(1), 0}}, []Autoscaler{&a}, &total{}))
		assert.Equal(t, []Load{{Value: 100}, {Value: 100}, {Value: 200}, {Value: 400}, {Value: math.Inf(1)}}, a.load)
	})

	// shortage is how long an HPA leaves its pods overloaded after the load jumps from 3 to 10 of them.
	shortage := func(t *testing.T, target string, c Capacity) time.Duration {
		t.Helper()
		model, err := hpa.New(hpa.Spec(1, 40, []hpa.Metric{{Name: "cpu", Target: resource.MustParse(target)}}))
		require.NoError(t, err)
		load := slices.Concat(slices.Repeat([]float64{300}, 4), slices.Repeat([]float64{1000}, 40))
		var sum total
		o := Options{Start: start, Replicas: 4, ReadyAfter: 30 * time.Second, Capacities: []Capacity{c}}
		require.NoError(t, Run(t.Context(), o, &values{load: load}, []Autoscaler{NewKubernetes(model, 1, 40, []int{0})}, &sum))
		return sum.Under
	}
	t.Run("takes an HPA several rounds to catch up with throttled pods", func(t *testing.T) {
		assert.Equal(t, 45*time.Second, shortage(t, "83", Capacity{PerReplica: 100}))
		// The count goes from 4 to 5, 7, 9 and 11, and each round takes a minute.
		assert.Equal(t, 225*time.Second, shortage(t, "83", Capacity{PerReplica: 100, Ceiling: 100, Delay: MetricsInterval}))
	})
	t.Run("leaves an HPA stuck if the ceiling is within its tolerance", func(t *testing.T) {
		assert.Equal(t, 10*time.Minute, shortage(t, "83", Capacity{PerReplica: 86, Ceiling: 86, Delay: MetricsInterval}))
	})
}
