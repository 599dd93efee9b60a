package scaling_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

// workUnmarked evaluates at every poll up to a time, with the pods of a Deployment that cannot be marked.
func (l *loop) workUnmarked(end time.Duration, needed int32, words string) (d scaling.Decision) {
	var jobs scaling.Sample
	l.pods, jobs = pool(scaling.OrderByReadiness, words)
	for at := l.now.Sub(start); at <= end; at += poll {
		d = l.at(at, valid(100*float64(needed)), jobs)
	}
	return d
}

func TestBusyWaitWithoutMarks(t *testing.T) {
	newPool := func(pods int32) *loop { return newLoop(withJobs(perReplica100(scaling.Behavior{})), pods) }
	for name, tc := range map[string]struct {
		pods                  string
		current, needed, want int32
	}{
		"goes on while other pods are idle":             {"1 1 1 0 0 0 0 0 0 0", 10, 3, 10},
		"goes on if marks would spare only some jobs":   {"1 1 1 0", 4, 1, 4},
		"goes on if the other pods have no sample":      {"1 ? ?", 3, 1, 3},
		"goes on among unready pods":                    {"1u 0u 1", 3, 2, 3},
		"ends if every pod is busy":                     {"1 2 1", 3, 1, 1},
		"ends if no pod has a sample":                   {"? ? ?", 3, 1, 1},
		"ends for an unready pod, which no mark spares": {"1u 1 0", 3, 2, 2},
	} {
		t.Run(name, func(t *testing.T) {
			l := newPool(tc.current)
			d := l.workUnmarked(busyWait, tc.needed, tc.pods)
			assert.Equal(t, tc.want, d.Replicas)
			assert.Equal(t, tc.want > tc.needed, d.Rule == scaling.RuleWaitingForBusyPods, d.Rule)
			assert.Zero(t, d.Busy.Deadline)
		})
	}
	t.Run("shrinks the pool when its jobs are done", func(t *testing.T) {
		l := newPool(3)
		require.EqualValues(t, 3, l.workUnmarked(3*busyWait, 1, "1 0 0").Replicas)
		assert.EqualValues(t, 1, l.workUnmarked(3*busyWait, 1, "0 0 0").Replicas)
	})
	for name, pods := range map[string]string{"every pod is busy": "1 1 1", "the samples are lost": "? ? ?"} {
		t.Run("gets its whole time once "+name, func(t *testing.T) {
			l := newPool(3)
			l.workUnmarked(busyWait/2, 1, "1 1 1")
			l.workUnmarked(2*busyWait, 1, "1 0 0")
			d := l.workUnmarked(2*busyWait+time.Minute, 1, pods)
			assert.EqualValues(t, 3, d.Replicas)
			assert.Equal(t, start.Add(3*busyWait), d.Busy.Deadline)
		})
	}
	t.Run("takes up no expired wait from before a restart", func(t *testing.T) {
		l := newPool(3)
		l.workUnmarked(0, 3, "1 0 0")
		l.memory.BusyWait = scaling.BusyWait{Since: start.Add(-busyWait), Expired: true, Goal: 1}
		assert.EqualValues(t, 3, l.workUnmarked(poll, 1, "1 0 0").Replicas)
		assert.Zero(t, l.memory.BusyWait)
	})
	t.Run("keeps the deadline of a lowered maximum", func(t *testing.T) {
		l := newPool(4)
		l.policy.MaxReplicas = 2
		assert.Equal(t, start.Add(busyWait), l.workUnmarked(busyWait-poll, 1, "1 0 0 0").Busy.Deadline)
		l.now = start.Add(busyWait)
		d := l.workUnmarked(busyWait, 1, "1 0 0 0")
		assert.EqualValues(t, 2, d.Replicas)
		assert.Equal(t, scaling.CauseMaxReplicasLowered, d.Busy.Cause)
		assert.EqualValues(t, 2, l.workUnmarked(3*busyWait, 1, "1 0").Replicas)
	})
	t.Run("does not begin if it is 0", func(t *testing.T) {
		l := newPool(3)
		l.policy.MaxBusyWait = 0
		assert.EqualValues(t, 1, l.workUnmarked(0, 1, "1 0 0").Replicas)
	})
	for name, tc := range map[string]struct{ minActive, want int32 }{
		"goes on before a scale to 0":                   {1, 3},
		"ends for the last replicas, which go together": {3, 0},
	} {
		t.Run(name, func(t *testing.T) {
			l := zeroLoop(withJobs(queueWorker(scaling.Behavior{})), 3)
			l.policy.ScaleToZero.MinActiveReplicas = tc.minActive
			assert.Equal(t, tc.want, l.workUnmarked(cooldown+2*busyWait, 0, "1 0 0").Replicas)
		})
	}
	for name, tc := range map[string]struct {
		revisions []string
		want      int32
	}{
		"goes on during a rollout":                          {[]string{"old", "old", "new"}, 3},
		"ends if only another revision has a pod to remove": {[]string{"old", "new", "new"}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			l := newPool(3)
			var jobs scaling.Sample
			l.pods, jobs = pool(scaling.OrderUnmarkedRevisions, "1 0 0")
			for i, revision := range tc.revisions {
				l.pods.Pods[i].Controller = revision
			}
			l.run(0, busyWait+poll, valid(200), jobs)
			assert.Equal(t, tc.want, l.current)
		})
	}
}
