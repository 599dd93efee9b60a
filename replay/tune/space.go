package tune

import (
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/spec"
)

// lowestFactor is the smallest share of today's targets that is tried.
const lowestFactor = 1.0 / 3

// windows are the scale-down windows that are tried. An HPA allows at most an hour.
var windows = []time.Duration{
	time.Minute, 2 * time.Minute, 5 * time.Minute, 10 * time.Minute, 15 * time.Minute, 30 * time.Minute, time.Hour,
}

// space is the range of settings that may be recommended.
type space struct {
	today   Settings
	targets []targetRange
	// capacities[i] is what a pod can handle of metric i.
	capacities []simulate.Capacity
	windows    []time.Duration
	// highestMinimum bounds Settings.MinReplicas, and maxReplicas is the AutoScaler's.
	highestMinimum, maxReplicas int32
	canForecast                 bool
}

func newSpace(w *Workload) (space, error) {
	a := w.AutoScaler
	policy, _, err := spec.Policy(a, w.Profiles, w.Start)
	if err != nil {
		return space{}, err
	}
	s := space{
		today:          Settings{MinReplicas: a.Spec.MinReplicas, Forecast: a.ForecastMode() == v1alpha1.ForecastScale},
		highestMinimum: highestMinimum(&a.Spec), maxReplicas: a.Spec.MaxReplicas,
	}
	for i := range w.Metrics {
		m, profile := &policy.Metrics[i], w.Profiles[i]
		target := newTargetRange(m, spec.PodRequest(&a.Spec.Metrics[i], profile).Resource, &w.Metrics[i])
		capacity := target.capacity(w)
		capacity.Clearance, capacity.EmptyIsZero = m.Clearance, profile != nil && profile.Spec.OnEmpty == v1alpha1.EmptyZero
		s.targets, s.capacities = append(s.targets, target), append(s.capacities, capacity)
		s.today.Targets = append(s.today.Targets, m.TargetPerReplica)
		s.today.ScaleDownWindow = max(s.today.ScaleDownWindow, m.Behavior.DownStabilization)
		// The operator reads the past load from Prometheus, so only a profile has a forecast.
		s.canForecast = s.canForecast || profile != nil
	}
	return s, nil
}

// setWindows puts today's window first, so that it wins a tie. A history cannot show the dips within one step,
// which would make any shorter window look free. Pods that lack their reserve today keep the spare pods of the window.
func (s *space) setWindows(w *Workload) {
	s.windows = []time.Duration{s.today.ScaleDownWindow}
	if w.KeepWindow {
		return
	}
	shortest := w.Step
	if slices.ContainsFunc(s.targets, func(r targetRange) bool { return r.lacksReserve }) {
		shortest = s.today.ScaleDownWindow
	}
	for _, window := range windows {
		if window >= shortest && window != s.today.ScaleDownWindow {
			s.windows = append(s.windows, window)
		}
	}
}

// isInReach reports whether saturated pods would make the autoscaler scale up, even if each has a single thread.
func (s *space) isInReach(of Settings) bool {
	for i := range s.targets {
		if r := &s.targets[i]; ceiling.OutOfReach(of.Targets[i], r.tolerance, r.presumedCeiling()) {
			return false
		}
	}
	return true
}

// surcharge is the factor by which settings may cost more than their replay.
func (s *space) surcharge(of Settings) float64 {
	highest := 1.0
	for i := range s.targets {
		highest = max(highest, s.targets[i].surcharge(of.Targets[i]))
	}
	return highest
}

// highestMinimum keeps a workload able to scale to zero, and keeps the minimum from overriding the maximum of
// a schedule.
func highestMinimum(s *v1alpha1.AutoScalerSpec) int32 {
	if s.MinReplicas == 0 {
		return 0
	}
	highest := s.MaxReplicas
	for i := range s.Schedules {
		if limit := s.Schedules[i].MaxReplicas; limit != nil {
			highest = min(highest, *limit)
		}
	}
	return max(highest, s.MinReplicas)
}

// settings moves all targets by one factor, and keeps today's minimum.
func (s *space) settings(factor float64, window time.Duration, forecast bool) Settings {
	targets := make([]float64, len(s.targets))
	for i := range targets {
		targets[i] = s.targets[i].at(factor)
	}
	return Settings{Targets: targets, MinReplicas: s.today.MinReplicas, ScaleDownWindow: window, Forecast: forecast}
}

// highestFactor is the factor at which every target is at the top of its range.
func (s *space) highestFactor() float64 {
	highest := 1.0
	for i := range s.targets {
		highest = max(highest, s.targets[i].highest/s.targets[i].today)
	}
	return highest
}

func (s *space) assumptions() []Assumption {
	assumptions := make([]Assumption, len(s.targets))
	for i := range assumptions {
		assumptions[i] = s.targets[i].Assumption
		assumptions[i].ShortAbove = s.capacities[i].PerReplica
	}
	return assumptions
}

// Equal reports whether two settings are the same.
func (s Settings) Equal(other Settings) bool { return s.differences(other) == 0 }

// differences counts which of targets, minimum, window and forecast differ.
func (s Settings) differences(other Settings) int {
	count := 0
	for _, same := range []bool{
		slices.Equal(s.Targets, other.Targets), s.MinReplicas == other.MinReplicas,
		s.ScaleDownWindow == other.ScaleDownWindow, s.Forecast == other.Forecast,
	} {
		if !same {
			count++
		}
	}
	return count
}
