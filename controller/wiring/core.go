// Package wiring connects the arbiter, the reconcilers and their samplers to a manager. The operator's binary and the
// simulated days share it, so that the days judge what users run.
package wiring

import (
	"context"
	"errors"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/internal/paging"
	"example.com/platform/autoscale-operator/spec"
)

// kindCheckInterval is how soon the CRD of an enabled kind is noticed.
const kindCheckInterval = 10 * time.Second

// CacheOptions configures the manager's cache for some namespaces, or for all if there are none.
func CacheOptions(namespaces []string, newInformer paging.NewInformerFunc) cache.Options {
	return cache.Options{
		ReaderFailOnMissingInformer: true, // a read must not start to watch the cluster
		DefaultNamespaces:           cachedNamespaces(namespaces),
		NewInformer:                 paging.Informers(newInformer),
		DefaultTransform:            cache.TransformStripManagedFields(),
		ByObject:                    map[client.Object]cache.ByObject{workload.Deployment.NewObject(): {Transform: workload.Deployment.Reduce()}},
	}
}

// cachedNamespaces returns nil for all namespaces.
func cachedNamespaces(names []string) map[string]cache.Config {
	if len(names) == 0 {
		return nil
	}
	cached := map[string]cache.Config{}
	for _, name := range names {
		cached[name] = cache.Config{}
	}
	return cached
}

// Core is what webhooks and reconcilers share. It runs on every replica.
type Core struct {
	Managers  *binding.Managers
	Workloads *workload.Cache
	Arbiter   *binding.Arbiter

	mgr   manager.Manager
	kinds workload.Kinds
}

// AddCore watches the enabled kinds of workloads and the other replica managers.
func AddCore(mgr manager.Manager, namespaces []string, kinds workload.Kinds, registered []binding.ManagerConfig) (*Core, error) {
	// Kinds that need not be installed have caches of their own.
	optionalCache := func() cache.Options {
		return cache.Options{HTTPClient: mgr.GetHTTPClient(), Mapper: mgr.GetRESTMapper(), DefaultNamespaces: cachedNamespaces(namespaces)}
	}
	managers, err := binding.NewManagers(binding.ManagersOptions{
		Cached: mgr.GetClient(), Live: mgr.GetAPIReader(), Registered: registered, Config: mgr.GetConfig(), Cache: optionalCache(),
	})
	if err != nil {
		return nil, err
	}
	c := &Core{mgr: mgr, kinds: kinds, Managers: managers}
	c.Arbiter = binding.NewArbiter(binding.ArbiterOptions{
		Live: mgr.GetAPIReader(), Writer: mgr.GetClient(), Clock: clock.RealClock{}, Managers: managers, IsValid: spec.IsValid,
	})
	c.Arbiter.Departed = managers.LastSeen
	c.Workloads = workload.NewCache(workload.CacheOptions{
		Kinds: kinds, Cached: mgr.GetClient(), Live: mgr.GetAPIReader(), Config: mgr.GetConfig(), Cache: optionalCache(), Interval: kindCheckInterval,
	})
	watchHPAs := NonLeaderRunnable(func(ctx context.Context) error { return managers.WatchHPAs(ctx, mgr.GetCache()) })
	return c, errors.Join(mgr.Add(managers), mgr.Add(c.Workloads), mgr.Add(watchHPAs))
}

// NonLeaderRunnable runs on every replica.
type NonLeaderRunnable func(context.Context) error

// Start implements manager.Runnable.
func (f NonLeaderRunnable) Start(ctx context.Context) error { return f(ctx) }

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (NonLeaderRunnable) NeedLeaderElection() bool { return false }
