package controller

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/busy"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/decide"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/controller/internal/forecast"
	"example.com/platform/autoscale-operator/controller/internal/owner"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/controller/internal/status"
	"example.com/platform/autoscale-operator/controller/internal/target"
)

// These are the steps that pass values between several packages.

// findTarget returns the workload, or a wait while the cache has yet to see our last write.
func (r *Reconciler) findTarget(ctx context.Context, s *state, f count.Facts) (_ target.Target, wait time.Duration, err error) {
	f.Target, err = r.owner.FindTarget(ctx, &s.owner, f.AutoScaler, s.count.OwnedWorkload(&f))
	switch {
	case err != nil:
		return f.Target, 0, err
	case f.Target.Missing != "":
		r.reader.Unsubscribe(client.ObjectKeyFromObject(f.AutoScaler))
	case s.count.AwaitCache(f.Target.Object, f.Now):
		return f.Target, retry.Soon, nil
	default:
		s.effect.SeeTarget(&f.Target, f.Now)
	}
	s.count.SeeTarget(&f, r.owner.PreviousLeader)
	return f.Target, 0, nil
}

// followPerson accepts a person's stop or wake, and reports whether the workload is stopped.
func (r *Reconciler) followPerson(s *state, f *count.Facts) (stopped bool) {
	if s.count.FollowPerson(f) {
		s.policy.SetByPerson(f.Now)
	}
	if s.count.RaisedByDeploy(f) {
		// It may be a rollback that is about to remove the AutoScaler.
		s.policy.RestartDownWindows(f.Now)
	}
	if f.Stopped() {
		r.reader.Unsubscribe(client.ObjectKeyFromObject(f.AutoScaler))
	}
	return f.Stopped()
}

// sample gathers what a decision is based on.
func (r *Reconciler) sample(ctx context.Context, s *state, f *count.Facts) (in decide.Input, _ error) {
	sources, profiles, err := r.reader.FindSources(ctx, f.AutoScaler)
	if err != nil {
		return in, err
	}
	if in.Policy, in.Schedule, err = decide.Policy(f.AutoScaler, profiles, r.options.Limits, f.Now); err != nil {
		return in, err
	}
	in.Metrics = r.reader.Read(ctx, &s.sampling, samplingRequest(f, &in), sources)
	in.Busy = r.protector.Order(ctx, &s.busy, f, in.Metrics.Pods, in.Metrics.PodsUnknown)
	return in, nil
}

func samplingRequest(f *count.Facts, in *decide.Input) sampling.Request {
	return sampling.Request{Now: f.Now, AutoScaler: f.AutoScaler, Target: &f.Target, Policy: &in.Policy}
}

// catchUp takes note of what has happened since the last decision: a write whose response was lost, busy pods
// that went, and the start or end of a dry run. It returns when to look at the pods again, or 0.
func (r *Reconciler) catchUp(s *state, f *count.Facts, pods busy.Pods) (again time.Duration) {
	if write := s.count.RecoverWrite(f); write != nil {
		s.policy.Scaled(f.Now, write.From, write.To)
		again = s.busy.WriteSucceeded()
	}
	if orderBroken := r.protector.ReportRemoved(&s.busy, f, pods); orderBroken {
		s.policy.OrderBroken(f.Now)
	}
	if ended := s.count.TrackDryRun(f); ended {
		s.policy.DryRunEnded(s.count.LastRealScaleDown(f))
	}
	return again
}

// decide runs the policy with the forecast. If the decision or a report depends on why pods are not Ready, it lists
// them and runs the policy again.
func (r *Reconciler) decide(ctx context.Context, s *state, f *count.Facts, in *decide.Input) (decide.Result, forecast.Result) {
	past := &forecast.Input{Now: f.Now, Mode: f.AutoScaler.ForecastMode(), Target: &f.Target, Policy: &in.Policy, Metrics: &in.Metrics, Stored: f.Stored.Forecast}
	before, base, forecasts := s.policy, s.count.Base(f, in.Policy.MaxReplicas), s.forecast.ForDecision(past)
	result := s.policy.Decide(f, in, base, forecasts)
	if in.Metrics.Availability != nil && (result.Decision.NeedsPods || s.effect.NeedsPods(f.Now)) {
		r.reader.Inspect(ctx, &s.sampling, samplingRequest(f, in), &in.Metrics)
		s.policy = before
		result = s.policy.Decide(f, in, base, forecasts)
	}
	s.busy.Decided(&result.Decision)
	return result, s.forecast.Observe(past, &result.Decision)
}

// scaleResult is how far a decision was carried out.
type scaleResult struct {
	marking busy.Marking
	write   count.Attempt
	claim   count.Claim
	next    followUp
}

// scale writes the decided count if it differs and the AutoScaler is in charge. A dry run only simulates that.
func (r *Reconciler) scale(ctx context.Context, s *state, f *count.Facts, pods busy.Pods, d *decide.Result) scaleResult {
	to, result := d.Decision.Replicas, scaleResult{claim: f.Claim}
	if s.count.Simulate(f, to) {
		s.policy.Scaled(f.Now, d.Base, to)
	}
	if !f.InCharge() || s.count.BackingOff(f.Now) || f.Target.Replicas == to && !f.Target.Unset {
		return result
	}
	result.marking = r.protector.Prepare(ctx, &s.busy, f, pods, &d.Decision)
	if result.marking.Wait > 0 || !r.hasWriteSlot(f.AutoScaler, true) {
		result.next = followUp{after: result.marking.Wait, keepStatus: true}
		result.write.ZeroRetryWaits = s.owner.RetriesZero(to)
		return result
	}
	result.write, result.claim = r.owner.Scale(ctx, &s.owner, *f, s.count.Contention(), to)
	s.count.Attempted(f, result.write, d.Decision.Rule, d.Recommendation())
	if result.write.Sent {
		s.busy.WriteSent(f, pods, &d.Decision)
	}
	switch {
	case result.write.Succeeded():
		s.policy.Scaled(f.Now, d.Base, to)
		result.next.after = s.busy.WriteSucceeded()
	case apierror.IsStale(result.write.Err):
		result.next.after = retry.Soon
	}
	return result
}

// report logs the outcome, patches the status if it has news, and then records the events.
func (r *Reconciler) report(ctx context.Context, s *count.State, o *status.Outcome) error {
	a := o.AutoScaler
	next := *a
	next.Status = *o.Status()
	r.Telemetry.Log(log.FromContext(ctx), o, &next.Status)
	if !o.WorthWriting(&next.Status) || !r.hasWriteSlot(a, false) {
		return nil
	}
	patch := client.MergeFromWithOptions(a, client.MergeFromWithOptimisticLock{})
	if err := r.options.Client.Status().Patch(ctx, next.DeepCopy(), patch, client.FieldOwner(binding.FieldManager)); err != nil {
		// The API server refuses every write to an object that does not decode. Events are
		// then the only way to say so.
		if !apierrors.IsInvalid(err) || a.DecodeError == "" {
			return client.IgnoreNotFound(fmt.Errorf("writing the status of AutoScaler %s: %w", client.ObjectKeyFromObject(a), err))
		}
	}
	for _, event := range o.Events(&next.Status) {
		events.Record(r.options.Events, a, event)
	}
	s.Reported()
	return nil
}

// forget ends everything that was done for a deleted AutoScaler.
func (r *Reconciler) forget(ctx context.Context, key types.NamespacedName) (ctrl.Result, error) {
	r.states.cancelMarking(key)
	r.states.delete(key)
	r.reader.Unsubscribe(key)
	r.Telemetry.Forget(key)
	wait, err := r.owner.ReleaseStale(ctx, key, nil)
	return ctrl.Result{RequeueAfter: wait}, err
}

// restoreMarks removes the marks from the pods of a workload whose owner is gone, perhaps while no operator ran.
func (r *Reconciler) restoreMarks(ctx context.Context, b *v1alpha1.ScaleBinding) {
	if r.options.Marker == nil || b.Spec.Idle || b.Spec.OwnerRef == nil {
		return
	}
	if w, _ := owner.WorkloadOf(ctx, r.options.Workloads, r.options.Kinds, b); w != nil {
		r.states.cancelMarking(types.NamespacedName{Namespace: b.Namespace, Name: b.Spec.OwnerRef.Name})
		r.protector.RestoreAll(ctx, w)
	}
}
