package prometheus

import (
	"slices"
	"time"

	"example.com/platform/autoscale-operator/metrics/sampler"
	"example.com/platform/autoscale-operator/scaling"
)

// A rate reads low while its newest samples have yet to reach the server, as with remote write. So a total counts as
// the higher of its present value and an earlier one, for which all samples have arrived.
const (
	// earlierBy is how much older than the present value the earlier one is.
	earlierBy = 30 * time.Second
	// earlierWhenSent is the age of the earlier value at the time of its request, which is ahead of the present one's.
	earlierWhenSent = earlierBy - sampler.FloorLead
)

// total returns the expression for the load that does not depend on the replicas, or "" if there is none. An
// average has no earlier value, because multiplying that by today's pods would compound each scale-up.
func (q *Query) total() string {
	switch {
	case q.IsPast(), q.isPerPod():
		return ""
	case q.IsTotal:
		return q.Load
	}
	return q.ArrivalRate
}

// needsEarlier reports whether the total has a rate whose own offset does not allow for late samples.
func (q *Query) needsEarlier() bool {
	return slices.ContainsFunc(findRates(q.total()), func(r rate) bool { return r.offset < earlierBy })
}

// earlierQuery returns the query for the earlier value of a metric's total, and whether the metric needs it.
func earlierQuery(m *MetricQuery) (MetricQuery, bool) {
	earlier := *m
	earlier.isEarlier = true
	earlier.MaxAge = m.MaxAge + earlierWhenSent
	return earlier, m.needsEarlier()
}

// evaluateEarlier returns a sample with only the earlier value of the total.
func (m *MetricQuery) evaluateEarlier(r *results) scaling.Sample {
	s := m.value(r.of[loadExpr], m.OnEmptyZero)
	if !m.IsTotal {
		s.ArrivalRate, s.Value = s.Value, 0
	}
	return s
}

// refillTime returns how long the query's rates read too low after a gap in their series. That includes the earlier
// value, without which late samples would still lower the total.
func (q *Query) refillTime() (longest time.Duration) {
	var leastOffset time.Duration
	if q.needsEarlier() {
		leastOffset = earlierBy
	}
	for _, r := range slices.Concat(findRates(q.Load), findRates(q.ArrivalRate)) {
		longest = max(longest, r.length+r.repeatedFor+max(r.offset, leastOffset))
	}
	return longest
}
