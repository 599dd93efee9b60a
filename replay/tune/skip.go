package tune

import (
	"slices"
	"time"

	"example.com/platform/autoscale-operator/replay/simulate"
)

// skipping evaluates a policy only once a minute while its count is at rest. Loads, forecasts and windows change
// by the minute, so the evaluations in between would almost always repeat the first. That makes a replay about
// three times as fast. The search uses it to rank candidates; the figures that are reported come from a full replay.
type skipping struct {
	simulate.Autoscaler
	// elapsed is the time of the next decision since the start, and wait the time until then.
	elapsed, wait time.Duration
	// offset is the first decision of a minute that sees its load.
	offset time.Duration
	// ready is the number of ready pods at the last decision.
	ready int32
}

// skipRepeats returns the autoscaler itself if its decisions or the loads do not fall on the minute.
func skipRepeats(a simulate.Autoscaler, step time.Duration, capacities []simulate.Capacity) simulate.Autoscaler {
	if step%time.Minute != 0 || time.Minute%a.Interval() != 0 {
		return a
	}
	s := &skipping{Autoscaler: a}
	for i := range capacities {
		for s.offset < capacities[i].Delay {
			s.offset += a.Interval()
		}
	}
	return s
}

// Decide implements simulate.Autoscaler.
func (s *skipping) Decide(at time.Time, current, ready int32, load []simulate.Load) (simulate.Decision, error) {
	d, err := s.Autoscaler.Decide(at, current, ready, load)
	s.wait = s.Autoscaler.Interval()
	// New pods can reveal load that the ceiling of the others hid.
	if d.Replicas == d.Desired && d.Replicas <= ready && ready <= s.ready {
		s.wait = time.Minute - (s.elapsed+time.Minute-s.offset)%time.Minute
	}
	s.elapsed, s.ready = s.elapsed+s.wait, ready
	return d, err
}

// Interval is the time from the last decision to the next.
func (s *skipping) Interval() time.Duration { return s.wait }

// restingHPA leaves out the decisions of an HPA that has the count it wants, until it sees the next load. Unlike
// skipping it changes no result, because it makes up for the last of them, which is all that a window remembers.
type restingHPA struct {
	simulate.Autoscaler
	// The HPA sees a new load at delay after each multiple of step.
	step, delay   time.Duration
	elapsed, wait time.Duration
	// ready is the number of ready pods at the last decision, and steady the time for which it has not changed.
	ready  int32
	steady time.Duration
}

// skipRest returns the autoscaler itself unless it is an HPA that sees all loads change at one of its decisions.
func skipRest(a simulate.Autoscaler, step time.Duration, capacities []simulate.Capacity) simulate.Autoscaler {
	_, isHPA := a.(*simulate.Kubernetes)
	delay := capacities[0].Delay
	differs := slices.ContainsFunc(capacities, func(c simulate.Capacity) bool { return c.Delay != delay })
	if !isHPA || differs || step%a.Interval() != 0 || delay%a.Interval() != 0 {
		return a
	}
	return &restingHPA{Autoscaler: a, step: step, delay: delay}
}

// Decide implements simulate.Autoscaler.
func (h *restingHPA) Decide(at time.Time, current, ready int32, load []simulate.Load) (simulate.Decision, error) {
	d, err := h.Autoscaler.Decide(at, current, ready, load)
	if h.steady += h.wait; ready != h.ready {
		h.ready, h.steady = ready, 0
	}
	interval := h.Autoscaler.Interval()
	h.wait = interval
	hasWantedCount := d.Replicas == current && min(max(d.Recommended, d.Min), d.Max) == current
	// New pods can reveal load that the ceiling of the others hid, once their samples have arrived.
	if err == nil && hasWantedCount && ready == current && h.steady >= 2*h.delay {
		h.wait = h.step - (h.elapsed+h.step-h.delay)%h.step
		_, err = h.Autoscaler.Decide(at.Add(h.wait-interval), current, ready, load)
	}
	h.elapsed += h.wait
	return d, err
}

// Interval is the time from the last decision to the next.
func (h *restingHPA) Interval() time.Duration { return h.wait }
