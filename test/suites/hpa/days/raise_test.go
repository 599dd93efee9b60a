package days

import (
	"testing"
	"time"

	"example.com/platform/autoscale-operator/test/env/day"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

func TestRaise(t *testing.T) {
	playAll(t, []day.Day{
		{
			Name:     "the added pods get a node after 75 seconds",
			Replicas: 4, Load: 2.3, App: podmodel.Application{ReadyAfter: 10 * time.Second, NodeAfter: 75 * time.Second}, Strategy: oneInPlace,
			Steps:  []day.Step{deployCrashLoop, day.At(time.Minute), day.SetRoom(4)},
			Length: 10 * time.Minute, Check: endsServing(4),
		},
		{
			Name:     "the added pods get a node after three minutes, and start in three more",
			Replicas: 12, Load: 7, App: podmodel.Application{ReadyAfter: 3 * time.Minute, NodeAfter: 3 * time.Minute}, Strategy: withoutSurge,
			Steps: []day.Step{deployCrashLoop, day.At(time.Minute), day.SetRoom(12)},
			// The nodes come too late, so the raise gains nothing. It must not cost anything either.
			Length: 14 * time.Minute, Check: allOf(servesLikeHPA, hasCounts(12, 16, 12)),
		},
		{
			Name:     "most of the added pods fit, and start in three minutes",
			Replicas: 20, Load: 11.5, App: podmodel.Application{ReadyAfter: 3 * time.Minute, MaxScheduled: 25}, Strategy: withoutSurge,
			Steps:  []day.Step{deployCrashLoop},
			Length: 10 * time.Minute, Check: endsServing(18),
		},
		{
			Name:     "there is room for one more pod",
			Replicas: 3, Load: 1.7, App: day.RoomFor(4), Strategy: oneInPlace,
			Steps:  []day.Step{deployCrashLoop},
			Length: 9 * time.Minute, Check: allOf(endsServing(3), hasCounts(3, 4)),
		},
		{
			Name:     "the load has fallen after a raise, and the fix waits a moment for room",
			Replicas: 2, Load: 1.1, App: day.RoomFor(4), Pod: day.Pod{GraceSeconds: 30}, Strategy: oneInPlace, Metrics: arrivals, Bounds: downToOne,
			Steps: []day.Step{
				day.Deploy(day.Release{Fault: podmodel.ImagePull}), day.AwaitRaise, day.SetLoad(0.5), day.OutlastWindow, day.DeployHealthy,
			},
			Length: 16 * time.Minute, Check: allOf(alwaysServing(1), isReleased),
		},
		{
			Name:     "the pods of both revisions are rejected",
			Replicas: 12, Load: 7, App: day.Ordinary,
			Steps:  []day.Step{day.RejectPods(true), day.DeployHealthy},
			Length: 10 * time.Minute, Check: hasCounts(12, 16),
		},
	})
}

func TestTakeBack(t *testing.T) {
	playAll(t, []day.Day{
		{
			Name:     "a release of 40 pods in 40 places crashes, and is fixed later",
			Replicas: 40, Load: 23.5, App: day.RoomFor(40), Strategy: withoutSurge,
			Steps:  []day.Step{deployCrashLoop, day.At(13 * time.Minute), day.DeployHealthy},
			Length: 16 * time.Minute, Check: allOf(releasedLikeHPA(30*time.Second), alwaysServing(30), endsAt(40)),
		},
		{
			Name:     "a release of 40 pods in 40 places crashes, and is fixed right after the raise",
			Replicas: 40, Load: 23.5, App: day.RoomFor(40), Strategy: withoutSurge,
			Steps:  []day.Step{deployCrashLoop, day.AwaitRaise, day.Wait(10 * time.Second), day.DeployHealthy},
			Length: 10 * time.Minute, Check: allOf(releasedLikeHPA(150*time.Second), dipsForOneStart(22), endsAt(40)),
		},
		{
			Name:     "a release is undone right after a raise that hardly has room",
			Replicas: 12, Load: 7.15, App: day.RoomFor(13), Strategy: withoutSurge,
			Steps:  []day.Step{deployCrashLoop, day.AwaitRaise, day.Wait(10 * time.Second), day.Undo},
			Length: 16 * time.Minute, Check: allOf(endsAt(13), endsServing(13)),
		},
		{
			Name:     "a raise under a latency has no room, and the fix follows",
			Replicas: 12, Load: 7, App: day.RoomFor(12), Strategy: withoutSurge, Metrics: latency(), Lag: day.Lag{Spec: 3 * time.Second},
			Steps:  []day.Step{deployCrashLoop, day.At(10 * time.Minute), day.DeployHealthy},
			Length: 16 * time.Minute, Check: releasedLikeHPA(30 * time.Second),
		},
	})
}
