// Package retention is the controller that cleans up free ScaleBindings.
package retention

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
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
	"example.com/platform/autoscale-operator/controller/internal/owner"
	"example.com/platform/autoscale-operator/controller/internal/retry"
)

// Period is how long a free ScaleBinding without a workload is kept for its history.
const Period = 24 * time.Hour

// recordAgainAfter is the wait between attempts to record a release.
const recordAgainAfter = 10 * time.Second

// Reconciler deletes free ScaleBindings without a workload after Period, and clears the zero flags of
// those whose workload runs.
type Reconciler struct {
	// Client reads from the cache and writes to the API server.
	Client    client.Client
	Kinds     workload.Kinds
	Workloads *workload.Cache
	Arbiter   *binding.Arbiter
	Clock     clock.PassiveClock
	// FinishDeploy is [owner.Owner.FinishDeploy]. It may be nil.
	FinishDeploy func(ctx context.Context, b *v1alpha1.ScaleBinding, released time.Time) (time.Duration, error)
}

// Reconcile deletes a binding when that is due. One that was claimed meanwhile has another
// resourceVersion and stays.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	var b v1alpha1.ScaleBinding
	if err := r.Client.Get(ctx, req.NamespacedName, &b); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if b.DecodeError != "" || !b.Free() || b.DeletionTimestamp != nil {
		return ctrl.Result{}, nil
	}
	if b.Status.Epoch != b.Spec.Epoch {
		// Its release was not recorded. The record queues it again, but the Arbiter does not report if that write fails.
		if _, err := r.Arbiter.ReleaseStale(ctx, b.Namespace, b.Name, ""); err != nil {
			return ctrl.Result{}, err
		}
		return ctrl.Result{RequeueAfter: recordAgainAfter}, nil
	}
	w, err := owner.WorkloadOf(ctx, r.Workloads, r.Kinds, &b)
	if err != nil {
		return ctrl.Result{}, err
	}
	if w != nil {
		return r.tend(ctx, &b, w) // a start or the deletion of the workload queues it again
	}
	if wait := Period - r.Clock.Since(r.freeSince(&b)); wait > 0 {
		return ctrl.Result{RequeueAfter: min(wait, Period)}, nil
	}
	err = r.Client.Delete(ctx, &b, client.Preconditions{UID: &b.UID, ResourceVersion: &b.ResourceVersion})
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: retry.Soon}, nil
	}
	if err == nil {
		log.FromContext(ctx).Info("deleted a free ScaleBinding without a workload", "epoch", b.Spec.Epoch)
	}
	return ctrl.Result{}, client.IgnoreNotFound(err)
}

// tend does what is left to do for a free binding whose workload exists.
func (r *Reconciler) tend(ctx context.Context, b *v1alpha1.ScaleBinding, cached *workload.Workload) (ctrl.Result, error) {
	if err := r.clearZeroFlags(ctx, b, cached); err != nil || r.FinishDeploy == nil {
		return ctrl.Result{}, err
	}
	wait, err := r.FinishDeploy(ctx, b, r.freeSince(b))
	return ctrl.Result{RequeueAfter: wait}, err
}

// clearZeroFlags removes what a free binding says about a count of 0 once its workload runs, because a later 0
// is another one. It reads the count live first, because the cache may not show the last owner's 0 yet.
func (r *Reconciler) clearZeroFlags(ctx context.Context, b *v1alpha1.ScaleBinding, cached *workload.Workload) error {
	if cached.Replicas == 0 || !b.Spec.Idle && !b.Spec.Stopped || r.Arbiter.EarlierWrites() > 0 {
		return nil
	}
	live, err := owner.WorkloadOf(ctx, r.Arbiter.Live, r.Kinds, b)
	if live == nil || live.Replicas == 0 {
		return err
	}
	_, err = r.Arbiter.SetZeroFlags(ctx, b, binding.ZeroFlags{})
	if apierrors.IsConflict(err) {
		return nil // the change queues it again
	}
	return client.IgnoreNotFound(err)
}

// freeSince is when a free binding was released.
func (r *Reconciler) freeSince(b *v1alpha1.ScaleBinding) time.Time {
	if len(b.Status.Transitions) == 0 {
		return b.CreationTimestamp.Time
	}
	return b.Status.Transitions[0].Time.Time
}

// SetupWithManager registers the reconciler.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).
		Named("retention").
		For(&v1alpha1.ScaleBinding{}, builder.WithPredicates(onlyFree)).
		Watches(workload.Deployment.NewObject(), &handler.EnqueueRequestForObject{}, builder.WithPredicates(startedOrDeleted)).
		WatchesRawSource(source.Func(r.watchOtherKinds)).
		Complete(r)
}

func (r *Reconciler) watchOtherKinds(_ context.Context, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) error {
	r.Workloads.OnChange(func(namespace string, key workload.Key) {
		queue.Add(ctrl.Request{NamespacedName: types.NamespacedName{Namespace: namespace, Name: key.BindingName()}})
	})
	return nil
}

var onlyFree = predicate.NewPredicateFuncs(func(obj client.Object) bool {
	b, ok := obj.(*v1alpha1.ScaleBinding)
	return ok && b.Free()
})

var startedOrDeleted = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool {
		was, err := workload.Deployment.View(e.ObjectOld)
		return err == nil && was.Replicas == 0 && workload.Deployment.Changed(e.ObjectOld, e.ObjectNew)
	},
	GenericFunc: func(event.GenericEvent) bool { return false },
}
