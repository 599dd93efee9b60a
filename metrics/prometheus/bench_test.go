package prometheus

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// constant answers every query with the same body, without a network.
type constant struct {
	body  string
	asked atomic.Int64
}

func (c *constant) RoundTrip(req *http.Request) (*http.Response, error) {
	c.asked.Add(1)
	return &http.Response{
		StatusCode: http.StatusOK, Request: req, ContentLength: int64(len(c.body)),
		Body: io.NopCloser(strings.NewReader(c.body)),
	}, nil
}

// BenchmarkSampler10000 has 10,000 AutoScalers at 15 s, or their past. One operation is one interval:
// each query is sent, every subscriber is woken, and reads its samples. The network and
// Prometheus are not in it.
func BenchmarkSampler10000(b *testing.B) {
	const at = 1795953600
	one := fmt.Sprintf(`{"status":"success","data":{"resultType":"vector","result":[{"metric":{},"value":[%d,"7"]}]}}`, at)
	for _, queries := range []int{100, 10_000} {
		b.Run(fmt.Sprint(queries, " queries"), func(b *testing.B) {
			benchmarkSampler(b, one, queries, interval, func(i int) []MetricQuery {
				return load(fmt.Sprint("sum(rate(requests_total[1m])) * ", i%queries))
			})
		})
	}
	b.Run("1 query for all", func(b *testing.B) {
		all := make([]string, 10_000)
		for i := range all {
			all[i] = fmt.Sprintf(`{"metric":{"namespace":"team-%d","deployment":"service-%d"},"value":[%d,"%d"]}`, i%100, i, at, i)
		}
		body := `{"status":"success","data":{"resultType":"vector","result":[` + strings.Join(all, ",") + `]}}`
		benchmarkSampler(b, body, 1, interval, func(i int) []MetricQuery {
			return load("sum by (namespace, deployment) (rate(requests_total[1m]))", func(q *MetricQuery) {
				q.Namespace, q.Target = fmt.Sprint("team-", i%100), fmt.Sprint("service-", i)
				q.Series, q.MaxResponseBytes = SeriesLabels{Namespace: "namespace", Target: "deployment"}, 4<<20
			})
		})
	})
	b.Run("the past", func(b *testing.B) {
		var values []string
		for i := range 150 {
			values = append(values, fmt.Sprintf(`[%d,"%d.123456789"]`, at+60*i, i%patternPerDay))
		}
		body := `{"status":"success","data":{"resultType":"matrix","result":[{"metric":{},"values":[` + strings.Join(values, ",") + `]}]}}`
		benchmarkSampler(b, body, 8*10_000, PastInterval, func(i int) []MetricQuery {
			return load(fmt.Sprint("sum(rate(requests_total[1m])) * ", i), past)
		})
	})
}

func benchmarkSampler(b *testing.B, body string, queries int, every time.Duration, query func(i int) []MetricQuery) {
	b.Helper()
	const subscribers = 10_000
	clock := newStepClock()
	client, err := NewClient([]Endpoint{{Name: "main", URL: "http://main"}}, clock.Now)
	require.NoError(b, err)
	server := &constant{body: body}
	client.endpoints["main"].http.Transport = server
	var woken, ready atomic.Int64
	all := make(chan struct{}, 1)
	var s *Sampler
	s = NewSampler(client, SamplerOptions{
		Clock: clock, Jitter: func() float64 { return 0 },
		Wake: func(id Subscriber, _ bool) {
			if _, _, ok := s.Samples(id, clock.Now()); ok {
				ready.Add(1)
			}
			if woken.Add(1)%subscribers == 0 {
				all <- struct{}{}
			}
		},
	})
	heap := heapInUse()
	for i := range subscribers {
		s.Subscribe(Subscriber(fmt.Sprint("team-", i%100, "/service-", i)), interval, query(i))
	}
	ctx, stop := context.WithCancel(b.Context())
	done := make(chan error)
	go func() { done <- s.Run(ctx) }()
	<-all // the first answers
	perSubscriber := float64(heapInUse()-heap) / subscribers

	before, used := server.asked.Load(), cpu(b)
	b.ResetTimer()
	for b.Loop() {
		settle(b, clock, s)
		clock.step(every)
		<-all
	}
	used = cpu(b) - used
	n := float64(b.N)
	require.Equal(b, int64(queries*b.N), server.asked.Load()-before, "queries per interval")
	require.Equal(b, woken.Load(), ready.Load())
	b.ReportMetric(float64(server.asked.Load()-before)/(every.Seconds()*n), "queries/s")
	b.ReportMetric(used.Seconds()*1000/n, "cpu-ms/interval")
	b.ReportMetric(perSubscriber, "B/subscription")
	stop()
	require.NoError(b, <-done)
}

func heapInUse() int64 {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc) //nolint:gosec // a heap is smaller
}

func cpu(b *testing.B) time.Duration {
	b.Helper()
	var u syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
