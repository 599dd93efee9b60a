package controller

import (
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/busy"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/controller/internal/owner"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/metrics/kubemetrics"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// Managers finds other replica managers, such as KEDA's ScaledObject.
type Managers interface {
	owner.Managers
	// OnChange calls f with each workload that a manager starts or stops targeting.
	OnChange(f func(namespace string, target workload.Key))
}

// Options are the dependencies of a Reconciler.
type Options struct {
	// Client reads from the cache and writes to the API server.
	Client   client.Client
	Arbiter  *binding.Arbiter
	Managers Managers
	// Kinds are the kinds of workloads that the platform has enabled, and Workloads reads them. Without
	// both, Deployments are read with Client.
	Kinds     workload.Kinds
	Workloads *workload.Cache
	// Sampler has the samples of MetricProfiles, and APISampler those of Kubernetes' metrics APIs. Both call
	// [Reconciler.Notify]. APISampler may be nil.
	Sampler    sampling.Sampler[prometheus.MetricQuery]
	APISampler sampling.Sampler[kubemetrics.Query]
	// MetricsAPIs are the optional ones that the platform has enabled.
	MetricsAPIs v1alpha1.MetricsAPIs
	// Pods may be nil, which is like lacking the permission to watch them.
	Pods sampling.PodSource
	// Marker is nil unless the platform lets the operator mark pods.
	Marker busy.PodMarker
	Events events.Recorder
	Limits v1alpha1.Limits
	Clock  clock.PassiveClock
	// Jitter returns a wait of at least its argument. Nil returns the argument.
	Jitter func(time.Duration) time.Duration
}

func (o Options) withDefaults() Options {
	if o.Workloads == nil {
		o.Workloads = workload.NewCache(workload.CacheOptions{Kinds: o.Kinds, Cached: o.Client, Live: o.Client})
	}
	if o.Jitter == nil {
		o.Jitter = func(d time.Duration) time.Duration { return d }
	}
	return o
}

// sources returns what samples the metrics that have no MetricProfile. Each type belongs to at most one.
func (o Options) sources() []sampling.Source {
	if o.APISampler == nil {
		return nil
	}
	return []sampling.Source{&sampling.SourceOf[kubemetrics.Query]{
		Types: []v1alpha1.MetricType{
			v1alpha1.MetricTypeResource, v1alpha1.MetricTypeContainerResource,
			v1alpha1.MetricTypePods, v1alpha1.MetricTypeObject, v1alpha1.MetricTypeExternal,
		},
		Sampler: o.APISampler, QueryFor: kubemetrics.QueryFor, Timeout: kubemetrics.Timeout,
	}}
}
