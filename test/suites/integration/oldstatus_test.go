//go:build integration

package integration

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"example.com/platform/autoscale-operator/binding"
)

// The operator scales to 20 and stops. The count is lowered to 4, and the next operator has no metric.
func TestCountInTheStatus(t *testing.T) {
	byHand := func(h *harness) { h.scaleByHand(4) }
	byDeploy := func(h *harness) {
		h.updateAs("pipeline", func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(4)) })
	}
	byRecreation := func(h *harness) {
		h.deleteDeployment()
		h.deployment(4)
	}
	for name, tc := range map[string]struct {
		lower func(h *harness)
		away  time.Duration
		// leaderSeen: the lease shows that an operator ran until now.
		leaderSeen bool
		want       int32
	}{
		"is restored after a deploy during a restart":     {byDeploy, time.Minute, false, 20},
		"is given to a Deployment recreated in a restart": {byRecreation, time.Minute, false, 20},
		"is restored if it was steady for a day":          {byDeploy, 24 * time.Hour, true, 20},
		"is not restored after a manual scale":            {byHand, time.Minute, false, 4},
		"is not restored when it is old":                  {byDeploy, 24 * time.Hour, false, 4},
		"is not given to a new Deployment when it is old": {byRecreation, 24 * time.Hour, false, 4},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			h.advance(-tc.away) // a recreated Deployment has the real time
			h.manage(2, h.autoscaler())
			h.metrics.Value(2000)
			h.poll()
			require.Equal(t, int32(20), h.replicas())
			h.advance(tc.away)
			tc.lower(h)
			h.metrics.Empty()
			h.restart()
			if previous := (binding.PreviousLeader{LastSeen: h.clock.Now()}); tc.leaderSeen {
				h.options.Arbiter.PreviousLeader = func() binding.PreviousLeader { return previous }
			}

			h.pollFor(time.Minute)
			assert.Equal(t, tc.want, h.replicas())

			h.metrics.Value(2000)
			h.next()
			assert.Equal(t, int32(20), h.replicas(), "the metric decides again")
		})
	}
}
