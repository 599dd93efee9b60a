package owner

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

func (e *evaluation) settle(write count.Attempt) (err error) {
	e.known, err = e.Settle(e.t.Context(), e.known, e.contention, write)
	return err
}

func contended(f *fixture) {
	f.contention = &v1alpha1.Contention{Manager: "helm", From: 5, To: 2, RetryTime: *ago(0)}
}

func TestSettle(t *testing.T) {
	wasContended := func(f *fixture) { f.binding.Status.Phase = v1alpha1.PhaseContended }
	withoutWrite := func(e *evaluation) error { return e.settle(count.Attempt{}) }
	for name, tc := range map[string]struct {
		given []change
		want  string
	}{
		"keeps a steady claim":                      {nil, "5 Held closed"},
		"keeps the guard open during a pause":       {[]change{paused}, "5 Held paused"},
		"records a contention":                      {[]change{contended}, "5 Contended closed"},
		"records its end":                           {[]change{wasContended}, "5 Held closed"},
		"keeps the flag of an idle workload":        {[]change{idle}, "0 Held closed idle wake=2"},
		"clears it when a person has woken that":    {[]change{flaggedIdle}, "5 Held closed"},
		"clears it under an HPA too":                {[]change{flaggedIdle, hasHPA}, "5 Contended"},
		"wakes an idle workload for an HPA":         {[]change{idle, hasHPA}, "2 Contended"},
		"does not wake it during a pause":           {[]change{idle, hasHPA, paused}, "0 Contended paused idle"},
		"does not wake a stopped one":               {[]change{atZero, hasHPA}, "0 Contended stopped"},
		"leaves another AutoScaler's binding alone": {[]change{olderHolds, contended}, "5 Held closed"},
		"opens the guard without a workload":        {[]change{idle, noWorkload}, "Orphaned idle wake=2"},
		"records a pause without a workload":        {[]change{idle, noWorkload, paused}, "Orphaned paused idle"},
		"does not open the guard of a namesake":     {[]change{noWorkload, recreated}, "Held closed"},
		"does not open that of its previous target": {[]change{retargeted}, "5 Held closed"},
		"does not open it as a dry run":             {[]change{noWorkload, dryRun}, "Held closed"},
	} {
		t.Run(name, func(t *testing.T) {
			e := newFixture(t, tc.given...).evaluate()
			require.NoError(t, withoutWrite(e))
			assert.Equal(t, tc.want, e.summary())
			if len(e.Writes()) == 0 {
				return
			}
			fakeapi.EachFault(t, evaluating(tc.given...), withoutWrite, func(e *evaluation, fault fakeapi.Fault, err error) {
				if !slices.Contains(optionalReads, fault.Request) {
					require.ErrorIs(e.t, err, fault.Err)
					err = withoutWrite(e.evaluate())
				}
				require.NoError(e.t, err)
				assert.Equal(e.t, tc.want, e.summary())
			})
		})
	}

	t.Run("makes no request for a steady claim", func(t *testing.T) {
		e := newFixture(t).evaluate()
		require.NoError(t, withoutWrite(e))
		assert.Empty(t, e.Requests)
	})
	t.Run("returns the facts after a wake for an HPA", func(t *testing.T) {
		e := newFixture(t, idle, hasHPA).evaluate()
		require.NoError(t, withoutWrite(e))
		assert.EqualValues(t, 2, e.known.Target.Replicas)
		assert.False(t, e.known.Idle())
		assert.Nil(t, e.known.Claim.Ownership)
	})
}

// optionalReads only refine a wake or an event, so their failure stops nothing.
var optionalReads = []string{"get Namespace", "cached get AutoScaler", "cached get Deployment"}

func TestIdleMark(t *testing.T) {
	t.Run("gives way to the time of a wake", func(t *testing.T) {
		e := newFixture(t, idle).evaluate()
		require.NoError(t, e.settle(e.scale(3)))
		assert.Equal(t, "3 Held closed woken", e.summary())
	})
	t.Run("counts for a 0 that is adopted after an earlier wake", func(t *testing.T) {
		e := newFixture(t, idle).evaluate()
		require.NoError(t, e.settle(e.scale(3)))
		e.scaler.Spec.MinReplicas, e.scaler.Spec.Paused, e.scaler.Spec.PausedUntil = 0, true, ago(-time.Hour)
		e.personScales(0)
		for range 2 {
			assert.Equal(t, "0 Held paused idle", e.evaluate().summary())
		}
	})
	t.Run("stays while a write of 0 may still arrive", func(t *testing.T) {
		e := newFixture(t, failing(writeScale)).evaluate()
		require.NoError(t, e.settle(e.scale(0)))
		assert.Equal(t, "5 Held closed idle wake=2", e.summary())
	})
	for name, happen := range map[string]change{"the 0": atZero, "a new workload": func(f *fixture) { f.deployment.UID = "new" }} {
		t.Run("stays while the cache has yet to see "+name, func(t *testing.T) {
			e := newFixture(t, flaggedIdle).evaluate()
			happen(e.fixture)
			e.Put(e.deployment)
			require.NoError(t, e.settle(count.Attempt{}))
			assert.Empty(t, e.Writes())
		})
	}

	for name, wake := range map[string]func(*fixture) error{
		"its own wake":    func(f *fixture) error { e := f.evaluate(); return e.settle(e.scale(1)) },
		"a person's wake": func(f *fixture) error { f.personScales(1); return f.evaluate().settle(count.Attempt{}) },
	} {
		unrecorded := func(t *testing.T) *fixture {
			t.Helper()
			f := newFixture(t, idle, failing(writeBinding))
			require.ErrorIs(t, wake(f), fakeapi.ErrUnavailable)
			f.Fail(writeBinding, nil)
			return f
		}
		t.Run("does not hide a stop if it has outlasted "+name, func(t *testing.T) {
			f := unrecorded(t)
			require.NoError(t, f.evaluate().scale(4).Err)
			e := f.evaluate()
			f.personScales(0)
			require.False(t, e.scale(0).Sent)
			assert.Equal(t, "0 Held stopped", f.evaluate().summary())
		})
		t.Run("counts for the operator's next 0 if it has outlasted "+name, func(t *testing.T) {
			f := unrecorded(t)
			require.NoError(t, f.evaluate().scale(0).Err)
			assert.Equal(t, "0 Held closed idle wake=2", f.evaluate().summary())
		})
	}
}

func TestSettleInvalid(t *testing.T) {
	for want, changes := range map[string][]change{"5 Held closed": {invalid}, "5 Held paused": {invalid, paused}} {
		f := newFixture(t, changes...)
		require.NoError(t, f.SettleInvalid(t.Context(), f.facts()))
		assert.Equal(t, want, f.summary())
	}
	f := newFixture(t, invalid, paused, failing(writeBinding))
	assert.ErrorIs(t, f.SettleInvalid(t.Context(), f.facts()), fakeapi.ErrUnavailable)
}
