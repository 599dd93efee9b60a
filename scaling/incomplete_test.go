package scaling_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/scaling"
)

func incomplete(v float64) scaling.Sample {
	return scaling.Sample{Value: v, Validity: scaling.Valid, Incomplete: true}
}

func TestIncompleteRate(t *testing.T) {
	for name, policy := range map[string]*scaling.Policy{
		"without a window":      perReplica100(scaling.Behavior{}),
		"beyond the window":     windowed(),
		"beyond the cooldown":   queueWorker(scaling.Behavior{}),
		"beside a valid metric": perReplica100(scaling.Behavior{}, scaling.Behavior{}),
	} {
		t.Run("holds the count "+name, func(t *testing.T) {
			l := zeroLoop(policy, 16)
			l.run(0, time.Hour, incomplete(0), valid(0))
			d := l.at(time.Hour+poll, incomplete(0), valid(0))
			assert.EqualValues(t, 16, d.Replicas)
			assert.EqualValues(t, 16, d.Desired)
			assert.Equal(t, scaling.RuleRateIncomplete, d.Rule)
			assert.Equal(t, policy.MinReplicas, l.at(time.Hour+2*poll, valid(0), valid(0)).Replicas, "once it is complete")
		})
	}
	t.Run("scales up", func(t *testing.T) {
		d := newLoop(perReplica100(scaling.Behavior{}), 4).at(0, incomplete(900))
		assert.EqualValues(t, 9, d.Replicas)
		assert.Empty(t, d.Rule)
	})
	t.Run("holds no more than the maximum", func(t *testing.T) {
		assert.EqualValues(t, 20, newLoop(perReplica100(scaling.Behavior{}), 30).at(0, incomplete(0)).Replicas)
	})
	t.Run("does not restart the wait for busy pods", func(t *testing.T) {
		l := newLoop(withJobs(perReplica100(scaling.Behavior{})), 3)
		l.workUntil(time.Minute, 1, "1 1 1")
		_, jobs := pool(scaling.OrderByMarks, "1 1 1")
		l.run(time.Minute, 2*time.Minute, incomplete(100), jobs)
		assert.Equal(t, start.Add(busyWait), l.work(2*time.Minute+poll, 1, "1 1 1").Busy.Deadline)
	})
	t.Run("does not wake an idle workload", func(t *testing.T) {
		assert.Zero(t, zeroLoop(queueWorker(scaling.Behavior{}), 0).at(0, incomplete(0)).Replicas)
	})
}
