package scaling

import "time"

// combine joins the metrics: the highest wins, and nothing is removed while a
// metric is not fully valid.
//
//	recommended = max(raw)        over the usable metrics
//	desired     = max(stabilized)
//	replicas    = max(limited)
//
// With a metric that is not valid, desired and replicas are at least current;
// with none that is usable they are current, or on the way up to the minimum.
func (d *Decision) combine(p *Policy, o *Observation, m *Memory) {
	current := o.Current
	usable, highestRaw, highestLimited := 0, 0, 0
	for i := range p.Metrics {
		t := &d.Metrics[i]
		if t.Validity == Invalid {
			continue
		}
		if t.Validity == Valid {
			d.ValidMetrics++
		}
		if t.Raw > d.Metrics[highestRaw].Raw {
			highestRaw = i
		}
		// A usable metric's limit is at least 1 unless the workload is idle, so it beats an unusable one's 0.
		if h := &d.Metrics[highestLimited]; t.Limited > h.Limited || t.Limited == h.Limited && t.Raw > h.Raw {
			highestLimited = i
		}
		d.Desired = max(d.Desired, t.Stabilized)
		usable++
	}
	switch {
	case usable == 0 && current < p.minAwake():
		d.restore(p, o, m)
		return
	case usable == 0:
		d.hold(p, current, RuleAllMetricsInvalid)
		return
	}
	d.Recommended = d.Metrics[highestRaw].Raw
	d.Replicas = d.Metrics[highestLimited].Limited
	switch {
	case d.Replicas < d.Recommended:
		// The highest demand was cut, so its own last rule says why.
		d.Rule = d.Metrics[highestRaw].Rule
	case d.Replicas > min(d.Recommended, p.MaxReplicas):
		// Every demand is lower, or the maximum is, so the metric that holds says why.
		d.Rule = d.Metrics[highestLimited].Rule
	}
	d.holdInDoubt(p, current)
}

// holdInDoubt removes no replica while a metric is not valid.
func (d *Decision) holdInDoubt(p *Policy, current int32) {
	switch {
	case !d.Degraded():
	case d.Replicas == current && d.Rule == RuleScaleDownStabilized:
		// The end of the window would change nothing.
		d.hold(p, current, RuleSomeMetricsInvalid)
	case d.Replicas >= current:
		d.Desired = max(d.Desired, current)
	case d.Usable():
		d.hold(p, current, RuleSomeMetricsInvalid)
	default:
		d.hold(p, current, RuleAllMetricsInvalid)
	}
}

// restore goes up to the minimum, which says what is needed whatever the load is, as far
// as any metric's steps allow:
//
//	replicas = max(limited(MinReplicas))
func (d *Decision) restore(p *Policy, o *Observation, m *Memory) {
	d.Desired, d.Replicas, d.Rule = p.minAwake(), o.Current, RuleBelowMinReplicas
	for i := range p.Metrics {
		if p.Metrics[i].isBusyOnly() {
			continue
		}
		b := &p.Metrics[i].Behavior
		limited, rule := p.limit(b, p.minAwake(), o.Current, o.Now, m)
		d.Replicas = max(d.Replicas, limited)
		d.Recheck = earliest(d.Recheck, b.nextStep(rule, o.Now, m))
	}
}

// hold keeps the current count. Above the bounds that has a rule of its own, as only valid
// metrics bring it back.
func (d *Decision) hold(p *Policy, current int32, rule string) {
	d.Desired, d.Replicas, d.Rule = current, current, rule
	if current > p.MaxReplicas {
		d.Rule = RuleAboveMaxReplicas
	}
}

// notePending notes whether all metrics are valid and ask for less than there is.
func (d *Decision) notePending(p *Policy, o *Observation, m *Memory) {
	var demand int32
	for i := range p.Metrics {
		demand = max(demand, d.Metrics[i].Bounded)
	}
	switch {
	case d.Degraded() || demand >= o.Current:
		m.PendingSince = time.Time{}
	case m.PendingSince.IsZero():
		m.PendingSince = o.Now
	}
}
