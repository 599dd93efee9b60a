package simulate

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// values are a load, one each 15 seconds.
type values struct {
	load []float64
	now  int
}

func (v *values) At(at time.Time, load []Load) (over bool, err error) {
	if v.now = int(at.Sub(start) / (15 * time.Second)); v.now >= len(v.load) {
		return true, nil
	}
	load[0] = Load{Value: v.load[v.now]}
	return false, nil
}

func (v *values) Next() (time.Time, bool) {
	return start.Add(time.Duration(v.now+1) * 15 * time.Second), true
}

// seen is an autoscaler that keeps what it sees.
type seen struct{ load []Load }

func (*seen) Interval() time.Duration { return 15 * time.Second }

func (s *seen) Decide(_ time.Time, current, _ int32, load []Load) (Decision, error) {
	s.load = append(s.load, load[0])
	return Decision{Replicas: current}, nil
}

type total struct{ Summary }

func (*total) Moment(*Moment) {}

func (s *total) Step(step *Step) error {
	s.Add(step)
	return nil
}

func run(t *testing.T, load []float64, faults Faults, a Autoscaler) *Summary {
	t.Helper()
	var s total
	require.NoError(t, Run(t.Context(), Options{
		Start: start, Capacities: []Capacity{{PerReplica: 100}}, Replicas: 4, Faults: faults,
	}, &values{load: load}, []Autoscaler{a}, &s))
	return &s.Summary
}

func TestReplicasAreComparedWithTheExactNeed(t *testing.T) {
	s := run(t, []float64{250, 400, 650, math.NaN()}, Faults{}, &seen{})
	assert.InDelta(t, 15*(2.5+4+6.5), s.NeededSeconds, 1e-6)
	assert.InDelta(t, 15*1.5, s.ExcessSeconds, 1e-6)
	assert.InDelta(t, 15*2.5, s.MissingSeconds, 1e-6)
	assert.Equal(t, 15*time.Second, s.Under)
	assert.Equal(t, 15*time.Second, s.Unknown)
	assert.Equal(t, Shortfall{At: start.Add(30 * time.Second), Needed: 7, Ready: 4}, s.Worst)
}

func TestFaultsAreTheSameForAllAndAsFrequentAsAsked(t *testing.T) {
	load := make([]float64, 10_000)
	for i := range load {
		load[i] = float64(i)
	}
	var first, second seen
	faults := Faults{Failing: 0.05, Late: 0.1}
	run(t, load, faults, &first)
	run(t, load, faults, &second)
	assert.Equal(t, first, second)
	failed, late := 0, 0
	for i, l := range first.load {
		if l.Failed {
			failed++
		}
		if l.Value != load[i] {
			late++
			assert.Equal(t, load[max(i-1, 0)], l.Value)
		}
	}
	assert.InDelta(t, 500, failed, 70)
	assert.InDelta(t, 1000, late, 100)
}

func TestAFailedQueryChangesNothingWhileTheLastAnswerIsYoungEnough(t *testing.T) {
	a := &v1alpha1.AutoScaler{Spec: v1alpha1.AutoScalerSpec{
		MinReplicas: 1, MaxReplicas: 20, Metrics: []v1alpha1.MetricSpec{{Name: "load", TargetPerReplica: "100", MaxAgeSeconds: 45}},
	}}
	v1alpha1.Default(a, v1alpha1.Defaults{})
	p := NewPolicy(a, make([]*v1alpha1.MetricProfile, 1), []int{0})
	_, err := p.Decide(start, 5, 5, []Load{{Value: 500}})
	require.NoError(t, err)
	v, err := p.Decide(start.Add(45*time.Second), 5, 5, []Load{{Failed: true}})
	require.NoError(t, err)
	assert.Nil(t, v.Invalid)
	assert.Equal(t, int32(5), v.Recommended)
	v, err = p.Decide(start.Add(time.Minute), 5, 5, []Load{{Failed: true}})
	require.NoError(t, err)
	assert.Equal(t, []string{"ServerError"}, v.Invalid)
}
