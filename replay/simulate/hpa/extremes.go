package hpa

import "time"

// extremes are the proposals that are, or may yet become, the most extreme of a window, the oldest first.
// The controller scans all proposals of the window instead, which gives the same result but would make the
// replay of a long window slow.
type extremes []recommendation

type recommendation struct {
	replicas int32
	at       time.Time
}

// expire drops the proposals that were made at or before a time.
func (e *extremes) expire(cutoff time.Time) {
	old := 0
	for old < len(*e) && !(*e)[old].at.After(cutoff) {
		old++
	}
	if old > 0 {
		*e = (*e)[:copy(*e, (*e)[old:])]
	}
}

// add records a proposal, and returns the most extreme one. choose returns the more extreme of two counts.
func (e *extremes) add(now time.Time, proposed int32, choose func(a, b int32) int32) int32 {
	kept := *e
	for len(kept) > 0 && choose(kept[len(kept)-1].replicas, proposed) == proposed {
		kept = kept[:len(kept)-1]
	}
	kept = append(kept, recommendation{proposed, now})
	*e = kept
	return kept[0].replicas
}
