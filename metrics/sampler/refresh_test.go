package sampler

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

const namespaces = 20

// ticker is a server that renews its values once per period, each time up to jitter late.
type ticker struct {
	origin         time.Time
	period, jitter time.Duration
}

// last returns the time of the latest refresh.
func (k *ticker) last(now time.Time) time.Time {
	for since := now.Sub(k.origin).Truncate(k.period); ; since -= k.period {
		late := time.Duration(rand.New(rand.NewPCG(uint64(since.Seconds()), 1)).Float64() * float64(k.jitter))
		if at := k.origin.Add(since + late); !at.After(now) {
			return at
		}
	}
}

// follower polls one server for several namespaces, and records how old each value is when it first wakes its subscriber.
type follower struct {
	*env
	delays []time.Duration
}

func follow(t *testing.T, measured func(now time.Time) time.Time) *follower {
	t.Helper()
	f, known := &follower{}, map[Subscriber]time.Time{}
	f.env = startEnv(t, evenly(), func(request) behavior {
		return behavior{takes: 10 * time.Millisecond, measured: measured(time.Now())}
	})
	f.locked(func() {
		f.woken = func(id Subscriber, newest time.Time) {
			if newest.After(known[id]) {
				known[id], f.delays = newest, append(f.delays, time.Since(newest))
			}
		}
	})
	for i := range namespaces {
		f.subscribe(request{name: "pods", tenant: fmt.Sprint(i)})
	}
	return f
}

// observe returns the delays and the number of requests of the next period.
func (f *follower) observe(d time.Duration) (delays []time.Duration, requests int) {
	all := func(request) bool { return true }
	before := f.count(all)
	f.locked(func() { f.delays = nil })
	pass(d)
	f.locked(func() { delays = slices.Clone(f.delays) })
	return delays, f.count(all) - before
}

func mean(delays []time.Duration) (sum time.Duration) {
	for _, d := range delays {
		sum += d
	}
	return sum / time.Duration(len(delays))
}

func TestRefresh(t *testing.T) {
	const (
		soon      = 1500 * time.Millisecond
		probeGap  = 500 * time.Millisecond
		observed  = 4 * searchEvery
		scheduled = namespaces * int(observed/interval)
	)
	for _, period := range []time.Duration{interval, 2 * interval, time.Minute} {
		for offset := time.Duration(0); offset < period; offset += period / 7 {
			t.Run(fmt.Sprintf("is followed at a period of %s and an offset of %s", period, offset.Round(time.Second)), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					f := follow(t, (&ticker{origin: time.Now().Add(-time.Hour + offset), period: period}).last)
					pass(period + 2*interval)
					delays, requests := f.observe(observed)
					assert.GreaterOrEqual(t, len(delays), namespaces*int(observed/period-1), "every value wakes its subscriber")
					assert.Less(t, slices.Max(delays), soon)
					assert.Less(t, requests, scheduled+4*(namespaces+int(period/probeGap)))
				})
			})
		}
	}
	t.Run("is found again after the server has restarted", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			server := ticker{origin: time.Now().Add(-time.Hour), period: interval}
			f := follow(t, server.last)
			pass(time.Minute)
			f.locked(func() { server.origin = server.origin.Add(5 * time.Second) })
			pass(searchEvery)
			delays, _ := f.observe(time.Minute)
			assert.Less(t, slices.Max(delays), soon)
		})
	})
	t.Run("does better than a random phase if refreshes take up to 4 s longer", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			delays, _ := follow(t, (&ticker{origin: time.Now().Add(-time.Hour), period: interval, jitter: 4 * time.Second}).last).observe(5 * observed)
			assert.Less(t, mean(delays), interval/2)
		})
	})
	// At one such period, the same few delays recur after each search, and their mean is up to about a second off.
	t.Run("does as well as a random phase over the periods that do not fit the interval", func(t *testing.T) {
		var means []time.Duration
		for _, seconds := range []int{16, 17, 19, 22, 23, 26, 28, 29} {
			synctest.Test(t, func(t *testing.T) {
				delays, _ := follow(t, (&ticker{origin: time.Now().Add(-time.Hour), period: time.Duration(seconds) * time.Second}).last).observe(observed)
				means = append(means, mean(delays))
			})
		}
		assert.InDelta(t, (interval / 2).Seconds(), mean(means).Seconds(), 0.5)
	})
	t.Run("leaves the polls spread if each response has new values", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			f := follow(t, func(now time.Time) time.Time { return now.Truncate(time.Second) })
			pass(time.Minute)
			_, requests := f.observe(observed)
			assert.LessOrEqual(t, requests, scheduled+4*maxChanges)
			f.locked(func() { f.peak = 0 })
			pass(time.Minute)
			f.locked(func() { assert.LessOrEqual(t, f.peak, 2) })
		})
	})
	t.Run("is not searched for long at a server whose values are stuck", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			_, requests := follow(t, func(time.Time) time.Time { return start }).observe(observed)
			assert.Less(t, requests, scheduled+namespaces+4*int(searchFor/probeGap))
		})
	})
	for name, b := range map[string]behavior{"slow": {takes: 2 * time.Second}, "failing": {fails: true}} {
		t.Run("is not searched for at a "+name+" server", func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				if !b.fails {
					b.measured = time.Now()
				}
				e := startEnv(t, noJitter, func(request) behavior { return b })
				e.subscribe(request{name: "pods"})
				pass(4*interval - time.Second)
				assert.Equal(t, 4, e.count(func(request) bool { return true }))
			})
		})
	}
}
