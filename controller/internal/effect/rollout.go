package effect

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/target"
)

// stallMemory outlasts the time that the policy needs to find a rollout stalled again after a restart.
const stallMemory = 3 * time.Minute

func (s *State) isRolloutStalled(in *Input) bool {
	return in.Decision.RolloutStalled || in.Metrics.Rollout != nil && in.Now.Before(s.stalledUntil)
}

func stalledCondition(t *target.Target) metav1.Condition {
	return condition.False(v1alpha1.ReasonRolloutStalled, fmt.Sprintf(
		"the rollout of %s is not making progress, because its new pods are missing or not Ready; "+
			"fix or undo it. Until then the replica count is not lowered", t.Key.Describe()))
}
