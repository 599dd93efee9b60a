package kubemetrics

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/sampler"
	"example.com/platform/autoscale-operator/scaling"
)

const (
	// Timeout is the deadline of each request.
	Timeout = 10 * time.Second
	// slotsPerAPI bounds the requests that run at once. It takes the place of a client-side rate limit,
	// under which namespaces would wait even for a server that is idle.
	slotsPerAPI = 16
)

// Subscriber identifies an AutoScaler, such as "namespace/name".
type Subscriber = sampler.Subscriber

// SamplerOptions are the dependencies of a Sampler.
type SamplerOptions struct {
	Clock sampler.Clock
	// Jitter returns numbers from 0 to below 1 that spread requests in time.
	Jitter func() float64
	// Wake is called for each subscriber with a new sample. It must not block. It may be nil.
	Wake func(id Subscriber, failed bool)
	// Observe is called for each request, by several goroutines. The profile is empty, and the endpoint
	// is the API's group. The reason is empty if there is a result. It may be nil.
	Observe func(profile, endpoint, reason string, took time.Duration)
	// Log is called with the server's own text when a request begins to fail. Messages never contain
	// it, because an adapter may quote the series of other tenants. It may be nil.
	Log func(q *Query, text string)
}

// Sampler sends the queries of its subscribers and keeps their samples. It is safe for concurrent use.
type Sampler struct {
	opts    SamplerOptions
	sampler *sampler.Sampler[Query, request, *response]
}

// NewSampler returns a sampler that sends nothing before Run. The mapper finds the resource of a
// described object's kind.
func NewSampler(config *rest.Config, mapper meta.RESTMapper, opts SamplerOptions) (*Sampler, error) {
	c, err := newClient(config, mapper, opts.Clock.Now)
	if err != nil {
		return nil, fmt.Errorf("creating the client for the metrics APIs: %w", err)
	}
	s := &Sampler{opts: opts}
	s.sampler = sampler.New(sampler.Source[Query, request, *response]{
		Plan: plan,
		Fetch: func(ctx context.Context, r *request, _ func(string) bool) (*response, sampler.Outcome) {
			resp := c.fetch(ctx, r)
			outcome := resp.outcome()
			return resp, outcome
		},
		Evaluate: func(q *Query, r *response) (scaling.Sample, bool) { return q.evaluate(r), true },
		Overdue:  overdue,
		Report:   s.report,
	}, sampler.Options{Clock: opts.Clock, Jitter: opts.Jitter, Wake: opts.Wake})
	return s, nil
}

// Run sends requests until ctx ends, and returns when none is running any more.
func (s *Sampler) Run(ctx context.Context) error { return s.sampler.Run(ctx) }

// Subscribe sets the queries of a subscriber, which are answered once per interval. Nothing changes
// for those that it had before, so it may be called at every evaluation.
func (s *Sampler) Subscribe(id Subscriber, interval time.Duration, queries []Query) {
	s.sampler.Subscribe(id, interval, queries)
}

// Unsubscribe removes a subscriber.
func (s *Sampler) Unsubscribe(id Subscriber) { s.sampler.Unsubscribe(id) }

// Samples returns the current sample of each of the subscriber's queries, in their order, and when
// the newest arrived. A query that awaits its first response has an empty sample, and ready is then
// false.
func (s *Sampler) Samples(id Subscriber, now time.Time) (samples []scaling.Sample, newest time.Time, ready bool) {
	return s.sampler.Samples(id, now)
}

func plan(q *Query) sampler.Plan[request] {
	maxAge := q.maxAge
	if source := q.request.source; source == v1alpha1.MetricTypeObject || source == v1alpha1.MetricTypeExternal {
		// A high limit is for an adapter that lags. It must not let one value fill the scale-down window of an outage.
		maxAge = min(maxAge, v1alpha1.DefaultMaxAgeSeconds*time.Second)
	}
	return sampler.Plan[request]{
		Request: q.request,
		Pool:    sampler.Pool{Name: q.request.api().group, Slots: slotsPerAPI},
		Tenant:  q.request.namespace,
		MaxAge:  maxAge,
		Timeout: Timeout,
		// An adapter may ask another backend for each namespace.
		LimitsTenants: true,
	}
}

func (r *response) outcome() sampler.Outcome {
	if r.failure == nil {
		return sampler.Outcome{Arrived: r.arrived, Measured: r.newestPod()}
	}
	return sampler.Outcome{Arrived: r.arrived, Failed: true, TimedOut: r.failure.reason == reasonTimeout, RetryAfter: r.failure.retryAfter}
}

func overdue(q *Query, limit time.Duration, paused bool) scaling.Sample {
	a := q.request.api()
	if paused {
		return a.failuref(reasonRateLimited, "requests are paused because the server sent Retry-After; check the load of the API server and of %s", a.server).sample()
	}
	return a.failuref(reasonTimeout, "no response for more than %s; check that %s is running and not overloaded", limit, a.server).sample()
}

// report passes on how a request was answered, and the text of a new problem.
func (s *Sampler) report(r *request, previous, now *response) {
	if s.opts.Observe != nil {
		reason := ""
		if now.failure != nil {
			reason = now.failure.reason
		}
		s.opts.Observe("", r.api().group, reason, now.took)
	}
	if s.opts.Log == nil || now.failure == nil || now.failure.detail == "" {
		return
	}
	if previous == nil || previous.failure == nil || previous.failure.message != now.failure.message {
		s.opts.Log(&Query{request: *r}, now.failure.detail)
	}
}
