package tune

import (
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/replay/stats"
)

// headroom is the growth of the load that a choice must handle as well as today's settings do. Without it,
// a workload that is never short would be tuned to the very edge of its highest peak.
const headroom = 0.05

// caution is the worst that the history gives reason to expect of the pods' CPU. It limits which settings are chosen,
// but is in none of the figures.
type caution struct {
	// needed has the pods that each step needs if they are as uneven as they get, have a single thread unless they
	// have shown more, and the load is as sudden and as high as the history allows.
	needed []float64
	// neededAtSeen has the pods that each step needs if they can handle only what they have shown. It is nil if their
	// capacity is tested.
	neededAtSeen []float64
	// neededAtRequest has the pods that each step needs if they get only their request. It is nil unless the replay
	// assumes more.
	neededAtRequest []float64
	// isHidden marks the steps in which saturated pods hid the load. They need the pods of today's settings, so that
	// more pods gain nothing and fewer lose.
	isHidden []bool
	// reserve is the share of the pods that may be missing, and missing the least number of them.
	reserve, missing float64
}

// newReserve keeps some headroom even without a reserve, so that a target stays within reach.
func (t *Tuner) newReserve() caution {
	c := caution{needed: make([]float64, t.history.rows()), isHidden: make([]bool, t.history.rows()), reserve: ceiling.DefaultReserve}
	if t.options.Reserve != nil {
		c.reserve = max(headroom, *t.options.Reserve)
		return c
	}
	c.missing = float64(t.workload.MaxUnavailable)
	if share := c.missing / stats.Mean(t.ran.Replicas); share > c.reserve {
		c.reserve = min(1, share)
	}
	return c
}

// addCaution adds the needs of a CPU metric.
func (t *Tuner) addCaution(r *targetRange, load []float64) {
	if r.request > 0 && r.Capacity > r.request {
		demand, _ := t.demand(load, r.ceiling)
		t.caution.neededAtRequest = raiseNeeds(t.caution.neededAtRequest, demand, r.request/max(1, t.workload.Unevenness.Typical))
	}
	understated := max(1, t.workload.Understated)
	// If more replicas ran than the replay explains, the autoscaler saw load that the history lacks.
	if m := t.Compare().Whole; m.Replayed > 0 {
		understated = max(understated, m.Recorded/m.Replayed)
	}
	perPod := r.presumedCapacity() / max(1, t.workload.Unevenness.High) / understated
	demand, isHidden := t.demand(t.sharpened(load), r.presumedCeiling())
	for row := range demand {
		if isHidden[row] {
			t.caution.isHidden[row], t.caution.needed[row] = true, math.Floor(t.replayed.Serving[row])/(1+headroom)
		} else if !math.IsNaN(demand[row]) && !t.caution.isHidden[row] {
			t.caution.needed[row] = max(t.caution.needed[row], demand[row]/perPod)
		}
	}
}

// onFullNodes returns a replay as it would be if the pods could use no more than their request.
func (c *caution) onFullNodes(all spans) spans {
	if c.neededAtRequest == nil {
		return all
	}
	all = slices.Clone(all)
	for i := range all {
		all[i].needed = max(all[i].needed, c.neededAtRequest[all[i].row])
	}
	return all
}

// raiseNeeds raises the pods that each step needs to those that a load needs. needs may be nil.
func raiseNeeds(needs, load []float64, perPod float64) []float64 {
	if needs == nil {
		needs = make([]float64, len(load))
	}
	for row := range load {
		if needed := load[row] / perPod; needed > needs[row] {
			needs[row] = needed
		}
	}
	return needs
}

// sharpened undoes what a rate over a few scrapes does to a sudden load. It records a jump as a ramp, which an
// autoscaler could follow, and a brief spike at about half of its height.
func (t *Tuner) sharpened(load []float64) []float64 {
	const blur, steep = 3 * time.Minute, 1.15
	if t.workload.Recorded == nil {
		return load
	}
	rows := int(max(1, blur/t.history.step))
	spiked := slices.Clone(load)
	for row := rows; row+rows < len(load); row++ {
		if around := max(load[row-rows], load[row+rows]); load[row] > steep*around {
			spiked[row] += load[row] - around
		}
	}
	sharp := slices.Clone(spiked)
	for row := 1; row+rows <= len(load); row++ {
		if ahead := slices.Max(spiked[row : row+rows]); ahead > steep*load[row-1] {
			sharp[row] = ahead
		}
	}
	return sharp
}

func (c *caution) hiddenIn(all spans) time.Duration {
	var sum time.Duration
	for i := range all {
		if c.isHidden[all[i].row] {
			sum += all[i].length
		}
	}
	return sum
}

// risk has the times in which a replay comes close to a shortage.
type risk struct {
	// withoutHeadroom is the time in which a slightly higher load would have caused one.
	withoutHeadroom time.Duration
	// atWorst is the same under the assumptions of caution.
	atWorst time.Duration
	// withoutReserve is the time in which a rollout or a lost node would have caused one under those assumptions.
	withoutReserve time.Duration
}

// riskOf sums up the spans as if there had never been fewer pods than floor.
func (c *caution) riskOf(all spans, floor int32) risk {
	var r risk
	for i := range all {
		s := &all[i]
		ready, needed := max(s.ready, floor), c.needed[s.row]
		if isShort(s.needed*(1+headroom), ready) {
			r.withoutHeadroom += s.length
		}
		if isShort(needed*(1+headroom), ready) {
			r.atWorst += s.length
		}
		if needed > 0 && !c.isHidden[s.row] && isShort(needed+max(c.missing, c.reserve*float64(ready)), ready) {
			r.withoutReserve += s.length
		}
	}
	return r
}
