package history

import (
	"context"
	"errors"
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// queryPrometheus runs the profiles' queries as range queries, rendered as the operator renders them.
func (o *Source) queryPrometheus(ctx context.Context, l *Load, s *Subject, from, to time.Time) error {
	r, err := o.newReader(s, from, to)
	if err != nil {
		return err
	}
	p := r.period
	for i := range l.columns {
		w := &l.columns[i]
		rows, err := o.rowsOf(ctx, r, s, w)
		if err != nil {
			return err
		}
		cursor, err := series.NewCursor(rows, p.step)
		usage := UsageOf(&s.AutoScaler.Spec.Metrics[w.metric], s.Profiles[w.metric])
		if errors.Is(err, series.ErrEmptyRange) && usage.Resource != "" {
			err = fmt.Errorf("%w. %s", err, r.explainEmpty(ctx, usage))
		}
		if err != nil {
			return fmt.Errorf("metric %s: %w", w.name, err)
		}
		w.cursor, w.cell = len(l.cursors), 0
		l.add(cursor)
	}
	l.FractionRead = func(at time.Time) float64 { return at.Sub(p.from).Seconds() / p.to.Sub(p.from).Seconds() }
	return nil
}

// rowsOf returns the history of a column, and sets the range of its rate.
func (o *Source) rowsOf(ctx context.Context, r *reader, s *Subject, w *column) (series.Rows, error) {
	if s.hasLoadInPods(w.metric) {
		w.rateRange = s.Pods.rateRange
		return asRows(s.Pods.cores), nil
	}
	expr, err := s.query(ctx, r, w)
	if err != nil {
		return nil, err
	}
	expr = prometheus.NarrowToPods(expr, s.AutoScaler.Spec.TargetRef.Name)
	w.rateRange = prometheus.RateRange(expr)
	p := r.period
	q := series.Query{Expr: expr, From: p.from, To: p.to, Step: p.step, PointsPerQuery: o.PointsPerQuery, Series: s.series([]string{w.name})}
	return r.server.Range(ctx, q, o.Warn), nil
}

// hasLoadInPods reports whether a metric is the CPU of whole pods in cores, and ReadPods has found that.
func (s *Subject) hasLoadInPods(metric int) bool {
	profile := s.Profiles[metric]
	isCores := UsageOf(&s.AutoScaler.Spec.Metrics[metric], profile) == Usage{Resource: v1alpha1.ResourceCPU}
	return isCores && (profile == nil || s.isChartProfile(profile)) && s.Pods != nil && len(s.Pods.cores) > 0
}

func asRows(points []Point) series.Rows {
	return func(yield func(series.Row, error) bool) {
		for _, p := range points {
			if !yield(series.Row{At: p.At.UnixMicro(), Cells: []series.Cell{{Value: p.Value}}}, nil) {
				return
			}
		}
	}
}
