package replay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/trace"
	"example.com/platform/autoscale-operator/scaling/simulate"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// arrivalsSuffix marks the column with a backlog's arrival rate.
const arrivalsSuffix = ":arrivals"

// load is the recording of all metrics.
type load struct {
	cursors []*trace.Cursor
	// columns are in the order of the metrics.
	columns []column
	// fractionRead estimates the fraction read so far.
	fractionRead func(at time.Time) float64
	stop         []func() error
	// at is the current time in Unix microseconds. rows and valid are reused buffers.
	at    int64
	rows  [][]trace.Cell
	valid []bool
}

// column locates the values or the arrival rate of a metric.
type column struct {
	name     string
	metric   int
	arrivals bool
	// cursor is -1 until the column is found.
	cursor, cell int
}

func (s *input) columns() []column {
	var all []column
	for i := range s.autoscaler.Spec.Metrics {
		name := s.autoscaler.Spec.Metrics[i].Name
		all = append(all, column{name: name, metric: i, cursor: -1})
		if s.isBacklog(i) {
			all = append(all, column{name: name + arrivalsSuffix, metric: i, arrivals: true, cursor: -1})
		}
	}
	return all
}

func (o *options) openLoad(ctx context.Context, s *input) (*load, error) {
	from, err := o.parseTime("--from", o.from)
	if err != nil {
		return nil, err
	}
	to, err := o.parseTime("--to", o.to)
	switch {
	case err != nil:
		return nil, err
	case !from.IsZero() && !to.IsZero() && !from.Before(to):
		return nil, fmt.Errorf("--from %s is not before --to %s", o.from, o.to)
	}
	l := &load{columns: s.columns()}
	switch {
	case len(l.columns) == 0:
		err = o.openPeriod(ctx, l, from, to)
	case o.prometheus != "":
		err = s.explainEmpty(l, o.queryPrometheus(ctx, l, s, from, to))
	case len(o.loads) > 0:
		err = o.openFiles(ctx, l, s, from, to)
	default:
		err = errOneSource
	}
	if err != nil {
		return nil, errors.Join(err, l.close())
	}
	l.rows, l.valid = make([][]trace.Cell, len(l.cursors)), make([]bool, len(l.cursors))
	return l, nil
}

// openPeriod supplies only the time, for an AutoScaler that has schedules and no metric.
func (o *options) openPeriod(ctx context.Context, l *load, from, to time.Time) error {
	if len(o.loads) > 0 {
		o.warn("the AutoScaler has no metric, so --load only sets the period")
		return o.openTimes(ctx, l, from, to)
	}
	if to.IsZero() {
		to = o.now().Truncate(time.Second)
	}
	if from.IsZero() || !from.Before(to) {
		return errors.New("the AutoScaler has no metric and needs no load; pass the period with --from and --to, as in --from 168h")
	}
	oneRow := func(yield func(trace.Row, error) bool) { yield(trace.Row{At: from.UnixMicro()}, nil) }
	cursor, err := trace.NewCursor(oneRow, to.Sub(from))
	if err != nil {
		return err
	}
	l.add(cursor)
	l.fractionRead = func(at time.Time) float64 { return at.Sub(from).Seconds() / to.Sub(from).Seconds() }
	return nil
}

// parseTime accepts RFC 3339, a duration before now, or Unix seconds.
func (o *options) parseTime(flag, text string) (time.Time, error) {
	if text == "" {
		return time.Time{}, nil
	}
	if at, err := time.Parse(time.RFC3339Nano, text); err == nil {
		return at, nil
	}
	if ago, err := time.ParseDuration(text); err == nil {
		return o.now().Add(-ago.Abs()).Truncate(time.Second), nil
	}
	if seconds, err := strconv.ParseInt(text, 10, 64); err == nil {
		return time.Unix(seconds, 0), nil
	}
	return time.Time{}, fmt.Errorf("%s %q: write a time as 2026-11-27T08:00:00Z, seconds since 1970, or how long ago, as 168h", flag, text)
}

func (o *options) warn(text string) { fmt.Fprintln(o.streams.Err, "warning:", cli.Escape(text)) }

// series returns the labels that select the target's series of a PerTarget profile, or nil.
func (s *input) series(names []string) trace.Labels {
	for i, p := range s.profiles {
		m := &s.autoscaler.Spec.Metrics[i]
		if p == nil || p.Spec.Series != v1alpha1.SeriesPerTarget || !slices.Contains(names, m.Name) && !slices.Contains(names, m.Name+arrivalsSuffix) {
			continue
		}
		query, err := spec.MetricQuery(s.autoscaler, i, p)
		if err != nil {
			continue // profiles are already validated
		}
		if s.lacksNamespace {
			return trace.Labels{query.Series.Target: query.Target}
		}
		return trace.Labels{query.Series.Namespace: query.Namespace, query.Series.Target: query.Target}
	}
	return nil
}

func (l *load) add(c *trace.Cursor) {
	l.cursors = append(l.cursors, c)
	l.stop = append(l.stop, func() error { c.Close(); return nil })
}

func (l *load) start() time.Time { return time.UnixMicro(trace.Earliest(l.cursors)).UTC() }

// step returns the smallest step of all recordings.
func (l *load) step() time.Duration {
	return slices.MinFunc(l.cursors, func(a, b *trace.Cursor) int { return cmp.Compare(a.Step(), b.Step()) }).Step()
}

// Next implements simulate.Source.
func (l *load) Next() (at time.Time, ok bool) {
	var soonest int64
	for _, c := range l.cursors {
		if next, more := c.Next(l.at); more && (!ok || next < soonest) {
			soonest, ok = next, true
		}
	}
	return time.UnixMicro(soonest).UTC(), ok
}

// At implements simulate.Source.
func (l *load) At(at time.Time, to []simulate.Load) (over bool, err error) {
	over, l.at = true, at.UnixMicro()
	for i, c := range l.cursors {
		var ended bool
		if l.rows[i], l.valid[i], ended, err = c.At(l.at); err != nil {
			return false, err
		}
		over = over && ended
	}
	clear(to)
	for _, w := range l.columns {
		metric := &to[w.metric]
		if !l.valid[w.cursor] || l.rows[w.cursor][w.cell].Absent {
			metric.Absent = true
			continue
		}
		if value := l.rows[w.cursor][w.cell].Value; w.arrivals {
			metric.Arrivals = value
		} else {
			metric.Value = value
		}
	}
	return over, nil
}

func (l *load) close() error {
	var errs []error
	for _, stop := range slices.Backward(l.stop) {
		errs = append(errs, stop())
	}
	return errors.Join(errs...)
}
