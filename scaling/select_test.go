package scaling_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/scaling"
)

func TestSelect(t *testing.T) {
	steps := []scaling.Step{{Percent: 50, Period: time.Minute}, {Replicas: 5, Period: time.Minute}}
	for name, tc := range map[string]struct {
		behavior scaling.Behavior
		from     int32
		load     float64
		want     []int32 // a minute apart
		rule     string
	}{
		"Max takes the largest step up":      {scaling.Behavior{Up: steps}, 3, 2400, []int32{8, 13, 20}, scaling.RuleScaleUpStepLimited},
		"Min takes the smallest step up":     {scaling.Behavior{Up: steps, SelectUp: scaling.SelectMin}, 3, 2400, []int32{5, 8, 12, 17}, scaling.RuleScaleUpStepLimited},
		"Disabled adds nothing":              {scaling.Behavior{SelectUp: scaling.SelectDisabled}, 3, 2400, []int32{3, 3}, scaling.RuleScaleUpDisabled},
		"Max takes the largest step down":    {scaling.Behavior{Down: steps}, 19, 0, []int32{9, 4, 2}, scaling.RuleScaleDownStepLimited},
		"Min takes the smallest step down":   {scaling.Behavior{Down: steps, SelectDown: scaling.SelectMin}, 19, 0, []int32{14, 9, 4}, scaling.RuleScaleDownStepLimited},
		"Disabled removes nothing":           {scaling.Behavior{SelectDown: scaling.SelectDisabled}, 19, 0, []int32{19, 19}, scaling.RuleScaleDownDisabled},
		"Disabled still reaches the minimum": {scaling.Behavior{SelectUp: scaling.SelectDisabled}, 1, 2400, []int32{2, 2}, scaling.RuleScaleUpDisabled},
		"Disabled still reaches the maximum": {scaling.Behavior{SelectDown: scaling.SelectDisabled}, 30, 0, []int32{20, 20}, scaling.RuleScaleDownDisabled},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLoop(perReplica100(tc.behavior), tc.from)
			assert.Equal(t, tc.rule, l.at(0, valid(tc.load)).Rule)
			for minute, want := range tc.want {
				from := time.Duration(minute) * time.Minute
				l.run(from, from+45*time.Second, valid(tc.load))
				assert.Equal(t, want, l.current, "minute %d", minute)
			}
		})
	}
}

func TestNoLoad(t *testing.T) {
	t.Run("follows the minimum without a sample, down after the window", func(t *testing.T) {
		p := perReplica100(scaling.Behavior{DownStabilization: time.Minute})
		p.Metrics[0].Semantics, p.MinReplicas = scaling.NoLoad, 8
		l := newLoop(p, 2)
		l.run(0, 5*time.Minute)
		assert.EqualValues(t, 8, l.current)
		p.MinReplicas = 2
		l.run(5*time.Minute+poll, 6*time.Minute)
		assert.EqualValues(t, 8, l.current)
		assert.EqualValues(t, 2, l.at(6*time.Minute+poll).Replicas)
	})
}
