package effect

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

var noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)

func TestPlateau(t *testing.T) {
	for name, tc := range map[string]struct {
		load  float64
		pods  int32
		grown bool
	}{
		"notices more pods at the same load":       {102, 12, true},
		"ignores a few more pods":                  {100, 11, false},
		"starts again when the load per pod falls": {80, 12, false},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.grown, !plateau{load: 100, pods: 10}.observe(tc.load, tc.pods, noon).grown.IsZero())
		})
	}
}

func TestMetricNotFalling(t *testing.T) {
	var s State
	now := noon
	saturated := func(replicas, ready int32) string {
		now = now.Add(time.Minute)
		in := minute{replicas: replicas, ready: ready, demand: ready}.input(now)
		in.Policy.Metrics = []scaling.Metric{{Semantics: scaling.PerReplicaAverage, TargetPerReplica: 50}}
		in.Metrics.Samples = []scaling.Sample{{Validity: scaling.Valid, Value: 100}}
		return s.Observe(in).Reason
	}
	saturated(2, 2)
	saturated(6, 3)
	assert.Equal(t, v1alpha1.ReasonNoProblemSeen, saturated(6, 3), "the other pods may yet lower it")
	assert.Equal(t, v1alpha1.ReasonMetricNotFalling, saturated(6, 6))
	assert.Equal(t, v1alpha1.ReasonMetricNotFalling, saturated(12, 6), "it lasts through the next step")
}
