package sampler

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

const (
	interval = 15 * time.Second
	timeout  = 5 * time.Second
)

// realClock is the clock of the process. In a synctest bubble that is a fake one.
type realClock struct{}

func (realClock) Now() time.Time                         { return time.Now() }
func (realClock) After(d time.Duration) <-chan time.Time { return time.After(d) }

// request is also the query of the source in these tests.
type request struct {
	name, pool, group, tenant string
	background                bool
}

func (r *request) subscriber() Subscriber { return Subscriber(r.tenant + "/" + r.name) }

// behavior is how the server responds to a request.
type behavior struct {
	takes, retryAfter time.Duration
	fails             bool
	measured          time.Time
}

// env is a sampler with a source without a network, for synctest bubbles.
type env struct {
	*Sampler[request, request, bool]

	serverMu      sync.Mutex
	respond       func(request) behavior
	sent          map[request][]time.Time
	running, peak int
	// woken is called with the time of the newest value that a subscriber has been sent. It may be nil.
	woken    func(id Subscriber, measured time.Time)
	measured map[Subscriber]time.Time
}

// startEnv runs a sampler with 8 slots per pool until the test ends.
func startEnv(t *testing.T, jitter func() float64, respond func(request) behavior) *env {
	t.Helper()
	e := &env{respond: respond, sent: map[request][]time.Time{}, measured: map[Subscriber]time.Time{}}
	e.Sampler = New(Source[request, request, bool]{
		Plan: func(r *request) Plan[request] {
			plan := Plan[request]{Request: *r, Pool: Pool{r.pool, 8}, Group: r.group, Tenant: r.tenant, MaxAge: time.Minute, Timeout: timeout}
			if r.background {
				plan.Background = &Schedule{Interval: time.Hour, Retry: time.Second}
			}
			return plan
		},
		Fetch: e.fetch,
		Evaluate: func(_ *request, failed bool) (scaling.Sample, bool) {
			if failed {
				return scaling.Sample{Reason: "Failed"}, true
			}
			return scaling.Sample{Validity: scaling.Valid}, true
		},
		Overdue: func(_ *request, _ time.Duration, paused bool) scaling.Sample {
			return scaling.Sample{Reason: map[bool]string{false: "Overdue", true: "Paused"}[paused]}
		},
		Report: func(*request, bool, bool) {},
	}, Options{Clock: realClock{}, Jitter: jitter, Wake: e.wake})
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- e.Run(ctx) }()
	synctest.Wait() // Otherwise its first tick races with what the test does next.
	t.Cleanup(func() {
		stop()
		require.NoError(t, <-done)
	})
	synctest.Wait()
	return e
}

func (e *env) fetch(ctx context.Context, r *request, _ func(string) bool) (bool, Outcome) {
	var b behavior
	e.locked(func() {
		b, e.sent[*r] = e.respond(*r), append(e.sent[*r], time.Now())
		e.measured[r.subscriber()] = b.measured
		e.running++
		e.peak = max(e.peak, e.running)
	})
	defer e.locked(func() { e.running-- })
	select {
	case <-ctx.Done():
	case <-time.After(min(b.takes, timeout)):
	}
	timedOut := b.takes > timeout
	return b.fails || timedOut, Outcome{Arrived: time.Now(), Measured: b.measured, Failed: b.fails || timedOut, TimedOut: timedOut, RetryAfter: b.retryAfter}
}

func (e *env) wake(id Subscriber, _ bool) {
	e.locked(func() {
		if e.woken != nil {
			e.woken(id, e.measured[id])
		}
	})
}

func (e *env) locked(f func()) {
	e.serverMu.Lock()
	defer e.serverMu.Unlock()
	f()
}

func (e *env) subscribe(r request) {
	e.Subscribe(r.subscriber(), interval, []request{r})
}

// count returns how many of the requests that were sent match.
func (e *env) count(match func(request) bool) (n int) {
	e.locked(func() {
		for r, times := range e.sent {
			if match(r) {
				n += len(times)
			}
		}
	})
	return n
}

// evenly returns a jitter that spreads requests evenly.
func evenly() func() float64 {
	next := 0.0
	return func() float64 { next += 0.618034; return next - float64(int(next)) }
}

func noJitter() float64 { return 0 }

// pass lets time go by.
func pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}
