package scaling

import "slices"

// RuleRateIncomplete means: nothing is removed, because a rate may read too low until its range is full of samples.
const RuleRateIncomplete = "RateIncomplete"

// awaitCompleteRates holds the count while a sample is incomplete, whatever the windows and the cooldown allow:
//
//	replicas = max(replicas, min(current, MaxReplicas))
func (d *Decision) awaitCompleteRates(p *Policy, o *Observation, m *Memory) {
	if !slices.ContainsFunc(o.Samples, func(s Sample) bool { return s.Incomplete }) {
		return
	}
	kept := min(o.Current, p.MaxReplicas)
	d.Desired = max(d.Desired, kept)
	d.keep(kept, RuleRateIncomplete, m)
}
