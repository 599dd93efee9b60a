package prometheus

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

const interval = 15 * time.Second

// realClock is the clock of the process. In a synctest bubble that is a fake one.
type realClock struct{}

func (realClock) Now() time.Time                         { return time.Now() }
func (realClock) After(d time.Duration) <-chan time.Time { return time.After(d) }

// fakeAPI is a Prometheus without a network, for synctest bubbles.
type fakeAPI struct {
	mu            sync.Mutex
	status        int
	value         string // of the one series
	warning       string
	vectors       map[string]func() string // result by expression, instead of value
	delay         func(expr string) time.Duration
	asked         map[string][]time.Duration // since the begin, by expression
	running, peak int
}

func (f *fakeAPI) RoundTrip(req *http.Request) (*http.Response, error) {
	if err := req.ParseForm(); err != nil {
		return nil, err
	}
	expr := req.Form.Get("query")
	f.mu.Lock()
	f.asked[expr] = append(f.asked[expr], time.Since(epoch))
	f.running++
	f.peak = max(f.peak, f.running)
	delay := f.delay(expr)
	f.mu.Unlock()
	defer f.set(func(f *fakeAPI) { f.running-- })
	select {
	case <-req.Context().Done():
		return nil, req.Context().Err()
	case <-time.After(delay):
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	result := fmt.Sprintf(`[{"metric":{},"value":[%d,%q]}]`, time.Now().Unix(), f.value)
	kind := "vector"
	if vector, ok := f.vectors[expr]; ok {
		result = vector()
	}
	if strings.Contains(expr, "d:1800s]") || strings.Contains(expr, "s:60s]") {
		kind = "matrix"
		if f.vectors[expr] == nil {
			result = "[]"
		}
	}
	return &http.Response{
		StatusCode: f.status, Header: http.Header{}, Request: req, ContentLength: -1,
		Body: io.NopCloser(strings.NewReader(`{"status":"success",` + f.warning + `"data":{"resultType":"` + kind + `","result":` + result + `}}`)),
	}, nil
}

func (f *fakeAPI) set(change func(*fakeAPI)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	change(f)
}

// epoch is when a synctest bubble begins.
var epoch = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// times are the seconds at which an expression was asked.
func (f *fakeAPI) times(expr string) []int {
	f.mu.Lock()
	defer f.mu.Unlock()
	var all []int
	for _, at := range f.asked[expr] {
		all = append(all, int(at.Seconds()))
	}
	return all
}

func (f *fakeAPI) count() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	n := 0
	for _, times := range f.asked {
		n += len(times)
	}
	return n
}

// env is a sampler with the endpoints "main" and "other", in a synctest bubble.
type env struct {
	*Sampler
	main, other *fakeAPI
	jitter      func() float64

	mu       sync.Mutex
	woken    map[Subscriber]int
	failed   map[Subscriber]int // of those, without an answer
	observed []string
	logged   []string
}

func newEnv(tb testing.TB, changes ...func(*Endpoint)) *env {
	tb.Helper()
	e := &env{woken: map[Subscriber]int{}, failed: map[Subscriber]int{}, jitter: func() float64 { return 0 }}
	endpoints := []Endpoint{{Name: "main", URL: "http://main"}, {Name: "other", URL: "http://other"}}
	for _, change := range changes {
		change(&endpoints[0])
	}
	client, err := NewClient(endpoints, time.Now)
	require.NoError(tb, err)
	for name, api := range map[string]**fakeAPI{"main": &e.main, "other": &e.other} {
		*api = &fakeAPI{
			status: http.StatusOK, value: "7", vectors: map[string]func() string{}, asked: map[string][]time.Duration{},
			delay: func(string) time.Duration { return 0 },
		}
		client.endpoints[name].http.Transport = *api
	}
	e.Sampler = NewSampler(client, SamplerOptions{
		Clock: realClock{}, Jitter: func() float64 { return e.jitter() },
		Observe: func(profile, endpoint, reason string, took time.Duration) {
			e.mu.Lock()
			defer e.mu.Unlock()
			e.observed = append(e.observed, strings.Join([]string{profile, endpoint, reason, took.String()}, " "))
		},
		Log: func(_ *Query, text string) {
			e.mu.Lock()
			defer e.mu.Unlock()
			e.logged = append(e.logged, text)
		},
		Wake: func(id Subscriber, failed bool) {
			e.Samples(id, time.Now()) // would not return under the sampler's lock
			e.mu.Lock()
			defer e.mu.Unlock()
			e.woken[id]++
			if failed {
				e.failed[id]++
			}
		},
	})
	return e
}

func (e *env) wakes(id Subscriber) int {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.woken[id]
}

// start runs the sampler until the test ends, or stop is called.
func (e *env) start(t *testing.T) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- e.Run(ctx) }()
	synctest.Wait() // Otherwise its first tick races with what the test does next.
	stop = sync.OnceFunc(func() {
		cancel()
		require.NoError(t, <-done)
	})
	t.Cleanup(stop)
	return stop
}

// sample is the only one of a subscriber, without its message and its time.
func (e *env) sample(t *testing.T, id Subscriber) scaling.Sample {
	t.Helper()
	samples, _, ready := e.Samples(id, time.Now())
	require.True(t, ready)
	require.Len(t, samples, 1)
	samples[0].Message, samples[0].At = "", time.Time{}
	return samples[0]
}

// pass lets time go by.
func pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

// load is a query to the endpoint "main".
func load(expr string, changes ...func(*MetricQuery)) []MetricQuery {
	q := MetricQuery{
		Query:     Query{Profile: "requests", Endpoint: "main", Load: expr, Timeout: 5 * time.Second},
		Namespace: "shop", Target: "web", MaxAge: time.Minute,
	}
	for _, change := range changes {
		change(&q)
	}
	return []MetricQuery{q}
}

// forMany is a query for many targets, of which "web" and the given ones have a series.
func (e *env) forMany(others ...string) []MetricQuery {
	e.main.set(func(f *fakeAPI) {
		f.vectors["all"] = func() string {
			var all []string
			for _, name := range slices.Concat(others, []string{"web"}) {
				all = append(all, fmt.Sprintf(`{"metric":{"ns":"shop","app":%q},"value":[%d,"7"]}`, name, time.Now().Unix()))
			}
			return "[" + strings.Join(all, ",") + "]"
		}
	})
	return load("all", func(q *MetricQuery) { q.Series = SeriesLabels{Namespace: "ns", Target: "app"} })
}
