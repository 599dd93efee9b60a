package scaling

import (
	"cmp"
	"time"
)

// Rules of a rollout whose new pods are missing or not Ready.
const (
	// RuleRolloutInProgress means: nothing is removed, because the pods that serve might go and those that
	// do not might stay.
	RuleRolloutInProgress = "RolloutInProgress"
	// RuleRolloutCompensated means: the rollout is stalled, and the count is raised so that the old revision
	// gets enough pods.
	RuleRolloutCompensated = "RolloutCompensated"
)

const (
	// A rollout is stalled after PodStartup without progress, but within these bounds.
	shortestStall, longestStall = time.Minute, 2 * time.Minute
	// statusDelay is how long a workload's status may take to show the pods of a write.
	statusDelay = 15 * time.Second
)

// Rollout describes a workload that has pods of an old revision, while those of the new one are missing or
// not Ready.
type Rollout struct {
	// Replicas is the count that the workload asks for.
	Replicas int32
	// Old and New are the pods that exist of each revision, and Ready those of both that serve.
	Old, New, Ready int32
	// OldGrows is set if a higher count adds pods of the old revision.
	OldGrows bool
	// MinReady is how long the rollout waits on purpose after a pod has become Ready.
	MinReady time.Duration
}

// rolloutMemory follows a rollout. The zero value is none.
type rolloutMemory struct {
	// progressed is when the rollout began or last made progress.
	progressed time.Time
	// mostNewReady is the highest number of Ready pods beyond the old ones, and newPods the last Rollout.New.
	mostNewReady, newPods int32
	// shortSince is the time since which the serving pods have been too few.
	shortSince time.Time
	// goal is the count of the last raise, and readyBefore the number of Ready pods before it.
	goal, readyBefore int32
}

// observe counts only a new record of Ready pods as progress, because crashing pods are often Ready for a moment.
func (m *rolloutMemory) observe(r *Rollout, now time.Time) {
	newReady, hasNewerRevision := r.Ready-r.Old, r.New < m.newPods
	if m.progressed.IsZero() || newReady > m.mostNewReady || hasNewerRevision {
		*m = rolloutMemory{progressed: now, mostNewReady: newReady}
	}
	m.newPods = r.New
}

// protectRollout keeps the pods that serve during a rollout:
//
//	replicas = max(replicas, min(current, max(MaxReplicas, lastServing)))
//
// A workload splits a lower count among its revisions, whether or not they work, and wakes from 0 into the
// newest. After PodStartup without progress, compensate may also raise the count.
func (d *Decision) protectRollout(p *Policy, o *Observation, m *Memory) {
	r := o.Rollout
	if r == nil || o.Current == 0 || r.Ready == 0 && m.rollout.progressed.IsZero() {
		m.rollout = rolloutMemory{}
		return
	}
	m.rollout.observe(r, o.Now)
	decided := d.Replicas
	if kept := min(o.Current, max(p.MaxReplicas, r.lastServing(o, m))); kept > d.Replicas {
		d.Replicas, d.Rule = kept, RuleRolloutInProgress
	}
	waited, startup := o.Now.Sub(m.rollout.progressed)-r.MinReady, max(p.PodStartup, shortestStall)
	d.RolloutStalled = waited >= min(startup, longestStall)
	if waited >= startup && r.OldGrows {
		d.compensate(p, o, m)
		d.freeze(p, o.Current)
	}
	if d.Replicas != decided {
		m.Reactive = nil // The next decision must start from the real count.
	}
}

// lastServing returns the lowest count at which a pod still serves. A rollout that takes old pods away in advance may
// take as many from a lower count. The status can still describe the count before a recent write.
func (r *Rollout) lastServing(o *Observation, m *Memory) int32 {
	if !r.OldGrows {
		return 0 // The new pods go first.
	}
	replicas := max(r.Replicas, rawDemand(float64(m.start(o.Current, o.Now, statusDelay))))
	return replicas - max(r.Ready, r.Old, 1) + 1
}

// compensate raises the count of a stalled rollout, within the steps, until the old revision meets the need:
//
//	serving = max(Ready, Old)                                          old pods that are starting will serve
//	goal    = min(ceil(need * Replicas / serving), 2 * need, MaxReplicas)
//
// There is a new goal only if the last one has added Ready pods.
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
	statusIsCurrent := m.start(o.Current, o.Now, statusDelay) == int64(o.Current)
	if goal > o.Current && statusIsCurrent && r.Ready > last.readyBefore {
		last.goal, last.readyBefore = goal, r.Ready
	}
	if goal = min(goal, last.goal); goal <= max(o.Current, d.Replicas) {
		return
	}
	limited, rule := p.limit(behavior, goal, o.Current, o.Now, m)
	d.Desired, d.Replicas, d.Rule = max(d.Desired, goal), max(d.Replicas, limited), cmp.Or(rule, RuleRolloutCompensated)
	d.Recheck = earliest(d.Recheck, behavior.nextStep(rule, o.Now, m))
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
