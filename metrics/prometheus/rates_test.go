package prometheus

import (
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

const (
	minuteRate = "sum(rate(x[1m]))"
	// steadyLoad needs steadyReplicas.
	steadyLoad     = 1600
	steadyReplicas = 16
	// settled is a time by which a service's window is covered. It is not that of a poll.
	settled = 6*time.Minute + time.Second
)

// counterAPI is a Prometheus with one counter, for synctest bubbles. Seconds without samples add nothing to its rate.
type counterAPI struct {
	// length is the range of the rate, and late is how long a sample takes to arrive.
	length, late time.Duration
	// ahead is how far the server's clock is ahead of the operator's.
	ahead time.Duration
	// From settled on, the server is down for outage, and the load is laterLoad unless that is 0.
	outage    time.Duration
	laterLoad float64
	// earlierTakes and earlierStatus apply to the requests for an earlier time.
	earlierTakes  time.Duration
	earlierStatus int

	mu       sync.Mutex
	requests int
}

func (c *counterAPI) isDown(at time.Duration) bool { return at >= settled && at < settled+c.outage }

func (c *counterAPI) rate(at time.Duration) float64 {
	var sum float64
	for second := at - c.length + time.Second; second <= min(at, time.Since(epoch)-c.late); second += time.Second {
		switch {
		case c.isDown(second):
		case second >= settled && c.laterLoad > 0:
			sum += c.laterLoad
		default:
			sum += steadyLoad
		}
	}
	return sum / c.length.Seconds()
}

func (c *counterAPI) count() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.requests
}

func (c *counterAPI) RoundTrip(req *http.Request) (*http.Response, error) {
	c.mu.Lock()
	c.requests++
	c.mu.Unlock()
	status, at := http.StatusOK, time.Since(epoch)
	if seconds, err := strconv.ParseFloat(req.FormValue("time"), 64); err == nil {
		at = time.Unix(int64(seconds), 0).Sub(epoch) - c.ahead
		status = max(status, c.earlierStatus)
		select {
		case <-req.Context().Done():
			return nil, req.Context().Err()
		case <-time.After(c.earlierTakes):
		}
	}
	header := http.Header{"Date": {time.Now().Add(c.ahead).UTC().Format(http.TimeFormat)}}
	if status == http.StatusTooManyRequests {
		header.Set("Retry-After", "120")
	}
	if c.isDown(time.Since(epoch)) {
		status = http.StatusServiceUnavailable
	}
	var value float64 // A queue is empty.
	if strings.Contains(req.FormValue("query"), "rate(") {
		value = c.rate(at)
	}
	body := fmt.Sprintf(`{"status":"success","data":{"resultType":"vector","result":[{"metric":{},"value":[%d,"%f"]}]}}`,
		epoch.Add(at+c.ahead).Unix(), value)
	return &http.Response{StatusCode: status, Header: header, Request: req, ContentLength: -1, Body: io.NopCloser(strings.NewReader(body))}, nil
}

// service is a workload that is evaluated whenever the sampler wakes it.
type service struct {
	*env
	policy scaling.Policy

	lock     sync.Mutex
	memory   scaling.Memory
	replicas int32
	lowest   int32
	// changes has the time and the count of each write.
	changes     map[time.Duration]int32
	evaluations int
	degraded    bool
}

func isTotal(q *MetricQuery) { q.IsTotal = true }

func startService(t *testing.T, api *counterAPI, query []MetricQuery, window time.Duration) *service {
	t.Helper()
	metric := scaling.Metric{Key: 1, TargetPerReplica: steadyLoad / steadyReplicas, Behavior: scaling.Behavior{DownStabilization: window}}
	if query[0].ArrivalRate != "" {
		metric.Semantics, metric.Clearance = scaling.Backlog, time.Minute
	}
	s := &service{
		env: newEnv(t), replicas: steadyReplicas, lowest: steadyReplicas, changes: map[time.Duration]int32{},
		policy: scaling.Policy{MinReplicas: 1, MaxReplicas: 100, PollInterval: interval, Metrics: []scaling.Metric{metric}},
	}
	s.client.endpoints["main"].http.Transport = api
	s.Sampler = NewSampler(s.client, SamplerOptions{Clock: realClock{}, Jitter: s.jitter, Wake: s.evaluate})
	s.Subscribe("web", interval, query)
	s.start(t)
	return s
}

func (s *service) evaluate(id Subscriber, _ bool) {
	s.lock.Lock()
	defer s.lock.Unlock()
	samples, _, ready := s.Samples(id, time.Now())
	if !ready {
		return
	}
	var d scaling.Decision
	d, s.memory = scaling.Decide(&s.policy, &scaling.Observation{Now: time.Now(), Current: s.replicas, Samples: samples}, s.memory)
	if d.Replicas != s.replicas {
		s.changes[time.Since(epoch)] = d.Replicas
	}
	s.replicas = d.Replicas
	s.lowest = min(s.lowest, d.Replicas)
	s.degraded = s.degraded || d.Degraded() || samples[0].Outdated
	s.evaluations++
}

// play returns a service that has run until long after the server's events.
func play(t *testing.T, api *counterAPI, query []MetricQuery, window time.Duration) (s *service) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		s = startService(t, api, query, window)
		pass(30*time.Minute - time.Second)
	})
	return s
}

// reached returns when the count first was a number.
func (s *service) reached(t *testing.T, replicas int32) time.Duration {
	t.Helper()
	first := time.Hour
	for at, count := range s.changes {
		if count == replicas {
			first = min(first, at)
		}
	}
	require.Less(t, first, time.Hour, "the count never was %d: %v", replicas, s.changes)
	return first
}

func TestLateSamples(t *testing.T) {
	const late = 20 * time.Second
	total := load(minuteRate, isTotal)
	// This query is not marked as a total, so it shows what happens without the earlier value.
	presentOnly := load(minuteRate)

	for name, query := range map[string][]MetricQuery{
		"a total":              total,
		"a backlog's arrivals": load("depth", func(q *MetricQuery) { q.ArrivalRate = minuteRate }),
	} {
		t.Run("do not lower "+name+", and a doubling is followed", func(t *testing.T) {
			s := play(t, &counterAPI{length: time.Minute, late: late, laterLoad: 2 * steadyLoad}, query, 0)
			assert.EqualValues(t, steadyReplicas, s.lowest)
			assert.EqualValues(t, 2*steadyReplicas, s.replicas)
		})
	}
	t.Run("remove nothing before the first earlier value has arrived", func(t *testing.T) {
		s := play(t, &counterAPI{length: time.Minute, late: late, earlierTakes: 3 * time.Second}, total, 0)
		assert.Empty(t, s.changes)
	})
	for _, ahead := range []time.Duration{-time.Hour, time.Hour} {
		t.Run(fmt.Sprintf("are allowed for by a server's clock that is off by %s", ahead), func(t *testing.T) {
			s := play(t, &counterAPI{length: time.Minute, late: late, ahead: ahead, laterLoad: steadyLoad / 2}, total, 5*time.Minute)
			assert.EqualValues(t, steadyReplicas/2, s.lowest)
			assert.Less(t, s.reached(t, steadyReplicas/2), settled+8*time.Minute)
		})
	}
	t.Run("cost a scale-down 30 seconds, one more request per poll, and no more evaluations", func(t *testing.T) {
		with := &counterAPI{length: time.Minute, laterLoad: steadyLoad / 2}
		without := &counterAPI{length: time.Minute, laterLoad: steadyLoad / 2}
		s, baseline := play(t, with, total, 0), play(t, without, presentOnly, 0)
		assert.Equal(t, baseline.reached(t, steadyReplicas/2)+30*time.Second, s.reached(t, steadyReplicas/2))
		assert.InDelta(t, 2*without.count(), with.count(), 1)
		assert.InDelta(t, baseline.evaluations, s.evaluations, 1)
	})
	for name, api := range map[string]*counterAPI{
		"works":            {},
		"is slow":          {earlierTakes: 4 * time.Second},
		"hangs":            {earlierTakes: time.Hour},
		"is rejected":      {earlierStatus: http.StatusBadRequest},
		"gets Retry-After": {earlierStatus: http.StatusTooManyRequests},
	} {
		t.Run("delay no scale-up and fail no metric if the second request "+name, func(t *testing.T) {
			api.length, api.laterLoad = time.Minute, 2*steadyLoad
			s := play(t, api, total, 0)
			baseline := play(t, &counterAPI{length: api.length, laterLoad: api.laterLoad}, presentOnly, 0)
			require.NotEmpty(t, baseline.changes)
			assert.Equal(t, baseline.changes, s.changes)
			assert.False(t, s.degraded)
		})
	}
	t.Run("let the first sample scale up while the second request hangs", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			pass(settled + time.Minute)
			s := startService(t, &counterAPI{length: time.Minute, laterLoad: 2 * steadyLoad, earlierTakes: time.Hour}, total, 0)
			assert.Equal(t, settled+time.Minute, s.reached(t, 2*steadyReplicas))
		})
	})
	t.Run("let the first scale-down go ahead when the second request has failed", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			pass(settled + time.Minute)
			s := startService(t, &counterAPI{length: time.Minute, laterLoad: steadyLoad / 2, earlierTakes: time.Hour}, total, 0)
			pass(interval)
			assert.Equal(t, settled+time.Minute+DefaultTimeout, s.reached(t, steadyReplicas/2))
		})
	})
	t.Run("cause no request once the subscriber has left", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			api := &counterAPI{length: time.Minute}
			startService(t, api, total, 0).Unsubscribe("web")
			pass(time.Minute)
			assert.Equal(t, 2, api.count())
		})
	})
}

func TestEarlierQuery(t *testing.T) {
	for name, tc := range map[string]struct {
		query Query
		want  bool
	}{
		"is needed for a total of rates":       {Query{IsTotal: true, Load: minuteRate}, true},
		"is needed if one offset is too short": {Query{IsTotal: true, Load: "rate(x[1m] offset 1m) + increase(y[1m] offset 10s)"}, true},
		"is needed for a backlog's arrivals":   {Query{Load: "depth", ArrivalRate: minuteRate}, true},
		"is not needed with an offset":         {Query{IsTotal: true, Load: "sum(rate(x[2m] offset 30s))"}, false},
		"is not needed for a gauge":            {Query{IsTotal: true, Load: "sum(x)"}, false},
		"is not needed for an irate":           {Query{IsTotal: true, Load: "sum(irate(x[3m]))"}, false},
		"is not sent for an average":           {Query{Load: "avg(rate(x[1m]))"}, false},
		"is not sent for a query per pod":      {Query{IsTotal: true, Load: "rate(x[1m])", PodLabel: "pod"}, false},
		"is not sent for the past":             {Query{IsTotal: true, Load: minuteRate, PastDays: [scaling.ForecastDays]time.Duration{time.Hour}}, false},
	} {
		t.Run(name, func(t *testing.T) {
			_, needed := earlierQuery(&MetricQuery{Query: tc.query})
			assert.Equal(t, tc.want, needed)
		})
	}
}

func TestOutage(t *testing.T) {
	for _, tc := range []struct{ length, late, outage, window time.Duration }{
		{length: time.Minute, outage: 2 * time.Minute},
		{length: time.Minute, outage: 40 * time.Second}, // The last valid sample outlasts this one.
		{length: 2 * time.Minute, outage: 90 * time.Second, late: 20 * time.Second},
		{length: 10 * time.Minute, outage: 4 * time.Minute, window: 5 * time.Minute},
		{length: 10 * time.Minute, outage: 9 * time.Minute, window: 5 * time.Minute},
	} {
		t.Run(fmt.Sprintf("of %s does not lower a rate over %s with a window of %s", tc.outage, tc.length, tc.window), func(t *testing.T) {
			query := load(fmt.Sprintf("sum(rate(x[%s]))", tc.length), isTotal)
			assert.Empty(t, play(t, &counterAPI{length: tc.length, late: tc.late, outage: tc.outage}, query, tc.window).changes)
		})
	}
	t.Run("delays a real scale-down only until the rate is complete", func(t *testing.T) {
		api := &counterAPI{length: time.Minute, outage: 2 * time.Minute, laterLoad: steadyLoad / 2}
		s := play(t, api, load(minuteRate, isTotal), 0)
		assert.LessOrEqual(t, s.reached(t, steadyReplicas/2), settled+api.outage+interval+api.length+earlierBy)
		assert.Len(t, s.changes, 1)
	})
	t.Run("delays no scale-up", func(t *testing.T) {
		api := &counterAPI{length: 10 * time.Minute, outage: time.Minute, laterLoad: 6 * steadyLoad}
		s := play(t, api, load("sum(rate(x[10m]))", isTotal), 0)
		assert.LessOrEqual(t, s.reached(t, steadyReplicas+1), settled+api.outage+interval)
	})
	t.Run("is not assumed after a single failed query", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := newEnv(t)
			e.Subscribe("a", interval, load(minuteRate, isTotal))
			e.start(t)
			pass(time.Second)
			e.main.set(func(f *fakeAPI) { f.status = http.StatusBadGateway })
			pass(interval)
			e.main.set(func(f *fakeAPI) { f.status = http.StatusOK })
			pass(interval)
			assert.Equal(t, seven, e.sample(t, "a"))
		})
	})
}

func TestRefillTime(t *testing.T) {
	for name, tc := range map[string]struct {
		query Query
		want  time.Duration
	}{
		"is the range":                  {Query{Load: "avg(rate(x[5m]))"}, 5 * time.Minute},
		"includes the offset":           {Query{IsTotal: true, Load: "sum(rate(x[2m] offset 1m))"}, 3 * time.Minute},
		"includes the earlier value":    {Query{IsTotal: true, Load: minuteRate}, 90 * time.Second},
		"includes a backlog's arrivals": {Query{Load: "depth", ArrivalRate: "sum(increase(x[2m]))"}, 150 * time.Second},
		"includes subqueries":           {Query{Load: "avg_over_time(rate(x[1m])[10m:] offset 1m)"}, 12 * time.Minute},
		"is the longest of all rates":   {Query{Load: "rate(x[1m]) + rate((sum(y)[3m:] offset 1m))"}, 4 * time.Minute},
		"is 0 without a rate":           {Query{IsTotal: true, Load: "sum(irate(x[3m])) + sum(y offset 1m)"}, 0},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, tc.query.refillTime()) })
	}
}
