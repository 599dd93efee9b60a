//go:build integration

package integration

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// Package scaling tests the policy itself. These tests check that the reconciler passes it the right
// input and applies its decision.

func TestFC56_TwoEvaluationsWithin50msTakeOneStep(t *testing.T) {
	h := newHarness(t)
	h.manage(2, h.autoscaler().Steps(2, 1))
	h.metrics.Value(2000)
	h.poll()
	h.advance(50 * time.Millisecond)
	h.poll()
	assert.Equal(t, int32(4), h.replicas())
	assert.Equal(t, int32(1), h.scaleWrites.Load())
}

// The other metric's endpoint may hang, or its query may be waiting for a slot.
func TestAMetricThatIsAwaitedDelaysNoScaleUp(t *testing.T) {
	h := newHarness(t)
	h.manage(4, h.autoscaler().Metric("slow", h.profile("slow"), "100"))
	h.sampler.pendingProfile = h.profile("slow")
	h.metrics.Value(100)
	a := h.poll()
	assert.Equal(t, int32(4), h.replicas())
	h.requireCondition(a, v1alpha1.ConditionReady, metav1.ConditionUnknown, v1alpha1.ReasonAwaitingSamples)
	h.metrics.Value(900)
	a = h.poll()
	assert.Equal(t, int32(9), h.replicas())
	h.requireCondition(a, v1alpha1.ConditionMetricsAvailable, metav1.ConditionUnknown, v1alpha1.ReasonAwaitingSamples)

	h.restart()
	h.sampler.pendingProfile = h.profile("slow")
	writes := h.statusWrites.Load()
	h.poll()
	assert.Equal(t, writes, h.statusWrites.Load(), "the stored status is still current")
}

// A scale write or a failed query triggers a reconcile before the next sample arrives.
func TestAnAverageIsMultipliedOnlyByTheReplicasThatItWasTakenOver(t *testing.T) {
	h := newHarness(t)
	average := builders.MakeMetricProfile(h.namespace + "-average").Obj()
	average.Spec.Semantics = v1alpha1.SemanticsPerReplicaAverage
	h.create(average)
	h.manage(10, builders.MakeAutoScaler(h.namespace, "web").Bounds(1, 100).Metric("load", average.Name, "100"))
	allReady := func() {
		d := h.getDeployment()
		d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.ReadyReplicas = *d.Spec.Replicas, *d.Spec.Replicas, *d.Spec.Replicas
		require.NoError(t, admin.Status().Update(t.Context(), d))
	}
	allReady()
	h.metrics.Value(150)
	h.poll()
	h.next()
	assert.Equal(t, int32(15), h.replicas(), "the new pods are not ready")
	allReady()
	h.poll()
	assert.Equal(t, int32(15), h.replicas(), "the sample is from before they were")
	h.next()
	assert.Equal(t, int32(23), h.replicas(), "a new sample")
	allReady()
	h.metrics.Warnings("a store is away")
	h.pollFor(time.Minute)
	assert.Equal(t, int32(23), h.replicas(), "an unchanged partial value is not a new sample")
}

func TestAverageAboveTheMaximum(t *testing.T) {
	// 2 Ready pods at three times the target call for 6, and the maximum is 4.
	begin := func(t *testing.T) *harness {
		t.Helper()
		h := newHarness(t)
		average := builders.MakeMetricProfile(h.namespace + "-average").Obj()
		average.Spec.Semantics = v1alpha1.SemanticsPerReplicaAverage
		h.create(average)
		h.manage(2, builders.MakeAutoScaler(h.namespace, "web").Bounds(1, 4).Metric("load", average.Name, "100"))
		d := h.getDeployment()
		d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.ReadyReplicas = 2, 2, 2
		require.NoError(t, admin.Status().Update(t.Context(), d))
		h.metrics.Value(300)
		h.requireCondition(h.poll(), v1alpha1.ConditionScalingLimited, metav1.ConditionTrue, scaling.RuleAtMaxReplicas)
		require.EqualValues(t, 4, h.replicas())
		return h
	}
	t.Run("causes no Warning if it falls once it shows the newest pod", func(t *testing.T) {
		h := begin(t)
		h.pollFor(30 * time.Second)
		h.metrics.Value(100)
		h.pollFor(2 * time.Minute)
		assert.Empty(t, h.events.take(scaling.RuleAtMaxReplicas))
	})
	t.Run("causes one Warning if it lasts for a minute", func(t *testing.T) {
		h := begin(t)
		h.pollFor(75 * time.Second)
		warnings := h.events.take(scaling.RuleAtMaxReplicas)
		require.Len(t, warnings, 1)
		assert.Regexp(t, "^Warning .* short of capacity", warnings[0])

		d := h.getDeployment()
		d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.ReadyReplicas = 4, 4, 4
		require.NoError(t, admin.Status().Update(t.Context(), d))
		h.pollFor(2 * time.Minute)
		assert.Empty(t, h.events.take(scaling.RuleAtMaxReplicas), "more Ready pods do not repeat it")
	})
}

func TestARecreatedOrRenamedDeploymentGetsTheCountOfItsPredecessorAtOnce(t *testing.T) {
	for _, name := range []string{"web", "renamed"} {
		h := newHarness(t)
		h.manage(20, h.autoscaler().Steps(1, 1).Window(300))
		h.metrics.Value(2000)
		h.poll()
		h.deleteDeployment()
		h.next()
		d := builders.Deployment(h.namespace, name, -1)
		h.create(d)
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.TargetRef.Name = name })
		h.metrics.Value(0) // no pod serves yet
		h.poll()
		require.NoError(t, admin.Get(t.Context(), h.key(name), d))
		assert.Equal(t, int32(20), *d.Spec.Replicas, name)
	}
}

func TestFC22_ADeploymentAtZeroIsLeftAloneUntilAPersonScalesItUp(t *testing.T) {
	h := newHarness(t)
	h.manage(0, h.autoscaler())
	h.metrics.Value(900)
	a := h.pollFor(time.Minute)
	assert.Zero(t, h.replicas())
	h.requireCondition(a, v1alpha1.ConditionTargetAvailable, metav1.ConditionFalse, v1alpha1.ReasonTargetAtZero)
	h.requireCondition(a, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonTargetAtZero)

	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.MinReplicas = 3 })
	h.poll()
	assert.Zero(t, h.replicas(), "a raised minimum does not revive it")

	h.scaleByHand(1)
	h.next()
	assert.Equal(t, int32(9), h.replicas())
}

func TestFC22_ADeploymentWithoutACountHasOne(t *testing.T) {
	h := newHarness(t)
	h.manage(-1, h.autoscaler().Bounds(1, 20))
	assert.Equal(t, int32(1), *h.poll().Status.TargetReplicas)
	assert.Zero(t, h.scaleWrites.Load())
}

func TestFC23_ALoweredMaximumObeysPauseAndDryRun(t *testing.T) {
	for name, change := range map[string]func(*v1alpha1.AutoScaler){
		"paused":  func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true },
		"dry run": func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = true },
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			h.manage(40, h.autoscaler().Bounds(2, 50))
			h.metrics.Value(4000)
			h.poll()
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.MaxReplicas = 5; change(a) })
			assert.Equal(t, int32(5), *h.next().Status.DesiredReplicas)
			assert.Equal(t, int32(40), h.replicas())
		})
	}
}

// The Deployment is created without spec.replicas while Prometheus is down.
func TestTheMinimumIsRestoredWhileNoMetricIsUsable(t *testing.T) {
	h := newHarness(t)
	h.metrics.Empty()
	h.manage(1, h.autoscaler().Bounds(4, 20).Steps(2, 2))
	h.requireCondition(h.poll(), v1alpha1.ConditionScalingLimited, metav1.ConditionTrue, scaling.RuleBelowMinReplicas)
	assert.Equal(t, int32(4), h.replicas(), "the minimum applies without steps")
	a := h.pollFor(spec.RefreshInterval + time.Minute)
	h.requireCondition(a, v1alpha1.ConditionScalingLimited, metav1.ConditionTrue, scaling.RuleAllMetricsInvalid)
	assert.Equal(t, int32(4), h.replicas())
}

func TestFC16_ADemandOfZeroStaysAtTheMinimumAndWritesNothing(t *testing.T) {
	h := newHarness(t)
	h.manage(15, h.autoscaler().Bounds(15, 60))
	h.metrics.Value(0)
	h.requireCondition(h.pollFor(time.Minute), v1alpha1.ConditionScalingLimited, metav1.ConditionTrue, scaling.RuleAtMinReplicas)
	settled := h.statusWrites.Load()
	h.pollFor(10 * time.Minute)
	assert.Zero(t, h.scaleWrites.Load())
	assert.Equal(t, settled, h.statusWrites.Load())
}

func TestFC11_AnEnormousLoadScalesToTheMaximumAndNotToTheMinimum(t *testing.T) {
	h := newHarness(t)
	h.manage(50, builders.MakeAutoScaler(h.namespace, "web").Bounds(1, 50).Metric("load", h.profile("total"), "100m"))
	for _, load := range []float64{214748365, 1e19, 1.7e308} { // past int32, past int64, the largest float
		h.metrics.Value(load)
		assert.Positive(t, *h.next().Status.RecommendedReplicas, load)
		assert.Equal(t, int32(50), h.replicas(), load)
	}
}

func TestWhenNothingIsKnownForLongTheCountIsRaisedToTheFloorAtOnce(t *testing.T) {
	h := newHarness(t)
	a := h.autoscaler().Steps(1, 1).Obj()
	a.Spec.Fallback = &v1alpha1.Fallback{FloorReplicas: 6, AfterSeconds: 60}
	h.deployment(3)
	h.create(a)
	silence := func() {
		h.metrics.Value(300)
		h.next()
		h.metrics.Empty()
		h.next()
		h.events.take()
	}
	silence()
	h.advance(30 * time.Second)
	silence()

	before := h.statusWrites.Load()
	for range 3 {
		h.restart()
		h.next()
		require.Equal(t, int32(3), h.replicas())
	}
	assert.LessOrEqual(t, h.statusWrites.Load()-before, int32(1), "the start of the outage is stored once")
	h.advance(5 * time.Second)
	result, err := h.reconcile("web")
	require.NoError(t, err)
	assert.InDelta(t, 10*time.Second, result.RequeueAfter, float64(time.Second), "requeue when the fallback is due")
	h.advance(result.RequeueAfter)
	h.requireCondition(h.poll(), v1alpha1.ConditionScalingLimited, metav1.ConditionTrue, scaling.RuleFallbackFloor)
	assert.Equal(t, int32(6), h.replicas(), "the floor ignores step limits")
	assert.Len(t, h.events.take(scaling.RuleFallbackFloor), 1)
}

// pause pauses the AutoScaler "web" for d.
func (h *harness) pause(d time.Duration) {
	h.Helper()
	until := metav1.NewTime(h.clock.Now().Add(d).Truncate(time.Second))
	h.edit(func(a *v1alpha1.AutoScaler) {
		a.Spec.Paused, a.Spec.PausedUntil, a.Spec.PauseReason = true, &until, "migration, ask Ada"
	})
}

func TestAPauseEndsByItself(t *testing.T) {
	h := bound(t)
	h.pause(time.Minute)
	hpa := builders.HPA(h.namespace, "meanwhile", "web")
	h.create(hpa)
	a := h.poll()
	message := h.requireCondition(a, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonPaused)
	assert.Contains(t, message, "until "+a.Spec.PausedUntil.UTC().Format(time.RFC3339))
	assert.Contains(t, message, "migration, ask Ada")
	h.requireCondition(a, v1alpha1.ConditionBound, metav1.ConditionFalse, v1alpha1.ReasonConflictingHPA)
	assert.Len(t, h.events.take(v1alpha1.ReasonPaused), 1)
	h.delete(hpa)

	h.scaleByHand(5)
	h.metrics.Value(900)
	h.advance(50 * time.Second)
	result, err := h.reconcile("web")
	require.NoError(t, err)
	require.Equal(t, int32(5), h.replicas())
	assert.LessOrEqual(t, result.RequeueAfter, 10*time.Second, "requeue when the pause ends")
	assert.Empty(t, h.events.take(v1alpha1.ReasonPaused))

	h.advance(result.RequeueAfter)
	a = h.poll()
	assert.Equal(t, int32(9), h.replicas())
	h.requireCondition(a, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonManaging)
	assert.Equal(t, v1alpha1.GuardClosed, h.binding().Spec.Guard)
	assert.Nil(t, a.Status.Contention, "manual scaling is allowed while paused")
	assert.Equal(t, []string{"Normal Resumed the pause is over"}, h.events.take("Resumed"))
}

func TestAPauseThatPassedWhileTheOperatorWasDownStillAllowedPeopleToScale(t *testing.T) {
	h := bound(t)
	h.pause(30 * time.Second)
	h.scaleByHand(5)
	h.advance(time.Minute)
	h.restart()
	h.metrics.Value(900)
	assert.Nil(t, h.poll().Status.Contention)
	assert.Equal(t, int32(9), h.replicas())
}

func TestAScheduleIsInForceInTimeAndGoesAfterIt(t *testing.T) {
	for name, tc := range map[string]struct {
		schedule v1alpha1.Schedule
		load     float64
		during   int32
		after    int32
	}{
		"a floor":  {v1alpha1.Schedule{MinReplicas: new(int32(6))}, 200, 6, 2},
		"a cap":    {v1alpha1.Schedule{MaxReplicas: new(int32(5))}, 900, 5, 9},
		"a freeze": {v1alpha1.Schedule{Freeze: v1alpha1.FreezeAll}, 900, 2, 9},
	} {
		t.Run(name, func(t *testing.T) {
			h := bound(t)
			now := h.clock.Now().UTC()
			start := now.Truncate(time.Minute).Add(2 * time.Minute)
			tc.schedule.Name, tc.schedule.DurationSeconds = "sale", 120
			tc.schedule.Start = fmt.Sprintf("%d %d * * *", start.Minute(), start.Hour())
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Schedules = []v1alpha1.Schedule{tc.schedule} })
			h.poll()
			h.advance(start.Sub(now) - 5*time.Second)
			result, err := h.reconcile("web")
			require.NoError(t, err)
			require.Equal(t, 5*time.Second, result.RequeueAfter, "requeue when the schedule starts")

			h.metrics.Value(tc.load)
			h.advance(result.RequeueAfter)
			a := h.poll()
			assert.Equal(t, tc.during, h.replicas())
			assert.Equal(t, []string{"sale"}, a.Status.LastDecision.Schedules)
			assert.Equal(t, string(tc.schedule.Freeze), a.Status.LastDecision.Freeze)
			assert.Equal(t, []string{"Normal Scheduled active schedules: sale"}, h.events.take("Scheduled"))

			h.advance(2 * time.Minute)
			assert.Empty(t, h.poll().Status.LastDecision.Schedules)
			assert.Equal(t, tc.after, h.replicas())
			assert.Equal(t, []string{"Normal Scheduled no schedule is active any more"}, h.events.take("Scheduled"))
		})
	}
}

// newDryRunHarness sets up a dry run alongside an HPA, with 2 replicas and load for 20.
func newDryRunHarness(t *testing.T, a func(h *harness) *builders.AutoScaler) *harness {
	t.Helper()
	h := newHarness(t)
	h.create(builders.HPA(h.namespace, "live", "web"))
	h.manage(2, a(h).DryRun())
	h.metrics.Value(2000)
	return h
}

// requireShadow checks the count of a dry run and its distance from the Deployment's.
func (h *harness) requireShadow(a *v1alpha1.AutoScaler, replicas, divergence int32) {
	h.Helper()
	require.NotNil(h, a.Status.Shadow)
	require.Equal(h, [2]int32{replicas, divergence}, [2]int32{a.Status.Shadow.Replicas, a.Status.Shadow.Divergence})
}

func TestADryRunBesideALiveHPAGoesByTheStepsThatItWouldTake(t *testing.T) {
	h := newDryRunHarness(t, func(h *harness) *builders.AutoScaler { return h.autoscaler().Steps(4, 1) })
	h.requireShadow(h.poll(), 6, 4)
	h.advance(time.Second)
	h.requireShadow(h.poll(), 6, 4) // an early evaluation grants no step
	h.advance(14 * time.Second)
	h.requireShadow(h.poll(), 10, 8)
	h.advance(15 * time.Second)
	a := h.poll()
	h.requireShadow(a, 14, 12)
	assert.Equal(t, int32(10), a.Status.LastDecision.Current, "a dry run decides from its simulated count")

	h.scaleAs(9, "horizontal-pod-autoscaler")
	a = h.poll()
	h.requireShadow(a, 14, 5)
	assert.Nil(t, a.Status.Contention)
	assert.Nil(t, a.Status.AppliedReplicas)
	assert.Zero(t, h.scaleWrites.Load())
	message := h.requireCondition(a, v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonDryRun)
	assert.Contains(t, message, "status.shadow")
}

func TestADryRunThatGoesLiveStartsFromTheRealCountAndOwesNothingForWhatItSimulated(t *testing.T) {
	h := newDryRunHarness(t, func(h *harness) *builders.AutoScaler { return h.autoscaler().Steps(4, 1).DownInterval(600) })
	h.pollFor(2 * time.Minute)
	h.scaleByHand(12)
	h.metrics.Value(200)
	h.requireShadow(h.next(), 19, 7) // a simulated scale-down
	h.restart()
	h.delete(builders.HPA(h.namespace, "live", "web"))
	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = false })
	h.advance(time.Second)

	a := h.poll()

	assert.Equal(t, int32(11), h.replicas(), "one step from 12; the simulated scale-down does not start the interval")
	assert.Nil(t, a.Status.Shadow)
	assert.Equal(t, int32(11), *a.Status.AppliedReplicas)
}

func TestADryRunNeverClaimsAWriteOfTheHolder(t *testing.T) {
	h := bound(t)
	h.create(h.autoscalerNamed("shadow").DryRun().Obj())
	h.pollNamed("shadow")
	h.restart()
	h.metrics.Value(900)
	h.next()
	assert.Nil(t, h.pollNamed("shadow").Status.AppliedReplicas)

	h.remove("web")
	shadow := h.get("shadow")
	shadow.Spec.DryRun = false
	h.update(shadow)
	h.events.take()
	assert.Nil(t, h.pollNamed("shadow").Status.AppliedReplicas, "still unset after going live")
	assert.Empty(t, h.events.take("Scaled"))
}
