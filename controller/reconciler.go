package controller

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/busy"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/effect"
	"example.com/platform/autoscale-operator/controller/internal/keylock"
	"example.com/platform/autoscale-operator/controller/internal/lowered"
	"example.com/platform/autoscale-operator/controller/internal/memo"
	"example.com/platform/autoscale-operator/controller/internal/owner"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/controller/internal/status"
	"example.com/platform/autoscale-operator/controller/internal/stored"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/controller/internal/telemetry"
	"example.com/platform/autoscale-operator/spec"
)

// Reconciler keeps the workloads of AutoScalers at the replica count that their policy
// decides.
type Reconciler struct {
	// Telemetry has the metrics of the decisions.
	Telemetry *telemetry.Telemetry

	options   Options
	owner     *owner.Owner
	reader    *sampling.Reader
	protector *busy.Protector
	states    states
	queue     sampleQueue
	// writeSlots is the queue's TakeWriteSlot, or nil without a queue.
	writeSlots func(request ctrl.Request, priority int) bool
}

// New returns a Reconciler.
func New(options Options) *Reconciler {
	o := options.withDefaults()
	r := &Reconciler{
		Telemetry: telemetry.New(o.Client, o.Kinds, o.Workloads, o.Clock),
		options:   o,
		states:    states{byName: map[types.NamespacedName]*state{}},
	}
	r.owner = &owner.Owner{
		Client: o.Client, Arbiter: o.Arbiter, Managers: o.Managers, Kinds: o.Kinds, Workloads: o.Workloads, Events: o.Events,
		Limits: o.Limits, Clock: o.Clock, Locks: &keylock.Locks{}, Lowered: lowered.NewLog(o.Clock), BeforeRelease: r.restoreMarks,
	}
	r.reader = &sampling.Reader{
		Client: o.Client, Live: o.Arbiter.Live, Prometheus: o.Sampler, Sources: o.sources(), MetricsAPIs: o.MetricsAPIs, Pods: o.Pods,
		Validations: &sampling.Validations{},
	}
	r.protector = &busy.Protector{
		Client: o.Client, Arbiter: o.Arbiter, Marker: o.Marker, Events: o.Events, Locks: &keylock.Locks{},
		CountRemoved: r.Telemetry.BusyPodsRemoved,
	}
	return r
}

// Reconcile evaluates one AutoScaler, reports the outcome, and says when to run again.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	var a v1alpha1.AutoScaler
	// A copy of the cached object would cost a fifth of an evaluation.
	err := r.options.Client.Get(ctx, req.NamespacedName, &a, client.UnsafeDisableDeepCopy)
	switch {
	case apierrors.IsNotFound(err) || err == nil && a.DeletionTimestamp != nil:
		return r.forget(ctx, req.NamespacedName)
	case err != nil:
		return ctrl.Result{}, err
	}
	now := r.options.Clock.Now()
	facts := count.Facts{Now: now, AutoScaler: &a, Stored: stored.Read(&a, nil, now), Target: target.Of(&a)}
	s := r.states.get(&facts)
	r.Telemetry.Begin(&a)

	outcome, next := r.evaluate(ctx, s, facts)
	outcome.History, outcome.Memory = s.count.History(), s.policy.Memory()
	switch {
	case ctx.Err() != nil:
		return ctrl.Result{}, nil //nolint:nilerr // shutting down; the next leader goes on
	case apierrors.IsConflict(outcome.Err):
		return ctrl.Result{RequeueAfter: retry.Soon}, nil
	case !next.keepStatus:
		err = r.report(ctx, &s.count, outcome)
	}
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: retry.Soon}, nil
	}
	again := retry.Earliest(next.after, outcome.NextChange())
	if err := errors.Join(worthBackingOff(outcome.Err, outcome.Write.Err), err); err != nil {
		r.retryInTime(req, again)
		return ctrl.Result{}, err
	}
	return r.requeue(again), nil
}

// followUp is what a step wants to happen after the evaluation.
type followUp struct {
	// after is the latest time for the next evaluation, or 0 if the step needs none.
	after time.Duration
	// keepStatus leaves the status as it is, because the step waits for something that will soon change it.
	keepStatus bool
}

// within brings the next evaluation forward.
func (f followUp) within(delay time.Duration) followUp {
	f.after = retry.Earliest(f.after, delay)
	return f
}

// evaluate releases what the AutoScaler no longer owns, manages its workload, and updates the ScaleBinding.
func (r *Reconciler) evaluate(ctx context.Context, s *state, facts count.Facts) (*status.Outcome, followUp) {
	a := facts.AutoScaler
	releaseWait, err := r.owner.ReleaseStale(ctx, client.ObjectKeyFromObject(a), a)
	if err != nil {
		return &status.Outcome{Facts: facts, Err: err}, followUp{after: spec.PollInterval(a)}
	}
	if invalid := s.validation.Get(memo.VersionOf(a), func() error { return spec.ValidateStored(a) }); invalid != nil {
		r.reader.Unsubscribe(client.ObjectKeyFromObject(a))
		o := &status.Outcome{Facts: facts, SpecError: invalid, Err: r.owner.SettleInvalid(ctx, facts)}
		return o, followUp{after: time.Hour}.within(releaseWait) // a change of the spec comes earlier
	}
	o, next := r.manage(ctx, s, facts)
	if o.Err == nil {
		o.Facts, o.Err = r.owner.Settle(ctx, o.Facts, s.count.Contention(), o.Write)
	}
	return o, next.within(releaseWait)
}

// manage runs the steps from the workload to the write, until one leaves nothing to decide.
func (r *Reconciler) manage(ctx context.Context, s *state, facts count.Facts) (*status.Outcome, followUp) {
	o := &status.Outcome{Facts: facts, Limits: r.options.Limits}
	nextPoll := followUp{after: spec.PollInterval(o.AutoScaler)}
	var wait time.Duration

	if o.Target, wait, o.Err = r.findTarget(ctx, s, o.Facts); wait > 0 {
		return o, followUp{after: wait, keepStatus: true}
	}
	if o.Err != nil || o.Target.Missing != "" {
		return o, nextPoll
	}

	if o.Claim, wait, o.Err = r.owner.Claim(ctx, o.Facts, s.count.Contention()); wait > 0 {
		return o, followUp{after: wait, keepStatus: true}
	}
	if o.Err != nil {
		return o, nextPoll
	}

	if stopped := r.followPerson(s, &o.Facts); stopped {
		return o, nextPoll
	}
	s.count.Inherit(&o.Facts)

	if o.Input, o.Err = r.sample(ctx, s, &o.Facts); o.Err != nil {
		return o, nextPoll
	}
	o.Target.Ready = o.Metrics.Ready
	if s.policy.MustWait(&o.Facts, &o.Input, s.count.Owned(&o.Facts, o.Policy.MaxReplicas)) {
		// After a restart the stored status is still true.
		return o, followUp{after: o.Metrics.Again, keepStatus: o.Stored.Decided && o.Stored.TargetUID == o.Target.UID}
	}
	r.Telemetry.Sampled(o)

	lookAgain := r.catchUp(s, &o.Facts, o.Busy)
	o.Result, o.Forecast = r.decide(ctx, s, &o.Facts, &o.Input)
	o.Effect = s.effect.Observe(&effect.Input{Now: o.Now, Target: &o.Target, Policy: &o.Policy, Metrics: &o.Metrics, Decision: &o.Decision})
	r.Telemetry.Decided(o)

	s.count.DetectContention(&o.Facts, o.Base)
	scaled := r.scale(ctx, s, &o.Facts, o.Busy, &o.Result)
	o.Write, o.Claim = scaled.write, scaled.claim
	r.Telemetry.Attempted(o)
	r.protector.Settle(ctx, &s.busy, &o.Facts, o.Busy, scaled.marking, o.Write)
	return o, scaled.next.within(lookAgain).within(o.Metrics.Again)
}

// worthBackingOff returns the first error for which the queue backs off. Conflicts are retried soon, and missing
// permissions at the next poll.
func worthBackingOff(errs ...error) error {
	for _, err := range errs {
		if err != nil && !apierror.IsStale(err) && !apierrors.IsForbidden(err) {
			return err
		}
	}
	return nil
}
