//go:build integration

package deploytools

import (
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

func renameWithWait(r *release) {
	r.upgrade("autoscaler=web")
	before := r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.awaitScaled()
	writes := r.scaleWrites()

	// Helm creates web-hpa before it deletes web.
	r.upgrade("autoscaler=web-hpa", "claimPolicy=Wait")

	after := r.awaitHeldBy("web-hpa", v1alpha1.GuardClosed)
	assert.Equal(r, before.UID, after.UID, "the same binding")
	assert.Equal(r, before.Spec.TargetUID, after.Spec.TargetUID)
	assert.Greater(r, after.Spec.Epoch, before.Spec.Epoch, "fenced")
	assert.False(r, r.exists(&v1alpha1.AutoScaler{}, "web"))
	r.awaitEvaluated("web-hpa")
	assert.Equal(r, int32(demanded), r.replicas())
	assert.Equal(r, writes, r.scaleWrites(), "the handover must not scale")
}

func renameWithReject(r *release) {
	r.upgrade("autoscaler=web")
	before := r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.awaitScaled()

	output := r.upgradeMustFail("autoscaler=web-hpa")

	assert.Contains(r, output, `AutoScaler "web" already scales`)
	assert.Contains(r, output, "if this change removes that autoscaler, set claimPolicy: Wait")
	assert.False(r, r.exists(&v1alpha1.AutoScaler{}, "web-hpa"))
	assert.True(r, r.exists(&v1alpha1.AutoScaler{}, "web"), "helm deletes nothing after an error")
	assert.Equal(r, before.Spec, r.binding().Spec)
	assert.Equal(r, int32(demanded), r.replicas())

	// The same rename succeeds with claimPolicy Wait.
	r.upgrade("autoscaler=web-hpa", "claimPolicy=Wait")
	r.awaitHeldBy("web-hpa", v1alpha1.GuardClosed)
}

func fromHPA(r *release) {
	r.upgrade("hpa=web")
	r.scaleAsHPA()
	writes := r.scaleWrites()
	require.Contains(r, r.upgradeMustFail("hpa=web", "autoscaler=web"), `HorizontalPodAutoscaler "web" already scales Deployment "web"`)
	require.True(r, r.exists(&autoscalingv2.HorizontalPodAutoscaler{}, "web"), "the failed upgrade keeps the HPA")

	r.upgrade("autoscaler=web", "claimPolicy=Wait")

	assert.False(r, r.exists(&autoscalingv2.HorizontalPodAutoscaler{}, "web"))
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.awaitEvaluated("web")
	assert.Equal(r, int32(demanded), r.replicas())
	assert.Equal(r, writes, r.scaleWrites(), "the handover must not scale")
}

// fromHPAWithCount is the upgrade of a chart that sets a count when its HPA is switched off. There is no load, so
// only the HPA's count can bring the replicas back.
func fromHPAWithCount(r *release, count string) {
	r.upgrade("hpa=web")
	r.scaleAsHPA()

	r.upgradeWith(r.helm().ForceConflicts(), "autoscaler=web", "claimPolicy=Wait", "profile="+noWork, count)

	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.awaitScaled()
}

func rollbackToCount(r *release) {
	r.upgrade("replicas=6")
	r.upgrade("autoscaler=web")
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: demanded}}
	require.NoError(r, r.As(r, r.Operator).SubResource("scale").Update(r.Context(), r.deployment(), client.WithSubResourceBody(scale), client.FieldOwner(binding.FieldManager)))

	r.rollBack(r.helm().ForceConflicts()...)

	r.requireReleased("1", 6)
}

func rollbackToHPA(r *release) {
	r.upgrade("hpa=web")
	r.scaleAsHPA()
	r.upgrade("autoscaler=web", "claimPolicy=Wait")
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	assert.Contains(r, r.upgradeMustFail("autoscaler=web", "claimPolicy=Wait", "hpa=another"), "AutoScaler web holds the replica count")
	r.rollBackToHPA()
}

func rollbackToDeletedHPA(r *release) {
	r.upgrade("hpa=web")
	r.scaleAsHPA()
	r.upgrade()
	r.upgrade("autoscaler=web")
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.rollBackToHPA()
}

// rollBackToHPA rolls back to the first revision, which has the HPA "web".
func (r *release) rollBackToHPA() {
	r.Helper()
	writes := r.scaleWrites()

	r.rollBack()

	assert.True(r, r.exists(&autoscalingv2.HorizontalPodAutoscaler{}, "web"))
	r.awaitReleased()
	assert.Equal(r, int32(demanded), r.replicas())
	assert.Equal(r, writes, r.scaleWrites(), "the rollback must not scale")
}

func toHPAUnpaused(r *release) {
	r.upgrade("autoscaler=web")
	before := r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.awaitScaled()

	output := r.upgradeMustFail("hpa=web")

	assert.Contains(r, output, "AutoScaler web holds the replica count of Deployment "+r.namespace+"/web")
	assert.Contains(r, output, "first deploy the AutoScaler with dryRun: true")
	assert.Contains(r, output, "Nothing scales the workload between the two deploys")
	assert.False(r, r.exists(&autoscalingv2.HorizontalPodAutoscaler{}, "web"))
	assert.Equal(r, before.Spec, r.binding().Spec)
	assert.Equal(r, int32(demanded), r.replicas())
}

func toHPA(r *release) {
	r.upgrade("autoscaler=web")
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.awaitScaled()
	writes := r.scaleWrites()

	// The guard opens when the AutoScaler is paused; then one upgrade does the rest.
	r.upgrade("autoscaler=web", "paused=true")
	r.awaitHeldBy("web", v1alpha1.GuardOpen)
	r.upgrade("hpa=web")

	assert.True(r, r.exists(&autoscalingv2.HorizontalPodAutoscaler{}, "web"))
	require.Eventually(r, func() bool { return r.binding().Free() }, waitTimeout, 50*time.Millisecond, "released")
	assert.Equal(r, int32(demanded), r.replicas(), "the count stays as it is")
	assert.Equal(r, writes, r.scaleWrites())
}

// awaitEvaluated waits until the AutoScaler is able to scale and reports the demanded count.
func (r *release) awaitEvaluated(name string) {
	r.Helper()
	require.Eventually(r, func() bool {
		var a v1alpha1.AutoScaler
		require.NoError(r, r.Client.Get(r.Context(), r.key(name), &a))
		return meta.IsStatusConditionTrue(a.Status.Conditions, v1alpha1.ConditionAbleToScale) &&
			a.Status.TargetReplicas != nil && *a.Status.TargetReplicas == demanded
	}, waitTimeout, 50*time.Millisecond, "%s is ready", name)
}
