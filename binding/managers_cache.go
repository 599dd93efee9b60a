package binding

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/binding/internal/optional"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/internal/expr"
)

func registeredKind(config *ManagerConfig, program *expr.Program) *managerKind {
	k := &managerKind{GroupVersionKind: config.groupVersionKind(), resource: config.resource()}
	k.newList = func() client.ObjectList {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(k.GroupVersion().WithKind(k.Kind + "List"))
		return list
	}
	k.targets = func(ctx context.Context, obj client.Object) ([]workload.Key, error) {
		return workloadsOf(ctx, program, obj.(*unstructured.Unstructured))
	}
	return k
}

// OnChange calls f for each workload that a registered manager starts or stops scaling, or whose ScaledObject
// is paused or resumed. f must not block. HorizontalPodAutoscalers are not included.
func (m *Managers) OnChange(f func(namespace string, target workload.Key)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.listeners = append(m.listeners, f)
}

// NeedLeaderElection makes the manager start it on every replica, because admission calls Find.
func (m *Managers) NeedLeaderElection() bool { return false }

// Start watches each registered kind as soon as it is installed. It has a cache of its own, because
// the manager's is not ready while a kind is forbidden.
func (m *Managers) Start(ctx context.Context) error {
	options := m.options.Cache
	options.DefaultTransform = func(obj any) (any, error) { return m.reduce(ctx, obj) }
	objects, err := optional.NewCache(m.options.Config, options)
	if err != nil {
		return err
	}
	go wait.UntilWithContext(ctx, func(ctx context.Context) {
		for _, k := range m.kinds {
			if k.cached == nil {
				m.watch(ctx, k, objects)
			}
		}
	}, m.options.Interval)
	return objects.Start(ctx)
}

// watch fills the cache of a kind if it is installed.
func (m *Managers) watch(ctx context.Context, k *managerKind, objects cache.Cache) {
	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(k.GroupVersionKind)
	informer, err := objects.GetInformer(ctx, obj, cache.BlockUntilSynced(false))
	targets := func(obj client.Object) []workload.Key { return reducedTargets(obj) }
	if err == nil {
		err = objects.IndexField(ctx, obj, ManagerTarget, func(obj client.Object) []string { return indexValues(targets(obj)) })
	}
	if err == nil {
		_, err = informer.AddEventHandler(m.departureHandler(k, targets))
	}
	if err == nil {
		_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
			AddFunc:    func(obj any) { m.notify(nil, obj) },
			UpdateFunc: m.notify,
			DeleteFunc: func(obj any) { m.notify(obj, nil) },
		})
	}
	absent := meta.IsNoMatchError(err)
	switch {
	case absent && !k.absent:
		resource := schema.ParseGroupResource(k.resource).WithVersion("")
		if served, err := m.options.Cache.Mapper.KindsFor(resource); err == nil {
			log.FromContext(ctx).Error(nil, "registered replica managers are ignored: correct their version or kind in the configuration",
				"resource", k.resource, "configured", k.GroupVersionKind, "served", served)
		}
	case err != nil && !absent:
		log.FromContext(ctx).Error(err, "registered replica managers cannot be watched", "resource", k.resource)
		if informer == nil {
			return // a failed discovery does not tell whether the kind is installed
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if k.absent = absent; err == nil {
		k.cached, k.hasSynced = objects, informer.HasSynced
	}
}

// reducedField has the workloads that a cached object scales.
const reducedField = "autoscale.example.com/workloads"

// reduce keeps of an object what Find needs: a cluster's ScaledObjects are large.
func (m *Managers) reduce(ctx context.Context, obj any) (any, error) {
	u, ok := obj.(*unstructured.Unstructured)
	if !ok || u.Object[reducedField] != nil {
		return obj, nil
	}
	reduced := &unstructured.Unstructured{Object: map[string]any{}}
	reduced.SetGroupVersionKind(u.GroupVersionKind())
	reduced.SetNamespace(u.GetNamespace())
	reduced.SetName(u.GetName())
	reduced.SetUID(u.GetUID())
	reduced.SetResourceVersion(u.GetResourceVersion())
	reduced.SetOwnerReferences(u.GetOwnerReferences())
	if hpa := pausedHPAName(u); hpa != "" {
		reduced.Object[pausedHPAField] = hpa
	}
	targets := m.targetsOf(ctx, m.kinds[m.Order(u.GroupVersionKind().GroupKind())], u)
	return reduced, unstructured.SetNestedStringSlice(reduced.Object, indexValues(targets), reducedField)
}

// reducedTargets accepts nil and the last known state of an object whose deletion was missed.
func reducedTargets(obj any) (targets []workload.Key) {
	if deleted, ok := obj.(toolscache.DeletedFinalStateUnknown); ok {
		obj = deleted.Obj
	}
	u, ok := obj.(*unstructured.Unstructured)
	if !ok {
		return nil
	}
	values, _, _ := unstructured.NestedStringSlice(u.Object, reducedField) // reduce has written it
	for _, value := range values {
		targets = append(targets, workload.Key(value))
	}
	return targets
}

func (m *Managers) notify(before, after any) {
	changed := sets.New(reducedTargets(before)...).SymmetricDifference(sets.New(reducedTargets(after)...))
	was, _ := before.(*unstructured.Unstructured)
	is, _ := after.(*unstructured.Unstructured)
	if reducedPausedHPA(was) != reducedPausedHPA(is) {
		changed.Insert(reducedTargets(after)...)
	}
	if changed.Len() == 0 {
		return
	}
	obj := after
	if obj == nil {
		obj = before
	}
	key, err := toolscache.DeletionHandlingMetaNamespaceKeyFunc(obj)
	if err != nil {
		return
	}
	namespace, _, _ := toolscache.SplitMetaNamespaceKey(key)
	m.mu.RLock()
	defer m.mu.RUnlock()
	for target := range changed {
		for _, f := range m.listeners {
			f(namespace, target)
		}
	}
}
