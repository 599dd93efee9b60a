package controller

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// The reasons why a forecast cannot use a metric, each with its fix.
const (
	noHistoryInAPI      = spec.NoHistoryInAPI
	noHistoryOfAverage  = spec.NoHistoryOfAverage
	noHistoryOfPodLevel = "the pods have pod-level requests, which kube-state-metrics does not export; " +
		"use a MetricProfile with an absolute target, such as the chart's cpu-cores"
)

// forecastUseful: the forecast adds replicas before the load grows.
func (e *evaluation) forecastUseful() metav1.Condition {
	if e.forecast == nil {
		return notEvaluated
	}
	if problem, found := e.unknownPast(); found {
		return isUnknown(problem.Reason, "the load of the previous days is unknown: "+problem.Message)
	}
	if message, none := e.noMetricHasHistory(); none {
		return isFalse(v1alpha1.ReasonNoHistory, message)
	}
	if e.forecast.Days == 0 {
		return isFalse(v1alpha1.ReasonNoDailyPattern, "no replicas are added, because the load does not repeat daily or fewer than 3 days are known")
	}
	if since := e.forecast.UnneededSince; since != nil && e.now.Sub(since.Time) >= unneededFor {
		return isFalse(v1alpha1.ReasonMostlyUnneeded, "the forecast costs more than it helps: for a week, most of the replicas that it added were not needed")
	}
	return isTrue(v1alpha1.ReasonDailyPattern, "the load repeats daily")
}

// unknownPast returns the invalid sample that explains why the past load of a metric is unknown: its query
// failed, or it could not be sent, for example because the MetricProfile is missing.
func (e *evaluation) unknownPast() (problem scaling.Sample, found bool) {
	for i, past := range e.past {
		switch {
		case past.Reason != "":
			return past, true
		case past.IsEmpty() && e.noHistory(i) == "" && e.samples[i].Reason != "" && e.forecast.Days == 0:
			return e.samples[i], true
		}
	}
	return scaling.Sample{}, false
}

// noMetricHasHistory returns a message with each metric's obstacle if the forecast can use none of them.
func (e *evaluation) noMetricHasHistory() (message string, none bool) {
	parts := []string{"a forecast needs a metric whose past load is in Prometheus"}
	for i := range e.inputs {
		obstacle := e.noHistory(i)
		if obstacle == "" {
			return "", false
		}
		parts = append(parts, fmt.Sprintf("metric %q: %s", e.policy.Metrics[i].Name, obstacle))
	}
	return strings.Join(parts, "; "), true
}

// noHistory says why a forecast cannot use a metric, or returns "" if it can.
func (e *evaluation) noHistory(metric int) string {
	if known := e.inputs[metric].noHistory; known != "" {
		return known
	}
	// Only a response shows that the series of an average have no pod label to count.
	isAverage := e.policy.Metrics[metric].Semantics == scaling.PerReplicaAverage
	if isAverage && e.samples[metric].WithoutPods && e.past[metric].Past == nil {
		return noHistoryOfAverage
	}
	return ""
}

// totalMissesRequests reports whether a profile's total is relative to other requests than the pods have.
func (e *evaluation) totalMissesRequests(metric int) bool {
	perPod := e.policy.Metrics[metric].PerPod
	hasPodLevelRequest := func(p scaling.Pod) bool { return p.PodLevel }
	return perPod != nil && perPod.RelativeToRequest && slices.ContainsFunc(e.inputs[metric].pods, hasPodLevelRequest)
}
