package report

import (
	"slices"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/plot"
	"example.com/platform/autoscale-operator/replay/simulate"
)

// maxColumns is how many columns a chart has at most: about one for each of its pixels.
const maxColumns = 1200

// column aggregates one time interval.
type column struct {
	// loads has one range for each metric.
	loads []plot.Range
	// needed is the number of replicas that the load requires.
	needed plot.Range
	// unknown is true if the load was unknown at any time in the interval.
	unknown     bool
	autoscalers []counts
}

// counts are the replica counts of one autoscaler in a column.
type counts struct {
	recommended, requested, ready, missing, minimum, maximum plot.Range
	// schedules is a bit set of the active schedules, indexed like columns.scheduleNames.
	schedules uint64
}

func newColumn(opts *Options) column {
	return column{loads: make([]plot.Range, len(opts.Metrics)), autoscalers: make([]counts, len(opts.Autoscalers))}
}

func (c *column) merge(next *column) {
	for i := range c.loads {
		c.loads[i].Merge(next.loads[i])
	}
	c.needed.Merge(next.needed)
	c.unknown = c.unknown || next.unknown
	for i := range c.autoscalers {
		c.autoscalers[i].merge(&next.autoscalers[i])
	}
}

func (c *counts) merge(next *counts) {
	c.recommended.Merge(next.recommended)
	c.requested.Merge(next.requested)
	c.ready.Merge(next.ready)
	c.missing.Merge(next.missing)
	c.minimum.Merge(next.minimum)
	c.maximum.Merge(next.maximum)
	c.schedules |= next.schedules
}

// columns downsamples a recording of any length by merging neighbors when it is full.
type columns struct {
	opts  *Options
	start time.Time
	width time.Duration
	all   []column
	// end is the end of the latest step.
	end           time.Time
	scheduleNames []string
}

func newColumns(s *Options) *columns { return &columns{opts: s, width: s.Interval} }

func (c *columns) addStep(s *simulate.Step) {
	c.eachColumn(s.At, s.For, func(column *column) { c.fillStep(column, s) })
}

func (c *columns) addMoment(m *simulate.Moment) {
	c.eachColumn(m.At, m.For, func(column *column) { c.fillMoment(column, m) })
}

// eachColumn calls fill for each column that overlaps the interval.
func (c *columns) eachColumn(at time.Time, duration time.Duration, fill func(*column)) {
	if c.start.IsZero() {
		c.start = at
	}
	end := at.Add(duration)
	if end.After(c.end) {
		c.end = end
	}
	for c.index(end.Add(-1)) >= maxColumns {
		c.halve()
	}
	for i := c.index(at); i <= c.index(end.Add(-1)); i++ {
		for len(c.all) <= i {
			c.all = append(c.all, newColumn(c.opts))
		}
		fill(&c.all[i])
	}
}

func (c *columns) index(t time.Time) int { return int(max(0, t.Sub(c.start)) / c.width) }

func (c *columns) halve() {
	for i := range c.all {
		if i%2 == 1 {
			c.all[i/2].merge(&c.all[i])
		} else {
			c.all[i/2] = c.all[i]
		}
	}
	c.all = c.all[:(len(c.all)+1)/2]
	c.width *= 2
}

func (c *columns) fillStep(column *column, s *simulate.Step) {
	counts := &column.autoscalers[s.Of]
	if !s.NoUsableMetric {
		counts.recommended.Add(float64(s.Recommended))
	}
	counts.requested.Add(float64(s.Replicas))
	counts.minimum.Add(float64(s.Min))
	counts.maximum.Add(float64(s.Max))
	for _, name := range s.Schedules {
		counts.schedules |= c.bit(name)
	}
}

func (c *columns) fillMoment(column *column, m *simulate.Moment) {
	for i, ready := range m.Ready {
		column.autoscalers[i].ready.Add(float64(ready))
		column.autoscalers[i].missing.Add(float64(m.Short(i)))
	}
	for i := range m.Load {
		if load, known := c.opts.Metrics[i].Load(&m.Load[i]); known {
			column.loads[i].Add(load)
		}
	}
	if m.Known {
		column.needed.Add(float64(m.Whole()))
	}
	column.unknown = column.unknown || !m.Known
}

func (c *columns) bit(name string) uint64 {
	if i := slices.Index(c.scheduleNames, name); i >= 0 {
		return 1 << i
	}
	if len(c.scheduleNames) == 64 {
		return 0
	}
	c.scheduleNames = append(c.scheduleNames, name)
	return 1 << (len(c.scheduleNames) - 1)
}

// pick returns one value from each column.
func pick[T any](c *columns, value func(*column) T) []T {
	values := make([]T, len(c.all))
	for i := range c.all {
		values[i] = value(&c.all[i])
	}
	return values
}

// pickCounts returns one value of an autoscaler from each column.
func pickCounts[T any](c *columns, autoscaler int, value func(*counts) T) []T {
	return pick(c, func(at *column) T { return value(&at.autoscalers[autoscaler]) })
}
