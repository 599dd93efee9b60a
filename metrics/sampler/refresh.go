package sampler

import "time"

const (
	// searchEvery is how soon a restarted server is followed again.
	searchEvery = 5 * time.Minute
	// searchFor is a little longer than metrics-server's default period.
	searchFor = 65 * time.Second
	// probeInterval is the time between the first requests of a search. Timestamps have whole seconds, so
	// a shorter one would find refreshes in a server that stamps each response anew.
	probeInterval = time.Second
	// steadyProbeInterval applies once a response has stayed the same. A request also waits for the next tick, so
	// that makes two per second. All polls are up to one such gap late until the next search.
	steadyProbeInterval = tick
	// refreshMargin allows for a refresh that takes longer than the one that was found.
	refreshMargin = 500 * time.Millisecond
	// maxChanges is the number of new values in a row that show that a server has no common refresh.
	maxChanges = 2
)

// refresh finds the moment at which a server renews all its values at once, as metrics-server does
// on a fixed period. Polls that follow that moment get each value half an interval sooner on average.
//
// The times in a response do not tell it, because they are those of the nodes' measurements. So one
// request, the scout, is repeated until its response has stayed the same and then changes.
// A wrong result costs nothing, since it is as good as the random phase that it replaces.
type refresh struct {
	// phase is shortly after a refresh, or zero if none has been found.
	phase time.Time

	// The other fields are those of the latest search. It has ended if scout is nil.
	scout   *job
	began   time.Time
	changes int
	steady  bool
}

// observe takes note of a response, and reports whether its request is the scout of a search that goes on.
func (r *refresh) observe(j *job, outcome Outcome, isNewer bool) (probes bool) {
	now, mayProbe := outcome.Arrived, j.class == quick && !outcome.Measured.IsZero()
	switch {
	case mayProbe && now.Sub(r.began) >= searchEvery:
		*r = refresh{phase: r.phase, scout: j, began: now}
	case r.scout != j:
	case !mayProbe || now.Sub(r.began) >= searchFor:
		r.scout = nil
	case !isNewer:
		r.steady = true
	case r.steady:
		r.phase, r.scout = now.Add(refreshMargin), nil
	default:
		r.changes++
		if r.changes == maxChanges {
			r.scout = nil
		}
	}
	return r.scout == j
}

// untilNextProbe returns how long the scout waits after a response.
func (r *refresh) untilNextProbe() time.Duration {
	if r.steady {
		return steadyProbeInterval
	}
	return probeInterval
}
