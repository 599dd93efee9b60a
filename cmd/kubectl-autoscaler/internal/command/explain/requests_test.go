package explain

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"example.com/platform/autoscale-operator/scaling"
)

func TestDescribeMissingRequest(t *testing.T) {
	oneCore := corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}}
	meshed := corev1.Pod{Spec: corev1.PodSpec{
		Containers:     []corev1.Container{{Name: "app", Resources: oneCore}, {Name: "logs"}},
		InitContainers: []corev1.Container{{Name: "migrate"}, {Name: "proxy", RestartPolicy: new(corev1.ContainerRestartPolicyAlways)}},
	}}
	podLevel := *meshed.DeepCopy()
	podLevel.Spec.Resources = &oneCore
	for name, tc := range map[string]struct {
		pod    corev1.Pod
		wanted scaling.PodRequest
		want   string
	}{
		"names sidecars, but no other init containers": {meshed, scaling.PodRequest{Resource: "cpu"}, "resources.requests.cpu is missing in containers logs and proxy"},
		"names only the metric's container":            {meshed, scaling.PodRequest{Resource: "memory", Container: "app"}, "resources.requests.memory is missing in container app"},
		"accepts a pod-level request":                  {podLevel, scaling.PodRequest{Resource: "cpu"}, ""},
		"accepts some requests for a profile":          {meshed, scaling.PodRequest{Resource: "cpu", Partial: true}, ""},
		"says nothing without the profile":             {meshed, scaling.PodRequest{}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, describeMissingRequest([]corev1.Pod{tc.pod, tc.pod}, tc.wanted))
		})
	}
}
