//go:build release

package keda

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/adapters"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/twinbed"
)

func TestKeepHPACounts(t *testing.T) {
	bed := twinbed.Start(t, env.FrontProxy(), env.Guard(), env.KeepHPACounts())
	operator := bed.StartOperator(t, env.OperatorOptions{Config: "{}"})
	adapters.StartKEDA(t, adapters.OnLoopback(bed.Cluster()))
	namespace := bed.Namespace(t, "autoscale.example.com/keep-count")
	deployment, scaler := builders.Deployment(namespace, "web", 2), &unstructured.Unstructured{}
	manifest := scaledObject{minimum: 4}.with("type: cron, metadata: {timezone: UTC, start: '0 1 * * *', end: '0 2 * * *', desiredReplicas: '1'}")
	require.NoError(t, yaml.Unmarshal([]byte(strings.NewReplacer("$namespace", namespace, "$name", "web").Replace(manifest)), scaler))
	require.NoError(t, bed.Client.Create(t.Context(), deployment))
	require.NoError(t, bed.Client.Create(t.Context(), scaler))
	hasCount := func(count int32) func() bool {
		return func() bool {
			var stored appsv1.Deployment
			return bed.Client.Get(t.Context(), client.ObjectKeyFromObject(deployment), &stored) == nil && *stored.Spec.Replicas == count
		}
	}
	await(t, "the ScaledObject's minimum", hasCount(4))
	awaitEntry(t, bed, namespace)
	assertKept := func(t *testing.T, count int32) {
		t.Helper()
		u := bed.As(t, bed.Config)
		require.NoError(t, u.Patch(t.Context(), deployment, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":2}}`))))
		assert.Equal(t, count, *deployment.Spec.Replicas)
		assert.Contains(t, strings.Join(u.Warnings(), "\n"), "a ScaledObject scales")
	}

	t.Run("keeps the count of a ScaledObject in a deploy", func(t *testing.T) { assertKept(t, 4) })
	t.Run("keeps the count of a pause, for which KEDA deletes its HPA", func(t *testing.T) {
		pauseAt(t, bed, scaler, `"9"`)
		await(t, "the count of the pause", hasCount(9))
		await(t, "the deletion of the HPA", func() bool {
			return apierrors.IsNotFound(bed.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "keda-hpa-web"}, &autoscalingv2.HorizontalPodAutoscaler{}))
		})
		// A new operator has never seen the HPA, so its entry cannot be a leftover.
		require.NoError(t, operator.Stop())
		require.NoError(t, bed.Client.DeleteAllOf(t.Context(), &v1alpha1.ScaleGuard{}, client.InNamespace(namespace)))
		start(t, operator.Spec())
		awaitEntry(t, bed, namespace)
		assertKept(t, 9)

		pauseAt(t, bed, scaler, `"3"`)
		await(t, "the lower count of the pause", hasCount(3))
		pauseAt(t, bed, scaler, "null")
	})
	t.Run("lets KEDA scale down", func(t *testing.T) {
		require.NoError(t, bed.Client.Patch(t.Context(), scaler, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"minReplicaCount":1,"maxReplicaCount":1}}`))))
		await(t, "the new maximum", hasCount(1))
	})
}

// awaitEntry waits for exactly an HPA's entry, which the policies of earlier releases do not mistake for a claim.
func awaitEntry(t *testing.T, bed *twinbed.Bed, namespace string) {
	t.Helper()
	await(t, "the ScaleGuard", func() bool {
		var guard v1alpha1.ScaleGuard
		err := bed.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "guard"}, &guard)
		return err == nil && guard.Spec == v1alpha1.ScaleGuardSpec{Held: "/web@hpa:keda-hpa-web/"}
	})
	bed.AwaitScaleGuards(t, namespace)
}

func pauseAt(t *testing.T, bed *twinbed.Bed, scaler client.Object, countJSON string) {
	t.Helper()
	patch := `{"metadata":{"annotations":{"autoscaling.keda.sh/paused-replicas":` + countJSON + `}}}`
	require.NoError(t, bed.Client.Patch(t.Context(), scaler, client.RawPatch(types.MergePatchType, []byte(patch))))
}
