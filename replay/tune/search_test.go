package tune_test

import (
	"context"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/tune"
)

func TestSearch(t *testing.T) {
	t.Run("raises a cautious target, and reports the later days", func(t *testing.T) {
		r := search(t, workload(curve, 10*day), tune.Options{})
		best := r.AutoScaler
		assert.Equal(t, tune.Change, best.Verdict)
		assert.Equal(t, tune.BasisRequest, r.Assumptions[0].Basis)
		assert.Greater(t, best.Later.Saving(r.Today.Later), 0.08)
		assert.Zero(t, best.Later.Shortage)
		assert.Equal(t, 3*day, best.Later.Duration)
		assert.Nil(t, r.HPA)
		assert.Equal(t, 7*day, best.Week.Duration)
		assert.Greater(t, best.Later.Peak, r.Today.Later.Peak)
	})

	t.Run("reports what a replay of the recommended manifest gives", func(t *testing.T) {
		w := onProfile(workload(noisy(withJob, 0.03), 10*day), cpuProfile)
		r := search(t, w, tune.Options{})
		require.False(t, r.AutoScaler.Settings.Equal(r.Today.Settings))
		w.AutoScaler, w.Metrics[0].Capacity = tune.Apply(w.AutoScaler, r.Today.Settings, r.AutoScaler.Settings), 100
		again, err := tune.Evaluate(t.Context(), w)
		require.NoError(t, err)
		assert.Equal(t, r.AutoScaler.Outcome, again)
		assert.LessOrEqual(t, again.Earlier.Shortage, r.Today.Earlier.Shortage*95/100)
		assert.LessOrEqual(t, again.Earlier.MissingReplicaHours, r.Today.Earlier.MissingReplicaHours)
	})

	t.Run("ranks candidates by nearly the figures of a full replay", func(t *testing.T) {
		w := onProfile(workload(noisy(withJob, 0.15), 7*day), cpuProfile)
		w.AutoScaler.Spec.PollIntervalSeconds, w.KeepWindow = 30, true
		best := search(t, w, tune.Options{}).AutoScaler
		i := slices.IndexFunc(best.Candidates, func(c tune.Candidate) bool { return c.Settings.Equal(best.Settings) })
		require.GreaterOrEqual(t, i, 0)
		assert.InEpsilon(t, best.Earlier.ReplicaHours, best.Candidates[i].Earlier.ReplicaHours, 0.002)
		assert.InEpsilon(t, best.Earlier.Shortage, best.Candidates[i].Earlier.Shortage, 0.02)
	})

	t.Run("chooses without seeing the later days, and says when they contradict the choice", func(t *testing.T) {
		jumps := func(since time.Duration) float64 {
			if since >= 7*day && since/time.Hour%2 == 1 {
				return 1.4 * curve(since)
			}
			return curve(since)
		}
		calm, rough := search(t, workload(curve, 10*day), tune.Options{}), search(t, workload(jumps, 10*day), tune.Options{})
		assert.Equal(t, calm.AutoScaler.Candidates, rough.AutoScaler.Candidates)
		assert.Equal(t, calm.AutoScaler.Settings, rough.AutoScaler.Settings)
		assert.Equal(t, tune.Unconfirmed, rough.AutoScaler.Verdict)
		assert.Greater(t, rough.AutoScaler.Later.Shortage, rough.Today.Later.Shortage)
	})

	t.Run("leaves headroom above the highest peak", func(t *testing.T) {
		grows := func(since time.Duration) float64 {
			load := 1000.0
			if since%day/time.Hour == 9 {
				load = 1400
			}
			if since >= 7*day {
				load *= 1.04
			}
			return load
		}
		r := search(t, workload(grows, 10*day), tune.Options{})
		assert.Positive(t, r.AutoScaler.Later.Saving(r.Today.Later))
		assert.Equal(t, tune.Unconfirmed, r.AutoScaler.Verdict, "the growth has used up the headroom")
		assert.Zero(t, r.AutoScaler.Later.Shortage)
	})

	t.Run("keeps the settings of a workload that sits at its minimum", func(t *testing.T) {
		r := search(t, workload(func(time.Duration) float64 { return 30 }, 10*day), tune.Options{})
		assert.Equal(t, tune.Keep, r.AutoScaler.Verdict)
		assert.Equal(t, r.Today, r.AutoScaler.Outcome)
	})

	t.Run("turns on the forecast for a daily job, but only with a profile", func(t *testing.T) {
		r := search(t, onProfile(workload(withJob, 10*day), cpuProfile), tune.Options{})
		assert.True(t, r.AutoScaler.Settings.Forecast)
		assert.Less(t, r.AutoScaler.Later.Shortage, r.Today.Later.Shortage/2)
		for _, c := range search(t, workload(withJob, 10*day), tune.Options{}).AutoScaler.Candidates {
			assert.False(t, c.Settings.Forecast)
		}
	})

	t.Run("finds the best HPA too, which has no forecast", func(t *testing.T) {
		w := onProfile(workload(withJob, 7*day), cpuProfile)
		w.HPA = &tune.HPA{Behavior: &autoscalingv2.HorizontalPodAutoscalerBehavior{}}
		r := search(t, w, tune.Options{})
		require.NotNil(t, r.HPA)
		assert.False(t, slices.ContainsFunc(r.HPA.Candidates, func(c tune.Candidate) bool { return c.Settings.Forecast }))
		assert.LessOrEqual(t, r.HPA.Earlier.Shortage, r.Today.Earlier.Shortage)
		assert.Len(t, r.WorstDay.HPA, len(r.WorstDay.Needed))
		assert.Equal(t, &autoscalingv2.HorizontalPodAutoscalerBehavior{}, w.HPA.Behavior, "the input is not modified")
	})

	t.Run("lets a ScaledObject go on scaling to zero", func(t *testing.T) {
		mornings := func(since time.Duration) float64 {
			if since%day < 6*time.Hour {
				return 600
			}
			return 0
		}
		w := onProfile(workload(mornings, 7*day), totalProfile)
		w.HPA, w.Metrics[0].Capacity = &tune.HPA{}, 100
		w.AutoScaler.Spec.MinReplicas, w.AutoScaler.Spec.Metrics[0].ActivationThreshold = 0, "0"
		r := search(t, w, tune.Options{})
		assert.InDelta(t, 2.5, r.Today.Later.MeanReplicas(), 0.1, "10 replicas for a quarter of the day")
		for _, c := range slices.Concat(r.HPA.Candidates, r.AutoScaler.Candidates) {
			assert.Zero(t, c.Settings.MinReplicas)
		}
		assert.Positive(t, r.AutoScaler.Later.Saving(r.Today.Later))
	})

	t.Run("shows the later day with the longest shortage", func(t *testing.T) {
		spike := func(since time.Duration) float64 {
			if since/time.Hour == 8*24+5 {
				return 5000
			}
			return curve(since)
		}
		d := search(t, workload(spike, 10*day), tune.Options{}).WorstDay
		assert.Equal(t, start.Add(8*day), d.Start)
		require.Len(t, d.Needed, int(day/d.Step))
		at := 5 * time.Hour / d.Step
		assert.Equal(t, 50.0, d.Needed[at])
		assert.Less(t, d.AutoScaler[at], d.Today[at])
		assert.GreaterOrEqual(t, d.AutoScaler[at+20], int32(50))
	})

	t.Run("stops when it is canceled", func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		_, err := tune.Search(ctx, workload(curve, 10*day), tune.Options{})
		assert.ErrorIs(t, err, context.Canceled)
	})

	t.Run("rejects an AutoScaler without metrics", func(t *testing.T) {
		_, err := tune.Search(t.Context(), &tune.Workload{AutoScaler: &v1alpha1.AutoScaler{}}, tune.Options{})
		assert.ErrorContains(t, err, "spec.metrics is empty")
	})
}

func TestSearchRange(t *testing.T) {
	for name, tc := range map[string]struct {
		change  func(w *tune.Workload)
		allowed func(s tune.Settings) bool
	}{
		"never lowers the minimum": {
			func(w *tune.Workload) { w.AutoScaler.Spec.MinReplicas = 12 },
			func(s tune.Settings) bool { return s.MinReplicas >= 12 },
		},
		"keeps a whole utilization within the request, with tolerance and reserve": {
			func(*tune.Workload) {},
			func(s tune.Settings) bool { return s.Targets[0] <= 68 && s.Targets[0] == math.Trunc(s.Targets[0]) },
		},
		"does not raise a target without a capacity": {
			func(w *tune.Workload) { onProfile(w, totalProfile) },
			func(s tune.Settings) bool { return s.Targets[0] <= 60 },
		},
		"does not raise a CPU target that is above the request": {
			func(w *tune.Workload) { w.AutoScaler.Spec.Metrics[0] = utilization(v1alpha1.ResourceCPU, 150) },
			func(s tune.Settings) bool { return s.Targets[0] <= 150 },
		},
		"leaves a memory target alone, even with a capacity": {
			func(w *tune.Workload) {
				w.AutoScaler.Spec.Metrics = append(w.AutoScaler.Spec.Metrics, utilization(v1alpha1.ResourceMemory, 70))
				w.Profiles = append(w.Profiles, nil)
				w.Metrics = append(w.Metrics, tune.Metric{Load: record(func(time.Duration) float64 { return 500 }, 7*day, w.Step), Capacity: 200})
			},
			func(s tune.Settings) bool { return s.Targets[1] == 70 },
		},
		"tries no window that is shorter than a step of the history": {
			func(*tune.Workload) {},
			func(s tune.Settings) bool { return s.ScaleDownWindow >= 2*time.Minute },
		},
		"leaves a window alone that is to be kept": {
			func(w *tune.Workload) { w.KeepWindow = true },
			func(s tune.Settings) bool { return s.ScaleDownWindow == 5*time.Minute },
		},
		"keeps the minimum within the maximum of a schedule": {
			func(w *tune.Workload) {
				w.AutoScaler.Spec.Schedules = []v1alpha1.Schedule{{Name: "night", Start: "0 0 * * *", DurationSeconds: 600, MaxReplicas: new(int32(4))}}
			},
			func(s tune.Settings) bool { return s.MinReplicas <= 4 },
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := workload(noisy(curve, 0.2), 7*day)
			tc.change(w)
			candidates := search(t, w, tune.Options{}).AutoScaler.Candidates
			require.NotEmpty(t, candidates)
			for _, c := range candidates {
				assert.True(t, tc.allowed(c.Settings), "%+v", c.Settings)
			}
		})
	}

	t.Run("raises any target up to a given capacity", func(t *testing.T) {
		w := onProfile(workload(curve, 7*day), totalProfile)
		w.Metrics[0].Capacity = 200
		r := search(t, w, tune.Options{})
		assert.Equal(t, tune.BasisGiven, r.Assumptions[0].Basis)
		assert.InDelta(t, 165, r.AutoScaler.Settings.Targets[0], 10)
	})
}

func TestSearchBudget(t *testing.T) {
	t.Run("pays for less shortage than today's", func(t *testing.T) {
		r := search(t, workload(withJob, 10*day), tune.Options{MaxShortage: new(time.Duration(0))})
		require.Positive(t, r.Today.Later.Shortage)
		assert.Equal(t, tune.Change, r.AutoScaler.Verdict)
		assert.Zero(t, r.AutoScaler.Later.Shortage)
		assert.Negative(t, r.AutoScaler.Later.Saving(r.Today.Later))
	})

	t.Run("saves more with a larger budget", func(t *testing.T) {
		w := workload(noisy(curve, 0.2), 10*day)
		usual, generous := search(t, w, tune.Options{}), search(t, w, tune.Options{MaxShortage: new(2 * time.Hour)})
		assert.Less(t, generous.AutoScaler.Later.ReplicaHours, usual.AutoScaler.Later.ReplicaHours)
		assert.LessOrEqual(t, generous.AutoScaler.Earlier.ShortagePerDay(), 2*time.Hour)
	})

	t.Run("says when maxReplicas makes the budget impossible", func(t *testing.T) {
		w := workload(curve, 7*day)
		w.AutoScaler.Spec.MaxReplicas = 12
		r := search(t, w, tune.Options{MaxShortage: new(time.Minute)})
		assert.Equal(t, tune.OverBudget, r.AutoScaler.Verdict)
		assert.Equal(t, r.Today.Settings, r.AutoScaler.Settings)
	})

	t.Run("asks for no margin on the shortage at maxReplicas", func(t *testing.T) {
		w := workload(curve, 7*day)
		w.AutoScaler.Spec.MaxReplicas = 15
		r := search(t, w, tune.Options{})
		assert.Equal(t, tune.Change, r.AutoScaler.Verdict)
	})
}

func TestSearchHistory(t *testing.T) {
	absent, invalid := simulate.Load{Absent: true}, simulate.Load{Value: math.NaN()}
	for name, tc := range map[string]struct {
		days int
		// The load is replaced by gap from the first of these days until the second.
		gapDays [2]int
		gap     simulate.Load
		// want are the days on which the earlier days begin, the later days begin, and they end.
		want [3]int
	}{
		"a week is split five to two":                {days: 7, want: [3]int{0, 5, 7}},
		"ten days give the earlier days a week":      {days: 10, want: [3]int{0, 7, 10}},
		"the later days are at most a week":          {days: 21, want: [3]int{0, 14, 21}},
		"days before the retention do not count":     {14, [2]int{0, 4}, absent, [3]int{4, 11, 14}},
		"days after the last value do not count":     {14, [2]int{10, 14}, absent, [3]int{0, 7, 10}},
		"a gap takes nothing from the earlier days":  {12, [2]int{2, 4}, absent, [3]int{0, 9, 12}},
		"invalid values are a gap":                   {12, [2]int{8, 10}, invalid, [3]int{0, 7, 12}},
		"six days are too few":                       {days: 6},
		"no days are too few":                        {},
		"two weeks with a gap of eight days are too": {days: 14, gapDays: [2]int{1, 9}, gap: absent},
	} {
		t.Run(name, func(t *testing.T) {
			w := workload(func(time.Duration) float64 { return 30 }, time.Duration(tc.days)*day)
			perDay := int(day / w.Step)
			for i := tc.gapDays[0] * perDay; i < tc.gapDays[1]*perDay; i++ {
				w.Metrics[0].Load[i] = tc.gap
			}
			r := search(t, w, tune.Options{})
			assert.Equal(t, time.Duration(tc.days-tc.gapDays[1]+tc.gapDays[0])*day, r.Known)
			if tc.want == [3]int{} {
				assert.Equal(t, tune.TooLittleHistory, r.AutoScaler.Verdict)
				return
			}
			at := func(i int) time.Time { return start.AddDate(0, 0, tc.want[i]) }
			assert.Equal(t, tune.Period{From: at(0), To: at(1)}, r.Earlier)
			assert.Equal(t, tune.Period{From: at(1), To: at(2)}, r.Later)
			assert.Equal(t, r.Known, r.Today.Earlier.Duration+r.Today.Later.Duration)
			assert.InDelta(t, 2, r.Today.Later.MeanReplicas(), 1e-9)
		})
	}
}

// ramp is a source whose load is the number of minutes since the start. It ends after three.
type ramp struct{}

func (ramp) At(at time.Time, load []simulate.Load) (over bool, err error) {
	minutes := at.Sub(start).Minutes()
	load[0], load[1] = simulate.Load{Value: minutes}, simulate.Load{Absent: true}
	return minutes >= 3, nil
}

func (ramp) Next() (at time.Time, ok bool) { return time.Time{}, false }

func TestRecord(t *testing.T) {
	loads, err := tune.Record(t.Context(), ramp{}, 2, start, time.Minute)
	require.NoError(t, err)
	assert.Equal(t, [][]simulate.Load{{{}, {Value: 1}, {Value: 2}}, slices.Repeat([]simulate.Load{{Absent: true}}, 3)}, loads)
}
