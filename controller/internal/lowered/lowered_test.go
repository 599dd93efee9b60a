package lowered

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/count"
)

// version is a count with its writer, which is empty if the API server has recorded none.
type version struct {
	replicas             int32
	manager, subresource string
}

func (v version) deployment() *appsv1.Deployment {
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{UID: "web"}, Spec: appsv1.DeploymentSpec{Replicas: &v.replicas}}
	if v.manager != "" {
		d.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: v.manager, Subresource: v.subresource, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`)}}
	}
	return d
}

func TestLog(t *testing.T) {
	hpa := func(replicas int32) version { return version{replicas, "kube-controller-manager", "scale"} }
	deploy := func(replicas int32) version { return version{replicas, "helm", ""} }
	for name, tc := range map[string]struct {
		versions []version
		want     int32
	}{
		"keeps the count that a deploy has lowered":      {[]version{hpa(6), deploy(1)}, 6},
		"keeps it if the deploy sets 0":                  {[]version{hpa(6), deploy(0)}, 6},
		"keeps it if the count has left the manifest":    {[]version{deploy(6), {replicas: 1}}, 6},
		"keeps it if the HPA reacts before it is gone":   {[]version{hpa(6), deploy(1), hpa(3)}, 6},
		"keeps the highest count of two deploys":         {[]version{hpa(6), deploy(2), deploy(1)}, 6},
		"forgets it after kubectl scale":                 {[]version{hpa(6), deploy(1), {2, "kubectl", "scale"}}, 0},
		"forgets it after a stop":                        {[]version{hpa(6), deploy(1), {replicas: 0}}, 0},
		"forgets it after a deploy of a higher count":    {[]version{hpa(6), deploy(1), deploy(4)}, 0},
		"ignores a scale-down":                           {[]version{hpa(6), hpa(2)}, 0},
		"ignores a scale-down whose writer is not known": {[]version{{replicas: 6}, {replicas: 1}}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			clock := clocktesting.NewFakePassiveClock(time.Unix(0, 0))
			log := NewLog(clock)
			for i, v := range tc.versions[1:] {
				log.Observe(workload.Deployment, tc.versions[i].deployment(), v.deployment())
			}
			assert.Equal(t, tc.want, log.Before("web"))
			clock.SetTime(clock.Now().Add(count.DeployWindow + time.Second))
			assert.Zero(t, log.Before("web"), "an old deploy")
		})
	}
}
