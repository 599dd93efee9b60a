package ceiling_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"example.com/platform/autoscale-operator/internal/ceiling"
)

func resources(request, limit string) corev1.ResourceRequirements {
	list := func(amount string) corev1.ResourceList {
		if amount == "" {
			return nil
		}
		return corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(amount)}
	}
	return corev1.ResourceRequirements{Requests: list(request), Limits: list(limit)}
}

func pod(app, proxy corev1.ResourceRequirements) *corev1.PodSpec {
	return &corev1.PodSpec{
		Containers: []corev1.Container{{Name: "app", Resources: app}},
		InitContainers: []corev1.Container{
			{Name: "migrate", Resources: resources("8", "8")},
			{Name: "proxy", Resources: proxy, RestartPolicy: new(corev1.ContainerRestartPolicyAlways)},
		},
	}
}

func TestCores(t *testing.T) {
	guaranteed, unlimited := pod(resources("500m", "500m"), resources("100m", "2")), pod(resources("1", ""), resources("100m", "100m"))
	podLevel := pod(resources("1", "4"), resources("", ""))
	podLevel.Resources = new(resources("1", "2"))
	app := ceiling.Use{Quiet: 0.2, Busy: 0.4}
	for name, tc := range map[string]struct {
		pod       *corev1.PodSpec
		container string
		use       map[string]ceiling.Use
		want      float64
	}{
		"takes an unknown sidecar to use nothing":      {guaranteed, "", nil, 0.5},
		"adds the lowest use of a sidecar":             {guaranteed, "", map[string]ceiling.Use{"app": app, "proxy": {Quiet: 0.02, Busy: 0.04}}, 0.52},
		"goes by the use rather than the request":      {guaranteed, "", map[string]ceiling.Use{"app": {Quiet: 0.1, Busy: 0.1}, "proxy": app}, 2.1},
		"looks at a single container":                  {guaranteed, "proxy", nil, 2},
		"has none for a container that does not exist": {guaranteed, "web", nil, 0},
		"ignores the limit of an unknown sidecar":      {unlimited, "", nil, 0},
		"ignores the limit of a constant sidecar":      {unlimited, "", map[string]ceiling.Use{"app": app, "proxy": {Quiet: 0.09, Busy: 0.09}}, 0},
		"stops where a growing sidecar is throttled":   {unlimited, "", map[string]ceiling.Use{"app": app, "proxy": {Quiet: 0.04, Busy: 0.08}}, 0.6},
		"takes a lower limit of the whole pod":         {podLevel, "", nil, 2},
	} {
		t.Run(name, func(t *testing.T) { assert.InDelta(t, tc.want, ceiling.Cores(tc.pod, tc.container, tc.use), 1e-9) })
	}
}

func TestTargets(t *testing.T) {
	assert.True(t, ceiling.OutOfReach(83, 0.1, 86))
	assert.True(t, ceiling.OutOfReach(100, 0.1, 110), "the tolerance includes its end")
	assert.False(t, ceiling.OutOfReach(90, 0.1, 100))
	assert.False(t, ceiling.OutOfReach(300, 0.1, 0))
	assert.InDelta(t, 68.2, ceiling.HighestTarget(100, ceiling.DefaultReserve, 0.1), 0.1)
}
