package binding

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

func TestZeroFlagsOf(t *testing.T) {
	type spec = v1alpha1.ScaleBindingSpec
	type history = []v1alpha1.BindingTransition
	was := func(phase v1alpha1.ScaleBindingPhase, age time.Duration) v1alpha1.BindingTransition {
		return v1alpha1.BindingTransition{Phase: phase, Time: *ago(age)}
	}
	longFree, idle := was(v1alpha1.PhaseFree, time.Hour+time.Second), ZeroFlags{Idle: true}
	for name, tc := range map[string]struct {
		spec    spec
		history history
		want    ZeroFlags
	}{
		"keeps the flags for an hour after a release":   {spec{Idle: true}, history{was(v1alpha1.PhaseFree, time.Hour)}, idle},
		"drops them afterwards":                         {spec{Idle: true, Stopped: true}, history{longFree}, ZeroFlags{}},
		"drops them for a claim that came too late":     {spec{Idle: true, ClaimedAt: ago(0)}, history{was(v1alpha1.PhasePending, 0), longFree}, ZeroFlags{}},
		"keeps them for a claim that came in time":      {spec{Idle: true, ClaimedAt: ago(time.Minute)}, history{longFree}, idle},
		"keeps those of a confirmed owner":              {spec{Idle: true, TargetUID: "web-uid"}, history{longFree}, idle},
		"keeps those of an owner since the release":     {spec{Idle: true}, history{was(v1alpha1.PhaseHeld, 2*time.Hour), was(v1alpha1.PhaseFree, 3*time.Hour)}, idle},
		"wakes to 1 if an older version stored nothing": {spec{Idle: true, OwnerUID: "a", Guard: v1alpha1.GuardClosed}, nil, ZeroFlags{Idle: true, WakeReplicas: 1}},
		"has no wake for a running workload":            {spec{OwnerUID: "a", Guard: v1alpha1.GuardClosed}, nil, ZeroFlags{}},
		"remembers a wake for a minute":                 {spec{WokenAt: ago(time.Minute)}, nil, ZeroFlags{WokenAt: noon.Add(-time.Minute).UTC()}},
		"forgets it afterwards":                         {spec{WokenAt: ago(time.Minute + time.Second)}, nil, ZeroFlags{}},
	} {
		t.Run(name, func(t *testing.T) {
			b := &v1alpha1.ScaleBinding{Spec: tc.spec, Status: v1alpha1.ScaleBindingStatus{Transitions: tc.history}}
			assert.Equal(t, tc.want, ZeroFlagsOf(b, noon))
		})
	}
}

func (f *fixture) setZero(z ZeroFlags) error {
	return f.write(func(ctx context.Context, b *v1alpha1.ScaleBinding) (*v1alpha1.ScaleBinding, error) {
		return f.SetZeroFlags(ctx, b, z)
	})
}

func TestSetZeroFlags(t *testing.T) {
	t.Run("writes each change once", func(t *testing.T) {
		f := newFixture(t)
		for i, z := range []ZeroFlags{{Idle: true, WakeReplicas: 3}, {Stopped: true}, {IgnoreManifestZero: true}, ZeroFlags{}.Woken(noon.Add(-time.Millisecond)), {}} {
			require.NoError(t, errors.Join(f.setZero(z), f.setZero(z)))
			assert.Equal(t, z, ZeroFlagsOf(f.stored(), noon))
			assert.Len(t, f.Requests, i+1)
		}
		assert.Equal(t, f.binding.Spec, f.stored().Spec)
	})
	fakeapi.EachFault(t, given(), func(f *fixture) error { return f.setZero(ZeroFlags{Idle: true}) }, reportsFault)
}
