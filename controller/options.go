package controller

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/guardindex"
	"example.com/platform/autoscale-operator/controller/internal/busy"
	"example.com/platform/autoscale-operator/controller/internal/owner"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
)

// GuardReconciler lists the closed ScaleBindings of each namespace in its ScaleGuards.
type GuardReconciler = guardindex.Reconciler

// Managers finds other replica managers, such as KEDA's ScaledObject.
type Managers interface {
	// Find looks one up by index, and returns a *binding.ManagerError where there is one.
	Find(ctx context.Context, namespace, target string) error
	// OnChange calls f with each workload that a manager starts or stops targeting.
	OnChange(f func(namespace, target string))
}

// EventRecorder records an event about an object.
type EventRecorder interface {
	Eventf(regarding, related runtime.Object, eventtype, reason, action, note string, args ...any)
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
	// Sampler may be set after New, because it calls Notify.
	Sampler Sampler
	// Sources sample the metrics that have no MetricProfile, and may be set after New too. Each type belongs to
	// at most one.
	Sources []Source
	// MetricsAPIs are the optional ones that the platform has enabled.
	MetricsAPIs v1alpha1.MetricsAPIs
	// Pods may be nil, which is like lacking the permission to watch them.
	Pods PodSource
	// Marker is nil unless the platform lets the operator mark pods.
	Marker PodMarker
	Events EventRecorder
	Limits v1alpha1.Limits
	Clock  clock.PassiveClock
	// Jitter returns a wait of at least its argument. Nil returns the argument.
	Jitter func(time.Duration) time.Duration
}

// workloadsOr returns the cache of workloads or, without one, a cache that reads everything with a client.
func workloadsOr(workloads *workload.Cache, kinds workload.Kinds, c client.Reader) *workload.Cache {
	if workloads != nil {
		return workloads
	}
	return workload.NewCache(workload.CacheOptions{Kinds: kinds, Cached: c, Live: c})
}

// The options may be set after New, so each job gets its share of them when it is needed.

func (r *Reconciler) owner() *owner.Owner {
	return &owner.Owner{
		Client: r.Client, Arbiter: r.Arbiter, Managers: r.Managers, Kinds: r.Kinds, Workloads: workloadsOr(r.Workloads, r.Kinds, r.Client),
		Events: r.Events, Limits: r.Limits, Clock: r.Clock, Locks: &r.workloadLocks, Lowered: r.lowered, BeforeRelease: r.restoreMarks,
	}
}

func (r *Reconciler) reader() *sampling.Reader {
	reader := &sampling.Reader{Client: r.Client, Prometheus: r.Sampler, Sources: r.Sources, MetricsAPIs: r.MetricsAPIs, Pods: r.Pods, Validations: &r.validations}
	if r.Arbiter != nil {
		reader.Live = r.Arbiter.Live
	}
	return reader
}

func (r *Reconciler) protector() *busy.Protector {
	return &busy.Protector{
		Client: r.Client, Arbiter: r.Arbiter, Marker: r.Marker, Events: r.Events, Locks: &r.markLocks, CountRemoved: r.Telemetry.BusyPodsRemoved,
	}
}
