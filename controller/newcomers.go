package controller

import (
	"context"
	"sync"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// newQueue returns the constructor of the controller's work queue. Claiming or releasing a replica count
// takes several writes, so AutoScalers that come or go get at most half of the workers. Thousands of them
// then wait for each other, and those that are running do not wait for them.
func (r *Reconciler) newQueue(workers int) func(string, workqueue.TypedRateLimiter[reconcile.Request]) workQueue {
	return func(name string, limiter workqueue.TypedRateLimiter[reconcile.Request]) workQueue {
		return newLimitedQueue(name, limiter, max(1, workers/2), r.isRunning)
	}
}

// isRunning reports whether the cache has an AutoScaler with a decision.
func (r *Reconciler) isRunning(request reconcile.Request) bool {
	var a v1alpha1.AutoScaler
	ctx := context.Background() //nolint:forbidigo // a queue has no context, and the cache does not block
	err := r.Client.Get(ctx, request.NamespacedName, &a, client.UnsafeDisableDeepCopy)
	return err == nil && a.Status.LastDecision != nil
}

// waitingRoom holds requests until one of a fixed number of slots is free. It serves namespaces
// round-robin too.
type waitingRoom struct {
	queue *workqueue.Typed[reconcile.Request]
	order *roundRobin
	slots chan struct{}

	mu sync.Mutex
	// admitted are the requests that have a slot.
	admitted map[reconcile.Request]bool
}

func newWaitingRoom(name string, slots int) *waitingRoom {
	order := newRoundRobin()
	return &waitingRoom{
		queue: workqueue.NewTypedWithConfig(workqueue.TypedQueueConfig[reconcile.Request]{Name: name, Queue: order}),
		order: order, slots: make(chan struct{}, slots), admitted: map[reconcile.Request]bool{},
	}
}

func (w *waitingRoom) add(request reconcile.Request, priority int) {
	w.order.raise(request, priority)
	w.queue.Add(request)
}

// run calls admit for each request that gets a slot, until stop is closed and the queue is shut down.
func (w *waitingRoom) run(stop <-chan struct{}, admit func(request reconcile.Request, priority int)) {
	for {
		select {
		case w.slots <- struct{}{}:
		case <-stop:
			return
		}
		request, shutdown := w.queue.Get()
		if shutdown {
			return
		}
		w.mu.Lock()
		w.admitted[request] = true
		w.mu.Unlock()
		admit(request, w.order.takePriority(request))
	}
}

// done frees the slot of a request, if it has one.
func (w *waitingRoom) done(request reconcile.Request) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.admitted[request] {
		delete(w.admitted, request)
		w.queue.Done(request)
		<-w.slots
	}
}
