package history

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/spec"
)

// arrivalsSuffix marks the column with a backlog's arrival rate.
const arrivalsSuffix = ":arrivals"

// Load is the recording of all metrics of an AutoScaler. The caller must close it.
type Load struct {
	// FractionRead estimates the fraction read so far.
	FractionRead func(at time.Time) float64

	cursors []*series.Cursor
	// columns are in the order of the metrics.
	columns []column
	stop    []func() error
	// at is the current time in Unix microseconds. rows and valid are reused buffers.
	at    int64
	rows  [][]series.Cell
	valid []bool
}

// column locates the values or the arrival rate of a metric.
type column struct {
	name     string
	metric   int
	arrivals bool
	// cursor is -1 until the column is found.
	cursor, cell int
	// rateRange is the range of the rate in its query, or 0.
	rateRange time.Duration
}

func (s *Subject) columns() []column {
	var all []column
	for i := range s.AutoScaler.Spec.Metrics {
		name := s.AutoScaler.Spec.Metrics[i].Name
		all = append(all, column{name: name, metric: i, cursor: -1})
		if p := s.Profiles[i]; p != nil && p.Spec.Semantics == v1alpha1.SemanticsBacklog {
			all = append(all, column{name: name + arrivalsSuffix, metric: i, arrivals: true, cursor: -1})
		}
	}
	return all
}

// series returns the labels that select the target's series of a PerTarget profile, or nil.
func (s *Subject) series(names []string) series.Labels {
	for i, p := range s.Profiles {
		m := &s.AutoScaler.Spec.Metrics[i]
		if p == nil || p.Spec.Series != v1alpha1.SeriesPerTarget || !slices.Contains(names, m.Name) && !slices.Contains(names, m.Name+arrivalsSuffix) {
			continue
		}
		query, err := spec.MetricQuery(s.AutoScaler, i, p)
		if err != nil {
			continue // profiles are already validated
		}
		if s.LacksNamespace {
			return series.Labels{query.Series.Target: query.Target}
		}
		return series.Labels{query.Series.Namespace: query.Namespace, query.Series.Target: query.Target}
	}
	return nil
}

func (l *Load) add(c *series.Cursor) {
	l.cursors = append(l.cursors, c)
	l.stop = append(l.stop, func() error { c.Close(); return nil })
}

// Start returns the time of the first value.
func (l *Load) Start() time.Time {
	return time.UnixMicro(least(l.cursors, (*series.Cursor).Start)).UTC()
}

// Step returns the smallest step of all recordings.
func (l *Load) Step() time.Duration { return least(l.cursors, (*series.Cursor).Step) }

// Interval returns the usual time between two values of the finest recording.
func (l *Load) Interval() time.Duration { return least(l.cursors, (*series.Cursor).Interval) }

// RateRange returns the time over which a metric's query takes a rate. It is 0 for a gauge and for a file.
func (l *Load) RateRange(metric int) time.Duration {
	return l.columns[slices.IndexFunc(l.columns, func(w column) bool { return w.metric == metric })].rateRange
}

func least[T cmp.Ordered](cursors []*series.Cursor, value func(*series.Cursor) T) T {
	return value(slices.MinFunc(cursors, func(a, b *series.Cursor) int { return cmp.Compare(value(a), value(b)) }))
}

// Next implements simulate.Source.
func (l *Load) Next() (at time.Time, ok bool) {
	var soonest int64
	for _, c := range l.cursors {
		if next, more := c.Next(l.at); more && (!ok || next < soonest) {
			soonest, ok = next, true
		}
	}
	return time.UnixMicro(soonest).UTC(), ok
}

// At implements simulate.Source.
func (l *Load) At(at time.Time, to []simulate.Load) (over bool, err error) {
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

// Close closes the files and the responses.
func (l *Load) Close() error {
	var errs []error
	for _, stop := range slices.Backward(l.stop) {
		errs = append(errs, stop())
	}
	return errors.Join(errs...)
}
