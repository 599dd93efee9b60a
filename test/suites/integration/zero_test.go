//go:build integration

package integration

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

const (
	zeroCooldown = 2 * pollInterval
	// zeroMaxAge is the maxAgeSeconds of the builder's metrics.
	zeroMaxAge = 45 * time.Second
)

// queueWorker returns a builder for an AutoScaler of "web" that scales to zero.
func (h *harness) queueWorker(name string) *builders.AutoScaler {
	h.Helper()
	settings := v1alpha1.ScaleToZero{CooldownSeconds: new(int32(zeroCooldown / time.Second))}
	return h.autoscalerNamed(name).Steps(4, 4).Activation("0").ScaleToZero(settings)
}

// idleWorker returns a harness whose AutoScaler has just scaled "web" to 0.
func idleWorker(t *testing.T) *harness {
	t.Helper()
	t.Parallel()
	h := newHarness(t)
	h.manage(1, h.queueWorker("web"))
	h.metrics.Value(0)
	h.poll()
	h.pollFor(zeroCooldown - pollInterval)
	require.Equal(t, int32(1), h.replicas(), "the cooldown is not over")
	h.next()
	h.requireIdle(h.poll())
	return h
}

// busyWorker returns a harness whose AutoScaler holds "web" at the 3 replicas that its work needs.
func busyWorker(t *testing.T) *harness {
	t.Helper()
	t.Parallel()
	h := newHarness(t)
	h.manage(3, h.queueWorker("web"))
	h.metrics.Value(300)
	h.poll()
	return h
}

func (h *harness) requireIdle(a *v1alpha1.AutoScaler) {
	h.Helper()
	require.Zero(h, h.replicas(), "%+v", a.Status.LastDecision)
	require.True(h, a.Status.Idle)
	require.True(h, h.binding().Spec.Idle)
	h.requireCondition(a, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonIdle)
}

// requireStaysStopped checks that neither work, nor an outage, nor a restart changes a count of 0.
func (h *harness) requireStaysStopped() {
	h.Helper()
	h.metrics.Value(300)
	h.next()
	h.restart()
	h.next()
	h.metrics.Status(http.StatusInternalServerError)
	a := h.pollFor(zeroMaxAge + pollInterval)
	require.Zero(h, h.replicas())
	require.False(h, a.Status.Idle)
	h.requireCondition(a, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonTargetAtZero)
}

// failWithoutBinding deletes the ScaleBinding, and makes the first attempt to replace it fail.
func (h *harness) failWithoutBinding() {
	h.Helper()
	h.delete(h.binding())
	h.before = failing("create scalebindings", errInternal)
	_, err := h.reconcile("web")
	require.Error(h, err)
	h.before = nil
}

// whileAnHPAIsBack runs during while the AutoScaler yields to an HPA, which it then deletes.
func (h *harness) whileAnHPAIsBack(during func()) {
	h.Helper()
	hpa := builders.HPA(h.namespace, "web", "web")
	h.create(hpa)
	h.requireCondition(h.next(), v1alpha1.ConditionBound, metav1.ConditionFalse, v1alpha1.ReasonConflictingHPA)
	during()
	h.next()
	h.delete(hpa)
}

// requireWakes checks that the first active sample leads straight to the demand.
func (h *harness) requireWakes(name string) {
	h.Helper()
	h.metrics.Value(300)
	h.advance(pollInterval)
	h.pollNamed(name)
	require.Equal(h, int32(3), h.replicas())
	require.False(h, h.pollNamed(name).Status.Idle)
	require.False(h, h.binding().Spec.Idle)
}

func TestIdleWorkload(t *testing.T) {
	t.Run("wakes with the first active sample, and becomes idle again", func(t *testing.T) {
		h := idleWorker(t)
		h.requireWakes("web")
		h.metrics.Value(0)
		h.pollFor(zeroCooldown + pollInterval)
		h.requireIdle(h.poll())
		assert.Nil(t, h.get("web").Status.Contention)
	})
	t.Run("causes no writes, even across restarts", func(t *testing.T) {
		h := idleWorker(t)
		h.next()
		scales, statuses, version := h.scaleWrites.Load(), h.statusWrites.Load(), h.binding().ResourceVersion
		for range 4 {
			h.restart()
			h.pollFor(time.Minute)
		}
		assert.Equal(t, [2]int32{scales, statuses}, [2]int32{h.scaleWrites.Load(), h.statusWrites.Load()})
		assert.Equal(t, version, h.binding().ResourceVersion)
		h.requireWakes("web")
	})
	t.Run("stays idle while a restarted operator waits for its first sample", func(t *testing.T) {
		h := idleWorker(t)
		h.advance(time.Hour)
		h.restart()
		h.sampler.pendingProfile = h.profile("total")
		h.requireIdle(h.poll())
		h.sampler.pendingProfile = ""
		h.requireIdle(h.next())
	})
	t.Run("wakes although its status was lost", func(t *testing.T) {
		h := idleWorker(t)
		a := h.get("web")
		a.Status = v1alpha1.AutoScalerStatus{}
		require.NoError(t, admin.Status().Update(t.Context(), a))
		h.restart()
		h.requireWakes("web")
	})
	t.Run("wakes when minReplicas is raised", func(t *testing.T) {
		h := idleWorker(t)
		h.edit(func(a *v1alpha1.AutoScaler) {
			a.Spec.MinReplicas, a.Spec.ScaleToZero, a.Spec.Metrics[0].ActivationThreshold = 1, nil, ""
		})
		h.poll()
		assert.Equal(t, int32(1), h.replicas())
	})
	t.Run("does not count its pods as an outage", func(t *testing.T) {
		h := idleWorker(t)
		cpu := h.autoscaler().Utilization(v1alpha1.ResourceCPU, 60).Obj().Spec.Metrics[1]
		noPods := &podsHarness{harness: h}
		h.restartWith(func(o *controller.Options) { o.Pods, o.APISampler = noPods, noPods })
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Metrics = append(a.Spec.Metrics, cpu) })
		a := h.pollFor(2 * zeroMaxAge)
		h.requireIdle(a)
		h.requireCondition(a, v1alpha1.ConditionMetricsAvailable, metav1.ConditionTrue, v1alpha1.ReasonSamplesValid)
		h.requireWakes("web")
	})
	t.Run("keeps the replicas that a person adds for one cooldown", func(t *testing.T) {
		h := idleWorker(t)
		h.scaleByHand(1)
		h.pollFor(zeroCooldown)
		require.Equal(t, int32(1), h.replicas())
		h.next()
		h.requireIdle(h.poll())
		h.requireWakes("web")
	})
	t.Run("stays at 0 during a pause, and wakes after it", func(t *testing.T) {
		h := idleWorker(t)
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true })
		h.metrics.Value(300)
		h.next()
		h.restart()
		h.next()
		require.Zero(t, h.replicas())
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = false })
		h.requireWakes("web")
	})
	t.Run("wakes under an owner with another name", func(t *testing.T) {
		h := idleWorker(t)
		h.create(h.queueWorker("renamed").ClaimPolicy(v1alpha1.ClaimWait).Obj())
		h.requireWaiting("renamed")
		h.remove("web")
		h.pollNamed("renamed")
		h.requireIdle(h.pollNamed("renamed"))
		h.requireWakes("renamed")
	})
	t.Run("wakes under an owner that is created after the deletion of a paused one", func(t *testing.T) {
		h := idleWorker(t)
		h.setPaused(true)
		h.remove("web")
		h.restart()
		h.create(h.queueWorker("web").Obj())
		h.requireWakes("web")
	})
	t.Run("wakes although it was recreated with 0 replicas", func(t *testing.T) {
		h := idleWorker(t)
		h.deleteDeployment()
		h.deployment(0)
		h.requireWakes("web")
	})
	t.Run("wakes although its binding was deleted", func(t *testing.T) {
		h := idleWorker(t)
		h.delete(h.binding())
		h.restart()
		h.next()
		h.requireWakes("web")
	})
	t.Run("wakes although its binding was deleted and could not be replaced at once", func(t *testing.T) {
		h := idleWorker(t)
		h.failWithoutBinding()
		h.requireWakes("web")
	})
	t.Run("wakes under an owner that claimed it at once, but is first evaluated hours later", func(t *testing.T) {
		h := idleWorker(t)
		h.setPaused(true)
		h.remove("web")
		h.create(h.queueWorker("web").Obj())
		h.advance(2 * time.Hour)
		h.requireWakes("web")
	})
	t.Run("wakes under a new owner if the previous leader's write of 0 arrives late", func(t *testing.T) {
		h := busyWorker(t)
		_, err := h.options.Arbiter.SetZeroFlags(t.Context(), h.binding(), binding.ZeroFlags{Idle: true})
		require.NoError(t, err)
		h.restart()
		previous := binding.PreviousLeader{WritesEnd: h.clock.Now().Add(pollInterval)}
		h.options.Arbiter.PreviousLeader = func() binding.PreviousLeader { return previous }
		h.remove("web")
		h.create(h.queueWorker("web").Obj())
		h.poll()
		h.scaleAs(0, binding.FieldManager)
		h.requireWakes("web")
	})
	t.Run("counts as stopped after more than an hour without an owner, if the next one has a minimum above 0", func(t *testing.T) {
		h := idleWorker(t)
		h.setPaused(true)
		const absence = time.Hour + 5*time.Minute
		h.advance(-absence) // admission dates the next claim by the real clock
		h.remove("web")
		h.advance(absence)
		h.create(h.autoscaler().Obj())
		h.requireStaysStopped()
	})
}

func TestOutageAndZero(t *testing.T) {
	t.Run("wakes an idle workload after maxAgeSeconds, until the cooldown after its end", func(t *testing.T) {
		h := idleWorker(t)
		h.metrics.Status(http.StatusInternalServerError)
		h.pollFor(zeroMaxAge - pollInterval)
		require.Zero(t, h.replicas())
		assert.Equal(t, scaling.RuleActivityUnknown, h.next().Status.LastDecision.Rule)
		require.Equal(t, int32(1), h.replicas())

		h.pollFor(4 * zeroCooldown)
		h.metrics.Value(0)
		h.pollFor(zeroCooldown)
		require.Equal(t, int32(1), h.replicas())
		h.next()
		h.requireIdle(h.poll())
	})
	t.Run("wakes it although the operator restarts before every poll", func(t *testing.T) {
		h := idleWorker(t)
		h.metrics.Empty()
		for range zeroMaxAge/pollInterval + 2 {
			h.restart()
			h.next()
		}
		assert.Equal(t, int32(1), h.replicas())
	})
	t.Run("wakes it when the MetricProfile is deleted", func(t *testing.T) {
		h := idleWorker(t)
		h.deleteProfile()
		h.pollFor(zeroMaxAge)
		assert.Equal(t, int32(1), h.replicas())
	})
	t.Run("does not wake it if one query fails after a restart", func(t *testing.T) {
		h := idleWorker(t)
		h.advance(time.Hour)
		h.restart()
		h.metrics.Status(http.StatusInternalServerError)
		h.poll()
		h.metrics.Value(0)
		h.requireIdle(h.pollFor(zeroMaxAge))
		assert.Equal(t, int32(1), h.scaleWrites.Load())
	})
}

func TestStoppedWorkload(t *testing.T) {
	t.Run("is never started", func(t *testing.T) {
		h := busyWorker(t)
		h.scaleByHand(0)
		h.requireStaysStopped()
	})
	t.Run("is never started if it was stopped right after a wake", func(t *testing.T) {
		h := idleWorker(t)
		h.metrics.Value(300)
		h.next()
		h.scaleByHand(0)
		h.requireStaysStopped()
	})
	t.Run("is never started if it was woken and then stopped by hand", func(t *testing.T) {
		h := idleWorker(t)
		h.scaleByHand(1)
		h.poll()
		h.scaleByHand(0)
		h.requireStaysStopped()
	})
	t.Run("is never started for a minimum above 0 if it was woken and then stopped by hand while an HPA was back", func(t *testing.T) {
		h := idleWorker(t)
		h.whileAnHPAIsBack(func() {
			h.scaleByHand(2)
			h.next()
			h.scaleByHand(0)
			h.edit(requireOneReplica) // With a minimum of 0, this 0 could be the HPA's own.
		})
		h.requireStaysStopped()
	})
	t.Run("is never started if it was stopped just as it was to become idle", func(t *testing.T) {
		t.Parallel()
		h := newHarness(t)
		h.manage(1, h.queueWorker("web"))
		h.metrics.Value(0)
		h.poll()
		h.pollFor(zeroCooldown - pollInterval)
		h.afterSample = func() { h.scaleByHand(0) }
		h.requireCondition(h.next(), v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonScaleConflict)
		h.requireStaysStopped()
	})
	t.Run("is never started if its binding was deleted and could not be replaced at once", func(t *testing.T) {
		h := busyWorker(t)
		h.scaleByHand(0)
		h.poll()
		h.failWithoutBinding()
		h.requireStaysStopped()
	})
}

func TestZeroAtTheTakeover(t *testing.T) {
	leftByKEDA := func(t *testing.T) *harness {
		t.Helper()
		t.Parallel()
		h := newHarness(t)
		h.deployment(1)
		h.scaleAs(0, "keda")
		h.metrics.Value(0)
		return h
	}
	t.Run("is idle", func(t *testing.T) {
		h := leftByKEDA(t)
		h.create(h.queueWorker("web").Obj())
		h.poll()
		h.restart()
		h.requireIdle(h.next())
		h.requireWakes("web")
		h.scaleByHand(0)
		h.requireStaysStopped()
	})
	t.Run("is idle after an autoscaler to which it had yielded", func(t *testing.T) {
		h := busyWorker(t)
		h.whileAnHPAIsBack(func() { h.scaleAs(0, "keda") })
		h.requireWakes("web")
	})
	t.Run("is a stop with a minimum above 0", func(t *testing.T) {
		h := leftByKEDA(t)
		h.create(h.autoscaler().Obj())
		h.requireStaysStopped()
	})
	t.Run("is not woken during a pause, by work or by an outage", func(t *testing.T) {
		h := leftByKEDA(t)
		h.create(h.queueWorker("web").Paused().Obj())
		h.metrics.Value(300)
		h.pollFor(zeroMaxAge)
		h.metrics.Status(http.StatusInternalServerError)
		h.pollFor(zeroMaxAge + pollInterval)
		require.Zero(t, h.replicas())
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = false })
		h.requireWakes("web")
	})
	t.Run("is idle for a dry run, and when that ends", func(t *testing.T) {
		h := leftByKEDA(t)
		h.reportPods(workload.Deployment, 0, 0)
		h.create(h.queueWorker("web").DryRun().Obj())
		h.requireShadow(h.poll(), 0, 0)
		h.metrics.Value(300)
		h.requireShadow(h.next(), 3, 3)
		h.metrics.Value(0)
		h.requireShadow(h.pollFor(zeroCooldown+pollInterval), 0, 0)
		require.Zero(t, h.scaleWrites.Load())

		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = false })
		h.poll()
		h.requireIdle(h.next())
		h.requireWakes("web")
	})
}

func TestSchedulesAndZero(t *testing.T) {
	t.Run("a schedule alone wakes the workload, which is idle again after its end", func(t *testing.T) {
		h := newHarness(t)
		start := h.clock.Now().UTC().Truncate(time.Minute).Add(3 * time.Minute)
		a := builders.MakeAutoScaler(h.namespace, "web").ScaleToZero(v1alpha1.ScaleToZero{}).Window(30).Obj()
		a.Spec.Metrics = nil
		a.Spec.Schedules = []v1alpha1.Schedule{{Name: "open", Start: start.Format("4 15 * * *"), DurationSeconds: 60, MinReplicas: new(int32(2))}}
		h.deployment(1)
		h.create(a)
		h.requireIdle(h.pollFor(90 * time.Second))

		h.clock.SetTime(start)
		h.poll()
		assert.Equal(t, int32(2), h.replicas())
		h.pollFor(75 * time.Second)
		assert.Positive(t, h.replicas())
		h.requireIdle(h.pollFor(30 * time.Second))
	})
}
