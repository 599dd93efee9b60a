package lowered

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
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

func (v version) workload(t *testing.T, generation int) *workload.Workload {
	t.Helper()
	meta := metav1.ObjectMeta{Namespace: "shop", Name: "web", UID: "web", Generation: int64(generation)}
	d := &appsv1.Deployment{ObjectMeta: meta, Spec: appsv1.DeploymentSpec{Replicas: &v.replicas}}
	if v.manager != "" {
		d.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: v.manager, Subresource: v.subresource, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`)}}
	}
	w, err := workload.Deployment.View(d)
	require.NoError(t, err)
	return w
}

func TestLog(t *testing.T) {
	hpa := func(replicas int32) version { return version{replicas, "kube-controller-manager", "scale"} }
	deploy := func(replicas int32) version { return version{replicas, "helm", ""} }
	for name, tc := range map[string]struct {
		versions []version
		want     int32
	}{
		"keeps the count that a deploy has lowered":        {[]version{hpa(6), deploy(1)}, 6},
		"keeps it if the deploy sets 0":                    {[]version{hpa(6), deploy(0)}, 6},
		"keeps it if the count has left the manifest":      {[]version{deploy(6), {replicas: 1}}, 6},
		"keeps it if the HPA reacts before it is gone":     {[]version{hpa(6), deploy(1), hpa(3)}, 6},
		"keeps it through an update that leaves the count": {[]version{hpa(6), deploy(1), deploy(1)}, 6},
		"keeps the highest count of two deploys":           {[]version{hpa(6), deploy(2), deploy(1)}, 6},
		"forgets it after kubectl scale":                   {[]version{hpa(6), deploy(1), {2, "kubectl", "scale"}}, 0},
		"forgets it after a stop":                          {[]version{hpa(6), deploy(1), {replicas: 0}}, 0},
		"forgets it after a deploy of a higher count":      {[]version{hpa(6), deploy(1), deploy(4)}, 0},
		"ignores a scale-down":                             {[]version{hpa(6), hpa(2)}, 0},
		"ignores a scale-down whose writer is not known":   {[]version{{replicas: 6}, {replicas: 1}}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			clock := clocktesting.NewFakePassiveClock(time.Unix(0, 0))
			log := NewLog(clock)
			last := len(tc.versions) - 1
			for i, v := range tc.versions[:last] {
				log.Observe(workload.Deployment, v.workload(t, i).Object)
			}
			outdated, current := tc.versions[last-1].workload(t, last-1), tc.versions[last].workload(t, last)
			assert.Equal(t, tc.want, log.Before(current), "the watch is behind the caller")
			log.Observe(workload.Deployment, current.Object)
			assert.Equal(t, tc.want, log.Before(current))
			assert.Equal(t, tc.want, log.Before(outdated), "the watch is ahead of the caller")
			clock.SetTime(clock.Now().Add(count.DeployWindow + time.Second))
			assert.Zero(t, log.Before(current), "an old deploy")
		})
	}

	t.Run("keeps nothing of a deleted workload", func(t *testing.T) {
		log := NewLog(clocktesting.NewFakePassiveClock(time.Unix(0, 0)))
		log.Observe(workload.Deployment, hpa(6).workload(t, 1).Object)
		successor := deploy(1).workload(t, 1)
		successor.SetUID("successor")
		assert.Zero(t, log.Before(successor))
		log.Forget("shop", successor.Key())
		assert.Empty(t, log.entries)
	})
}

func TestScaledToZero(t *testing.T) {
	running, stop, deployedZero := version{3, "autoscale-operator", "scale"}, version{replicas: 0}, version{0, "helm", ""}
	for name, tc := range map[string]struct {
		versions []version
		want     bool
	}{
		"is true after kubectl scale":                 {[]version{running, stop}, true},
		"stays true if a deploy repeats that 0":       {[]version{running, stop, deployedZero}, true},
		"is false for a deploy's own 0":               {[]version{running, deployedZero}, false},
		"is false for a deploy's 0 after a wake":      {[]version{running, stop, running, deployedZero}, false},
		"is false while the workload runs":            {[]version{running, stop, running}, false},
		"is false if the 0 was there from the outset": {[]version{stop, deployedZero}, false},
	} {
		t.Run(name, func(t *testing.T) {
			log, last := NewLog(clocktesting.NewFakePassiveClock(time.Unix(0, 0))), len(tc.versions)-1
			for i, v := range tc.versions[:last] {
				log.Observe(workload.Deployment, v.workload(t, i).Object)
			}
			current := tc.versions[last].workload(t, last)
			assert.Equal(t, tc.want, log.ScaledToZero(current), "the watch is behind the caller")
			log.Observe(workload.Deployment, current.Object)
			assert.Equal(t, tc.want, log.ScaledToZero(current))
		})
	}

	t.Run("is false if the watch may have missed a wake", func(t *testing.T) {
		log := NewLog(clocktesting.NewFakePassiveClock(time.Unix(0, 0)))
		log.Observe(workload.Deployment, running.workload(t, 1).Object)
		log.Observe(workload.Deployment, stop.workload(t, 2).Object)
		assert.False(t, log.ScaledToZero(deployedZero.workload(t, 4)))
	})
}

func TestStoppedSinceAwake(t *testing.T) {
	log := NewLog(clocktesting.NewFakePassiveClock(time.Unix(0, 0)))
	log.Awake(version{replicas: 3}.workload(t, 1), "1")
	atZero := version{replicas: 0}.workload(t, 2)
	atZero.SetResourceVersion("2")
	assert.True(t, log.StoppedSinceAwake(atZero))
	atZero.SetUID("successor")
	assert.False(t, log.StoppedSinceAwake(atZero), "a recreated workload was never awake")
}
