package tune

import (
	"math"
	"slices"
	"sort"
	"time"

	"example.com/platform/autoscale-operator/replay/simulate"
)

// span is a time in which neither the load nor the pods change. It lies within one step of the history.
type span struct {
	// from is the time since the start of the history.
	from, length time.Duration
	// needed is the number of pods that can just handle the load.
	needed          float64
	replicas, ready int32
	// cost is the replicas that are paid for, and row the step of the history.
	cost float64
	row  int32
	// isAtMinimum is set if the count is the minimum of the settings.
	isAtMinimum bool
}

// spans are in the order of time. They leave out the time in which the load is not known.
type spans []span

// timeline records a replay.
type timeline struct {
	spans spans
	// surcharge multiplies the cost of any count above the minimum.
	minimum   int32
	surcharge float64

	step, now time.Duration
	// stepEnd is the end of the history's step that the last span is in.
	stepEnd time.Duration
}

func newTimeline(step time.Duration, rows int) *timeline {
	return &timeline{step: step, spans: make(spans, 0, rows+rows/4)}
}

// Moment implements simulate.Recorder.
func (t *timeline) Moment(m *simulate.Moment) {
	from := t.now
	t.now += m.For
	if !m.Known {
		return
	}
	if from < t.stepEnd {
		if last := &t.spans[len(t.spans)-1]; last.replicas == m.Replicas[0] && last.ready == m.Ready[0] {
			last.length += m.For
			return
		}
	}
	t.stepEnd = from.Truncate(t.step) + t.step
	s := span{
		from: from, length: m.For, row: int32(from / t.step), //nolint:gosec // a history has far fewer rows
		needed: m.Needed, replicas: m.Replicas[0], ready: m.Ready[0], cost: float64(m.Replicas[0]), isAtMinimum: m.Replicas[0] <= t.minimum,
	}
	if !s.isAtMinimum {
		s.cost *= t.surcharge
	}
	t.spans = append(t.spans, s)
}

// Step implements simulate.Recorder.
func (*timeline) Step(*simulate.Step) error { return nil }

// counts returns the mean counts of each step.
func (t *timeline) counts(rows int) Counts {
	c := Counts{Replicas: slices.Repeat([]float64{math.NaN()}, rows), Serving: slices.Repeat([]float64{math.NaN()}, rows)}
	for _, s := range t.spans {
		if math.IsNaN(c.Replicas[s.row]) {
			c.Replicas[s.row], c.Serving[s.row] = 0, 0
		}
		share := float64(s.length) / float64(t.step)
		c.Replicas[s.row] += share * float64(s.replicas)
		c.Serving[s.row] += share * float64(s.ready)
	}
	return c
}

// split divides the timeline at the start of a step.
func (t *timeline) split(at time.Duration) (before, after spans) {
	i := sort.Search(len(t.spans), func(i int) bool { return t.spans[i].from >= at })
	return t.spans[:i], t.spans[i:]
}

// between returns the spans that start in a period.
func (t *timeline) between(from, to time.Duration) spans {
	before, _ := t.split(from)
	until, _ := t.split(to)
	return until[len(before):]
}

// isShort reports whether pods cannot handle a load, apart from the rounding noise of a division.
func isShort(needed float64, pods int32) bool { return needed*(1-1e-9) > float64(pods) }

// figures sums up the spans as if there had never been fewer pods than floor. That is a close estimate of a replay
// with such a minimum, at a fraction of its cost.
func (all spans) figures(floor int32) Figures {
	var f Figures
	var replicaTime, missingTime float64
	for i := range all {
		s := &all[i]
		replicas, ready := max(s.replicas, floor), max(s.ready, floor)
		f.Duration += s.length
		replicaTime += max(s.cost, float64(floor)) * float64(s.length)
		f.Peak = max(f.Peak, s.needed/float64(max(1, ready)))
		if s.isAtMinimum {
			f.AtMinimum += s.length
		}
		if isShort(s.needed, ready) {
			f.Shortage += s.length
			missingTime += (s.needed - float64(ready)) * float64(s.length)
		}
		if i > 0 && replicas != max(all[i-1].replicas, floor) {
			f.Changes++
		}
	}
	f.ReplicaHours, f.MissingReplicaHours = replicaTime/float64(time.Hour), missingTime/float64(time.Hour)
	return f
}
