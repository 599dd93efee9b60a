package scaling_test

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"example.com/platform/autoscale-operator/scaling"
)

// drawZeroPolicy returns a policy with a minimum of 0 in which some metrics can wake the workload.
func drawZeroPolicy(t *rapid.T) *scaling.Policy {
	p := drawPolicy(t)
	p.MinReplicas, p.PollInterval = 0, poll
	p.ScaleToZero = scaling.ScaleToZero{
		Cooldown:          rapid.SampledFrom([]time.Duration{0, poll, time.Minute}).Draw(t, "cooldown"),
		MinActiveReplicas: rapid.SampledFrom([]int32{0, 1, 3, 200}).Draw(t, "minActive"),
	}
	for i := range p.Metrics {
		m := &p.Metrics[i]
		m.Behavior.SelectUp = scaling.Select(rapid.Uint8Range(0, 2).Draw(t, "selectUp"))
		m.Behavior.SelectDown = scaling.Select(rapid.SampledFrom([]uint8{0, 0, 0, 1, 2}).Draw(t, "selectDown"))
		m.Behavior.DownMinInterval = rapid.SampledFrom([]time.Duration{0, 0, time.Minute}).Draw(t, "downInterval")
		if rapid.IntRange(0, 3).Draw(t, "outside") > 0 {
			m.Activation = &scaling.Activation{Threshold: rapid.SampledFrom([]float64{0, 0, 10}).Draw(t, "threshold"), MaxAge: maxAge}
		}
	}
	return p
}

// outsideView is what the samples of one evaluation say, worked out apart from the policy's code.
type outsideView struct{ anyActive, allValid bool }

func viewOutside(p *scaling.Policy, samples []scaling.Sample) outsideView {
	view := outsideView{allValid: true}
	for i, m := range p.Metrics {
		if m.Activation == nil {
			continue
		}
		s := samples[i]
		usable := s.Validity != scaling.Invalid && !math.IsNaN(s.Value)
		view.anyActive = view.anyActive || usable && s.Value > m.Activation.Threshold
		view.allValid = view.allValid && usable && s.Validity == scaling.Valid
	}
	return view
}

func drawQueueSamples(t *rapid.T, l *loop) []scaling.Sample {
	samples := make([]scaling.Sample, len(l.policy.Metrics))
	quiet := rapid.Bool().Draw(t, "quiet")
	for i := range samples {
		samples[i] = valid(0)
		if !quiet {
			samples[i] = rapid.SampledFrom([]scaling.Sample{valid(0), valid(10), valid(11), valid(1e9), valid(math.NaN()), partial(0), partial(11), failed}).Draw(t, "sample")
		}
		samples[i].Replicas, samples[i].Ready, samples[i].WithoutPods = l.current, l.current, true
	}
	return samples
}

func TestScaleToZeroProperties(t *testing.T) {
	t.Run("work is never left at 0, and only a whole quiet cooldown leads there", func(t *testing.T) {
		rapid.Check(t, checkSleepsAndWakes)
	})
	t.Run("a workload without load always reaches 0 and stays there", func(t *testing.T) {
		rapid.Check(t, checkReachesZero)
	})
	t.Run("a person's 0 is never changed", func(t *testing.T) {
		rapid.Check(t, func(t *rapid.T) {
			p := drawZeroPolicy(t)
			d, _ := scaling.Decide(p, observe(start, 0, drawSamples(t, len(p.Metrics))...), drawMemory(t, p, start))
			require.Equal(t, scaling.Decision{Rule: scaling.RuleTargetAtZero}, d)
		})
	})
	t.Run("with an active metric it decides as with the active minimum", func(t *testing.T) {
		rapid.Check(t, func(t *rapid.T) {
			p := drawZeroPolicy(t)
			p.Metrics[0].Activation = &scaling.Activation{MaxAge: maxAge}
			samples := append([]scaling.Sample{valid(rapid.Float64Range(1e-9, 1e8).Draw(t, "load"))}, drawSamples(t, len(p.Metrics))...)
			o, m := observe(start, rapid.Int32Range(1, 120).Draw(t, "current"), samples...), drawMemory(t, p, start)
			fixed := *p
			fixed.MinReplicas = min(max(1, p.ScaleToZero.MinActiveReplicas), p.MaxReplicas)

			got, _ := scaling.Decide(p, o, m)
			want, _ := scaling.Decide(&fixed, o, m)

			require.Equal(t, [2]int32{want.Desired, want.Replicas}, [2]int32{got.Desired, got.Replicas})
		})
	})
}

// checkSleepsAndWakes runs a closed loop with outages, schedules and restarts.
func checkSleepsAndWakes(t *rapid.T) {
	p := drawZeroPolicy(t)
	l := zeroLoop(p, rapid.SampledFrom([]int32{0, 1, 3, 50}).Draw(t, "current"))
	minActive := min(max(1, p.ScaleToZero.MinActiveReplicas), p.MaxReplicas)
	var now, lastValid, quietSince time.Duration
	for range rapid.IntRange(1, 12).Draw(t, "phases") {
		p.MinReplicas = rapid.SampledFrom([]int32{0, 0, 0, minActive}).Draw(t, "scheduled")
		if rapid.IntRange(0, 5).Draw(t, "restart") == 0 {
			l.memory, lastValid, quietSince = scaling.Memory{}, now, now
		}
		samples := drawQueueSamples(t, l)
		view := viewOutside(p, samples)
		for range rapid.IntRange(1, 8).Draw(t, "evaluations") {
			before, memory := l.current, l.memory
			d := l.at(now, samples...)
			if view.allValid {
				lastValid = now
			}
			needed := view.anyActive || p.MinReplicas > 0
			switch {
			case before == 0 && p.Freeze != scaling.FreezeAll && (needed || now-lastValid >= maxAge):
				require.GreaterOrEqual(t, d.Replicas, minActive, "it wakes")
				require.LessOrEqual(t, d.Replicas, p.MaxReplicas)
			case before == 0:
				require.Zero(t, d.Replicas, "nothing else wakes it")
			case d.Replicas < min(before, minActive):
				require.Zero(t, d.Replicas, "no count lies between 0 and the active minimum")
				require.True(t, view.allValid && !needed && p.Freeze == scaling.FreezeNone)
				require.GreaterOrEqual(t, now-quietSince, p.ScaleToZero.Cooldown)
			}
			if needed || !view.allValid {
				quietSince = now + poll
			}
			require.True(t, d.Recheck.IsZero() || d.Recheck.After(l.now))
			require.False(t, d.Usable() && d.Rule == "" && d.Replicas != d.Recommended, "a difference has a rule")
			o := observe(l.now, before, samples...)
			o.Idle = true
			_, once := scaling.Decide(p, o, memory)
			repeated, _ := scaling.Decide(p, o, once)
			require.Equal(t, d.Replicas, repeated.Replicas, "repeating an evaluation changes nothing")
			now += poll
		}
	}
}

func checkReachesZero(t *rapid.T) {
	p := drawZeroPolicy(t)
	p.Freeze, p.PollInterval = scaling.FreezeNone, 30*time.Minute
	for i := range p.Metrics {
		b := &p.Metrics[i].Behavior
		// A tolerance of 1 accepts a load of 0 at any count.
		b.SelectDown, b.ToleranceDown = min(b.SelectDown, scaling.SelectMin), min(b.ToleranceDown, 0.5)
	}
	l := zeroLoop(p, rapid.Int32Range(1, 10).Draw(t, "current"))
	samples := slices.Repeat([]scaling.Sample{{Replicas: 1, Validity: scaling.Valid}}, len(p.Metrics))
	l.run(0, 5*24*time.Hour, samples...)
	require.Zero(t, l.current)
	writes := l.writes
	l.run(5*24*time.Hour, 6*24*time.Hour, samples...)
	require.Equal(t, writes, l.writes)
}
