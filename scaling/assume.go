package scaling

import "time"

// assumedNeed is the need of an average without pods above its target, for a workload whose ready pods
// cannot be counted:
//
//	ready  = the lowest count of the last AssumedStartup, at least 1
//	needed = the highest max(replicas, ratio * ready) of the last AssumedStartup
//
// If the added pods are ready sooner, the value falls while ready does not rise. The earlier need then
// lets a scale-up that the steps have cut go on to its end.
func (m *Metric) assumedNeed(s Sample, o *Observation, memory *Memory, w *Window) float64 {
	lowest := memory.lowestCount(o.Current, o.Now, o.AssumedStartup)
	s.Ready = max(1, lowest)
	needed := m.needed(&s)
	w.Assumed = w.Assumed.add(o.Now, o.AssumedStartup, rawDemand(needed), higher)
	if highest := w.Assumed.Demands[0].Replicas; lowest < o.Current && highest > rawDemand(needed) {
		return float64(highest)
	}
	return needed
}

func (m *Memory) noteCount(o *Observation) {
	if o.AssumedStartup > 0 {
		m.Counts = m.Counts.add(o.Now, o.AssumedStartup, o.Current, lower)
	}
}

// lowestCount returns the lowest replica count of a period that ends now. The recorded writes also tell of
// the time before a restart.
func (m *Memory) lowestCount(current int32, now time.Time, period time.Duration) int32 {
	lowest, count := min(current, m.Counts.Demands[0].Replicas), current
	for i := len(m.Scales) - 1; i >= 0 && now.Sub(m.Scales[i].At) < period; i-- {
		count -= m.Scales[i].Change
		lowest = min(lowest, count)
	}
	return lowest
}
