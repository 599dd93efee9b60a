package sampler

import (
	"cmp"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

// poll sends one request once per interval for all its users. The sampler's mutex guards it,
// except for the request, which never changes.
type poll[Query, Request comparable, Response any] struct {
	job
	request    Request
	background *Schedule
	evaluate   func(*Query, Response) (scaling.Sample, bool)
	pool       *server

	users    map[string][]*metric[Query, Request, Response] // by the part that they read
	interval time.Duration                                  // the shortest of the users', 0 before the first
	phase    time.Time                                      // later requests are a multiple of the interval away from it, or from a refresh
	queued   bool                                           // or running

	response Response  // the newest
	arrived  time.Time // zero before the first response
	measured time.Time // that of its outcome
	raised   raisedUsages
}

// server is what the polls of a pool share.
type server struct {
	*slots
	refresh refresh
}

// add subscribes a metric. It has a sample at once if the last response has its part.
func (p *poll[Query, Request, Response]) add(m *metric[Query, Request, Response], first time.Time) {
	p.users[m.part] = append(p.users[m.part], m)
	if p.interval == 0 || m.interval < p.interval {
		p.interval = m.interval
		if first.Before(p.due) {
			p.due = first
		}
	}
	m.late = p.queued
	if p.arrived.IsZero() {
		return
	}
	if sample, complete := p.evaluate(&m.query, p.response); complete {
		m.update(sample, p.arrived)
	}
}

// remove ends a metric's subscription, and reports whether it was the last.
func (p *poll[Query, Request, Response]) remove(m *metric[Query, Request, Response]) (last bool) {
	p.users[m.part] = slices.DeleteFunc(p.users[m.part], func(u *metric[Query, Request, Response]) bool { return u == m })
	if len(p.users[m.part]) == 0 {
		delete(p.users, m.part)
	}
	return len(p.users) == 0
}

// publish updates the sample of each user and returns the subscribers to wake. Those with a longer
// interval than the poll's skip responses. The others also skip an early one, unless it has newer values.
// Of a floor's responses, only the first wakes anyone, because a scale-down may be waiting for it.
func (p *poll[Query, Request, Response]) publish(response Response, outcome Outcome) []Subscriber {
	isNewer := outcome.Measured.After(p.measured)
	p.response, p.arrived, p.measured, p.raised = response, outcome.Arrived, outcome.Measured, nil
	var woken []Subscriber
	shortest := time.Duration(0)
	for _, users := range p.users {
		for _, m := range users {
			if sample, complete := p.evaluate(&m.query, response); complete || !m.late {
				m.update(sample, p.arrived)
			}
			m.late = false
			isDue := p.arrived.Sub(m.woken) > m.interval-p.interval/2 || (isNewer && m.interval == p.interval)
			if isDue && (!m.isFloor || m.woken.IsZero()) {
				m.woken = p.arrived
				woken = append(woken, m.id)
			}
			if shortest == 0 || m.interval < shortest {
				shortest = m.interval
			}
		}
	}
	if shortest > 0 {
		p.interval = shortest
	}
	p.due = p.next(outcome, isNewer)
	return woken
}

// next returns when the request is due again. One that took longer than the interval skips a turn.
func (p *poll[Query, Request, Response]) next(outcome Outcome, isNewer bool) time.Time {
	if p.background != nil && outcome.Failed {
		return outcome.Arrived.Add(p.background.Retry)
	}
	if p.pool.refresh.observe(&p.job, outcome, isNewer) {
		return outcome.Arrived.Add(p.pool.refresh.untilNextProbe())
	}
	since := outcome.Arrived.Sub(cmp.Or(p.pool.refresh.phase, p.phase)) % p.interval
	if since < 0 {
		since += p.interval
	}
	return outcome.Arrived.Add(p.interval - since)
}
