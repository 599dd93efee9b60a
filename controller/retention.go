package controller

import (
	"context"

	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/retention"
)

// Retention is how long a free ScaleBinding without a workload is kept for its history.
const Retention = retention.Period

// RetentionReconciler deletes free ScaleBindings without a workload after Retention, and clears the record of
// those whose workload runs.
type RetentionReconciler struct {
	// Client reads from the cache and writes to the API server.
	Client client.Client
	// Kinds and Workloads are those of [Options].
	Kinds     workload.Kinds
	Workloads *workload.Cache
	Arbiter   *binding.Arbiter
	Clock     clock.PassiveClock
	// AutoScalers finishes a deploy that updates a workload just after it has deleted the AutoScaler. It may be nil.
	AutoScalers *Reconciler
}

// Reconcile deletes a binding when that is due.
func (r *RetentionReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	return r.delegate().Reconcile(ctx, req)
}

// SetupWithManager registers the reconciler.
func (r *RetentionReconciler) SetupWithManager(mgr ctrl.Manager) error {
	return r.delegate().SetupWithManager(mgr)
}

func (r *RetentionReconciler) delegate() *retention.Reconciler {
	delegate := &retention.Reconciler{Client: r.Client, Kinds: r.Kinds, Workloads: workloadsOr(r.Workloads, r.Kinds, r.Client), Arbiter: r.Arbiter, Clock: r.Clock}
	if r.AutoScalers != nil {
		delegate.FinishDeploy = r.AutoScalers.owner().FinishDeploy
	}
	return delegate
}
