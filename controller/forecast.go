package controller

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

const (
	// defaultStartup is the time until new pods are ready, before any were seen.
	defaultStartup = 2 * time.Minute
	// errorWindow is the time that the error is a moving average of.
	errorWindow = 24 * time.Hour
	// A forecast costs more than it brings if its error is above maxErrorPercent for unneededFor.
	maxErrorPercent, unneededFor = 80, 7 * 24 * time.Hour
	// storedWeight is the number of replicas that the error of a stored status counts as.
	storedWeight = 10
)

// forecastState is what an AutoScaler has learnt about its forecasts.
type forecastState struct {
	lookahead time.Duration // 0: not known
	// The forecast that is being checked: from so many replicas to so many, by the time due.
	from, to, peak int32
	due            time.Time
	// added and unneeded are sums of replicas, which decay with time.
	added, unneeded float64
	updated         time.Time
}

// learnLookahead averages, so that one slow pod does not decide alone.
func (s *forecastState) learnLookahead(measured time.Duration) {
	s.lookahead = (cmp.Or(s.lookahead, measured) + measured) / 2
}

// check compares one forecast at a time with the highest demand that follows it, and returns the error in percent.
func (s *forecastState) check(now time.Time, lookahead time.Duration, demand, forecast int32) int32 {
	decay := math.Exp(-now.Sub(s.updated).Abs().Hours() / errorWindow.Hours())
	s.added, s.unneeded, s.updated, s.peak = s.added*decay, s.unneeded*decay, now, max(s.peak, demand)
	if s.to == s.from || now.After(s.due) {
		s.added, s.unneeded = s.added+float64(s.to-s.from), s.unneeded+float64(max(0, s.to-s.peak))
		s.from, s.to, s.peak, s.due = demand, max(demand, forecast), demand, now.Add(lookahead+scaling.PastLoadStep)
	}
	return int32(math.Round(100 * s.unneeded / max(1, s.added)))
}

func (e *evaluation) lookahead() time.Duration {
	return cmp.Or(e.state.forecast.lookahead, scaling.Lookahead(defaultStartup, e.policy.PollInterval))
}

// forecasts returns one for each metric.
func (e *evaluation) forecasts() []scaling.Forecast {
	all := make([]scaling.Forecast, len(e.past))
	for i, s := range e.past {
		if s.Past != nil {
			all[i] = s.Past.Forecast(e.now, e.lookahead())
		}
	}
	return all
}

// describeForecast returns what the forecast adds to the decision, or would add.
func (e *evaluation) describeForecast() *v1alpha1.ForecastStatus {
	if e.autoScaler.ForecastMode() == v1alpha1.ForecastOff {
		return nil
	}
	s := &v1alpha1.ForecastStatus{LookaheadSeconds: int32(e.lookahead().Seconds())}
	for i, f := range e.forecasts() {
		s.Days = max(s.Days, int32(f.Days)) //nolint:gosec // at most 7
		replicas := min(e.policy.Metrics[i].Forecast(e.samples[i], f), e.policy.MaxReplicas)
		if e.decision.Metrics[i].Validity == scaling.Valid && replicas > max(e.decision.Recommended, s.Replicas) {
			s.Replicas, s.Reason = replicas, fmt.Sprintf("metric %q: on at least 2 of the last %d days the load grew by %.3g within %d s of %s",
				e.policy.Metrics[i].Name, f.Days, f.Growth, s.LookaheadSeconds, e.now.UTC().Format("15:04 MST"))
		}
	}
	s.ErrorPercent = e.state.forecast.check(e.now, e.lookahead(), e.decision.Recommended, s.Replicas)
	if s.ErrorPercent > maxErrorPercent {
		s.UnneededSince = cmp.Or(cmp.Or(e.autoScaler.Status.Forecast, s).UnneededSince, storedTime(e.now))
	}
	return s
}

// Why a forecast cannot use a metric.
const (
	noHistoryInAPI      = "Kubernetes' metrics APIs keep no history; use a MetricProfile, such as the chart's cpu"
	noHistoryOfAverage  = "the number of pods in the average is not known; use a MetricProfile with a total, or with an outermost avg over series with the label pod"
	noHistoryOfPodLevel = "the pods have pod-level requests, which kube-state-metrics does not export; use a MetricProfile with an absolute target, such as the chart's cpu-cores"
)

// totalMissesRequests reports whether a profile's total is relative to other requests than the pods have.
func (e *evaluation) totalMissesRequests(metric int) bool {
	perPod := e.policy.Metrics[metric].PerPod
	return perPod != nil && perPod.RelativeToRequest && slices.ContainsFunc(e.inputs[metric].pods, func(p scaling.Pod) bool { return p.PodLevel })
}

func (e *evaluation) noHistoryMessage() string {
	message := "a forecast needs a metric whose past load is in Prometheus"
	for i := range e.inputs {
		message += fmt.Sprintf("; metric %q: %s", e.policy.Metrics[i].Name, e.inputs[i].noHistory)
	}
	return message
}

// forecastUseful: the forecast adds replicas before the load grows.
func (e *evaluation) forecastUseful() metav1.Condition {
	failed := slices.IndexFunc(e.past, func(s scaling.Sample) bool { return s.Reason != "" })
	switch {
	case e.forecast == nil:
		return notEvaluated
	case failed >= 0:
		return isUnknown(e.past[failed].Reason, "the load of the last days is not known: "+e.past[failed].Message)
	case !slices.ContainsFunc(e.inputs, func(in metricInput) bool { return in.noHistory == "" }):
		return isFalse(v1alpha1.ReasonNoHistory, e.noHistoryMessage())
	case e.forecast.Days == 0:
		return isFalse(v1alpha1.ReasonNoDailyPattern, "no replicas are added, because the load does not repeat itself daily or fewer than 3 days are known")
	case e.forecast.UnneededSince != nil && e.now.Sub(e.forecast.UnneededSince.Time) >= unneededFor:
		return isFalse(v1alpha1.ReasonMostlyUnneeded, "the forecast costs more than it brings: for a week most of the replicas that it added were not needed")
	}
	return isTrue(v1alpha1.ReasonDailyPattern, "the load repeats itself daily")
}
