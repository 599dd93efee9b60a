package guardindex

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

// failForAMinute reconciles every second while a request fails, and returns the seconds in which that was sent.
func (f *fixture) failForAMinute(request string, err error) (attempts []int) {
	f.Fail(request, err)
	defer f.Fail(request, nil)
	for second := range 60 {
		if f.reconcile() != nil {
			attempts = append(attempts, second)
		}
	}
	return attempts
}

func TestDenial(t *testing.T) {
	denied := apierrors.NewForbidden(schema.GroupResource{}, "", assert.AnError)
	t.Run("backs off, and writes once that is allowed", func(t *testing.T) {
		f := newFixture(t)
		assert.Equal(t, []int{0, 1, 3, 7, 15, 30, 45}, f.failForAMinute("create ScaleGuard", denied))
		require.Equal(t, time.Second, f.again)
		require.NoError(t, f.reconcileAfter(f.again))
		assert.Equal(t, []string{"guard /web=/"}, f.entries())
	})
	t.Run("does not delay a new entry", func(t *testing.T) {
		f := newFixture(t)
		f.failForAMinute("create ScaleGuard", denied)
		f.Fail("create ScaleGuard", denied)
		require.Error(t, f.reconcile())
		f.Fail("create ScaleGuard", nil)
		f.Put(new(closedBinding("api", "api")))
		require.NoError(t, f.reconcile())
		assert.Equal(t, []string{"guard /api=/web=/"}, f.entries())
	})
	t.Run("does not delay the opening of the guard", func(t *testing.T) {
		assert.Len(t, newFixture(t, "/api=/web=/").failForAMinute("update ScaleGuard", denied), 60)
	})
	t.Run("does not delay the first write after an outage", func(t *testing.T) {
		assert.Len(t, newFixture(t).failForAMinute("create ScaleGuard", fakeapi.ErrUnavailable), 60)
	})
}
