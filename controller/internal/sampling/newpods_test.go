package sampling

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

func TestAwaitsNewPods(t *testing.T) {
	now := time.Unix(1e9, 0)
	old := now.Add(-time.Hour)
	for name, tc := range map[string]struct {
		pods    []scaling.Pod
		created time.Time
		want    bool
	}{
		"a pod that has just become Ready":           {[]scaling.Pod{{Ready: true, ReadyChanged: now, Scheduled: old}}, old, true},
		"a new pod on a node whose clock is behind":  {[]scaling.Pod{{Ready: true, ReadyChanged: old, Scheduled: now}}, old, true},
		"a pod that has long been Ready":             {[]scaling.Pod{{Ready: true, ReadyChanged: old, Scheduled: old}}, old, false},
		"a new workload whose pods are not seen yet": {nil, now, true},
		"an old workload whose pods are not found":   {nil, old, false},
	} {
		t.Run(name, func(t *testing.T) {
			r := Result{
				Inputs: []Input{{Pods: tc.pods}}, Readiness: Readiness{Ready: 1},
				Samples: []scaling.Sample{{Reason: prometheus.ReasonNoData, Pods: &scaling.PodLoad{}}},
			}
			assert.Equal(t, tc.want, r.AwaitsNewPods(0, tc.created, now))
		})
	}
}

// A workload's controller creates the first pods before it writes the first status.
func TestAwaitsNewPodsBeforeTheWorkloadHasAStatus(t *testing.T) {
	old := noon.Add(-time.Hour)
	for name, tc := range map[string]struct {
		pod     scaling.Pod
		created time.Time
		want    bool
	}{
		"a new workload whose pod is Pending":            {scaling.Pod{Phase: scaling.PodPending}, noon, true},
		"a new workload whose pod has become Ready":      {scaling.Pod{Ready: true, ReadyChanged: noon, Scheduled: noon}, noon, true},
		"a new workload whose pod has long been Ready":   {scaling.Pod{Ready: true, ReadyChanged: old, Scheduled: old}, noon, false},
		"an old workload that no controller looks after": {scaling.Pod{Phase: scaling.PodPending}, old, false},
	} {
		t.Run(name, func(t *testing.T) {
			r := Result{
				Inputs:  []Input{{Pods: []scaling.Pod{tc.pod}}},
				Samples: []scaling.Sample{{Reason: prometheus.ReasonNoData, Pods: &scaling.PodLoad{}}},
			}
			assert.Equal(t, tc.want, r.AwaitsNewPods(0, tc.created, noon))
		})
	}
}

func TestAwaitsTheReplacementOfTheOnlyPod(t *testing.T) {
	state, old := &State{}, noon.Add(-time.Hour)
	awaits := func(after time.Duration, pods ...scaling.Pod) bool {
		e := &reading{Request: Request{Now: noon.Add(after)}, state: state}
		e.Inputs, e.Ready = []Input{{Pods: pods}}, 1
		e.Samples = []scaling.Sample{{Reason: prometheus.ReasonNoData, Pods: &scaling.PodLoad{}}}
		e.notePods()
		return e.AwaitsNewPods(0, old, e.Now)
	}
	assert.False(t, awaits(0, scaling.Pod{Ready: true, ReadyChanged: old, Scheduled: old}))
	assert.True(t, awaits(15*time.Second), "the pod is gone, but the workload's status still counts it")
	assert.False(t, awaits(scaling.Patience+time.Second), "no pod has followed")
}
