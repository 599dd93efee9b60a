package tune

import (
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling/simulate"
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
	// KeepWindow forbids a shorter scale-down window than today's, for example because a metric that is not
	// replayed shares it.
	KeepWindow bool
}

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
	// Capacity is the load that one pod can handle, or 0 if it is not known. A CPU utilization then has a
	// capacity of 100. Any other metric is assumed to handle its target plus the tolerance, and its target
	// is not raised.
	Capacity float64
	// Limit is the most that one pod can use, such as its CPU limit, or 0 if there is none.
	Limit float64
}

// Options control a search. The zero value is the default.
type Options struct {
	// MaxShortage is the time per day for which the workload may be short of capacity. By default it is
	// the shortage of today's settings.
	MaxShortage *time.Duration
}
