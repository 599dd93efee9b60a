package tune

import (
	"context"
	"slices"
)

// LowerMinimum returns settings with the lowest minimum, from lowest up, at which the whole history has no more
// shortage than today and keeps its reserve. It returns nil if no lower minimum does and saves something, or if the
// replay does not match what ran. Fewer pods are busier than they have been, so the result is a bet for the user to make.
func (t *Tuner) LowerMinimum(ctx context.Context, from Settings, lowest int32) (*Outcome, error) {
	if !t.Compare().Matches() {
		return nil, nil
	}
	betting := t.caution
	betting.neededAtSeen = nil
	// The reserve must fit into the request, even under a target that is above it.
	betting.needed = raiseNeeds(slices.Clone(betting.needed), betting.neededAtRequest, 1)
	b := newBudget(t.today.spans, &betting, nil)
	var best *Outcome
	for tooLow, enough := lowest-1, min(from.MinReplicas, t.space.today.MinReplicas); enough-tooLow > 1; {
		s := from
		s.MinReplicas = tooLow + (enough-tooLow)/2
		replay, err := t.replay(ctx, t.todayKind(), s)
		if err != nil {
			return nil, err
		}
		if b.fits(replay.spans, 0) {
			enough, best = s.MinReplicas, new(t.outcome(s, replay))
		} else {
			tooLow = s.MinReplicas
		}
	}
	if best == nil || best.Week.Saving(t.outcome(t.space.today, t.today).Week) < minSaving {
		return nil, nil
	}
	return best, nil
}
