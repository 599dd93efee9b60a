package tune

import (
	"context"
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/replay/simulate"
)

const (
	day  = 24 * time.Hour
	week = 7 * day
	// MinHistory is the shortest time for which the load must be known.
	MinHistory = week
	// minLater is the shortest time that settings are tested on.
	minLater = 2 * day
)

// Record reads a source at a fixed step until it is over. loads[i] is the load of metric i.
func Record(ctx context.Context, source simulate.Source, metrics int, start time.Time, step time.Duration) (loads [][]simulate.Load, err error) {
	loads = make([][]simulate.Load, metrics)
	row := make([]simulate.Load, metrics)
	for at := start; ctx.Err() == nil; at = at.Add(step) {
		over, err := source.At(at, row)
		if err != nil {
			return nil, err
		}
		if over {
			return loads, nil
		}
		for i := range loads {
			loads[i] = append(loads[i], row[i])
		}
	}
	return nil, ctx.Err()
}

// history is the recorded load, divided into earlier and later days.
type history struct {
	start time.Time
	step  time.Duration
	// loads[i] is the load of metric i.
	loads [][]simulate.Load
	// known is the time for which the load of all metrics is known.
	known time.Duration
	// split is the time from the start until the later days begin.
	split time.Duration
	// firstRow is the index in the workload's loads at which the history starts.
	firstRow int
}

// newHistory leaves out the time before the first and after the last value, which is usually beyond the
// retention of Prometheus or the life of the workload.
//
// The earlier days get a whole week if they can, so that they include a weekend. The later days get the rest,
// from two days to a week. Only time with a known load counts, so a gap does not take the place of either.
func newHistory(w *Workload, capacities []simulate.Capacity) history {
	isEmpty := func(row int) bool {
		return !slices.ContainsFunc(w.Metrics, func(m Metric) bool { return !m.Load[row].Absent })
	}
	from, to := 0, len(w.Metrics[0].Load)
	for from < to && isEmpty(from) {
		from++
	}
	for from < to && isEmpty(to-1) {
		to--
	}
	h := history{start: w.Start.Add(time.Duration(from) * w.Step), step: w.Step, firstRow: from}
	for i := range w.Metrics {
		h.loads = append(h.loads, w.Metrics[i].Load[from:to])
	}

	var knownRows []int
	for row := range to - from {
		if h.isKnown(row, capacities) {
			knownRows = append(knownRows, row)
		}
	}
	h.known = time.Duration(len(knownRows)) * h.step
	if later := min(max(h.known-week, minLater), week); later < h.known {
		h.split = time.Duration(knownRows[(h.known-later)/h.step]) * h.step
	}
	return h
}

func (h *history) isKnown(row int, capacities []simulate.Capacity) bool {
	for i := range capacities {
		if _, known := capacities[i].Load(&h.loads[i][row]); !known {
			return false
		}
	}
	return true
}

// peaks returns the highest known load of each metric.
func (h *history) peaks(capacities []simulate.Capacity) []float64 {
	peaks := make([]float64, len(h.loads))
	for i, loads := range h.loads {
		for row := range loads {
			if load, known := capacities[i].Load(&loads[row]); known {
				peaks[i] = max(peaks[i], load)
			}
		}
	}
	return peaks
}

func (h *history) rows() int { return len(h.loads[0]) }

func (h *history) length() time.Duration { return time.Duration(h.rows()) * h.step }

// within cuts a series with a value for each of the workload's loads down to the rows of the history.
func (h *history) within(series []float64) []float64 { return series[h.firstRow : h.firstRow+h.rows()] }

// values returns the load of a metric, with NaN where it is not known.
func (h *history) values(metric int, c *simulate.Capacity) []float64 {
	values := make([]float64, h.rows())
	for row := range values {
		load, known := c.Load(&h.loads[metric][row])
		if !known {
			load = math.NaN()
		}
		values[row] = load
	}
	return values
}

func (h *history) periods() (earlier, later Period) {
	split := h.start.Add(h.split)
	return Period{h.start, split}, Period{split, h.start.Add(h.length())}
}

// source feeds the first rows of a history into a simulation.
type source struct {
	*history
	rows int
	// row is the current one, which lasts until next.
	row  int
	next time.Time
}

func (h *history) source(length time.Duration) *source {
	return &source{history: h, rows: int(length / h.step), next: h.start.Add(h.step)}
}

// At implements simulate.Source.
func (s *source) At(at time.Time, load []simulate.Load) (over bool, err error) {
	for !at.Before(s.next) {
		s.row, s.next = s.row+1, s.next.Add(s.step)
	}
	if s.row >= s.rows {
		return true, nil
	}
	for i := range load {
		load[i] = s.loads[i][s.row]
	}
	return false, nil
}

// Next implements simulate.Source.
func (s *source) Next() (at time.Time, ok bool) { return s.next, true }
