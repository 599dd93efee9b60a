package prometheus

import (
	"context"
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/metrics/sampler"
	"example.com/platform/autoscale-operator/scaling"
)

// FirstWithin is the time in which a new query is first sent.
const FirstWithin = sampler.FirstWithin

type (
	// Subscriber identifies an AutoScaler, such as "namespace/name".
	Subscriber = sampler.Subscriber
	// Clock is the time and the waiting of the sampler.
	Clock = sampler.Clock
)

// SamplerOptions are the dependencies of a Sampler.
type SamplerOptions struct {
	Clock Clock
	// Jitter returns numbers from 0 to below 1 that spread queries in time.
	Jitter func() float64
	// Wake is called for each subscriber with a new sample. It must not block. It may be nil.
	Wake func(id Subscriber, failed bool)
	// Observe is called for each request to an endpoint, by several goroutines. The reason
	// is empty where there is a result. It may be nil.
	Observe func(profile, endpoint, reason string, took time.Duration)
	// Log is called with the whole text of an error or a warning when a query begins to have
	// it. The text can have series of other tenants, which messages never have. It may be nil.
	Log func(q *Query, text string)
}

// Sampler sends the queries of its subscribers and keeps their samples. It is safe for
// concurrent use.
type Sampler struct {
	client  *Client
	opts    SamplerOptions
	sampler *sampler.Sampler[MetricQuery, Query, *results]
}

// NewSampler returns a sampler that sends nothing before Run.
func NewSampler(client *Client, opts SamplerOptions) *Sampler {
	s := &Sampler{client: client, opts: opts}
	s.sampler = sampler.New(
		sampler.Source[MetricQuery, Query, *results]{
			Plan: s.plan, Floor: earlierQuery, Fetch: s.fetch, Evaluate: evaluateResults, Overdue: overdue, Report: s.report,
		},
		sampler.Options{Clock: opts.Clock, Jitter: opts.Jitter, Wake: opts.Wake})
	return s
}

// Run sends queries until ctx ends, and returns when none runs any more.
func (s *Sampler) Run(ctx context.Context) error { return s.sampler.Run(ctx) }

// Subscribe sets the queries of a subscriber, which are sent once per interval, and those for the past
// once per PastInterval. Nothing changes for those that it had before, so it may be called at every
// evaluation.
func (s *Sampler) Subscribe(id Subscriber, interval time.Duration, queries []MetricQuery) {
	s.sampler.Subscribe(id, interval, queries)
}

// Unsubscribe removes a subscriber.
func (s *Sampler) Unsubscribe(id Subscriber) { s.sampler.Unsubscribe(id) }

// Samples returns the current sample of each of the subscriber's queries, in their order,
// and when the newest arrived. One whose first result is awaited is empty, and they are not ready
// then, except for the past.
func (s *Sampler) Samples(id Subscriber, now time.Time) (samples []scaling.Sample, newest time.Time, ready bool) {
	return s.sampler.Samples(id, now)
}

func (s *Sampler) plan(m *MetricQuery) sampler.Plan[Query] {
	plan := sampler.Plan[Query]{
		Request: m.Query, Part: m.target().String(),
		Pool:  sampler.Pool{Name: m.Endpoint, Slots: DefaultMaxConcurrentQueries},
		Group: m.Profile, Tenant: m.Tenant, MaxAge: m.MaxAge, Timeout: m.timeout(), Refill: m.refillTime(),
	}
	if e := s.client.endpoints[m.Endpoint]; e != nil {
		plan.Pool.Slots = e.slots
	}
	if m.IsPast() {
		plan.Background = &sampler.Schedule{FirstWithin: firstPastWithin, Interval: PastInterval, Retry: pastRetry}
	}
	return plan
}

func (s *Sampler) fetch(ctx context.Context, q *Query, subscribed func(part string) bool) (*results, sampler.Outcome) {
	all := s.client.runQuery(ctx, q, func(t target) bool { return subscribed(t.String()) })
	outcome := sampler.Outcome{Arrived: all.arrived, Failed: all.of[loadExpr].reason != ""}
	for _, r := range &all.of {
		if r != nil {
			outcome.TimedOut = outcome.TimedOut || r.reason == ReasonTimeout
			outcome.RetryAfter = max(outcome.RetryAfter, r.retryAfter)
		}
	}
	if q.isEarlier {
		outcome.RetryAfter = 0 // A pause would also stop the queries for present values.
	}
	return all, outcome
}

// evaluateResults returns a metric's sample. It is not complete if the target's series may have been
// dropped for lack of a subscriber.
func evaluateResults(m *MetricQuery, r *results) (s scaling.Sample, complete bool) {
	_, found := r.of[loadExpr].targets[m.target()]
	return m.evaluate(r), found || !r.of[loadExpr].truncated
}

func overdue(m *MetricQuery, limit time.Duration, paused bool) scaling.Sample {
	if paused {
		return scaling.Sample{Reason: ReasonRateLimited, Message: fmt.Sprintf(
			"endpoint %q: queries are paused because the server sent Retry-After; check its health and its rate limits", m.Endpoint)}
	}
	return scaling.Sample{Reason: ReasonTimeout, Message: fmt.Sprintf(
		"endpoint %q: no response for more than %s; all its query slots may be in use, see maxConcurrentQueries", m.Endpoint, limit)}
}

// report passes on how each expression was answered, and the text of a new problem.
func (s *Sampler) report(q *Query, before, now *results) {
	for i, r := range now.of {
		if r == nil {
			continue
		}
		if s.opts.Observe != nil {
			s.opts.Observe(q.Profile, q.Endpoint, r.reason, r.took)
		}
		known := before != nil && before.of[i] != nil && before.of[i].message == r.message
		if s.opts.Log != nil && r.detail != "" && !known {
			s.opts.Log(q, r.detail)
		}
	}
}
