package days

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/test/env/day"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// On each of these days, something goes wrong and stays so.
func TestIncidents(t *testing.T) {
	playAll(t, []day.Day{
		{
			Name:     "a release crashes with one pod unavailable, and the load falls and returns",
			Replicas: 6, Load: 2.95, App: day.Ordinary,
			Strategy: oneUpOneDown,
			Steps:    []day.Step{deployCrashLoop, day.SetLoad(0.5), day.OutlastWindow, day.SetLoad(2.95)},
			Want:     day.KeepsServing(5, 5).ServingMoreThanHPA(),
		},
		{
			Name:     "a release crashes, and the load halves",
			Replicas: 16, Load: 9.2, App: day.Ordinary,
			Steps: []day.Step{deployCrashLoop, day.SetLoad(4.6), day.OutlastWindow},
			Want:  day.KeepsServing(8, 8),
		},
		{
			Name:     "a release crashes, and the maximum is lowered to its maxUnavailable",
			Replicas: 4, Load: 1.9, App: day.Ordinary,
			Strategy: oneUpOneDown,
			Steps: []day.Step{
				day.SetMin(1), deployCrashLoop, day.AwaitLostPod,
				day.SetMax(1), day.OutlastWindow,
			},
			Want: day.UnlikeHPA(4, 2).Serving(1).ServingMoreThanHPA(),
		},
		{
			Name:     "4 of 10 pods go silent when the load saturates them",
			Replicas: 10, Load: 5.8, Pod: day.Pod{CPULimit: "1"}, App: day.Ordinary,
			Steps: []day.Step{day.BreakPods(4, podmodel.Unscraped), day.SetLoad(10)},
			Want:  day.KeepsServing(10, 17).ServingMoreThanHPA(),
		},
		{
			Name:     "the minimum is raised under a slow policy",
			Replicas: 2, Load: 1.1, App: day.Ordinary,
			ScaleUp: &autoscalingv2.HPAScalingRules{Policies: []autoscalingv2.HPAScalingPolicy{
				{Type: autoscalingv2.PodsScalingPolicy, Value: 2, PeriodSeconds: 60},
			}},
			Steps: []day.Step{day.SetMin(16)},
			Want:  day.Exactly(2, 16).ReactingWithin(5 * time.Second),
		},
		{
			Name:     "the service is overloaded while the nodes' clocks are behind",
			Replicas: 4, Load: 6.9, Length: 5 * time.Minute, App: podmodel.Application{ReadyAfter: 10 * time.Second, ClockBehind: 100 * time.Second},
			Want: day.GrowsTo(12).ReactingWithin(45 * time.Second),
		},
		{
			Name:     "the load falls while the metrics fail for 45 of every 150 seconds",
			Replicas: 10, Load: 2.3, Length: 15 * time.Minute,
			Steps: slices.Repeat([]day.Step{day.FailMetrics(true), day.Wait(45 * time.Second), day.FailMetrics(false), day.Wait(105 * time.Second)}, 6),
			Want:  day.Exactly(10, 4),
		},
		{
			Name:     "a release has no room, which is reported and causes no raise",
			Replicas: 3, Load: 1.7, App: day.RoomFor(3),
			Steps: []day.Step{day.DeployHealthy, day.OutlastWindow},
			Want:  day.Exactly(3), Check: reportsWithin(3*time.Minute, "RolloutStalled"),
		},
		{
			Name:     "a scale-up has no room, which is reported",
			Replicas: 4, Load: 2.3, App: day.RoomFor(4),
			Steps: []day.Step{day.SetLoad(4.6)},
			Want:  day.GrowsTo(8), Check: reportsWithin(3*time.Minute, "PodsPending"),
		},
	})
}

func reportsWithin(limit time.Duration, reason string) func(*testing.T, *day.Result, *day.Result) {
	return func(t *testing.T, ours, _ *day.Result) {
		t.Helper()
		assert.True(t, ours.Between(0, limit).Reports(reason), "%s is not reported within %s", reason, limit)
	}
}
