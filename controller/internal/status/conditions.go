package status

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/scaling"
)

// This file derives every condition of an AutoScaler from the facts of an evaluation. In each
// function the first case that is true counts. Messages have no numbers that change
// with the load, so that a steady AutoScaler writes no status.

// absent stands for a condition that the status does not have.
var absent metav1.Condition

// conditions returns all conditions, including the absent ones.
func (o *Outcome) conditions() []metav1.Condition {
	target, bound, metrics := o.targetAvailable(), o.bound(), o.metricsAvailable()
	able := o.ableToScale(&bound)
	return []metav1.Condition{
		named(v1alpha1.ConditionReady, o.ready(&target, &bound, &metrics, &able)),
		named(v1alpha1.ConditionBound, bound),
		named(v1alpha1.ConditionTargetAvailable, target),
		named(v1alpha1.ConditionMetricsAvailable, metrics),
		named(v1alpha1.ConditionAbleToScale, able),
		named(v1alpha1.ConditionScalingLimited, o.scalingLimited()),
		named(v1alpha1.ConditionForecastUseful, o.forecastUseful()),
		named(v1alpha1.ConditionScalingEffective, o.scalingEffective()),
	}
}

func named(name string, c metav1.Condition) metav1.Condition {
	c.Type = name
	return c
}

var awaitingSamples = condition.Unknown(v1alpha1.ReasonAwaitingSamples, "waiting for the first samples")

func (o *Outcome) forecastUseful() metav1.Condition {
	if o.AutoScaler.ForecastMode() == v1alpha1.ForecastOff {
		return absent
	}
	return cmp.Or(o.Forecast.Useful, condition.NotEvaluated)
}

func (o *Outcome) scalingEffective() metav1.Condition {
	switch {
	case o.Trace != nil:
		return o.Effect
	case condition.Find(&o.AutoScaler.Status, v1alpha1.ConditionScalingEffective) == absent:
		return absent
	}
	return condition.NotEvaluated
}

// atZeroMessage is all that users of Argo CD, Flux and Terraform see of a stop, because those tools show no warnings.
func (o *Outcome) atZeroMessage() string {
	writer := cmp.Or(strings.Join(o.Target.SetBy, ", "), "someone")
	return fmt.Sprintf("the %s is stopped: %s scaled it to 0; it is left alone until it is scaled to 1 or more", o.Target.Key.Kind(), writer)
}

// ready: the AutoScaler does what its spec asks for. Only what somebody has to fix is False;
// tools that wait for a release read that as a failure.
func (o *Outcome) ready(target, bound, metrics, able *metav1.Condition) metav1.Condition {
	switch {
	case able.Reason == v1alpha1.ReasonEvaluationFailed && !errors.As(o.Err, new(*binding.InvalidBindingError)):
		return condition.Unknown(able.Reason, able.Message) // it is tried again
	case o.SpecError != nil, o.Target.Missing != "", o.Err != nil:
		return *able
	case o.AutoScaler.Spec.DryRun, o.Paused():
		return condition.True(able.Reason, able.Message)
	case bound.Reason == v1alpha1.ReasonWaitingForRelease:
		return condition.True(bound.Reason, bound.Message)
	case bound.Status == metav1.ConditionFalse:
		return *bound
	case o.Stopped():
		return condition.True(able.Reason, able.Message)
	case o.cannotCreatePods() && !apierror.IsRejected(o.Write.Err): // a rejected write is the graver fault
		return *target
	case o.Trace == nil:
		return awaitingSamples
	}
	return o.readyAfterDecision(metrics, able)
}

// readyAfterDecision is Ready for an AutoScaler that owns the replica count and has decided on it.
func (o *Outcome) readyAfterDecision(metrics, able *metav1.Condition) metav1.Condition {
	switch {
	case apierror.IsRejected(o.Write.Err):
		return *able
	case slices.ContainsFunc(o.Metrics.Samples, sampling.NeedsFix):
		return condition.False(metrics.Reason, metrics.Message)
	case able.Reason == v1alpha1.ReasonScaleFailed:
		return condition.True(able.Reason, able.Message) // it is tried again
	case o.Now.Before(o.readyAt()):
		return condition.Unknown(v1alpha1.ReasonScaling, "the replica count was just changed")
	case o.IdleAfter(o.Write):
		return condition.True(v1alpha1.ReasonIdle, fmt.Sprintf("there is no work, so the %s is scaled to 0; it is woken when there is", o.Target.Key.Kind()))
	case condition.LacksPods(o.Effect):
		return condition.True(o.Effect.Reason, o.Effect.Message) // False would fail the deploy that repairs the workload
	case !o.Decision.Usable():
		return condition.True(metrics.Reason, o.noMetricMessage())
	case count.Contended(o.History.Contention, o.Now):
		return condition.True(v1alpha1.ReasonContended, o.contendedMessage())
	}
	return condition.True(v1alpha1.ReasonManaging, "the replica count follows the metrics")
}

// readyAt delays the end of a release's wait after a scale write. Helm 4 rolls the release back if it
// sees the Deployment change right after the AutoScaler became Ready.
func (o *Outcome) readyAt() time.Time {
	was := condition.Find(&o.AutoScaler.Status, v1alpha1.ConditionReady)
	if o.History.Applied == nil || was.Status == metav1.ConditionTrue && was.ObservedGeneration == o.AutoScaler.Generation {
		return time.Time{}
	}
	return o.History.Applied.At.Add(2 * time.Second)
}

func (o *Outcome) noMetricMessage() string {
	switch f := &o.Policy.Fallback; {
	case f.FloorReplicas == 0:
		return "no metric is usable; the replica count is held"
	case o.Now.Before(o.Memory.InvalidSince.Add(f.After)):
		return "no metric is usable; the replica count is held, and raised to fallback.floorReplicas after fallback.afterSeconds"
	}
	return "no metric has been usable for fallback.afterSeconds; the replica count is held, at no less than fallback.floorReplicas"
}

// targetAvailable: the workload exists and can be managed.
func (o *Outcome) targetAvailable() metav1.Condition {
	switch {
	case o.Target.Missing != "":
		return o.missingTarget()
	case o.Target.UID == "":
		return condition.NotEvaluated
	case o.Stopped():
		return condition.False(v1alpha1.ReasonTargetAtZero, o.atZeroMessage())
	case o.cannotCreatePods():
		return condition.False(v1alpha1.ReasonReplicaFailure, fmt.Sprintf("the %s cannot create all pods: %s", o.Target.Key.Kind(), o.Target.Failure))
	}
	return condition.True(v1alpha1.ReasonTargetFound, fmt.Sprintf("the %s exists", o.Target.Key.Kind()))
}

// missingTarget is Unknown while the deploy that created the AutoScaler may still be under way.
func (o *Outcome) missingTarget() metav1.Condition {
	if o.Now.Before(o.targetDue()) {
		return condition.Unknown(o.Target.Missing, o.Target.Message)
	}
	return condition.False(o.Target.Missing, o.Target.Message)
}

// cannotCreatePods counts a full quota only if pods are reported as lacking outside a rollout. A healthy rollout runs
// into it too, and Ready=False would fail the deploy that fixes a broken one.
func (o *Outcome) cannotCreatePods() bool {
	if (workload.Rejection{Message: o.Target.Failure}).IsFullQuota() {
		return condition.LacksPods(o.Effect) && o.Metrics.Rollout == nil
	}
	return o.Target.Failure != ""
}

// bound: this AutoScaler owns the replica count.
func (o *Outcome) bound() metav1.Condition {
	c := &o.Claim
	var held *binding.HeldError
	var manager *binding.ManagerError
	waits := o.AutoScaler.Spec.ClaimPolicy == v1alpha1.ClaimWait
	switch {
	case !c.Checked:
		return condition.NotEvaluated
	case o.AutoScaler.Spec.DryRun:
		return condition.False(v1alpha1.ReasonDryRun, "a dry run does not claim the replica count")
	case errors.As(c.Err, &held) && waits:
		return condition.False(v1alpha1.ReasonWaitingForRelease, "waiting for the replica count: "+held.Reason())
	case held != nil:
		return condition.False(v1alpha1.ReasonHeldByAnother, c.Err.Error())
	case errors.As(c.Err, &manager) && waits && c.Binding != nil && !c.Binding.Confirmed(o.Target.UID):
		return condition.False(v1alpha1.ReasonWaitingForRelease, "waiting for the replica count: "+manager.Error())
	case manager != nil && manager.Kind == binding.HPAKind:
		return condition.False(v1alpha1.ReasonConflictingHPA, manager.Error())
	case manager != nil:
		return condition.False(v1alpha1.ReasonConflictingManager, manager.Error())
	case c.ManagersUnknown != nil:
		return condition.True(v1alpha1.ReasonManagersUnknown, o.boundMessage()+"; other replica managers cannot be listed: "+apierror.Message(c.ManagersUnknown))
	}
	return condition.True(v1alpha1.ReasonClaimHeld, o.boundMessage())
}

// boundMessage names other writers that have set the count, because they may set it again.
func (o *Outcome) boundMessage() string {
	message := fmt.Sprintf("ScaleBinding %q names this AutoScaler", o.Claim.Binding.Name)
	if len(o.Target.SetBy) == 0 {
		return message
	}
	message += fmt.Sprintf("; %s was last set by %s", o.Target.Kind.ReplicasField(), strings.Join(o.Target.SetBy, ", "))
	// A write to the scale subresource, such as an HPA's, does not come from a manifest.
	wasOnlyScaled := slices.Equal(o.Target.SetBy, []string{o.Target.ScaledBy})
	if !o.Paused() && !wasOnlyScaled && o.Target.Replicas > 1 { // 1 is also the default of the API server
		message += "; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md describes"
	}
	return message
}

// metricsAvailable: every metric has a valid sample. Otherwise the reason is that of the first
// one that has none, and the message lists them all.
func (o *Outcome) metricsAvailable() metav1.Condition {
	switch {
	case o.Trace == nil && o.Metrics.Awaiting:
		return awaitingSamples
	case o.Trace == nil:
		return condition.NotEvaluated
	}
	var first string
	onlyStarting := !condition.LacksPods(o.Effect)
	var problems []string
	notes := []string{"every metric has a valid sample"}
	for i, s := range o.Metrics.Samples {
		validity, reason := s.Validity, s.Reason
		if i < o.Decision.TotalMetrics && !o.AutoScaler.Spec.Metrics[i].IsBusyOnly() { // the policy may refuse a value
			validity, reason = o.Decision.Metrics[i].Validity, o.Decision.Metrics[i].Reason
		}
		message := fmt.Sprintf("metric %q: %s", o.AutoScaler.Spec.Metrics[i].Name, s.Message)
		switch {
		case validity != scaling.Valid:
			problems = append(problems, fmt.Sprintf("%s (%s)", message, reason))
			first = cmp.Or(first, reason)
			onlyStarting = onlyStarting && (reason == v1alpha1.ReasonAwaitingSamples || o.Metrics.AwaitsNewPods(i, o.Target.Created, o.Now))
		case s.Message != "":
			notes = append(notes, message)
		}
	}
	switch {
	case first == "":
		if slices.ContainsFunc(o.Metrics.Inputs, func(in sampling.Input) bool { return in.UsesTotal }) {
			return condition.True(v1alpha1.ReasonPodsForbidden, sampling.PodsForbiddenMessage+"; until then the profile's total is used, which misjudges rollouts")
		}
		return condition.True(v1alpha1.ReasonSamplesValid, strings.Join(notes, "; "))
	case first == v1alpha1.ReasonAwaitingSamples, onlyStarting:
		return condition.Unknown(first, strings.Join(problems, "; "))
	}
	return condition.False(first, strings.Join(problems, "; "))
}

// ableToScale: the next write of the replica count is allowed.
func (o *Outcome) ableToScale(bound *metav1.Condition) metav1.Condition {
	switch {
	case o.SpecError != nil:
		return condition.False(v1alpha1.ReasonInvalidSpec, o.SpecError.Error())
	case o.Target.Missing != "":
		return o.missingTarget()
	case apierrors.HasStatusCause(o.Err, corev1.NamespaceTerminatingCause):
		return condition.False(v1alpha1.ReasonTargetTerminating, "the namespace is being deleted")
	case apierrors.IsForbidden(o.Err):
		return condition.False(v1alpha1.ReasonForbidden, "the operator's account lacks a permission: "+apierror.Message(o.Err))
	case o.Err != nil:
		return condition.False(v1alpha1.ReasonEvaluationFailed, "the last evaluation failed and is being retried: "+apierror.Message(o.Err))
	case o.AutoScaler.Spec.DryRun:
		return condition.False(v1alpha1.ReasonDryRun,
			"spec.dryRun is set, so nothing is written; status.shadow shows the simulated count")
	case o.Paused():
		return condition.False(v1alpha1.ReasonPaused, o.pausedMessage())
	case o.Claim.Ownership == nil:
		return condition.False(v1alpha1.ReasonNotBound, bound.Message)
	case o.Stopped():
		return condition.False(v1alpha1.ReasonTargetAtZero, o.atZeroMessage())
	case o.Trace == nil:
		return awaitingSamples
	case o.Write.Err != nil:
		return o.writeFailure()
	case count.Contended(o.History.Contention, o.Now):
		return condition.False(v1alpha1.ReasonContended, o.contendedMessage())
	}
	return condition.True(v1alpha1.ReasonScaleReady, "the replica count can be written")
}

// conflictPatience is how long writes may conflict before that is a problem.
const conflictPatience = time.Minute

// writeFailure is Unknown for the first conflicts, because a write can lose the race against any update of a
// healthy workload's status.
func (o *Outcome) writeFailure() metav1.Condition {
	reason := apierror.ScaleReason(o.Write.Err)
	message := fmt.Sprintf("the scale of %s was not written: %s", o.Target.Key.Describe(), apierror.Message(o.Write.Err))
	was := condition.Find(&o.AutoScaler.Status, v1alpha1.ConditionAbleToScale)
	persists := was.Status == metav1.ConditionFalse || was.Reason == reason && o.Now.Sub(was.LastTransitionTime.Time) >= conflictPatience
	if apierrors.IsConflict(o.Write.Err) && !persists {
		return condition.Unknown(reason, message)
	}
	return condition.False(reason, message)
}

func (o *Outcome) pausedMessage() string {
	s := &o.AutoScaler.Spec
	message := "spec.paused is set"
	if s.PausedUntil != nil {
		message += " until " + s.PausedUntil.UTC().Format(time.RFC3339)
	}
	if o.Claim.Ownership != nil {
		message += ": the claim is kept, and nothing is written"
	} else {
		message += ": nothing is written"
	}
	if s.PauseReason != "" {
		message += fmt.Sprintf(" (%s)", s.PauseReason)
	}
	return message
}

func (o *Outcome) contendedMessage() string {
	return fmt.Sprintf("%s changed %s of %s although this AutoScaler holds it. "+
		"Leave %[2]s out of what that manager applies, or set spec.paused to scale by hand",
		count.OtherWriter(o.History.Contention), o.Target.Kind.ReplicasField(), o.Target.Key.Describe())
}
