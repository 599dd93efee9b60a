package prometheus

import (
	"cmp"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

const (
	// DefaultTimeout is the timeout of a query that sets none.
	DefaultTimeout = 5 * time.Second
	// DefaultMaxSeries is the MaxSeries of a query that sets none.
	DefaultMaxSeries = 10_000
	// MaxClockSkew is the difference between two clocks that needs no correction.
	// Synchronized clocks differ by much less.
	MaxClockSkew = 5 * time.Second
)

// Query is what one metric needs from one endpoint. Equal queries have equal results, so
// they are sent once for all subscribers.
type Query struct {
	// Profile is the name of the MetricProfile. Tenant is the namespace that the query is sent
	// for, empty with many targets. Both bound how many of an endpoint's slots it can use.
	Profile, Tenant string
	// Endpoint is the name of a configured endpoint.
	Endpoint string
	// Load, Pods, ArrivalRate and Freshness are PromQL expressions, sent in this order. Only Load
	// is required. Pods is the number of pods that Load is the average of, see PodCountQuery.
	Load, Pods, ArrivalRate, Freshness string
	// IsTotal is set if Load does not depend on the number of replicas.
	IsTotal bool
	// Timeout is the deadline of each expression's response. 0 is DefaultTimeout. A query for the past has
	// at least 30 s.
	Timeout time.Duration
	// MaxResponseBytes is the largest response body, 0 and at most the endpoint's limit.
	MaxResponseBytes int64
	// MaxSeries is how many series are kept of a result for many targets. Those of
	// subscribed targets always are. 0 is DefaultMaxSeries.
	MaxSeries int
	// PastDays is how long ago the same time of each of the last days was. Set, the sample is the past
	// load and no present one.
	PastDays [scaling.ForecastDays]time.Duration
	// Series are the labels that name the target of a series. The zero value is for a
	// query whose result is one series.
	Series SeriesLabels
	// PodLabel is set if Load returns one series per pod, and is the label with the pod's name. The
	// sample then has a Usage instead of a Value.
	PodLabel string
	// PodWindow is the span of time that each of those series covers.
	PodWindow time.Duration

	// isEarlier is set if only the total is sent, and evaluated for an earlier time.
	isEarlier bool
}

// SeriesLabels are the names of the labels with a target's namespace and name.
type SeriesLabels struct {
	Namespace, Target string
}

func (l SeriesLabels) single() bool { return l == SeriesLabels{} }

func (q *Query) isPerPod() bool { return q.PodLabel != "" && !q.IsPast() }

func (q *Query) timeout() time.Duration {
	if q.IsPast() {
		return max(q.Timeout, minPastTimeout)
	}
	return cmp.Or(q.Timeout, DefaultTimeout)
}

// MetricQuery is a query and how one metric of one AutoScaler reads its results.
type MetricQuery struct {
	Query
	// Namespace and Target select the series in a result for many targets.
	Namespace, Target string
	// OnEmptyZero reads a result without a series as a load of 0.
	OnEmptyZero bool
	// MaxAge is the greatest age of a valid sample.
	MaxAge time.Duration
	// MaxSourceAge is the highest value of Freshness in seconds. 0: MinHealthyShare
	// counts instead.
	MaxSourceAge time.Duration
	// MinHealthyShare is the lowest value of Freshness, from 0 to 1.
	MinHealthyShare float64
}

// target is the one that the metric's series has in a result.
func (m *MetricQuery) target() target {
	if m.Series.single() {
		return target{}
	}
	return target{m.Namespace, m.Target}
}
