package scaling

import (
	"cmp"
	"time"
)

// compensate raises the count of a failing rollout, within the steps, until the old revision meets the need:
//
//	serving = max(Ready, Old)                                          old pods that are starting will serve
//	goal    = min(ceil(need * Replicas / serving), 2 * need, MaxReplicas)
//
// There is a new goal only if the last one has added Ready pods. It is approached as the added pods find room.
func (d *Decision) compensate(p *Policy, o *Observation, m *Memory) {
	r, last := o.Rollout, &m.rollout
	serving := max(r.Ready, r.Old, 1)
	need, behavior := d.unservedNeed(p, o, serving)
	if need == 0 {
		last.shortSince = time.Time{}
		return
	}
	last.shortSince = cmp.Or(last.shortSince, o.Now)
	if o.Now.Sub(last.shortSince) < behavior.UpStabilization {
		return
	}
	highest := min(rawDemand(2*float64(need)), p.MaxReplicas)
	goal := min(rawDemand(float64(need)*float64(r.Replicas)/float64(serving)), highest)
	shown := m.shownCount(o)
	if goal > o.Current && shown == o.Current && r.Ready > max(last.readyBefore, last.readyWhenFull) {
		last.goal, last.readyBefore = goal, r.Ready
	}
	if goal = d.limitToRoom(o, min(goal, last.goal), min(shown, o.Current)); goal <= max(o.Current, d.Replicas) {
		return
	}
	limited, rule := p.limit(behavior, goal, o.Current, o.Now, m)
	m.CompensatedFrom, m.Reactive = cmp.Or(m.CompensatedFrom, d.Replicas), nil
	d.Desired, d.Replicas, d.Rule = max(d.Desired, goal), max(d.Replicas, limited), cmp.Or(rule, RuleRolloutCompensated)
	d.Recheck = earliest(d.Recheck, behavior.nextStep(rule, o.Now, m))
	d.freeze(p, o.Current)
}

// limitToRoom limits a raise so that a fix can roll out even if no added pod gets a node. A fix can come at any
// moment, and from then on a raise cannot be taken back without removing Ready pods. Where no raise is that safe,
// it allows one replica more than fitting, a count at which no pod lacks room.
func (d *Decision) limitToRoom(o *Observation, goal, fitting int32) int32 {
	if d.AllPods == nil || goal <= fitting {
		return goal
	}
	return max(o.Availability.MaxUnavailable.passable(max(d.AllPods.Placed, fitting), goal), fitting+1)
}

// passable returns the highest count, up to limit, at which a rollout can go on with room for so many pods.
func (u Unavailable) passable(room, limit int32) int32 {
	if u.leaves(limit) < int64(room) {
		return limit
	}
	return u.countLeaving(room, limit) - 1
}

// compensatedFloor returns how much of a raise has to stay while a fix rolls out:
//
//	floor = min(ceil(Desired * current / Ready), current)
//
// A lower count is split among the revisions by their size, so it takes its share of the Ready pods.
func (d *Decision) compensatedFloor(o *Observation, m *Memory, start time.Duration) int32 {
	if m.CompensatedFrom == 0 || d.NewestPods == nil || d.NewestPods.stalls(o.Now, start) {
		return 0
	}
	return min(rawDemand(float64(d.Desired)*float64(o.Current)/float64(max(o.Rollout.Ready, 1))), o.Current)
}

// takeBackMemory times the steps in which a compensation is taken back.
type takeBackMemory struct {
	// blockedSince is the time since which the count has been too high for the room, and last that of the last step.
	blockedSince, last time.Time
}

// takeBack lowers a compensated count whose pods lack room, without a window, but only as far as a fix needs:
//
//	passable = the highest count of which a rollout keeps fewer pods available than have a node;
//	           after the rollout, the pods that have a node
//	replicas = min(replicas, max(passable, CompensatedFrom, proven need, minimum))
//
// A higher count raises the number of pods that must stay available, so the fix would never get a pod's room. It
// does not wait for that fix, because a cut that is split among three revisions removes Ready pods.
func (d *Decision) takeBack(p *Policy, o *Observation, m *Memory) {
	blockedSince := cmp.Or(m.takeBack.blockedSince, o.Now)
	m.takeBack.blockedSince = time.Time{}
	if m.CompensatedFrom == 0 || o.Current <= m.CompensatedFrom {
		return
	}
	d.NeedsPods = true
	if d.AllPods == nil || !d.AllPods.lacksRoom || d.Degraded() || p.Freeze != FreezeNone {
		return
	}
	passable := d.AllPods.Placed
	if o.Rollout != nil {
		passable = o.Availability.MaxUnavailable.passable(passable, o.Current)
	}
	goal := max(passable, m.CompensatedFrom, d.provenCount(p, o))
	if goal >= d.Replicas {
		return
	}
	// Room that has just been freed takes a moment to be used.
	m.takeBack.blockedSince = blockedSince
	if due := latest(blockedSince, m.LastDown).Add(statusDelay); o.Now.Before(due) {
		d.Recheck = earliest(d.Recheck, due)
		return
	}
	d.Desired, d.Replicas, d.Rule = min(d.Desired, goal), goal, RuleCompensationTakenBack
	m.takeBack.last, m.Reactive = o.Now, nil
	m.rollout.goal, m.rollout.readyWhenFull = 0, o.Availability.Ready
}

// reviewCompensation forgets a raise once it is gone, all pods have come, or the load itself needs more.
func (d *Decision) reviewCompensation(p *Policy, o *Observation, m *Memory) {
	if d.Replicas > o.Current && o.Current > 0 && o.Now.Sub(m.takeBack.last) <= 2*p.PollInterval && d.Usable() {
		// An average that was sampled before the count was taken back still asks for that count.
		if proven := max(o.Current, d.provenCount(p, o)); proven < d.Replicas {
			d.Desired, d.Replicas, d.Rule = proven, proven, RuleCompensationTakenBack
		}
	}
	if o.Availability == nil || o.Current <= m.CompensatedFrom || d.Replicas > o.Current {
		m.CompensatedFrom = 0
	}
}

// provenCount returns the count that the load or its forecast is known to need, within the bounds.
func (d *Decision) provenCount(p *Policy, o *Observation) int32 {
	need, _ := d.unservedNeed(p, o, 0)
	for i := range p.Metrics {
		need = max(need, d.Metrics[i].Forecast)
	}
	return p.clamp(need)
}

// unservedNeed returns the highest proven need that the serving pods do not meet, with the behavior of its
// metric, or 0. A demand will not do, because it equals the current count whenever a metric only holds that.
func (d *Decision) unservedNeed(p *Policy, o *Observation, serving int32) (need int32, behavior *Behavior) {
	for i := range p.Metrics {
		metric, s := &p.Metrics[i], *o.sample(i)
		if d.Metrics[i].Validity == Invalid || metric.Semantics == NoLoad {
			continue
		}
		if s.Missing = 0; s.WithoutPods {
			s.Replicas = min(s.Replicas, s.Ready)
		}
		needed := metric.needed(&s)
		if tolerated, _ := metric.Behavior.tolerate(rawDemand(needed), needed, serving, false); tolerated > max(need, serving) {
			need, behavior = tolerated, &metric.Behavior
		}
	}
	return need, behavior
}
