package tune_test

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/tune"
)

func withTarget(w *tune.Workload, percent int32) *tune.Workload {
	w.AutoScaler.Spec.Metrics[0].Resource.Target.AverageUtilization = percent
	return w
}

// ran replaces a workload's load by what a simple autoscaler's pods would have recorded of it, if each also uses some
// idle CPU. It decides once a step, and its pods serve from the next one.
func ran(w *tune.Workload, idle float64) *tune.Workload {
	s, m := &w.AutoScaler.Spec, &w.Metrics[0]
	target := float64(s.Metrics[0].Resource.Target.AverageUtilization)
	pods := max(float64(s.MinReplicas), math.Ceil(m.Load[0].Value/(target-idle)))
	w.Recorded = &tune.Counts{}
	var wishes []float64
	for row := range m.Load {
		used := m.Load[row].Value + idle*pods
		if m.Ceiling > 0 {
			used = min(used, m.Ceiling*pods)
		}
		m.Load[row] = simulate.Load{Value: used}
		w.Recorded.Serving = append(w.Recorded.Serving, pods)
		wish := pods
		if math.Abs(used/pods/target-1) > 0.1 {
			wish = math.Ceil(used / target)
		}
		wishes = append(wishes, wish)
		pods = max(float64(s.MinReplicas), slices.Max(wishes[max(0, row-2):]))
		w.Recorded.Replicas = append(w.Recorded.Replicas, pods)
	}
	return w
}

func tuner(t *testing.T, w *tune.Workload) *tune.Tuner {
	t.Helper()
	tuner, err := tune.New(t.Context(), w, tune.Options{})
	require.NoError(t, err)
	return tuner
}

func TestHighestTarget(t *testing.T) {
	for name, tc := range map[string]struct {
		change  func(w *tune.Workload, o *tune.Options)
		highest float64
		bound   tune.Bound
	}{
		"leaves a quarter of the pods in reserve": {func(*tune.Workload, *tune.Options) {}, 68, tune.BoundReserve},
		"takes the reserve that is asked for":     {func(_ *tune.Workload, o *tune.Options) { o.Reserve = new(0.5) }, 45, tune.BoundReserve},
		"leaves the pods that a rollout takes":    {func(w *tune.Workload, _ *tune.Options) { w.MaxUnavailable = 8 }, 48, tune.BoundReserve},
		"goes by a ceiling below the request":     {func(w *tune.Workload, _ *tune.Options) { w.Metrics[0].Ceiling = 83 }, 56, tune.BoundReserve},
		"goes by the ceiling whatever the capacity": {
			func(w *tune.Workload, _ *tune.Options) { w.Metrics[0].Ceiling, w.Metrics[0].Capacity = 100, 150 }, 68, tune.BoundReserve,
		},
		"stays within reach without a reserve": {
			func(w *tune.Workload, o *tune.Options) { w.Metrics[0].Ceiling, o.Reserve = 75, new(0.0) }, 64, tune.BoundReserve,
		},
		"keeps the reserve for the busiest pod": {
			func(w *tune.Workload, _ *tune.Options) { w.Unevenness = tune.Unevenness{Typical: 1.1, High: 1.2} }, 56, tune.BoundReserve,
		},
		"presumes a single thread":                {func(w *tune.Workload, _ *tune.Options) { w.Metrics[0].Core = 66.7 }, 45, tune.BoundCore},
		"believes pods that have used two cores":  {func(w *tune.Workload, _ *tune.Options) { w.Metrics[0].Core = 33 }, 68, tune.BoundReserve},
		"asks no more than untested pods showed":  {func(w *tune.Workload, _ *tune.Options) { withTarget(w, 30).Metrics[0].IsTested = false }, 30, tune.BoundSeen},
		"asks more than tested pods showed":       {func(w *tune.Workload, _ *tune.Options) { withTarget(w, 30) }, 68, tune.BoundReserve},
		"goes by a plateau whatever the capacity": {func(w *tune.Workload, _ *tune.Options) { w.Metrics[0].Plateau = 83 }, 56, tune.BoundPlateau},
		"asks no more of throttled pods":          {func(w *tune.Workload, _ *tune.Options) { w.Metrics[0].Hold = tune.BoundThrottled }, 60, tune.BoundThrottled},
	} {
		t.Run(name, func(t *testing.T) {
			w, o := workload(curve, 7*day), tune.Options{}
			tc.change(w, &o)
			r := search(t, w, o)
			assert.InDelta(t, tc.highest, r.Assumptions[0].Highest, 1)
			assert.Equal(t, tc.bound, r.Assumptions[0].Bound)
			for _, c := range r.AutoScaler.Candidates {
				assert.LessOrEqual(t, c.Settings.Targets[0], max(r.Today.Settings.Targets[0], r.Assumptions[0].Highest))
			}
		})
	}

	t.Run("keeps the single thread out of the figures", func(t *testing.T) {
		w := workload(curve, 7*day)
		w.Metrics[0].Core = 55
		r := search(t, w, tune.Options{})
		assert.Zero(t, r.Today.Later.Shortage)
		assert.Equal(t, tune.Keep, r.AutoScaler.Verdict)
	})
}

func TestIdleCPU(t *testing.T) {
	t.Run("is found to be small if the total does not move with the pods", func(t *testing.T) {
		r := search(t, ran(withTarget(workload(noisy(curve, 0.03), 10*day), 50), 0), tune.Options{})
		assert.Less(t, r.Assumptions[0].Idle, 20.0)
		assert.Equal(t, tune.Change, r.AutoScaler.Verdict)
	})
	for name, tc := range map[string]struct {
		load        shape
		target      int32
		idle        float64
		maxShortage *time.Duration
	}{
		"limits how far a target is raised":  {curve, 50, 35, nil},
		"limits how far a target is lowered": {func(since time.Duration) float64 { return withJob(since) / 5 }, 80, 56, new(time.Minute)},
	} {
		t.Run(name, func(t *testing.T) {
			r := search(t, ran(withTarget(workload(tc.load, 10*day), tc.target), tc.idle), tune.Options{MaxShortage: tc.maxShortage})
			assert.GreaterOrEqual(t, r.Assumptions[0].Idle, tc.idle)
			require.NotEmpty(t, r.AutoScaler.Candidates)
			for _, c := range r.AutoScaler.Candidates {
				if c.Settings.MinReplicas == 2 && c.Settings.ScaleDownWindow == 5*time.Minute {
					truth := ran(withTarget(workload(tc.load, 7*day), int32(c.Settings.Targets[0])), tc.idle)
					var sum float64
					for _, replicas := range truth.Recorded.Replicas {
						sum += replicas
					}
					assert.InEpsilon(t, sum/float64(len(truth.Recorded.Replicas)), c.Earlier.MeanReplicas(), 0.15, "%+v", c.Settings)
				}
			}
		})
	}
}

func TestRecorded(t *testing.T) {
	t.Run("ends the search if it differs from the replay", func(t *testing.T) {
		w := ran(workload(curve, 10*day), 0)
		require.True(t, tuner(t, w).Compare().Matches())
		for row := range w.Metrics[0].Load {
			w.Metrics[0].Load[row].Value *= 0.8
		}
		r := search(t, w, tune.Options{})
		assert.Equal(t, tune.Mismatch, r.AutoScaler.Verdict)
		assert.Equal(t, r.Today, r.AutoScaler.Outcome)
	})
	t.Run("may differ by half a replica", func(t *testing.T) {
		assert.True(t, tune.Means{Recorded: 2, Replayed: 2.5}.Matches())
		assert.False(t, tune.Means{Recorded: 2, Replayed: 2.6}.Matches())
		assert.False(t, tune.Means{Recorded: math.NaN(), Replayed: math.NaN()}.Matches())
	})

	throttled := func(load shape) *tune.Workload {
		w := workload(load, 10*day)
		w.Metrics[0].Ceiling = 100
		return w
	}
	t.Run("shows the jump behind the staircase of throttled pods", func(t *testing.T) {
		jump := func(since time.Duration) float64 { return 300 + withJob(since) - curve(since) }
		truth, recorded := tuner(t, throttled(jump)).Today(), tuner(t, ran(throttled(jump), 0)).Today()
		assert.InEpsilon(t, truth.Today.Later.Shortage, recorded.Today.Later.Shortage, 0.1)
		assert.Zero(t, recorded.Hidden)
	})
	t.Run("promises nothing about pods that were stuck at their tested capacity", func(t *testing.T) {
		w := workload(func(since time.Duration) float64 { return min(2*41, withJob(since)/30) }, 10*day)
		w.Metrics[0].Capacity = 40
		assert.Equal(t, tune.OverBudget, search(t, ran(w, 0), tune.Options{MaxShortage: new(time.Minute)}).AutoScaler.Verdict)
	})
	t.Run("promises nothing about a burst that was over before the pods caught up", func(t *testing.T) {
		burst := func(since time.Duration) float64 {
			if since%day/(4*time.Minute) == 100 {
				return 9000
			}
			return 300
		}
		r := search(t, ran(throttled(burst), 0), tune.Options{MaxShortage: new(time.Minute)})
		assert.Equal(t, 40*time.Minute, r.Hidden)
		assert.Equal(t, tune.OverBudget, r.AutoScaler.Verdict)
	})
}

func TestBlurredHistory(t *testing.T) {
	// In truth the load jumps from 300 to 900, which takes 9 pods that are there in time.
	for name, blurred := range map[string][]float64{
		"a jump that is recorded as a ramp":           slices.Concat([]float64{450, 600, 750}, slices.Repeat([]float64{900}, 30)),
		"a spike that is recorded at half its height": {600, 600},
	} {
		t.Run("gets no promise that fewer pods handle "+name, func(t *testing.T) {
			w := workload(curve, 0)
			w.AutoScaler.Spec.PollIntervalSeconds, w.AutoScaler.Spec.MinReplicas, w.Step, w.ReadyAfter = 60, 14, time.Minute, 0
			w.Metrics[0].Load = record(func(since time.Duration) float64 {
				if row := int(since/time.Minute) - 600; row >= 0 && row < len(blurred) {
					return blurred[row]
				}
				return 300
			}, day, w.Step)
			tuner := tuner(t, ran(w, 0))
			lower, err := tuner.LowerMinimum(t.Context(), tuner.Today().Today.Settings, 2)
			require.NoError(t, err)
			assert.Equal(t, int32(12), lower.Settings.MinReplicas, "9 pods and their reserve")
		})
	}
}

func TestChange(t *testing.T) {
	t.Run("never goes from no shortage to some", func(t *testing.T) {
		for _, height := range []float64{1.4, 1.5, 1.6} {
			jump := func(since time.Duration) float64 {
				if since/(2*time.Minute) == (8*day+12*time.Hour)/(2*time.Minute) {
					return height * curve(since)
				}
				return curve(since)
			}
			r := search(t, workload(jump, 10*day), tune.Options{})
			require.Zero(t, r.Today.Later.Shortage)
			assert.False(t, r.AutoScaler.Verdict == tune.Change && r.AutoScaler.Later.Shortage > 0, height)
		}
	})
	t.Run("adds at most a quarter to the changes for a shorter window", func(t *testing.T) {
		r := search(t, workload(noisy(curve, 0.1), 10*day), tune.Options{MaxShortage: new(2 * time.Hour)})
		assert.LessOrEqual(t, float64(r.AutoScaler.Earlier.Changes), 1.25*float64(r.Today.Earlier.Changes))
	})
	t.Run("does not take memory above its target for a shortage", func(t *testing.T) {
		w := workload(curve, 7*day)
		w.AutoScaler.Spec.Metrics, w.Profiles = append(w.AutoScaler.Spec.Metrics, utilization(v1alpha1.ResourceMemory, 20)), append(w.Profiles, nil)
		w.Metrics = append(w.Metrics, tune.Metric{Load: record(withJob, 7*day, w.Step)})
		assert.Zero(t, tuner(t, w).Today().Today.Later.Shortage)
	})
}

func TestLowerMinimum(t *testing.T) {
	lower := func(t *testing.T, load shape, lowest int32) *tune.Outcome {
		t.Helper()
		w := workload(load, day)
		w.AutoScaler.Spec.MinReplicas = 12
		tuner := tuner(t, w)
		o, err := tuner.LowerMinimum(t.Context(), tuner.Today().Today.Settings, lowest)
		require.NoError(t, err)
		return o
	}
	jumpsTo := func(height float64) shape {
		return func(since time.Duration) float64 { return 50 + (height-50)*(withJob(since)-curve(since))/2000 }
	}
	t.Run("goes as low as it may on an idle day", func(t *testing.T) {
		o := lower(t, jumpsTo(60), 6)
		assert.Equal(t, int32(6), o.Settings.MinReplicas)
		assert.InDelta(t, 6, o.Week.MeanReplicas(), 1e-9)
	})
	t.Run("keeps the reserve during a jump", func(t *testing.T) { assert.Equal(t, int32(8), lower(t, jumpsTo(590), 6).Settings.MinReplicas) })
	t.Run("finds none if a jump needs today's", func(t *testing.T) { assert.Nil(t, lower(t, jumpsTo(890), 6)) })
	t.Run("finds none for pods whose single thread may be saturated", func(t *testing.T) {
		w := workload(func(time.Duration) float64 { return 12 * 30 }, day)
		w.AutoScaler.Spec.MinReplicas, w.Metrics[0].Core = 12, 30
		tuner := tuner(t, ran(w, 0))
		o, err := tuner.LowerMinimum(t.Context(), tuner.Today().Today.Settings, 6)
		require.NoError(t, err)
		assert.Nil(t, o)
	})
	t.Run("finds none above the lowest", func(t *testing.T) { assert.Nil(t, lower(t, jumpsTo(60), 12)) })
}

func TestSeen(t *testing.T) {
	untested := func(load shape, target int32) *tune.Workload {
		w := withTarget(workload(load, 10*day), target)
		w.Metrics[0].IsTested = false
		return w
	}
	t.Run("allows no saving if it is a hidden ceiling", func(t *testing.T) {
		w := untested(withJob, 45)
		w.Metrics[0].Ceiling = 55
		ran(w, 0).Metrics[0].Ceiling = 0
		r := search(t, w, tune.Options{})
		assert.InDelta(t, 55, r.Assumptions[0].Seen, 0.01)
		assert.Equal(t, tune.Keep, r.AutoScaler.Verdict)
	})
	t.Run("allows a saving if the pods have held far more", func(t *testing.T) {
		w := ran(untested(noisy(curve, 0.03), 40), 0)
		for row := 100; row < 110; row++ { // most pods are lost for a while
			w.Recorded.Serving[row] *= 0.4
		}
		assert.Equal(t, tune.Change, search(t, w, tune.Options{}).AutoScaler.Verdict)
	})
	t.Run("leaves out a day with other settings", func(t *testing.T) {
		w, before := ran(untested(curve, 40), 0), ran(untested(curve, 80), 0).Recorded
		copy(w.Recorded.Replicas[:day/w.Step], before.Replicas)
		copy(w.Recorded.Serving[:day/w.Step], before.Serving)
		assert.Less(t, tuner(t, w).Today().Assumptions[0].Seen, 46.0)
	})
	t.Run("is no shortage, unless a lower capacity is stated", func(t *testing.T) {
		w := untested(func(since time.Duration) float64 { return min(1500, curve(since)) }, 60)
		w.AutoScaler.Spec.MaxReplicas = 12
		ran(w, 0)
		for row := range w.Recorded.Replicas {
			w.Recorded.Replicas[row], w.Recorded.Serving[row] = min(12, w.Recorded.Replicas[row]), min(12, w.Recorded.Serving[row])
		}
		assert.Zero(t, tuner(t, w).Today().Today.Later.Shortage)
		w.Metrics[0].Capacity = 100
		assert.Positive(t, tuner(t, w).Today().Today.Later.Shortage)
	})
}

func TestCapacityAboveRequest(t *testing.T) {
	withCapacity := func(load shape, target int32, capacity float64) *tune.Workload {
		w := withTarget(workload(load, 10*day), target)
		w.Metrics[0].Capacity = capacity
		return w
	}
	t.Run("gets the same advice as the request", func(t *testing.T) {
		for _, load := range []shape{curve, withJob} {
			for _, noise := range []float64{0.02, 0.1} {
				want := search(t, withCapacity(noisy(load, noise), 45, 100), tune.Options{}).AutoScaler
				got := search(t, withCapacity(noisy(load, noise), 45, 400), tune.Options{}).AutoScaler
				assert.Equal(t, want.Verdict, got.Verdict)
				assert.Equal(t, want.Settings, got.Settings)
				assert.Zero(t, got.Later.Shortage, "the figures use the stated capacity")
			}
		}
	})
	t.Run("leaves a higher target alone", func(t *testing.T) {
		for _, o := range []tune.Options{{}, {MaxShortage: new(time.Minute)}} {
			assert.Equal(t, tune.Keep, search(t, withCapacity(curve, 150, 400), o).AutoScaler.Verdict)
		}
	})
	t.Run("lowers a minimum only while the reserve fits into the request", func(t *testing.T) {
		lower := func(load float64) *tune.Outcome {
			w := withCapacity(func(time.Duration) float64 { return load }, 250, 400)
			w.AutoScaler.Spec.MinReplicas = 12
			tuner := tuner(t, w)
			o, err := tuner.LowerMinimum(t.Context(), tuner.Today().Today.Settings, 6)
			require.NoError(t, err)
			return o
		}
		assert.Equal(t, int32(8), lower(590).Settings.MinReplicas)
		assert.Nil(t, lower(1300))
	})
}
