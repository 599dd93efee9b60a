// Package guardindex is the controller that tells the guard which workloads are held.
package guardindex

import (
	"context"
	"slices"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/retry"
)

// Reconciler lists the closed ScaleBindings of each namespace in its ScaleGuards, which the guard
// policies read; see v1alpha1.ScaleGuard.
type Reconciler struct {
	// Client reads from the cache and writes to the API server.
	Client client.Client
	Clock  clock.PassiveClock
	// KeepHPACounts also lists the workloads of these Kinds that an HPA scales.
	KeepHPACounts bool
	Kinds         workload.Kinds
	// Managers, if set, extends KeepHPACounts to paused ScaledObjects, which have no HPA.
	Managers *binding.Managers

	paces paces
}

// Reconcile updates the ScaleGuards of the namespace that the request names.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	now := r.Clock.Now()
	p := r.paces.of(req.Name)
	if wait := p.checkAfter(now); wait > 0 {
		return ctrl.Result{RequeueAfter: wait}, nil
	}
	specs, stored, err := r.read(ctx, req.Name)
	if err != nil {
		return ctrl.Result{}, err
	}
	change := changeTo(specs, req.Name, stored)
	if change.empty() {
		if len(specs) == 0 {
			r.paces.forget(req.Name)
		}
		return ctrl.Result{}, nil
	}
	if wait := p.denial.retryAfter(now, specs, change); wait > 0 {
		return ctrl.Result{RequeueAfter: wait}, nil
	}
	if wait := p.writeAfter(now, change); wait > 0 {
		return ctrl.Result{RequeueAfter: wait}, nil
	}
	err = r.apply(ctx, change)
	p.denial.observe(now, specs, err)
	if err != nil {
		p.failed()
	}
	switch {
	case apierrors.IsConflict(err), apierrors.IsAlreadyExists(err):
		return ctrl.Result{RequeueAfter: retry.Soon}, nil // the cache has yet to see what is there
	case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
		return ctrl.Result{}, nil
	}
	return ctrl.Result{}, err
}

// read returns the wanted and the stored ScaleGuards of a namespace. The cached objects are not copied,
// so they must not be changed.
func (r *Reconciler) read(ctx context.Context, namespace string) ([]v1alpha1.ScaleGuardSpec, []v1alpha1.ScaleGuard, error) {
	var bindings v1alpha1.ScaleBindingList
	var guards v1alpha1.ScaleGuardList
	var hpas autoscalingv2.HorizontalPodAutoscalerList
	lists := []client.ObjectList{&bindings, &guards}
	if r.KeepHPACounts {
		lists = append(lists, &hpas)
	}
	for _, list := range lists {
		if err := r.Client.List(ctx, list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
			return nil, nil, err
		}
	}
	ofHPAs := hpaEntries(hpas.Items, bindings.Items, r.Kinds, r.pausedHPAs(ctx, namespace)...)
	return indexOf(bindings.Items, v1alpha1.MaxHeldBytes, ofHPAs...), guards.Items, nil
}

// apply writes a change. It stops at the first failure, because a later ScaleGuard may hold the last
// copy of an entry that moves.
func (r *Reconciler) apply(ctx context.Context, c *indexChange) error {
	for i := range c.write {
		g := &c.write[i]
		if g.ResourceVersion == "" {
			if err := r.Client.Create(ctx, g, client.FieldOwner(binding.FieldManager)); err != nil {
				return err
			}
			continue
		}
		if err := r.Client.Update(ctx, g, client.FieldOwner(binding.FieldManager)); err != nil {
			return err
		}
	}
	for i := range c.remove {
		g := &c.remove[i]
		err := r.Client.Delete(ctx, g, client.Preconditions{UID: &g.UID, ResourceVersion: &g.ResourceVersion})
		if client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}

// SetupWithManager registers the reconciler.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	byNamespace := handler.EnqueueRequestsFromMapFunc(func(_ context.Context, obj client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: types.NamespacedName{Name: obj.GetNamespace()}}}
	})
	b := ctrl.NewControllerManagedBy(mgr).
		Named("scaleguard").
		Watches(&v1alpha1.ScaleBinding{}, byNamespace, builder.WithPredicates(entryChanged)).
		Watches(&v1alpha1.ScaleGuard{}, byNamespace, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		WithOptions(controller.Options{MaxConcurrentReconciles: 4, RateLimiter: retry.NewLimiter()})
	if r.KeepHPACounts {
		b = b.Watches(&autoscalingv2.HorizontalPodAutoscaler{}, byNamespace, builder.WithPredicates(scaledWorkloadChanged))
	}
	if r.KeepHPACounts && r.Managers != nil {
		b = b.WatchesRawSource(source.Func(r.watchManagers))
	}
	return b.Complete(r)
}

// watchManagers also enqueues the pauses that began before this replica became the leader. Their namespaces may have
// no other object that the reconciler watches.
func (r *Reconciler) watchManagers(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	enqueue := func(namespace string) {
		queue.Add(reconcile.Request{NamespacedName: types.NamespacedName{Name: namespace}})
	}
	r.Managers.OnChange(func(namespace string, _ workload.Key) { enqueue(namespace) })
	for _, namespace := range r.Managers.NamespacesWithPauses() {
		enqueue(namespace)
	}
	return nil
}

// HPATargetChanged drops updates of an HPA's status.
var HPATargetChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		return !slices.Equal(binding.IndexHPA(e.ObjectOld), binding.IndexHPA(e.ObjectNew))
	},
}

// entryChanged drops events that leave a binding's entry as it is.
var entryChanged = predicate.Funcs{
	CreateFunc: func(e event.CreateEvent) bool { return indexEntry(e.Object) != "" },
	DeleteFunc: func(e event.DeleteEvent) bool { return indexEntry(e.Object) != "" },
	UpdateFunc: func(e event.UpdateEvent) bool { return indexEntry(e.ObjectOld) != indexEntry(e.ObjectNew) },
}

func indexEntry(obj client.Object) string {
	b, ok := obj.(*v1alpha1.ScaleBinding)
	if !ok {
		return ""
	}
	return entryOf(b)
}
