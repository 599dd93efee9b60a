package main

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// caches reports in the readiness check which kinds are not synced, and why. An informer that may list
// but not watch has synced too, and is outdated from then on, so a successful watch is required.
//
// If the operator watches several namespaces, one that was deleted or is forbidden does not affect
// the others.
type caches struct {
	// namespaces that are watched; empty: all.
	namespaces      []string
	namespaceExists func(ctx context.Context, namespace string) bool

	mu  sync.Mutex
	all []*cached
}

// refusalPatience outlasts the start of an API server, which refuses every request until it has read the roles. After an
// outage, an informer waits up to a minute before it tries again, and the replica must not be unready for that long.
const refusalPatience = 30 * time.Second

// cached is the informer of a kind in one namespace, or in all.
type cached struct {
	kind     string
	informer interface{ HasSynced() bool }
	// watching: the last watch was opened, and no refusal has lasted for refusalPatience since.
	watching bool
	// refusedSince is the first of the refusals that have followed each other until now, or zero.
	refusedSince time.Time
	// err of the last list or watch.
	err error
	// ignored: the kind counts as empty in a forbidden namespace.
	ignored bool
}

// start fills the caches on every replica: the webhooks use most of them, and the next leader the
// others.
func (c *caches) start(ctx context.Context, from cache.Cache) error {
	for _, obj := range []client.Object{
		&v1alpha1.AutoScaler{}, &v1alpha1.MetricProfile{}, &v1alpha1.ScaleBinding{}, &v1alpha1.ScaleGuard{},
		workload.Deployment.NewObject(), &autoscalingv2.HorizontalPodAutoscaler{},
		&admissionv1.ValidatingWebhookConfiguration{}, &admissionv1.MutatingWebhookConfiguration{},
	} {
		if _, err := from.GetInformer(ctx, obj, cache.BlockUntilSynced(false)); err != nil {
			return err
		}
	}
	return nil
}

// newInformer is the manager's constructor of informers.
func (c *caches) newInformer(from toolscache.ListerWatcher, obj runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
	entry := &cached{kind: reflect.TypeOf(obj).Elem().Name()}
	source := toolscache.ToListerWatcherWithContext(from)
	informer := toolscache.NewSharedIndexInformer(&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			list, err := source.ListWithContext(ctx, o)
			if err == nil {
				return list, nil
			}
			c.failed(entry, err)
			if c.ignore(ctx, entry, err) {
				// Without a resource version, a watch that is allowed after all begins with the objects that exist.
				return &metav1.List{}, nil
			}
			return nil, err
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			opened, err := source.WatchWithContext(ctx, o)
			if err != nil {
				c.failed(entry, err)
				return nil, err
			}
			c.mu.Lock()
			defer c.mu.Unlock()
			entry.watching, entry.err, entry.ignored = true, nil, false
			entry.refusedSince = time.Time{}
			return opened, nil
		},
	}, obj, resync, indexers)
	c.mu.Lock()
	defer c.mu.Unlock()
	entry.informer = informer
	c.all = append(c.all, entry)
	return informer
}

// failed keeps the watching state for errors from which the informer recovers by itself.
func (c *caches) failed(entry *cached, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	entry.err = err
	switch {
	case !apierrors.IsForbidden(err) && !apierrors.IsUnauthorized(err):
		entry.refusedSince = time.Time{}
	case entry.refusedSince.IsZero():
		entry.refusedSince = time.Now()
	case time.Since(entry.refusedSince) >= refusalPatience:
		entry.watching = false
	}
}

// forbiddenNamespace returns the watched namespace that an error of the API server's authorizer is
// about, or "".
func (c *caches) forbiddenNamespace(err error) string {
	i := slices.IndexFunc(c.namespaces, func(name string) bool {
		return apierrors.IsForbidden(err) && strings.Contains(err.Error(), fmt.Sprintf("in the namespace %q", name))
	})
	if i < 0 {
		return ""
	}
	return c.namespaces[i]
}

// ignore reports whether a kind counts as empty in a forbidden namespace. After it has synced, that is so
// only if the namespace was deleted: permissions may be missing for a moment.
func (c *caches) ignore(ctx context.Context, entry *cached, err error) bool {
	namespace := c.forbiddenNamespace(err)
	if namespace == "" || entry.informer.HasSynced() && c.namespaceExists(ctx, namespace) {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !entry.ignored {
		entry.ignored = true
		ctrl.Log.WithName("caches").Error(err, "nothing is managed in this namespace; restore it and its roles, or remove it from watchNamespaces",
			"namespace", namespace, "kind", entry.kind)
	}
	return true
}

// check is a readiness check. A kind that is forbidden in one namespace must be synced in another.
func (c *caches) check() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	current := map[string]bool{}
	for _, entry := range c.all {
		current[entry.kind] = current[entry.kind] || entry.watching && entry.informer.HasSynced()
	}
	var missing []string
	for _, entry := range c.all {
		if entry.informer.HasSynced() && (entry.watching || current[entry.kind] && c.forbiddenNamespace(entry.err) != "") {
			continue
		}
		reason := "being listed"
		if entry.err != nil {
			reason = entry.err.Error()
		}
		missing = append(missing, entry.kind+" ("+reason+")")
	}
	if len(missing) == 0 {
		return nil
	}
	slices.Sort(missing)
	return fmt.Errorf("not synced: %s", strings.Join(slices.Compact(missing), ", "))
}
