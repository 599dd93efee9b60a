package prometheus

import (
	"context"
	"fmt"
	"math"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

const (
	// PastInterval is the time between two queries for the past.
	PastInterval = 2 * time.Hour
	// PastLength is how much of each day they return. It lasts until a failed query is repeated.
	PastLength = PastInterval + 2*scaling.MaxLookahead
	// PastTenant is the namespace of all queries for the past, so that they have their own slots.
	PastTenant = "(past)"
	// firstPastWithin spreads the first queries of all AutoScalers when the operator starts.
	firstPastWithin = 2 * time.Minute
	// minPastTimeout replaces a profile's timeout, which is meant for one step and not for hundreds.
	minPastTimeout = 30 * time.Second
	// pastRetry is the time until a failed query is repeated.
	pastRetry     = 10 * time.Minute
	maxPastValues = 1000
	patternPerDay = int(24 * time.Hour / scaling.PatternStep)
)

// IsPast reports whether the query is for a past load.
func (q *Query) IsPast() bool { return q.PastDays[0] > 0 }

// runPast finds the targets with a daily pattern, and then their load on each day, from two steps
// before this time on. It ends with the first incomplete result, which then is that of loadExpr.
func (e *endpointClient) runPast(ctx context.Context, q *Query, subscribed func(target) bool, all *results) {
	run := func(i int, expr string) *result {
		r := e.runExpression(ctx, q, expr, subscribed)
		if r.reason == "" && r.message != "" {
			r.reason = ReasonPartialResponse
		}
		kept := *r
		kept.targets = nil // to save memory
		if all.of[i] = &kept; r.reason != "" {
			all.of[loadExpr], all.of[i] = all.of[i], all.of[loadExpr]
		}
		return r
	}
	const patternStep, step = scaling.PatternStep, scaling.PastLoadStep
	all.past = map[target]*scaling.PastLoad{}
	for t, p := range run(loadExpr, fmt.Sprintf("(%s\n)[%dd:%.0fs]", q.Load, len(all.of), patternStep.Seconds())).targets {
		if scaling.RepeatsDaily(p.past(patternStep), patternPerDay) {
			all.past[t] = &scaling.PastLoad{}
		}
	}
	for i, age := range q.PastDays {
		if len(all.past) == 0 || all.of[loadExpr].reason != "" {
			return
		}
		r := run(i+1, fmt.Sprintf("(%s\n)[%.0fs:%.0fs] offset %.0fs", q.Load, PastLength.Seconds(), step.Seconds(), (age+2*step-PastLength).Seconds()))
		for t, load := range all.past {
			if p := r.targets[t]; len(p.values) > 0 {
				*load = append(*load, scaling.PastDay{Start: p.values[0].Timestamp.Time().Add(age - r.clockOffset), Values: p.past(step)})
			}
		}
	}
}

// past returns the values of a subquery, one per step. Missing ones are NaN.
func (p *point) past(step time.Duration) []float32 {
	all := make([]float32, 0, len(p.values))
	for _, v := range p.values {
		for at := v.Timestamp.Sub(p.values[0].Timestamp) / step; len(all) < min(int(at), maxPastValues); {
			all = append(all, float32(math.NaN()))
		}
		all = append(all, float32(v.Value))
	}
	return all
}
