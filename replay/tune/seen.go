package tune

import (
	"slices"
	"time"
)

// seen returns the highest level that the pods held for five minutes. A day that the replay does not match had other
// settings or requests, so it says nothing about today's pods.
func (t *Tuner) seen(load []float64) float64 {
	u := usage{load: slices.Clone(load), pods: t.ran.Serving, step: t.history.step}
	for from := 0; from < len(load); from += u.rowsOf(day) {
		if to := min(from+u.rowsOf(day), len(load)); !t.means(from, to).Matches() {
			clear(u.load[from:to])
		}
	}
	return u.highestHeld()
}

// believeSeen keeps a replay from counting a shortage at a level that the recorded pods have held. It raises no
// target, and reports whether it changed anything.
func (t *Tuner) believeSeen(recorded [][]float64) (hasChanged bool) {
	for i, load := range recorded {
		r, capacity := &t.space.targets[i], &t.space.capacities[i]
		if load == nil || r.Basis != BasisRequest && r.Basis != BasisTarget {
			continue
		}
		seen := t.seen(load)
		if r.ceiling > 0 {
			seen = min(seen, r.ceiling/max(1, t.workload.Unevenness.Typical))
		}
		if seen > capacity.PerReplica {
			capacity.PerReplica, hasChanged = seen, true
		}
	}
	return hasChanged
}

// addUnseen adds the needs of a CPU metric whose pods may saturate at the highest level seen. A bound on the target
// is not enough, because a shorter window or a rollout also makes pods busier.
func (t *Tuner) addUnseen(load []float64, seen float64) {
	t.caution.neededAtSeen = raiseNeeds(t.caution.neededAtSeen, t.sharpened(load), seen)
}

// bet is how much a replay relies on capacity that the pods have not shown.
type bet struct {
	// beyondSeen is the time in which a slightly higher load would take the pods beyond the highest level seen.
	beyondSeen time.Duration
	// missing is the replica-hours that would be missing at that level while the reserve is gone.
	missing float64
}

// betOf sums up the spans as if there had never been fewer pods than floor.
func (c *caution) betOf(all spans, floor int32) (b bet) {
	if c.neededAtSeen == nil {
		return b
	}
	for i := range all {
		s := &all[i]
		ready, needed := max(s.ready, floor), c.neededAtSeen[s.row]
		if isShort(needed*(1+headroom), ready) {
			b.beyondSeen += s.length
		}
		b.missing += max(0, needed-(1-c.reserve)*float64(ready)) * s.length.Hours()
	}
	return b
}
