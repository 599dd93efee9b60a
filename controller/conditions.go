package controller

import (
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
	"example.com/platform/autoscale-operator/scaling"
)

// This file derives every condition of an AutoScaler from the facts of an evaluation. In each
// function the first case that is true counts. Messages have no times and no numbers that change
// with the load, so that a steady AutoScaler writes no status.

// conditions returns all conditions.
func (e *evaluation) conditions() []metav1.Condition {
	target, bound, metrics := e.targetAvailable(), e.bound(), e.metricsAvailable()
	able := e.ableToScale(&bound)
	all := []metav1.Condition{
		named(v1alpha1.ConditionReady, e.ready(&target, &bound, &metrics, &able)),
		named(v1alpha1.ConditionBound, bound),
		named(v1alpha1.ConditionTargetAvailable, target),
		named(v1alpha1.ConditionMetricsAvailable, metrics),
		named(v1alpha1.ConditionAbleToScale, able),
		named(v1alpha1.ConditionScalingLimited, e.scalingLimited()),
		named(v1alpha1.ConditionForecastUseful, e.forecastUseful()),
	}
	if effective, ok := e.scalingEffective(); ok {
		all = append(all, named(v1alpha1.ConditionScalingEffective, effective))
	}
	return all
}

func named(name string, c metav1.Condition) metav1.Condition {
	c.Type = name
	return c
}

func isTrue(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionTrue, Reason: reason, Message: message}
}

func isFalse(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

func isUnknown(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionUnknown, Reason: reason, Message: message}
}

var (
	notEvaluated    = isUnknown(v1alpha1.ReasonNotEvaluated, "not evaluated; see the Ready condition")
	awaitingSamples = isUnknown(v1alpha1.ReasonAwaitingSamples, "waiting for the first samples")
)

func (e *evaluation) atZeroMessage() string {
	return fmt.Sprintf("the %s was scaled to 0; it is left alone until it is scaled to 1 or more", e.workload().Kind())
}

// ready: the AutoScaler does what its spec asks for. Only what somebody has to fix is False;
// tools that wait for a release read that as a failure.
func (e *evaluation) ready(target, bound, metrics, able *metav1.Condition) metav1.Condition {
	switch {
	case able.Reason == v1alpha1.ReasonEvaluationFailed && !errors.As(e.err, new(*binding.InvalidBindingError)):
		return isUnknown(able.Reason, able.Message) // it is tried again
	case e.specError != nil, e.target.missing != "", e.err != nil:
		return *able
	case e.autoScaler.Spec.DryRun, e.paused():
		return isTrue(able.Reason, able.Message)
	case bound.Reason == v1alpha1.ReasonWaitingForRelease:
		return isTrue(bound.Reason, bound.Message)
	case bound.Status == metav1.ConditionFalse:
		return *bound
	case e.stopped():
		return isTrue(able.Reason, able.Message)
	case e.target.failure != "":
		return *target
	case e.trace == nil:
		return awaitingSamples
	}
	return e.readyAfterDecision(metrics, able)
}

// readyAfterDecision is Ready for an AutoScaler that owns the replica count and has decided on it.
func (e *evaluation) readyAfterDecision(metrics, able *metav1.Condition) metav1.Condition {
	switch {
	case wasRejected(e.scaleError):
		return *able
	case slices.ContainsFunc(e.samples, needsFix):
		return isFalse(metrics.Reason, metrics.Message)
	case able.Reason == v1alpha1.ReasonScaleFailed:
		return isTrue(able.Reason, able.Message) // it is tried again
	case e.now.Before(e.readyAt()):
		return isUnknown(v1alpha1.ReasonScaling, "the replica count was just changed")
	case e.isIdle():
		return isTrue(v1alpha1.ReasonIdle, fmt.Sprintf("there is no work, so the %s is scaled to 0; it is woken when there is", e.workload().Kind()))
	case !e.decision.Usable():
		return isTrue(metrics.Reason, e.noMetricMessage())
	case e.contended():
		return isTrue(v1alpha1.ReasonContended, e.contendedMessage())
	}
	return isTrue(v1alpha1.ReasonManaging, "the replica count follows the metrics")
}

// wasRejected tells a write that the API server does not allow from one that failed on the way.
func wasRejected(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err)
}

// readyAt delays the end of a release's wait after a scale write. Helm 4 rolls the release back if it
// sees the Deployment change right after the AutoScaler became Ready.
func (e *evaluation) readyAt() time.Time {
	was := condition(&e.autoScaler.Status, v1alpha1.ConditionReady)
	if e.state.applied == nil || was.Status == metav1.ConditionTrue && was.ObservedGeneration == e.autoScaler.Generation {
		return time.Time{}
	}
	return e.state.applied.at.Add(2 * time.Second)
}

// needsFix reports whether a sample is missing until somebody changes an object.
func needsFix(s scaling.Sample) bool {
	switch s.Reason {
	case v1alpha1.ReasonProfileNotFound, v1alpha1.ReasonProfileForbidden, v1alpha1.ReasonProfileInvalid, v1alpha1.ReasonParametersInvalid,
		v1alpha1.ReasonMetricsAPIDisabled, v1alpha1.ReasonInvalidSelector, v1alpha1.ReasonMissingRequest, v1alpha1.ReasonContainerNotFound,
		v1alpha1.ReasonInvalidSpec:
		return true
	}
	return false
}

func (e *evaluation) noMetricMessage() string {
	switch f := &e.policy.Fallback; {
	case f.FloorReplicas == 0:
		return "no metric is usable; the replica count is held"
	case e.now.Before(e.state.memory.InvalidSince.Add(f.After)):
		return "no metric is usable; the replica count is held, and raised to fallback.floorReplicas after fallback.afterSeconds"
	}
	return "no metric has been usable for fallback.afterSeconds; the replica count is held, at no less than fallback.floorReplicas"
}

// targetAvailable: the workload exists and can be managed.
func (e *evaluation) targetAvailable() metav1.Condition {
	switch {
	case e.target.missing != "":
		return isFalse(e.target.missing, e.target.message)
	case e.target.uid == "":
		return notEvaluated
	case e.stopped():
		return isFalse(v1alpha1.ReasonTargetAtZero, e.atZeroMessage())
	case e.target.failure != "":
		return isFalse(v1alpha1.ReasonReplicaFailure, fmt.Sprintf("the %s cannot create all pods: %s", e.workload().Kind(), e.target.failure))
	}
	return isTrue(v1alpha1.ReasonTargetFound, fmt.Sprintf("the %s exists", e.workload().Kind()))
}

// bound: this AutoScaler owns the replica count.
func (e *evaluation) bound() metav1.Condition {
	c := &e.claim
	var held *binding.HeldError
	var manager *binding.ManagerError
	waits := e.autoScaler.Spec.ClaimPolicy == v1alpha1.ClaimWait
	switch {
	case !c.checked:
		return notEvaluated
	case e.autoScaler.Spec.DryRun:
		return isFalse(v1alpha1.ReasonDryRun, "a dry run does not claim the replica count")
	case errors.As(c.err, &held) && waits:
		return isFalse(v1alpha1.ReasonWaitingForRelease, "waiting for the replica count: "+held.Reason())
	case held != nil:
		return isFalse(v1alpha1.ReasonHeldByAnother, c.err.Error())
	case errors.As(c.err, &manager) && waits && c.binding != nil && !c.binding.Confirmed(e.target.uid):
		return isFalse(v1alpha1.ReasonWaitingForRelease, "waiting for its deletion: "+manager.Error())
	case manager != nil && manager.Kind == binding.HPAKind:
		return isFalse(v1alpha1.ReasonConflictingHPA, manager.Error())
	case manager != nil:
		return isFalse(v1alpha1.ReasonConflictingManager, manager.Error())
	case c.managersUnknown != nil:
		return isTrue(v1alpha1.ReasonManagersUnknown, e.boundMessage()+"; other replica managers cannot be listed: "+publicMessage(c.managersUnknown))
	}
	return isTrue(v1alpha1.ReasonClaimHeld, e.boundMessage())
}

// boundMessage names other writers that have set the count, because they may set it again.
func (e *evaluation) boundMessage() string {
	message := fmt.Sprintf("ScaleBinding %q names this AutoScaler", e.claim.binding.Name)
	if len(e.target.setBy) == 0 {
		return message
	}
	message += fmt.Sprintf("; %s was last set by %s", e.target.kind.ReplicasField(), strings.Join(e.target.setBy, ", "))
	if !e.paused() && e.target.replicas > 1 { // 1 is also the default of the API server
		message += "; if your manifest sets this field, remove it"
	}
	return message
}

// metricsAvailable: every metric has a valid sample. Otherwise the reason is that of the first
// one that has none, and the message lists them all.
func (e *evaluation) metricsAvailable() metav1.Condition {
	switch {
	case e.trace == nil && e.awaiting:
		return awaitingSamples
	case e.trace == nil:
		return notEvaluated
	}
	var first string
	var problems []string
	notes := []string{"every metric has a valid sample"}
	for i, s := range e.samples {
		validity, reason := s.Validity, s.Reason
		if i < e.decision.TotalMetrics && !e.autoScaler.Spec.Metrics[i].IsBusyOnly() { // the policy may refuse a value
			validity, reason = e.decision.Metrics[i].Validity, e.decision.Metrics[i].Reason
		}
		message := fmt.Sprintf("metric %q: %s", e.autoScaler.Spec.Metrics[i].Name, s.Message)
		switch {
		case validity != scaling.Valid:
			problems = append(problems, fmt.Sprintf("%s (%s)", message, reason))
			if first == "" {
				first = reason
			}
		case s.Message != "":
			notes = append(notes, message)
		}
	}
	switch first {
	case "":
		if slices.ContainsFunc(e.inputs, func(in metricInput) bool { return in.usesTotal }) {
			return isTrue(v1alpha1.ReasonPodsForbidden, podsForbiddenMessage+"; until then the profile's total is used, which misjudges rollouts")
		}
		return isTrue(v1alpha1.ReasonSamplesValid, strings.Join(notes, "; "))
	case v1alpha1.ReasonAwaitingSamples:
		return isUnknown(first, strings.Join(problems, "; "))
	}
	return isFalse(first, strings.Join(problems, "; "))
}

// ableToScale: the next write of the replica count is allowed.
func (e *evaluation) ableToScale(bound *metav1.Condition) metav1.Condition {
	switch {
	case e.specError != nil:
		return isFalse(v1alpha1.ReasonInvalidSpec, e.specError.Error())
	case e.target.missing != "":
		return isFalse(e.target.missing, e.target.message)
	case apierrors.HasStatusCause(e.err, corev1.NamespaceTerminatingCause):
		return isFalse(v1alpha1.ReasonTargetTerminating, "the namespace is being deleted")
	case apierrors.IsForbidden(e.err):
		return isFalse(v1alpha1.ReasonForbidden, "the operator's account lacks a permission: "+publicMessage(e.err))
	case e.err != nil:
		return isFalse(v1alpha1.ReasonEvaluationFailed, "the last evaluation failed and is being retried: "+publicMessage(e.err))
	case e.autoScaler.Spec.DryRun:
		return isFalse(v1alpha1.ReasonDryRun,
			"spec.dryRun is set, so nothing is written; status.shadow shows the simulated count")
	case e.paused():
		return isFalse(v1alpha1.ReasonPaused, e.pausedMessage())
	case e.claim.ownership == nil:
		return isFalse(v1alpha1.ReasonNotBound, bound.Message)
	case e.stopped():
		return isFalse(v1alpha1.ReasonTargetAtZero, e.atZeroMessage())
	case e.trace == nil:
		return awaitingSamples
	case e.scaleError != nil:
		return isFalse(scaleErrorReason(e.scaleError),
			fmt.Sprintf("the scale of %s was not written: %s", e.workload().Describe(), publicMessage(e.scaleError)))
	case e.contended():
		return isFalse(v1alpha1.ReasonContended, e.contendedMessage())
	}
	return isTrue(v1alpha1.ReasonScaleReady, "the replica count can be written")
}

func (e *evaluation) pausedMessage() string {
	s := &e.autoScaler.Spec
	message := "spec.paused is set"
	if s.PausedUntil != nil {
		message += " until " + s.PausedUntil.UTC().Format(time.RFC3339)
	}
	if e.claim.ownership != nil {
		message += ": the claim is kept, and nothing is written"
	} else {
		message += ": nothing is written"
	}
	if s.PauseReason != "" {
		message += fmt.Sprintf(" (%s)", s.PauseReason)
	}
	return message
}

func (e *evaluation) contendedMessage() string {
	return fmt.Sprintf("%s changed %s of %s although this AutoScaler holds it. "+
		"Leave %[2]s out of what that manager applies, or set spec.paused to scale by hand",
		otherWriter(e.state.contention), e.target.kind.ReplicasField(), e.workload().Describe())
}

// scalingLimited: a rule keeps the decision from being the recommendation.
func (e *evaluation) scalingLimited() metav1.Condition {
	switch {
	case e.trace == nil && e.awaiting:
		return awaitingSamples
	case e.trace == nil:
		return notEvaluated
	case e.decision.Rule == "":
		return isFalse(v1alpha1.ReasonNotLimited, "the replica count follows the recommendation")
	case e.decision.Rule == scaling.RuleWaitingForBusyPods:
		return isTrue(e.decision.Rule, e.busyMessage())
	case e.decision.Rule == scaling.RuleAtMaxReplicas && e.policy.MaxReplicas == e.limits.MaxReplicas:
		return isTrue(e.decision.Rule, fmt.Sprintf("the demand is above the platform's limit of %d replicas; "+
			"ask its administrator to raise limits.maxReplicas in the operator's configuration", e.limits.MaxReplicas))
	}
	return isTrue(e.decision.Rule, ruleMessages[e.decision.Rule])
}

var ruleMessages = map[string]string{
	scaling.RuleAtMinReplicas:            "the demand is below the minReplicas of the spec or of an active schedule",
	scaling.RuleAtMaxReplicas:            "the demand is above the maxReplicas of the spec or of an active schedule, so the service is short of capacity",
	scaling.RuleScaleUpStepLimited:       "scaleUp.policies, or scaleUpMaxStep and scaleUpRate, limit what is added within their periods",
	scaling.RuleScaleUpDisabled:          "scaleUp.selectPolicy is Disabled",
	scaling.RuleScaleDownDisabled:        "scaleDown.selectPolicy is Disabled",
	scaling.RuleScaleDownStepLimited:     "scaleDown.policies, or scaleDownMaxStep, limit what is removed within their periods",
	scaling.RuleScaleDownStabilized:      "the demand was higher within the scale-down window, or the window is not complete yet",
	scaling.RuleScaleDownIntervalLimited: "scaleDownMinIntervalSeconds has not passed since the last scale-down",
	scaling.RuleSomeMetricsInvalid:       "a metric is not valid, so nothing is scaled down",
	scaling.RuleAllMetricsInvalid:        "no metric is usable; the replica count is held",
	scaling.RuleAboveMaxReplicas:         "the replica count is above maxReplicas and held there, because not all metrics are valid",
	scaling.RuleBelowMinReplicas:         "no metric is usable, and the replica count is raised to the minReplicas of the spec or of an active schedule",
	scaling.RuleTargetAtZero:             "the workload was scaled to 0",
	scaling.RuleWithinTolerance:          "the demand is within toleranceUp and toleranceDown",
	scaling.RuleScaleUpStabilized:        "the demand was lower within the scale-up window, or that window is not complete yet",
	scaling.RuleFallbackFloor:            "no metric has been usable for fallback.afterSeconds: the replica count is raised to fallback.floorReplicas",
	scaling.RuleFrozen:                   "a schedule freezes the replica count",
	scaling.RuleForecastFloor:            "the load is expected to grow before new pods are ready, as it did on previous days",
	scaling.RuleIdle:                     "no metric is active and no schedule sets a minimum, so the workload is scaled to 0",
	scaling.RuleCoolingDown:              "no metric is active; the workload is scaled to 0 when that has lasted for scaleToZero.cooldownSeconds",
	scaling.RuleAtMinActiveReplicas:      "the workload is awake, and the demand is below scaleToZero.minActiveReplicas, which is 1 by default",
	scaling.RuleActivityUnknown:          "a metric that can wake the workload is not valid, so the workload is woken or kept awake",
	scaling.RulePodsStarting:             "no metric is active, but no pod is Ready yet; scaleToZero.cooldownSeconds begins when one is, or after 15 minutes",
	scaling.RulePodsBusy:                 "no metric is active, but by a per-pod metric the pods need or may need more than scaleToZero.minActiveReplicas, so the workload stays awake",
	scaling.RuleLowOrdinalsNotReady:      "a scale-down would remove Ready pods that are needed, because pods with lower ordinals are not Ready; see kubectl get pods",
	scaling.RuleWaitingForBusyPods:       "the scale-down waits for busy pods",
	scaling.RuleInvalidSpec:              "the policy cannot be evaluated",
}

// publicMessage returns what a status may show of an error: the API server's message, but not a
// client's own errors, which hold addresses.
func publicMessage(err error) string {
	var status apierrors.APIStatus
	var stale staleError
	var broken *binding.InvalidBindingError
	switch {
	case errors.As(err, &broken):
		return broken.Error()
	case errors.As(err, &status):
		return status.Status().Message
	case errors.As(err, &stale), errors.Is(err, binding.ErrOwnershipLost):
		return err.Error()
	}
	return "the request to the API server failed; the operator's log has the error"
}
