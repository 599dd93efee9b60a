package prometheus

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/fixture"
)

// stepClock moves only when it is told to. Unlike synctest's it works with real connections.
type stepClock struct {
	mu   sync.Mutex
	now  time.Time
	next chan time.Time
}

func newStepClock() *stepClock {
	return &stepClock{now: time.Unix(1795953600, 0), next: make(chan time.Time)}
}

func (c *stepClock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now
}

// After fires with the next step, however short: the sampler looks what is due then.
func (c *stepClock) After(time.Duration) <-chan time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.next
}

func (c *stepClock) step(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.now = c.now.Add(d)
	close(c.next)
	c.next = make(chan time.Time)
}

// settle waits until no query runs that is due by the clock.
func settle(tb testing.TB, clock *stepClock, s *Sampler) {
	tb.Helper()
	require.Eventually(tb, func() bool {
		clock.step(0)
		return s.sampler.Backlog() == 0
	}, time.Minute, 100*time.Microsecond)
}

func TestFC54_StormOfFailuresIsBoundedInEveryRespect(t *testing.T) {
	const subscribers, slots = 500, 4
	cases := map[string]struct {
		set     func(*fixture.MetricServer)
		queries int // distinct ones
		timeout time.Duration
	}{
		"of 401":      {func(s *fixture.MetricServer) { s.Status(http.StatusUnauthorized) }, subscribers, time.Minute},
		"of timeouts": {func(s *fixture.MetricServer) { s.Hang() }, 20, 10 * time.Millisecond},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			clock := newStepClock()
			server := fixture.NewMetricServer(t, fixture.WithClock(clock.Now))
			c.set(server)
			client, err := NewClient([]Endpoint{{Name: "main", URL: server.URL(), MaxConcurrentQueries: slots}}, clock.Now)
			require.NoError(t, err)
			s := NewSampler(client, SamplerOptions{Clock: clock, Jitter: rand.New(rand.NewPCG(5, 4)).Float64})
			before := runtime.NumGoroutine()
			ctx, stop := context.WithCancel(t.Context())
			done := make(chan error)
			go func() { done <- s.Run(ctx) }()
			for i := range subscribers {
				s.Subscribe(Subscriber(fmt.Sprint(i)), interval, load(fmt.Sprint("q", i%c.queries), func(q *MetricQuery) { q.Timeout = c.timeout }))
			}
			for range 60 {
				clock.step(time.Second)
				settle(t, clock, s)
				open, _ := server.Connections()
				require.LessOrEqual(t, open, 2*slots, "sockets")
				require.Less(t, runtime.NumGoroutine()-before, 60)
			}
			assert.InDelta(t, 4.5*float64(c.queries), server.RequestCount(), 0.6*float64(c.queries), "the first and one per interval")
			if _, total := server.Connections(); name == "of 401" {
				assert.LessOrEqual(t, total, 2*slots, "connections are used again")
			}
			stop()
			require.NoError(t, <-done)
		})
	}
}

func TestFC5_LargeBodiesAreNotHeld(t *testing.T) {
	server := fixture.NewMetricServer(t)
	server.Large(2 << 30)
	client, err := NewClient([]Endpoint{{Name: "main", URL: server.URL()}}, time.Now)
	require.NoError(t, err)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range 5 {
		got := client.Sample(t.Context(), MetricQuery{Query: Query{Endpoint: "main", Load: "up", Timeout: time.Minute}})
		require.Equal(t, ReasonResponseTooLarge, got.Reason)
	}
	runtime.ReadMemStats(&after)
	assert.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(5*16<<20), "bytes allocated for 5 bodies of 2 GiB")
}
