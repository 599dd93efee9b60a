package days

import (
	"testing"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/day"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

var (
	arrivals  = []day.Metric{day.Arrivals}
	downToOne = day.Bounds{Min: 1, Max: 60}
	// oneInPlace removes an old pod before it adds a new one.
	oneInPlace = day.Strategy{MaxSurge: "0", MaxUnavailable: "1"}
	slowStart  = podmodel.Application{ReadyAfter: 3 * time.Minute}
)

// latency needs as many pods as the other metrics do.
func latency() []day.Metric {
	metric := day.Latency
	metric.Target = "600m"
	return []day.Metric{metric}
}

func sleepWhenIdle(a *v1alpha1.AutoScaler) {
	a.Spec.MinReplicas, a.Spec.Metrics[0].ActivationThreshold = 0, "0"
}

func awaitOldPods(pods int32) day.Step {
	return day.Await("the rollout to get under way", func(m day.Moment) bool { return m.Old == pods })
}

// Which pods make a release count as broken, so that it holds the count.
func TestFailingRelease(t *testing.T) {
	playAll(t, []day.Day{
		{
			Name:     "new pods hang after their probe has passed, and the load falls and returns",
			Replicas: 8, Load: 4.6, App: day.Ordinary, Metrics: arrivals, Strategy: day.Strategy{MinReadySeconds: 60},
			Steps: []day.Step{
				day.Deploy(day.Release{Fault: podmodel.Unready, After: 35 * time.Second}), day.SetLoad(1.1), day.At(8 * time.Minute), day.SetLoad(3.5),
			},
			Length: 12 * time.Minute, Check: allOf(alwaysServing(6), warnsOf(v1alpha1.ReasonRolloutStalled)),
		},
		{
			Name:     "healthy pods exit once as they start, and the load falls",
			Replicas: 12, Load: 7, App: slowStart, Metrics: arrivals, Strategy: oneUpOneDown,
			Steps:  []day.Step{day.Deploy(day.Release{Fault: podmodel.ExitOnce}), day.At(4 * time.Minute), day.SetLoad(2.3), day.OutlastWindow, day.RequireAtMost(5)},
			Length: 18 * time.Minute, Check: allOf(noWarning, servesLikeHPA, endsAt(4)),
		},
		{
			Name:     "one of 60 new pods crashes, and the load falls",
			Replicas: 60, Load: 35, App: day.Ordinary, Strategy: day.Strategy{MaxUnavailable: "0"},
			Steps:  []day.Step{day.Deploy(day.Release{Fault: podmodel.CrashLoop, Count: 1}), day.At(2 * time.Minute), day.SetLoad(5.6)},
			Length: 14 * time.Minute, Check: allOf(releasedLikeHPA(time.Minute), endsAt(10), warnsOf(v1alpha1.ReasonRolloutStalled)),
		},
		{
			Name: "the release of a StatefulSet halts at its fourth pod, and the load falls and returns",
			Kind: day.ParallelStatefulSet, Replicas: 8, Load: 4.6, App: day.Ordinary, Metrics: arrivals,
			Steps: []day.Step{
				day.Deploy(day.Release{Fault: podmodel.CrashLoop, Skip: 3}), day.SetLoad(1.1), day.At(10 * time.Minute), day.SetLoad(4.1),
			},
			Length: 13 * time.Minute, Check: alwaysServing(7),
		},
		{
			Name:     "new pods fail one after another as the window ends, and the load returns",
			Replicas: 12, Load: 7, App: podmodel.Application{ReadyAfter: 40 * time.Second}, Metrics: arrivals, Strategy: oneAtATime,
			Steps: []day.Step{
				day.SetLoad(1.7), day.At(100 * time.Second), day.Deploy(day.Release{Fault: podmodel.CrashLoop, After: 130 * time.Second}),
				day.At(10 * time.Minute), day.SetLoad(4),
			},
			Length: 12 * time.Minute, Check: alwaysServing(7),
		},
		{
			Name:     "one new pod crashes and the next has no room, and the workload is idle for a while",
			Replicas: 8, Load: 4.6, App: day.Ordinary, Metrics: arrivals, Bounds: downToOne, Edit: sleepWhenIdle, Strategy: day.Strategy{MaxSurge: "2", MaxUnavailable: "0"},
			Steps: []day.Step{
				day.Deploy(day.Release{Fault: podmodel.CrashLoop, Skip: 3}), awaitOldPods(6),
				day.Wait(3 * time.Second), day.SetRoom(9), day.At(2 * time.Minute), day.SetLoad(0), day.At(10 * time.Minute), day.SetLoad(0.5),
			},
			Length: 12 * time.Minute, Check: alwaysServing(1),
		},
		{
			Name:     "one new pod crashes and further ones are rejected, and the load falls and returns",
			Replicas: 12, Load: 7, App: day.Ordinary, Metrics: arrivals, Strategy: oneUpOneDown,
			Steps: []day.Step{
				day.Deploy(day.Release{Fault: podmodel.CrashLoop, Count: 1}), awaitOldPods(6),
				day.RejectPods(true), day.SetLoad(1.1), day.At(10 * time.Minute), day.SetLoad(6.5),
			},
			Length: 12 * time.Minute, Check: alwaysServing(11),
		},
	})
}

// How far the count may fall during a release that is not known to be broken.
func TestScaleDownInARelease(t *testing.T) {
	playAll(t, []day.Day{
		{
			Name:     "the window ends while the new pods start",
			Replicas: 12, Load: 7, App: slowStart, Metrics: arrivals, Strategy: day.Strategy{MaxSurge: "0", MaxUnavailable: "50%"},
			Steps:  []day.Step{day.SetLoad(2.3), day.At(4 * time.Minute), day.DeployHealthy},
			Length: 8 * time.Minute, Check: alwaysServing(4),
		},
		{
			Name:     "a release needs the room that only the exact need leaves",
			Replicas: 12, Load: 7, App: day.RoomFor(8), Metrics: arrivals,
			Steps:  []day.Step{day.SetLoad(4.6), day.DeployHealthy},
			Length: 10 * time.Minute, Check: allOf(releasedLikeHPA(time.Minute), endsAt(8)),
		},
		{
			Name:     "new pods never get a node, and one pod is needed",
			Replicas: 4, Load: 2.3, App: day.Ordinary, Metrics: arrivals, Bounds: downToOne, Strategy: oneInPlace,
			Steps:  []day.Step{day.SetRoom(1), day.SetLoad(0.5), day.DeployHealthy},
			Length: 8 * time.Minute, Check: allOf(alwaysServing(1), endsAt(2)),
		},
		{
			Name:     "only its sleep makes room for the release of a worker",
			Replicas: 1, Load: 0.5, App: day.RoomFor(1), Metrics: arrivals, Bounds: downToOne, Edit: sleepWhenIdle,
			Steps:  []day.Step{day.SetLoad(0), day.DeployHealthy, day.At(8 * time.Minute), day.SetLoad(0.5)},
			Length: 10 * time.Minute, Check: allOf(isReleased, endsServing(1)),
		},
		{
			Name:     "the load falls in steps while the status lags, and the new pods never start",
			Replicas: 4, Load: 2.3, App: day.Ordinary, Metrics: arrivals, Lag: day.Lag{Status: 10 * time.Second, Spec: 2 * time.Second},
			Steps:  []day.Step{day.RampLoad(1.1, 30*time.Second), day.At(3 * time.Minute), day.Deploy(day.Release{Fault: podmodel.Unready})},
			Length: 7 * time.Minute, Check: alwaysServing(2),
		},
		{
			Name:     "the old and the new pods of an idle worker all crash",
			Replicas: 4, Load: 2.3, App: day.Ordinary, Metrics: arrivals, Edit: sleepWhenIdle,
			Steps:  []day.Step{day.BreakPods(4, podmodel.CrashLoop), day.SetLoad(0), day.At(time.Minute), deployCrashLoop},
			Length: 24 * time.Minute, Check: endsAt(0),
		},
		{
			Name: "a scale-down removes the only new pod of a StatefulSet, which never starts",
			Kind: day.StatefulSet, Replicas: 3, Load: 1.7, App: day.Ordinary, Metrics: arrivals, Bounds: downToOne,
			Steps:  []day.Step{day.SetLoad(0.5), day.At(3 * time.Minute), day.Deploy(day.Release{Fault: podmodel.Unready})},
			Length: 8 * time.Minute, Check: alwaysServing(1),
		},
	})
}

func TestUnreadyPods(t *testing.T) {
	playAll(t, []day.Day{
		{
			Name:     "a worker without a probe crashes while 8 of 12 pods fit, and is fixed",
			Replicas: 12, Load: 7, App: day.RoomFor(8), Metrics: arrivals,
			Steps:  []day.Step{day.BreakPods(4, podmodel.CrashWithoutProbe), day.SetLoad(4.6), day.At(3 * time.Minute), day.DeployHealthy},
			Length: 16 * time.Minute, Check: allOf(releasedLikeHPA(time.Minute), endsAt(8)),
		},
		{
			Name:     "a latency stays high at the maximum while a pod flaps",
			Replicas: 4, Load: 1.5, App: day.Ordinary, Metrics: latency(), Bounds: day.Bounds{Min: 4, Max: 4},
			Steps:  []day.Step{day.FlapPods(1, 20*time.Second), day.At(time.Minute), day.SetLoad(7)},
			Length: 5 * time.Minute, Check: warnsOf("AtMaxReplicas"),
		},
	})
}
