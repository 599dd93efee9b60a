package advice

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/replay/tune"
)

func (an *analysis) findingKinds() []result.FindingKind {
	an.find(an.recordedCounts())
	return kinds(an.result.Findings)
}

func TestPlateau(t *testing.T) {
	const none = 1000
	for name, tc := range map[string]struct {
		// ceilings has the most that a pod can use on each day. The demand moves between low and high.
		ceilings         []float64
		low, high, noise float64
		want             result.FindingKind
	}{
		"is found after one day":               {[]float64{40}, 15, 52, 0, result.Saturated},
		"is found despite noise":               {slices.Repeat([]float64{40}, 7), 15, 52, 0.02, result.Saturated},
		"is found if it began two days ago":    {[]float64{none, none, none, 40, 40}, 15, 52, 0, result.Saturated},
		"is found if it lasts most of the day": {[]float64{40, 40}, 15, 300, 0, result.Saturated},
		"is over once the pods were busier":    {[]float64{40, 40, 40, none}, 15, 52, 0, result.AtMinimum},
		"is not the top of a wave":             {[]float64{none, none}, 15, 52, 0, result.AtMinimum},
		"is not the top of a shallow wave":     {slices.Repeat([]float64{none}, 7), 40, 52, 0.02, result.AtMinimum},
		"is not two days of constant CPU":      {[]float64{none, none}, 40, 40, 0, result.AtMinimum},
		"is a week of constant CPU":            {slices.Repeat([]float64{none}, 7), 40, 40, 0.02, result.Saturated},
	} {
		t.Run(name, func(t *testing.T) {
			an, random := newAnalysis(t, hpaWith(8, cpuAt50), guaranteed), rand.New(rand.NewPCG(1, 2))
			for _, most := range tc.ceilings {
				for i := range levelsPerDay {
					demand := tc.low + (tc.high-tc.low)*(1-math.Cos(2*math.Pi*float64(i)/float64(levelsPerDay)))/2
					an.recordFor(history.LevelPeriod, 8, min(most, demand)*(1+tc.noise*random.NormFloat64()), 0)
				}
			}
			assert.Equal(t, []result.FindingKind{tc.want}, an.findingKinds())
		})
	}
}

// recordOfficeDays adds a week in which the CPU is flat from 9 to 17 o'clock, and a third as high otherwise.
func (an *analysis) recordOfficeDays(replicas, cpu, noiseByDay, noiseByNight float64) *analysis {
	random := rand.New(rand.NewPCG(1, 2))
	for at := time.Duration(0); at < 7*day; at += history.LevelPeriod {
		level, noise := cpu/3, noiseByNight
		if at%day >= 9*time.Hour && at%day < 17*time.Hour {
			level, noise = cpu, noiseByDay
		}
		an.recordFor(history.LevelPeriod, replicas, level*(1+noise*random.NormFloat64()), 0)
	}
	return an
}

func TestFlatTop(t *testing.T) {
	hpa := func(minimum, cores int) *analysis {
		return newAnalysis(t, hpaWith(minimum, cpuAt50), fmt.Sprintf("{name: app, resources: {requests: {cpu: %d}}}", cores))
	}
	for name, tc := range map[string]struct {
		an   *analysis
		want []result.FindingKind
		text string
	}{
		"with noise is a plateau at the minimum": {
			hpa(8, 1).recordOfficeDays(8, 40, 0.01, 0.01), []result.FindingKind{result.Saturated}, "rises to 40%",
		},
		"with noise is only a remark at the maximum": {
			hpa(2, 1).recordOfficeDays(40, 75, 0.01, 0.01), []result.FindingKind{result.AtMaximum}, "Its CPU is flat at 75% then",
		},
		"without noise is a plateau at the maximum": {
			hpa(2, 1).recordOfficeDays(40, 75, 0, 0.03), []result.FindingKind{result.Saturated, result.AtMaximum}, "rises to 75%",
		},
		"with noise is no plateau far below the request": {
			hpa(8, 2).recordOfficeDays(8, 50, 0.01, 0.01), []result.FindingKind{result.AtMinimum}, "at its minimum",
		},
		"with noise is a plateau at one core of a large request": {
			hpa(8, 8).recordOfficeDays(8, 100, 0.01, 0.01), []result.FindingKind{result.Saturated}, "stays flat",
		},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, tc.want, tc.an.findingKinds())
			assert.Contains(t, tc.an.result.Findings[0].Message, tc.text)
		})
	}
}

// recordSteadyWeek adds a week with a constant load, which drifts by a few percent as any traffic does.
func (an *analysis) recordSteadyWeek(replicas, cpu float64) *analysis {
	random := rand.New(rand.NewPCG(1, 2))
	for range 7 * day / time.Hour {
		an.recordFor(time.Hour, replicas, cpu*(1+0.015*random.NormFloat64()), 0)
	}
	return an
}

func TestConstantCPU(t *testing.T) {
	hpa := func() *analysis { return newAnalysis(t, hpaWith(8, cpuAt50), guaranteed) }
	tested := func(capacity string) *analysis {
		an := hpa()
		an.isSingle = true
		require.NoError(t, an.Capacities.Set(capacity))
		require.NoError(t, an.setCapacities())
		return an
	}
	saturated, atMinimum := []result.FindingKind{result.Saturated}, []result.FindingKind{result.AtMinimum}
	for name, tc := range map[string]struct {
		an   *analysis
		want []result.FindingKind
		// reason is empty if the autoscaler gets advice.
		reason string
	}{
		"may be saturation below the target":          {hpa().recordSteadyWeek(8, 40), saturated, "may be saturated"},
		"may be saturation at the target":             {hpa().recordFor(time.Hour, 12, 50, 0).recordSteadyWeek(8, 50), saturated, "may be saturated"},
		"may be saturation at the tested capacity":    {tested("41%").recordFor(7*day, 8, 40, 0), saturated, "may be saturated"},
		"is a load below the tested capacity":         {tested("100%").recordFor(7*day, 8, 40, 0), atMinimum, ""},
		"is a load if the pods have been busier":      {hpa().recordFor(time.Hour, 6, 53, 0).recordFor(7*day, 8, 40, 0), atMinimum, ""},
		"is a load at a low level":                    {hpa().recordFor(7*day, 8, 20, 0), atMinimum, ""},
		"may be saturation if it does not even drift": {hpa().recordFor(7*day, 8, 40, 0), saturated, "may be saturated"},
	} {
		t.Run(name, func(t *testing.T) {
			if err := tc.an.replay(t.Context()); tc.reason == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, tc.reason)
			}
			assert.Equal(t, tc.want, kinds(tc.an.result.Findings))
		})
	}
	t.Run("says how to tell saturation from a load that never varies", func(t *testing.T) {
		an := hpa().recordFor(3*day, 8, 40, 0)
		require.Equal(t, saturated, an.findingKinds())
		assert.Contains(t, an.result.Findings[0].Message, "the CPU per pod falls under a steady load")
	})
}

func TestFindingsHoldToday(t *testing.T) {
	hpa := func(minimum int) *analysis { return newAnalysis(t, hpaWith(minimum, cpuAt50), guaranteed) }
	queue := newAnalysis(t, scaledObjectWith(`{type: redis, metadata: {address: "redis:6379", listName: jobs, listLength: "5"}}`), guaranteed).record(7, 100, 0)
	queue.recorded.Throttled = map[string]float64{"app": 1}
	for name, an := range map[string]*analysis{
		"a maximum that was last reached three days ago": hpa(2).recordFor(11*day, 40, 70, 0).recordFor(3*day, 20, 50, 0),
		"a minimum that it has outgrown":                 hpa(12).recordFor(13*day, 12, 5, 0).record(15, 50, 0),
		"the time at 0 as time at the minimum":           hpa(12).recordFor(16*time.Hour, 0, 0, 0).recordFor(8*time.Hour, 12, 5, 0),
		"a minimum that cannot be lowered":               hpa(2).record(2, 5, 0),
		"a trifle":                                       newAnalysis(t, hpaWith(3, cpuAt50), "{name: app, resources: {requests: {cpu: 50m}}}").record(3, 1, 0),
		"the throttling of a queue's consumers":          queue,
	} {
		t.Run("and leave out "+name, func(t *testing.T) { assert.Empty(t, an.findingKinds()) })
	}
	t.Run("even after a quiet weekend", func(t *testing.T) {
		assert.Equal(t, []result.FindingKind{result.AtMaximum}, hpa(2).recordFor(5*day, 40, 70, 0).recordFor(2*day, 10, 50, 0).findingKinds())
	})
}

func TestCapacityOfSeveral(t *testing.T) {
	for flag, want := range map[string]float64{"80%": 80, "100%": 100, "150%": 0} {
		t.Run(flag+" is only a precaution", func(t *testing.T) {
			an := newAnalysis(t, hpaWith(2, cpuAt50), "{name: app, resources: {requests: {cpu: 2}}}")
			require.NoError(t, an.Capacities.Set(flag))
			require.NoError(t, an.setCapacities())
			assert.Equal(t, tune.Metric{Capacity: want, Request: 2, Core: 50}, an.describeMetric(&an.metrics[0]))
		})
	}
}
