package tune

import (
	"sort"
	"time"

	"example.com/platform/autoscale-operator/scaling/simulate"
)

// span is a time in which neither the load nor the pods change. It lies within one step of the history.
type span struct {
	// from is the time since the start of the history.
	from, length time.Duration
	// needed is the number of pods that can just handle the load.
	needed          float64
	replicas, ready int32
}

// spans are in the order of time. They leave out the time in which the load is not known.
type spans []span

// timeline records a replay.
type timeline struct {
	spans spans
	// atMaxReplicas is the time for which the demand was above maxReplicas.
	atMaxReplicas time.Duration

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
	t.spans = append(t.spans, span{from: from, length: m.For, needed: m.Needed, replicas: m.Replicas[0], ready: m.Ready[0]})
}

// Step implements simulate.Recorder.
func (t *timeline) Step(s *simulate.Step) error {
	if s.Recommended > s.Max && s.Replicas >= s.Max {
		t.atMaxReplicas += s.For
	}
	return nil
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
		replicaTime += float64(replicas) * float64(s.length)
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

// withoutHeadroom is the time in which a load that is higher by the headroom would have caused a shortage.
func (all spans) withoutHeadroom(floor int32) time.Duration {
	var sum time.Duration
	for i := range all {
		if s := &all[i]; isShort(s.needed*(1+headroom), max(s.ready, floor)) {
			sum += s.length
		}
	}
	return sum
}
