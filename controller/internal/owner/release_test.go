package owner

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

var errAgainSoon = errors.New("it asks to be called again soon")

func (f *fixture) result(wait time.Duration, err error) error {
	if err == nil && wait == retry.Soon {
		return errAgainSoon
	}
	assert.Zero(f.t, wait)
	return err
}

func (f *fixture) releaseStale() error { return f.result(f.ReleaseStale(f.t.Context(), web, f.scaler)) }

func TestReleaseStale(t *testing.T) {
	namespaceEnds := func(f *fixture) {
		f.Put(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "ns", DeletionTimestamp: ago(0)}})
	}
	expired := func(f *fixture) { pending(f); f.binding.Spec.ClaimedAt = ago(time.Hour) }
	damaged := func(f *fixture) { f.binding.Spec.Epoch = v1alpha1.MaxEpoch }
	waitsElsewhere := func(f *fixture) { a := older(); a.Namespace = "other"; f.Put(a) }
	ignoresZero := func(f *fixture) { f.binding.Spec.IgnoreManifestZero = true }
	recent, helm := heldBack(8, 5*time.Minute), deployedBy("helm")
	for name, tc := range map[string]struct {
		given       []change
		want, event string
	}{
		"releases the claim of a deleted AutoScaler":  {[]change{deleted}, "5 Free", ""},
		"releases that of a replaced one":             {[]change{recreated}, "5 Free", ""},
		"releases that of a dry run":                  {[]change{dryRun}, "5 Free", ""},
		"releases that on an earlier target":          {[]change{retargeted}, "5 Free", ""},
		"releases an invalid one's unconfirmed claim": {[]change{invalid, expired}, "5 Free", ""},
		"releases a claim without a workload":         {[]change{deleted, flaggedStop, noWorkload}, "Free stopped", ""},
		"skips a damaged binding":                     {[]change{deleted, damaged}, "5 Pending closed", ""},
		"records a stop that the owner has not seen":  {[]change{deleted, atZero, recent}, "0 Free stopped", ""},
		"drops the flag of a stop that has ended":     {[]change{deleted, flaggedStop}, "5 Free", ""},
		"passes on the time of a wake":                {[]change{deleted, justWoken}, "5 Free woken", ""},
		"drops that time if the guard was open":       {[]change{deleted, justWoken, guardIsOpen}, "5 Free", ""},

		"applies the higher count of a recent deploy":  {[]change{deleted, recent}, "8 Free", events.DeployApplied},
		"caps that count at the platform's limit":      {[]change{deleted, heldBack(500, 0)}, "100 Free", events.DeployApplied},
		"caps it at the maximum of a dry run":          {[]change{dryRun, heldBack(500, 0)}, "20 Free", events.DeployApplied},
		"ignores the lower count in a record of 0.3.0": {[]change{deleted, heldBack(2, 0)}, "5 Free", ""},
		"ignores the count that the workload has":      {[]change{deleted, heldBack(5, 0)}, "5 Free", ""},
		"ignores the count of an old deploy":           {[]change{deleted, heldBack(8, 5*time.Minute+time.Second)}, "5 Free", ""},
		"ignores it if the guard was open":             {[]change{deleted, recent, guardIsOpen}, "5 Free", ""},
		"ignores it during a pause":                    {[]change{dryRun, paused, recent}, "5 Free", ""},
		"ignores it if the workload is being deleted":  {[]change{deleted, recent, terminating}, "5 Free", ""},
		"leaves a running workload to its successor":   {[]change{deleted, recent, olderWaits}, "5 Free", ""},
		"leaves it to an HPA":                          {[]change{deleted, recent, hasHPA}, "5 Free", ""},
		"opens the guard even if that write fails":     {[]change{deleted, recent, failing(writeScale)}, "5 Free", ""},

		"wakes an idle workload":                          {[]change{idle, deleted}, "2 Free woken", events.Woken},
		"wakes one of an older version":                   {[]change{idle, deleted, func(f *fixture) { f.binding.Spec.WakeReplicas = 0 }}, "1 Free woken", events.Woken},
		"wakes it to the count of a deploy of any age":    {[]change{idle, deleted, heldBack(8, time.Hour)}, "8 Free woken", events.Woken},
		"wakes it within the maximum of a dry run":        {[]change{idle, dryRun, heldBack(50, 0)}, "20 Free woken", events.Woken},
		"wakes it for a dry run whatever Helm says":       {[]change{idle, dryRun, helm}, "2 Free woken", events.Woken},
		"wakes it if a namesake has another target":       {[]change{idle, recreated, retargeted}, "2 Free woken", events.Woken},
		"wakes it if a deploy's 0 may be a copy":          {[]change{idle, deleted, deployedBy("argocd-controller")}, "2 Free woken", events.Woken},
		"wakes it to only 1 if its manifest says 0":       {[]change{idle, deleted, helm, ignoresZero}, "1 Free woken", events.Woken},
		"does not wake it then if its minimum is above 0": {[]change{idle, deleted, helm}, "0 Free idle wake=2", events.LeftAtZero},
		"wakes it if an HPA needs it to run":              {[]change{idle, deleted, helm, hasHPA}, "2 Free woken", events.Woken},
		"wakes it if only another namespace has a waiter": {[]change{idle, deleted, waitsElsewhere}, "2 Free woken", events.Woken},
		"wakes it at once under a new leader":             {[]change{idle, deleted, newLeader}, "2 Free woken", events.Woken},
		"does not wake it during a pause":                 {[]change{idle, dryRun, paused}, "0 Free idle", events.LeftAtZero},
		"does not wake it if the target has changed":      {[]change{idle, retargeted}, "0 Free idle", events.LeftAtZero},
		"does not wake it if a successor waits":           {[]change{idle, deleted, olderWaits}, "0 Free idle wake=2", ""},
		"does not wake it in a terminating namespace":     {[]change{idle, deleted, namespaceEnds}, "0 Free", ""},
		"does not wake it while it is being deleted":      {[]change{idle, deleted, terminating}, "0 Free", ""},
		"does not wake one that runs":                     {[]change{flaggedIdle, deleted}, "5 Free", ""},
		"does not wake one that is gone":                  {[]change{flaggedIdle, deleted, noWorkload}, "Free", ""},
		"does not wake one without a count":               {[]change{flaggedIdle, countIsUnset, deleted, noWorkload}, "Free", ""},
		"does not warn of one that runs":                  {[]change{flaggedIdle, retargeted}, "5 Free idle", ""},
		"does not warn of one that is gone":               {[]change{flaggedIdle, retargeted, noWorkload}, "Free idle", ""},
		"does not warn of one without a count":            {[]change{flaggedIdle, countIsUnset, retargeted, noWorkload}, "Free idle", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, tc.given...)
			require.NoError(t, f.releaseStale())
			assert.Equal(t, tc.want, f.summary())
			assert.Equal(t, tc.event, strings.Join(f.reasons, " "))
		})
	}

	for name, changes := range map[string][]change{"a confirmed claim": nil, "a pending claim": {pending}, "an invalid owner's confirmed claim": {invalid}} {
		t.Run("needs only the cache to keep "+name, func(t *testing.T) {
			f := newFixture(t, changes...)
			require.NoError(t, f.releaseStale())
			assert.Equal(t, []string{"cached list ScaleBinding"}, f.Requests)
		})
	}
	for name, inCache := range map[string]change{
		"lacks": deleted, "has a namesake of": recreated, "shows as a dry run": dryRun, "shows with another target": retargeted, "shows as invalid": invalid,
	} {
		t.Run("keeps the claim of an owner that the cache "+name+", and looks again", func(t *testing.T) {
			f := newFixture(t, pending)
			live := f.scaler.DeepCopy()
			inCache(f)
			wait, err := f.ReleaseStale(t.Context(), web, f.scaler)
			require.NoError(t, err)
			assert.Empty(t, f.Writes())
			require.Equal(t, binding.GracePeriod, wait)

			f.Remove(live)
			f.Arbiter.Clock = clocktesting.NewFakePassiveClock(noon.Add(wait))
			require.NoError(t, f.releaseStale())
			assert.Equal(t, "5 Free", f.summary())
		})
	}
	t.Run("calls BeforeRelease while the claim lasts", func(t *testing.T) {
		f, seen := newFixture(t, deleted), ""
		f.BeforeRelease = func(context.Context, *v1alpha1.ScaleBinding) { seen = f.summary() }
		require.NoError(t, f.releaseStale())
		assert.Equal(t, "5 Held closed", seen)
	})
	for name, tc := range map[string]struct {
		given []change
		wait  time.Duration
	}{
		"the grace period of a claim":       {[]change{pending, deleted}, 40 * time.Second},
		"a 0 that the last leader has sent": {[]change{flaggedIdle, deleted, newLeader}, 30 * time.Second},
	} {
		t.Run("waits for "+name, func(t *testing.T) {
			f := newFixture(t, tc.given...)
			wait, err := f.ReleaseStale(t.Context(), web, nil)
			require.NoError(t, err)
			assert.Equal(t, tc.wait, wait)
			assert.False(t, f.storedBinding().Free())
		})
	}
	const woken = "Normal: scaled from 0 to 2, because it was idle and AutoScaler web no longer scales it"
	for pattern, changes := range map[string][]change{
		woken + "$": {idle, deleted},
		woken + "; the 0 of the last deploy may not have been meant as a stop": {idle, deleted, deployedBy("flux")},
		"Warning: stays at 0, because AutoScaler web was paused":               {idle, dryRun, paused},
		"Normal: scaled from 5 to 20, .* asked for 50 ":                        {dryRun, heldBack(50, 0)},
	} {
		t.Run("explains itself in an event", func(t *testing.T) {
			f := newFixture(t, changes...)
			require.NoError(t, f.releaseStale())
			assert.Regexp(t, pattern, strings.Join(f.notes, "\n"))
		})
	}
}

func TestReleaseWithFaults(t *testing.T) {
	for name, tc := range map[string]struct {
		given []change
		want  string
	}{
		"an idle workload":     {[]change{idle, dryRun}, "^2 Free( woken)?$"},
		"an older version's":   {[]change{idle, dryRun, func(f *fixture) { f.binding.Spec.WakeReplicas = 0 }}, "^1 Free( woken)?$"},
		"one that is awake":    {[]change{flaggedIdle, dryRun}, "^5 Free$"},
		"one that stays at 0":  {[]change{idle, retargeted}, "^0 Free idle$"},
		"one with a successor": {[]change{idle, deleted, olderWaits}, "^0 Free idle wake=2$"},
		"a stopped one":        {[]change{atZero, flaggedStop, guardIsOpen, deleted}, "^0 Free stopped$"},
	} {
		t.Run(name, func(t *testing.T) {
			fakeapi.EachFault(t, given(tc.given...), (*fixture).releaseStale, func(f *fixture, fault fakeapi.Fault, err error) {
				switch {
				case fault.Request == writePhase, slices.Contains(optionalReads, fault.Request):
					require.NoError(f.t, err)
				case fault.IsConflict():
					require.ErrorIs(f.t, err, errAgainSoon)
				default:
					require.ErrorIs(f.t, err, fault.Err)
				}
				require.NoError(f.t, f.releaseStale())
				assert.Regexp(f.t, tc.want, f.summary())
				assert.Equal(f.t, v1alpha1.PhaseFree, f.storedBinding().Status.Phase)
			})
		})
	}
	t.Run("a release at the manifest's 0 reports its failure, and no event", func(t *testing.T) {
		f := newFixture(t, idle, deleted, deployedBy("helm"), failing(writeBinding))
		require.ErrorIs(t, f.releaseStale(), fakeapi.ErrUnavailable)
		assert.Empty(t, f.reasons)
	})
	t.Run("the guard is open while a wake keeps failing", func(t *testing.T) {
		f := newFixture(t, idle, deleted, failing(writeScale))
		require.Error(t, f.releaseStale())
		assert.Equal(t, "0 Held idle wake=2", f.summary())
	})
	t.Run("a second attempt does not undo a stop after the wake", func(t *testing.T) {
		f := newFixture(t, idle, deleted, guardIsOpen, failing(writeBinding))
		require.Error(t, f.releaseStale())
		f.personScales(0)
		f.Fail(writeBinding, nil)
		require.NoError(t, f.releaseStale())
		assert.Regexp(t, "^0 Free", f.summary())
	})
	for name, changes := range map[string][]change{"a wake": {idle, dryRun}, "the count of a deploy": {heldBack(8, 0), deleted}} {
		t.Run("a new owner prevents "+name, func(t *testing.T) {
			f := newFixture(t, changes...)
			f.Before("get Deployment", f.rivalClaims)
			require.ErrorIs(t, f.releaseStale(), errAgainSoon)
			assert.NotContains(t, f.Requests, writeScale)
		})
		t.Run("a person's count prevents "+name, func(t *testing.T) {
			f := newFixture(t, changes...)
			f.Before(writeScale, func() { f.personScales(3) })
			require.ErrorIs(t, f.releaseStale(), errAgainSoon)
			require.NoError(t, f.releaseStale())
			assert.Equal(t, "3 Free", f.summary())
		})
	}
}
