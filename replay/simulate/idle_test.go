package simulate

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestIdleWorkload(t *testing.T) {
	worker := func(threshold string) *Policy {
		a := builders.MakeAutoScaler("shop", "worker").Metric("queue", "queue", "100").Activation(threshold).
			ScaleToZero(v1alpha1.ScaleToZero{CooldownSeconds: new(int32(30))}).Obj()
		return NewPolicy(a, []*v1alpha1.MetricProfile{builders.MakeMetricProfile("queue").Obj()}, []int{0})
	}
	// Two minutes without work, and then two minutes with work for half a replica.
	load := slices.Concat(make([]float64, 8), slices.Repeat([]float64{50}, 8))
	replay := func(t *testing.T, p *Policy) Summary {
		t.Helper()
		var s total
		o := Options{Start: start, Capacities: []Capacity{{PerReplica: 100}}, Replicas: 1, ReadyAfter: 45 * time.Second}
		require.NoError(t, Run(t.Context(), o, &values{load: load}, []Autoscaler{p}, &s))
		return s.Summary
	}
	t.Run("costs nothing, and is short of capacity until its first pod is ready", func(t *testing.T) {
		s := replay(t, worker("0"))
		assert.InDelta(t, 30+120, s.ReplicaSeconds, 1e-9)
		assert.Equal(t, 45*time.Second, s.Under)
	})
	t.Run("is short of capacity while work waits below the threshold", func(t *testing.T) {
		assert.Equal(t, 2*time.Minute, replay(t, worker("50")).Under)
	})
	t.Run("wakes after maxAgeSeconds of failed queries", func(t *testing.T) {
		p := worker("0")
		for i, want := range []int32{0, 0, 0, 0, 1} {
			d, err := p.Decide(start.Add(time.Duration(i)*15*time.Second), 0, 0, []Load{{Failed: i > 0}})
			require.NoError(t, err)
			assert.Equal(t, want, d.Replicas, "poll %d", i)
		}
	})
}
