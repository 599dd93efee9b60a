package binding

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

// write passes the stored binding to a method. That must leave it unchanged, because it may be the cache's, and return the new one.
func (f *fixture) write(method func(context.Context, *v1alpha1.ScaleBinding) (*v1alpha1.ScaleBinding, error)) error {
	cached, before := f.stored(), f.stored()
	after, err := method(f.t.Context(), cached)
	assert.Equal(f.t, before, cached)
	if err == nil {
		assert.Equal(f.t, f.stored(), after)
	}
	return err
}

func (f *fixture) confirm() error {
	return f.write(func(ctx context.Context, b *v1alpha1.ScaleBinding) (*v1alpha1.ScaleBinding, error) {
		return f.Confirm(ctx, b, "web-uid", v1alpha1.GuardClosed)
	})
}

func (f *fixture) enter(phase v1alpha1.ScaleBindingPhase, guard v1alpha1.GuardState) error {
	return f.write(func(ctx context.Context, b *v1alpha1.ScaleBinding) (*v1alpha1.ScaleBinding, error) {
		return f.Update(ctx, b, phase, guard, "why")
	})
}

func (f *fixture) release() error {
	_, err := f.ReleaseStale(f.t.Context(), "shop", "web", "holder-uid")
	return err
}

var (
	errOldHPA       = &ManagerError{Kind: HPAKind, Resource: "hpa", Name: "old"}
	oldHPAReference = &v1alpha1.ManagerReference{Resource: "hpa", Name: "old"}
)

func guardIsOpen(f *fixture)        { f.binding.Spec.Guard = v1alpha1.GuardOpen }
func workloadIsReplaced(f *fixture) { f.binding.Spec.TargetUID = "old-uid" }

func hpaHasDeparted(f *fixture) {
	f.Departed = func(namespace string, target workload.Key) *ManagerError {
		assert.Equal(f.t, "shop/web", namespace+"/"+string(target))
		return errOldHPA
	}
}

func earlierWritesEndIn(wait time.Duration) change {
	return func(f *fixture) {
		f.PreviousLeader = func() PreviousLeader { return PreviousLeader{WritesEnd: noon.Add(wait)} }
	}
}

func TestConfirm(t *testing.T) {
	const lookup, spec, status = "list HorizontalPodAutoscaler", "update ScaleBinding", "update ScaleBinding/status"
	all := []string{lookup, spec, status}
	first, again := []string{"3 Held: confirmed", "3 Pending: claimed"}, []string{"3 Held: confirmed again: the Deployment was replaced"}
	inPhase := func(phase v1alpha1.ScaleBindingPhase) change {
		return func(f *fixture) { f.binding.Status.Phase = phase }
	}
	for name, tc := range map[string]struct {
		given             []change
		requests, history []string
		predecessor       *v1alpha1.ManagerReference
	}{
		"confirms a pending claim":                         {[]change{pendingFor(0)}, all, first, nil},
		"does so when the last leader's writes have ended": {[]change{pendingFor(0), earlierWritesEndIn(0)}, all, first, nil},
		"records the HPA that has just gone":               {[]change{pendingFor(0), hpaHasDeparted}, all, first, oldHPAReference},
		"makes no request for a confirmed claim":           {nil, nil, nil, nil},
		"leaves a contended claim contended":               {[]change{inPhase(v1alpha1.PhaseContended)}, nil, nil, nil},
		"only closes the guard after a pause":              {[]change{guardIsOpen}, []string{spec}, nil, nil},
		"confirms an orphaned claim again":                 {[]change{inPhase(v1alpha1.PhaseOrphaned)}, []string{lookup, status}, first[:1], nil},
		"confirms a replaced workload without a takeover":  {[]change{workloadIsReplaced, hpaHasDeparted, earlierWritesEndIn(time.Second)}, all, again, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, tc.given...)
			require.NoError(t, f.confirm())
			want := f.binding.Spec
			want.TargetUID, want.Guard, want.Predecessor = "web-uid", v1alpha1.GuardClosed, tc.predecessor
			assert.Equal(t, want, f.stored().Spec)
			assert.True(t, f.stored().Confirmed("web-uid"))
			assert.Equal(t, tc.requests, f.Requests)
			assert.Equal(t, tc.history, f.history())
		})
	}
	t.Run("leaves the guard open if it is told to", func(t *testing.T) {
		f := newFixture(t, pendingFor(0))
		_, err := f.Confirm(t.Context(), f.binding, "web-uid", v1alpha1.GuardOpen)
		require.NoError(t, err)
		assert.True(t, f.stored().Confirmed("web-uid"))
		assert.False(t, f.stored().Closed())
	})
	t.Run("finds an HPA that was created after the claim", func(t *testing.T) {
		f := newFixture(t, pendingFor(0))
		f.Put(hpa("late", "web"))
		assert.ErrorAs(t, f.confirm(), new(*ManagerError))
		assert.Empty(t, f.Writes())
	})
	t.Run("makes a new owner wait for the last leader's writes", func(t *testing.T) {
		f := newFixture(t, pendingFor(0), earlierWritesEndIn(time.Second))
		assert.Equal(t, &TooEarlyError{Wait: time.Second}, f.confirm())
		assert.Empty(t, f.Writes())
	})
	for _, request := range all {
		t.Run("loses to a claim just before its "+request, func(t *testing.T) {
			f := newFixture(t, pendingFor(0))
			f.Before(request, f.rivalClaims)
			assert.True(t, apierrors.IsConflict(f.confirm()))
			assert.EqualValues(t, "rival-uid", f.stored().Spec.OwnerUID)
			assert.False(t, f.stored().Confirmed("web-uid"))
		})
	}
	fakeapi.EachFault(t, given(pendingFor(0)), (*fixture).confirm, func(f *fixture, fault fakeapi.Fault, err error) {
		require.ErrorIs(f.t, err, fault.Err)
		require.NoError(f.t, f.confirm())
		assert.Equal(f.t, first, f.history())
	})
}

func TestVerify(t *testing.T) {
	decidedAs := Ownership{Namespace: "shop", Target: "web", OwnerUID: "holder-uid", TargetUID: "web-uid", Epoch: 3}
	for name, tc := range map[string]struct {
		given change
		want  error
	}{
		"accepts the same ownership":         {func(*fixture) {}, nil},
		"rejects a deleted binding":          {noBinding, ErrOwnershipLost},
		"rejects a released one":             {released, ErrOwnershipLost},
		"rejects another owner":              {func(f *fixture) { f.binding.Spec.OwnerUID = "other" }, ErrOwnershipLost},
		"rejects the owner's next epoch":     {func(f *fixture) { f.binding.Spec.Epoch++ }, ErrOwnershipLost},
		"rejects a replaced workload":        {workloadIsReplaced, ErrOwnershipLost},
		"rejects another workload's binding": {func(f *fixture) { f.binding.Spec.TargetRef.Kind = "StatefulSet" }, ErrOwnershipLost},
		"rejects another idle state":         {func(f *fixture) { f.binding.Spec.Idle = true }, ErrOwnershipLost},
		"fails if it cannot read":            {func(f *fixture) { f.Fail("get ScaleBinding", fakeapi.ErrUnavailable) }, fakeapi.ErrUnavailable},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, tc.given)
			assert.ErrorIs(t, f.Verify(t.Context(), decidedAs), tc.want)
			assert.Equal(t, []string{"get ScaleBinding"}, f.Requests)
		})
	}
}

func TestSetPause(t *testing.T) {
	paused := func(f *fixture) { f.binding.Spec.Pause = v1alpha1.PauseWarn }
	pause := func(mode v1alpha1.PauseMode) func(*fixture) error {
		return func(f *fixture) error {
			return f.write(func(ctx context.Context, b *v1alpha1.ScaleBinding) (*v1alpha1.ScaleBinding, error) {
				return f.SetPause(ctx, b, mode)
			})
		}
	}
	for name, tc := range map[string]struct {
		given  []change
		mode   v1alpha1.PauseMode
		closed bool
		writes int
	}{
		"opens the guard in the same write":    {nil, v1alpha1.PauseWarn, false, 1},
		"opens a guard that has closed again":  {[]change{paused}, v1alpha1.PauseWarn, false, 1},
		"changes the mode":                     {[]change{paused, guardIsOpen}, v1alpha1.PauseKeepCount, false, 1},
		"ends a pause behind a closed guard":   {[]change{paused}, "", true, 1},
		"writes nothing while the pause lasts": {[]change{paused, guardIsOpen}, v1alpha1.PauseWarn, false, 0},
		"writes nothing if there is no pause":  {nil, "", true, 0},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, tc.given...)
			require.NoError(t, pause(tc.mode)(f))
			assert.Equal(t, tc.mode, f.stored().Spec.Pause)
			assert.Equal(t, tc.closed, f.stored().Closed())
			assert.Len(t, f.Requests, tc.writes)
		})
	}
	fakeapi.EachFault(t, given(), pause(v1alpha1.PauseWarn), reportsFault)
}

func reportsFault(f *fixture, fault fakeapi.Fault, err error) { assert.ErrorIs(f.t, err, fault.Err) }

func TestYield(t *testing.T) {
	keda := &v1alpha1.ManagerReference{Resource: "scaledobjects.keda.sh", Name: "queue"}
	createdHPA := &ManagerError{Kind: HPAKind, Resource: "hpa", Name: "old", CreatedBy: `ScaledObject "queue"`}
	after := func(known *v1alpha1.ManagerReference) []change {
		return []change{pendingFor(0), func(f *fixture) { f.binding.Spec.Predecessor = known }}
	}
	for name, tc := range map[string]struct {
		given []change
		to    *ManagerError
		want  *v1alpha1.ManagerReference
	}{
		"records the manager that it waits for":        {after(nil), createdHPA, oldHPAReference},
		"records none that came after the takeover":    {nil, errOldHPA, nil},
		"prefers a ScaledObject to its HPA":            {after(keda), createdHPA, keda},
		"prefers a later HPA that nothing has created": {after(keda), errOldHPA, oldHPAReference},
		"prefers the later of two HPAs":                {after(&v1alpha1.ManagerReference{Resource: "hpa", Name: "older"}), createdHPA, oldHPAReference},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, tc.given...)
			require.NoError(t, f.write(func(ctx context.Context, b *v1alpha1.ScaleBinding) (*v1alpha1.ScaleBinding, error) {
				return f.Yield(ctx, b, tc.to)
			}))
			assert.Equal(t, tc.want, f.stored().Spec.Predecessor)
			assert.False(t, f.stored().Closed())
			assert.Equal(t, "3 Contended: HorizontalPodAutoscaler old targets the Deployment too", f.history()[0])
		})
	}
}

func TestHasPredecessor(t *testing.T) {
	recorded := func(f *fixture) { f.binding.Spec.Predecessor = oldHPAReference }
	noneDeparted := func(f *fixture) { f.Departed = func(string, workload.Key) *ManagerError { return nil } }
	for name, tc := range map[string]struct {
		given []change
		want  bool
	}{
		"holds for a claim that has waited":    {[]change{pendingFor(0), recorded}, true},
		"holds if a manager has just gone":     {[]change{hpaHasDeparted}, true},
		"does not hold after the takeover":     {[]change{recorded}, false},
		"does not hold if there never was one": {[]change{pendingFor(0), noneDeparted}, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, tc.given...)
			assert.Equal(t, tc.want, f.HasPredecessor(f.binding))
		})
	}
}

func TestReleaseStale(t *testing.T) {
	t.Run("begins a free epoch that keeps a stop", func(t *testing.T) {
		f := newFixture(t, noHolder, func(f *fixture) { f.binding.Spec.Stopped = true })
		require.NoError(t, f.release())
		assert.Equal(t, v1alpha1.ScaleBindingSpec{TargetRef: f.binding.Spec.TargetRef, Epoch: 4, Guard: v1alpha1.GuardOpen, Stopped: true}, f.stored().Spec)
		assert.Equal(t, []string{"4 Free: released: AutoScaler holder was deleted, or no longer claims the Deployment"}, f.history())
	})
	for name, tc := range map[string]struct {
		given change
		owner types.UID
	}{"a missing binding": {noBinding, "holder-uid"}, "a free binding": {released, ""}, "another owner's binding": {noHolder, "earlier-uid"}} {
		t.Run("leaves alone "+name, func(t *testing.T) {
			f := newFixture(t, tc.given)
			wait, err := f.ReleaseStale(t.Context(), "shop", "web", tc.owner)
			require.NoError(t, err)
			assert.Zero(t, wait)
			assert.Empty(t, f.Writes())
		})
	}
	t.Run("loses to a claim just before its write", func(t *testing.T) {
		f := newFixture(t, noHolder)
		f.Before("update ScaleBinding", f.rivalClaims)
		assert.True(t, apierrors.IsConflict(f.release()))
		assert.EqualValues(t, "rival-uid", f.stored().Spec.OwnerUID)
	})
	fakeapi.EachFault(t, given(noHolder), (*fixture).release, func(f *fixture, fault fakeapi.Fault, err error) {
		if fault.Request == "update ScaleBinding/status" {
			require.NoError(f.t, err, "a release does not depend on its history")
		} else {
			require.ErrorIs(f.t, err, fault.Err)
		}
		require.NoError(f.t, f.release())
		assert.True(f.t, f.stored().Free())
		require.Len(f.t, f.history(), 1)
		assert.Contains(f.t, f.history()[0], "4 Free: released")
	})
}
