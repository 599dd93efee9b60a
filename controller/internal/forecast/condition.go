package forecast

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// useful tells whether the forecast adds replicas before the load grows.
func (in *Input) useful(status *v1alpha1.ForecastStatus) metav1.Condition {
	if problem, found := in.unknownPast(status); found {
		return condition.Unknown(problem.Reason, "the load of the previous days is unknown: "+problem.Message)
	}
	if message, none := in.noMetricHasHistory(); none {
		return condition.False(v1alpha1.ReasonNoHistory, message)
	}
	if status.Days == 0 {
		return condition.False(v1alpha1.ReasonNoDailyPattern, "no replicas are added, because the load does not repeat daily or fewer than 3 days are known")
	}
	if since := status.UnneededSince; since != nil && in.Now.Sub(since.Time) >= unneededFor {
		return condition.False(v1alpha1.ReasonMostlyUnneeded, "the forecast costs more than it helps: for a week, most of the replicas that it added were not needed")
	}
	return condition.True(v1alpha1.ReasonDailyPattern, "the load repeats daily")
}

// unknownPast returns the invalid sample that explains why the past load of a metric is unknown: its query
// failed, or it could not be sent, for example because the MetricProfile is missing.
func (in *Input) unknownPast(status *v1alpha1.ForecastStatus) (problem scaling.Sample, found bool) {
	for i, past := range in.Metrics.Past {
		switch {
		case past.Reason != "":
			return past, true
		case past.IsEmpty() && in.noHistory(i) == "" && in.Metrics.Samples[i].Reason != "" && status.Days == 0:
			return in.Metrics.Samples[i], true
		}
	}
	return scaling.Sample{}, false
}

// noMetricHasHistory returns a message with each metric's obstacle if the forecast can use none of them.
func (in *Input) noMetricHasHistory() (message string, none bool) {
	parts := []string{"a forecast needs a metric whose past load is in Prometheus"}
	for i := range in.Metrics.Inputs {
		obstacle := in.noHistory(i)
		if obstacle == "" {
			return "", false
		}
		parts = append(parts, fmt.Sprintf("metric %q: %s", in.Policy.Metrics[i].Name, obstacle))
	}
	return strings.Join(parts, "; "), true
}

// noHistory says why a forecast cannot use a metric, or returns "" if it can.
func (in *Input) noHistory(metric int) string {
	if known := in.Metrics.Inputs[metric].NoHistory; known != "" {
		return known
	}
	// Only a response shows that the series of an average have no pod label to count.
	isAverage := in.Policy.Metrics[metric].Semantics == scaling.PerReplicaAverage
	if isAverage && in.Metrics.Samples[metric].WithoutPods && in.Metrics.Past[metric].Past == nil {
		return spec.NoHistoryOfAverage
	}
	return ""
}
