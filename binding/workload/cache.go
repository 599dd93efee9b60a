package workload

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/binding/internal/optional"
)

// CacheOptions are the dependencies of a Cache.
type CacheOptions struct {
	Kinds Kinds
	// Cached reads Deployments and everything that is not a workload. Live reads from the API server.
	Cached, Live client.Reader
	// Config and Cache are for the informers that Start runs.
	Config *rest.Config
	Cache  cache.Options
	// Interval is the time between two checks whether a kind has been installed.
	Interval time.Duration
}

// Cache is a reader that also watches the enabled kinds other than Deployments. They have informers of
// their own, so that a kind that is missing or forbidden affects only its AutoScalers.
type Cache struct {
	client.Reader
	options CacheOptions

	mu        sync.RWMutex
	watches   map[schema.GroupKind]watch
	listeners []func(namespace string, key Key)
	observers []Observer
}

// watch is the state of one kind.
type watch struct {
	objects  client.Reader
	informer cache.Informer
	// notServed is the error of the last conclusive check if the kind is not installed.
	notServed error
}

// NewCache returns a Cache, which reads live until Start has filled it.
func NewCache(o CacheOptions) *Cache {
	return &Cache{Reader: o.Cached, options: o, watches: map[schema.GroupKind]watch{}}
}

// Get implements client.Reader. For a kind that is not installed, meta.IsNoMatchError matches the error.
func (c *Cache) Get(ctx context.Context, name client.ObjectKey, obj client.Object, options ...client.GetOption) error {
	kind, enabled := c.options.Kinds.Find(obj.GetObjectKind().GroupVersionKind().GroupKind())
	if !enabled || kind.isDeployment() {
		return c.Reader.Get(ctx, name, obj, options...)
	}
	switch w := c.watchOf(kind); {
	case w.notServed != nil:
		return w.notServed
	case w.informer != nil && w.informer.HasSynced():
		return w.objects.Get(ctx, name, obj, options...)
	}
	return c.options.Live.Get(ctx, name, obj, options...)
}

func (c *Cache) watchOf(kind Kind) watch {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.watches[kind.GroupKind()]
}

// Peek returns a workload if it is cached. It never makes a request, and the result must not be changed.
func (c *Cache) Peek(ctx context.Context, kind Kind, name client.ObjectKey) (*Workload, bool) {
	from := c.Reader
	if !kind.isDeployment() {
		w := c.watchOf(kind)
		if w.informer == nil || !w.informer.HasSynced() {
			return nil, false
		}
		from = w.objects
	}
	w, err := Get(ctx, from, kind, name, client.UnsafeDisableDeepCopy)
	return w, err == nil
}

// OnChange calls f when a workload other than a Deployment is created or deleted, or [Kind.Changed]. f
// must not block.
func (c *Cache) OnChange(f func(namespace string, key Key)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.listeners = append(c.listeners, f)
}

// Observer follows the versions of workloads. It must neither block nor change them.
type Observer interface {
	// Observe receives each version, from the first one on.
	Observe(kind Kind, obj client.Object)
	// Forget is called when a workload has been deleted.
	Forget(namespace string, key Key)
}

// AddObserver shows the workloads other than Deployments to o, before the functions of [Cache.OnChange] are called.
// It has to precede [Cache.Start] for o to see those that exist already.
func (c *Cache) AddObserver(o Observer) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.observers = append(c.observers, o)
}

// Changed reports whether an update of a workload calls for a new decision. Ready pods do not: they are
// read with the next sample.
func (k Kind) Changed(before, after client.Object) bool {
	was, err := k.View(before)
	if err != nil {
		return false
	}
	is, err := k.View(after)
	if err != nil {
		return false
	}
	return was.GetUID() != is.GetUID() || was.Replicas != is.Replicas || was.HasReplicas != is.HasReplicas ||
		(was.GetDeletionTimestamp() == nil) != (is.GetDeletionTimestamp() == nil)
}

// NeedLeaderElection makes the manager start the Cache on every replica, because admission reads it.
func (c *Cache) NeedLeaderElection() bool { return false }

// Start watches each kind as soon as it is installed.
func (c *Cache) Start(ctx context.Context) error {
	var running wait.Group
	defer running.Wait()
	for _, kind := range c.options.Kinds.Others() {
		options := c.options.Cache
		options.DefaultTransform = kind.Reduce()
		objects, err := optional.NewCache(c.options.Config, options)
		if err != nil {
			return err
		}
		running.Start(func() {
			c.awaitKind(ctx, kind, objects)
			if err := objects.Start(ctx); err != nil {
				log.FromContext(ctx).Error(err, "workloads cannot be watched, so they are read for each decision", "resource", kind.GroupResource())
			}
		})
	}
	return nil
}

// awaitKind returns when a kind has an informer, or the context ends.
func (c *Cache) awaitKind(ctx context.Context, kind Kind, objects cache.Cache) {
	_ = wait.PollUntilContextCancel(ctx, c.options.Interval, true, func(ctx context.Context) (bool, error) {
		informer, err := objects.GetInformer(ctx, kind.NewObject(), cache.BlockUntilSynced(false))
		if err == nil {
			_, err = informer.AddEventHandler(c.handler(kind))
		}
		var next watch
		switch {
		case err == nil:
			next = watch{objects: objects, informer: informer}
		case meta.IsNoMatchError(err):
			next.notServed = err
		default:
			log.FromContext(ctx).Error(err, "workloads cannot be watched yet", "resource", kind.GroupResource())
			if informer == nil {
				return false, nil // a failed discovery does not tell whether the kind is installed
			}
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		c.watches[kind.GroupKind()] = next
		return err == nil, nil
	})
}

func (c *Cache) handler(kind Kind) toolscache.ResourceEventHandler {
	// The object is nil after a deletion.
	report := func(name toolscache.ObjectName, obj client.Object, changed bool) {
		c.mu.RLock()
		observers, listeners := c.observers, c.listeners
		c.mu.RUnlock()
		for _, o := range observers {
			if obj == nil {
				o.Forget(name.Namespace, kind.Key(name.Name))
			} else {
				o.Observe(kind, obj)
			}
		}
		if changed {
			for _, f := range listeners {
				f(name.Namespace, kind.Key(name.Name))
			}
		}
	}
	return toolscache.ResourceEventHandlerFuncs{
		AddFunc: func(added any) {
			obj := added.(client.Object)
			report(toolscache.MetaObjectToName(obj), obj, true)
		},
		UpdateFunc: func(before, after any) {
			was, is := before.(client.Object), after.(client.Object)
			report(toolscache.MetaObjectToName(is), is, kind.Changed(was, is))
		},
		DeleteFunc: func(last any) {
			if name, err := toolscache.DeletionHandlingObjectToName(last); err == nil {
				report(name, nil, true)
			}
		},
	}
}
