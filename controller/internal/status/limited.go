package status

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/busy"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// scalingLimited: a rule keeps the decision from being the recommendation.
func (o *Outcome) scalingLimited() metav1.Condition {
	c := o.limitingRule()
	if o.Trace == nil || !o.InCharge() || o.Decision.Replicas <= o.Policy.MaxReplicas {
		return c
	}
	switch command := spec.ScaleNowCommand(o.AutoScaler, o.Policy.MaxReplicas); {
	case o.Metrics.Rollout != nil || o.Decision.Rule == scaling.RuleRolloutInProgress:
		c.Message += "; during the rollout, going down to maxReplicas at once could leave no Ready pod"
	case o.AutoScaler.SparesBusyPods():
		c.Message += "; to go down to maxReplicas now, if running jobs may be lost, run " + command
	default:
		c.Message += "; to go down to maxReplicas now, run " + command
	}
	return c
}

func (o *Outcome) limitingRule() metav1.Condition {
	switch {
	case o.Trace == nil && o.Metrics.Awaiting:
		return awaitingSamples
	case o.Trace == nil:
		return condition.NotEvaluated
	case o.Decision.Rule == "":
		return condition.False(v1alpha1.ReasonNotLimited, "the replica count follows the recommendation")
	case o.Decision.Rule == scaling.RuleWaitingForBusyPods:
		return condition.True(o.Decision.Rule, busy.WaitMessage(o.Decision.Busy, o.Memory.BusyWait, o.Busy, o.Paused()))
	case o.Decision.Rule == scaling.RuleRolloutInProgress, o.Decision.Rule == scaling.RulePodsTurnedUnready:
		return condition.True(o.Decision.Rule, o.heldForPodsMessage())
	case o.Decision.Rule == scaling.RuleAtMaxReplicas:
		return condition.True(o.Decision.Rule, o.atMaximumMessage())
	}
	return condition.True(o.Decision.Rule, ruleMessages[o.Decision.Rule])
}

// unconfirmedShortage begins the message of AtMaxReplicas while that is not worth a Warning yet.
const unconfirmedShortage = "the demand appears to be above the maximum, but a metric may not show the effect of the newest Ready pods yet"

func isUnconfirmed(c *metav1.Condition) bool {
	return strings.HasPrefix(c.Message, unconfirmedShortage)
}

// atMaximumMessage explains AtMaxReplicas. A shortage that has been reported is not doubted again.
func (o *Outcome) atMaximumMessage() string {
	stored := condition.Find(&o.AutoScaler.Status, v1alpha1.ConditionScalingLimited)
	switch isReported := stored.Reason == scaling.RuleAtMaxReplicas && !isUnconfirmed(&stored); {
	case o.Metrics.MayOverstate && !isReported:
		return unconfirmedShortage
	case o.Policy.MaxReplicas == o.Limits.MaxReplicas:
		return fmt.Sprintf("the demand is above the platform's limit of %d replicas; "+
			"ask its administrator to raise limits.maxReplicas in the operator's configuration", o.Limits.MaxReplicas)
	}
	return ruleMessages[scaling.RuleAtMaxReplicas]
}

// heldForPodsMessage explains a rule that depends on why pods are not Ready.
func (o *Outcome) heldForPodsMessage() string {
	switch newest := o.Decision.NewestPods; {
	case o.Metrics.InspectionFailure != "":
		return "pods are missing or not Ready, and nothing is scaled down while the cause is unknown: " + o.Metrics.InspectionFailure
	case o.Decision.Rule == scaling.RuleRolloutInProgress && newest != nil && newest.HoldsCount():
		return "a rollout's new pods fail, so a scale-down could remove those that serve; it waits until the rollout is fixed or undone"
	}
	return ruleMessages[o.Decision.Rule]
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
	scaling.RuleRateIncomplete:           "a rate may read too low until its range is full of samples, as after a gap in the metric; nothing is scaled down",
	scaling.RuleSomeMetricsInvalid:       "a metric is not valid, so nothing is scaled down",
	scaling.RuleAllMetricsInvalid:        "no metric is usable; the replica count is held",
	scaling.RuleAboveMaxReplicas:         "the replica count is above maxReplicas and held there until all metrics are valid",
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
	scaling.RulePodsStarting:             "no metric is active, but no pod is Ready yet; scaleToZero.cooldownSeconds begins when one is, or after the longer of 15 minutes and podWarmupSeconds",
	scaling.RulePodsBusy:                 "no metric is active, but the workload stays awake, because a pod is busy or the work in the pods may need more than scaleToZero.minActiveReplicas",
	scaling.RuleRolloutInProgress:        "a rollout is waiting for its new pods, and a lower count would leave too few that serve until they are Ready",
	scaling.RuleCompensationTakenBack:    "the replicas that were added for a failing rollout have no room and would hold up its fix, so they are removed",
	scaling.RulePodsTurnedUnready:        "pods have turned unready and the others are above the target, so the metric may show only the load that is still served; nothing is scaled down",
	scaling.RulePodsSettling:             "new pods are above the target, but their usage adds no replicas until podSettlingSeconds have passed",
	scaling.RuleRolloutCompensated:       "a rollout's new pods fail, so the replica count is raised until the pods of the old revision meet the demand",
	scaling.RuleLowOrdinalsNotReady:      "a scale-down would remove Ready pods that are needed, because pods with lower ordinals are not Ready; see kubectl get pods",
	scaling.RuleInvalidSpec:              "the policy cannot be evaluated",
}
