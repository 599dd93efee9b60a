package prometheus

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

const (
	patternOfQ = "(q\n)[8d:1800s]"
	// yesterdayOfQ is for two and a half hours from two minutes before this time of yesterday on.
	yesterdayOfQ = "(q\n)[9000s:60s] offset 77520s"
)

// past turns a query into that for its past.
func past(q *MetricQuery) {
	q.Tenant, q.MaxAge = PastTenant, PastLength
	for i := range q.PastDays {
		q.PastDays[i] = time.Duration(i+1) * 24 * time.Hour
	}
}

// matrixSeries is a series with values at a distance from each other; an empty one is missing.
func matrixSeries(labels string, start time.Time, step time.Duration, values ...string) string {
	var all []string
	for i, v := range values {
		if v != "" {
			all = append(all, fmt.Sprintf("[%d,%q]", start.Add(time.Duration(i)*step).Unix(), v))
		}
	}
	return `{"metric":{` + labels + `},"values":[` + strings.Join(all, ",") + `]}`
}

// daily is a week with the same load every day.
func daily(labels string) string {
	values := make([]string, 8*patternPerDay)
	for i := range values {
		values[i] = fmt.Sprint(i % patternPerDay)
	}
	return matrixSeries(labels, epoch.Add(-8*24*time.Hour), 30*time.Minute, values...)
}

// withPast subscribes "a" to q and its past, which has a daily pattern.
func withPast(t *testing.T, yesterday ...string) *env {
	t.Helper()
	e := newEnv(t)
	e.main.vectors[patternOfQ] = func() string { return "[" + daily("") + "]" }
	e.main.vectors[yesterdayOfQ] = func() string {
		return "[" + matrixSeries("", epoch.Add(-24*time.Hour), time.Minute, yesterday...) + "]"
	}
	e.Subscribe("a", interval, append(load("q"), load("q", past)...))
	e.start(t)
	return e
}

func TestThePastIsMovedToTodayAndGapsAreNotKnown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := withPast(t, "", "5", "6", "", "", "NaN", "9")
		pass(time.Second)
		samples, _, _ := e.Samples("a", time.Now())
		require.Equal(t, scaling.Valid, samples[1].Validity)
		require.Len(t, *samples[1].Past, 1, "there is nothing of the other days")
		day := (*samples[1].Past)[0]
		assert.Equal(t, epoch.Add(time.Minute), day.Start.UTC())
		nan := float32(math.NaN())
		assert.Equal(t, fmt.Sprint([]float32{5, 6, nan, nan, nan, 9}), fmt.Sprint(day.Values))
	})
}

func TestThePastIsQueriedSeldomAndNeverAwaited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := withPast(t)
		e.jitter = func() float64 { return 0.5 }
		e.Subscribe("b", interval, load("other", past))
		pass(2 * time.Second)
		samples, _, ready := e.Samples("b", time.Now())
		require.True(t, ready)
		assert.Empty(t, samples[0].Reason)
		assert.Nil(t, samples[0].Past)
		pass(6 * time.Hour)
		assert.Equal(t, []int{60, 60 * 60, 3 * 60 * 60, 5 * 60 * 60}, e.main.times("(other\n)[8d:1800s]"))
		assert.Len(t, e.main.times(yesterdayOfQ), 4)
		assert.Empty(t, e.main.times("(other\n)[9000s:60s] offset 77520s"), "it has no daily pattern")
	})
}

func TestAnIncompletePastIsNotUsedButTheLastCompleteOneIsAndTheQueryIsRepeatedSoon(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(f *fakeAPI)
		reason string
	}{
		"a warning":         {func(f *fakeAPI) { f.warning = `"warnings":["a store is away"],` }, ReasonPartialResponse},
		"a partial answer":  {func(f *fakeAPI) { f.warning = `"isPartial":true,` }, ReasonPartialResponse},
		"an error":          {func(f *fakeAPI) { f.status = 503 }, ReasonServerError},
		"one day is slow":   {func(f *fakeAPI) { f.delay = slow(yesterdayOfQ) }, ReasonTimeout},
		"values of no time": {func(f *fakeAPI) { f.vectors[yesterdayOfQ] = func() string { return `[{"values":[1]}]` } }, ReasonBadResponse},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := withPast(t, "1", "2")
				pass(time.Second)
				e.main.set(tc.change)
				pass(PastLength - 2*time.Second)
				samples, _, _ := e.Samples("a", time.Now())
				require.NotNil(t, samples[1].Past)
				assert.Equal(t, []float32{1, 2}, (*samples[1].Past)[0].Values)
				pass(time.Minute)
				samples, _, _ = e.Samples("a", time.Now())
				assert.Nil(t, samples[1].Past)
				assert.Equal(t, tc.reason, samples[1].Reason)
				assert.Greater(t, len(e.main.times(patternOfQ)), 3)
			})
		})
	}
}

func TestAChangedQueryHasItsOwnPast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := withPast(t, "1", "2")
		pass(time.Second)
		e.Subscribe("a", interval, load("changed", past))
		assert.Nil(t, e.sample(t, "a").Past)
		pass(PastInterval)
		assert.NotEmpty(t, e.main.times("(changed\n)[8d:1800s]"))
		assert.Len(t, e.main.times(patternOfQ), 1)
	})
}

func slow(expr string) func(string) time.Duration {
	return func(asked string) time.Duration {
		if asked == expr {
			return time.Hour
		}
		return 0
	}
}

func TestOneQueryHasThePastOfAllTargets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		const web, idle = `"ns":"shop","app":"web"`, `"ns":"shop","app":"idle"`
		e.main.vectors[patternOfQ] = func() string {
			return "[" + daily(web) + "," + matrixSeries(idle, epoch.Add(-8*24*time.Hour), 30*time.Minute, "1", "1") + "]"
		}
		e.main.vectors[yesterdayOfQ] = func() string {
			start := epoch.Add(-24 * time.Hour)
			return "[" + matrixSeries(idle, start, time.Minute, "1") + "," + matrixSeries(web, start, time.Minute, "2") + "]"
		}
		for _, name := range []string{"web", "idle", "gone"} {
			e.Subscribe(Subscriber(name), interval, load("q", past, func(q *MetricQuery) {
				q.Target, q.Series = name, SeriesLabels{Namespace: "ns", Target: "app"}
			}))
		}
		e.start(t)
		pass(time.Second)
		assert.Len(t, e.main.times(yesterdayOfQ), 1)
		assert.Equal(t, []float32{2}, (*e.sample(t, "web").Past)[0].Values)
		assert.Nil(t, e.sample(t, "idle").Past)
		assert.Nil(t, e.sample(t, "gone").Past)
	})
}

func TestValuesFarApartCostNoMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		e.main.vectors[patternOfQ] = func() string { return "[" + daily("") + "]" }
		e.main.vectors[yesterdayOfQ] = func() string {
			return `[{"metric":{},"values":[[1,"1"],[900000000000000,"2"],[5,"3"]]}]`
		}
		e.Subscribe("a", interval, append(load("q"), load("q", past)...))
		e.start(t)
		pass(time.Second)
		samples, _, _ := e.Samples("a", time.Now())
		assert.Len(t, (*samples[1].Past)[0].Values, maxPastValues+2)
	})
}

// After a start all AutoScalers ask for their past, which takes long. Their samples do not wait for it.
func TestQueriesForThePastDelayNoSamples(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEnv(t)
		next := 0.0
		e.jitter = func() float64 { next += 0.618034; return next - float64(int(next)) }
		e.main.delay = func(expr string) time.Duration {
			if strings.Contains(expr, "[8d") {
				return 4 * time.Second
			}
			return 10 * time.Millisecond
		}
		const autoscalers = 1000
		for i := range autoscalers {
			expr := fmt.Sprint("q", i)
			profile := func(q *MetricQuery) { q.Profile = fmt.Sprint(i % 4) }
			e.Subscribe(Subscriber(expr), interval, append(load(expr, profile), load(expr, profile, past)...))
		}
		e.start(t)
		pass(10 * time.Minute)
		asked := 0
		for i := range autoscalers {
			times := e.main.asked[fmt.Sprint("q", i)]
			for k := range times[1:] {
				require.LessOrEqual(t, times[k+1]-times[k], interval+time.Second)
			}
			asked += len(e.main.asked[fmt.Sprint("(q", i, "\n)[8d:1800s]")])
		}
		assert.InDelta(t, 2*10*60/4, asked, 5, "two at a time")
	})
}
