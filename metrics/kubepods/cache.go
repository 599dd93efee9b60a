// Package kubepods knows the pods of the namespaces in which an AutoScaler scales on a metric of pods.
// It watches a namespace only while one does, and keeps only the fields that the pod stage reads.
package kubepods

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"

	"example.com/platform/autoscale-operator/internal/paging"
	"example.com/platform/autoscale-operator/scaling"
)

// syncTimeout is how long a page of a namespace's first list may take before the list counts as failed.
const syncTimeout = 30 * time.Second

// activePods leaves out finished pods, of which Jobs can leave many.
const activePods = "status.phase!=Succeeded,status.phase!=Failed"

// ErrNotSynced is returned while the pods of a namespace are listed for the first time.
var ErrNotSynced = errors.New("the pods have not been listed yet")

// Query selects the pods of a workload, and the request that is of interest.
type Query struct {
	Selector labels.Selector
	Request  scaling.PodRequest
	// Workload tells which of the selected pods are another's. If it is nil, all count.
	Workload Workload
}

// Cache watches pods on behalf of AutoScalers. It is safe for concurrent use.
type Cache struct {
	client  corev1client.PodsGetter
	clock   clock.PassiveClock
	lister  *paging.Lister
	running sync.WaitGroup

	mu         sync.Mutex
	namespaces map[string]*namespaceWatch
	stopped    bool
}

type namespaceWatch struct {
	*source
	users map[string]bool
	stop  context.CancelFunc
}

// New returns a cache that watches nothing yet.
func New(client corev1client.PodsGetter, c clock.PassiveClock) *Cache {
	return &Cache{client: client, clock: c, lister: paging.NewLister(), namespaces: map[string]*namespaceWatch{}}
}

// Run waits until ctx ends, and then ends all watches.
func (c *Cache) Run(ctx context.Context) error {
	<-ctx.Done()
	c.mu.Lock()
	c.stopped = true
	for _, w := range c.namespaces {
		w.stop()
	}
	c.mu.Unlock()
	c.running.Wait()
	return nil
}

// Pods returns the matching pods in the user's namespace, ordered by name. The namespace is watched
// from then on, until all its users are released.
func (c *Cache) Pods(ctx context.Context, user types.NamespacedName, q Query) ([]scaling.Pod, error) {
	w := c.acquire(ctx, user)
	if w == nil {
		return nil, ErrNotSynced
	}
	pods, err := w.store.find(q)
	if errors.Is(err, ErrNotSynced) && w.isOverdue() {
		return nil, fmt.Errorf("the API server did not list the pods within %s", syncTimeout)
	}
	return pods, err
}

// Release tells the cache that a user needs no pods any more.
func (c *Cache) Release(user types.NamespacedName) {
	c.mu.Lock()
	defer c.mu.Unlock()
	w := c.namespaces[user.Namespace]
	if w == nil {
		return
	}
	delete(w.users, user.Name)
	if len(w.users) == 0 {
		w.stop()
		delete(c.namespaces, user.Namespace)
	}
}

// acquire returns the watch of the user's namespace, or nil if the cache has stopped.
func (c *Cache) acquire(ctx context.Context, user types.NamespacedName) *namespaceWatch {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.stopped {
		return nil
	}
	w := c.namespaces[user.Namespace]
	if w == nil {
		w = c.startWatch(ctx, user.Namespace)
		c.namespaces[user.Namespace] = w
	}
	w.users[user.Name] = true
	return w
}

// startWatch starts a watch that outlives the evaluation that asked for it.
func (c *Cache) startWatch(ctx context.Context, namespace string) *namespaceWatch {
	ctx = klog.NewContext(context.WithoutCancel(ctx), klog.Background().WithName("pods").WithValues("namespace", namespace))
	w := &namespaceWatch{
		source: &source{pods: c.client.Pods(namespace), lister: c.lister, store: newStore(), clock: c.clock},
		users:  map[string]bool{},
	}
	ctx, w.stop = context.WithCancel(ctx)
	reflector := toolscache.NewReflectorWithOptions(w.listerWatcher(), &corev1.Pod{}, w.store, toolscache.ReflectorOptions{Name: "pods"})
	c.running.Go(func() { reflector.RunWithContext(ctx) })
	return w
}
