package days

import (
	"testing"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/day"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

var (
	oneAtATime   = day.Strategy{MaxSurge: "1", MaxUnavailable: "0"}
	oneUpOneDown = day.Strategy{MaxSurge: "1", MaxUnavailable: "1"}
	withoutSurge = day.Strategy{MaxSurge: "0", MaxUnavailable: "25%"}
	// keepOldPods starts a full set of new pods, which do not become available before the day ends.
	keepOldPods = day.Strategy{MaxSurge: "100%", MaxUnavailable: "0", MinReadySeconds: 1800}

	deployCrashLoop = day.Deploy(day.Release{Fault: podmodel.CrashLoop})
)

func warmUpInAMinute(a *v1alpha1.AutoScaler) { a.Spec.PodWarmupSeconds = new(int32(60)) }

// On each of these days, a protection for broken releases could get in the way of a good one.
func TestReleases(t *testing.T) {
	playAll(t, []day.Day{
		{
			Name:     "a release goes out while 6 of 12 pods fit, and the load falls",
			Replicas: 12, Load: 7, App: day.RoomFor(6),
			Steps: []day.Step{day.SetLoad(1.1), day.DeployHealthy, day.AwaitRelease},
			Want:  day.LikeHPA(2).ServingLikeHPA(),
		},
		{
			Name:     "a release crashes in a full cluster, and is fixed",
			Replicas: 8, Load: 4.6, App: day.RoomFor(8),
			Steps: []day.Step{deployCrashLoop, day.OutlastWindow, day.DeployHealthy, day.AwaitRelease},
			Want:  day.Exactly(8).ServingLikeHPA(),
		},
		{
			Name:     "a release crashes with room for its surge only, and is fixed",
			Replicas: 8, Load: 4.6, App: day.RoomFor(10),
			Steps: []day.Step{deployCrashLoop, day.OutlastWindow, day.DeployHealthy, day.AwaitRelease},
			Want:  day.KeepsServing(6, 8).ServingLikeHPA(),
		},
		{
			Name:     "a release crashes under a total, and its fix starts slowly",
			Replicas: 8, Load: 4.6, App: podmodel.Application{ReadyAfter: 40 * time.Second, MaxScheduled: 10}, Metrics: []day.Metric{day.Served},
			Edit: warmUpInAMinute,
			Steps: []day.Step{
				deployCrashLoop, day.OutlastWindow, day.DeployHealthy, day.AwaitRelease,
			},
			Want: day.KeepsServing(6, 8).ServingLikeHPA(),
		},
		{
			Name:     "a release without a surge crashes in a full cluster, and is fixed",
			Replicas: 8, Load: 4.6, App: day.RoomFor(8),
			Strategy: withoutSurge,
			Steps:    []day.Step{deployCrashLoop, day.OutlastWindow, day.DeployHealthy, day.AwaitRelease},
			Want:     day.KeepsServing(4, 8), Check: dipsForOneStart(4),
		},
		{
			Name:     "a release without a surge crashes in a full cluster, and its fix follows the raise at once",
			Replicas: 20, Load: 11.5, App: day.RoomFor(20),
			Strategy: withoutSurge,
			Edit:     warmUpInAMinute,
			Steps: []day.Step{
				deployCrashLoop, day.AwaitRaise, day.DeployHealthy, day.AwaitRelease,
			},
			Want: day.KeepsServing(11, 20), Check: dipsForOneStart(11),
		},
		{
			Name:     "a release without a surge crashes where there is room",
			Replicas: 12, Load: 7, App: day.Ordinary,
			Strategy: withoutSurge,
			Edit:     warmUpInAMinute,
			Steps:    []day.Step{deployCrashLoop},
			Want:     day.KeepsServing(9, 12).ServingMoreThanHPA(),
		},
		{
			Name:     "the load falls during a slow release that keeps all pods",
			Replicas: 12, Load: 7, App: podmodel.Application{ReadyAfter: 55 * time.Second},
			Strategy: oneAtATime,
			Steps:    []day.Step{day.SetLoad(1.7), day.DeployHealthy, day.OutlastWindow, day.RequireAtMost(6), day.OutlastWindow},
			Want:     day.LikeHPA(3),
		},
		{
			Name:     "the load falls while the pods of a release settle",
			Replicas: 12, Load: 7, App: day.Ordinary,
			Edit:  func(a *v1alpha1.AutoScaler) { a.Spec.PodSettlingSeconds = new(int32(600)) },
			Steps: []day.Step{day.DeployHealthy, day.AwaitRelease, day.SetLoad(1.7)},
			Want:  day.LikeHPA(3),
		},
		{
			Name:     "6 of 8 pods turn unready under a total of served requests",
			Replicas: 8, Load: 4.6, Pod: day.Pod{CPU: "850m", CPULimit: "850m"}, Metrics: []day.Metric{day.Served},
			Steps: []day.Step{day.BreakPods(6, podmodel.Unready)},
			Want:  day.UnlikeHPA(8), // The HPA goes to 3.
		},
		{
			Name:     "the operator restarts after a raise that has no room",
			Replicas: 8, Load: 4.6, App: day.RoomFor(8),
			Strategy: withoutSurge,
			Edit:     warmUpInAMinute,
			Steps: []day.Step{
				deployCrashLoop,
				day.AwaitRaise, day.RestartOperator, day.DeployHealthy, day.AwaitRelease,
			},
			Want: day.KeepsServing(4, 8), Check: dipsForOneStart(4),
		},
		{
			Name:     "the operator restarts after a raise that would block the fix",
			Replicas: 4, Load: 2.3, App: day.RoomFor(4),
			Strategy: withoutSurge,
			Edit:     warmUpInAMinute,
			Steps: []day.Step{
				deployCrashLoop,
				day.AwaitRaise, day.RestartOperator,
				day.Await("the count before the raise", func(m day.Moment) bool { return m.Count == 4 }), day.DeployHealthy, day.AwaitRelease,
			},
			Want: day.KeepsServing(3, 4).ServingLikeHPA(),
		},
	})
}
