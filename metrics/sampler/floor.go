package sampler

import (
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

// FloorLead is how long before its query a floor's request is sent. Its response is then usually there when the
// query's arrives, so nothing has to wait for it, and both cause a single evaluation.
const FloorLead = 5 * time.Second

// addFloor subscribes to the floor of a metric's query, if it has one.
func (s *Sampler[Query, Request, Response]) addFloor(m *metric[Query, Request, Response], when timing, now time.Time) {
	if s.source.Floor == nil {
		return
	}
	query, hasFloor := s.source.Floor(&m.query)
	if !hasFloor {
		return
	}
	when.phase = when.phase.Add(-FloorLead)
	m.floor = s.addMetric(m.id, &query, when, now)
	m.floor.isFloor = true
}

// raiseToFloor returns a sample with the values of the metric's floor, where those are higher. The sample is
// incomplete until the floor's first response, but a floor that fails leaves it as it is.
func (m *metric[Query, Request, Response]) raiseToFloor(sample scaling.Sample, now time.Time) scaling.Sample {
	if m.floor == nil || sample.Validity == scaling.Invalid {
		return sample
	}
	if floor, overdue := m.floor.current(now); !overdue {
		sample.Value = max(sample.Value, floor.Value)
		sample.ArrivalRate = max(sample.ArrivalRate, floor.ArrivalRate)
		sample.Incomplete = sample.Incomplete || floor.IsEmpty()
	}
	return sample
}
