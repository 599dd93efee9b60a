package scaling_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

const podStartup = 5 * time.Minute

// stuck has 12 replicas and the default strategy, so 9 old pods serve and 6 new ones do not.
func stuck(p *scaling.Policy) *loop {
	p.MaxReplicas, p.PodStartup = 100, podStartup
	l := zeroLoop(p, 12)
	l.rollout = &scaling.Rollout{Replicas: 12, Old: 9, New: 6, Ready: 9, OldGrows: true}
	return l
}

func TestRolloutHold(t *testing.T) {
	for name, p := range map[string]*scaling.Policy{
		"a low load":             perReplica100(scaling.Behavior{}),
		"idleness":               queueWorker(scaling.Behavior{}),
		"the end of a busy wait": withJobs(perReplica100(scaling.Behavior{})),
	} {
		t.Run("keeps the count despite "+name, func(t *testing.T) {
			l := stuck(p)
			d := l.workUntil(time.Hour, 0, "1 1 0")
			assert.Zero(t, l.writes)
			assert.Equal(t, scaling.RuleRolloutInProgress, d.Rule)
			assert.True(t, d.RolloutStalled)
			l.rollout = nil
			assert.Equal(t, p.MinReplicas, l.work(time.Hour, 0, "0 0 0").Replicas)
		})
	}
	t.Run("yields to a lowered maximum", func(t *testing.T) {
		l := stuck(perReplica100(scaling.Behavior{}))
		l.policy.MaxReplicas = 5
		assert.EqualValues(t, 5, l.at(0, valid(0)).Replicas)
	})
	t.Run("does not follow a lowered maximum to where no pod serves", func(t *testing.T) {
		l := stuck(perReplica100(scaling.Behavior{}))
		l.policy.MaxReplicas = 2
		d := l.at(0, valid(0))
		assert.EqualValues(t, 4, d.Replicas, "the rollout takes 3 pods away")
		assert.Equal(t, scaling.RuleRolloutInProgress, d.Rule)
		l.rollout.Replicas = 4
		assert.EqualValues(t, 4, l.at(time.Second, valid(0)).Replicas, "the status does not show the write yet")
		l.rollout.Old, l.rollout.Ready, l.rollout.New = 1, 1, 4
		assert.EqualValues(t, 4, l.at(2*poll, valid(0)).Replicas, "maxUnavailable is 3")
		l.rollout.Old, l.rollout.Ready, l.rollout.New = 3, 3, 2
		assert.EqualValues(t, 2, l.at(3*poll, valid(0)).Replicas, "maxUnavailable is 25 %")
	})
	t.Run("stays above maxUnavailable while the rollout has yet to take its next old pod", func(t *testing.T) {
		l := rolling(perReplica100(scaling.Behavior{}), scaling.Pod{Phase: scaling.PodRunning, Crashed: true})
		l.policy.MaxReplicas, l.availability.MaxUnavailable = 2, scaling.Unavailable{Pods: 3}
		require.EqualValues(t, 4, l.at(0, valid(0)).Replicas)
		l.rollout.Replicas, l.rollout.Old, l.rollout.Ready = 4, 4, 4
		assert.EqualValues(t, 4, l.at(time.Minute, valid(0)).Replicas)
		l.memory = scaling.Memory{}
		assert.EqualValues(t, 4, l.at(2*time.Minute, valid(0)).Replicas, "after a restart")
	})
	t.Run("follows any maximum where the new pods go first", func(t *testing.T) {
		l := stuck(perReplica100(scaling.Behavior{}))
		l.policy.MaxReplicas, l.rollout.OldGrows = 2, false
		assert.EqualValues(t, 2, l.at(0, valid(0)).Replicas)
	})
	t.Run("goes on while the old pods are unready, but does not begin then", func(t *testing.T) {
		l := stuck(perReplica100(scaling.Behavior{}))
		l.at(0, valid(0))
		l.rollout.Ready = 0
		assert.EqualValues(t, 12, l.at(poll, valid(0)).Replicas)
		l.memory = scaling.Memory{}
		assert.EqualValues(t, 2, l.at(2*poll, valid(0)).Replicas)
	})
	t.Run("changes and reports nothing in a long rollout that makes progress", func(t *testing.T) {
		l := stuck(perReplica100(hpaTolerances))
		for at := poll; l.rollout.Old > 0; at += poll {
			require.False(t, l.at(at, valid(1200)).RolloutStalled)
			if at%(90*time.Second) == 0 {
				l.rollout.Old--
				l.rollout.New++
			}
		}
		assert.Zero(t, l.writes)
	})
}

func TestRolloutCompensation(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*loop)
		want   int32
	}{
		"raises the count once if that adds no Ready pod": {func(*loop) {}, 16},
		"stops at twice the need":                         {func(l *loop) { l.rollout.Old, l.rollout.Ready = 2, 2 }, 24},
		"stops at the maximum":                            {func(l *loop) { l.policy.MaxReplicas = 14 }, 14},
		"takes several steps":                             {func(l *loop) { l.policy.Metrics[0].Behavior = up(replicas(1)) }, 16},
		"counts on old pods that are starting":            {func(l *loop) { l.rollout.Old = 12 }, 12},
		"adds no pods that would all be new":              {func(l *loop) { l.rollout.OldGrows = false }, 12},
		"respects a freeze":                               {func(l *loop) { l.policy.Freeze = scaling.FreezeAll }, 12},
	} {
		t.Run(name, func(t *testing.T) {
			l := stuck(perReplica100(hpaTolerances))
			tc.change(l)
			l.run(0, podStartup-poll, valid(1200))
			require.Zero(t, l.writes, "the new pods may still be starting")
			for at := podStartup; at < time.Hour; at += poll {
				l.rollout.Replicas = l.at(at, valid(1200)).Replicas
			}
			assert.Equal(t, tc.want, l.current)
		})
	}
	t.Run("goes on until the serving pods meet a need of CPU, and no further", func(t *testing.T) {
		l := stuck(at60Percent(cpuOfPods))
		for at, r := time.Duration(0), l.rollout; at < time.Hour; at += poll {
			r.Replicas = l.cpuAt(at, podsOf{int(r.Ready), readyPod, 720 / float64(r.Ready)}, podsOf{6, startingPod, unscraped})
			r.Old = 9 + (r.Replicas-12)/3
			r.Ready = r.Old
		}
		assert.EqualValues(t, 11, l.rollout.Ready, "12 are needed, with a tolerance of a tenth")
		assert.Equal(t, 2, l.writes)
	})
}
