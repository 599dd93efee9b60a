package scaling

import "time"

// fallBack raises the count to the floor once nothing has been known of the load
// for long enough, at once and without steps:
//
//	replicas = max(current, min(FloorReplicas, MaxReplicas))   when every metric has been
//	                                                           invalid for After
//
// It never lowers. Without a floor, or with a metric that says anything at all, it
// does nothing.
func (d *Decision) fallBack(p *Policy, o *Observation, m *Memory) {
	switch {
	case d.Usable():
		m.InvalidSince = time.Time{}
		return
	case m.InvalidSince.IsZero():
		m.InvalidSince = o.Now
	}
	floor := min(p.Fallback.FloorReplicas, p.MaxReplicas)
	if floor <= o.Current || floor < d.Replicas {
		return
	}
	if due := m.InvalidSince.Add(p.Fallback.After); o.Now.Before(due) {
		d.Recheck = earliest(d.Recheck, due)
		return
	}
	d.Desired, d.Replicas, d.Rule = floor, floor, RuleFallbackFloor
}
