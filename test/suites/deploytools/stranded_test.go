//go:build integration

package deploytools

import (
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

// noWork is a MetricProfile whose value is 0.
const noWork = "no-work"

// rollBackWhileIdle adds an AutoScaler that scales to zero, and then rolls back to the first revision.
func (r *release) rollBackWhileIdle() {
	r.Helper()
	r.upgrade(withAutoScaler, "claimPolicy=Wait", "profile="+noWork, "scaleToZero.cooldownSeconds=0")
	r.awaitGuardEntry("/web@idle/")
	r.requireReleased("1", 0)

	r.rollBack()

	require.Eventually(r, func() bool { return r.binding().Free() }, waitTimeout, 50*time.Millisecond, "released")
}

func (r *release) awaitGuardEntry(entry string) {
	r.Helper()
	require.Eventually(r, func() bool {
		var guard v1alpha1.ScaleGuard
		return r.exists(&guard, "guard") && strings.Contains(guard.Spec.Held, entry)
	}, waitTimeout, 50*time.Millisecond, "waiting for the entry %s", entry)
	r.AwaitScaleGuards(r.T, r.namespace)
}

func idleRollbackToHPA(r *release) {
	r.upgrade("hpa=web")
	r.rollBackWhileIdle()
	assert.Equal(r, int32(1), r.replicas())
}

func idleRollbackToCount(r *release) {
	r.upgrade("replicas=3")
	r.rollBackWhileIdle()
	assert.Equal(r, int32(3), r.replicas())
}

func zeroInManifest(r *release) {
	values := []string{withAutoScaler, "zeroInManifest=true", "scaleToZero.minActiveReplicas=1"}
	r.upgrade(values...)
	r.awaitScaled()
	r.awaitGuardEntry("/web@ignoreZero/")

	r.upgradeWith(r.helm().ForceConflicts(), append(values, image("2"))...) // the operator owns the field

	assert.Equal(r, "example.com/web:2", r.image())
	assert.Equal(r, int32(demanded), r.replicas())
}

func toRollout(r *release) {
	r.upgrade(withAutoScaler)
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.awaitScaled()

	r.upgrade(withAutoScaler, "rollout=true")

	require.Eventually(r, func() bool {
		rollout := kinds.New(kinds.Rollout, r.namespace, "web", -1)
		return r.exists(rollout, "web") && kinds.Replicas(kinds.Rollout, rollout) == demanded
	}, waitTimeout, 50*time.Millisecond, "the Rollout is scaled")
	assert.Equal(r, int32(demanded), r.replicas(), "the Deployment serves until the Rollout scales it down")
}
