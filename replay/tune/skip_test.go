package tune

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/simulate"
)

func TestSkipRest(t *testing.T) {
	a := &v1alpha1.AutoScaler{Spec: v1alpha1.AutoScalerSpec{MinReplicas: 3, MaxReplicas: 15, Metrics: []v1alpha1.MetricSpec{{Name: "cpu", TargetPerReplica: "60"}}}}
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 1))
		some := func(seconds ...int) time.Duration {
			return time.Duration(seconds[random.IntN(len(seconds))]) * time.Second
		}
		h, level := history{start: time.Unix(0, 0), step: some(15, 60, 300), loads: make([][]simulate.Load, 1)}, 300.0
		for range 500 {
			if random.IntN(10) == 0 {
				level = 1200 * random.Float64()
			}
			h.loads[0] = append(h.loads[0], simulate.Load{Value: level * (1 + 0.2*random.Float64()), Absent: random.IntN(30) == 0})
		}
		var behavior *autoscalingv2.HorizontalPodAutoscalerBehavior
		if seed%3 > 0 {
			behavior = &autoscalingv2.HorizontalPodAutoscalerBehavior{
				ScaleUp:   &autoscalingv2.HPAScalingRules{StabilizationWindowSeconds: seconds(some(0, 40))},
				ScaleDown: &autoscalingv2.HPAScalingRules{StabilizationWindowSeconds: seconds(some(0, 60, 100, 600))},
			}
		}
		o := simulate.Options{Start: h.start, Replicas: 5, ReadyAfter: some(0, 20, 120), Capacities: []simulate.Capacity{{PerReplica: 80, Ceiling: 80, Delay: some(0, 15)}}}
		replay := func(skips bool) spans {
			hpa, err := ModelHPA(a, behavior, []int{0})
			require.NoError(t, err)
			if skips {
				hpa = skipRest(hpa, h.step, o.Capacities)
			}
			recorded := newTimeline(h.step, h.rows())
			require.NoError(t, simulate.Run(t.Context(), o, h.source(h.length()), []simulate.Autoscaler{hpa}, recorded))
			return recorded.spans
		}
		require.True(t, slices.Equal(replay(false), replay(true)), "skipping changes the replay with seed %d", seed)
	}
}
