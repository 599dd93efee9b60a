package spec

import (
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// maxPastBytes is enough for the past load of 3,000 workloads. An endpoint may set a lower limit.
const maxPastBytes = 32 << 20

// The reasons why a forecast cannot use a metric, each with its fix.
const (
	// NoHistoryInAPI applies to every metric without a MetricProfile.
	NoHistoryInAPI = "Kubernetes' metrics APIs keep no history; use a MetricProfile, such as the chart's cpu"
	// NoHistoryWithoutTarget applies to a metric that only tells which pods are busy.
	NoHistoryWithoutTarget = "it has no target, so it asks for no replicas"
	// NoHistoryOfAverage applies to an average from which the total load cannot be derived.
	NoHistoryOfAverage = "the number of pods in the average is not known; " +
		"use a MetricProfile with a total, or with an outermost avg over series with the label pod"
)

// NoHistory says why a forecast cannot use metric i, or returns "" if the manifests show no obstacle. The
// profile is nil if the metric has none or it is unknown.
func NoHistory(a *v1alpha1.AutoScaler, i int, profile *v1alpha1.MetricProfile) string {
	if a.Spec.Metrics[i].SourceType() != v1alpha1.MetricTypePrometheus {
		return NoHistoryInAPI
	}
	if a.Spec.Metrics[i].IsBusyOnly() {
		return NoHistoryWithoutTarget
	}
	if profile == nil {
		return ""
	}
	if live, err := MetricQuery(a, i, profile); err == nil && totalLoadExpression(profile, live) == "" {
		return NoHistoryOfAverage
	}
	return ""
}

// ForecastZone returns the time zone in which the AutoScaler's days repeat. It is UTC by default, and for an
// unknown zone that was stored without admission.
func ForecastZone(a *v1alpha1.AutoScaler) *time.Location {
	if a.Spec.Forecast == nil {
		return time.UTC
	}
	zone, _ := loadZone(a.Spec.Forecast.TimeZone) // returns UTC with the error
	return zone
}

// PastLoadQuery turns the live query of a metric into the query for its past load. The result has one
// element, or none if the forecast is off or the metric is the average of an unknown number of pods.
func PastLoadQuery(a *v1alpha1.AutoScaler, profile *v1alpha1.MetricProfile, live prometheus.MetricQuery, now time.Time) []prometheus.MetricQuery {
	if a.ForecastMode() == v1alpha1.ForecastOff {
		return nil
	}
	total := totalLoadExpression(profile, live)
	if total == "" {
		return nil
	}
	past := live
	past.Load = prometheus.NarrowToPods(total, a.Spec.TargetRef.Name)
	past.Pods, past.ArrivalRate, past.Freshness = "", "", ""
	past.PastDays = scaling.PastDayAges(now, ForecastZone(a))
	past.Tenant = prometheus.PastTenant
	past.MaxAge = prometheus.PastLength
	past.MaxResponseBytes = maxPastBytes
	return []prometheus.MetricQuery{past}
}

// totalLoadExpression returns the PromQL for a load that does not depend on the replica count, or "" if
// there is none.
func totalLoadExpression(profile *v1alpha1.MetricProfile, live prometheus.MetricQuery) string {
	switch profile.Spec.Semantics {
	case v1alpha1.SemanticsPerReplicaAverage:
		if live.Pods == "" {
			return ""
		}
		// The line breaks end a comment that a query may have on its last line.
		return fmt.Sprintf("(%s\n) * (%s\n)", live.Load, live.Pods)
	case v1alpha1.SemanticsBacklog:
		// The length of a backlog depends on how many replicas worked on it. The arrivals do not.
		return live.ArrivalRate
	default:
		return live.Load
	}
}
