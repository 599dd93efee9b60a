package scaling_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/scaling"
)

func TestAssumedNeed(t *testing.T) {
	const startup = 5 * time.Minute
	// play returns the count after each poll, for a latency that falls in proportion to the ready pods.
	play := func(b scaling.Behavior, readyAfter time.Duration, load func(time.Duration) float64) []int32 {
		p := perReplica100(b)
		p.MaxReplicas, p.Metrics[0].Semantics = 60, scaling.PerReplicaAverage
		l := newLoop(p, 2)
		l.assumedStartup = startup
		var counts []int32
		for at := time.Duration(0); at < 3*startup; at += poll {
			ready := int32(2)
			if polls := len(counts) - int(readyAfter/poll); polls >= 0 {
				ready = min(l.current, counts[polls])
			}
			l.at(at, scaling.Sample{Validity: scaling.Valid, Value: load(at) / float64(ready), WithoutPods: true, Replicas: l.current, Ready: l.current})
			counts = append(counts, l.current)
		}
		return counts
	}
	constant := func(load float64) func(time.Duration) float64 { return func(time.Duration) float64 { return load } }

	t.Run("takes one step however long the pods start", func(t *testing.T) {
		for _, readyAfter := range []time.Duration{poll, time.Minute, startup} {
			for _, count := range play(hpaTolerances, readyAfter, constant(600)) {
				assert.EqualValues(t, 6, count, "ready after %s", readyAfter)
			}
		}
	})
	t.Run("completes a scale-up that the steps have cut", func(t *testing.T) {
		counts := play(up(replicas(4)), poll, constant(2000))
		assert.Equal(t, []int32{6, 10, 14, 18, 20, 20}, counts[:6])
		assert.EqualValues(t, 20, counts[len(counts)-1])
	})
	for name, before := range map[string]int32{"takes the replicas that a person added as starting": 2, "and those of a workload that was stopped": 0} {
		t.Run(name, func(t *testing.T) {
			p := perReplica100(hpaTolerances)
			p.MaxReplicas, p.Metrics[0].Semantics = 60, scaling.PerReplicaAverage
			l := newLoop(p, before)
			l.assumedStartup = startup
			latency := func(value float64) scaling.Sample {
				return scaling.Sample{Validity: scaling.Valid, Value: value, WithoutPods: true, Replicas: l.current, Ready: l.current}
			}
			l.at(0, latency(100))
			l.current = 6
			l.run(poll, startup-poll, latency(300))
			assert.EqualValues(t, 6, l.current)
			l.at(startup+poll, latency(300))
			assert.EqualValues(t, 18, l.current)
		})
	}
	t.Run("follows further growth while the pods start", func(t *testing.T) {
		counts := play(hpaTolerances, time.Minute, func(at time.Duration) float64 { return min(600+at.Seconds()*20, 1200) })
		assert.Equal(t, []int32{6, 9, 12, 12}, counts[:4])
		assert.EqualValues(t, 12, counts[len(counts)-1])
	})
}
