package controller

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// A forecast costs more than it helps if its error stays above maxErrorPercent for unneededFor.
const (
	maxErrorPercent = 80
	unneededFor     = 7 * 24 * time.Hour
)

// forecastState is what an AutoScaler has learned about its forecasts.
type forecastState struct {
	startup    startupTimer
	lookaheads recentLookaheads
	accuracy   forecastAccuracy
}

// restoredForecast continues from a stored status, which may be nil.
func restoredForecast(stored *v1alpha1.ForecastStatus, now time.Time) forecastState {
	if stored == nil {
		return forecastState{}
	}
	state := forecastState{accuracy: restoredAccuracy(stored.ErrorPercent, now)}
	if stored.LookaheadSeconds > 0 {
		state.lookaheads = recentLookaheads{time.Duration(stored.LookaheadSeconds) * time.Second}
	}
	return state
}

// forecasts returns the forecast of each metric.
func (e *evaluation) forecasts() []scaling.Forecast {
	forecasts, lookahead := make([]scaling.Forecast, len(e.past)), e.lookahead()
	for i, sample := range e.past {
		if sample.Past != nil {
			forecasts[i] = sample.Past.Forecast(e.now, lookahead)
		}
	}
	return forecasts
}

// describeForecast returns what the forecast adds to the decision, or would add. It is nil if the forecast is off.
func (e *evaluation) describeForecast() *v1alpha1.ForecastStatus {
	if e.autoScaler.ForecastMode() == v1alpha1.ForecastOff {
		return nil
	}
	status := e.highestForecast()
	accuracy := &e.state.forecast.accuracy
	accuracy.observe(e.now, e.lookahead(), e.decision.Recommended, status.Replicas)
	status.ErrorPercent = accuracy.errorPercent()
	if status.ErrorPercent > maxErrorPercent {
		status.UnneededSince = e.unneededSince()
	}
	return status
}

// highestForecast describes the metric whose forecast exceeds the present demand the most, if any does.
func (e *evaluation) highestForecast() *v1alpha1.ForecastStatus {
	status := &v1alpha1.ForecastStatus{LookaheadSeconds: int32(e.lookahead().Seconds())}
	for i, forecast := range e.forecasts() {
		status.Days = max(status.Days, int32(forecast.Days)) //nolint:gosec // at most 7
		if e.decision.Metrics[i].Validity != scaling.Valid {
			continue
		}
		metric := &e.policy.Metrics[i]
		replicas := min(metric.Forecast(e.samples[i], forecast), e.policy.MaxReplicas)
		if replicas > max(e.decision.Recommended, status.Replicas) {
			status.Replicas = replicas
			status.Reason = fmt.Sprintf("metric %q: on at least 2 of the last %d days the load grew by %.3g within %d s of %s",
				metric.Name, forecast.Days, forecast.Growth, status.LookaheadSeconds, e.now.UTC().Format("15:04 MST"))
		}
	}
	return status
}

// unneededSince returns when the error became too high: the stored time, or else now.
func (e *evaluation) unneededSince() *metav1.Time {
	if stored := e.autoScaler.Status.Forecast; stored != nil && stored.UnneededSince != nil {
		return stored.UnneededSince
	}
	return storedTime(e.now)
}
