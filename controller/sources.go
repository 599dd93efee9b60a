package controller

import "k8s.io/apimachinery/pkg/types"

// unsubscribe stops sampling the metrics of an AutoScaler.
func (r *Reconciler) unsubscribe(key types.NamespacedName) {
	r.Sampler.Unsubscribe(subscriber(key))
}
