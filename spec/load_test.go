package spec

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

func TestFormatLoad(t *testing.T) {
	percent, bytes := &scaling.PodMetric{RelativeToRequest: true}, &scaling.PodMetric{Memory: true}
	for _, tc := range []struct {
		perPod *scaling.PodMetric
		load   float64
		want   string
	}{
		{percent, 57.4, "57%"}, {percent, 0, "0%"},
		{bytes, 512 << 20, "512Mi"}, {bytes, 1000 << 20, "1000Mi"}, {bytes, 3 << 29, "1.5Gi"},
		{nil, 0, "0"}, {nil, 0.25, "250m"}, {nil, 12.345, "12.3"}, {nil, 999, "999"}, {nil, 1500, "1.5k"}, {nil, 1e30, "1e+18T"},
	} {
		assert.Equal(t, tc.want, formatLoad(&scaling.Metric{PerPod: tc.perPod}, tc.load))
	}
}

func TestDescribePods(t *testing.T) {
	t.Run("counts all skipped pods and names a few", func(t *testing.T) {
		load := &scaling.PodLoad{Measured: []scaling.PodGroup{{Count: 2, Weight: 1}}, Skipped: []scaling.SkippedPod{{Name: "new", Reason: scaling.SkipWarmingUp}}}
		for _, name := range []string{"a", "b", "c", "d"} {
			load.Skipped = append(load.Skipped, scaling.SkippedPod{Name: name, Reason: scaling.SkipPending})
		}
		assert.Equal(t, &v1alpha1.PodsTrace{Measured: 2, Skipped: []v1alpha1.SkippedPods{
			{Reason: "WarmingUp", Count: 1, Names: []string{"new"}}, {Reason: "Pending", Count: 4, Names: []string{"a", "b", "c"}},
		}}, describePods(load))
	})
}
