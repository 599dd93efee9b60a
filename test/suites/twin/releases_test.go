//go:build integration

package twin

import (
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// releaseCases run with TWIN=all. In each, a protection for broken releases could get in the way of a good one.
var releaseCases = []twinCase{
	{
		name:     "a release goes out while 6 of 12 pods fit, and the load falls",
		replicas: 12, load: 7, app: roomFor(6),
		steps: []step{setLoad(1.1), rollOut()},
		want:  likeHPA(2).servingLikeHPA(),
	},
	{
		name:     "a release goes out with 3 pods in 3 places, and the load falls",
		replicas: 3, load: 1.7, app: roomFor(3),
		steps: []step{setLoad(1.1), rollOut()},
		want:  likeHPA(2).servingLikeHPA(),
	},
	{
		name:     "a release crashes in a full cluster, and is fixed",
		replicas: 8, load: 4.6, app: roomFor(8),
		steps: []step{beginRollout(withFault(podmodel.CrashLoop)), outlastWindow, rollOut(withFault(""))},
		want:  exactly(8).servingLikeHPA(),
	},
	{
		name:     "a release crashes with room for its surge only, and is fixed",
		replicas: 8, load: 4.6, app: roomFor(10),
		steps: []step{beginRollout(withFault(podmodel.CrashLoop)), outlastWindow, rollOut(withFault(""))},
		want:  keepsServing(6, 8).servingLikeHPA(),
	},
	{
		name:     "a release crashes under a total, and its fix starts slowly",
		replicas: 8, load: 4.6, app: podmodel.Application{ReadyAfter: 40 * time.Second, MaxScheduled: 10}, metrics: []metric{served},
		steps: []step{
			configure(`{"podWarmupSeconds": 60}`), beginRollout(withFault(podmodel.CrashLoop)), outlastWindow, rollOut(withFault("")),
		},
		want: keepsServing(6, 8).servingLikeHPA(),
	},
	{
		name:     "a release without a surge crashes in a full cluster, and is fixed",
		replicas: 8, load: 4.6, app: roomFor(8),
		steps: []step{beginRollout(withoutSurge, withFault(podmodel.CrashLoop)), outlastWindow, rollOut(withFault(""))},
		want:  keepsServing(6, 8).servingLikeHPA(),
	},
	{
		name:     "a release without a surge crashes in a full cluster, and its fix follows the raise at once",
		replicas: 20, load: 11.5, app: roomFor(20),
		steps: []step{
			configure(`{"podWarmupSeconds": 60}`), beginRollout(withoutSurge, withFault(podmodel.CrashLoop)), awaitRaise, rollOut(withFault("")),
		},
		want: keepsServing(15, 20).servingLikeHPA(),
	},
	{
		name:     "a release without a surge crashes where there is room",
		replicas: 12, load: 7, app: ordinary,
		steps: []step{configure(`{"podWarmupSeconds": 60}`), beginRollout(withoutSurge, withFault(podmodel.CrashLoop))},
		want:  keepsServing(9, 12).servingMoreThanHPA(),
	},
	{
		name:     "the load falls during a slow release that keeps all pods",
		replicas: 12, load: 7, app: podmodel.Application{ReadyAfter: 55 * time.Second},
		steps: []step{setLoad(1.7), beginRollout(oneAtATime), outlastWindow, requireAtMost(6), outlastWindow},
		want:  likeHPA(3),
	},
	{
		name:     "the load falls while the pods of a release settle",
		replicas: 12, load: 7, app: ordinary,
		steps: []step{configure(`{"podSettlingSeconds": 600}`), rollOut(), setLoad(1.7)},
		want:  likeHPA(3),
	},
	{
		name:     "6 of 8 pods turn unready under a total of served requests",
		replicas: 8, load: 4.6, pod: podShape{cpu: "850m", cpuLimit: "850m"}, metrics: []metric{served},
		steps: []step{breakPods(6, podmodel.Unready)},
		want:  unlikeHPA(8), // The HPA goes to 3.
	},
}

// restartCases each need an operator of their own.
var restartCases = []twinCase{
	{
		name:     "the operator restarts after a raise that has no room",
		replicas: 8, load: 4.6, app: roomFor(8),
		steps: []step{
			configure(`{"podWarmupSeconds": 60}`), beginRollout(withoutSurge, withFault(podmodel.CrashLoop)),
			awaitRaise, restartOperator, rollOut(withFault("")),
		},
		want: keepsServing(6, 8).servingLikeHPA(),
	},
	{
		name:     "the operator restarts after a raise that would block the fix",
		replicas: 4, load: 2.3, app: roomFor(4),
		steps: []step{
			configure(`{"podWarmupSeconds": 60}`), beginRollout(withoutSurge, withFault(podmodel.CrashLoop)),
			awaitRaise, restartOperator, awaitInitialCount, rollOut(withFault("")),
		},
		want: keepsServing(3, 4).servingLikeHPA(),
	},
}

func roomFor(pods int32) podmodel.Application {
	app := ordinary
	app.MaxScheduled = pods
	return app
}

func withoutSurge(d client.Object, _ *corev1.PodTemplateSpec) {
	s := &d.(*appsv1.Deployment).Spec
	s.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.FromInt32(0)), MaxUnavailable: new(intstr.FromString("25%"))}
}

// configure sets fields that only an AutoScaler has.
func configure(spec string) step {
	return func(tw *twin) {
		if a, isOurs := tw.autoscaler.(*v1alpha1.AutoScaler); isOurs {
			require.NoError(tw, tw.bed.Client.Patch(tw.Context(), a, client.RawPatch(types.MergePatchType, []byte(`{"spec":`+spec+`}`))))
		}
	}
}

func (tw *twin) count() int32 { return tw.workload.kind.view(tw.workload.current()).replicas }

func requireAtMost(replicas int32) step {
	return func(tw *twin) {
		tw.awaitWithin(metricsLag, "the count to follow the load", func() bool { return tw.count() <= replicas })
	}
}

// awaitRaise waits until the rollout has taken a pod, and the operator has raised the count for it.
func awaitRaise(tw *twin) {
	awaitLostPod(tw)
	if a, isOurs := tw.autoscaler.(*v1alpha1.AutoScaler); isOurs {
		tw.await("the raise", func() bool {
			require.NoError(tw, tw.bed.Client.Get(tw.Context(), client.ObjectKeyFromObject(a), a))
			return a.Status.LastScaleUp != nil && tw.count() > tw.replicas
		})
	}
}

func restartOperator(tw *twin) {
	if _, isOurs := tw.autoscaler.(*v1alpha1.AutoScaler); isOurs {
		require.NoError(tw, tw.bed.RestartOperator())
	}
}

func awaitInitialCount(tw *twin) {
	tw.await("the count before the raise", func() bool { return tw.count() == tw.replicas })
}
