package tune

import (
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/simulate"
)

// Workload is an autoscaled workload with today's settings and its recorded load. Search does not modify it.
type Workload struct {
	// AutoScaler is valid and defaulted. For an HPA or a ScaledObject it is the equivalent AutoScaler.
	AutoScaler *v1alpha1.AutoScaler
	// Profiles[i] is the profile of metric i, or nil if the metric has another source. The forecast is only tried
	// if there is a profile.
	Profiles []*v1alpha1.MetricProfile
	// HPA is set if an HPA or a ScaledObject scales the workload today.
	HPA *HPA
	// Metrics[i] belongs to metric i of the AutoScaler. All loads have the same length.
	Metrics []Metric
	// Start is the time of the first load, and Step the time between two loads.
	Start time.Time
	Step  time.Duration
	// ReadyAfter is the time that a new pod takes to become ready.
	ReadyAfter time.Duration
	// KeepWindow forbids another scale-down window than today's.
	KeepWindow bool
	// Recorded is what really ran, or nil if that is not known. The replay of today's settings then stands in for it.
	Recorded *Counts
	// Unevenness is how much more CPU the busiest pod uses than the mean pod.
	Unevenness Unevenness
	// Understated is the factor by which the CPU load may be higher than its history, or 0. It has bursts within
	// a step, and pods without samples.
	Understated float64
	// MaxUnavailable is the least number of pods that a rollout takes away.
	MaxUnavailable int32
}

// Counts have a value for each load of a workload, which is NaN if it is not known.
type Counts struct {
	// Replicas is the count that was asked for, and Serving the number of pods that shared the load.
	Replicas, Serving []float64
}

// Unevenness has ratios of the busiest pod's use to the mean. The zero value means even pods.
type Unevenness struct{ Typical, High float64 }

// HPA is what a HorizontalPodAutoscaler has in addition to the bounds and targets of its equivalent AutoScaler.
type HPA struct {
	// Behavior is the HPA's spec.behavior, which may be nil.
	Behavior *autoscalingv2.HorizontalPodAutoscalerBehavior
}

// Metric is the history of one metric. All numbers are in the unit of its target, so for a utilization
// target 100 is the request of one pod.
type Metric struct {
	// Load is the total over all pods, as a replay reads it.
	Load []simulate.Load
	// Capacity is the load that one pod can handle, or 0 if it is not known. A pod is then assumed to handle its
	// CPU request. For any other metric it handles the target plus the tolerance, and the target is not raised.
	Capacity float64

	// The other fields are for CPU, and are 0 if they are not known.

	// Request is needed only for a target that is not a utilization.
	Request float64
	// Ceiling is what a saturated pod shows.
	Ceiling float64
	// Core is the most that a pod can use if it has a single thread. It is 0 if a pod is known to use more.
	Core float64
	// Plateau is a level at which the pods seem to have been saturated, whatever Capacity says.
	Plateau float64
	// IsTested is set if the pods are known to handle their capacity. Otherwise no settings ask more of them than
	// they have shown.
	IsTested bool
	// Hold forbids a higher target or a shorter window, for the reason that it names.
	Hold Bound
}

// Options control a search. The zero value is the default.
type Options struct {
	// MaxShortage is the time per day for which the workload may be short of capacity. By default it is
	// the shortage of today's settings.
	MaxShortage *time.Duration
	// Reserve is the share of the pods that may be missing without overloading the others. By default it is
	// a quarter, or Workload.MaxUnavailable if that is more.
	Reserve *float64
	// OwnKindOnly leaves out the search for an AutoScaler to replace an HPA, which takes the most time.
	OwnKindOnly bool
}
