package simulate

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestPolicyDecide(t *testing.T) {
	latency := v1alpha1.MetricSpec{Name: "latency", External: &v1alpha1.ExternalMetricSource{Target: v1alpha1.MetricTarget{Type: v1alpha1.TargetValue, Value: "100"}}}
	web := func() *builders.AutoScaler { return builders.MakeAutoScaler("shop", "web") }
	for name, tc := range map[string]struct {
		autoscaler           *builders.AutoScaler
		load                 float64
		current, ready, want int32
	}{
		"shares CPU among the ready pods":                 {web().Utilization(v1alpha1.ResourceCPU, 60), 360, 4, 4, 6},
		"keeps starting pods while the others are loaded": {web().Utilization(v1alpha1.ResourceCPU, 60), 300, 10, 3, 10},
		"holds without a ready pod":                       {web().Utilization(v1alpha1.ResourceCPU, 60), 0, 10, 0, 10},
		"does not compound an average without pods":       {web().Source(latency), 600, 6, 4, 6},
		"keeps starting pods above its target":            {web().Source(latency), 600, 10, 4, 10},
	} {
		t.Run(name, func(t *testing.T) {
			d, err := NewPolicy(tc.autoscaler.Obj(), []*v1alpha1.MetricProfile{nil}, []int{0}).Decide(start, tc.current, tc.ready, []Load{{Value: tc.load}})
			require.NoError(t, err)
			assert.Equal(t, tc.want, d.Replicas)
		})
	}
}
