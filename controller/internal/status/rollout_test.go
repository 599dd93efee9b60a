package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/scaling"
)

func TestDuringRollout(t *testing.T) {
	t.Run("offers no command to reach a lowered maximum", func(t *testing.T) {
		o := managing()
		o.Policy.MaxReplicas, o.Decision.Rule = 2, scaling.RuleScaleDownStepLimited
		assert.Contains(t, o.scalingLimited().Message, "--replicas 2")

		o.Metrics.Rollout = &scaling.Rollout{}
		assert.Contains(t, o.scalingLimited().Message, "could leave no Ready pod")
		assert.NotContains(t, o.scalingLimited().Message, "kubectl")
	})
	t.Run("shows within a minute that it holds the count", func(t *testing.T) {
		before := &managing().AutoScaler.Status
		before.LastDecision = &v1alpha1.DecisionTrace{Result: 1}
		next := before.DeepCopy()
		assert.False(t, isNews(before, next, newsInterval))
		next.LastDecision.Rule = scaling.RuleRolloutInProgress
		assert.True(t, isNews(before, next, newsInterval))
	})
	t.Run("does not fail a deploy because the quota is full", func(t *testing.T) {
		o := managing()
		o.Target.Failure = `pods "web-1" is forbidden: exceeded quota: pods, requested: pods=1, used: pods=8, limited: pods=8`
		o.Effect = condition.False(v1alpha1.ReasonPodsNotReady, "")
		ready := func() metav1.Condition {
			return o.ready(new(o.targetAvailable()), new(o.bound()), &metav1.Condition{}, &metav1.Condition{})
		}
		assert.Equal(t, v1alpha1.ReasonReplicaFailure, ready().Reason)

		o.Metrics.Rollout = &scaling.Rollout{}
		assert.Equal(t, condition.True(v1alpha1.ReasonPodsNotReady, ""), ready())
	})
}
