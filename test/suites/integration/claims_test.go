//go:build integration

package integration

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// claim claims the Deployment "web" for an AutoScaler with this UID, as admission does.
func (h *harness) claim(a *builders.AutoScaler, uid string) *v1alpha1.ScaleBinding {
	h.Helper()
	b, err := h.options.Arbiter.Claim(h.Context(), binding.NewClaimant(a.UID(uid).Obj(), "someone"))
	require.NoError(h, err)
	return b
}

// checkClaim returns an error unless another AutoScaler could claim the Deployment.
func (h *harness) checkClaim() error {
	return h.options.Arbiter.Check(h.Context(), binding.NewClaimant(h.autoscalerNamed("rival").UID("rival").Obj(), "someone"))
}

func (h *harness) requireHeld(pending bool) {
	h.Helper()
	var held *binding.HeldError
	require.ErrorAs(h, h.checkClaim(), &held)
	require.Equal(h, "web", held.Holder)
	require.Equal(h, pending, held.Pending)
}

func TestAConfirmedOwnerIsGoneWhenItNoLongerAsks(t *testing.T) {
	for name, change := range map[string]func(h *harness){
		"deleted": func(h *harness) { h.delete(h.get("web")) },
		"being deleted": func(h *harness) {
			h.edit(func(a *v1alpha1.AutoScaler) { a.Finalizers = []string{"example.com/wait"} })
			h.delete(h.get("web"))
		},
		"a dry run":         func(h *harness) { h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = true }) },
		"pointed elsewhere": func(h *harness) { h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.TargetRef.Name = "api" }) },
		"replaced by a dry run of its name": func(h *harness) {
			h.delete(h.get("web"))
			h.create(h.autoscaler().DryRun().Obj())
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := bound(t)
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true })
			h.requireHeld(false) // a pause keeps the claim
			change(h)

			b := h.claim(h.autoscalerNamed("rival"), "rival")

			assert.Equal(t, int64(2), b.Spec.Epoch)
			assert.Equal(t, v1alpha1.PhasePending, b.Status.Phase)
			assert.Empty(t, b.Spec.TargetUID, "the new owner is not confirmed yet")
			assert.Contains(t, b.Status.Transitions[0].Reason, "took over from AutoScaler web")
		})
	}
}

func TestAClaimUnderWayCountsAsAliveForItsGrace(t *testing.T) {
	h := newHarness(t)
	h.deployment(2)
	h.claim(h.autoscaler(), "on-its-way")

	h.requireHeld(true)
	again := binding.NewClaimant(h.autoscaler().UID("second-attempt").Obj(), "someone")
	assert.NoError(t, h.options.Arbiter.Check(t.Context(), again), "a second attempt at the same name need not wait")
	h.advance(-time.Hour)
	assert.NoError(t, h.checkClaim(), "a claim dated far in the future gets no grace period")
	h.advance(time.Hour + binding.GracePeriod + time.Second)
	assert.NoError(t, h.checkClaim())
}

// test/suites/race covers the other orderings.
func TestAfterARefusedCreateTwoThatWaitDoNotWaitForEachOther(t *testing.T) {
	h := newHarness(t)
	h.deployment(2)
	h.claim(h.autoscalerNamed("second"), "refused by a quota")
	first := h.autoscalerNamed("first").ClaimPolicy(v1alpha1.ClaimWait).Obj()
	h.create(first)
	require.Eventually(t, func() bool { return time.Now().Unix() > first.CreationTimestamp.Unix() }, 5*time.Second, 10*time.Millisecond, "waiters are ordered by creation time in whole seconds")
	h.create(h.autoscalerNamed("second").ClaimPolicy(v1alpha1.ClaimWait).Obj())
	h.advance(binding.GracePeriod + time.Second)
	for range 2 {
		h.pollNamed("first")
		h.pollNamed("second")
	}
	assert.Equal(t, v1alpha1.PhaseHeld, h.binding().Status.Phase)
}

func TestAnUpdatesClaimIsNotFreedForWhatIsStillStored(t *testing.T) {
	h := bound(t)
	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = true }) // and not reconciled yet
	// Admission of dryRun: false claims before the update is stored.
	update := binding.NewClaimant(h.get("web"), "someone")
	update.AtAdmission = true
	_, err := h.options.Arbiter.Claim(t.Context(), update)
	require.NoError(t, err)

	_, err = h.reconcile("web")
	require.NoError(t, err)

	assert.False(t, h.binding().Free())
	h.requireHeld(true)
}

func TestOfTwoCreationsOfOneNameTheStoredOneIsTheHolder(t *testing.T) {
	h := bound(t)
	b := h.binding()
	b.Spec.OwnerUID = "lost-in-storage" // the other creation claimed last
	b.Spec.Epoch++
	h.update(b)

	h.requireHeld(false)
	h.next()
	assert.Equal(t, h.get("web").UID, h.binding().Spec.OwnerUID)
}

func TestInvariant_FC30_AnHPAThatTheCacheHasNotSeenIsFoundBeforeTheFirstWrite(t *testing.T) {
	h := newHarness(t)
	h.manage(2, h.autoscaler())
	h.create(builders.HPA(h.namespace, "parallel", "web"))
	h.findCached = func() error { return nil }
	h.metrics.Value(900)

	message := h.requireCondition(h.poll(), v1alpha1.ConditionBound, metav1.ConditionFalse, v1alpha1.ReasonConflictingHPA)

	assert.Contains(t, message, `"parallel"`)
	assert.Zero(t, h.scaleWrites.Load())
	b := h.requireOwner("web", v1alpha1.PhaseContended)
	assert.Empty(t, b.Spec.TargetUID, "not confirmed")
	assert.Equal(t, v1alpha1.GuardOpen, b.Spec.Guard)
}

// Both AutoScalers bypassed admission.
func TestFC30_TheLoserMakesNoScaleWrites(t *testing.T) {
	h := newHarness(t, withoutWebhooks)
	h.manage(2, h.autoscaler())
	h.create(h.autoscalerNamed("other").Obj())
	h.metrics.Value(900)
	winner, loser := "web", "other"
	if h.options.Arbiter.WaitsBefore(h.get("other"), h.get("web")) { // created within one second
		winner, loser = "other", "web"
	}

	message := h.requireCondition(h.pollNamed(loser), v1alpha1.ConditionBound, metav1.ConditionFalse, v1alpha1.ReasonHeldByAnother)
	assert.Contains(t, message, `AutoScaler "`+winner+`" was created earlier`)
	assert.Zero(t, h.scaleWrites.Load())
	h.requireCondition(h.pollNamed(winner), v1alpha1.ConditionBound, metav1.ConditionTrue, v1alpha1.ReasonClaimHeld)
	message = h.requireCondition(h.pollNamed(loser), v1alpha1.ConditionBound, metav1.ConditionFalse, v1alpha1.ReasonHeldByAnother)
	assert.Contains(t, message, `AutoScaler "`+winner+`" already scales`)
	assert.Equal(t, int32(1), h.scaleWrites.Load())
}

func TestNothingIsWrittenForAClaimWhoseConfirmationFailed(t *testing.T) {
	h := newHarness(t)
	h.manage(2, h.autoscaler())
	h.metrics.Value(900)
	h.before = failing("update scalebindings/status", errInternal)

	_, err := h.reconcile("web")

	require.Error(t, err)
	assert.Zero(t, h.scaleWrites.Load())
}

var errInternal = apierrors.NewInternalError(errors.New("etcd is down"))

func TestAReleaseThatWasNotRecordedIsMadeGood(t *testing.T) {
	for name, repair := range map[string]func(h *harness){
		"by an evaluation":       func(h *harness) { _, _ = h.reconcile("web") },
		"by the retention":       func(h *harness) { h.reconcileRetention() },
		"of a restarted process": func(h *harness) { h.restart(); h.reconcileRetention() },
	} {
		t.Run(name, func(t *testing.T) {
			h := bound(t)
			h.before = failing("update scalebindings/status", errInternal)
			h.remove("web")
			b := h.binding()
			require.True(t, b.Free())
			require.Less(t, b.Status.Epoch, b.Spec.Epoch, "the status still has the previous epoch")

			h.before = nil
			repair(h)

			assert.Equal(t, v1alpha1.PhaseFree, h.binding().Status.Phase)
			assert.Equal(t, b.Spec.Epoch, h.binding().Status.Epoch)
		})
	}
}

func TestOnlyTheOwnerThatWasSeenGoneIsRemoved(t *testing.T) {
	h := bound(t)
	h.delete(h.get("web"))
	h.claim(h.autoscalerNamed("rival"), "rival")
	h.advance(binding.GracePeriod + time.Second) // only the UID check protects the new claim now

	_, err := h.options.Arbiter.ReleaseStale(t.Context(), h.namespace, "web", "the UID that web had")

	require.NoError(t, err)
	assert.Equal(t, types.UID("rival"), h.binding().Spec.OwnerUID)
}

func TestAnInvalidSpecDoesNotForgetAClaimToReap(t *testing.T) {
	h := newHarness(t, withoutWebhooks)
	a := h.autoscaler().Obj()
	a.Spec.Schedules = []v1alpha1.Schedule{unparsable}
	h.deployment(2)
	h.create(a)
	stray := h.get("web")
	stray.Spec.TargetRef.Name = "api"
	_, err := h.options.Arbiter.Claim(t.Context(), binding.NewClaimant(stray, "someone"))
	require.NoError(t, err)

	result, err := h.reconcile("web")
	require.NoError(t, err)
	assert.LessOrEqual(t, result.RequeueAfter, binding.GracePeriod)
}

func TestInvariant_ALoweredPlatformLimitHoldsAnAutoScalerAndDoesNotSwitchItOff(t *testing.T) {
	h := bound(t)
	h.setPlatformLimit(5)
	h.metrics.Value(900)
	a := h.next()
	h.requireOwner("web", v1alpha1.PhaseHeld)
	assert.Equal(t, int32(5), h.replicas())
	assert.Contains(t, h.requireCondition(a, v1alpha1.ConditionScalingLimited, metav1.ConditionTrue, scaling.RuleAtMaxReplicas), "limits.maxReplicas")
}

// An invalid spec that bypassed admission must not let others change the count.
func TestAnInvalidSpecKeepsItsClaimAndTheGuardClosedUntilItIsPaused(t *testing.T) {
	h := bound(t, withoutWebhooks)
	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Schedules = []v1alpha1.Schedule{unparsable} })
	h.requireCondition(h.next(), v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonInvalidSpec)
	h.requireOwner("web", v1alpha1.PhaseHeld)
	assert.Equal(t, v1alpha1.GuardClosed, h.binding().Spec.Guard)

	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true })
	h.next()
	assert.Equal(t, v1alpha1.GuardOpen, h.requireOwner("web", v1alpha1.PhaseHeld).Spec.Guard)
}

var errWatch = errors.New("watching scaledobjects: forbidden")

func TestFC38_AKindThatCannotBeLookedUpIsToldAndStopsNoOwner(t *testing.T) {
	h := bound(t)
	h.findCached = func() error { return errWatch }
	h.metrics.Value(900)

	message := h.requireCondition(h.poll(), v1alpha1.ConditionBound, metav1.ConditionTrue, v1alpha1.ReasonManagersUnknown)
	assert.Contains(t, message, "other replica managers cannot be listed")
	assert.Equal(t, int32(9), h.replicas())
	assert.Len(t, h.events.take(v1alpha1.ReasonManagersUnknown), 1)

	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true })
	h.poll()
	assert.Equal(t, v1alpha1.GuardOpen, h.binding().Spec.Guard)
}

func TestFC38_AKindThatCannotBeLookedUpConfirmsNoNewOwner(t *testing.T) {
	h := newHarness(t)
	h.manage(2, h.autoscaler())
	h.findCached = func() error { return errWatch }
	h.metrics.Value(900)

	_, err := h.reconcile("web")

	require.Error(t, err, "the reconcile must be retried")
	h.requireCondition(h.get("web"), v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonEvaluationFailed)
	assert.Zero(t, h.scaleWrites.Load())
}

func TestABrokenBindingElsewhereStopsNoHolder(t *testing.T) {
	h := bound(t)
	h.create(&v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: h.namespace, Name: "api"},
		Spec: v1alpha1.ScaleBindingSpec{
			TargetRef: v1alpha1.TargetReference{Name: "api"}, OwnerRef: &v1alpha1.OwnerReference{Name: "web"}, OwnerUID: "another", Epoch: v1alpha1.MaxEpoch,
		},
	})
	h.metrics.Value(900)
	h.next()
	assert.Equal(t, int32(9), h.replicas())
}
