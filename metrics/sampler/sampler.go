package sampler

import (
	"context"
	"slices"
	"sync"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

const (
	// FirstWithin is the time in which a new request is first sent.
	FirstWithin = 2 * time.Second
	// tick is how often the sampler looks for requests that are due.
	tick = 250 * time.Millisecond
)

// Subscriber identifies an AutoScaler, such as "namespace/name".
type Subscriber string

// Clock is the time and the waiting of the sampler.
type Clock interface {
	Now() time.Time
	After(d time.Duration) <-chan time.Time
}

// Options are the dependencies of a Sampler.
type Options struct {
	Clock Clock
	// Jitter returns numbers from 0 to below 1 that spread requests in time.
	Jitter func() float64
	// Wake is called for each subscriber with a new sample. It must not block. It may be nil.
	Wake func(id Subscriber, failed bool)
}

// Sampler sends the requests for its subscribers' queries and keeps their samples. It is safe for
// concurrent use.
type Sampler[Query, Request comparable, Response any] struct {
	source  Source[Query, Request, Response]
	opts    Options
	running sync.WaitGroup

	mu            sync.Mutex
	subscriptions map[Subscriber][]*metric[Query, Request, Response]
	polls         map[Request]*poll[Query, Request, Response]
	pools         map[Pool]*server
}

// New returns a sampler that sends nothing before Run.
func New[Query, Request comparable, Response any](source Source[Query, Request, Response], opts Options) *Sampler[Query, Request, Response] {
	return &Sampler[Query, Request, Response]{
		source:        source,
		opts:          opts,
		subscriptions: map[Subscriber][]*metric[Query, Request, Response]{},
		polls:         map[Request]*poll[Query, Request, Response]{},
		pools:         map[Pool]*server{},
	}
}

// Run sends requests until ctx ends, and returns when none is running any more.
func (s *Sampler[Query, Request, Response]) Run(ctx context.Context) error {
	defer s.running.Wait()
	for {
		s.startDue(ctx)
		select {
		case <-ctx.Done():
			return nil
		case <-s.opts.Clock.After(tick):
		}
	}
}

// Backlog returns the number of requests that are due or running.
func (s *Sampler[Query, Request, Response]) Backlog() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	now, backlog := s.opts.Clock.Now(), 0
	for _, p := range s.polls {
		if p.queued || !p.due.After(now) {
			backlog++
		}
	}
	return backlog
}

// startDue queues the polls that are due.
func (s *Sampler[Query, Request, Response]) startDue(ctx context.Context) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.opts.Clock.Now()
	for _, pool := range s.pools {
		pool.quickDemand = 0
	}
	for _, p := range s.polls {
		if p.class == quick {
			p.pool.quickDemand += p.took.Seconds() / p.interval.Seconds()
		}
		if !p.queued && !p.due.After(now) {
			p.queued = true
			p.pool.add(&p.job, func() bool { return s.start(ctx, p) })
		}
	}
	for _, pool := range s.pools {
		if ctx.Err() == nil {
			pool.startWaiting(now)
		}
	}
}

// start sends a poll's request, unless its last subscriber has left while it was waiting.
func (s *Sampler[Query, Request, Response]) start(ctx context.Context, p *poll[Query, Request, Response]) (started bool) {
	if len(p.users) == 0 || ctx.Err() != nil {
		p.queued = false
		return false
	}
	s.running.Go(func() { s.runPoll(ctx, p) })
	return true
}

// runPoll sends a poll's request and wakes the subscribers with a new sample.
func (s *Sampler[Query, Request, Response]) runPoll(ctx context.Context, p *poll[Query, Request, Response]) {
	response, outcome := s.source.Fetch(ctx, &p.request, func(part string) bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		return len(p.users[part]) > 0
	})
	s.mu.Lock()
	now := s.opts.Clock.Now()
	p.queued = false
	p.pool.release(&p.job, now)
	if ctx.Err() != nil {
		s.mu.Unlock()
		return // the sampler stops, which is no failure
	}
	p.pool.record(&p.job, outcome, now)
	p.pool.startWaiting(now)
	previous := p.response
	woken := p.publish(response, outcome)
	s.mu.Unlock()

	s.source.Report(&p.request, previous, response)
	if s.opts.Wake != nil {
		for _, id := range woken {
			s.opts.Wake(id, outcome.Failed)
		}
	}
}

// Subscribe sets the queries of a subscriber, which are answered once per interval. Nothing changes
// for those that it had before, so it may be called at every evaluation.
func (s *Sampler[Query, Request, Response]) Subscribe(id Subscriber, interval time.Duration, queries []Query) {
	interval = max(interval, time.Second)
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.opts.Clock.Now()
	// The queries of one subscriber are sent together, so that they cause one evaluation.
	together := s.spread(now, interval, min(interval, FirstWithin)-tick)
	old, next := s.subscriptions[id], make([]*metric[Query, Request, Response], len(queries))
	for i := range queries {
		known := slices.IndexFunc(old, func(m *metric[Query, Request, Response]) bool {
			return m != nil && (m.interval == interval || m.poll.background != nil) && m.query == queries[i]
		})
		if known >= 0 {
			next[i], old[known] = old[known], nil
			continue
		}
		next[i] = s.addMetric(id, &queries[i], together, now)
		s.addFloor(next[i], together, now)
	}
	s.remove(old...)
	s.subscriptions[id] = next
}

// addMetric subscribes to a query. A background query ignores the timing, and follows its own schedule.
func (s *Sampler[Query, Request, Response]) addMetric(id Subscriber, query *Query, when timing, now time.Time) *metric[Query, Request, Response] {
	plan := s.source.Plan(query)
	if plan.Background != nil {
		when = s.spread(now, plan.Background.Interval, plan.Background.FirstWithin)
	}
	dueWithin := when.interval + 3*plan.Timeout
	m := &metric[Query, Request, Response]{
		query: *query, id: id, part: plan.Part, interval: when.interval, poll: s.pollFor(&plan, when),
		// A sample counts for at least as long as the next response may take.
		usableFor: max(plan.MaxAge, dueWithin),
		dueWithin: dueWithin,
		refill:    plan.Refill,
		latest:    scaling.Sample{At: now},
	}
	m.poll.add(m, when.first)
	return m
}

// timing is when a request is sent: at first, and then a multiple of the interval away from phase.
type timing struct {
	first, phase time.Time
	interval     time.Duration
}

func (s *Sampler[Query, Request, Response]) spread(now time.Time, interval, firstWithin time.Duration) timing {
	within := func(d time.Duration) time.Time { return now.Add(time.Duration(s.opts.Jitter() * float64(d))) }
	return timing{first: within(firstWithin), phase: within(interval), interval: interval}
}

// pollFor returns the poll of a plan's request, which is new if nobody else needs that request.
func (s *Sampler[Query, Request, Response]) pollFor(plan *Plan[Request], when timing) *poll[Query, Request, Response] {
	if p, ok := s.polls[plan.Request]; ok {
		return p
	}
	if s.pools[plan.Pool] == nil {
		s.pools[plan.Pool] = &server{slots: newSlots(plan.Pool.Slots)}
		s.pools[plan.Pool].limitsTenants = plan.LimitsTenants
	}
	p := &poll[Query, Request, Response]{
		request: plan.Request, background: plan.Background, evaluate: s.source.Evaluate, pool: s.pools[plan.Pool],
		job:   job{owner: owner{plan.Group, plan.Tenant}, due: when.first},
		users: map[string][]*metric[Query, Request, Response]{}, phase: when.phase,
	}
	if plan.Background != nil {
		p.class = background
	}
	s.polls[plan.Request] = p
	return p
}

// Unsubscribe removes a subscriber.
func (s *Sampler[Query, Request, Response]) Unsubscribe(id Subscriber) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.remove(s.subscriptions[id]...)
	delete(s.subscriptions, id)
}

// remove removes the metrics that are not nil, their floors, and the polls without users.
func (s *Sampler[Query, Request, Response]) remove(metrics ...*metric[Query, Request, Response]) {
	for _, m := range metrics {
		if m == nil {
			continue
		}
		if m.poll.remove(m) {
			delete(s.polls, m.poll.request)
		}
		s.remove(m.floor)
	}
}

// Samples returns the current sample of each of the subscriber's queries, in their order, and when
// the newest arrived. A query that awaits its first response has an empty sample, and ready is then
// false. Background queries count for neither newest nor ready.
func (s *Sampler[Query, Request, Response]) Samples(id Subscriber, now time.Time) (samples []scaling.Sample, newest time.Time, ready bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	metrics, ok := s.subscriptions[id]
	if !ok {
		return nil, time.Time{}, false
	}
	samples, ready = make([]scaling.Sample, len(metrics)), true
	for i, m := range metrics {
		var overdue bool
		if samples[i], overdue = m.current(now); overdue {
			samples[i] = s.source.Overdue(&m.query, m.usableFor, m.poll.pool.isPaused(m.poll.owner, m.poll.class, now))
		}
		samples[i] = m.raiseToFloor(samples[i], now)
		switch {
		case m.poll.background != nil:
		case samples[i].IsEmpty():
			ready = false
		case m.latest.At.After(newest):
			newest = m.latest.At
		}
	}
	return samples, newest, ready
}
