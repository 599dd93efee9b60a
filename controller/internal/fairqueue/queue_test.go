package fairqueue

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const samplePriority, failurePriority = -50, -51

func requestFor(namespace, name string) reconcile.Request {
	return reconcile.Request{NamespacedName: types.NamespacedName{Namespace: namespace, Name: name}}
}

func newTestQueue(t *testing.T) *Queue {
	t.Helper()
	limiter := workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Millisecond, time.Second)
	q := New("test", limiter, 4, func(r reconcile.Request) bool { return !strings.HasPrefix(r.Name, "new-") })
	t.Cleanup(q.ShutDown)
	return q
}

func TestANamespaceWithManyRequestsDelaysNoOther(t *testing.T) {
	q := newTestQueue(t)
	for i := range 5000 {
		q.Add(requestFor("attacker", fmt.Sprint(i)))
	}
	q.AddWithOpts(priorityqueue.AddOpts{Priority: new(samplePriority)}, requestFor("shop", "sample"))
	q.AddWithOpts(priorityqueue.AddOpts{Priority: new(failurePriority)}, requestFor("shop", "changed"))
	waitForLen(t, q, 5002)
	q.Add(requestFor("shop", "changed"))
	q.Add(requestFor("attacker", "last"))
	waitForLen(t, q, 5003)

	var first []string
	for range 4 {
		request, _ := q.Get()
		first = append(first, request.String())
		q.Done(request)
	}
	assert.Equal(t, []string{"attacker/0", "shop/changed", "attacker/1", "shop/sample"}, first)
}

func waitForLen(t *testing.T, q *Queue, n int) {
	t.Helper()
	require.Eventually(t, func() bool { return q.Len() == n }, 10*time.Second, time.Millisecond)
}

func TestANamespaceWithEndlessEventsStarvesNoOther(t *testing.T) {
	q := newTestQueue(t)
	for i := range 60 {
		q.Add(requestFor("attacker", fmt.Sprint(i)))
	}
	waiting := 200
	for i := range waiting {
		q.AddWithOpts(priorityqueue.AddOpts{Priority: new(samplePriority)}, requestFor("shop", fmt.Sprint(i)))
	}
	for range 2 * waiting {
		waitForLen(t, q, 60+waiting)
		request, _ := q.Get()
		q.Done(request)
		if request.Namespace == "attacker" {
			q.Add(request)
		} else {
			waiting--
		}
	}
	assert.Zero(t, waiting, "every second turn is the shop's")
}

func TestAQueueForgetsWhatItHasHandedOut(t *testing.T) {
	q := newTestQueue(t)
	later := priorityqueue.AddOpts{After: time.Hour, Priority: new(failurePriority)}
	for range 3 {
		q.AddWithOpts(later, requestFor("shop", "web"))
		q.AddWithOpts(priorityqueue.AddOpts{Priority: new(samplePriority)}, requestFor("shop", "web"))
		request, cause, _ := q.GetWithPriority()
		assert.Equal(t, samplePriority, cause)
		q.Done(request)
	}
	assert.Empty(t, q.due.order.priorities)
	assert.Empty(t, q.due.order.waiting)
}

func TestNewcomers(t *testing.T) {
	t.Run("leave the other workers to running AutoScalers, and are all served", func(t *testing.T) {
		const newcomers = 1000
		q := newTestQueue(t)
		for i := range newcomers {
			q.Add(requestFor(fmt.Sprint("team-", i%100), fmt.Sprint("new-", i)))
		}
		first, _ := q.Get()
		second, _ := q.Get()
		q.AddWithOpts(priorityqueue.AddOpts{Priority: new(samplePriority)}, requestFor("team-99", "running"))

		next, _ := q.Get()
		assert.Equal(t, "running", next.Name)

		served := map[reconcile.Request]bool{first: true, second: true}
		for _, request := range []reconcile.Request{first, second, next} {
			q.Done(request)
		}
		for len(served) < newcomers {
			request, _ := q.Get()
			require.False(t, served[request], request)
			served[request] = true
			q.Done(request)
		}
		assert.Empty(t, q.newcomers.holders)
	})
}

// startWrites evaluates n AutoScalers of a namespace that want to write, and returns those that may. They
// keep their slots, as if their writes hung.
func startWrites(q *Queue, namespace string, n int) (writing []reconcile.Request) {
	for i := range n {
		q.Add(requestFor(namespace, fmt.Sprint(i)))
		request, _ := q.Get()
		if q.TakeWriteSlot(request, 0) {
			writing = append(writing, request)
		} else {
			q.Done(request)
		}
	}
	return writing
}

func TestWriters(t *testing.T) {
	t.Run("of a namespace whose writes hang leave slots to the others", func(t *testing.T) {
		q := newTestQueue(t)
		assert.Len(t, startWrites(q, "hangs", 40), 2)
		assert.Len(t, startWrites(q, "hangs-too", 40), 1)
		assert.Len(t, startWrites(q, "shop", 1), 1)
	})
	t.Run("leave workers to evaluations that write nothing", func(t *testing.T) {
		q := newTestQueue(t)
		for i := range 100 {
			startWrites(q, fmt.Sprint("team-", i), 10)
		}
		q.Add(requestFor("team-0", "steady"))
		next, _ := q.Get()
		assert.Equal(t, "steady", next.Name)
	})
	t.Run("that had to wait are handed out again with a slot", func(t *testing.T) {
		q := newTestQueue(t)
		for _, request := range startWrites(q, "shop", 10) {
			q.Done(request)
		}
		for range 8 {
			request, _ := q.Get()
			require.True(t, q.TakeWriteSlot(request, 0), request)
			q.Done(request)
		}
		assert.Zero(t, q.Len())
		assert.Empty(t, q.writers.holders)
	})
	t.Run("keep a slot that they get while the evaluation without it ends", func(t *testing.T) {
		q := newTestQueue(t)
		writing := startWrites(q, "shop", 2)
		q.Add(requestFor("shop", "late"))
		late, _ := q.Get()
		require.False(t, q.TakeWriteSlot(late, 0))
		q.Done(writing[0])
		q.Done(late)
		assert.Contains(t, q.writers.holders, late)
	})
}

func TestForget(t *testing.T) {
	t.Run("keeps the backoff until the request has had a slot for its write", func(t *testing.T) {
		q := newTestQueue(t)
		evaluate := func() (hasSlot bool) {
			request, _ := q.Get()
			return q.TakeWriteSlot(request, 0)
		}
		for _, name := range []string{"first", "second"} {
			q.Add(requestFor("shop", name))
			require.True(t, evaluate())
		}
		failed := requestFor("shop", "failed")
		q.AddRateLimited(failed)
		require.False(t, evaluate())
		q.Forget(failed)
		q.Done(failed)
		assert.Equal(t, 1, q.NumRequeues(failed))

		q.Done(requestFor("shop", "first"))
		require.True(t, evaluate())
		q.Forget(failed)
		assert.Zero(t, q.NumRequeues(failed))
	})
}
