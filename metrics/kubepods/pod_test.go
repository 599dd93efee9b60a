package kubepods

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/scaling"
)

func requesting(cpu string) corev1.ResourceRequirements {
	return corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu)}}
}

// meshedPod requests 1 core for its application and half a core for a native sidecar.
func meshedPod() *corev1.Pod {
	return &corev1.Pod{Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Name: "app", Resources: requesting("1")}},
		InitContainers: []corev1.Container{
			{Name: "migrate", Resources: requesting("8")},
			{Name: "proxy", Resources: requesting("500m"), RestartPolicy: new(corev1.ContainerRestartPolicyAlways)},
		},
	}}
}

func TestDescribe(t *testing.T) {
	cpu := scaling.PodRequest{Resource: "cpu"}
	unchanged := func(*corev1.Pod) {}
	withoutRequest := func(p *corev1.Pod) { p.Spec.Containers = append(p.Spec.Containers, corev1.Container{Name: "logs"}) }
	podLevel := func(p *corev1.Pod) { p.Spec.Resources = new(requesting("4")) }
	created, started := time.Unix(1000, 0), time.Unix(1010, 0)
	for name, tc := range map[string]struct {
		change func(*corev1.Pod)
		wanted scaling.PodRequest
		want   scaling.Pod
	}{
		"adds native sidecars but no other init containers": {unchanged, cpu, scaling.Pod{Request: 1.5}},
		"takes one sidecar":                     {unchanged, scaling.PodRequest{Resource: "cpu", Container: "proxy"}, scaling.Pod{Request: 0.5}},
		"does not find an init container":       {unchanged, scaling.PodRequest{Resource: "cpu", Container: "migrate"}, scaling.Pod{NoContainer: true}},
		"has no request of another resource":    {unchanged, scaling.PodRequest{Resource: "memory"}, scaling.Pod{}},
		"has none if one container has none":    {withoutRequest, cpu, scaling.Pod{}},
		"adds those that exist on request":      {withoutRequest, scaling.PodRequest{Resource: "cpu", Partial: true}, scaling.Pod{Request: 1.5}},
		"prefers the pod-level request":         {podLevel, cpu, scaling.Pod{Request: 4, PodLevel: true}},
		"ignores the pod level for a container": {podLevel, scaling.PodRequest{Resource: "cpu", Container: "app"}, scaling.Pod{Request: 1}},
		"takes the status during a resize": {func(p *corev1.Pod) {
			p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "app", Resources: new(requesting("250m"))}}
		}, cpu, scaling.Pod{Request: 0.75}},
		"dates an unscheduled pod by its creation": {func(p *corev1.Pod) {
			p.CreationTimestamp, p.Status.Phase = metav1.NewTime(created), corev1.PodPending
		}, scaling.PodRequest{}, scaling.Pod{Phase: scaling.PodPending, Started: created}},
		"reads the start and the readiness": {func(p *corev1.Pod) {
			p.Status.StartTime = new(metav1.NewTime(started))
			p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(started)}}
		}, scaling.PodRequest{}, scaling.Pod{Ready: true, Started: started, ReadyChanged: started}},
		"adds the other requests to the limit of the main container": {func(p *corev1.Pod) {
			p.Spec.Containers[0].Resources.Limits, p.Spec.InitContainers[1].Resources.Limits = requesting("2").Requests, requesting("4").Requests
		}, cpu, scaling.Pod{Request: 1.5, Saturation: 2.5}},
		"takes a pod-level limit": {func(p *corev1.Pod) {
			p.Spec.Resources = &corev1.ResourceRequirements{Limits: requesting("3").Requests}
		}, cpu, scaling.Pod{Request: 1.5, Saturation: 3}},
		"sees a container that outlives another": {func(p *corev1.Pod) {
			p.Status.ContainerStatuses = []corev1.ContainerStatus{
				{State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}},
				{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(started)}}},
			}
		}, scaling.PodRequest{}, scaling.Pod{Crashed: true, Retrying: true, RunningSince: started}},
		"sees a deletion":  {func(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.Now()) }, scaling.PodRequest{}, scaling.Pod{Phase: scaling.PodTerminating}},
		"sees an eviction": {func(p *corev1.Pod) { p.Status.Phase = corev1.PodFailed }, scaling.PodRequest{}, scaling.Pod{Phase: scaling.PodTerminating}},
	} {
		t.Run(name, func(t *testing.T) {
			p := meshedPod()
			tc.change(p)
			assert.Equal(t, tc.want, Describe(p, tc.wanted))
		})
	}
}
