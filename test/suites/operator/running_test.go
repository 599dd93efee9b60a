//go:build integration

package operator

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// The poll interval is an hour: only a change of an object can wake the AutoScaler.
func TestEachKindOfObjectWakesItsAutoScaler(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sharedEnv)
	c.load(400)
	a := c.autoscaler("web").Poll(3600).UpAtOnce().Obj()
	c.create(a)
	c.awaitReason("web", v1alpha1.ConditionTargetAvailable, "False TargetNotFound", "an AutoScaler")
	c.create(builders.Deployment(c.namespace, "web", 2))
	c.awaitReplicas("web", 4, "a Deployment")
	// The first write schedules another evaluation, which would notice the new query even without a watch.
	c.awaitReason("web", v1alpha1.ConditionReady, "True Managing", "the evaluation after the first write")

	var profile v1alpha1.MetricProfile
	require.NoError(t, c.user.Get(t.Context(), client.ObjectKey{Name: c.profile()}, &profile))
	c.Metrics.On("busier-" + c.namespace).Value(700)
	profile.Spec.Query = "sum(up{x='busier-" + c.namespace + "'})"
	require.NoError(t, c.user.Update(t.Context(), &profile))
	c.awaitReplicas("web", 7, "a MetricProfile")

	hpa := builders.HPA(c.namespace, "late", "web")
	c.create(hpa)
	c.awaitReason("web", v1alpha1.ConditionBound, "False ConflictingHPA", "an HPA")
	require.NoError(t, c.user.Delete(t.Context(), hpa))
	c.awaitReason("web", v1alpha1.ConditionBound, "True ClaimHeld", "the deletion of an HPA")

	var b v1alpha1.ScaleBinding
	require.NoError(t, c.get(&b, "web"))
	require.NoError(t, c.user.Delete(t.Context(), &b))
	eventually(c, a.UID, func() types.UID {
		b = v1alpha1.ScaleBinding{}
		_ = c.get(&b, "web")
		return b.Spec.OwnerUID
	}, "the deletion of a ScaleBinding")
	eventually(c, "web", func() string { return c.holderOf("web") }, "a ScaleBinding wakes the guard's index")

	scale := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":3}}`))
	require.NoError(t, c.user.Patch(t.Context(), builders.Deployment(c.namespace, "web", 0), scale))
	c.awaitReason("web", v1alpha1.ConditionAbleToScale, "False Contended", "another count")
	c.assertNoForbiddenRequests()
}

func TestDeletedScaleGuard(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sharedEnv)
	c.load(200)
	c.create(builders.Deployment(c.namespace, "web", 2), c.autoscaler("web").Poll(3600).Obj())
	eventually(c, "web", func() string { return c.holderOf("web") }, "a ScaleBinding wakes the guard's index")

	// Writing a ScaleGuard queues another evaluation, which would recreate it even if deletions went unnoticed. The
	// removal of a surplus one shows that this evaluation has run, and causes no event but a deletion.
	surplus := &v1alpha1.ScaleGuard{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: "guard-1"}, Spec: v1alpha1.ScaleGuardSpec{Held: "/"}}
	c.create(surplus)
	eventually(c, true, func() bool { return apierrors.IsNotFound(c.get(surplus, surplus.Name)) }, "a surplus ScaleGuard is removed")

	require.NoError(t, c.user.DeleteAllOf(t.Context(), &v1alpha1.ScaleGuard{}, client.InNamespace(c.namespace)))
	eventually(c, "web", func() string { return c.holderOf("web") }, "a deleted ScaleGuard is recreated")
	c.assertNoForbiddenRequests()
}

func TestTheEndOfADeploymentWakesTheRetentionOfItsBinding(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sharedEnv)
	d := builders.Deployment(c.namespace, "web", 0)
	b := &v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: "web"},
		Spec:       v1alpha1.ScaleBindingSpec{TargetRef: v1alpha1.TargetReference{Name: "web"}, Epoch: 1},
	}
	c.create(d, b)
	released := metav1.NewTime(time.Now().Add(-48 * time.Hour).Truncate(time.Second))
	require.EventuallyWithT(t, func(ct *assert.CollectT) { // the operator may record the release first
		require.NoError(ct, c.get(b, "web"))
		b.Status = v1alpha1.ScaleBindingStatus{Phase: v1alpha1.PhaseFree, Epoch: 1, Transitions: []v1alpha1.BindingTransition{
			{Epoch: 1, Phase: v1alpha1.PhaseFree, Reason: "released", Time: released},
		}}
		require.NoError(ct, c.user.Status().Update(t.Context(), b))
	}, waitTimeout, waitInterval)
	require.NoError(t, c.user.Delete(t.Context(), d))
	eventually(c, true, func() bool { return c.get(b, "web") != nil }, "the binding is deleted")
}

// FC-29: the operator's caches lag when kubectl apply creates both objects.
func TestFC29_ADeploymentAndItsAutoScalerInOneApply(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sharedEnv)
	for i := range 40 {
		name := fmt.Sprintf("web-%d", i)
		deployment, autoscaler := builders.Deployment(c.namespace, name, 2), c.autoscaler(name).Poll(3600).Obj()
		objects := []client.Object{deployment, autoscaler}
		if i%2 == 1 {
			objects = []client.Object{autoscaler, deployment}
		}
		c.user.Warnings()
		c.create(objects...)
		warnings := strings.Join(c.user.Warnings(), "\n")
		assert.Equal(t, i%2 == 1, strings.Contains(warnings, "does not exist"), "%q", warnings)
		var b v1alpha1.ScaleBinding
		require.NoError(t, c.get(&b, name))
		require.Equal(t, autoscaler.UID, b.Spec.OwnerUID)
	}
}

func TestAHeldDeploymentCanBeRolledBackAndItsNamespaceDeleted(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sharedEnv)
	c.load(200)
	c.create(builders.Deployment(c.namespace, "web", 2), c.autoscaler("web").Obj())
	eventually(c, "web", func() string { return c.holderOf("web") }, "held")
	kubectl := func(args ...string) {
		t.Helper()
		output, err := c.Kubectl(t, append([]string{"--namespace=" + c.namespace}, args...)...).CombinedOutput()
		require.NoError(t, err, string(output))
		assert.NotContains(t, string(output), "autoscale", "the guard must not warn")
	}
	kubectl("set", "image", "deployment/web", "main=example.com/web:2")
	eventually(c, 2, func() int {
		var list appsv1.ReplicaSetList
		_ = c.user.List(t.Context(), &list, client.InNamespace(c.namespace))
		return len(list.Items)
	}, "two revisions")
	kubectl("rollout", "undo", "deployment/web")
	var d appsv1.Deployment
	require.NoError(t, c.get(&d, "web"))
	assert.Equal(t, "example.com/web", d.Spec.Template.Spec.Containers[0].Image)
	assert.Equal(t, int32(2), *d.Spec.Replicas)

	kubectl("delete", "namespace", c.namespace, "--timeout=60s")
	assert.Error(t, c.user.Get(t.Context(), client.ObjectKey{Name: c.namespace}, &corev1.Namespace{}))
}
