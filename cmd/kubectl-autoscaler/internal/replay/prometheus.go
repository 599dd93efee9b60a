package replay

import (
	"context"
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/trace"
	"example.com/platform/autoscale-operator/scaling/prometheus"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// queryPrometheus runs the profiles' queries as range queries, rendered as the operator renders them.
func (o *options) queryPrometheus(ctx context.Context, l *load, s *input, from, to time.Time) error {
	if to.IsZero() {
		to = o.now().Truncate(time.Second)
	}
	step := o.step
	if step == 0 {
		step = spec.PollInterval(s.autoscaler)
	}
	if !from.Before(to) {
		return fmt.Errorf("--from %s is not in the past", o.from)
	}
	server, err := o.connection.server(o.prometheus)
	if err != nil {
		return err
	}
	for i := range l.columns {
		w := &l.columns[i]
		expr, err := s.query(w)
		if err != nil {
			return err
		}
		expr = prometheus.NarrowToPods(expr, s.autoscaler.Spec.TargetRef.Name)
		q := trace.Query{Expr: expr, From: from, To: to, Step: step, Series: s.series([]string{w.name})}
		cursor, err := trace.NewCursor(server.Range(ctx, q, o.warn), step)
		if err != nil {
			return fmt.Errorf("metric %s: %w", w.name, err)
		}
		w.cursor, w.cell = len(l.cursors), 0
		l.add(cursor)
	}
	l.fractionRead = func(at time.Time) float64 { return at.Sub(from).Seconds() / to.Sub(from).Seconds() }
	return nil
}
