package sampler

import (
	"maps"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

// metric is one query of one subscriber, with its samples.
type metric[Query, Request comparable, Response any] struct {
	query     Query
	id        Subscriber
	part      string
	poll      *poll[Query, Request, Response]
	interval  time.Duration
	usableFor time.Duration
	// dueWithin is the longest time between two responses of a working server.
	dueWithin time.Duration
	// latest is the newest sample. Before the first it is empty, with the time of the subscription.
	// valid is the newest that was valid.
	latest, valid scaling.Sample
	woken         time.Time
	// late is true if it subscribed while the request ran, so the response may lack its part.
	late bool
	// misses counts the responses since the last valid one.
	misses int
	// refill is that of the plan. The samples that arrive before refilled are incomplete.
	refill   time.Duration
	refilled time.Time
	// floor is nil if the query has none. isFloor is set in the floor itself.
	floor   *metric[Query, Request, Response]
	isFloor bool
}

func (m *metric[Query, Request, Response]) update(sample scaling.Sample, arrived time.Time) {
	m.valid.Failing = ""
	if sample.Validity == scaling.Invalid && m.latest.Validity == scaling.Invalid {
		m.valid.Failing = sample.Reason // a single failure is not worth a status write
	}
	m.latest = sample
	m.latest.At = arrived
	if sample.Validity != scaling.Valid {
		m.misses++
		return
	}
	if m.hasGapUntil(arrived) {
		m.refilled = arrived.Add(m.refill)
	}
	m.latest.Incomplete = arrived.Before(m.refilled)
	m.valid = m.latest
	m.misses = 0
}

// hasGapUntil reports whether the source may have lost samples since the last valid one. A single failure that
// this sample has outlasted does not count, or an occasional timeout would hold up every scale-down.
func (m *metric[Query, Request, Response]) hasGapUntil(now time.Time) bool {
	return m.misses > 1 || (m.misses == 1 && now.Sub(m.valid.At) > m.usableFor)
}

// current returns the sample to decide on: the last valid one until it is too old, raised by a newer
// one that may only scale up. After that it is the latest, unless that is too old as well.
func (m *metric[Query, Request, Response]) current(now time.Time) (sample scaling.Sample, overdue bool) {
	if m.valid.Validity == scaling.Valid && now.Sub(m.valid.At) <= m.usableFor {
		sample = raise(m.valid, m.latest, &m.poll.raised)
		sample.Outdated = m.latest.Validity != scaling.Valid || now.Sub(m.valid.At) > m.dueWithin
		return sample, false
	}
	return m.latest, now.Sub(m.latest.At) > m.usableFor
}

// raise returns the valid sample with the higher values of a later one that may only scale up. It
// stays valid, because more load cannot make a scale-down less safe.
func raise(valid, latest scaling.Sample, usages *raisedUsages) scaling.Sample {
	if latest.Validity != scaling.ScaleUpOnly {
		return valid
	}
	total := func(s scaling.Sample) float64 { return s.Value * float64(max(s.Replicas, 1)) }
	if total(latest) > total(valid) {
		valid.Value, valid.Replicas = latest.Value, latest.Replicas
	}
	valid.ArrivalRate = max(valid.ArrivalRate, latest.ArrivalRate)
	if valid.Usage != nil && latest.Usage != nil {
		valid.Usage = usages.raise(valid.Usage, latest.Usage)
	}
	return valid
}

// raisedUsages holds the raised usages of one response, which all its subscribers share.
type raisedUsages map[usagePair]*scaling.Usage

type usagePair struct{ valid, latest *scaling.Usage }

// raise returns the higher sample of each pod in valid. A pod that only latest has stays unmeasured,
// because a value that may be too low would allow a scale-down.
func (r *raisedUsages) raise(valid, latest *scaling.Usage) *scaling.Usage {
	pair := usagePair{valid, latest}
	if raised, ok := (*r)[pair]; ok {
		return raised
	}
	raised := &scaling.Usage{Pods: maps.Clone(valid.Pods)}
	for name, pod := range latest.Pods {
		if known, ok := valid.Pods[name]; ok && pod.Value > known.Value {
			raised.Pods[name] = pod
		}
	}
	if *r == nil {
		*r = raisedUsages{}
	}
	(*r)[pair] = raised
	return raised
}
