package owner

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

func (e *evaluation) scale(replicas int32) (write count.Attempt) {
	write, e.known.Claim = e.Scale(e.t.Context(), &e.state, e.known, e.contention, replicas)
	return write
}

func TestScale(t *testing.T) {
	t.Run("reads the spec and the count, verifies the claim, and writes", func(t *testing.T) {
		e := newFixture(t).evaluate()
		write := e.scale(7)
		assert.Equal(t, []string{"get AutoScaler", readScale, readBinding, writeScale}, e.Requests)
		assert.Equal(t, "7 Held closed", e.summary())
		after := e.facts().Target
		assert.True(t, after.ScaledByUs())
		assert.Equal(t, count.Attempt{Replicas: 7, Sent: true, Version: after.Object.GetResourceVersion()}, write)
	})
	t.Run("waits for a write until the API server has given it up", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e, start := newFixture(t).evaluate(), time.Now()
			e.Client = interceptor.NewClient(e.Cached.(client.WithWatch), interceptor.Funcs{
				SubResourceUpdate: func(ctx context.Context, _ client.Client, _ string, _ client.Object, _ ...client.SubResourceUpdateOption) error {
					<-ctx.Done()
					return ctx.Err()
				},
			})
			assert.True(t, e.scale(7).Sent)
			assert.Greater(t, time.Since(start), 34*time.Second)
		})
	})
	t.Run("records its own 0 before it writes that", func(t *testing.T) {
		e := newFixture(t).evaluate()
		require.NoError(t, e.scale(0).Err)
		assert.Equal(t, []string{writeBinding, writeScale}, e.Writes())
		assert.Equal(t, "0 Held closed idle wake=2", e.summary())
		assert.Equal(t, e.storedBinding(), e.known.Claim.Binding)
	})
	t.Run("does not take a person's 0 for its own", func(t *testing.T) {
		e := newFixture(t).evaluate()
		e.personScales(0)
		assert.False(t, e.scale(0).Sent)
		assert.Equal(t, "0 Held closed", e.summary())
	})
	t.Run("checks again after the flag when it retries a 0", func(t *testing.T) {
		e := newFixture(t).evaluate()
		e.Fail(readScale, fakeapi.ErrUnavailable)
		require.Error(t, e.scale(0).Err)
		e.Fail(readScale, nil)
		e.Before(writeBinding, func() { e.personScales(0) })
		assert.False(t, e.scale(0).Sent)
		assert.Equal(t, "0 Held closed", e.summary())
	})
	t.Run("keeps the flag of a 0 that it has written earlier", func(t *testing.T) {
		e := newFixture(t, flaggedIdle).evaluate()
		e.personScales(0)
		assert.False(t, e.scale(0).Sent)
		assert.Equal(t, "0 Held closed idle wake=2", e.summary())
	})
	t.Run("does not overwrite a count that is set after its checks", func(t *testing.T) {
		e := newFixture(t).evaluate()
		e.Before(writeScale, func() { e.personScales(0) })
		assert.True(t, apierrors.IsConflict(e.scale(7).Err))
		assert.Equal(t, "0 Held closed", e.summary())
	})
	t.Run("does not undo a count that was set during a pause which the cache has yet to see", func(t *testing.T) {
		f := newFixture(t)
		f.personScales(12)
		e := f.evaluate()
		f.FreezeCache(f.scaler.DeepCopy())
		f.scaler.Spec.Paused = true
		f.scaler.Generation++
		f.Put(f.scaler)
		assert.True(t, apierror.IsStale(e.scale(5).Err))
		assert.Equal(t, "12 Held closed", e.summary())
	})
	t.Run("restores a removed count, unless it has been set since", func(t *testing.T) {
		e := newFixture(t, countIsUnset).evaluate()
		e.Fail("get Pool", fakeapi.ErrUnavailable)
		require.ErrorIs(t, e.scale(7).Err, fakeapi.ErrUnavailable)
		e.Fail("get Pool", nil)
		require.NoError(t, e.scale(7).Err)
		assert.False(t, e.scale(8).Sent)
		assert.EqualValues(t, 7, e.facts().Target.Replicas)
	})

	for name, happen := range map[string]change{
		"the spec has changed":              func(f *fixture) { f.scaler.Generation++; f.Put(f.scaler) },
		"the AutoScaler was replaced":       func(f *fixture) { recreated(f); f.Put(f.scaler) },
		"the AutoScaler was deleted":        func(f *fixture) { f.Remove(f.scaler) },
		"the count was raised":              func(f *fixture) { f.personScales(6) },
		"the count was lowered":             func(f *fixture) { f.personScales(4) },
		"the workload was replaced":         func(f *fixture) { f.deployment.UID = "new"; f.Put(f.deployment) },
		"the workload was deleted":          func(f *fixture) { f.Remove(f.deployment) },
		"the binding was deleted":           func(f *fixture) { f.Remove(f.binding) },
		"the claim was renewed":             func(f *fixture) { f.binding.Spec.Epoch++; f.Put(f.binding) },
		"a rival claims at the last moment": func(f *fixture) { f.Before(readScale, f.rivalClaims) },
	} {
		t.Run("drops the decision if "+name, func(t *testing.T) {
			e := newFixture(t).evaluate()
			happen(e.fixture)
			write := e.scale(7)
			assert.True(t, apierror.IsStale(write.Err), write.Err)
			assert.False(t, write.Sent)
			assert.Empty(t, e.Writes())
		})
	}
}

func TestScaleWithFaults(t *testing.T) {
	for _, replicas := range []int32{7, 0} {
		t.Run(fmt.Sprint("to ", replicas), func(t *testing.T) {
			var write count.Attempt
			scale := func(e *evaluation) error { write = e.scale(replicas); return write.Err }
			fakeapi.EachFault(t, evaluating(), scale, func(e *evaluation, fault fakeapi.Fault, err error) {
				require.ErrorIs(e.t, err, fault.Err)
				isLost := errors.Is(err, fakeapi.ErrResponseLost)
				assert.Equal(e.t, fault.Request == writeScale, write.Sent)
				assert.Equal(e.t, write.Sent && isLost, e.facts().Target.Replicas == replicas, "no write follows a failure")
				assert.Equal(e.t, replicas == 0 && (write.Sent || isLost), e.storedBinding().Spec.Idle, "the flag stays only while there is doubt")
			})
		})
	}
}

func TestLock(t *testing.T) {
	for name, tc := range map[string]struct {
		given   []change
		request string
		act     func(*fixture) error
	}{
		"a write":             {nil, writeScale, func(f *fixture) error { return f.evaluate().scale(7).Err }},
		"a confirmation":      {[]change{pending}, writeBinding, func(f *fixture) error { return f.evaluate().known.Claim.Err }},
		"a release":           {[]change{deleted}, writeBinding, (*fixture).releaseStale},
		"a wake for an HPA":   {[]change{idle, hasHPA}, writeScale, func(f *fixture) error { return f.evaluate().settle(count.Attempt{}) }},
		"the end of a deploy": {[]change{released, heldBack(8, 0)}, writeScale, (*fixture).finishDeploy},
	} {
		t.Run("is held during "+name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f, acquired := newFixture(t, tc.given...), make(chan func(), 1)
				f.Before(tc.request, func() {
					go func() { acquired <- f.Locks.Lock(web) }()
					synctest.Wait()
					assert.Empty(t, acquired)
				})
				require.NoError(t, tc.act(f))
				synctest.Wait()
				assert.Len(t, acquired, 1)
			})
		})
	}
}
