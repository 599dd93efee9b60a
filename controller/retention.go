package controller

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// Retention is how long a free ScaleBinding without a workload is kept for its history.
const Retention = 24 * time.Hour

// RetentionReconciler deletes free ScaleBindings without a workload after Retention.
type RetentionReconciler struct {
	// Client reads from the cache and writes to the API server.
	Client client.Client
	// Kinds and Workloads are those of [Options].
	Kinds     workload.Kinds
	Workloads *workload.Cache
	Arbiter   *binding.Arbiter
	Clock     clock.PassiveClock
}

// Reconcile deletes a binding when that is due. One that was claimed meanwhile has another
// resourceVersion and stays.
func (r *RetentionReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	var b v1alpha1.ScaleBinding
	if err := r.Client.Get(ctx, req.NamespacedName, &b); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if b.DecodeError != "" || !b.Free() || b.DeletionTimestamp != nil {
		return ctrl.Result{}, nil
	}
	if b.Status.Epoch != b.Spec.Epoch {
		// Its release was not recorded. The record queues it again.
		_, err := r.Arbiter.ReleaseStale(ctx, b.Namespace, b.Name, "")
		return ctrl.Result{}, err
	}
	if exists, err := r.hasWorkload(ctx, &b); exists || err != nil {
		return ctrl.Result{}, err // the deletion of the workload queues it again
	}
	if wait := Retention - r.Clock.Since(r.freeSince(&b)); wait > 0 {
		return ctrl.Result{RequeueAfter: min(wait, Retention)}, nil
	}
	err := r.Client.Delete(ctx, &b, client.Preconditions{UID: &b.UID, ResourceVersion: &b.ResourceVersion})
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: conflictDelay}, nil
	}
	if err == nil {
		log.FromContext(ctx).Info("deleted a free ScaleBinding without a workload", "epoch", b.Spec.Epoch)
	}
	return ctrl.Result{}, client.IgnoreNotFound(err)
}

// hasWorkload reports whether a binding's workload exists and is of an enabled kind.
func (r *RetentionReconciler) hasWorkload(ctx context.Context, b *v1alpha1.ScaleBinding) (bool, error) {
	key := workload.KeyOf(b.Spec.TargetRef)
	kind, enabled := r.Kinds.Find(key.GroupKind())
	if !enabled {
		return false, nil
	}
	_, err := workload.Get(ctx, workloadsOr(r.Workloads, r.Kinds, r.Client), kind, types.NamespacedName{Namespace: b.Namespace, Name: key.Name()})
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return false, nil
	}
	return err == nil, err
}

// freeSince is when a free binding was released.
func (r *RetentionReconciler) freeSince(b *v1alpha1.ScaleBinding) time.Time {
	if len(b.Status.Transitions) == 0 {
		return b.CreationTimestamp.Time
	}
	return b.Status.Transitions[0].Time.Time
}

// SetupWithManager registers the reconciler.
func (r *RetentionReconciler) SetupWithManager(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).
		Named("retention").
		For(&v1alpha1.ScaleBinding{}, builder.WithPredicates(onlyFree)).
		Watches(workload.Deployment.NewObject(), &handler.EnqueueRequestForObject{}, builder.WithPredicates(onlyDeleted)).
		WatchesRawSource(source.Func(r.watchOtherKinds)).
		Complete(r)
}

func (r *RetentionReconciler) watchOtherKinds(_ context.Context, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) error {
	if r.Workloads != nil {
		r.Workloads.OnChange(func(namespace string, key workload.Key) {
			queue.Add(ctrl.Request{NamespacedName: types.NamespacedName{Namespace: namespace, Name: key.BindingName()}})
		})
	}
	return nil
}

var onlyFree = predicate.NewPredicateFuncs(func(obj client.Object) bool {
	b, ok := obj.(*v1alpha1.ScaleBinding)
	return ok && b.Free()
})

var onlyDeleted = predicate.Funcs{
	CreateFunc:  func(event.CreateEvent) bool { return false },
	UpdateFunc:  func(event.UpdateEvent) bool { return false },
	GenericFunc: func(event.GenericEvent) bool { return false },
}
