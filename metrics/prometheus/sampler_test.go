package prometheus

import (
	"fmt"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

// seven is the valid sample that most servers here answer with.
var seven = scaling.Sample{Value: 7, Validity: scaling.Valid}

func TestEqualQueriesAreSentOncePerInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		for i := range 100 {
			e.Subscribe(Subscriber(fmt.Sprint("a/", i)), interval, load(fmt.Sprint("q", i%4)))
		}
		e.start(t)
		pass(10*interval - time.Second)
		assert.Equal(t, 40, e.main.count(), "4 queries in 10 intervals")
		assert.Equal(t, 10, e.wakes("a/17"), "once per answer")
		assert.Equal(t, seven, e.sample(t, "a/17"))
		_, newest, _ := e.Samples("a/17", time.Now())
		assert.Equal(t, 14*time.Second, time.Since(newest))
	})
}

func TestFirstQueryIsSentSoonAndLaterOnesAtAPhaseOfTheInterval(t *testing.T) {
	cases := map[string]struct {
		interval time.Duration
		want     []int
	}{
		"of a usual interval": {15 * time.Second, []int{1, 7, 22, 37}},
		"of a long interval":  {50 * time.Second, []int{1, 25, 75, 125}},
		"of the shortest":     {time.Nanosecond, []int{0, 1, 2, 3}},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := newEnv(t)
				e.jitter = func() float64 { return 0.5 }
				e.start(t)
				e.Subscribe("a", c.interval, load("q"))
				pass(time.Duration(c.want[3])*time.Second + 900*time.Millisecond)
				assert.Equal(t, c.want, e.main.times("q"))
			})
		})
	}
}

func TestASharedQueryFollowsTheSubscriberWithTheShortestInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		e.start(t)
		e.Subscribe("seldom", 5*time.Minute, load("q"))
		pass(20 * time.Second)
		e.Subscribe("often", interval, load("q"))
		assert.Equal(t, seven, e.sample(t, "often"), "the last answer is for all")
		pass(40*time.Second - 1)
		assert.Equal(t, []int{0, 20, 30, 45}, e.main.times("q"))
		e.Unsubscribe("often")
		pass(10 * time.Minute)
		assert.Equal(t, []int{0, 20, 30, 45, 60, 300, 600}, e.main.times("q"))
	})
}

func TestSubscribersAreWokenByTheAnswerNearestToTheirInterval(t *testing.T) {
	for wanted, every := range map[int]time.Duration{
		40: 20 * time.Second, 20: 29 * time.Second, 2: 5 * time.Minute,
	} {
		synctest.Test(t, func(t *testing.T) {
			e := newEnv(t)
			e.main.delay = func(string) time.Duration { return 300 * time.Millisecond }
			e.Subscribe("often", interval, load("q"))
			e.Subscribe("a", every, load("q"))
			e.start(t)
			pass(10*time.Minute - time.Second)
			assert.Equal(t, 40, e.wakes("often"))
			assert.Equal(t, wanted, e.wakes("a"), every)
		})
	}
}

func TestOneQueryAnswersForAllTargets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		limited := func(target string) []MetricQuery {
			all := e.forMany("flood-1", "flood-2", "api")
			all[0].MaxSeries, all[0].Target = 2, target
			return all
		}
		e.Subscribe("web", interval, limited("web"))
		e.Subscribe("idle", interval, limited("idle"))
		e.start(t)
		pass(time.Second)
		assert.Equal(t, seven, e.sample(t, "web"), "other series cannot displace a subscriber's")
		assert.Equal(t, ReasonNoData, e.sample(t, "idle").Reason)

		e.Subscribe("api", interval, limited("api"))
		_, _, ready := e.Samples("api", time.Now())
		assert.False(t, ready, "its series was left out before it subscribed")
		pass(interval)
		assert.Equal(t, seven, e.sample(t, "api"))
		assert.Equal(t, 2, e.main.count())
	})
}

func TestTheQueriesOfAMetricAreSentTogetherAndInOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		e.main.delay = func(string) time.Duration { return time.Second }
		e.main.vectors["age"] = func() string { return fmt.Sprintf(`[{"metric":{},"value":[%d,"300"]}]`, time.Now().Unix()) }
		e.Subscribe("a", interval, load("depth", func(q *MetricQuery) {
			q.ArrivalRate, q.Freshness, q.MaxSourceAge = "arrivals", "age", time.Minute
		}))
		e.start(t)
		pass(2500 * time.Millisecond)
		_, _, ready := e.Samples("a", time.Now())
		assert.False(t, ready, "nothing is known before all is")
		pass(interval)
		assert.Equal(t, []int{0, 15}, e.main.times("depth"))
		assert.Equal(t, []int{1, 16}, e.main.times("arrivals"))
		assert.Equal(t, []int{2, 17}, e.main.times("age"))
		assert.Equal(t, scaling.Sample{Value: 7, ArrivalRate: 7, Validity: scaling.ScaleUpOnly, Reason: ReasonStaleSource}, e.sample(t, "a"))
		assert.Equal(t, 1, e.wakes("a"), "once per metric")
		assert.Equal(t, 1, e.main.peak, "in one slot")
		assert.Equal(t, []string{"requests main  1s", "requests main  1s", "requests main  1s"}, e.observed)
	})
}

func TestFC9_OneFailedQueryChangesNothing(t *testing.T) {
	failures := map[string]struct {
		change func(*fakeAPI)
		want   scaling.Sample // once the last valid sample is too old
	}{
		"an error":          {func(f *fakeAPI) { f.status = http.StatusBadGateway }, scaling.Sample{Reason: ReasonServerError}},
		"a timeout":         {func(f *fakeAPI) { f.delay = func(string) time.Duration { return time.Hour } }, scaling.Sample{Reason: ReasonTimeout}},
		"no series":         {func(f *fakeAPI) { f.vectors["q"] = func() string { return "[]" } }, scaling.Sample{Reason: ReasonNoData}},
		"NaN":               {func(f *fakeAPI) { f.value = "NaN" }, scaling.Sample{Reason: scaling.ReasonInvalidValue}},
		"an old, low value": {func(f *fakeAPI) { f.vectors["q"] = old("0") }, scaling.Sample{Validity: scaling.ScaleUpOnly, Reason: ReasonStaleSample}},
	}
	for name, c := range failures {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := newEnv(t)
				e.start(t)
				e.Subscribe("a", interval, load("q"))
				pass(time.Second)
				e.main.set(c.change)
				pass(time.Minute - 2*time.Second)
				kept := seven
				kept.Outdated = true
				if c.want.Validity == scaling.Invalid {
					kept.Failing = c.want.Reason
				}
				assert.Equal(t, kept, e.sample(t, "a"))
				pass(2 * time.Second)
				assert.Equal(t, c.want, e.sample(t, "a"))
			})
		})
	}
}

// old is a result with a sample of two minutes ago.
func old(value string) func() string {
	return func() string {
		return fmt.Sprintf(`[{"metric":{},"value":[%d,%q]}]`, time.Now().Add(-2*time.Minute).Unix(), value)
	}
}

func TestADoubtfulSampleCanRaiseTheLastValidOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		e.Subscribe("a", interval, load("q", func(q *MetricQuery) { q.ArrivalRate = "rate" }))
		e.start(t)
		pass(time.Second)
		e.main.set(func(f *fakeAPI) { f.vectors["q"], f.vectors["rate"] = old("9"), old("1") })
		pass(interval)
		assert.Equal(t, scaling.Sample{Value: 9, ArrivalRate: 7, Validity: scaling.Valid, Outdated: true}, e.sample(t, "a"))
		samples, _, _ := e.Samples("a", time.Now())
		assert.Equal(t, epoch, samples[0].At.UTC(), "an average is still one over the replicas of that time")
		pass(time.Minute)
		assert.Equal(t, scaling.Sample{Value: 9, ArrivalRate: 1, Validity: scaling.ScaleUpOnly, Reason: ReasonStaleSample}, e.sample(t, "a"))
	})
}

// A sample that is not valid would restart the scale-down window.
func TestFC9_OneFailedFreshnessQueryLeavesTheSampleValid(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		e.start(t)
		e.Subscribe("a", interval, load("q", func(q *MetricQuery) { q.Freshness, q.MaxSourceAge = "age", time.Minute }))
		pass(time.Second)
		e.main.set(func(f *fakeAPI) { f.value, f.delay = "8", slow("age") })
		pass(interval + DefaultTimeout)
		assert.Equal(t, scaling.Sample{Value: 8, Validity: scaling.Valid, Outdated: true}, e.sample(t, "a"))
	})
}

func TestALongIntervalOutlivesTheMaximumAge(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		stop := e.start(t)
		e.Subscribe("rare", 5*time.Minute, load("q"))
		pass(time.Second)
		stop()
		at := func(age time.Duration) string {
			samples, _, ready := e.Samples("rare", epoch.Add(age))
			require.True(t, ready)
			return samples[0].Reason
		}
		assert.Empty(t, at(5*time.Minute+15*time.Second), "the next answers may take so long")
		assert.Equal(t, ReasonTimeout, at(5*time.Minute+16*time.Second))
	})
}

func TestAfterAnOutageTheFirstAnswerComesWithinAnInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		e.start(t)
		for i := range 300 {
			e.Subscribe(Subscriber(fmt.Sprint(i)), interval, load(fmt.Sprint("q", i)))
		}
		pass(time.Second)
		e.main.set(func(f *fakeAPI) { f.delay = func(string) time.Duration { return time.Hour } })
		pass(10 * time.Minute)
		assert.Equal(t, ReasonTimeout, e.sample(t, "42").Reason, "also for those that wait for a slot")
		e.main.set(func(f *fakeAPI) { f.delay = func(string) time.Duration { return 0 } })
		pass(interval)
		for i := range 300 {
			assert.Equal(t, seven, e.sample(t, Subscriber(fmt.Sprint(i))))
		}
	})
}

func TestAQueryThatNeverGetsASlotIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t, func(e *Endpoint) { e.MaxConcurrentQueries = 1 })
		e.main.delay = func(string) time.Duration { return time.Hour }
		e.start(t)
		for i := range 100 {
			e.Subscribe(Subscriber(fmt.Sprint(i)), interval, load(fmt.Sprint("q", i)))
		}
		pass(59 * time.Second)
		ready := func() (n int) {
			for i := range 100 {
				if _, _, ok := e.Samples(Subscriber(fmt.Sprint(i)), time.Now()); ok {
					n++
				}
			}
			return n
		}
		assert.Equal(t, 11, ready(), "one per timeout")
		pass(2 * time.Second)
		assert.Equal(t, 100, ready())
		assert.Equal(t, 1, e.main.peak)
	})
}

func TestASlowProfileUsesOnlyTheSlotsThatOthersLeave(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t, func(e *Endpoint) { e.MaxConcurrentQueries = 7 })
		e.main.delay = func(expr string) time.Duration {
			if expr[0] == 's' {
				return time.Hour
			}
			return 50 * time.Millisecond
		}
		for i := range 50 {
			slow := load(fmt.Sprint("s", i), func(q *MetricQuery) { q.Profile = "slow" })
			e.Subscribe(Subscriber(slow[0].Load), interval, slow)
			e.Subscribe(Subscriber(fmt.Sprint("q", i)), interval, load(fmt.Sprint("q", i)))
			e.Subscribe(Subscriber(fmt.Sprint("other/", i)), interval, load(fmt.Sprint("q", i), func(q *MetricQuery) { q.Endpoint = "other" }))
		}
		e.start(t)
		pass(4*interval - time.Second)
		assert.Equal(t, 7, e.main.peak)
		assert.Equal(t, 50*4, e.other.count())
		for i := range 50 {
			assert.Len(t, e.main.times(fmt.Sprint("q", i)), 4)
		}
	})
}

func TestReplacedSubscriptionKeepsWhatItShares(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		e.start(t)
		e.Subscribe("a", interval, append(load("kept"), load("dropped")...))
		pass(time.Second)
		e.main.set(func(f *fakeAPI) { f.status = http.StatusBadGateway })
		pass(interval)
		e.Subscribe("a", interval, load("kept"))
		assert.Equal(t, scaling.Sample{Value: 7, Validity: scaling.Valid, Outdated: true}, e.sample(t, "a"), "with its last valid sample")
		pass(interval)
		assert.Len(t, e.main.times("kept"), 3)
		assert.Len(t, e.main.times("dropped"), 2)
		e.Subscribe("a", interval, append(load("kept"), load("kept")...))
		e.Subscribe("a", interval, load("kept"))
		pass(interval)
		assert.Len(t, e.main.times("kept"), 4)
	})
}

func TestQueryWithoutSubscribersEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t, func(e *Endpoint) { e.MaxConcurrentQueries = 1 })
		e.main.delay = func(string) time.Duration { return time.Hour }
		e.Subscribe("a", interval, load("q"))
		e.Subscribe("b", interval, load("q"))
		e.Unsubscribe("a")
		e.Unsubscribe("never subscribed")
		e.start(t)
		pass(time.Second)
		e.Subscribe("c", interval, load("waiting"))
		pass(time.Second)
		e.Unsubscribe("b")
		e.Unsubscribe("c")
		pass(10 * interval)
		assert.Equal(t, 1, e.main.count())
		assert.Zero(t, e.sampler.Backlog())
		assert.Empty(t, e.woken)
		_, _, ready := e.Samples("a", time.Now())
		assert.False(t, ready)
	})
}

func TestStoppedSamplerKeepsWhatItKnows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		stop := e.start(t)
		e.Subscribe("a", interval, load("q"))
		pass(time.Second)
		e.main.set(func(f *fakeAPI) { f.delay = func(string) time.Duration { return time.Hour } })
		pass(interval)
		require.Equal(t, 1, e.main.running)
		stop()
		assert.Zero(t, e.main.running)
		assert.Equal(t, seven, e.sample(t, "a"), "stopping is no failure of the metric")
		assert.Equal(t, 1, e.wakes("a"))

		e.main.set(func(f *fakeAPI) { f.delay = func(string) time.Duration { return 0 } })
		e.start(t)
		synctest.Wait()
		assert.Equal(t, 3, e.main.count(), "it can run again")
	})
}

func TestSubscribersLearnOfFailuresToo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		e.main.delay = func(expr string) time.Duration { return map[string]time.Duration{"hangs": time.Hour}[expr] }
		e.Subscribe("answered", interval, load("quick"))
		e.Subscribe("failed", interval, load("hangs"))
		e.Subscribe("unknown", interval, load("quick", func(q *MetricQuery) { q.Endpoint = "gone" }))
		e.start(t)
		pass(interval - time.Second)
		e.mu.Lock()
		defer e.mu.Unlock()
		assert.Equal(t, map[Subscriber]int{"answered": 1, "failed": 1, "unknown": 1}, e.woken)
		assert.Equal(t, map[Subscriber]int{"failed": 1, "unknown": 1}, e.failed)
		assert.ElementsMatch(t, []string{"requests main  0s", "requests main Timeout 5s", "requests gone UnknownEndpoint 0s"}, e.observed)
	})
}

func TestTheFullTextOfAProblemIsLoggedWhenItBegins(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		warn := func(text string) {
			e.main.set(func(f *fakeAPI) { f.warning = text })
			pass(3 * interval)
		}
		e.start(t)
		e.Subscribe("a", interval, load("q"))
		const rival = `{namespace="rival"} is incomplete, token=hunter2`
		warn(fmt.Sprintf(`"warnings":[%q],`, rival))
		samples, _, _ := e.Samples("a", time.Now())
		assert.Contains(t, samples[0].Message, "the operator's log")
		assert.NotContains(t, samples[0].Message, "rival")
		warn("")
		warn(fmt.Sprintf(`"warnings":[%q],`, rival))
		e.mu.Lock()
		defer e.mu.Unlock()
		logged := `{namespace="rival"} is incomplete, token=…`
		assert.Equal(t, []string{logged, logged}, e.logged, "not at every poll")
	})
}
