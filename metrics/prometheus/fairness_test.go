package prometheus

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestQueriesThatTimeOutDelayNoOthers has AutoScalers with answers of 50 ms beside 100 whose
// queries time out, at one endpoint with the default slots.
func TestQueriesThatTimeOutDelayNoOthers(t *testing.T) {
	const others = 900
	for name, slow := range map[string]func(q *MetricQuery, i int){
		"of another profile": func(q *MetricQuery, _ int) { q.Profile = "slow" },
		"of two other profiles, each in a namespace of its own": func(q *MetricQuery, i int) {
			q.Profile, q.Tenant = fmt.Sprint("slow", i%2), fmt.Sprint("slow", i)
		},
		"of the same profile, in another namespace": func(q *MetricQuery, _ int) { q.Tenant = "slow" },
		"of the same profile, in many namespaces":   func(q *MetricQuery, i int) { q.Tenant = fmt.Sprint("slow", i) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := newEnv(t)
				next := 0.0
				e.jitter = func() float64 { next += 0.618034; return next - float64(int(next)) }
				e.main.delay = func(expr string) time.Duration {
					if expr[0] == 's' {
						return time.Hour
					}
					return 50 * time.Millisecond
				}
				for i := range 100 {
					e.Subscribe(Subscriber(fmt.Sprint("slow/", i)), interval, load(fmt.Sprint("s", i), func(q *MetricQuery) { slow(q, i) }))
				}
				for i := range others {
					e.Subscribe(Subscriber(fmt.Sprint("quick/", i)), interval, load(fmt.Sprint("q", i)))
				}
				e.start(t)
				pass(3 * time.Minute) // until each query has been tried
				e.main.set(func(f *fakeAPI) { clear(f.asked) })
				pass(5 * time.Minute)

				assert.Len(t, e.main.asked, others+100, "slow queries are still sent")
				var gaps []time.Duration
				for i := range others {
					times := e.main.asked[fmt.Sprint("q", i)]
					require.Greater(t, len(times), 1)
					for k := range times[1:] {
						gaps = append(gaps, times[k+1]-times[k])
					}
					assert.Equal(t, seven, e.sample(t, Subscriber(fmt.Sprint("quick/", i))))
				}
				slices.Sort(gaps)
				t.Logf("time between two queries: median %s, p99 %s, longest %s", gaps[len(gaps)/2], gaps[len(gaps)*99/100], gaps[len(gaps)-1])
				assert.LessOrEqual(t, gaps[len(gaps)-1], interval+time.Second)
			})
		})
	}
}

// TestNamespacesWaitEquallyLongWhereThereAreTooManyQueries needs 180 s of eight slots every 15 s.
func TestNamespacesWaitEquallyLongWhereThereAreTooManyQueries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const namespaces, answer = 900, 200 * time.Millisecond
		e := newEnv(t)
		e.main.delay = func(string) time.Duration { return answer }
		for i := range namespaces {
			e.Subscribe(Subscriber(fmt.Sprint(i)), interval, load(fmt.Sprint("q", i), func(q *MetricQuery) { q.Tenant = fmt.Sprint(i) }))
		}
		e.start(t)
		pass(10 * time.Minute)
		longest := time.Duration(0)
		for i := range namespaces {
			times := e.main.asked[fmt.Sprint("q", i)]
			require.Greater(t, len(times), 1)
			for k := range times[1:] {
				longest = max(longest, times[k+1]-times[k])
			}
		}
		turn := namespaces * answer / DefaultMaxConcurrentQueries
		assert.LessOrEqual(t, longest, turn+interval)
	})
}

func TestSampler(t *testing.T) {
	const slow, healthy = 60, 100
	for name, c := range map[string]struct{ slowNamespaces, healthyNamespaces int }{
		"slow queries in 4 namespaces delay no others in one":       {4, 1},
		"slow queries in 4 namespaces delay no others in 100":       {4, healthy},
		"slow queries in 60 namespaces delay no others in one":      {slow, 1},
		"slow queries in 60 namespaces delay no others in the same": {slow, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := newEnv(t)
				next := 0.0
				e.jitter = func() float64 { next += 0.618034; return next - float64(int(next)) }
				e.main.delay = func(expr string) time.Duration {
					if expr[0] == 's' {
						return 3 * time.Second
					}
					return 50 * time.Millisecond
				}
				subscribe := func(expr, namespace string) {
					e.Subscribe(Subscriber(expr), interval, load(expr, func(q *MetricQuery) { q.Tenant = namespace }))
				}
				for i := range slow {
					subscribe(fmt.Sprint("s", i), fmt.Sprint("slow", i%c.slowNamespaces))
				}
				for i := range healthy {
					namespace := fmt.Sprint("slow", i%c.slowNamespaces)
					if c.healthyNamespaces > 0 {
						namespace = fmt.Sprint("healthy", i%c.healthyNamespaces)
					}
					subscribe(fmt.Sprint("q", i), namespace)
				}
				e.start(t)
				pass(time.Minute)
				e.main.set(func(f *fakeAPI) { clear(f.asked) })
				pass(10 * time.Minute)

				t.Logf("longest time between two queries: healthy %s, slow %s", e.main.longestGap(t, "q", healthy), e.main.longestGap(t, "s", slow))
				assert.LessOrEqual(t, e.main.longestGap(t, "q", healthy), interval+time.Second)
				slotsForSlow := float64(e.main.count()-40*healthy) * 3 / 600
				assert.InDelta(t, DefaultMaxConcurrentQueries-1, slotsForSlow, 0.25, "idle slots are lent")
			})
		})
	}
}

// longestGap is the longest time between two requests for one of n numbered expressions.
func (f *fakeAPI) longestGap(t *testing.T, prefix string, n int) time.Duration {
	t.Helper()
	f.mu.Lock()
	defer f.mu.Unlock()
	longest := time.Duration(0)
	for i := range n {
		times := f.asked[fmt.Sprint(prefix, i)]
		require.Greater(t, len(times), 1)
		for k := range times[1:] {
			longest = max(longest, times[k+1]-times[k])
		}
	}
	return longest
}
