package binding

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

func (f *fixture) claim() error {
	b, err := f.Claim(f.t.Context(), f.claimant)
	if err != nil {
		assert.Nil(f.t, b)
		return err
	}
	assert.Equal(f.t, f.stored().Spec, b.Spec)
	return nil
}

func TestClaim(t *testing.T) {
	claimed := v1alpha1.ScaleBindingSpec{
		TargetRef: v1alpha1.TargetReference{Name: "web"}, Epoch: 1, Guard: v1alpha1.GuardOpen,
		OwnerRef: &v1alpha1.OwnerReference{Name: "second"}, OwnerUID: "second-uid", ClaimedBy: "ada", ClaimedAt: ago(0),
	}
	t.Run("creates the first binding with one request", func(t *testing.T) {
		f := newFixture(t, noBinding)
		require.NoError(t, f.claim())
		assert.Equal(t, claimed, f.stored().Spec)
		assert.Equal(t, []string{"create ScaleBinding"}, f.Requests)
	})
	t.Run("reads first if it expects a binding", func(t *testing.T) {
		f := newFixture(t, noBinding)
		f.claimant.HasBinding = true
		require.NoError(t, f.claim())
		assert.Equal(t, []string{"get ScaleBinding", "create ScaleBinding"}, f.Requests)
	})
	t.Run("stores the kind of a custom resource", func(t *testing.T) {
		f := newFixture(t, noBinding)
		f.holder.Spec.TargetRef = v1alpha1.TargetReference{APIVersion: "argoproj.io/v1alpha1", Kind: "Rollout", Name: "web"}
		holderClaims(f)
		require.NoError(t, f.claim())
		assert.Equal(t, f.holder.Spec.TargetRef, f.stored().Spec.TargetRef)
	})
	t.Run("keeps what describes the workload, and drops the last owner's settings", func(t *testing.T) {
		want := claimed
		want.Epoch, want.Idle, want.WakeReplicas, want.Predecessor = 4, true, 2, &v1alpha1.ManagerReference{Resource: "hpa", Name: "old"}
		f := newFixture(t, noHolder, func(f *fixture) {
			s := &f.binding.Spec
			s.Idle, s.WakeReplicas, s.Predecessor, s.IgnoreManifestZero, s.Pause = true, 2, want.Predecessor, true, v1alpha1.PauseWarn
		})
		require.NoError(t, f.claim())
		assert.Equal(t, want, f.stored().Spec)
		assert.Equal(t, v1alpha1.ScaleBindingStatus{Phase: v1alpha1.PhasePending, Epoch: 4, Transitions: []v1alpha1.BindingTransition{
			{Epoch: 4, Phase: v1alpha1.PhasePending, Owner: "second", By: "ada", Reason: "took over from AutoScaler holder", Time: *ago(0)},
		}}, f.stored().Status)
	})

	for name, tc := range map[string]struct {
		given   []change
		epoch   int64
		history []string
	}{
		"takes a free binding":                                   {[]change{released}, 4, []string{"4 Pending: claimed a free binding"}},
		"changes nothing when it is repeated":                    {[]change{holderClaims}, 3, nil},
		"does not renew a confirmed claim at admission":          {[]change{holderClaims, atAdmission}, 3, nil},
		"renews a claim whose stored spec has another target":    {[]change{holderClaims, atAdmission, holderHasMoved}, 4, []string{"4 Pending: claimed again"}},
		"renews a pending claim at admission":                    {[]change{holderClaims, atAdmission, pendingFor(0), noHolder}, 4, []string{"4 Pending: claimed again"}},
		"renews nothing for the controller":                      {[]change{holderClaims, holderHasMoved}, 3, nil},
		"replaces another workload's abandoned binding":          {[]change{namesCollide, noHolder}, 1, nil},
		"takes the claim of a namesake that was not stored":      {[]change{pendingFor(0), holderIsRecreated, holderClaims}, 4, []string{"4 Pending: took over from AutoScaler holder"}},
		"lets a failed creation be repeated in the grace period": {[]change{pendingFor(0), holderIsRecreated, holderClaims, noHolder}, 4, []string{"4 Pending: took over from AutoScaler holder"}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, tc.given...)
			require.NoError(t, f.Check(t.Context(), f.claimant))
			require.NoError(t, f.claim())
			assert.Equal(t, f.claimant.UID, f.stored().Spec.OwnerUID)
			assert.Equal(t, f.claimant.Target, keyOf(f.stored()))
			assert.Equal(t, tc.epoch, f.stored().Spec.Epoch)
			assert.Equal(t, tc.history, f.history())
		})
	}

	t.Run("rejects a namesake of the stored holder", func(t *testing.T) {
		f := newFixture(t, atAdmission)
		f.claimant.Name = "holder"
		assert.ErrorContains(t, f.claim(), `AutoScaler "holder" already scales Deployment "web"`)
	})
	t.Run("leaves another workload's binding to its holder", func(t *testing.T) {
		f := newFixture(t, namesCollide)
		assert.EqualError(t, f.claim(), `the ScaleBinding of StatefulSet "web" would be named "web.statefulset.apps", like that of `+
			`Deployment "web.statefulset.apps", which AutoScaler "holder" scales; rename one of the two workloads`)
		assert.Equal(t, f.binding, f.stored())
	})
}

func TestClaimInARace(t *testing.T) {
	for request, changes := range map[string][]change{"update ScaleBinding": {noHolder}, "delete ScaleBinding": {namesCollide, noHolder}} {
		t.Run("loses to a claim just before its "+request, func(t *testing.T) {
			f := newFixture(t, changes...)
			f.Before(request, f.rivalClaims)
			require.ErrorContains(t, f.claim(), `AutoScaler "rival"`)
			assert.EqualValues(t, "rival-uid", f.stored().Spec.OwnerUID)
		})
	}
	t.Run("loses to a binding that is created after its read", func(t *testing.T) {
		f := newFixture(t)
		f.claimant.HasBinding = true
		f.Remove(f.binding)
		f.Before("create ScaleBinding", func() { f.Put(f.binding) })
		assert.ErrorAs(t, f.claim(), new(*HeldError))
	})
	t.Run("goes on if the binding to replace is gone already", func(t *testing.T) {
		f := newFixture(t, namesCollide, noHolder)
		f.Before("delete ScaleBinding", func() { f.Remove(f.binding) })
		assert.NoError(t, f.claim())
	})
	t.Run("gives up after repeated conflicts", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			f := newFixture(t, released)
			f.Fail("update ScaleBinding", fakeapi.ErrConflict)
			assert.ErrorIs(t, f.claim(), fakeapi.ErrConflict)
		})
	})
}

func TestClaimWithFaults(t *testing.T) {
	expectsBinding := func(f *fixture) { f.claimant.HasBinding = true }
	for name, tc := range map[string]struct {
		given change
		epoch int64
	}{
		"a first claim":    {noBinding, 1},
		"a takeover":       {noHolder, 4},
		"a repeated claim": {func(f *fixture) { holderClaims(f); atAdmission(f) }, 3},
		"a replacement":    {func(f *fixture) { namesCollide(f); noHolder(f) }, 1},
	} {
		t.Run(name, func(t *testing.T) {
			fakeapi.EachFault(t, given(tc.given, expectsBinding), (*fixture).claim, func(f *fixture, fault fakeapi.Fault, err error) {
				// A conflict is retried, and a claim does not depend on its history.
				if !fault.IsConflict() && fault.Request != "update ScaleBinding/status" {
					require.ErrorIs(f.t, err, fault.Err)
					err = f.claim()
				}
				require.NoError(f.t, err)
				assert.Equal(f.t, f.claimant.UID, f.stored().Spec.OwnerUID)
				assert.Equal(f.t, tc.epoch, f.stored().Spec.Epoch)
			})
		})
	}
}

func TestCheck(t *testing.T) {
	t.Run("accepts a workload without a binding", func(t *testing.T) {
		f := newFixture(t, noBinding)
		assert.NoError(t, f.Check(t.Context(), f.claimant))
	})
	t.Run("reads the cache only when it is asked to", func(t *testing.T) {
		f := newFixture(t)
		f.FreezeCache()
		assert.NoError(t, f.CheckCached(t.Context(), f.Cached, f.claimant))
		assert.ErrorAs(t, f.Check(t.Context(), f.claimant), new(*HeldError))
	})
	for reason, damage := range map[string]change{
		"not a number": func(f *fixture) { fakeapi.MakeUndecodable(f.binding) },
		"only one of ownerRef and ownerUID is set": func(f *fixture) { f.binding.Spec.OwnerRef = nil },
		"epoch has reached its maximum":            func(f *fixture) { f.binding.Spec.Epoch = v1alpha1.MaxEpoch },
	} {
		t.Run("reports a damaged binding: "+reason, func(t *testing.T) {
			f := newFixture(t, damage)
			want := &InvalidBindingError{Namespace: "shop", Name: "web", Reason: reason}
			assert.Equal(t, want, f.Check(t.Context(), f.claimant))
			assert.Equal(t, want, f.claim())
			assert.ErrorContains(t, want, "kubectl -n shop delete scalebinding web")
		})
	}
}
