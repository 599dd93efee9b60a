package controller

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/kubemetrics"
	"example.com/platform/autoscale-operator/scaling/prometheus"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// FieldManager is the operator's name in managedFields. It tells our changes of a replica
// count from those of others.
const FieldManager = "autoscale-operator"

// conflictDelay gives the cache time to catch up after a lost race.
const conflictDelay = time.Second

// readOnly spares the copy of a cached object, which is a fifth of an evaluation. The object must not be changed.
const readOnly = client.UnsafeDisableDeepCopy

// Sampler sends the queries of AutoScalers and keeps their samples, so that no worker waits
// for the network.
type Sampler interface {
	Subscribe(id prometheus.Subscriber, interval time.Duration, queries []prometheus.MetricQuery)
	Unsubscribe(id prometheus.Subscriber)
	// Samples returns a sample for each query, and when the newest arrived. It is not ready
	// while a first result is awaited, whose sample is empty.
	Samples(id prometheus.Subscriber, now time.Time) (samples []scaling.Sample, newest time.Time, ready bool)
}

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

// Reconciler keeps the workloads of AutoScalers at the replica count that their policy
// decides.
type Reconciler struct {
	Options
	// Telemetry has the metrics of the decisions.
	Telemetry *Telemetry

	states *states
	locks  targetLocks
	// markLocks has a lock for each namespace, so that a webhook that hangs holds few requests.
	markLocks   targetLocks
	queue       sampleQueue
	validations profileValidations
	// writeSlots is fairQueue.mayWrite, or nil without a queue.
	writeSlots func(request ctrl.Request, priority int) bool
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
	// Sampler may be set after New, because it calls Wake.
	Sampler Sampler
	// Sources sample the metrics that have no MetricProfile, and may be set after New too. Each type belongs to
	// at most one.
	Sources []Source
	// KubeMetrics is short for a [MetricsAPISource] among the Sources. It may be nil.
	KubeMetrics SamplerOf[kubemetrics.Query]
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

// New returns a Reconciler.
func New(options Options) *Reconciler {
	telemetry := newTelemetry(options.Client, options.Clock)
	telemetry.kinds, telemetry.workloads = options.Kinds, workloadsOr(options.Workloads, options.Kinds, options.Client)
	r := &Reconciler{Options: options, Telemetry: telemetry, states: telemetry.states}
	if r.Jitter == nil {
		r.Jitter = func(d time.Duration) time.Duration { return d }
	}
	return r
}

// workloadsOr returns the cache of workloads or, without one, a cache that reads everything with a client.
func workloadsOr(workloads *workload.Cache, kinds workload.Kinds, c client.Reader) *workload.Cache {
	if workloads != nil {
		return workloads
	}
	return workload.NewCache(workload.CacheOptions{Kinds: kinds, Cached: c, Live: c})
}

// evaluation holds the facts that one reconcile gathers, what it decides, and what came of
// that. The status is derived from it at the end.
type evaluation struct {
	now        time.Time
	autoScaler *v1alpha1.AutoScaler // the cache's own, like the workload and the profiles
	state      *state
	limits     v1alpha1.Limits

	specError error
	target    target
	claim     claim
	policy    scaling.Policy
	schedule  spec.Schedule
	readiness readiness
	busy      busyFacts
	inputs    []metricInput
	samples   []scaling.Sample
	past      []scaling.Sample // the past load of each metric
	// awaiting: a metric has yet to get its first sample.
	awaiting bool

	base     int32 // the count that the decision starts from
	decision scaling.Decision
	trace    *v1alpha1.DecisionTrace // nil: nothing was decided
	forecast *v1alpha1.ForecastStatus

	scaled     bool
	scaleError error
	// err ended the evaluation before the decision.
	err error
	// unchanged: the status stays as it is, because the cache is behind our last write, because
	// nothing is known since a restart, or because the write of the count waits for its turn or for marks.
	unchanged bool

	requeueAfter time.Duration
}

// Reconcile evaluates one AutoScaler: it gathers the facts, decides, writes the scale, and
// derives the status.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	var a v1alpha1.AutoScaler
	err := r.Client.Get(ctx, req.NamespacedName, &a, readOnly)
	switch {
	case apierrors.IsNotFound(err) || err == nil && a.DeletionTimestamp != nil:
		r.forget(req.NamespacedName)
		wait, err := r.releaseStale(ctx, req.NamespacedName, nil)
		return ctrl.Result{RequeueAfter: wait}, err
	case err != nil:
		return ctrl.Result{}, err
	}
	e := r.begin(&a)
	e.err = r.evaluate(ctx, e)
	switch {
	case ctx.Err() != nil:
		return ctrl.Result{}, nil //nolint:nilerr // shutting down; the next leader goes on
	case apierrors.IsConflict(e.err):
		return ctrl.Result{RequeueAfter: conflictDelay}, nil
	}
	err = r.writeStatus(ctx, e)
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: conflictDelay}, nil
	}
	if err := errors.Join(e.retry(), err); err != nil {
		r.retryInTime(e)
		return ctrl.Result{}, err
	}
	return r.requeue(e), nil
}

func (r *Reconciler) begin(a *v1alpha1.AutoScaler) *evaluation {
	now := r.Clock.Now()
	e := &evaluation{now: now, autoScaler: a, state: r.states.get(a, now), limits: r.Limits, requeueAfter: spec.PollInterval(a)}
	r.Telemetry.startEvaluation(e)
	return e
}

func (r *Reconciler) forget(key types.NamespacedName) {
	r.states.cancelMarking(key)
	r.states.delete(key)
	r.unsubscribe(key)
}

// phase adds facts to an evaluation. It is done where they leave nothing to decide.
type phase func(ctx context.Context, e *evaluation) (done bool, err error)

func (r *Reconciler) evaluate(ctx context.Context, e *evaluation) error {
	wait, err := r.releaseStale(ctx, nameOf(e.autoScaler), e.autoScaler)
	if err != nil {
		return err
	}
	for _, next := range []phase{r.validate, r.findTarget, r.ensureClaim, r.sample, r.decide, r.scale} {
		done, err := next(ctx, e)
		if err != nil {
			return err
		}
		if done {
			break
		}
	}
	r.restoreMarks(ctx, e)
	if wait > 0 {
		e.requeueAfter = min(e.requeueAfter, wait)
	}
	return r.updateBinding(ctx, e)
}

// validate refuses a spec that was stored past admission.
func (r *Reconciler) validate(_ context.Context, e *evaluation) (bool, error) {
	e.specError = spec.ValidateStored(e.autoScaler)
	if e.specError == nil {
		return false, nil
	}
	r.unsubscribe(nameOf(e.autoScaler))
	e.requeueAfter = time.Hour // a change of the spec comes earlier
	return true, nil
}

func (r *Reconciler) decide(_ context.Context, e *evaluation) (bool, error) {
	e.state.recoverWrite(e)
	r.reportRemovedPods(e)
	e.base = e.current()
	o := e.observation(e.base)
	if e.autoScaler.ForecastMode() == v1alpha1.ForecastScale {
		o.Forecasts = e.forecasts()
	}
	e.decision, e.state.memory = scaling.Decide(&e.policy, &o, e.state.memory)
	e.trace, e.forecast = spec.Trace(&e.policy, e.schedule, &o, &e.decision), e.describeForecast()
	e.restartBusyWait()
	e.observeEffect()
	e.learnLookahead()
	e.simulate()
	r.Telemetry.observeDecision(e)
	return false, nil
}

func (e *evaluation) paused() bool { return e.autoScaler.PausedAt(e.now) }

// mayWrite reports whether this AutoScaler may write the replica count now.
func (e *evaluation) mayWrite() bool {
	return !e.autoScaler.Spec.DryRun && e.claim.ownership != nil && !e.paused() && !e.stopped()
}

// retry returns the error for which the queue backs off. Conflicts are repeated at once, and missing
// permissions at the next poll.
func (e *evaluation) retry() error {
	for _, err := range []error{e.err, e.scaleError} {
		if err != nil && !isStale(err) && !apierrors.IsForbidden(err) {
			return err
		}
	}
	return nil
}
