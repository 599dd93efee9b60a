package simulate

import "time"

// MetricsInterval is how often metrics-server scrapes by default, and so the usual Capacity.Delay of CPU.
const MetricsInterval = 15 * time.Second

// view is what the autoscaler of one workload can see of the load:
//
//	seen(t) = min(load(t - Delay), ready(t - 1.5 * Delay) * Ceiling)
//
// Saturated pods hide how much is missing, so the autoscaler needs several rounds to catch up with a jump. A new pod
// counts once a whole sample has been taken since it became ready, and that begins half an interval later on average.
type view struct {
	capacities []Capacity
	// recent[i] has the states of metric i that a decision can still depend on, and the one before them.
	recent [][]state
	// latest is what the newest decision saw, and previous what the one before it saw.
	latest, previous []Load
}

// state is a load with the pods that were ready for it. It lasts until the next state.
type state struct {
	from  time.Time
	load  Load
	ready int32
}

func newView(capacities []Capacity) view {
	return view{capacities: capacities, recent: make([][]state, len(capacities))}
}

// record notes the state from now on.
func (v *view) record(now time.Time, load []Load, ready int32) {
	for i := range v.capacities {
		states := v.recent[i]
		isSame := len(states) > 0 && states[len(states)-1].load == load[i] && states[len(states)-1].ready == ready
		if v.capacities[i].Delay > 0 && !isSame {
			v.recent[i] = append(states, state{from: now, load: load[i], ready: ready})
		}
	}
}

// see returns the load for a decision. The decision after the next overwrites it.
func (v *view) see(now time.Time, load []Load, ready int32) []Load {
	v.previous, v.latest = v.latest, v.previous
	v.latest = append(v.latest[:0], load...)
	for i := range v.capacities {
		c, measured := &v.capacities[i], ready
		if len(v.recent[i]) > 0 {
			v.forgetBefore(i, now, c.Delay+c.Delay/2)
			states := v.recent[i]
			// A pod that has gone since then takes its sample with it.
			v.latest[i], measured = states[stateAt(states, now, c.Delay)].load, min(ready, states[0].ready)
		}
		// With no pod at all the metric is missing rather than 0, which the autoscaler finds out by itself.
		if most := c.Ceiling * float64(max(1, measured)); c.Ceiling > 0 && isLoad(v.latest[i].Value) {
			v.latest[i].Value = min(v.latest[i].Value, most)
		}
	}
	return v.latest
}

// forgetBefore drops the states of a metric that had ended some time ago.
func (v *view) forgetBefore(metric int, now time.Time, ago time.Duration) {
	states := v.recent[metric]
	if over := stateAt(states, now, ago); over > 0 {
		v.recent[metric] = states[:copy(states, states[over:])] // in place, to reuse the slice
	}
}

// stateAt returns the index of the state some time ago, or else of the first one.
func stateAt(states []state, now time.Time, ago time.Duration) (i int) {
	for i+1 < len(states) && now.Sub(states[i+1].from) >= ago {
		i++
	}
	return i
}
