//go:build integration

package twin

import (
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// incidentCases run with TWIN=all. In each, something goes wrong and stays so.
var incidentCases = []twinCase{
	{
		name:     "a release crashes with one pod unavailable, and the load falls and returns",
		replicas: 6, load: 2.95, app: ordinary,
		steps: []step{beginRollout(oneUpOneDown, withFault(podmodel.CrashLoop)), setLoad(0.5), outlastWindow, setLoad(2.95)},
		want:  keepsServing(5, 5).servingMoreThanHPA(),
	},
	{
		name:     "a release crashes, and the load halves",
		replicas: 16, load: 9.2, app: ordinary,
		steps: []step{beginRollout(withFault(podmodel.CrashLoop)), setLoad(4.6), outlastWindow},
		want:  keepsServing(8, 8),
	},
	{
		name:     "the image of a release cannot be pulled, and the load stays",
		replicas: 12, load: 7, app: ordinary,
		steps: []step{beginRollout(withFault(podmodel.ImagePull)), outlastWindow},
		want:  keepsServing(9, 12).servingMoreThanHPA(),
	},
	{
		name:     "a release crashes, and the maximum is lowered to its maxUnavailable",
		replicas: 4, load: 1.9, app: ordinary,
		steps: []step{
			setBound("minReplicas", 1), beginRollout(oneUpOneDown, withFault(podmodel.CrashLoop)), awaitLostPod,
			setBound("maxReplicas", 1), outlastWindow,
		},
		want: expectation{final: 2, counts: []int32{4, 2}, serving: 1, hpaIsWrong: true, servesMore: true},
	},
	{
		name:     "4 of 10 pods go silent when the load saturates them",
		replicas: 10, load: 5.8, pod: podShape{cpuLimit: "1"}, app: ordinary,
		steps: []step{breakPods(4, podmodel.Unscraped), setLoad(10)},
		want:  keepsServing(10, 17).servingMoreThanHPA(),
	},
	{
		name:     "the minimum is raised under a slow policy",
		replicas: 2, load: 1.1, app: ordinary,
		scaleUp: &autoscalingv2.HPAScalingRules{Policies: []autoscalingv2.HPAScalingPolicy{
			{Type: autoscalingv2.PodsScalingPolicy, Value: 2, PeriodSeconds: 60},
		}},
		steps: []step{setBound("minReplicas", 16)},
		want:  exactly(2, 16).reactingWithin(5 * time.Second),
	},
}
