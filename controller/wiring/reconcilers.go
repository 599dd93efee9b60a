package wiring

import (
	"errors"
	"time"

	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/controller/guardindex"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/metrics/kubemetrics"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// maxJitter is the largest share by which a wait is extended.
const maxJitter = 0.05

// ReconcilerOptions are the reconcilers' settings, and what they need besides a Core.
type ReconcilerOptions struct {
	Pods       corev1client.CoreV1Interface
	Prometheus *prometheus.Client
	Events     events.Recorder
	Registry   metrics.RegistererGatherer
	// Random returns a number from 0 up to 1, which spreads polls and waits.
	Random func() float64

	Limits                  v1alpha1.Limits
	MetricsAPIs             v1alpha1.MetricsAPIs
	MarkPods, KeepHPACounts bool
	// Writers is the number of AutoScalers that may write at the same time.
	Writers int
}

// AddReconcilers runs the reconcilers and their metric queries on the leader. They need [controller.AddIndexes].
func (c *Core) AddReconcilers(o ReconcilerOptions) error {
	// The samplers report to the reconciler that reads them. They start after it has been created.
	var autoscalers *controller.Reconciler
	wake := func(id prometheus.Subscriber, failed bool) { autoscalers.Notify(id, failed) }
	observe := func(profile, endpoint, reason string, took time.Duration) {
		autoscalers.Telemetry.Queried(profile, endpoint, reason, took)
	}
	sampler := prometheus.NewSampler(o.Prometheus, prometheus.SamplerOptions{
		Clock: clock.RealClock{}, Jitter: o.Random, Wake: wake, Observe: observe,
		Log: func(q *prometheus.Query, text string) {
			ctrl.Log.WithName("prometheus").Info("a query has a problem",
				"metricProfile", q.Profile, "endpoint", q.Endpoint, "namespace", q.Tenant, "query", q.Load, "text", text)
		},
	})
	apiSampler, err := kubemetrics.NewSampler(c.mgr.GetConfig(), c.mgr.GetRESTMapper(), kubemetrics.SamplerOptions{
		Clock: clock.RealClock{}, Jitter: o.Random, Wake: wake, Observe: observe,
		Log: func(q *kubemetrics.Query, text string) {
			ctrl.Log.WithName("kubemetrics").Info("a request has a problem", "request", q.String(), "text", text)
		},
	})
	if err != nil {
		return err
	}
	pods := kubepods.New(o.Pods, clock.RealClock{})
	options := controller.Options{
		Client: c.mgr.GetClient(), Arbiter: c.Arbiter, Managers: c.Managers, Kinds: c.kinds, Workloads: c.Workloads,
		Sampler: sampler, APISampler: apiSampler, MetricsAPIs: o.MetricsAPIs, Pods: pods,
		Events: o.Events, Limits: o.Limits, Clock: clock.RealClock{},
		Jitter: func(d time.Duration) time.Duration { return d + time.Duration(o.Random()*maxJitter*float64(d)) },
	}
	if o.MarkPods {
		options.Marker = pods
	}
	autoscalers = controller.New(options)
	return errors.Join(
		c.mgr.Add(manager.RunnableFunc(apiSampler.Run)),
		c.mgr.Add(manager.RunnableFunc(pods.Run)),
		c.mgr.Add(manager.RunnableFunc(sampler.Run)),
		o.Registry.Register(autoscalers.Telemetry),
		autoscalers.SetupWithManager(c.mgr, o.Writers),
		(&guardindex.Reconciler{
			Client: c.mgr.GetClient(), Clock: clock.RealClock{}, KeepHPACounts: o.KeepHPACounts, Kinds: c.kinds, Managers: c.Managers,
		}).SetupWithManager(c.mgr),
		autoscalers.Retention().SetupWithManager(c.mgr),
	)
}
