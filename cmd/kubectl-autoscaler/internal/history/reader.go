package history

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/spec"
)

const (
	day = 24 * time.Hour
	// fewSeriesSpan is the time that a request covers if it reads no series of pods.
	fewSeriesSpan = 14 * day
)

// period is the times of a range query. The end is exclusive.
type period struct {
	from, to time.Time
	step     time.Duration
}

// sampled returns the period with a step that is long enough to look at it cheaply.
func (p period) sampled() period {
	const points = 96
	p.step = max(p.step, (p.to.Sub(p.from) / points).Truncate(time.Minute))
	return p
}

// Point is a recorded value.
type Point struct {
	At    time.Time
	Value float64
}

// reader queries Prometheus about one workload.
type reader struct {
	server   *series.Server
	workload workload
	period   period
	warn     func(text string)
}

func (o *Source) newReader(s *Subject, from, to time.Time) (r *reader, err error) {
	if to.IsZero() {
		to = o.Now.Truncate(time.Second)
	}
	if !from.Before(to) {
		return nil, fmt.Errorf("--from %s is not in the past", o.From)
	}
	r = &reader{server: o.Server, workload: s.workload(), period: period{from, to, o.Step}, warn: o.Warn}
	if o.Step == 0 {
		r.period.step = spec.PollInterval(s.AutoScaler)
	}
	if r.server == nil {
		r.server, err = o.Connection.Server(o.Prometheus)
	}
	return r, err
}

// each visits the finite values of all series of a query, which may be none. A request covers at most a day,
// because Prometheus loads every pod that ran in its range.
func (r *reader) each(ctx context.Context, template string, p period, visit func(series.Labels, Point)) error {
	return r.eachWithin(ctx, template, p, day, visit)
}

// eachWithin is like each, with requests that cover at most a span.
func (r *reader) eachWithin(ctx context.Context, template string, p period, span time.Duration, visit func(series.Labels, Point)) error {
	return r.eachSeries(ctx, template, p, span, func(labels series.Labels) func(Point) {
		return func(point Point) { visit(labels, point) }
	})
}

// eachSeries is like eachWithin, but looks at the labels only once. open returns the visitor of a series' points.
func (r *reader) eachSeries(ctx context.Context, template string, p period, span time.Duration, open func(series.Labels) func(Point)) error {
	expr, err := r.workload.render(template)
	if err != nil {
		return err
	}
	visit := open(nil)
	q := series.Query{
		Expr: expr, From: p.from, To: p.to, Step: p.step, PointsPerQuery: min(max(1, int(span/p.step)), pointsPerQuery),
		OnSeries: func(l series.Labels) { visit = open(l) },
	}
	for row, err := range r.server.Range(ctx, q, r.warn) {
		switch {
		case errors.Is(err, series.ErrEmptyRange):
		case err != nil:
			return err
		case !math.IsNaN(row.Cells[0].Value) && !math.IsInf(row.Cells[0].Value, 0):
			visit(Point{time.UnixMicro(row.At).UTC(), row.Cells[0].Value})
		}
	}
	return nil
}

// points returns the values of a query that has one series. It keeps one value for each time, so that a server that sends
// more cannot exhaust the memory.
func (r *reader) points(ctx context.Context, template string, p period) (all []Point, err error) {
	err = r.each(ctx, template, p, func(_ series.Labels, point Point) {
		if len(all) == 0 || point.At.After(all[len(all)-1].At) {
			all = append(all, point)
		}
	})
	return all, err
}

// quantile returns 0 if there are no points.
func quantile(points []Point, q float64) float64 {
	if len(points) == 0 {
		return 0
	}
	values := make([]float64, len(points))
	for i, p := range points {
		values[i] = p.Value
	}
	slices.Sort(values)
	return values[int(q*float64(len(values)-1))]
}

// rateWindow returns the range in which the samples of a CPU counter span a whole step. That is one scrape
// interval more than the step. It also holds two samples if cAdvisor's timestamps lag behind the scrapes.
func (r *reader) rateWindow(ctx context.Context) (time.Duration, error) {
	const (
		probe           = 10 * time.Minute
		defaultInterval = time.Minute
		timestampLag    = 30 * time.Second
		// A low quantile allows for an interval that has changed, but not for the edges of gaps.
		fewSamples = 0.1
	)
	counts, err := r.points(ctx, `max(count_over_time(`+over(cpuCounter, probe)+`))`, r.period.sampled())
	interval := defaultInterval
	if samples := quantile(counts, fewSamples); samples > 1 {
		interval = time.Duration(float64(probe) / samples).Round(time.Second)
	}
	return max(r.period.step+interval, 2*interval+timestampLag), err
}

// explainEmpty says why the total of a resource has no history.
func (r *reader) explainEmpty(ctx context.Context, usage Usage) string {
	needed := []string{cpuSeries, podOwnerSeries}
	if usage.Resource == v1alpha1.ResourceMemory {
		needed[0] = memorySeries
	}
	if r.workload.kind == kindDeployment {
		needed = append(needed, replicaSetSeries)
	}
	needs := "the metrics of cAdvisor and kube-state-metrics"
	if usage.IsRelative {
		needed = append(needed, requestSeries)
		needs += ", and a " + string(usage.Resource) + " request on every container (kube-state-metrics does not export pod-level requests)"
	}
	missing := slices.DeleteFunc(slices.Clone(needed), func(name string) bool {
		matchers := ofPods
		if name == replicaSetSeries {
			matchers = inNamespace
		}
		found, err := r.points(ctx, `count(`+name+`{`+matchers+`})`, r.period.sampled())
		return err != nil || len(found) > 0
	})
	const export = "export the total over all pods and pass it with --load"
	// If there is no trace of the pods at all, a wrong name is more likely than missing series.
	if len(missing) == 0 || slices.Contains(missing, needed[0]) && slices.Contains(missing, podOwnerSeries) {
		return fmt.Sprintf("Check the namespace and the name of the workload. The query needs %s: %s; without them, %s", needs, strings.Join(needed, ", "), export)
	}
	return fmt.Sprintf("The workload has no series %s. The query needs %s; make Prometheus keep them, or %s", strings.Join(missing, " and no "), needs, export)
}
