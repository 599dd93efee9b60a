package controller

import "example.com/platform/autoscale-operator/controller/internal/retention"

// Retention returns the reconciler of free ScaleBindings. It shares this one's locks, because it finishes a deploy
// that updates a workload just after it has deleted the AutoScaler.
func (r *Reconciler) Retention() *retention.Reconciler {
	o := r.owner()
	return &retention.Reconciler{
		Client: r.Client, Kinds: r.Kinds, Workloads: o.Workloads, Arbiter: r.Arbiter, Clock: r.Clock, FinishDeploy: o.FinishDeploy,
	}
}
