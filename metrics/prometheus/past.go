package prometheus

import (
	"context"
	"fmt"
	"math"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

const (
	// PastInterval is the time between two queries for the past load.
	PastInterval = 2 * time.Hour
	// PastLength is how much of each day they return. It outlasts the interval, so that a failed query
	// can be retried before the values run out.
	PastLength = PastInterval + 2*scaling.MaxLookahead
	// PastTenant is the tenant of all queries for the past load, so that they do not take the slots of live queries.
	PastTenant = "(past)"
	// firstPastWithin spreads the first queries of all AutoScalers when the operator starts.
	firstPastWithin = 2 * time.Minute
	// minPastTimeout replaces a profile's timeout, which is meant for one step and not for hundreds.
	minPastTimeout = 30 * time.Second
	// pastRetry is the time until a failed query is retried.
	pastRetry = 10 * time.Minute
	// pastMargin starts each day's values a little early, because a subquery's steps are aligned to the
	// clock and the server's clock may differ from ours.
	pastMargin = 2 * scaling.PastLoadStep
	// maxPastValues limits the memory that the gaps of a response can take.
	maxPastValues = 1000
	// patternDays covers the days of a forecast, and the day before the oldest to compare it with.
	patternDays   = scaling.ForecastDays + 1
	patternPerDay = int(24 * time.Hour / scaling.PatternStep)
)

// IsPast reports whether the query is for a past load.
func (q *Query) IsPast() bool { return q.PastDays[0] > 0 }

// runPast finds the targets with a daily pattern in one coarse query, and then fetches their load from this
// time of day on, in one query per previous day. It stops at the first incomplete response.
func (e *endpointClient) runPast(ctx context.Context, q *Query, subscribed func(target) bool, all *results) {
	pattern := e.runExpression(ctx, q, patternExpression(q.Load), subscribed)
	if !all.notePast(loadExpr, pattern) {
		return
	}
	all.past = map[target]*scaling.PastLoad{}
	for t, series := range pattern.targets {
		if scaling.RepeatsDaily(series.valuesPerStep(scaling.PatternStep), patternPerDay) {
			all.past[t] = &scaling.PastLoad{}
		}
	}
	if len(all.past) == 0 {
		return
	}
	for i, age := range q.PastDays {
		day := e.runExpression(ctx, q, dayExpression(q.Load, age), subscribed)
		if !all.notePast(i+1, day) {
			return
		}
		all.addPastDay(day, age)
	}
}

// patternExpression returns the load of the last days, one value per PatternStep. The line break ends a
// comment that the query may have on its last line.
func patternExpression(load string) string {
	return fmt.Sprintf("(%s\n)[%dd:%.0fs]", load, patternDays, scaling.PatternStep.Seconds())
}

// dayExpression returns PastLength of the load, starting just before the time that is age ago.
func dayExpression(load string, age time.Duration) string {
	endedAgo := age + pastMargin - PastLength
	return fmt.Sprintf("(%s\n)[%.0fs:%.0fs] offset %.0fs", load, PastLength.Seconds(), scaling.PastLoadStep.Seconds(), endedAgo.Seconds())
}

// notePast records the outcome of request i without its series, which would only take memory, and reports
// whether the response is complete. An incomplete one moves to loadExpr, where it fails the whole query.
func (r *results) notePast(i int, response *result) (complete bool) {
	outcome := *response
	outcome.targets = nil
	if hasWarning := outcome.message != ""; outcome.reason == "" && hasWarning {
		outcome.reason = ReasonPartialResponse
	}
	r.of[i] = &outcome
	if outcome.reason != "" {
		r.of[loadExpr], r.of[i] = r.of[i], r.of[loadExpr]
	}
	return outcome.reason == ""
}

// addPastDay adds a day to the past load of each target with a daily pattern, moved to today by our clock.
func (r *results) addPastDay(day *result, age time.Duration) {
	for t, load := range r.past {
		series := day.targets[t]
		if len(series.values) == 0 {
			continue
		}
		*load = append(*load, scaling.PastDay{
			Start:  series.values[0].Timestamp.Time().Add(age - day.clockOffset),
			Values: series.valuesPerStep(scaling.PastLoadStep),
		})
	}
}

// valuesPerStep returns the values of a subquery, with NaN for each step that has none.
func (p *point) valuesPerStep(step time.Duration) []float32 {
	values := make([]float32, 0, len(p.values))
	for _, v := range p.values {
		index := int(v.Timestamp.Sub(p.values[0].Timestamp) / step)
		for len(values) < min(index, maxPastValues) {
			values = append(values, float32(math.NaN()))
		}
		values = append(values, float32(v.Value))
	}
	return values
}
