package scaling

import (
	"cmp"
	"math"
	"slices"
	"time"
)

const (
	// ForecastDays is the number of days that a forecast is made of.
	ForecastDays = 7
	// MinForecastDays is the fewest of them whose load must be known.
	MinForecastDays = 3
	// PastLoadStep is the time between two values of a PastLoad.
	PastLoadStep = time.Minute
	// MaxLookahead is the longest time that a forecast covers.
	MaxLookahead = 15 * time.Minute
	// PatternStep is the time between the values in which a daily pattern is looked for.
	PatternStep = 30 * time.Minute
	// forecastWindow is how long a forecast counts, so that its pods are still there when the load is late.
	forecastWindow = 5 * time.Minute
	// scrapeDelay is the usual scrape interval.
	scrapeDelay = 30 * time.Second
)

// Lookahead is the time from a growth of the load until the pods for it are ready.
func Lookahead(startup, pollInterval time.Duration) time.Duration {
	return min(scrapeDelay+pollInterval+startup, MaxLookahead)
}

// PastLoad is the load of the last days, the latest first, in the unit of the metric's target.
type PastLoad []PastDay

// PastDay is the load of one day.
type PastDay struct {
	// Start is the time of today that the first value belongs to.
	Start time.Time
	// Values are one PastLoadStep apart. Negative and infinite ones and NaN are not known.
	Values []float32
}

// Forecast is by how much a load may grow before new pods are ready. The zero value is none.
type Forecast struct {
	// Growth is the second highest of the last days: the load grew by this much on at least two.
	Growth float64
	// Highest is the highest load of those days in that time.
	Highest float64
	// Days is the number of days that are known.
	Days int
}

// Forecast returns what is expected of a load until lookahead later. It leaves out days of which that
// time is not fully known.
func (p PastLoad) Forecast(now time.Time, lookahead time.Duration) Forecast {
	var f Forecast
	var growth []float64
	steps := int((min(lookahead, MaxLookahead) + PastLoadStep - 1) / PastLoadStep)
	for _, day := range p {
		from := int(now.Sub(day.Start) / PastLoadStep)
		if steps <= 0 || now.Before(day.Start) || from+steps >= len(day.Values) {
			continue
		}
		values := day.Values[from : from+steps+1]
		if !slices.ContainsFunc(values, func(v float32) bool { return !isLoad(float64(v)) }) {
			highest := float64(slices.Max(values[1:]))
			f.Highest, growth = max(f.Highest, highest), append(growth, highest-float64(values[0]))
		}
	}
	if len(growth) < MinForecastDays {
		return Forecast{}
	}
	f.Days, f.Growth = len(growth), slices.Sorted(slices.Values(growth))[len(growth)-2]
	return f
}

// Reactive is what the workload would have without a forecast.
type Reactive struct {
	// Replicas is that count, and From and To the real one before and after the last decision.
	Replicas, From, To int32
	// Scales and LastDown are as in Memory.
	Scales   []Scale
	LastDown time.Time
}

// withForecast raises the reactive count to the forecast. The reactive count goes on by itself, unless another
// writer changes the real one: a tolerance around forecast replicas would leave fewer than without them, or keep them.
func (p *Policy) withForecast(o *Observation, m Memory) (Decision, Memory) {
	without, own := *o, m
	if r := m.Reactive; r != nil && r.Replicas <= o.Current && (o.Current == r.To || o.Current == r.From) {
		without.Current, without.Samples = r.Replicas, slices.Clone(o.Samples)
		own.Scales, own.LastDown = unexpired(r.Scales, o.Now), r.LastDown
		for i := range without.Samples {
			without.Samples[i].Missing -= o.Current - r.Replicas // the forecast's pods may be starting
		}
	}
	d, own := p.react(&without, own)
	own = own.Scaled(o.Now, without.Current, d.Replicas)
	m.PendingSince, m.InvalidSince = own.PendingSince, own.InvalidSince
	m.Reactive = &Reactive{Replicas: d.Replicas, From: o.Current, Scales: own.Scales, LastDown: own.LastDown}
	for i := range p.Metrics {
		metric, t, w := &p.Metrics[i], &d.Metrics[i], &m.Windows[i]
		if t.Validity != Valid || i >= len(o.Forecasts) || i >= len(o.Samples) {
			continue
		}
		w.Forecast = w.Forecast.add(o.Now, forecastWindow, metric.Forecast(o.Samples[i], o.Forecasts[i]), higher)
		t.Forecast = min(w.Forecast.Demands[0].Replicas, p.MaxReplicas)
		// Replicas stay while the load needs them, and for a window after a gap in the samples.
		keep := min(o.Current, p.MaxReplicas)
		if o.Current == without.Current || w.Down.covers(o.Now, metric.Behavior.DownStabilization) {
			keep = min(keep, rawDemand(metric.needed(&o.Samples[i])/(1+metric.Behavior.ToleranceUp)))
		}
		if limited, rule := p.limit(&metric.Behavior, max(t.Limited, t.Forecast, keep), o.Current, o.Now, &m); limited > d.Replicas {
			d.Desired, d.Replicas, d.Rule = max(d.Desired, t.Forecast, keep), limited, cmp.Or(rule, RuleForecastFloor)
		}
	}
	d.holdInDoubt(p, o.Current)
	d.freeze(p, o.Current)
	m.Reactive.To = d.Replicas
	return d, m
}

// Forecast is the fewest replicas that bear the load when it has grown, within the tolerance:
//
//	forecast = ceil((needed + growth/target) / (1+ToleranceUp)), at most ceil(highest/target)
func (m *Metric) Forecast(s Sample, f Forecast) int32 {
	if !isLoad(f.Growth) || !isLoad(f.Highest) {
		return 0
	}
	s.Missing = 0
	grown := rawDemand((m.needed(&s) + f.Growth/m.TargetPerReplica) / (1 + m.Behavior.ToleranceUp))
	return min(grown, rawDemand(f.Highest/m.TargetPerReplica))
}

// RepeatsDaily reports whether a load has a daily pattern: whether its correlation with the load
// of the day before is above 0.5. Values that are no load do not count.
func RepeatsDaily[N float32 | float64](values []N, perDay int) bool {
	var n, x, y, xx, yy, xy float64
	for i := perDay; i < len(values); i++ {
		today, before := float64(values[i]), float64(values[i-perDay])
		if isLoad(today) && isLoad(before) {
			n, x, y, xx, yy, xy = n+1, x+today, y+before, xx+today*today, yy+before*before, xy+today*before
		}
	}
	return n >= (MinForecastDays-1)*float64(perDay)/2 && n*xy-x*y > 0.5*math.Sqrt((n*xx-x*x)*(n*yy-y*y))
}
