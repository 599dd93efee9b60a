//go:build release

package e2e

import (
	"context"
	"fmt"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// Loads in items per second. loadOf9 is just below 900 so that noise does not add a tenth replica.
const (
	loadOf9      = 880
	loadAboveMax = 10000
	loadOf8      = 780
)

// The window and intervals are short so that each case takes about a minute.
const (
	window       = 20
	downInterval = 10
	upStep       = 4
	downStep     = 6
)

// closedLoop scales a real service on metrics from a real Prometheus.
func (w *testEnv) closedLoop() {
	ups := map[string]scaleUp{}
	d := deployment(shop, service, 2)
	p := profile("items", load)
	a := builders.MakeAutoScaler(shop, service).Target(service).Metric("items", "items", fmt.Sprint(perReplica)).
		Bounds(2, 20).Poll(5).Steps(upStep, downStep).Window(window).DownInterval(downInterval).Tolerance("0").Obj()
	w.create(d, p, a)
	w.Cleanup(func() { w.setLoad(0); w.remove(a, d, p) })
	w.setLoad(150)
	w.waitForCondition(shop, service, v1alpha1.ConditionReady, v1alpha1.ReasonManaging)
	w.waitForReplicas(shop, service, 2, timeout)

	w.step("a load for 9 replicas: it converges step by step", func(w *testEnv) {
		ups["880/s, step 4"] = w.expectScaleUp(loadOf9, 2, 9)
	})
	w.step("a load for 100: it is capped at 20", func(w *testEnv) {
		ups["10,000/s, step 4"] = w.expectScaleUp(loadAboveMax, 9, 20)
		w.waitForCondition(shop, service, v1alpha1.ConditionScalingLimited, scaling.RuleAtMaxReplicas)
	})
	w.step("no load: it waits for the window, then goes down to 2, a step per interval", (*testEnv).expectScaleDown)
	w.step("a step that is not limited", func(w *testEnv) {
		w.updateAutoScaler(a, func(a *v1alpha1.AutoScaler) { a.Spec.Behavior.ScaleUpMaxStep = new(intstr.FromString("1000%")) })
		ups["780/s, no limit"] = w.expectScaleUp(loadOf8, 2, 8)
	})
	w.step("rows about bad metrics and about what keeps from writing", (*testEnv).edgeCases)
	w.report("%s", latencyTable(ups, []string{"880/s, step 4", "10,000/s, step 4", "780/s, no limit"}))
	o := w.orders()
	w.report("Of %d orders %d were not taken.", o.Answered+o.Failed, o.Failed)
	for _, f := range o.Failures {
		w.Logf("%s %s", f.Time.Format(time.TimeOnly), f.Error)
	}
	for _, c := range w.recorder.since(shop, service, time.Time{}) {
		if c.from != 0 {
			assert.Equal(w, binding.FieldManager, c.by, "only the operator may change replicas")
		}
	}
}

// expectScaleUp sets a load and checks the final replica count and the step limit per poll interval.
func (w *testEnv) expectScaleUp(items int, from, to int32) scaleUp {
	w.Helper()
	a, err := w.autoscaler(w.Context(), shop, service)
	require.NoError(w, err)
	since := time.Now()
	w.setLoad(items)
	w.waitForReplicas(shop, service, to, 2*timeout)
	w.eventually("every replica to have served", timeout, func(context.Context) error {
		served, created := w.orders().First, w.recorder.podsSince(since)
		if len(created) < int(to-from) {
			return fmt.Errorf("only %d pods created", len(created))
		}
		for _, p := range created {
			if served[p.name].IsZero() {
				return fmt.Errorf("%s has not served a request", p.name)
			}
		}
		return nil
	})
	changes := w.recorder.since(shop, service, since)
	require.NotEmpty(w, changes)
	assert.Equal(w, from, changes[0].from)
	for _, c := range changes {
		assert.Greater(w, c.to, c.from, "unexpected scale-down: %+v", changes)
	}
	if limit := a.Spec.Behavior.ScaleUpMaxStep; limit.Type == intstr.Int {
		assert.True(w, withinStepLimit(changes, limit.IntVal, 5*time.Second), "a step of %s per poll interval: %+v", limit, changes)
	}
	up := w.scaleUp(since)
	w.report("- %d items/s: %d → %d replicas in %d writes; all serving after %.1f s", items, up.from, up.to, up.steps, up.served.Seconds())
	return up
}

// withinStepLimit reports whether the changes add at most limit replicas per poll interval. An
// interval starts with the first write after the previous interval. Times are accurate to a second, so
// a write near a boundary may belong to either interval.
func withinStepLimit(changes []change, limit int32, poll time.Duration) bool {
	if len(changes) == 0 {
		return true
	}
	first := changes[0]
	for i, c := range changes {
		if c.to-first.from > limit || c.seen.Sub(first.seen) > poll+time.Second {
			return false
		}
		rest := changes[i+1:]
		if (len(rest) == 0 || rest[0].seen.Sub(first.seen) >= poll-time.Second) && withinStepLimit(rest, limit, poll) {
			return true
		}
	}
	return false
}

func (w *testEnv) expectScaleDown() {
	since := time.Now()
	w.setLoad(0)
	w.waitForReplicas(shop, service, 2, 2*timeout)
	changes := w.recorder.since(shop, service, since)
	require.NotEmpty(w, changes)
	assert.Equal(w, int32(20), changes[0].from)
	assert.GreaterOrEqual(w, changes[0].seen.Sub(since), window*time.Second)
	path := "20"
	for i, c := range changes {
		path += fmt.Sprintf(" → %d", c.to)
		assert.Less(w, c.to, c.from, "unexpected scale-up: %+v", changes)
		assert.LessOrEqual(w, c.from-c.to, int32(downStep))
		if i > 0 {
			assert.GreaterOrEqual(w, c.seen.Sub(changes[i-1].seen), (downInterval-1)*time.Second)
		}
	}
	w.report("- no load: %s, the first step %.0f s after the load had gone (window %d s, query's range 15 s), then one in %d s at most",
		path, changes[0].seen.Sub(since).Seconds(), window, downInterval)
}

// updateAutoScaler mutates the latest version and retries on errors.
func (w *testEnv) updateAutoScaler(a *v1alpha1.AutoScaler, mutate func(*v1alpha1.AutoScaler)) {
	w.Helper()
	w.eventually("the change to be stored", timeout, func(ctx context.Context) error {
		now, err := w.autoscaler(ctx, a.Namespace, a.Name)
		if err != nil {
			return err
		}
		mutate(now)
		return w.client.Update(ctx, now)
	})
}
