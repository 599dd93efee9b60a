package effect

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/scaling"
)

func TestLackOfPods(t *testing.T) {
	const notReady, pending = v1alpha1.ReasonPodsNotReady, v1alpha1.ReasonPodsPending
	for name, tc := range map[string]struct {
		pods            *scaling.Diagnosis
		minutes         float64
		reason, message string
	}{
		"pods that crash":                  {&scaling.Diagnosis{Problem: scaling.ProblemCrashing}, 2, notReady, "crash"},
		"pods that turned unready":         {&scaling.Diagnosis{Problem: scaling.ProblemTurnedUnready}, 2, notReady, "were Ready"},
		"pods that start too slowly":       {&scaling.Diagnosis{Problem: scaling.ProblemTooSlow}, 2, notReady, "podWarmupSeconds"},
		"pods without an image":            {&scaling.Diagnosis{Problem: scaling.ProblemCannotStart}, 2, pending, "image"},
		"needed pods without room":         {&scaling.Diagnosis{Problem: scaling.ProblemNoRoom, Placed: 3, Changing: 1}, 2, pending, "no room"},
		"pods that are not created":        {&scaling.Diagnosis{Placed: 2}, 2, notReady, "missing"},
		"unknown pods only after a start":  {nil, 10, notReady, "forbidden"},
		"starting pods only if that lasts": {&scaling.Diagnosis{Placed: 5, Changing: 3}, 12, notReady, "not Ready"},
	} {
		t.Run("reports "+name, func(t *testing.T) {
			var s State
			in := minute{replicas: 5, ready: 2, demand: 5}.input(noon)
			in.Policy.PodStartup, in.Decision.AllPods = 10*time.Minute, tc.pods
			if tc.pods == nil {
				in.Metrics.InspectionFailure = "forbidden"
			}
			in.Target.UID, in.Target.Object = "old", &workload.Workload{Kind: workload.Deployment}
			s.SeeTarget(in.Target, in.Now)
			for ; in.Now.Sub(noon).Minutes() < tc.minutes; in.Now = in.Now.Add(15 * time.Second) {
				require.Empty(t, s.Observe(in).Reason, "after %s", in.Now.Sub(noon))
			}
			assert.True(t, s.NeedsPods(in.Now))
			got := s.Observe(in)
			assert.Equal(t, tc.reason, got.Reason)
			assert.Contains(t, got.Message, tc.message)

			in.Target.UID = "new"
			s.SeeTarget(in.Target, in.Now)
			assert.Empty(t, s.Observe(in).Reason, "a recreated workload starts over")
		})
	}
}
