package tune

import (
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/simulate"
	"example.com/platform/autoscale-operator/scaling/spec"
)

const (
	// wholeRequest is the utilization of a pod that uses what it requests.
	wholeRequest = 100
	// defaultTolerance is how far above its target an HPA lets a pod go.
	defaultTolerance = 0.1
	// lowestFactor is the smallest share of today's targets that is tried.
	lowestFactor = 1.0 / 3
	// finestTarget is the precision of an HPA's target.
	finestTarget = 0.001
)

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

// targetRange is how far the target of a metric may move.
type targetRange struct {
	Assumption
	today, highest float64
	// unit is the smallest difference between two targets.
	unit float64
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
		target := newTargetRange(m, spec.PodRequest(&a.Spec.Metrics[i], profile).Resource, w.Metrics[i].Capacity)
		s.targets = append(s.targets, target)
		s.capacities = append(s.capacities, simulate.Capacity{
			PerReplica: target.Capacity, Clearance: m.Clearance,
			EmptyIsZero: profile != nil && profile.Spec.OnEmpty == v1alpha1.EmptyZero,
		})
		s.today.Targets = append(s.today.Targets, m.TargetPerReplica)
		s.today.ScaleDownWindow = max(s.today.ScaleDownWindow, m.Behavior.DownStabilization)
		// The operator reads the past load from Prometheus, so only a profile has a forecast.
		s.canForecast = s.canForecast || profile != nil
	}
	// Today's window comes first, so it wins a tie. A history cannot show the dips within one step, which
	// would make any shorter window look free.
	s.windows = []time.Duration{s.today.ScaleDownWindow}
	for _, window := range windows {
		if window >= w.Step && window != s.today.ScaleDownWindow && (!w.KeepWindow || window > s.today.ScaleDownWindow) {
			s.windows = append(s.windows, window)
		}
	}
	return s, nil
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

// newTargetRange lets a target rise until a pod at the upper end of the tolerance just keeps its headroom.
func newTargetRange(m *scaling.Metric, resource string, capacity float64) targetRange {
	tolerated := 1 + max(defaultTolerance, m.Behavior.ToleranceUp)
	isUtilization := m.PerPod != nil && m.PerPod.RelativeToRequest
	r := targetRange{today: m.TargetPerReplica, highest: m.TargetPerReplica, unit: finestTarget}
	if isUtilization {
		r.unit = 1
	}
	switch {
	case capacity > 0:
		r.Capacity, r.Basis = capacity, BasisGiven
	// A target near or above the request shows that the request is not what a pod can handle.
	case isUtilization && resource == string(v1alpha1.ResourceCPU) && r.today*tolerated <= wholeRequest:
		r.Capacity, r.Basis = wholeRequest, BasisRequest
	default:
		r.Capacity, r.Basis = r.today*tolerated, BasisTarget
	}
	r.Fixed = resource == string(v1alpha1.ResourceMemory)
	if !r.Fixed {
		r.highest = max(r.today, r.Capacity/tolerated/(1+headroom))
	}
	return r
}

// at returns today's target times a factor, within the range and rounded down to two or three digits.
func (r *targetRange) at(factor float64) float64 {
	target := min(r.today*factor, r.highest)
	if r.Fixed || target == r.today || target < r.unit {
		return r.today
	}
	const fewestSteps, noise = 20, 1e-9
	step := max(r.unit, math.Pow(10, math.Floor(math.Log10(target/fewestSteps))))
	rounded := math.Floor(target/step+noise) * step
	return math.Round(rounded*(1/finestTarget)) / (1 / finestTarget)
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
