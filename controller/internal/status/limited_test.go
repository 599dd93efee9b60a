package status

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestScalingLimited(t *testing.T) {
	t.Run("names the lost jobs only if the AutoScaler spares busy pods", func(t *testing.T) {
		o := managing()
		o.Policy.MaxReplicas = 2
		o.Decision.Rule = scaling.RuleScaleDownStepLimited
		assert.Contains(t, o.scalingLimited().Message, "; to go down to maxReplicas now, run kubectl autoscaler pause")

		o.AutoScaler.Spec.Metrics = builders.MakeAutoScaler("shop", "web").BusyByJobs().Obj().Spec.Metrics
		assert.Contains(t, o.scalingLimited().Message, "; to go down to maxReplicas now, if running jobs may be lost, run kubectl autoscaler pause")
	})
}
