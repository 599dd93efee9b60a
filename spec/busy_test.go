package spec

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestBusyThreshold(t *testing.T) {
	noon := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	t.Run("waits two hours by default", func(t *testing.T) {
		p, _, err := Policy(builders.MakeAutoScaler("ns", "web").External("queue", "1").BusyByCPU("200m").Obj(), nil, noon)
		require.NoError(t, err)
		assert.Equal(t, 2*time.Hour, p.MaxBusyWait)
		assert.Equal(t, &scaling.Busy{Threshold: 0.2, Only: true}, p.Metrics[1].Busy)
		assert.False(t, p.Metrics[1].PerPod.RelativeToRequest)
	})
	t.Run("leaves a metric with a target its part in the decision", func(t *testing.T) {
		a := builders.MakeAutoScaler("ns", "web").Utilization(v1alpha1.ResourceCPU, 60).Obj()
		a.Spec.Metrics[0].BusyThreshold = "20"
		p, _, err := Policy(a, nil, noon)
		require.NoError(t, err)
		assert.Equal(t, &scaling.Busy{Threshold: 20}, p.Metrics[0].Busy)
		assert.InDelta(t, 60, p.Metrics[0].TargetPerReplica, 0)
	})
	t.Run("is valid while its profile is missing", func(t *testing.T) {
		a := builders.MakeAutoScaler("ns", "web").External("queue", "1").Activation("0").Metric("jobs", "jobs", "").Bounds(0, 5).Obj()
		a.Spec.Metrics[1].BusyThreshold = "0"
		assert.NoError(t, ValidateStored(a))
	})
	t.Run("follows the schedules if no metric has a target", func(t *testing.T) {
		a := builders.MakeAutoScaler("ns", "web").BusyByJobs().BusyByCPU("1").Obj()
		a.Spec.Schedules = []v1alpha1.Schedule{{Name: "day", Start: "0 8 * * *", DurationSeconds: 36000, MinReplicas: new(int32(6))}}
		require.Empty(t, ValidateAutoScaler(a, v1alpha1.DefaultLimits))
		for at, want := range map[time.Time]int32{noon: 6, noon.Add(8 * time.Hour): 2} {
			p, _, err := Policy(a, nil, at)
			require.NoError(t, err)
			d, _ := scaling.Decide(&p, &scaling.Observation{Now: at, Current: 4, Samples: make([]scaling.Sample, 2), Pods: &scaling.PodSet{}}, scaling.Memory{})
			assert.Equal(t, want, d.Replicas)
		}
	})
}

func TestBusyStatus(t *testing.T) {
	t.Run("has the deadline of a lowered maximum while marks are lacking", func(t *testing.T) {
		noon := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
		s := BusyStatus(&scaling.BusyDecision{LacksMarks: true, Deadline: noon.Add(time.Hour)}, scaling.BusyWait{AboveMaxSince: noon})
		require.NotNil(t, s.Deadline)
		assert.Equal(t, noon.Add(time.Hour), s.Deadline.Time)
	})
}
