package prometheus

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"sync/atomic"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

// Client queries the configured endpoints. It is safe for concurrent use.
type Client struct {
	now       func() time.Time
	endpoints map[string]*endpointClient
}

type endpointClient struct {
	name string
	now  func() time.Time
	// api is the address of the API, up to /api/v1.
	api  *url.URL
	http *http.Client
	// maxBytes is the endpoint's own limit, 0 where it sets none.
	maxBytes int64
	// slots is how many queries a sampler may run at once.
	slots int
	// clockOffset is that of the latest response, in nanoseconds.
	clockOffset atomic.Int64
}

// NewClient returns a client for valid endpoints, or every error with its index and field. It
// opens no connection, but reads certificate files.
func NewClient(endpoints []Endpoint, now func() time.Time) (*Client, error) {
	own := slices.Clone(endpoints)
	if err := validateEndpoints(own); err != nil {
		return nil, err
	}
	c := &Client{now: now, endpoints: make(map[string]*endpointClient, len(own))}
	for i := range own {
		e, err := newEndpointClient(&own[i], now)
		if err != nil {
			return nil, fmt.Errorf("endpoints[%d] %q: %w", i, own[i].Name, err)
		}
		c.endpoints[own[i].Name] = e
	}
	return c, nil
}

func newEndpointClient(e *Endpoint, now func() time.Time) (*endpointClient, error) {
	transport, err := newTransport(e)
	if err != nil {
		return nil, err
	}
	base, err := url.Parse(e.URL)
	if err != nil {
		return nil, err
	}
	return &endpointClient{
		name:     e.Name,
		now:      now,
		api:      base.JoinPath("api/v1"),
		maxBytes: e.MaxResponseBytes,
		slots:    cmp.Or(e.MaxConcurrentQueries, DefaultMaxConcurrentQueries),
		http: &http.Client{
			Transport:     transport,
			CheckRedirect: redirectPolicy(e.HTTPClientConfig.FollowRedirects),
		},
	}, nil
}

// Sample queries now and returns the sample. It is for tests; use a Sampler for repeated queries.
func (c *Client) Sample(ctx context.Context, m MetricQuery) scaling.Sample {
	return m.evaluate(c.runQuery(ctx, &m.Query, func(t target) bool { return t == m.target() }))
}

// The expressions of a query, in the order in which they are sent. The freshness comes last, so
// that it covers the others.
const (
	loadExpr = iota
	podsExpr
	arrivalRateExpr
	freshnessExpr
)

// results are what the expressions of one query returned, nil for those that were not sent. They
// never change.
type results struct {
	of      [scaling.ForecastDays + 1]*result
	past    map[target]*scaling.PastLoad
	arrived time.Time
}

// runQuery sends the expressions of a query one after the other, the first one alone if that fails.
func (c *Client) runQuery(ctx context.Context, q *Query, subscribed func(target) bool) *results {
	r := &results{}
	e, ok := c.endpoints[q.Endpoint]
	if !ok {
		r.of[loadExpr] = &result{reason: ReasonUnknownEndpoint, message: fmt.Sprintf("endpoint %q is not in the operator's configuration", q.Endpoint)}
	}
	if ok && q.IsPast() {
		e.runPast(ctx, q, subscribed, r)
	}
	expressions := []string{q.Load, q.Pods, q.ArrivalRate, q.Freshness}
	if q.isEarlier {
		expressions = []string{q.total()}
	}
	sent, others := q, *q
	others.PodLabel = "" // only the load has a series per pod
	for i, expr := range expressions {
		if ok && !q.IsPast() && expr != "" && (i == loadExpr || r.of[loadExpr].reason == "") {
			r.of[i] = e.runExpression(ctx, sent, expr, subscribed)
			sent = &others
		}
	}
	r.arrived = c.now()
	return r
}
