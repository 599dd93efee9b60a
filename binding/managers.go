package binding

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/pager"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/binding/workload"
)

// HPAKind is the kind of HorizontalPodAutoscalers.
const HPAKind = "HorizontalPodAutoscaler"

// Managers finds other replica managers: HorizontalPodAutoscalers and the registered kinds,
// which need not be installed. Start fills the cache of the registered kinds.
type Managers struct {
	options ManagersOptions
	// kinds are searched in this order. HorizontalPodAutoscalers are last, because a registered
	// manager may have created them.
	kinds []*managerKind
	// reported are the objects whose targets are invalid and were logged.
	reported *lru.Cache
	// departed has the last *ManagerError of each workload whose manager is gone.
	departed *utilcache.LRUExpireCache

	mu        sync.RWMutex // guards what follows, and the state of the kinds
	listeners []func(namespace string, target workload.Key)
}

// ManagersOptions are the dependencies of Managers.
type ManagersOptions struct {
	// Cached reads HorizontalPodAutoscalers by the index ManagerTarget.
	Cached client.Reader
	// Live reads from the API server.
	Live client.Reader
	// Registered kinds; see DefaultManagers.
	Registered []ManagerConfig
	// Config and Cache are for the cache that Start fills.
	Config *rest.Config
	Cache  cache.Options
	// Interval between two checks whether a registered kind is installed; default 10 s.
	Interval time.Duration
}

// NewManagers compiles the registered kinds. The error has every mistake in them.
func NewManagers(o ManagersOptions) (*Managers, error) {
	o.Interval = cmp.Or(o.Interval, 10*time.Second)
	m := &Managers{options: o, reported: lru.New(1000), departed: utilcache.NewLRUExpireCache(maxDepartures)}
	programs, err := compileManagers(o.Registered)
	if err != nil {
		return nil, err
	}
	for i := range o.Registered {
		m.kinds = append(m.kinds, registeredKind(&o.Registered[i], programs[i]))
	}
	m.kinds = append(m.kinds, &managerKind{
		GroupVersionKind: autoscalingv2.SchemeGroupVersion.WithKind(HPAKind), resource: hpaResource,
		newList: func() client.ObjectList { return &autoscalingv2.HorizontalPodAutoscalerList{} },
		targets: func(_ context.Context, obj client.Object) ([]workload.Key, error) { return HPATargets(obj), nil },
		cached:  o.Cached, hasSynced: func() bool { return true },
	})
	for _, k := range m.kinds {
		k.handled = toolscache.NewThreadSafeStore(toolscache.Indexers{}, toolscache.Indices{})
	}
	return m, nil
}

// managerKind is one kind of replica managers.
type managerKind struct {
	schema.GroupVersionKind
	resource string
	newList  func() client.ObjectList
	// targets returns the workloads that an object scales.
	targets func(ctx context.Context, obj client.Object) ([]workload.Key, error)
	// handled has the cache's objects as of the last event that departureHandler has received.
	handled toolscache.ThreadSafeStore

	// cached is nil until there is a cache of the kind.
	cached    client.Reader
	hasSynced func() bool
	// absent reports that the API server does not serve the kind.
	absent bool
}

// Find returns a *ManagerError when the caches have another replica manager of the workload,
// unless it is being deleted. Kinds without a synced cache are listed live.
func (m *Managers) Find(ctx context.Context, namespace string, target workload.Key) error {
	return m.first(func(k *managerKind) (*ManagerError, error) {
		if cached, _ := m.syncedCache(k); cached != nil {
			return k.findCached(ctx, cached, namespace, target)
		}
		return m.findLive(ctx, k, namespace, target)
	})
}

// syncedCache returns the cache of a kind, or nil if it has not synced.
func (m *Managers) syncedCache(k *managerKind) (cached client.Reader, absent bool) {
	m.mu.RLock()
	cached, absent = k.cached, k.absent
	m.mu.RUnlock()
	if cached == nil || !k.hasSynced() {
		return nil, absent
	}
	return cached, absent
}

// findCached returns the manager of a workload with the first name.
func (k *managerKind) findCached(ctx context.Context, cached client.Reader, namespace string, target workload.Key) (*ManagerError, error) {
	var found *ManagerError
	for _, key := range target.Spellings() {
		list := k.newList()
		if err := cached.List(ctx, list, client.InNamespace(namespace), client.MatchingFields{ManagerTarget: string(key)}); err != nil {
			return nil, fmt.Errorf("looking up %s of %s: %w", k.resource, qualified(namespace, target), err)
		}
		err := meta.EachListItem(list, func(item runtime.Object) error {
			if obj := item.(client.Object); found == nil || obj.GetName() < found.Name {
				found = k.conflict(obj, target)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

// FindLive does the same as Find without a cache. It may miss a kind that was installed since Start last
// checked.
func (m *Managers) FindLive(ctx context.Context, namespace string, target workload.Key) error {
	return m.first(func(k *managerKind) (*ManagerError, error) { return m.findLive(ctx, k, namespace, target) })
}

// first returns the first conflict. Errors count only without one.
func (m *Managers) first(find func(*managerKind) (*ManagerError, error)) error {
	var errs []error
	for _, k := range m.kinds {
		conflict, err := find(k)
		if conflict != nil {
			return conflict
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// findLive skips a kind that is known to be absent. The REST mapper is locked while it looks for one, which would put
// all claims, and every other lookup of a kind, in a single line.
func (m *Managers) findLive(ctx context.Context, k *managerKind, namespace string, target workload.Key) (*ManagerError, error) {
	if _, absent := m.syncedCache(k); absent {
		return nil, nil
	}
	var found *ManagerError
	spellings := target.Spellings()
	err := m.eachLive(ctx, k, namespace, func(conflict *ManagerError, _ client.Object) bool {
		if slices.Contains(spellings, conflict.Target) {
			found, conflict.Target = conflict, target
		}
		return found == nil
	})
	if err != nil {
		err = fmt.Errorf("looking up %s of %s: %w", k.resource, qualified(namespace, target), err)
	}
	return found, err
}

var errStop = errors.New("stop")

// eachLive goes on while f returns true.
func (m *Managers) eachLive(ctx context.Context, k *managerKind, namespace string, f func(*ManagerError, client.Object) bool) error {
	err := pager.New(func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
		list := k.newList()
		return list, m.options.Live.List(ctx, list, client.InNamespace(namespace), client.Limit(o.Limit), client.Continue(o.Continue))
	}).EachListItem(ctx, metav1.ListOptions{}, func(item runtime.Object) error {
		obj := item.(client.Object)
		for _, target := range m.targetsOf(ctx, k, obj) {
			if !f(k.conflict(obj, target), obj) {
				return errStop
			}
		}
		return ctx.Err() // it may have cut the targets short
	})
	if errors.Is(err, errStop) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil
	}
	return err
}

// Conflicts returns an error for each workload that an object scales, and the position of its
// kind in the order of Find; -1 if the object is no replica manager.
func (m *Managers) Conflicts(ctx context.Context, obj client.Object) (order int, conflicts []*ManagerError, err error) {
	order = m.Order(obj.GetObjectKind().GroupVersionKind().GroupKind())
	if order < 0 {
		return order, nil, nil
	}
	k := m.kinds[order]
	targets, err := k.targets(ctx, obj)
	for _, target := range targets {
		conflicts = append(conflicts, k.conflict(obj, target))
	}
	return order, conflicts, err
}

// Order returns the position of a kind in the order of Find; -1 if it is no replica manager.
func (m *Managers) Order(kind schema.GroupKind) int {
	return slices.IndexFunc(m.kinds, func(k *managerKind) bool { return k.GroupKind() == kind })
}

func (k *managerKind) conflict(obj client.Object, target workload.Key) *ManagerError {
	e := &ManagerError{Namespace: obj.GetNamespace(), Target: target, Kind: k.Kind, Resource: k.resource, Name: obj.GetName()}
	if owner := metav1.GetControllerOf(obj); owner != nil {
		e.CreatedBy = fmt.Sprintf("%s %q", owner.Kind, owner.Name)
	}
	e.Paused = isPaused(obj)
	return e
}

// targetsOf returns the workloads that an object scales. An object with invalid targets must
// not block others, so it is only logged, once for each generation.
func (m *Managers) targetsOf(ctx context.Context, k *managerKind, obj client.Object) []workload.Key {
	keys, err := k.targets(ctx, obj)
	if err == nil || ctx.Err() != nil {
		return keys
	}
	key := fmt.Sprintf("%s/%d", obj.GetUID(), obj.GetGeneration())
	if _, known := m.reported.Get(key); !known {
		m.reported.Add(key, nil)
		log.FromContext(ctx).Error(err, "the targets of a registered replica manager are invalid; it does not count as a conflict",
			"resource", k.resource, "namespace", obj.GetNamespace(), "name", obj.GetName())
	}
	return keys
}
