//go:build integration

package integration

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/list"
)

func TestAStatusIsNotWrittenAtEveryPoll(t *testing.T) {
	const polls = 20 // 5 minutes, one window
	alternately := func(loads ...float64) func(h *harness, i int) {
		return func(h *harness, i int) { h.metrics.Value(loads[i%len(loads)]) }
	}
	for name, tc := range map[string]struct {
		replicas int32
		dryRun   bool
		load     func(h *harness, i int)
	}{
		"a steady load":                   {5, false, alternately(500)},
		"a steady load of a dry run":      {5, true, alternately(990)},
		"a restart before each poll":      {5, false, func(h *harness, _ int) { h.restart(); h.metrics.Value(500) }},
		"a load that wavers":              {5, false, alternately(390, 490)},
		"a load of a dry run that wavers": {5, true, alternately(890, 990)},
		"a load that wavers at the cap":   {20, false, alternately(2010, 1990)},
		"an error text that changes": {5, false, func(h *harness, i int) {
			h.metrics.Error(422, "execution", fmt.Sprintf("too many samples, trace %d", i))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			a := h.autoscaler().Window(300)
			if tc.dryRun {
				a.DryRun()
			}
			h.manage(tc.replicas, a)
			tc.load(h, 0)
			h.pollFor(2 * time.Minute)
			h.events.take()
			before := h.statusWrites.Load()
			for i := range polls {
				tc.load(h, i)
				h.next()
			}
			assert.LessOrEqual(t, h.statusWrites.Load()-before, int32(1))
			assert.LessOrEqual(t, len(h.events.take()), 6)
			assert.Equal(t, tc.replicas, h.replicas())
		})
	}
}

func TestADayOfNoisyLoadCausesAtMostOneStatusWriteInFiveMinutes(t *testing.T) {
	normal := func(r *rand.Rand) float64 { return 0.03 * r.NormFloat64() }
	within15Percent := func(r *rand.Rand) float64 { return 0.3*r.Float64() - 0.15 }
	type load struct {
		noise       func(*rand.Rand) float64
		maxReplicas int32
		length      time.Duration
	}
	loads := map[string]load{"with noise of 15 percent around the maximum": {within15Percent, 60, 3 * time.Hour}}
	if list.Release {
		loads["with a little noise"] = load{normal, 100, 24 * time.Hour}
		loads["with noise of 15 percent"] = load{within15Percent, 100, 3 * time.Hour}
	}
	for name, tc := range loads {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			h.manage(60, h.autoscaler().Bounds(2, tc.maxReplicas).Window(300))
			random := rand.New(rand.NewPCG(2026, 0))
			for range tc.length / pollInterval {
				h.metrics.Value(6000 * (1 + tc.noise(random)))
				h.advance(pollInterval)
				_, err := h.reconcile("web")
				require.NoError(t, err)
			}
			t.Logf("%d status writes, %d scale writes", h.statusWrites.Load(), h.scaleWrites.Load())
			assert.LessOrEqual(t, int64(h.statusWrites.Load()-h.scaleWrites.Load()), int64(tc.length/(5*time.Minute)), "status writes without a scale write")
		})
	}
}

// Helm 4 fails a release whose Deployment changes at the moment when its wait ends.
func TestANewOrChangedAutoScalerIsReadyAMomentAfterItsScaleWrite(t *testing.T) {
	h := newHarness(t)
	h.manage(2, h.autoscaler())
	h.metrics.Value(400)
	for _, minimum := range []int32{2, 6} {
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.MinReplicas = minimum })
		result, err := h.reconcile("web")
		require.NoError(t, err)
		assert.Equal(t, 2*time.Second, result.RequeueAfter)
		h.requireCondition(h.poll(), v1alpha1.ConditionReady, metav1.ConditionUnknown, v1alpha1.ReasonScaling)
		h.advance(result.RequeueAfter)
		h.requireCondition(h.poll(), v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonManaging)
	}
	h.metrics.Value(900)
	h.requireCondition(h.next(), v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonManaging)
}

func TestLastScaleUp(t *testing.T) {
	t.Run("is written, and stays through a restart and a scale-down", func(t *testing.T) {
		h := bound(t)
		require.Nil(t, h.get("web").Status.LastScaleUp)
		h.metrics.Value(600)
		scaled := h.next().Status
		want := &v1alpha1.ScaleUp{From: 2, To: 6, Time: metav1.NewTime(h.clock.Now().Local().Truncate(time.Second))}
		require.Equal(t, want, scaled.LastScaleUp)

		h.restart()
		h.metrics.Value(300)
		a := h.pollFor(2 * time.Minute)
		require.EqualValues(t, 3, h.replicas())
		assert.Equal(t, want, a.Status.LastScaleUp)
	})
}

func TestNothingOldStandsWhenAnEvaluationEndsEarly(t *testing.T) {
	for name, change := range map[string]func(a *v1alpha1.AutoScaler){
		"pointed at a Deployment that does not exist": func(a *v1alpha1.AutoScaler) { a.Spec.TargetRef.Name = "api" },
		"the spec became invalid":                     func(a *v1alpha1.AutoScaler) { a.Spec.Schedules = []v1alpha1.Schedule{unparsable} },
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t, withoutWebhooks)
			h.manage(20, h.autoscaler())
			h.metrics.Value(10000)
			h.poll()
			h.edit(change)

			a := h.next()
			for _, c := range a.Status.Conditions {
				assert.NotEqual(t, metav1.ConditionTrue, c.Status, "%s: %s", c.Type, c.Message)
				assert.Equal(t, a.Generation, c.ObservedGeneration, c.Type)
			}
			assert.Nil(t, a.Status.RecommendedReplicas)
			assert.Nil(t, a.Status.LastDecision)
			if a.Status.TargetUID == "" {
				assert.Nil(t, a.Status.AppliedReplicas, "the count belonged to the previous target")
			}
		})
	}
}

func TestAMissingTargetIsToldByOneEvent(t *testing.T) {
	h := newHarness(t)
	h.create(h.autoscaler().Obj())
	h.poll()
	assert.Empty(t, h.events.take(), "the same deploy may be about to create it")
	h.pollFor(2 * time.Minute)
	assert.Equal(t, []string{fmt.Sprintf("Warning TargetNotFound there is no Deployment %q in namespace %q", "web", h.namespace)}, h.events.take())
}

func TestAMessageOfManyMetricsFitsIntoItsEvent(t *testing.T) {
	h := newHarness(t, withoutWebhooks)
	a := builders.MakeAutoScaler(h.namespace, "web")
	for i := range 10 {
		a.Metric(fmt.Sprintf("%s-%d", strings.Repeat("m", 60), i), strings.Repeat("p", 250), "1")
	}
	h.manage(5, a)
	message := h.requireCondition(h.poll(), v1alpha1.ConditionMetricsAvailable, metav1.ConditionFalse, v1alpha1.ReasonProfileNotFound)
	assert.Greater(t, len(message), 1024, "the condition names them all")
	assert.Len(t, h.events.take(v1alpha1.ReasonProfileNotFound), 1)
}

// Each failure follows an older one, which must not be reported any more.
func TestAFailureOfTheAPIServerIsToldOnTheObject(t *testing.T) {
	forbidden := apierrors.NewForbidden(schema.GroupResource{Group: "apps", Resource: "deployments/scale"}, "web", errors.New("no"))
	for name, tc := range map[string]struct {
		failing           func(string) error
		target            string
		condition, reason string
		retried           bool
	}{
		"the scale is forbidden":         {failing("update deployments/scale", forbidden), "web", v1alpha1.ConditionAbleToScale, v1alpha1.ReasonForbidden, false},
		"the binding cannot be read":     {failing("get scalebindings", apierrors.NewServiceUnavailable("overloaded")), "web", v1alpha1.ConditionAbleToScale, v1alpha1.ReasonEvaluationFailed, true},
		"the binding cannot be released": {failing("update scalebindings", forbidden), "api", v1alpha1.ConditionReady, v1alpha1.ReasonForbidden, false},
	} {
		t.Run(name, func(t *testing.T) {
			h := bound(t)
			h.create(builders.Deployment(h.namespace, "api", 2))
			h.metrics.Value(900)
			h.before = failing("update deployments/scale", errInternal)
			h.advance(pollInterval)
			_, err := h.reconcile("web")
			require.ErrorContains(t, err, "etcd is down", "the queue backs off")
			h.requireCondition(h.get("web"), v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonScaleFailed)
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.TargetRef.Name = tc.target })

			h.before = tc.failing
			h.advance(pollInterval)
			result, err := h.reconcile("web")

			assert.Equal(t, tc.retried, err != nil, "%v", err)
			if !tc.retried {
				assert.InDelta(t, 16*time.Second, result.RequeueAfter, float64(time.Second), "about the next poll")
			}
			assert.NotContains(t, h.requireCondition(h.get("web"), tc.condition, metav1.ConditionFalse, tc.reason), "etcd")
			assert.Equal(t, int32(2), h.replicas())
		})
	}
}

func TestAnEvaluationCutShortByAShutdownWritesNothing(t *testing.T) {
	h := newHarness(t)
	h.manage(2, h.autoscaler())
	h.metrics.Value(900)
	ctx, cancel := context.WithCancel(t.Context())
	h.afterSample = cancel

	_, err := h.reconciler.Reconcile(ctx, ctrl.Request{NamespacedName: h.key("web")})

	assert.NoError(t, err)
	assert.Zero(t, h.scaleWrites.Load())
	assert.Zero(t, h.statusWrites.Load())
}

func TestTheEventNamesTheDeploymentThatWasScaled(t *testing.T) {
	h := newHarness(t)
	h.create(builders.Deployment(h.namespace, "api", 2))
	h.manage(2, h.autoscaler())
	h.metrics.Value(900)
	h.before = failing("patch autoscalers/status", errInternal)
	_, err := h.reconcile("web")
	require.Error(t, err)
	h.before = nil

	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.TargetRef.Name = "api" })
	h.metrics.Value(200)
	h.next()
	h.next()
	assert.Equal(t, []string{"Normal Scaled scaled Deployment web from 2 to 9 (recommended 9)"}, h.events.take("Scaled"))
}

func TestInvariant_OnlyAnAutoScalerThatIsEvaluatedQueriesItsMetrics(t *testing.T) {
	for name, tc := range map[string]struct {
		change  func(h *harness)
		queries int
	}{
		"paused":  {func(h *harness) { h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true }) }, 1},
		"deleted": {func(h *harness) { h.delete(h.get("web")) }, 0},
		"an invalid spec": {func(h *harness) {
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Schedules = []v1alpha1.Schedule{unparsable} })
		}, 0},
		"suspended":            {func(h *harness) { h.scaleByHand(0) }, 0},
		"without a Deployment": {(*harness).deleteDeployment, 0},
		"without a profile":    {(*harness).deleteProfile, 0},
	} {
		t.Run(name, func(t *testing.T) {
			h := bound(t, withoutWebhooks)
			require.Len(t, h.sampler.queries, 1)
			tc.change(h)
			_, err := h.reconcile("web")
			require.NoError(t, err)
			assert.Len(t, h.sampler.queries, tc.queries)
		})
	}
}

func (h *harness) deleteProfile() {
	h.Helper()
	h.delete(builders.MakeMetricProfile(h.namespace + "-total").Obj())
}
