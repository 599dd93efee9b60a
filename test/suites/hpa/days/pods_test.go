package days

import (
	"testing"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/test/env/day"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

func TestSharedDays(t *testing.T) {
	playAll(t, day.ReferenceDays)
	playAll(t, day.PrometheusDays)
}

func TestPods(t *testing.T) {
	playAll(t, []day.Day{
		// Pods that a single ratio over all pods would misjudge.
		{
			Name:     "7 of 10 pods are unready and the others saturated",
			Replicas: 10, Load: 5.8, Pod: day.Pod{CPULimit: "1150m"},
			Steps: []day.Step{day.BreakPods(7, podmodel.Unready)},
			Want:  day.UnlikeHPA(10), // The HPA counts the idle pods and shrinks the service to 6.
		},
		{
			Name:     "surge pods serve but have no samples",
			Replicas: 10, Load: 5.8, App: day.Ordinary,
			Strategy: keepOldPods,
			Steps:    []day.Step{day.Deploy(day.Release{Fault: podmodel.Unscraped}), day.AwaitReady(20)},
			Want:     day.Exactly(10),
		},
		{
			Name:     "40 of 60 pods are Pending when the load falls",
			Replicas: 60, Load: 35, Pod: day.Pod{CPULimit: "1"},
			App:   podmodel.Application{MaxScheduled: 20},
			Steps: []day.Step{day.AwaitSample, day.SetLoad(8.9)},
			Want:  day.LikeHPA(15),
		},
		{
			Name:     "the load grows while the new pods of a blue-green deploy are idle",
			Replicas: 10, Load: 5.8, App: day.Ordinary,
			Strategy: keepOldPods,
			Steps:    []day.Step{day.Deploy(day.Release{Fault: podmodel.Idle}), day.AwaitReady(20), day.SetLoad(9.3)},
			Want:     day.GrowsTo(16).ReactingWithin(50 * time.Second),
		},
		{
			Name:     "the busy pods of a Job have the same labels",
			Replicas: 3, Load: 1.7,
			Steps: []day.Step{day.RunJob(3)},
			Want:  day.UnlikeHPA(3), // The HPA counts them and grows to 8.
		},

		// Work, which start-up does not inflate.
		{
			Name:     "the work doubles again just after a scale-up",
			Replicas: 4, Load: 2.75, App: day.Ordinary, Metrics: []day.Metric{day.Work},
			Steps: []day.Step{day.SetLoad(5.5), day.AwaitReady(8), day.SetLoad(11)},
			Want:  day.GrowsTo(16).ReactingWithin(25 * time.Second),
		},

		// Growth.
		{
			Name:     "the load triples at once",
			Replicas: 4, Load: 2.3, App: day.Ordinary,
			Steps: []day.Step{day.SetLoad(6.9)},
			Want:  day.GrowsTo(12),
		},
		{
			Name:     "the load triples while pods are limited and slow to start",
			Replicas: 4, Load: 2.3, Pod: day.Pod{CPULimit: "1"}, App: day.SlowStarter,
			Steps: []day.Step{day.SetLoad(6.9)},
			Want:  day.GrowsTo(12),
		},
		{
			Name:     "the load grows steadily",
			Replicas: 5, Load: 2.9, App: day.Ordinary,
			Steps: []day.Step{day.RampLoad(12.96, 4*time.Minute)},
			Want:  day.GrowsTo(22),
		},
		{
			Name:     "the larger of two scale-up policies applies",
			Replicas: 3, Load: 11.9,
			ScaleUp: &autoscalingv2.HPAScalingRules{Policies: []autoscalingv2.HPAScalingPolicy{
				{Type: autoscalingv2.PercentScalingPolicy, Value: 50, PeriodSeconds: 60},
				{Type: autoscalingv2.PodsScalingPolicy, Value: 5, PeriodSeconds: 60},
			}},
			Want: day.Exactly(3, 8, 13, 20), Check: reportsWithin(time.Minute, "ScaleUpStepLimited"),
		},

		// Rollouts.
		{
			Name:     "a slow rollout replaces one pod at a time",
			Replicas: 8, Load: 4.6, App: day.SlowStarter,
			Strategy: oneAtATime,
			Steps:    []day.Step{day.DeployHealthy, day.AwaitRelease},
			Want:     day.LikeHPA(8),
		},
		{
			Name:     "memory that builds up in new pods adds no replicas in a rollout",
			Replicas: 10, Load: 4, Pod: day.Pod{GraceSeconds: 30},
			App:     podmodel.Application{ReadyAfter: 20 * time.Second, Memory: 750 * day.Mebibyte, MemoryRamp: time.Minute},
			Metrics: []day.Metric{day.Memory},
			Steps:   []day.Step{day.DeployHealthy, day.AwaitRelease},
			Want:    day.UnlikeHPA(10), // The HPA can count the memory of the surge pods as demand.
		},
		{
			Name:     "a rollout halves the requests",
			Replicas: 6, Load: 3.5, App: day.Ordinary,
			Steps: []day.Step{day.Deploy(day.Release{CPU: "500m"}), day.AwaitRelease},
			Want:  day.GrowsTo(12),
		},
		{
			Name:     "a rollout doubles the requests",
			Replicas: 10, Load: 5.8, App: day.Ordinary,
			Steps: []day.Step{day.Deploy(day.Release{CPU: "2"}), day.AwaitRelease},
			Want:  day.LikeHPA(5),
		},

		// Failures.
		{
			Name:     "the pods of a new version crash in a loop",
			Replicas: 10, Load: 5.8, App: day.SlowStarter,
			Steps: []day.Step{deployCrashLoop, day.OutlastWindow},
			// The HPA stays at 10, of which 8 serve.
			Want: day.KeepsServing(8, 10),
		},
		{
			Name:     "3 of 10 pods are evicted",
			Replicas: 10, Load: 5.8, App: day.SlowStarter,
			Steps: []day.Step{day.BreakPods(3, podmodel.Evicted)},
			Want:  day.LikeHPA(10),
		},

		// StatefulSets, which add and remove one pod at a time.
		{
			Name: "the load of a StatefulSet triples at once",
			Kind: day.StatefulSet, Replicas: 4, Load: 2.3, App: day.Ordinary,
			Steps: []day.Step{day.SetLoad(6.9)},
			Want:  day.GrowsTo(12),
		},
		{
			Name: "the scale-down of a StatefulSet does not bounce back",
			Kind: day.StatefulSet, Replicas: 10, Load: 2.3,
			Want: day.LikeHPA(4),
		},
		{
			Name: "the first two pods of a StatefulSet are Pending and the others half idle",
			Kind: day.ParallelStatefulSet, Replicas: 6, Load: 1.12,
			App:  podmodel.Application{Unschedulable: []string{"0", "1"}},
			Want: day.UnlikeHPA(6, 4), // The HPA goes to 2, which leaves only the Pending pods.
		},
		{
			Name: "a pod that crashes in a loop blocks the rollout of a StatefulSet",
			Kind: day.StatefulSet, Replicas: 10, Load: 5.8, App: day.SlowStarter,
			Steps: []day.Step{deployCrashLoop},
			Want:  day.LikeHPA(10),
		},
	})
}
