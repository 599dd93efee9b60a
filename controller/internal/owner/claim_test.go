package owner

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

func hasWaitedForHPA(f *fixture) {
	pending(f)
	f.binding.Spec.Predecessor = &v1alpha1.ManagerReference{Resource: "hpa", Name: "old"}
}

func wasPaused(f *fixture) {
	f.binding.Spec.Pause, f.binding.Spec.Guard = v1alpha1.PauseWarn, v1alpha1.GuardOpen
}

func olderHolds(f *fixture) {
	olderWaits(f)
	f.binding.Spec.OwnerRef.Name, f.binding.Spec.OwnerUID = "older", "b"
}

// slowManagers takes a minute to list all kinds, and finds no replica manager.
type slowManagers struct{}

func (slowManagers) FindLive(ctx context.Context, _ string, _ workload.Key) error {
	select {
	case <-ctx.Done():
	case <-time.After(time.Minute):
	}
	return ctx.Err()
}

func TestClaim(t *testing.T) {
	const yields = `HorizontalPodAutoscaler "old" already scales`
	cacheMissesHPA := func(f *fixture) { hasHPA(f); f.Put(f.binding); f.FreezeCache(f.deployment) }
	for name, tc := range map[string]struct {
		given []change
		want  string
		// lost is why the AutoScaler may not write.
		lost string
	}{
		"claims what admission has not":                  {[]change{noBinding}, "5 Held closed", ""},
		"confirms a pending claim":                       {[]change{pending}, "5 Held closed", ""},
		"takes over from an AutoScaler of the same name": {[]change{recreated}, "5 Held closed", ""},
		"keeps its claim although an older one waits":    {[]change{olderWaits}, "5 Held closed", ""},
		"opens the guard for a pause":                    {[]change{paused}, "5 Held paused", ""},
		"closes it afterwards":                           {[]change{wasPaused}, "5 Held closed", ""},
		"records a stop, and opens the guard":            {[]change{atZero}, "0 Held stopped", ""},
		"forgets the stop once the workload runs":        {[]change{flaggedStop, guardIsOpen}, "5 Held closed", ""},
		"guards its own 0":                               {[]change{idle}, "0 Held closed idle wake=2", ""},
		"owes no wake during a pause":                    {[]change{idle, paused}, "0 Held paused idle", ""},
		"keeps the flag while the cache has replicas":    {[]change{flaggedIdle}, "5 Held closed idle wake=2", ""},
		"leaves alone a 0 from before the takeover":      {[]change{pending, atZero}, "0 Held", ""},
		"takes a deploy's 0 after a wake for a copy":     {[]change{justWoken, watched, atZero, deployedBy("flux")}, "0 Held closed idle wake=2", ""},
		"does not if kubectl scale came first":           {[]change{justWoken, watched, atZero, watched, deployedBy("flux")}, "0 Held stopped", ""},
		"yields to an HPA":                               {[]change{hasHPA}, "5 Contended", yields},
		"yields to one that the cache has not seen":      {[]change{pending, cacheMissesHPA}, "5 Contended", yields},
		"records a stop while it yields":                 {[]change{hasHPA, atZero}, "0 Contended stopped", yields},
		"ends a pause while it yields":                   {[]change{hasHPA, wasPaused}, "5 Contended", yields},
		"waits for the holder":                           {[]change{olderHolds, paused}, "5 Held closed", `"older" already scales`},
		"waits for an older AutoScaler":                  {[]change{recreated, olderWaits}, "5 Held closed", `"older" was created earlier and will scale Deployment "web"`},
	} {
		t.Run(name, func(t *testing.T) {
			e := newFixture(t, tc.given...).evaluate()
			c := e.known.Claim
			assert.Equal(t, tc.want, e.summary())
			assert.True(t, c.Checked)
			assert.NoError(t, c.ManagersUnknown)
			if tc.lost == "" {
				assert.NoError(t, c.Err)
				assert.Equal(t, new(binding.OwnershipOf(e.storedBinding())), c.Ownership)
			} else {
				assert.ErrorContains(t, c.Err, tc.lost)
				assert.ErrorContains(t, c.Err, "-n ns ")
				assert.Nil(t, c.Ownership)
			}
			if apierror.IsHeld(c.Err) {
				assert.Nil(t, c.Binding)
				assert.Equal(t, e.binding.ResourceVersion, e.storedBinding().ResourceVersion)
			} else {
				assert.Equal(t, e.storedBinding(), c.Binding)
				assert.Equal(t, e.scaler.UID, c.Binding.Spec.OwnerUID)
			}
		})
	}

	t.Run("claims nothing for a dry run", func(t *testing.T) {
		f := newFixture(t, dryRun, noBinding)
		c, _, err := f.Claim(t.Context(), f.facts(), nil)
		require.NoError(t, err)
		assert.Equal(t, count.Claim{Checked: true}, c)
		assert.Empty(t, f.Requests)
	})
	t.Run("waits for the last leader's writes", func(t *testing.T) {
		f := newFixture(t, pending, newLeader)
		c, wait, err := f.Claim(t.Context(), f.facts(), nil)
		require.NoError(t, err)
		assert.Equal(t, 30*time.Second, wait)
		assert.Nil(t, c.Ownership)
	})
	t.Run("confirms a claim however long its requests take together", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			f := newFixture(t, pending)
			f.Arbiter.Managers = slowManagers{}
			assert.Equal(t, "5 Held closed", f.evaluate().summary())
		})
	})
	t.Run("reports a binding that cannot be decoded", func(t *testing.T) {
		f := newFixture(t, func(f *fixture) { fakeapi.MakeUndecodable(f.binding) })
		_, _, err := f.Claim(t.Context(), f.facts(), nil)
		assert.ErrorAs(t, err, new(*binding.InvalidBindingError))
		cached, err := f.CachedBinding(t.Context(), web)
		assert.NoError(t, err)
		assert.Nil(t, cached)
	})
	t.Run("replaces its binding for another workload with the same binding name", func(t *testing.T) {
		e := newFixture(t, func(f *fixture) { f.binding.Spec.TargetRef.Kind = "StatefulSet" }).evaluate()
		assert.Equal(t, workload.Key("web"), e.known.Claim.Ownership.Target)
	})
}

func TestClaimAndTheCache(t *testing.T) {
	for name, changes := range map[string][]change{"an owner": nil, "a waiting AutoScaler": {olderHolds}, "one that yields": {hasHPA}} {
		t.Run(name+" needs only the cache while nothing changes", func(t *testing.T) {
			e := newFixture(t, changes...).evaluate()
			require.NoError(t, e.claim())
			for _, request := range e.Requests {
				assert.Contains(t, request, "cached ")
			}
		})
	}
	t.Run("the API server decides whether the holder is gone", func(t *testing.T) {
		f := newFixture(t, olderHolds)
		f.FreezeCache(f.scaler, f.binding, f.deployment)
		e := f.evaluate()
		require.ErrorAs(t, e.known.Claim.Err, new(*binding.HeldError))

		f.Remove(older())
		require.NoError(t, e.claim())
		assert.NotNil(t, e.known.Claim.Ownership)
		assert.NotContains(t, f.Requests, "create ScaleBinding")
	})
}

func TestClaimWithFaults(t *testing.T) {
	const lookup = "cached list HorizontalPodAutoscaler"
	t.Run("a failed lookup of managers does not end a confirmed claim", func(t *testing.T) {
		c := newFixture(t, failing(lookup)).evaluate().known.Claim
		assert.NotNil(t, c.Ownership)
		assert.ErrorIs(t, c.ManagersUnknown, fakeapi.ErrUnavailable)
	})
	t.Run("a failed read of the cache does not pass for a missing binding", func(t *testing.T) {
		f := newFixture(t, failing("cached get ScaleBinding"))
		_, _, err := f.Claim(t.Context(), f.facts(), nil)
		assert.ErrorIs(t, err, fakeapi.ErrUnavailable)
	})
	t.Run("a pause ends only when the guard has closed", func(t *testing.T) {
		f := newFixture(t, wasPaused)
		f.Before(writeBinding, func() { failing(writeBinding)(f) })
		_, _, err := f.Claim(t.Context(), f.facts(), nil)
		require.ErrorIs(t, err, fakeapi.ErrUnavailable)
		assert.Equal(t, "5 Held closed paused", f.summary())
	})
	t.Run("a pause opens the guard even if the confirmation fails", func(t *testing.T) {
		f := newFixture(t, paused, failing(lookup), func(f *fixture) { f.deployment.UID = "new" })
		_, _, err := f.Claim(t.Context(), f.facts(), nil)
		require.ErrorIs(t, err, fakeapi.ErrUnavailable)
		assert.Equal(t, "5 Held paused", f.summary())
	})
	for name, tc := range map[string]struct {
		given []change
		want  string
	}{
		"a first claim":          {[]change{noBinding}, "5 Held closed"},
		"a takeover from an HPA": {[]change{hasWaitedForHPA, hpaHasGone, watched, atZero, deployedBy("helm")}, "0 Held closed idle wake=5"},
		"a pause":                {[]change{pending, paused}, "5 Held paused"},
		"the end of a pause":     {[]change{pending, wasPaused}, "5 Held closed"},
		"yielding":               {[]change{pending, flaggedStop, hasHPA}, "5 Contended"},
	} {
		t.Run(name, func(t *testing.T) {
			setUp := func(t *testing.T) *evaluation {
				t.Helper()
				f := newFixture(t, tc.given...)
				return &evaluation{f, f.facts()}
			}
			fakeapi.EachFault(t, setUp, (*evaluation).claim, func(e *evaluation, fault fakeapi.Fault, err error) {
				// The second look at the cache only saves live reads.
				if err != nil || fault.Request != "cached get ScaleBinding" {
					require.ErrorIs(e.t, err, fault.Err)
					assert.False(e.t, e.known.Claim.Checked)
				}
				e.evaluate()
				assert.Equal(e.t, tc.want, e.summary())
			})
		})
	}
}

func TestInheritedCount(t *testing.T) {
	lowers := func(f *fixture) { watched(f); deployedBy("helm")(f); f.deployment.Spec.Replicas = new(int32(1)) }
	defaults := func(f *fixture) { deployedBy("helm")(f); lowers(f); f.deployment.ManagedFields = nil }
	for name, tc := range map[string]struct {
		given []change
		want  int32
	}{
		"is the HPA's count":                       {[]change{hpaHasGone}, 5},
		"is that from before a deploy":             {[]change{hasWaitedForHPA, lowers}, 5},
		"is that from before it left the manifest": {[]change{hasWaitedForHPA, defaults}, 5},
		"is 0 without a predecessor":               {[]change{pending, lowers}, 0},
		"is 0 during a pause":                      {[]change{hasWaitedForHPA, paused}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, newFixture(t, tc.given...).evaluate().known.Claim.Inherited)
		})
	}
	for name, happen := range map[string]change{"a new count": func(f *fixture) { f.personScales(1) }, "a deletion": func(f *fixture) { f.Remove(f.deployment) }} {
		t.Run("waits until the cache has seen "+name, func(t *testing.T) {
			f := newFixture(t, hasWaitedForHPA)
			f.FreezeCache(f.binding, f.deployment)
			happen(f)
			c, wait, err := f.Claim(t.Context(), f.facts(), nil)
			require.NoError(t, err)
			assert.Equal(t, retry.Soon, wait)
			assert.Nil(t, c.Ownership)
			assert.Empty(t, f.Writes())
		})
	}
}

func hpaHasGone(f *fixture) {
	f.Arbiter.Departed = func(string, workload.Key) *binding.ManagerError {
		return &binding.ManagerError{Resource: "hpa", Name: "old"}
	}
}

func TestIndexBinding(t *testing.T) {
	b := &v1alpha1.ScaleBinding{Spec: v1alpha1.ScaleBindingSpec{Epoch: 3}}
	assert.Empty(t, IndexBinding(b))
	b.Status = v1alpha1.ScaleBindingStatus{Epoch: 2, Transitions: []v1alpha1.BindingTransition{{Owner: "web"}}}
	assert.Equal(t, []string{"web"}, IndexBinding(b), "the last owner has to record the release")
	b.Status.Epoch = 3
	assert.Empty(t, IndexBinding(b))
}

func TestPreviousLeader(t *testing.T) {
	assert.Zero(t, newFixture(t).PreviousLeader())
	assert.Equal(t, noon.Add(-time.Second), newFixture(t, newLeader).PreviousLeader())
}
