package scaling

import "time"

// Decide returns how many replicas the workload should have now, and what to remember for
// the next time. It is total and deterministic: every input gives an answer, the same input
// the same one, and a policy that cannot be evaluated gives the current count.
//
// The caller keeps the returned memory whether or not it writes, and adds a successful
// write by [Memory.Scaled].
func Decide(p *Policy, o *Observation, m Memory) (Decision, Memory) {
	if !p.IsValid() {
		return Decision{Desired: o.Current, Replicas: o.Current, Rule: RuleInvalidSpec}, m
	}
	m = m.prepare(o.Now, o.Target, p)
	if o.Current < 0 || o.Current == 0 && !o.Idle {
		return Decision{Desired: o.Current, Replicas: o.Current, Rule: RuleTargetAtZero}, m.Stopped(o.Now)
	}
	m.noteCount(o)
	m.noteStarting(o)
	d, next := p.awake(o, m)
	if p.MinReplicas == 0 || o.Current == 0 {
		d.activate(p, o, &next)
	} else {
		next.InactiveSince = time.Time{}
	}
	d.awaitCompleteRates(p, o, &next)
	d.protectServingPods(p, o, &next)
	d.spareBusyPods(p, o, &next)
	return d, next
}

// awake decides as for a workload that must keep running.
func (p *Policy) awake(o *Observation, m Memory) (Decision, Memory) {
	if len(o.Forecasts) > 0 && o.Current > 0 {
		return p.withForecast(o, m)
	}
	m.Reactive = nil
	return p.react(o, m)
}

// react decides by the present load.
func (p *Policy) react(o *Observation, m Memory) (Decision, Memory) {
	d := Decision{TotalMetrics: len(p.Metrics)}
	for i := range p.Metrics {
		if p.Metrics[i].isBusyOnly() {
			d.ValidMetrics++ // its failure makes pods count as busy, which holds the count only for the wait
			continue
		}
		d.Metrics[i] = p.demand(i, o, &m)
		p.shape(i, &d, o, &m)
	}
	d.combine(p, o, &m)
	d.explainSettling(p, o)
	d.fallBack(p, o, &m)
	d.keepReadyOrdinals(p, o)
	d.freeze(p, o.Current)
	d.notePending(p, o, &m)
	return d, m
}

// shape runs the stages of one metric that depend on history and on writes.
func (p *Policy) shape(i int, d *Decision, o *Observation, m *Memory) {
	t, b := &d.Metrics[i], &p.Metrics[i].Behavior
	p.stabilize(i, t, o, m)
	if t.Validity == Invalid {
		return
	}
	var rule string
	if t.Limited, rule = p.limit(b, t.Stabilized, o.Current, o.Now, m); rule != "" {
		t.Rule = rule
		d.Recheck = earliest(d.Recheck, b.nextStep(rule, o.Now, m))
	}
}
