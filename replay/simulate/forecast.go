package simulate

import (
	"math"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

const (
	// keptDays is how much load the operator queries: the days of a forecast, and the day before the oldest.
	keptDays       = scaling.ForecastDays + 1
	valuesPerDay   = int(24 * time.Hour / scaling.PastLoadStep)
	patternsPerDay = int(24 * time.Hour / scaling.PatternStep)
)

// Forecast makes the policy add replicas before the load grows, for pods that take readyAfter to start. Like the
// operator, it leaves out the metrics that have no history.
func (p *Policy) Forecast(readyAfter time.Duration) *Policy {
	p.lookahead = scaling.Lookahead(readyAfter, p.Interval())
	p.observation.Forecasts = make([]scaling.Forecast, len(p.metrics))
	p.past = make([]past, len(p.metrics))
	zone := spec.ForecastZone(p.autoscaler)
	for i := range p.past {
		profile := p.profiles[i]
		p.past[i] = past{
			hasHistory: spec.NoHistory(p.autoscaler, i, profile) == "",
			isBacklog:  profile != nil && profile.Spec.Semantics == v1alpha1.SemanticsBacklog,
			zone:       zone,
		}
	}
	return p
}

// past records the load of a metric during a simulation. It stands in for the history that the operator
// queries from Prometheus, and has its values at the same times: at whole multiples of their step.
type past struct {
	hasHistory, isBacklog bool
	zone                  *time.Location

	// values has the load at each PastLoadStep, and next is when the next value is due.
	values []float32
	next   time.Time
	// pattern has the load at each PatternStep.
	pattern      []float32
	repeatsDaily bool
	// dayAges is how long ago this time of day was on each previous day.
	dayAges [scaling.ForecastDays]time.Duration
	// latest is the forecast until the next value is due.
	latest scaling.Forecast
}

// forecast records the present load, and returns the forecast from the same time of the previous days.
func (p *past) forecast(now time.Time, load *Load, lookahead time.Duration) scaling.Forecast {
	if !p.hasHistory || now.Before(p.next) {
		return p.latest
	}
	if p.values == nil {
		p.next = now.Truncate(scaling.PastLoadStep)
	}
	for !p.next.After(now) {
		p.record(p.next, p.value(load))
		p.next = p.next.Add(scaling.PastLoadStep)
	}
	p.latest = p.fromPreviousDays(now, lookahead)
	return p.latest
}

// value returns what the operator's query for the past load would return.
func (p *past) value(load *Load) float32 {
	switch {
	case load.Absent:
		return float32(math.NaN())
	case p.isBacklog:
		return float32(load.Arrivals)
	}
	return float32(load.Value)
}

// record adds the value of one PastLoadStep.
func (p *past) record(at time.Time, value float32) {
	p.values = lastOf(append(p.values, value), keptDays*valuesPerDay)
	if !at.Truncate(scaling.PatternStep).Equal(at) {
		return
	}
	p.pattern = lastOf(append(p.pattern, value), keptDays*patternsPerDay)
	p.repeatsDaily = scaling.RepeatsDaily(p.pattern, patternsPerDay)
	// Clocks change only on the hour or half hour, so the ages hold until the next PatternStep.
	p.dayAges = scaling.PastDayAges(at, p.zone)
}

func (p *past) fromPreviousDays(now time.Time, lookahead time.Duration) scaling.Forecast {
	if !p.repeatsDaily {
		return scaling.Forecast{}
	}
	days := make(scaling.PastLoad, 0, scaling.ForecastDays)
	newest := len(p.values) - 1
	for _, age := range p.dayAges {
		if sameTime := newest - int(age/scaling.PastLoadStep); sameTime >= 0 {
			days = append(days, scaling.PastDay{Start: now, Values: p.values[sameTime:]})
		}
	}
	return days.Forecast(now, lookahead)
}

// lastOf returns at most the last n values.
func lastOf(values []float32, n int) []float32 { return values[max(0, len(values)-n):] }
