package controller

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

func requestFor(namespace, name string) reconcile.Request {
	return reconcile.Request{NamespacedName: types.NamespacedName{Namespace: namespace, Name: name}}
}

func newTestQueue(t *testing.T) *fairQueue {
	t.Helper()
	limiter := workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Millisecond, time.Second)
	q := newLimitedQueue("test", limiter, 2, func(r reconcile.Request) bool { return !strings.HasPrefix(r.Name, "new-") })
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

func waitForLen(t *testing.T, q *fairQueue, n int) {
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
	assert.Empty(t, q.order.priorities)
	assert.Empty(t, q.order.waiting)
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
		assert.Empty(t, q.newcomers.admitted)
	})
}
