package prometheus

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

const podWindow = 30 * time.Second

func perPod(q *MetricQuery) { q.PodLabel, q.PodWindow = "pod", podWindow }

// podVector is a result with a series for each "name=value", evaluated some time ago.
func podVector(age time.Duration, pods ...string) func() string {
	return func() string {
		all := make([]string, len(pods))
		for i, pod := range pods {
			name, value, _ := strings.Cut(pod, "=")
			all[i] = fmt.Sprintf(`{"metric":{"pod":%q},"value":[%d,%q]}`, name, time.Now().Add(-age).Unix(), value)
		}
		return "[" + strings.Join(all, ",") + "]"
	}
}

func podValues(t *testing.T, s scaling.Sample) map[string]float64 {
	t.Helper()
	require.NotNil(t, s.Usage, s.Reason)
	values := map[string]float64{}
	for name, pod := range s.Usage.Pods {
		values[name] = pod.Value
	}
	return values
}

func TestPerPodQuery(t *testing.T) {
	run := func(name string, result func() string, check func(t *testing.T, e *env)) {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := newEnv(t)
				e.main.vectors["q"] = result
				e.Subscribe("a", interval, load("q", perPod))
				e.Subscribe("b", interval, load("q", perPod, func(q *MetricQuery) { q.Target = "api" }))
				e.start(t)
				pass(time.Second)
				check(t, e)
			})
		})
	}
	run("is sent once, and its usage is shared", podVector(2*time.Second, "web-1=0.25", "api-1=2"), func(t *testing.T, e *env) {
		t.Helper()
		s := e.sample(t, "a")
		assert.Equal(t, scaling.Valid, s.Validity)
		assert.Equal(t, map[string]float64{"web-1": 0.25, "api-1": 2}, podValues(t, s))
		assert.WithinDuration(t, epoch.Add(-2*time.Second), s.Usage.Pods["web-1"].At, 0)
		assert.Equal(t, podWindow, s.Usage.Pods["web-1"].Window)
		assert.Same(t, s.Usage, e.sample(t, "b").Usage)
		assert.Equal(t, 1, e.main.count())
	})
	run("leaves only the pod of a bad series unmeasured",
		podVector(0, "ok=1", "idle=0", "nan=NaN", "inf=+Inf", "negative=-1", "twice=1", "twice=1", "=5"), func(t *testing.T, e *env) {
			t.Helper()
			assert.Equal(t, map[string]float64{"ok": 1, "idle": 0}, podValues(t, e.sample(t, "a")))
		})
	run("dates no sample after its arrival", podVector(-3*time.Second, "web-1=1"), func(t *testing.T, e *env) {
		t.Helper()
		assert.WithinDuration(t, epoch, e.sample(t, "a").Usage.Pods["web-1"].At, 0)
	})
	for label, age := range map[string]time.Duration{
		fmt.Sprint(epoch.Unix()-100, ".25"): 100 * time.Second, fmt.Sprint(epoch.Unix()-40, ".0"): 0, "NaN": 0, "1e300": 0, "soon": 0,
	} {
		result := fmt.Sprintf(`[{"metric":{"pod":"web-1","autoscale_sample_time":%q},"value":[%d,"1"]}]`, label, epoch.Unix())
		run("dates only an old sample by its label: "+label, func() string { return result }, func(t *testing.T, e *env) {
			t.Helper()
			assert.WithinDuration(t, epoch.Add(-age), e.sample(t, "a").Usage.Pods["web-1"].At, 0)
		})
	}
	run("may only scale up if it is stale", podVector(2*time.Minute, "web-1=1"), func(t *testing.T, e *env) {
		t.Helper()
		assert.Equal(t, scaling.ScaleUpOnly, e.sample(t, "a").Validity)
	})
	run("raises the last valid usage by a partial one", podVector(0, "up=1", "down=5", "gone=3"), func(t *testing.T, e *env) {
		t.Helper()
		before := e.sample(t, "a")
		e.main.set(func(f *fakeAPI) {
			f.warning, f.vectors["q"] = `"isPartial":true,`, podVector(0, "up=2", "down=1", "new=0")
		})
		pass(interval)
		s := e.sample(t, "a")
		assert.Equal(t, scaling.Valid, s.Validity)
		assert.Equal(t, map[string]float64{"up": 2, "down": 5, "gone": 3}, podValues(t, s))
		assert.Same(t, s.Usage, e.sample(t, "b").Usage)
		assert.Equal(t, 1.0, before.Usage.Pods["up"].Value, "a usage never changes")
		pass(time.Minute)
		assert.Equal(t, scaling.ScaleUpOnly, e.sample(t, "a").Validity)
		assert.Equal(t, map[string]float64{"up": 2, "down": 1, "new": 0}, podValues(t, e.sample(t, "a")))
	})
	many := make([]string, 2*DefaultMaxSeries)
	for i := range many {
		many[i] = fmt.Sprintf("checkout-frontend-7d9f8b6c5d-%05d=0.123456789", i)
	}
	run("keeps every pod of a large namespace", podVector(0, many...), func(t *testing.T, e *env) {
		t.Helper()
		assert.Len(t, podValues(t, e.sample(t, "a")), len(many))
	})
}

func TestCheckQueryWithPodLabel(t *testing.T) {
	for query, accepted := range map[string]bool{
		`sum by (pod) (rate(x{namespace=$namespace}[1m]))`: true,
		`sum without (container) (x)`:                      true,
		`x`:                                                true,
		`sum(x)`:                                           false,
		`100 * sum by (container) (x) / 2`:                 false,
		`sum without (pod) (x)`:                            false,
		`scalar(x)`:                                        false,
	} {
		t.Run(query, func(t *testing.T) {
			errs := CheckQuery(query, QueryLimits{PodLabel: "pod"})
			if accepted {
				assert.Empty(t, errs)
				return
			}
			require.Len(t, errs, 1)
			assert.ErrorContains(t, errs[0], `no label "pod"`)
		})
	}
}
