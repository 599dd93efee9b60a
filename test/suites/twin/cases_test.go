//go:build integration

package twin

import (
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// twinCase is a workload, what happens to it, and what its autoscalers should do.
type twinCase struct {
	name string
	// kind defaults to deployment.
	kind     *workloadKind
	replicas int32
	pod      podShape
	app      podmodel.Application
	// load is the number of cores that all pods need together at the start.
	load float64
	// metrics default to 60% of the requested CPU.
	metrics []metric
	scaleUp *autoscalingv2.HPAScalingRules
	steps   []step
	want    expectation
	// namesake runs alongside, with workloads of another kind that have the same namespace and names.
	namesake *twinCase
}

const mebibyte = 1 << 20

var (
	// slowStarter uses much CPU while it starts, as a JVM does.
	slowStarter = podmodel.Application{ReadyAfter: 40 * time.Second, StartupCPU: 2}
	// ordinary needs a moment to start.
	ordinary = podmodel.Application{ReadyAfter: 10 * time.Second, StartupCPU: 0.5}
)

// coreCases run in CI. An autoscaler that only sees totals, or only names, gets each of them wrong.
var coreCases = []twinCase{
	{
		name:     "memory just below its target holds through two rollouts",
		replicas: 10, load: 4, pod: podShape{graceSeconds: 30},
		app:     podmodel.Application{ReadyAfter: 20 * time.Second, Memory: 750 * mebibyte},
		metrics: []metric{cpuUtilization, memoryUtilization},
		steps:   []step{rollOut(), rollOut()},
		want:    likeHPA(10),
	},
	{
		name:     "the CPU of starting pods adds no replicas in a rollout",
		replicas: 4, load: 0.56, pod: podShape{cpu: "250m"}, app: slowStarter,
		steps: []step{rollOut()},
		want:  likeHPA(4),
	},
	{
		name:     "the CPU request of a native sidecar counts",
		replicas: 4, load: 0.44, pod: podShape{cpu: "100m", nativeSidecarCPU: "100m"},
		want: likeHPA(4),
	},
	{
		name:     "the memory request of a native sidecar counts",
		replicas: 3, load: 1, pod: podShape{nativeSidecarCPU: "100m"},
		app:     podmodel.Application{Memory: 750 * mebibyte},
		metrics: []metric{memoryUtilization},
		want:    likeHPA(3),
	},
	{
		name:     "a pod-level request is enough",
		replicas: 4, load: 2.3, pod: podShape{podLevelCPU: "1"},
		want: likeHPA(4),
	},
	{
		name:     "a pod-level request overrides that of a container",
		replicas: 4, load: 2.3, pod: podShape{podLevelCPU: "1", secondContainerCPU: "200m"},
		want: likeHPA(4),
	},
	{
		name:     "7 of 10 pods are Pending and the others saturated",
		replicas: 10, load: 5.8, pod: podShape{cpuLimit: "1150m"},
		app:  podmodel.Application{MaxScheduled: 3},
		want: likeHPA(10),
	},
	{
		name:     "a scale-down does not bounce back",
		replicas: 10, load: 2.3, pod: podShape{graceSeconds: 1},
		want: likeHPA(4),
	},
	{
		name:     "a latency target does not compound while pods start",
		replicas: 4, load: 0.58, app: podmodel.Application{ReadyAfter: 90 * time.Second},
		metrics: []metric{latency},
		want:    likeHPA(6),
	},
	{
		name:     "a Deployment shrinks next to a busy StatefulSet of its name",
		replicas: 6, load: 1.7,
		want: exactly(6, 3),
		namesake: &twinCase{
			name: "a StatefulSet grows next to a quiet Deployment of its name",
			kind: statefulSet, replicas: 3, load: 3.5,
			want: exactly(3, 6),
		},
	},
	{
		name: "a StatefulSet holds through a rollout that reuses the names of its pods",
		kind: statefulSet, replicas: 4, load: 0.52, pod: podShape{cpu: "250m"}, app: slowStarter,
		steps: []step{rollOut()},
		want:  likeHPA(4),
	},
}

// furtherCases run with TWIN=all.
var furtherCases = []twinCase{
	// Pods that a single ratio over all pods would misjudge.
	{
		name:     "7 of 10 pods are unready and the others saturated",
		replicas: 10, load: 5.8, pod: podShape{cpuLimit: "1150m"},
		steps: []step{breakPods(7, podmodel.Unready)},
		want:  unlikeHPA(10), // The HPA counts the idle pods and shrinks the service to 6.
	},
	{
		name:     "surge pods serve but have no samples",
		replicas: 10, load: 5.8, app: ordinary,
		steps: []step{surge(podmodel.Unscraped)},
		want:  exactly(10),
	},
	{
		name:     "40 of 60 pods are Pending when the load falls",
		replicas: 60, load: 35, pod: podShape{cpuLimit: "1"},
		app:   podmodel.Application{MaxScheduled: 20},
		steps: []step{setLoadAfterSample(8.9)},
		want:  likeHPA(15),
	},
	{
		name:     "the load grows while the new pods of a blue-green deploy are idle",
		replicas: 10, load: 5.8, app: ordinary,
		steps: []step{surge(podmodel.Idle), setLoad(9.3)},
		want:  growsTo(16).reactingWithin(50 * time.Second),
	},
	{
		name:     "3 of 10 pods are not scraped and the others half idle",
		replicas: 10, load: 3,
		steps: []step{breakPods(3, podmodel.Unscraped)},
		want:  exactly(10, 9),
	},

	{
		name:     "the busy pods of a Job have the same labels",
		replicas: 3, load: 1.7,
		steps: []step{runJob(3)},
		want:  unlikeHPA(3), // The HPA counts them and grows to 8.
	},

	// Work, which start-up does not inflate.
	{
		name:     "8 of 10 workers have been unready since they took a job",
		replicas: 10, metrics: []metric{work},
		steps: []step{breakPods(8, podmodel.Occupied)},
		want:  exactly(10, 12),
	},
	{
		name:     "the work doubles again just after a scale-up",
		replicas: 4, load: 2.75, app: ordinary, metrics: []metric{work},
		steps: []step{setLoad(5.5), awaitReadyPods(8), setLoad(11)},
		want:  growsTo(16).reactingWithin(25 * time.Second),
	},

	// Growth.
	{
		name:     "the load triples at once",
		replicas: 4, load: 2.3, app: ordinary,
		steps: []step{setLoad(6.9)},
		want:  growsTo(12),
	},
	{
		name:     "the load triples while pods are limited and slow to start",
		replicas: 4, load: 2.3, pod: podShape{cpuLimit: "1"}, app: slowStarter,
		steps: []step{setLoad(6.9)},
		want:  growsTo(12),
	},
	{
		name:     "the load grows steadily",
		replicas: 5, load: 2.9, app: ordinary,
		steps: []step{rampLoad(12.96, 4*time.Minute)},
		want:  growsTo(22),
	},
	{
		name:     "the larger of two scale-up policies applies",
		replicas: 3, load: 11.9,
		scaleUp: &autoscalingv2.HPAScalingRules{Policies: []autoscalingv2.HPAScalingPolicy{
			{Type: autoscalingv2.PercentScalingPolicy, Value: 50, PeriodSeconds: 60},
			{Type: autoscalingv2.PodsScalingPolicy, Value: 5, PeriodSeconds: 60},
		}},
		want: exactly(3, 8, 13, 20),
	},

	// Rollouts.
	{
		name:     "a slow rollout replaces one pod at a time",
		replicas: 8, load: 4.6, app: slowStarter,
		steps: []step{rollOut(oneAtATime)},
		want:  likeHPA(8),
	},
	{
		name:     "memory that builds up in new pods adds no replicas in a rollout",
		replicas: 10, load: 4, pod: podShape{graceSeconds: 30},
		app:     podmodel.Application{ReadyAfter: 20 * time.Second, Memory: 750 * mebibyte, MemoryRamp: time.Minute},
		metrics: []metric{memoryUtilization},
		steps:   []step{rollOut()},
		want:    unlikeHPA(10), // The HPA can count the memory of the surge pods as demand.
	},
	{
		name:     "a rollout halves the requests",
		replicas: 6, load: 3.5, app: ordinary,
		steps: []step{rollOut(requestCPU("500m"))},
		want:  growsTo(12),
	},
	{
		name:     "a rollout doubles the requests",
		replicas: 10, load: 5.8, app: ordinary,
		steps: []step{rollOut(requestCPU("2"))},
		want:  likeHPA(5),
	},

	// Failures.
	{
		name:     "3 of 10 pods crash in a loop",
		replicas: 10, load: 5.8, app: slowStarter,
		steps: []step{breakPods(3, podmodel.CrashLoop)},
		want:  likeHPA(10),
	},
	{
		name:     "the pods of a new version crash in a loop",
		replicas: 10, load: 5.8, app: slowStarter,
		steps: []step{beginRollout(withFault(podmodel.CrashLoop)), outlastWindow},
		// The HPA stays at 10, of which 8 serve.
		want: keepsServing(8, 10),
	},
	{
		name:     "3 of 10 pods are evicted",
		replicas: 10, load: 5.8, app: slowStarter,
		steps: []step{breakPods(3, podmodel.Evicted)},
		want:  likeHPA(10),
	},

	// StatefulSets, which add and remove one pod at a time.
	{
		name: "the load of a StatefulSet triples at once",
		kind: statefulSet, replicas: 4, load: 2.3, app: ordinary,
		steps: []step{setLoad(6.9)},
		want:  growsTo(12),
	},
	{
		name: "the scale-down of a StatefulSet does not bounce back",
		kind: statefulSet, replicas: 10, load: 2.3,
		want: likeHPA(4),
	},
	{
		name: "the first two pods of a StatefulSet are Pending and the others half idle",
		kind: parallelStatefulSet, replicas: 6, load: 1.12,
		app:  podmodel.Application{Unschedulable: []string{"0", "1"}},
		want: unlikeHPA(6, 4), // The HPA goes to 2, which leaves only the Pending pods.
	},
	{
		name: "a pod that crashes in a loop blocks the rollout of a StatefulSet",
		kind: statefulSet, replicas: 10, load: 5.8, app: slowStarter,
		steps: []step{beginRollout(withFault(podmodel.CrashLoop))},
		want:  likeHPA(10),
	},

	// Absolute targets.
	{
		name:     "targets in cores and bytes hold through a rollout",
		replicas: 10, load: 5.8,
		app:     podmodel.Application{ReadyAfter: 40 * time.Second, StartupCPU: 2, Memory: 750 * mebibyte},
		metrics: []metric{cpuCores, memoryBytes},
		steps:   []step{rollOut()},
		want:    likeHPA(10),
	},
	{
		name:     "a target in cores scales down",
		replicas: 10, load: 2.3,
		metrics: []metric{cpuCores},
		want:    likeHPA(4),
	},
}
