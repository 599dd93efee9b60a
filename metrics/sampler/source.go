package sampler

import (
	"context"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

// Source is where samples come from. Query is what one metric of one subscriber needs. Request is
// what is sent for it; equal requests are sent once for all their queries. Response is the result of
// a request, including a failure.
//
// Plan, Floor, Evaluate and Overdue are called under the sampler's lock, and must not block.
type Source[Query, Request comparable, Response any] struct {
	// Plan returns how a query is answered.
	Plan func(q *Query) Plan[Request]
	// Floor returns a second query, if q has one, whose values are a lower bound for those of q. It has a request
	// of its own, which nobody waits for. Floor may be nil.
	Floor func(q *Query) (floor Query, hasFloor bool)
	// Fetch sends a request, and returns by its timeout. It may leave out the parts of a large
	// response that are not subscribed to.
	Fetch func(ctx context.Context, r *Request, subscribed func(part string) bool) (Response, Outcome)
	// Evaluate returns a query's sample. complete is false if Fetch may have left out its part.
	Evaluate func(q *Query, r Response) (s scaling.Sample, complete bool)
	// Overdue returns the invalid sample of a query that has had no response for longer than limit.
	// paused is true while the server's Retry-After keeps requests from being sent.
	Overdue func(q *Query, limit time.Duration, paused bool) scaling.Sample
	// Report is called with each response and the previous one, which is zero at first.
	Report func(r *Request, previous, response Response)
}

// Plan is how a query is answered. Queries with equal requests have equal pools, groups, tenants and
// background schedules.
type Plan[Request comparable] struct {
	Request Request
	// Part names what the query reads of the response. It may be empty.
	Part string
	// Pool is the server that the request goes to.
	Pool Pool
	// LimitsTenants is set, in all plans of a pool, if its server may limit each tenant on its own. A
	// Retry-After then pauses only the tenant whose request it answers.
	LimitsTenants bool
	// Group is the kind of request, and Tenant the namespace that it is sent for. Each pair of them
	// gets a fair share of the pool's time.
	Group, Tenant string
	// MaxAge is how long a valid sample counts, and Timeout how long the server may take to respond.
	MaxAge, Timeout time.Duration
	// Refill is how long the query's samples are incomplete after a gap.
	Refill time.Duration
	// Background is set for a costly request that nobody waits for.
	Background *Schedule
}

// Pool is a server, and the number of requests that may run there at once.
type Pool struct {
	Name  string
	Slots int
}

// Schedule is when a background request is sent, whatever its subscribers' intervals are.
type Schedule struct {
	// FirstWithin spreads the first requests when the operator starts.
	FirstWithin time.Duration
	// Interval is the time between two requests, and Retry the time after a failure.
	Interval, Retry time.Duration
}

// Outcome is what the sampler needs to know about a response.
type Outcome struct {
	// Arrived is the time of the response.
	Arrived time.Time
	// Measured is the time of the newest value, from a server that may renew all its values at once. Polls
	// then follow those refreshes. It is zero for other servers, and without a value.
	Measured time.Time
	// Failed is true if the response has no result.
	Failed bool
	// TimedOut is true if any part of the request ran into its timeout.
	TimedOut bool
	// RetryAfter is how long the server has asked not to be sent requests.
	RetryAfter time.Duration
}
