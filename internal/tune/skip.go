package tune

import (
	"time"

	"example.com/platform/autoscale-operator/scaling/simulate"
)

// skipping evaluates a policy only once a minute while its count is at rest. Loads, forecasts and windows change
// by the minute, so the evaluations in between would almost always repeat the first. That makes a replay about
// three times as fast. The search uses it to rank candidates; the figures that are reported come from a full replay.
type skipping struct {
	simulate.Autoscaler
	// elapsed is the time of the next decision since the start, and wait the time until then.
	elapsed, wait time.Duration
}

// skipRepeats returns the autoscaler itself if its decisions or the loads do not fall on the minute.
func skipRepeats(a simulate.Autoscaler, step time.Duration) simulate.Autoscaler {
	if step%time.Minute != 0 || time.Minute%a.Interval() != 0 {
		return a
	}
	return &skipping{Autoscaler: a}
}

// Decide implements simulate.Autoscaler.
func (s *skipping) Decide(at time.Time, current, ready int32, load []simulate.Load) (simulate.Decision, error) {
	d, err := s.Autoscaler.Decide(at, current, ready, load)
	s.wait = s.Autoscaler.Interval()
	if d.Replicas == d.Desired {
		s.wait = time.Minute - s.elapsed%time.Minute
	}
	s.elapsed += s.wait
	return d, err
}

// Interval is the time from the last decision to the next.
func (s *skipping) Interval() time.Duration { return s.wait }
