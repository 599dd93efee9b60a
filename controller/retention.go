package controller

import "example.com/platform/autoscale-operator/controller/internal/retention"

// Retention returns the reconciler of free ScaleBindings. It shares this one's locks, because it finishes a deploy
// that updates a workload just after it has deleted the AutoScaler.
func (r *Reconciler) Retention() *retention.Reconciler {
	o := r.owner
	return &retention.Reconciler{
		Client: o.Client, Kinds: o.Kinds, Workloads: o.Workloads, Arbiter: o.Arbiter, Clock: o.Clock, FinishDeploy: o.FinishDeploy,
	}
}
