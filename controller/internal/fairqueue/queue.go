// Package fairqueue is a work queue in which namespaces take turns, and in which writers do not hold up readers.
package fairqueue

import (
	"sync"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// WorkersPerWriter leaves half of the workers to evaluations that only read the cache, even while all slots
// of the writers and the newcomers are taken.
const WorkersPerWriter = 3

// Queue keeps the many evaluations that only read the cache from waiting for the few that wait for the
// API server, and a namespace from delaying the others. Priorities apply within a namespace.
type Queue struct {
	// PriorityQueue holds requests until they are due.
	priorityqueue.PriorityQueue[reconcile.Request]

	mu      sync.Mutex
	changed *sync.Cond
	// due has a slot for each worker. Every request ends up here.
	due *lane
	// newcomers are objects that come or go. That takes several writes, so they need a slot beforehand.
	newcomers *lane
	// writers are running objects whose evaluation has found something to write.
	writers *lane
	// postponed are the requests whose running evaluation did not get a slot for writes.
	postponed map[reconcile.Request]bool
}

// New returns a queue for WorkersPerWriter × writers workers.
func New(name string, limiter workqueue.TypedRateLimiter[reconcile.Request], writers int, isRunning func(reconcile.Request) bool) *Queue {
	q := &Queue{
		PriorityQueue: priorityqueue.New("", func(o *priorityqueue.Opts[reconcile.Request]) { o.RateLimiter = limiter }),
		due:           newLane(name, WorkersPerWriter*writers),
		newcomers:     newLane(name+"-new", max(1, writers/2)),
		writers:       newLane(name+"-writes", writers),
		postponed:     map[reconcile.Request]bool{},
	}
	q.changed = sync.NewCond(&q.mu)
	go q.dispatch(isRunning)
	return q
}

// dispatch moves the requests that are due into their lanes, until the queue is shut down.
func (q *Queue) dispatch(isRunning func(reconcile.Request) bool) {
	for {
		request, priority, shutdown := q.PriorityQueue.GetWithPriority()
		if shutdown {
			break
		}
		first := q.newcomers
		if isRunning(request) {
			first = q.due
		}
		q.mu.Lock()
		first.add(request, priority)
		q.admit()
		q.mu.Unlock()
		q.PriorityQueue.Done(request)
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, l := range q.lanes() {
		l.queue.ShutDown()
	}
	q.changed.Broadcast()
}

func (q *Queue) lanes() [3]*lane { return [...]*lane{q.due, q.newcomers, q.writers} }

// admit makes the newcomers and writers due that get a slot, and wakes a worker.
func (q *Queue) admit() {
	for _, l := range [...]*lane{q.newcomers, q.writers} {
		for request, priority, found := l.next(); found; request, priority, found = l.next() {
			q.due.add(request, priority)
		}
	}
	q.changed.Signal()
}

// TakeWriteSlot reports whether the running evaluation of a request has a slot for writes. If none is free, the
// request is handed out again when it gets one, and is then decided on the facts of that time.
func (q *Queue) TakeWriteSlot(request reconcile.Request, priority int) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.newcomers.use(request) || q.writers.use(request) {
		return true
	}
	// Whoever else waits cannot have a slot now, or admit would have given it one.
	q.writers.add(request, priority)
	q.writers.next()
	if q.writers.use(request) {
		return true
	}
	q.postponed[request] = true
	return false
}

// Forget resets a request's backoff, unless its evaluation has only postponed a write. Otherwise failing writes that
// outnumber the slots would never back off.
func (q *Queue) Forget(request reconcile.Request) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !q.postponed[request] {
		q.PriorityQueue.Forget(request)
	}
}

// Len returns the number of requests that are due.
func (q *Queue) Len() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.due.queue.Len() + q.newcomers.queue.Len() + q.writers.queue.Len()
}

// Done returns the slots of a request, and allows it to be handed out again.
func (q *Queue) Done(request reconcile.Request) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, l := range q.lanes() {
		l.done(request)
	}
	delete(q.postponed, request)
	q.admit()
}

// Get returns the next request.
func (q *Queue) Get() (reconcile.Request, bool) {
	request, _, shutdown := q.GetWithPriority()
	return request, shutdown
}

// GetWithPriority also returns the priority, with which the controller retries after an error.
func (q *Queue) GetWithPriority() (request reconcile.Request, priority int, shutdown bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for !q.ShuttingDown() {
		if request, priority, found := q.due.next(); found {
			for _, l := range q.lanes() {
				l.use(request)
			}
			if q.due.queue.Len() > 0 {
				q.changed.Signal()
			}
			return request, priority, false
		}
		q.changed.Wait()
	}
	return request, 0, true
}
