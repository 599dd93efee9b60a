package controller

import (
	"slices"
	"sort"
	"sync"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// fairQueue serves namespaces round-robin, so that one with many AutoScalers or events delays only
// itself. Priorities apply within a namespace.
type fairQueue struct {
	// PriorityQueue holds requests until they are due.
	priorityqueue.PriorityQueue[reconcile.Request]
	due   *workqueue.Typed[reconcile.Request]
	order *roundRobin
	// newcomers are due too, but only a few of them are in due or being evaluated at a time.
	newcomers *waitingRoom
}

// newLimitedQueue returns a queue that hands out at most slots requests at a time that are not running.
func newLimitedQueue(name string, limiter workqueue.TypedRateLimiter[reconcile.Request], slots int, isRunning func(reconcile.Request) bool) *fairQueue {
	order := newRoundRobin()
	q := &fairQueue{
		PriorityQueue: priorityqueue.New("", func(o *priorityqueue.Opts[reconcile.Request]) { o.RateLimiter = limiter }),
		due:           workqueue.NewTypedWithConfig(workqueue.TypedQueueConfig[reconcile.Request]{Name: name, Queue: order}),
		order:         order, newcomers: newWaitingRoom(name+"-new", slots),
	}
	stop := make(chan struct{})
	go q.newcomers.run(stop, q.addDue)
	go func() {
		defer close(stop)
		defer q.newcomers.queue.ShutDown()
		defer q.due.ShutDown()
		for {
			request, priority, shutdown := q.PriorityQueue.GetWithPriority()
			switch {
			case shutdown:
				return
			case isRunning(request):
				q.addDue(request, priority)
			default:
				q.newcomers.add(request, priority)
			}
			q.PriorityQueue.Done(request)
		}
	}()
	return q
}

func (q *fairQueue) addDue(request reconcile.Request, priority int) {
	q.order.raise(request, priority)
	q.due.Add(request)
}

// Len returns the number of requests that are due.
func (q *fairQueue) Len() int { return q.due.Len() + q.newcomers.queue.Len() }

// Done allows a request to be handed out again.
func (q *fairQueue) Done(request reconcile.Request) {
	q.due.Done(request)
	q.newcomers.done(request)
}

// Get returns the next request.
func (q *fairQueue) Get() (reconcile.Request, bool) {
	request, _, shutdown := q.GetWithPriority()
	return request, shutdown
}

// GetWithPriority also returns the priority, with which the controller retries after an error.
func (q *fairQueue) GetWithPriority() (request reconcile.Request, priority int, shutdown bool) {
	request, _ = q.due.Get()
	return request, q.order.takePriority(request), q.ShuttingDown()
}

// roundRobin is a workqueue.Queue.
type roundRobin struct {
	mu         sync.Mutex
	namespaces []string                       // those with requests, the next one first
	waiting    map[string][]reconcile.Request // by namespace, the highest priority first
	priorities map[reconcile.Request]int
	length     int // guarded by the work queue
}

func newRoundRobin() *roundRobin {
	return &roundRobin{waiting: map[string][]reconcile.Request{}, priorities: map[reconcile.Request]int{}}
}

// takePriority returns and forgets the priority of a request that was handed out.
func (r *roundRobin) takePriority(request reconcile.Request) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	priority := r.priorities[request]
	delete(r.priorities, request)
	return priority
}

// raise sets a request's priority, unless it has a higher one.
func (r *roundRobin) raise(request reconcile.Request, priority int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	known, ok := r.priorities[request]
	if ok && known >= priority {
		return
	}
	r.priorities[request] = priority
	if !ok {
		return
	}
	if i := slices.Index(r.waiting[request.Namespace], request); i >= 0 {
		r.insert(slices.Delete(r.waiting[request.Namespace], i, i+1), request)
	}
}

func (r *roundRobin) insert(list []reconcile.Request, request reconcile.Request) {
	i := sort.Search(len(list), func(i int) bool { return r.priorities[list[i]] < r.priorities[request] })
	r.waiting[request.Namespace] = slices.Insert(list, i, request)
}

// Push adds a request.
func (r *roundRobin) Push(request reconcile.Request) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.waiting[request.Namespace]) == 0 {
		r.namespaces = append(r.namespaces, request.Namespace)
	}
	r.insert(r.waiting[request.Namespace], request)
	r.length++
}

// Pop removes the first request of the next namespace.
func (r *roundRobin) Pop() reconcile.Request {
	r.mu.Lock()
	defer r.mu.Unlock()
	namespace := r.namespaces[0]
	list := r.waiting[namespace]
	r.namespaces = r.namespaces[1:]
	delete(r.waiting, namespace)
	if len(list) > 1 {
		r.namespaces, r.waiting[namespace] = append(r.namespaces, namespace), list[1:]
	}
	r.length--
	return list[0]
}

// Len returns the number of requests.
func (r *roundRobin) Len() int { return r.length }

// Touch leaves a repeated request in its place.
func (*roundRobin) Touch(reconcile.Request) {}
