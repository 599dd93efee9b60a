package sampler

import (
	"fmt"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

func ofTenant(tenant string) func(request) bool {
	return func(r request) bool { return r.tenant == tenant }
}

func TestSlots(t *testing.T) {
	t.Run("an overloaded pool gives each tenant the same time", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			takes := map[string]time.Duration{"short": 100 * time.Millisecond, "long": 900 * time.Millisecond, "slow": 4 * time.Second}
			e := startEnv(t, evenly(), func(r request) behavior { return behavior{takes: takes[r.tenant]} })
			for tenant, n := range map[string]int{"short": 1000, "long": 200, "slow": 500} {
				for i := range n {
					e.subscribe(request{name: fmt.Sprint(i), tenant: tenant})
				}
			}
			const duration = 5 * time.Minute
			pass(duration) // until every request has been tried
			e.locked(func() { clear(e.sent) })
			pass(duration)
			for tenant := range takes {
				used := time.Duration(e.count(ofTenant(tenant))) * takes[tenant]
				assert.InEpsilon(t, 8.0/3, used.Seconds()/duration.Seconds(), 0.1, "slots of %s", tenant)
			}
			e.locked(func() { assert.Equal(t, 8, e.peak) })
		})
	})
	t.Run("slow requests borrow all slots but one", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, evenly(), func(request) behavior { return behavior{takes: 3 * time.Second} })
			for i := range 100 {
				e.subscribe(request{name: fmt.Sprint(i)})
			}
			pass(time.Minute)
			e.locked(func() { assert.Equal(t, 7, e.peak) })
		})
	})
	t.Run("a new request of another group is sent at once while others hang", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, noJitter, func(r request) behavior {
				return behavior{takes: map[string]time.Duration{"hangs": time.Hour}[r.group]}
			})
			for i := range 100 {
				e.subscribe(request{name: fmt.Sprint(i), group: "hangs"})
			}
			pass(time.Second)
			e.subscribe(request{tenant: "new"})
			pass(tick)
			assert.Equal(t, 1, e.count(ofTenant("new")))
		})
	})
	t.Run("a slow request of a modest tenant passes those of busy ones", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, evenly(), func(request) behavior { return behavior{takes: 3 * time.Second} })
			for i := range 400 {
				e.subscribe(request{name: fmt.Sprint(i), tenant: fmt.Sprint(i % 4)})
			}
			e.subscribe(request{tenant: "modest"})
			pass(20 * interval)
			assert.GreaterOrEqual(t, e.count(ofTenant("modest")), 20)
		})
	})
	t.Run("a new request of a tenant with many quick ones is not starved by slow ones", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, evenly(), func(r request) behavior {
				if r.tenant == "quick" {
					return behavior{takes: 100 * time.Millisecond}
				}
				return behavior{takes: 3 * time.Second}
			})
			for i := range 100 {
				e.subscribe(request{name: fmt.Sprint(i), tenant: "quick"})
				e.subscribe(request{tenant: fmt.Sprint(i)})
			}
			pass(10 * time.Minute)
			e.subscribe(request{name: "new", tenant: "quick"})
			pass(timeout)
			assert.Positive(t, e.count(func(r request) bool { return r.name == "new" }))
		})
	})
	t.Run("the accounts of tenants that have left are removed", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, noJitter, func(request) behavior { return behavior{} })
			e.subscribe(request{tenant: "stays"})
			e.subscribe(request{tenant: "leaves"})
			pass(time.Second)
			e.Unsubscribe("leaves/")
			pass(2 * forgetAfter)
			e.mu.Lock()
			defer e.mu.Unlock()
			assert.Len(t, e.pools[Pool{Slots: 8}].accounts, 1)
		})
	})
}

func TestPause(t *testing.T) {
	limited := func(wait time.Duration) func(request) behavior {
		return func(r request) behavior {
			if r.tenant == "limited" {
				return behavior{fails: true, retryAfter: wait}
			}
			return behavior{}
		}
	}
	t.Run("stops the requests to that server only, and says so", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, noJitter, limited(100*time.Second))
			e.subscribe(request{tenant: "limited"})
			e.subscribe(request{tenant: "same"})
			e.subscribe(request{tenant: "other", pool: "other"})
			pass(99 * time.Second)
			assert.Equal(t, 1, e.count(ofTenant("limited")))
			assert.Equal(t, 1, e.count(ofTenant("same")))
			assert.Equal(t, 7, e.count(ofTenant("other")))
			samples, _, _ := e.Samples("same/", time.Now())
			assert.Equal(t, "Paused", samples[0].Reason)
			pass(2 * time.Second)
			assert.Equal(t, 2, e.count(ofTenant("same")))
		})
	})
	t.Run("is bounded", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, noJitter, limited(24*time.Hour))
			e.subscribe(request{tenant: "limited"})
			pass(MaxRetryAfter + time.Second)
			assert.Equal(t, 2, e.count(ofTenant("limited")))
		})
	})
	t.Run("after a background request lets the others go on", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, noJitter, limited(100*time.Second))
			e.subscribe(request{tenant: "limited", background: true})
			e.subscribe(request{tenant: "same"})
			pass(99 * time.Second)
			assert.Equal(t, 1, e.count(ofTenant("limited")))
			assert.Equal(t, 7, e.count(ofTenant("same")))
		})
	})
}

func TestRetryAfter(t *testing.T) {
	now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	in := func(d time.Duration) string { return now.Add(d).Format(http.TimeFormat) }
	for name, c := range map[string]struct {
		status      int
		value, date string
		want        time.Duration
	}{
		"reads seconds":                       {429, "30", "", 30 * time.Second},
		"reads a date":                        {503, in(time.Minute), "", time.Minute},
		"compares a date with the server's":   {429, in(time.Hour + time.Minute), in(time.Hour), time.Minute},
		"ignores a date in the past":          {429, in(-time.Minute), "", 0},
		"ignores a negative number":           {429, "-1", "", 0},
		"ignores a number that is too large":  {429, "99999999999999999999", "", 0},
		"ignores a response without a header": {429, "", "", 0},
		"ignores another status":              {200, "30", "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			resp := &http.Response{StatusCode: c.status, Header: http.Header{"Retry-After": {c.value}, "Date": {c.date}}}
			assert.Equal(t, c.want, RetryAfter(resp, now))
		})
	}
}
