package owner

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

func notInstalled(f *fixture) { countIsUnset(f); f.Fail("cached get Pool", &meta.NoKindMatchError{}) }

func notEnabled(f *fixture) { countIsUnset(f); f.Kinds = workload.Kinds{} }

func TestFindTarget(t *testing.T) {
	for name, tc := range map[string]struct {
		given            change
		owned            types.UID
		missing, message string
	}{
		"finds a Deployment":                      {func(*fixture) {}, "", "", ""},
		"reports one that is missing":             {noWorkload, "", v1alpha1.ReasonTargetNotFound, `there is no Deployment "web" in namespace "ns"`},
		"reports one that is being deleted":       {terminating, "", v1alpha1.ReasonTargetTerminating, "is being deleted"},
		"reports a kind that is not enabled":      {notEnabled, "", v1alpha1.ReasonKindNotEnabled, "config.targetKinds"},
		"reports a kind that is not installed":    {notInstalled, "", v1alpha1.ReasonTargetNotFound, "install its CRD"},
		"reports a workload without a count":      {countIsUnset, "other", v1alpha1.ReasonReplicasNotSet, "scale pools.example.com/web"},
		"accepts that if it has owned that count": {countIsUnset, "d", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, tc.given)
			found, err := f.FindTarget(t.Context(), &State{}, f.scaler, tc.owned)
			require.NoError(t, err)
			assert.Equal(t, tc.missing, found.Missing)
			assert.Contains(t, found.Message, tc.message)
			assert.Equal(t, tc.missing == "", found.UID == "d")
		})
	}
	t.Run("does not take a failed read for a missing workload", func(t *testing.T) {
		f := newFixture(t, failing("cached get Deployment"))
		_, err := f.FindTarget(t.Context(), &State{}, f.scaler, "")
		assert.ErrorIs(t, err, fakeapi.ErrUnavailable)
	})
	t.Run("looks for the scale subresource of a recreated workload", func(t *testing.T) {
		f := newFixture(t, countIsUnset)
		f.Fail("get Pool/scale", fakeapi.ErrNotFound)
		found, err := f.FindTarget(t.Context(), &State{scalable: "earlier"}, f.scaler, "d")
		require.NoError(t, err)
		assert.Equal(t, v1alpha1.ReasonScaleNotServed, found.Missing)
	})
	t.Run("looks for the scale subresource again only after a write has missed it", func(t *testing.T) {
		e := newFixture(t, countIsUnset).evaluate()
		require.NoError(t, e.scale(3).Err)
		e.Fail("get Pool/scale", fakeapi.ErrNotFound)
		require.Empty(t, e.facts().Target.Missing)
		require.Error(t, e.evaluate().scale(4).Err)
		for range 2 {
			assert.Equal(t, v1alpha1.ReasonScaleNotServed, e.facts().Target.Missing)
		}
	})
}

func TestWorkloadOf(t *testing.T) {
	for name, absent := range map[string]change{"enabled": notEnabled, "installed": notInstalled} {
		t.Run("finds nothing of a kind that is not "+name, func(t *testing.T) {
			f := newFixture(t, absent)
			w, err := WorkloadOf(t.Context(), f.Cached, f.Kinds, f.binding)
			require.NoError(t, err)
			assert.Nil(t, w)
		})
	}
}
