package binding

import (
	"context"
	"fmt"
	"slices"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// A binding names the replica manager that scaled the workload before an AutoScaler did. The guard
// admits that one again, so that the change that replaced it can be rolled back. Either the AutoScaler
// has waited for it, or it was deleted shortly before.

const (
	// departureRetention is how long a deleted replica manager can still become a predecessor.
	departureRetention = time.Hour
	maxDepartures      = 10_000
	hpaResource        = "hpa"
)

// Yield opens the guard of an owned binding, so that another replica manager can go on scaling.
func (a *Arbiter) Yield(ctx context.Context, b *v1alpha1.ScaleBinding, to *ManagerError) (*v1alpha1.ScaleBinding, error) {
	next := b.DeepCopy()
	if b.Spec.TargetUID == "" { // the owner has not taken over yet
		next.Spec.Predecessor = latestPredecessor(b.Spec.Predecessor, to)
	}
	return a.update(ctx, b, next, v1alpha1.PhaseContended, v1alpha1.GuardOpen, fmt.Sprintf("%s %s targets the %s too", to.Kind, to.Name, keyOf(b).Kind()))
}

// latestPredecessor returns the predecessor after a manager was seen, which may be nil. An HPA that
// another manager has created, as KEDA does, outlives that manager, but it is not what a rollback creates.
func latestPredecessor(known *v1alpha1.ManagerReference, seen *ManagerError) *v1alpha1.ManagerReference {
	if seen == nil || known != nil && known.Resource != hpaResource && seen.isCreatedHPA() {
		return known
	}
	return &v1alpha1.ManagerReference{Resource: seen.Resource, Name: seen.Name}
}

// HasPredecessor reports whether another replica manager has scaled the workload until lately. The caller has found
// that none does now.
func (a *Arbiter) HasPredecessor(b *v1alpha1.ScaleBinding) bool {
	hasWaited := b.Spec.TargetUID == "" && b.Spec.Predecessor != nil
	return hasWaited || a.Departed != nil && a.Departed(b.Namespace, keyOf(b)) != nil
}

// PredecessorWasPaused reports whether the replica manager that has just left the workload was paused.
func (a *Arbiter) PredecessorWasPaused(b *v1alpha1.ScaleBinding) bool {
	if a.Departed == nil {
		return false
	}
	last := a.Departed(b.Namespace, keyOf(b))
	return last != nil && last.Paused
}

func (e *ManagerError) isCreatedHPA() bool { return e.Kind == HPAKind && e.CreatedBy != "" }

// Departed returns the replica manager that stopped scaling a workload within the last hour, or nil.
func (m *Managers) Departed(namespace string, target workload.Key) *ManagerError {
	for _, key := range target.Spellings() {
		if value, found := m.departed.Get(types.NamespacedName{Namespace: namespace, Name: string(key)}); found {
			return value.(*ManagerError)
		}
	}
	return nil
}

// LastSeen returns the manager that last scaled a workload, or nil. Call it after Find has found none. Unlike Departed,
// it includes a manager that has left the cache although the informer's handlers have not heard of that yet.
func (m *Managers) LastSeen(namespace string, target workload.Key) *ManagerError {
	// A handler records the departure before it drops the object, so one of the two reads finds it.
	leaving := m.lastHandled(namespace, target)
	return latestManager(m.Departed(namespace, target), leaving)
}

// lastHandled returns a manager of the workload according to the events that have been handled so far, or nil.
func (m *Managers) lastHandled(namespace string, target workload.Key) *ManagerError {
	for _, k := range m.kinds {
		for _, key := range target.Spellings() {
			// The index is missing until the kind is watched.
			if found, _ := k.handled.ByIndex(ManagerTarget, namespace+"/"+string(key)); len(found) > 0 {
				return k.conflict(found[0].(client.Object), target)
			}
		}
	}
	return nil
}

// latestManager prefers the manager that was just seen, with the same exception as latestPredecessor. Either may be nil.
func latestManager(known, seen *ManagerError) *ManagerError {
	if seen == nil || known != nil && known.Kind != HPAKind && seen.isCreatedHPA() {
		return known
	}
	return seen
}

// WatchHPAs lets Departed know of HorizontalPodAutoscalers, which are in the manager's cache.
func (m *Managers) WatchHPAs(ctx context.Context, informers cache.Informers) error {
	informer, err := informers.GetInformer(ctx, &autoscalingv2.HorizontalPodAutoscaler{}, cache.BlockUntilSynced(false))
	if err != nil {
		return err
	}
	_, err = informer.AddEventHandler(m.departureHandler(m.kinds[len(m.kinds)-1], HPATargets))
	return err
}

// departureHandler notes the workloads that an object of a kind stops scaling, and fills the kind's handled objects.
func (m *Managers) departureHandler(k *managerKind, targets func(client.Object) []workload.Key) toolscache.ResourceEventHandler {
	// This only fails if an earlier attempt to watch the kind has added the index.
	_ = k.handled.AddIndexers(toolscache.Indexers{ManagerTarget: func(item any) (keys []string, _ error) {
		obj := item.(client.Object)
		for _, target := range targets(obj) {
			keys = append(keys, obj.GetNamespace()+"/"+string(target))
		}
		return keys, nil
	}})
	keep := func(obj client.Object) { k.handled.Update(client.ObjectKeyFromObject(obj).String(), obj) }
	depart := func(obj client.Object, remaining []workload.Key) {
		for _, target := range targets(obj) {
			if !slices.Contains(remaining, target) {
				latest := latestManager(m.Departed(obj.GetNamespace(), target), k.conflict(obj, target))
				m.departed.Add(types.NamespacedName{Namespace: obj.GetNamespace(), Name: string(target)}, latest, departureRetention)
			}
		}
	}
	return toolscache.ResourceEventHandlerFuncs{
		AddFunc: func(obj any) { keep(obj.(client.Object)) },
		UpdateFunc: func(before, after any) {
			depart(before.(client.Object), targets(after.(client.Object)))
			keep(after.(client.Object))
		},
		DeleteFunc: func(last any) {
			if missed, ok := last.(toolscache.DeletedFinalStateUnknown); ok {
				last = missed.Obj
			}
			if obj, ok := last.(client.Object); ok {
				depart(obj, nil)
				k.handled.Delete(client.ObjectKeyFromObject(obj).String())
			}
		},
	}
}
