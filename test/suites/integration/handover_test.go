//go:build integration

package integration

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// waiter returns a builder for another AutoScaler of "web" with claimPolicy Wait.
func (h *harness) waiter(name string) *builders.AutoScaler {
	h.Helper()
	return h.autoscalerNamed(name).ClaimPolicy(v1alpha1.ClaimWait)
}

func (h *harness) requireWaiting(name string) string {
	h.Helper()
	return h.requireCondition(h.pollNamed(name), v1alpha1.ConditionBound, metav1.ConditionFalse, v1alpha1.ReasonWaitingForRelease)
}

func TestFC26_ARenameThatCreatesBeforeItDeletesIsAHandOver(t *testing.T) {
	h := bound(t)
	h.create(h.waiter("web-hpa").Obj())

	message := h.requireWaiting("web-hpa")
	assert.Contains(t, message, `AutoScaler "web" already scales`)
	assert.NotContains(t, message, "claimPolicy", "claimPolicy is already Wait")
	h.requireCondition(h.get("web-hpa"), v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonNotBound)

	h.remove("web")
	h.events.take()
	h.requireCondition(h.pollNamed("web-hpa"), v1alpha1.ConditionBound, metav1.ConditionTrue, v1alpha1.ReasonClaimHeld)
	assert.Len(t, h.events.take(v1alpha1.ReasonClaimHeld), 1)
	assert.Equal(t, int64(3), h.requireOwner("web-hpa", v1alpha1.PhaseHeld).Spec.Epoch, "released, and claimed again")
	assert.Equal(t, int32(2), h.replicas(), "the count stays")
	assert.Zero(t, h.scaleWrites.Load())
}

func TestFC26_OneThatWaitsIsAdmittedWithoutAClaimAndMayBeEdited(t *testing.T) {
	h := bound(t)
	before := h.binding()

	a := h.waiter("web-hpa").Obj()
	h.create(a)
	a.Spec.MaxReplicas = 30
	h.update(a)
	a.Spec.ClaimPolicy = v1alpha1.ClaimReject // it was admitted before
	h.update(a)

	assert.Equal(t, before, h.binding(), "the holder's claim is not touched")
	assert.Len(t, h.bindings(), 1)
}

func TestFC26_MovingOntoATakenTargetWaitsToo(t *testing.T) {
	h := bound(t)
	h.create(builders.Deployment(h.namespace, "api", 2))
	mover := h.waiter("mover").Target("api").Obj()
	h.create(mover)
	mover.Spec.TargetRef.Name = "web"
	h.update(mover)

	h.advance(2 * binding.GracePeriod) // its claim on "api" was never confirmed
	h.requireWaiting("mover")
	var left v1alpha1.ScaleBinding
	require.NoError(t, admin.Get(t.Context(), h.key("api"), &left))
	assert.True(t, left.Free())
}

func TestWaitersTakeOverInTheOrderOfTheirCreation(t *testing.T) {
	h := newHarness(t, withoutWebhooks)
	h.manage(2, h.autoscaler())
	h.metrics.Value(200)
	h.poll()
	order := []string{"b", "a", "c"}
	for _, name := range order {
		h.create(h.waiter(name).Obj())
	}
	// Creation timestamps have one-second resolution. The UID breaks ties.
	slices.SortFunc(order, func(x, y string) int {
		a, b := h.get(x), h.get(y)
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.UID, b.UID))
	})

	holder := "web"
	for i, next := range order {
		h.remove(holder)
		for _, later := range order[i+1:] {
			h.requireWaiting(later)
			assert.True(t, h.binding().Free(), "%s is not next", later)
		}
		h.pollNamed(next)
		h.requireOwner(next, v1alpha1.PhaseHeld)
		for _, later := range order[i+1:] {
			assert.Contains(t, h.requireWaiting(later), fmt.Sprintf("AutoScaler %q already scales", next))
		}
		holder = next
	}
}

// The holder is recreated before the operator sees its deletion. The new object queues behind the
// existing waiters.
func TestAHolderThatComesBackUnderItsNameStandsInLine(t *testing.T) {
	h := bound(t)
	h.create(h.waiter("other").Obj())
	h.pollNamed("other")
	h.delete(h.get("web"))
	h.create(h.waiter("web").Obj())
	first, second := "other", "web"
	if h.options.Arbiter.WaitsBefore(h.get("web"), h.get("other")) { // created within one second
		first, second = "web", "other"
	}

	h.pollBoth("web", "other", 2*time.Minute)
	h.requireOwner(first, v1alpha1.PhaseHeld)
	h.requireWaiting(second)
}

func (h *harness) pollBoth(a, b string, d time.Duration) {
	h.Helper()
	for end := h.clock.Now().Add(d); h.clock.Now().Before(end); {
		h.advance(pollInterval)
		h.pollNamed(a)
		h.pollNamed(b)
	}
}

func TestAnInvalidAutoScalerHoldsUpNoWaiter(t *testing.T) {
	invalid := func(h *harness) {
		a := h.autoscaler().Obj()
		a.Spec.Schedules = []v1alpha1.Schedule{unparsable}
		h.create(a)
	}
	for name, store := range map[string]func(h *harness){
		"from the start": invalid,
		"a holder that was replaced": func(h *harness) {
			h.create(h.autoscaler().Obj())
			h.poll()
			h.delete(h.get("web"))
			invalid(h)
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t, withoutWebhooks)
			h.deployment(2)
			h.metrics.Value(200)
			store(h)
			h.create(h.waiter("other").Obj())

			h.pollBoth("web", "other", time.Minute)

			h.requireOwner("other", v1alpha1.PhaseHeld)
			h.requireCondition(h.get("web"), v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonInvalidSpec)
		})
	}
}

func TestADryRunThatIsSwitchedOffWaitsOrIsRefused(t *testing.T) {
	h := bound(t)
	h.create(h.autoscalerNamed("shadow").DryRun().Obj())
	shadow := h.get("shadow")
	shadow.Spec.DryRun = false
	require.ErrorContains(t, admin.Update(t.Context(), shadow), `AutoScaler "web" already scales`)
	shadow.Spec.ClaimPolicy = v1alpha1.ClaimWait
	h.update(shadow)
	h.requireWaiting("shadow")

	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = true })
	h.poll()
	h.pollNamed("shadow")
	h.requireOwner("shadow", v1alpha1.PhaseHeld)
}

func TestAChangedTargetIsClaimedAndTheOldOneReleased(t *testing.T) {
	h := bound(t)
	h.create(builders.Deployment(h.namespace, "api", 3))
	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.TargetRef.Name = "api" })
	h.metrics.Value(400)
	h.poll()

	assert.True(t, h.binding().Free())
	assert.Equal(t, v1alpha1.PhaseFree, h.binding().Status.Phase)
	var b v1alpha1.ScaleBinding
	require.NoError(t, admin.Get(t.Context(), h.key("api"), &b))
	assert.Equal(t, "web Held", b.Spec.OwnerRef.Name+" "+string(b.Status.Phase))
	assert.Equal(t, int32(2), h.replicas())
}

func phases(b *v1alpha1.ScaleBinding) []string {
	var names []string
	for _, t := range b.Status.Transitions {
		names = append(names, string(t.Phase))
	}
	return names
}

func TestABindingWithoutItsDeploymentIsOrphaned(t *testing.T) {
	h := newHarness(t)
	h.create(h.autoscaler().Obj())
	h.metrics.Value(200)
	h.poll()
	b := h.requireOwner("web", v1alpha1.PhaseOrphaned)
	assert.Equal(t, []string{"Orphaned", "Pending"}, phases(b), "the claim at admission is in the history")
	assert.NotEmpty(t, b.Status.Transitions[1].By)

	var before v1alpha1.ScaleBinding
	for range 2 { // created, and replaced
		d := h.deployment(2)
		h.next()
		b = h.requireOwner("web", v1alpha1.PhaseHeld)
		assert.Equal(t, d.UID, b.Spec.TargetUID)
		assert.Equal(t, v1alpha1.GuardClosed, b.Spec.Guard)
		before = *b
		h.delete(d)
		h.poll()
		assert.Equal(t, v1alpha1.GuardOpen, h.requireOwner("web", v1alpha1.PhaseOrphaned).Spec.Guard)
	}
	assert.Contains(t, before.Status.Transitions[0].Reason, "the Deployment was replaced")
}

func TestInvariant_TheGuardIsOpenWhenTheOperatorWouldNotWrite(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(h *harness)
		want   v1alpha1.GuardState
	}{
		"paused":          {func(h *harness) { h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true }) }, v1alpha1.GuardOpen},
		"a dry run":       {func(h *harness) { h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = true }) }, v1alpha1.GuardOpen},
		"deleted":         {func(h *harness) { h.delete(h.get("web")) }, v1alpha1.GuardOpen},
		"FC-22 at zero":   {func(h *harness) { h.scaleByHand(0) }, v1alpha1.GuardOpen},
		"a lowered limit": {func(h *harness) { h.setPlatformLimit(5) }, v1alpha1.GuardClosed},
		"failing metrics": {func(h *harness) { h.metrics.Empty() }, v1alpha1.GuardClosed},
	} {
		t.Run(name, func(t *testing.T) {
			h := bound(t)
			require.Equal(t, v1alpha1.GuardClosed, h.binding().Spec.Guard)
			tc.change(h)
			_, err := h.reconcile("web")
			require.NoError(t, err)
			assert.Equal(t, tc.want, h.binding().Spec.Guard)
		})
	}
}

// The operator was killed between the spec write and the status write of a confirmation.
func TestAPauseOpensTheGuardOfAConfirmationThatWasNotRecorded(t *testing.T) {
	h := newHarness(t)
	h.manage(2, h.autoscaler().Paused())
	b := h.binding()
	b.Spec.TargetUID, b.Spec.Guard = h.getDeployment().UID, v1alpha1.GuardClosed
	h.update(b)

	h.poll()

	assert.Equal(t, v1alpha1.GuardOpen, h.requireOwner("web", v1alpha1.PhaseHeld).Spec.Guard)
	assert.Equal(t, []string{"Held", "Pending"}, phases(h.binding()))
}

func TestFC27_AnHPAThatComesLateIsHeldAgainstWithoutAFight(t *testing.T) {
	h := bound(t)
	hpa := builders.HPA(h.namespace, "late", "web")
	h.create(hpa)
	h.metrics.Value(900)
	message := h.requireCondition(h.poll(), v1alpha1.ConditionBound, metav1.ConditionFalse, v1alpha1.ReasonConflictingHPA)
	assert.Contains(t, message, "delete hpa late", "the message includes the fix")
	b := h.requireOwner("web", v1alpha1.PhaseContended)
	assert.Equal(t, v1alpha1.GuardOpen, b.Spec.Guard, "the HPA may write")
	assert.Contains(t, b.Status.Transitions[0].Reason, "HorizontalPodAutoscaler late")
	assert.Zero(t, h.scaleWrites.Load())

	h.delete(hpa)
	h.poll()
	h.requireOwner("web", v1alpha1.PhaseHeld)
	assert.Equal(t, int32(9), h.replicas())
}

func TestFC27_WithWaitAnAutoScalerStandsByForAnHPA(t *testing.T) {
	h := newHarness(t)
	h.deployment(5)
	hpa := builders.HPA(h.namespace, "old", "web")
	h.create(hpa)
	h.metrics.Value(500)
	h.create(h.waiter("web").Obj())
	assert.Empty(t, h.bindings(), "it claims nothing")

	assert.Contains(t, h.requireWaiting("web"), `HorizontalPodAutoscaler "old"`)
	assert.Empty(t, h.events.take(v1alpha1.ReasonWaitingForRelease), "requested waiting needs no event")

	hpa.Finalizers = []string{"example.com/wait"} // a deletion timestamp is enough
	h.update(hpa)
	h.delete(hpa)
	h.poll()
	h.requireOwner("web", v1alpha1.PhaseHeld)
	assert.Equal(t, int32(5), h.replicas())
	assert.Zero(t, h.scaleWrites.Load(), "the count stays")
}

func TestFC27_BackToAnHPALeavesTheCountAsItIs(t *testing.T) {
	h := bound(t)
	h.metrics.Value(900)
	h.poll()
	h.remove("web")
	h.create(builders.HPA(h.namespace, "web", "web"))

	assert.True(t, h.binding().Free())
	assert.Equal(t, int32(9), h.replicas())
	assert.Empty(t, h.getDeployment().OwnerReferences, "the garbage collector keeps the Deployment")
}

func TestAnEditOfBoundsOrPauseKeepsTheClaimAndItsEpoch(t *testing.T) {
	h := bound(t)
	for _, change := range []func(*v1alpha1.AutoScaler){
		func(a *v1alpha1.AutoScaler) { a.Spec.MinReplicas = 3 },
		func(a *v1alpha1.AutoScaler) { a.Spec.MaxReplicas = 30 },
		func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true },
		func(a *v1alpha1.AutoScaler) { a.Spec.Paused = false },
	} {
		h.edit(change)
		h.next()
		assert.Equal(t, int64(1), h.requireOwner("web", v1alpha1.PhaseHeld).Spec.Epoch)
	}
	assert.Equal(t, int32(3), h.replicas())
}

func TestTransitionsAreBounded(t *testing.T) {
	h := bound(t)
	for range v1alpha1.MaxTransitions + 3 {
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = !a.Spec.DryRun })
		h.next()
	}
	b := h.binding()
	assert.Len(t, b.Status.Transitions, v1alpha1.MaxTransitions)
	assert.Equal(t, b.Spec.Epoch, b.Status.Transitions[0].Epoch, "newest first")
}
