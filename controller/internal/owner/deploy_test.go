package owner

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

func released(f *fixture) {
	f.binding.Spec = v1alpha1.ScaleBindingSpec{TargetRef: f.binding.Spec.TargetRef, Epoch: 3}
	f.binding.Status.Transitions = []v1alpha1.BindingTransition{{Phase: v1alpha1.PhaseFree, Time: *ago(0)}, {Owner: "web"}}
}

// finishDeploy runs five seconds after the release.
func (f *fixture) finishDeploy() error {
	return f.result(f.FinishDeploy(f.t.Context(), f.storedBinding(), noon.Add(-5*time.Second)))
}

func TestFinishDeploy(t *testing.T) {
	flux := deployedBy("kustomize-controller")
	late, copiedZero := []change{released, heldBack(8, 10*time.Second)}, []change{released, justWoken, flaggedStop, watched, atZero, flux}
	for name, tc := range map[string]struct {
		given []change
		want  string
	}{
		"applies a count from around the release":       {late, "8 Free"},
		"leaves the count to an HPA":                    {[]change{released, heldBack(8, 0), hasHPA}, "5 Free"},
		"ignores an earlier one":                        {[]change{released, heldBack(8, 11*time.Second)}, "5 Free"},
		"stays within the maximum of the last owner":    {[]change{released, dryRun, heldBack(50, 0)}, "20 Free"},
		"ignores that maximum unless it is a dry run's": {[]change{released, heldBack(50, 0)}, "50 Free"},
		"ignores the maximum for another target":        {[]change{released, dryRun, retargeted, heldBack(50, 0)}, "50 Free"},
		"repeats a wake that a copied 0 has undone":     {copiedZero, "5 Free"},
		"wakes to 1 if it has not seen the count":       {[]change{released, justWoken, atZero, flux}, "1 Free"},
		"respects Helm's 0":                             {[]change{released, justWoken, atZero, deployedBy("helm")}, "0 Free"},
		"respects a 0 that follows no wake":             {[]change{released, flaggedStop, atZero, flux}, "0 Free stopped"},
		"respects a 0 that repeats kubectl scale's":     {[]change{released, justWoken, flaggedStop, watched, atZero, watched, flux}, "0 Free stopped"},
		"records no stop that came after the release":   {[]change{released, justWoken, watched, atZero}, "0 Free"},
		"stops waiting after a deploy with a count":     {[]change{released, justWoken, flux}, "5 Free"},
		"does nothing without a workload":               {[]change{released, justWoken, noWorkload}, "Free woken"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, tc.given...)
			require.NoError(t, f.finishDeploy())
			assert.Equal(t, tc.want, f.summary())
		})
	}
	t.Run("waits for a copied 0 that comes late", func(t *testing.T) {
		f := newFixture(t, released, justWoken, watched)
		wait, err := f.FinishDeploy(t.Context(), f.binding, noon.Add(-5*time.Second))
		require.NoError(t, err)
		assert.Equal(t, 5*time.Second, wait)
		assert.Equal(t, "5 Free woken", f.summary())
	})
	for age, tc := range map[time.Duration]struct {
		wait time.Duration
		want string
	}{2 * time.Second: {3 * time.Second, "5 Free"}, time.Minute: {0, "8 Free"}, 61 * time.Second: {0, "5 Free"}} {
		t.Run(fmt.Sprint(age, " after the release"), func(t *testing.T) {
			f := newFixture(t, released, heldBack(8, 0))
			wait, err := f.FinishDeploy(t.Context(), f.binding, noon.Add(-age))
			require.NoError(t, err)
			assert.Equal(t, tc.wait, wait)
			assert.Equal(t, tc.want, f.summary())
		})
	}
	for want, changes := range map[string][]change{"8 Free": late, "5 Free": copiedZero} {
		fakeapi.EachFault(t, given(changes...), (*fixture).finishDeploy, func(f *fixture, fault fakeapi.Fault, err error) {
			if fault.IsConflict() {
				require.ErrorIs(f.t, err, errAgainSoon)
			} else if !slices.Contains(optionalReads, fault.Request) {
				require.ErrorIs(f.t, err, fault.Err)
			}
			require.NoError(f.t, f.finishDeploy())
			assert.Equal(f.t, want, f.summary())
		})
	}
}
