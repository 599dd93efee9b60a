package prometheus

import (
	"math"
	"strconv"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

const (
	// sampleTimeLabel lets a per-pod query say when a pod was sampled, in Unix seconds. The time of a result
	// is only that of its evaluation.
	sampleTimeLabel = "autoscale_sample_time"
	// usualLag is the age that cAdvisor's housekeeping and a scrape interval give to current data.
	usualLag = 90 * time.Second
)

// lag returns the age of a series' data at its evaluation, or 0 if that is unknown or usual.
func (s *series) lag(evaluated time.Time) time.Duration {
	label, found := s.Metric[sampleTimeLabel]
	if !found {
		return 0
	}
	seconds, err := strconv.ParseFloat(label, 64)
	if isOld := err == nil && seconds > 0 && seconds < float64(evaluated.Add(-usualLag).Unix()); !isOld {
		return 0
	}
	return evaluated.Sub(time.Unix(int64(seconds), 0))
}

// podResult is the result of a per-pod query. All its subscribers share the usage.
type podResult struct {
	usage *scaling.Usage
	// at is the server's time of the newest series.
	at time.Time
	// duplicates and invalid count the pods that are left out of the usage.
	duplicates, invalid int
}

// readPods turns the points of a per-pod query into a usage. A series that is no load leaves only its
// own pod unmeasured.
func (r *result) readPods(window time.Duration) *podResult {
	pods := &podResult{usage: &scaling.Usage{Pods: make(map[string]scaling.PodSample, len(r.targets))}}
	for pod, p := range r.targets {
		switch {
		case p.kind == duplicate:
			pods.duplicates++
		case p.kind == histogram, p.values != nil, math.IsNaN(p.value), math.IsInf(p.value, 0), p.value < 0:
			pods.invalid++
		default:
			// A clock that is slightly ahead must not make a pod's warm-up look finished.
			at := p.at.Add(-r.clockOffset - p.lag)
			if at.After(r.arrived) {
				at = r.arrived
			}
			pods.usage.Pods[pod.name] = scaling.PodSample{Value: math.Abs(p.value), At: at, Window: window}
			if p.at.After(pods.at) {
				pods.at = p.at
			}
		}
	}
	return pods
}

// usage returns the sample of a per-pod query. An empty result is never zero load, because running
// pods use something.
func (m *MetricQuery) usage(r *result) scaling.Sample {
	switch {
	case len(r.pods.usage.Pods) > 0:
		s := m.check(r, point{at: r.pods.at})
		s.Usage = r.pods.usage
		return s
	case r.pods.duplicates > 0:
		return r.sample(scaling.Invalid, ReasonDuplicateSeries,
			"the per-pod query returned several series for each pod; aggregate them into one, for example with sum by (%s)", m.PodLabel)
	case r.pods.invalid > 0:
		return r.sample(scaling.Invalid, scaling.ReasonInvalidValue, "the per-pod query returned no value that is a finite number of at least 0")
	case r.count > 0:
		return r.sample(scaling.Invalid, ReasonNoData, "no series of the per-pod query has the label %q; check the profile's perPod.podLabel", m.PodLabel)
	}
	return r.sample(scaling.Invalid, ReasonNoData, "the per-pod query matched no series; %s", noDataAdvice)
}
