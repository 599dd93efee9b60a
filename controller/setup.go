package controller

import (
	"context"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/guardindex"
	"example.com/platform/autoscale-operator/controller/internal/fairqueue"
	"example.com/platform/autoscale-operator/controller/internal/owner"
	"example.com/platform/autoscale-operator/controller/internal/retry"
)

// AddIndexes adds the indexes of the reconciler and the webhooks.
func AddIndexes(ctx context.Context, indexer client.FieldIndexer) error {
	for _, index := range []struct {
		obj     client.Object
		name    string
		extract client.IndexerFunc
	}{
		{&v1alpha1.AutoScaler{}, binding.AutoScalerTarget, binding.IndexAutoScaler},
		{&v1alpha1.AutoScaler{}, binding.AutoScalerProfile, binding.IndexProfiles},
		{&v1alpha1.ScaleBinding{}, owner.BindingIndex, owner.IndexBinding},
		{&autoscalingv2.HorizontalPodAutoscaler{}, binding.ManagerTarget, binding.IndexHPA},
	} {
		if err := indexer.IndexField(ctx, index.obj, index.name, index.extract); err != nil {
			return err
		}
	}
	return nil
}

// SetupWithManager registers the reconciler. An AutoScaler is evaluated when a sample arrives, and when
// its spec, its workload's replica count, a competing replica manager, its ScaleBinding or a
// MetricProfile changes. writers is the number of running AutoScalers that may write at the same time.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager, writers int) error {
	writers = max(1, writers)
	if err := mgr.Add(r.Telemetry); err != nil {
		return err
	}
	r.options.Workloads.AddObserver(r.owner.Lowered)
	return ctrl.NewControllerManagedBy(mgr).
		Named("autoscaler").
		For(&v1alpha1.AutoScaler{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&v1alpha1.AutoScaler{}, handler.EnqueueRequestsFromMapFunc(r.byCompetitor), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(workload.Deployment.NewObject(), handler.EnqueueRequestsFromMapFunc(r.byDeployment), builder.WithPredicates(observeDeployments(r.owner.Lowered), replicasChanged)).
		Watches(&autoscalingv2.HorizontalPodAutoscaler{}, handler.EnqueueRequestsFromMapFunc(r.byHPA), builder.WithPredicates(guardindex.HPATargetChanged)).
		Watches(&v1alpha1.ScaleBinding{}, handler.EnqueueRequestsFromMapFunc(r.byBinding), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		WatchesRawSource(source.Func(r.watchOptionalKinds)).
		WatchesRawSource(source.Func(r.watchSamples)).
		Watches(&v1alpha1.MetricProfile{}, handler.EnqueueRequestsFromMapFunc(r.byProfile), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		WithOptions(controller.Options{MaxConcurrentReconciles: fairqueue.WorkersPerWriter * writers, NewQueue: r.newQueue(writers), RateLimiter: retry.NewLimiter()}).
		Complete(r)
}

// replicasChanged drops the updates of a Deployment that call for no new decision.
var replicasChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool { return workload.Deployment.Changed(e.ObjectOld, e.ObjectNew) },
}

// observeDeployments drops nothing. As the first predicate, it sees every version before the AutoScaler is queued.
func observeDeployments(o workload.Observer) predicate.Funcs {
	observe := predicate.NewPredicateFuncs(func(obj client.Object) bool {
		o.Observe(workload.Deployment, obj)
		return true
	})
	observe.DeleteFunc = func(e event.DeleteEvent) bool {
		o.Forget(e.Object.GetNamespace(), workload.Deployment.Key(e.Object.GetName()))
		return true
	}
	return observe
}

func (r *Reconciler) byProfile(ctx context.Context, obj client.Object) []reconcile.Request {
	all := func(*v1alpha1.AutoScaler) bool { return true }
	return r.lookUp(ctx, all, client.MatchingFields{binding.AutoScalerProfile: obj.GetName()})
}

func (r *Reconciler) byDeployment(ctx context.Context, obj client.Object) []reconcile.Request {
	return r.byTarget(ctx, obj.GetNamespace(), workload.Deployment.Key(obj.GetName()))
}

func (r *Reconciler) byHPA(ctx context.Context, obj client.Object) []reconcile.Request {
	var requests []reconcile.Request
	for _, target := range binding.HPATargets(obj) {
		requests = append(requests, r.byTarget(ctx, obj.GetNamespace(), target)...)
	}
	return requests
}

// watchOptionalKinds queues the AutoScalers of a workload that another replica manager starts or stops
// targeting, and of a workload other than a Deployment that changes.
func (r *Reconciler) watchOptionalKinds(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	changed := func(namespace string, target workload.Key) {
		for _, request := range r.byTarget(ctx, namespace, target) {
			queue.Add(request)
		}
	}
	r.options.Managers.OnChange(changed)
	r.options.Workloads.OnChange(changed)
	return nil
}

// byCompetitor finds the other AutoScalers of the same workload, which may wait for this one.
func (r *Reconciler) byCompetitor(ctx context.Context, obj client.Object) []reconcile.Request {
	var requests []reconcile.Request
	for _, target := range binding.IndexAutoScaler(obj) {
		requests = append(requests, r.byTarget(ctx, obj.GetNamespace(), workload.Key(target))...)
	}
	return requests
}

// byBinding finds the owner of a binding and, if it is free, those that may claim it.
func (r *Reconciler) byBinding(ctx context.Context, obj client.Object) []reconcile.Request {
	target := workload.Key(obj.GetName())
	if b := obj.(*v1alpha1.ScaleBinding); b.DecodeError == "" {
		target = workload.KeyOf(b.Spec.TargetRef)
	}
	requests := r.byTarget(ctx, obj.GetNamespace(), target)
	for _, name := range owner.IndexBinding(obj) {
		requests = append(requests, reconcile.Request{NamespacedName: types.NamespacedName{Namespace: obj.GetNamespace(), Name: name}})
	}
	return requests
}

// byTarget finds the AutoScaler that owns a workload's replica count or, without an owner, those that
// may claim it. All others see the change with their next sample.
func (r *Reconciler) byTarget(ctx context.Context, namespace string, target workload.Key) []reconcile.Request {
	key := r.options.Kinds.Respell(target)
	b, err := r.owner.CachedBinding(ctx, types.NamespacedName{Namespace: namespace, Name: key.BindingName()})
	if err == nil && b != nil && b.Spec.OwnerRef != nil && owner.IsFor(b, key) {
		return []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: namespace, Name: b.Spec.OwnerRef.Name}}}
	}
	asks := func(a *v1alpha1.AutoScaler) bool { return !a.Spec.DryRun }
	return r.lookUp(ctx, asks, client.InNamespace(namespace), client.MatchingFields{binding.AutoScalerTarget: string(key)}, client.Limit(binding.MaxPerTarget))
}

// lookUp finds AutoScalers by index. After a failure they are evaluated with their next sample.
func (r *Reconciler) lookUp(ctx context.Context, include func(*v1alpha1.AutoScaler) bool, by ...client.ListOption) []reconcile.Request {
	var list v1alpha1.AutoScalerList
	if err := r.options.Client.List(ctx, &list, by...); err != nil {
		log.FromContext(ctx).Error(err, "finding the AutoScalers of an object failed; they are evaluated at their next poll", "by", by)
		return nil
	}
	var requests []reconcile.Request
	for i := range list.Items {
		if include(&list.Items[i]) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
		}
	}
	return requests
}
