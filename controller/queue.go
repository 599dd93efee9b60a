package controller

import (
	"context"
	"sync/atomic"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/fairqueue"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// Within a namespace a changed object goes first, then new samples, then failures to get one, then
// the list of all objects after a start.
const (
	samplePriority  = handler.LowPriority / 2
	failurePriority = samplePriority - 1
)

type workQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// sampleQueue is the controller's work queue. Before it is set samples are dropped: every
// object is evaluated at the start anyway.
type sampleQueue struct{ atomic.Pointer[workQueue] }

// Notify queues the AutoScaler of a subscriber. The sampler calls it with each sample, and each
// failure to get one. It does not block.
func (r *Reconciler) Notify(id prometheus.Subscriber, failed bool) {
	key := sampling.NameOf(id)
	priority := failurePriority
	if !failed {
		r.Telemetry.Arrived(key)
		priority = samplePriority
	}
	queue := r.queue.Load()
	if queue == nil {
		return
	}
	request := reconcile.Request{NamespacedName: key}
	if q, ok := (*queue).(priorityqueue.PriorityQueue[reconcile.Request]); ok {
		q.AddWithOpts(priorityqueue.AddOpts{Priority: &priority}, request)
		return
	}
	(*queue).Add(request)
}

// watchSamples is the event source that Notify feeds.
func (r *Reconciler) watchSamples(_ context.Context, queue workQueue) error {
	r.queue.Store(&queue)
	return nil
}

// requeue has an AutoScaler evaluated again after a delay, unless a sample or a watch comes first.
func (r *Reconciler) requeue(after time.Duration) reconcile.Result {
	// Without this priority the queue would keep that of a change made by hand for ever.
	return reconcile.Result{RequeueAfter: r.options.Jitter(after), Priority: new(failurePriority)}
}

// retryInTime does the same after an error, for which the controller ignores the result and only backs off.
func (r *Reconciler) retryInTime(request reconcile.Request, after time.Duration) {
	if queue := r.queue.Load(); queue != nil {
		(*queue).AddAfter(request, r.options.Jitter(after))
	}
}

// newQueue returns the constructor of the controller's work queue.
func (r *Reconciler) newQueue(writers int) func(string, workqueue.TypedRateLimiter[reconcile.Request]) workQueue {
	return func(name string, limiter workqueue.TypedRateLimiter[reconcile.Request]) workQueue {
		q := fairqueue.New(name, limiter, writers, r.isRunning)
		r.writeSlots = q.TakeWriteSlot
		return q
	}
}

// isRunning reports whether the cache has an AutoScaler with a decision.
func (r *Reconciler) isRunning(request reconcile.Request) bool {
	var a v1alpha1.AutoScaler
	ctx := context.Background() //nolint:forbidigo // a queue has no context, and the cache does not block
	err := r.options.Client.Get(ctx, request.NamespacedName, &a, client.UnsafeDisableDeepCopy)
	return err == nil && a.Status.LastDecision != nil
}

// hasWriteSlot reports whether an evaluation may write now. If not, it is repeated when its turn has come.
// Within a namespace, a count and the answer to a changed spec go before any other status.
func (r *Reconciler) hasWriteSlot(a *v1alpha1.AutoScaler, scales bool) bool {
	priority := samplePriority
	if scales || a.Generation != a.Status.ObservedGeneration {
		priority = 0
	}
	return r.writeSlots == nil || r.writeSlots(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(a)}, priority)
}
