//go:build release

package keda

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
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

// takeover is a Deployment "web" that KEDA has scaled to 0. Its AutoScaler has a schedule that always wants 2 replicas.
type takeover struct {
	*testing.T
	bed    *twinbed.Bed
	key    client.ObjectKey
	scaler *unstructured.Unstructured
}

func TestTakeoverAtZero(t *testing.T) {
	bed := twinbed.Start(t, env.FrontProxy(), env.Guard())
	bed.StartOperator(t, env.OperatorOptions{Config: "{}"})
	adapters.StartKEDA(t, adapters.OnLoopback(bed.Cluster()))
	const pausedAtZero = "paused-replicas: '0'"

	t.Run("wakes a workload that KEDA found idle", func(t *testing.T) {
		o := newTakeover(t, bed, "")
		o.takeOver(o.ownAutoScaler())
		await(t, "the wake", func() bool { return o.count() == 2 })
	})
	t.Run("leaves a workload stopped that KEDA has paused at 0", func(t *testing.T) {
		o := newTakeover(t, bed, pausedAtZero)
		o.takeOver(o.ownAutoScaler())
		o.assertStaysAtZero(v1alpha1.ReasonTargetAtZero)
	})
	t.Run("continues that pause with a draft, and wakes the workload when it ends", func(t *testing.T) {
		o := newTakeover(t, bed, pausedAtZero)
		a := o.draft()
		o.takeOver(a)
		o.assertStaysAtZero(v1alpha1.ReasonPaused)

		require.NoError(t, bed.Client.Patch(t.Context(), a, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"paused":false}}`))))
		await(t, "the wake", func() bool { return o.count() == 2 })
	})
}

func newTakeover(t *testing.T, bed *twinbed.Bed, annotation string) *takeover {
	t.Helper()
	o := &takeover{T: t, bed: bed, key: client.ObjectKey{Namespace: bed.Namespace(t), Name: "web"}, scaler: &unstructured.Unstructured{}}
	// The trigger is active for one minute a year.
	manifest := scaledObject{annotation: annotation, cooldown: 1}.with("type: cron, metadata: {timezone: UTC, start: '7 3 2 1 *', end: '8 3 2 1 *', desiredReplicas: '1'}")
	require.NoError(t, yaml.Unmarshal([]byte(strings.NewReplacer("$namespace", o.key.Namespace, "$name", o.key.Name).Replace(manifest)), o.scaler))
	require.NoError(t, bed.Client.Create(t.Context(), builders.Deployment(o.key.Namespace, o.key.Name, 1)))
	require.NoError(t, bed.Client.Create(t.Context(), o.scaler))
	await(t, "KEDA's 0", func() bool { return o.count() == 0 })
	return o
}

func (o *takeover) count() int32 {
	var stored appsv1.Deployment
	require.NoError(o, o.bed.Client.Get(o.Context(), o.key, &stored))
	return *stored.Spec.Replicas
}

func (o *takeover) ownAutoScaler() *v1alpha1.AutoScaler {
	a := builders.MakeAutoScaler(o.key.Namespace, o.key.Name).Bounds(0, 6).Obj()
	a.Spec.Metrics = nil
	return a
}

func (o *takeover) draft() *v1alpha1.AutoScaler {
	command := exec.CommandContext(o.Context(), env.Plugin(o), "handover", "scaledobject/"+o.key.Name, "--namespace="+o.key.Namespace)
	command.Env = append(os.Environ(), "KUBECONFIG="+o.bed.Kubeconfig())
	command.Stderr = o.Output()
	output, err := command.Output()
	require.NoError(o, err)
	a := &v1alpha1.AutoScaler{}
	require.NoError(o, yaml.Unmarshal(output, a))
	return a
}

// takeOver creates the AutoScaler, lets it wait for the ScaledObject, and deletes that.
func (o *takeover) takeOver(a *v1alpha1.AutoScaler) {
	a.Spec.DryRun = false
	a.Spec.ClaimPolicy = v1alpha1.ClaimWait
	a.Spec.Schedules = []v1alpha1.Schedule{{Name: "always", Start: "0 0 * * *", DurationSeconds: 2 * 86400, MinReplicas: new(int32(2))}}
	require.NoError(o, o.bed.Client.Create(o.Context(), a))
	await(o.T, "the wait for the ScaledObject", func() bool { return strings.HasPrefix(o.condition(v1alpha1.ConditionBound), "False") })
	require.Zero(o, o.count())
	require.NoError(o, o.bed.Client.Delete(o.Context(), o.scaler))
	await(o.T, "the takeover", func() bool { return strings.HasPrefix(o.condition(v1alpha1.ConditionBound), "True") })
}

// condition returns the status and the reason of one of the AutoScaler's conditions.
func (o *takeover) condition(name string) string {
	var a v1alpha1.AutoScaler
	require.NoError(o, o.bed.Client.Get(o.Context(), o.key, &a))
	c := meta.FindStatusCondition(a.Status.Conditions, name)
	if c == nil {
		return ""
	}
	return fmt.Sprint(c.Status, " ", c.Reason)
}

func (o *takeover) assertStaysAtZero(reason string) {
	assert.False(o, becomesTrue(o.Context(), quiet, func() bool { return o.count() > 0 }), "the workload must not wake")
	assert.Equal(o, "True "+reason, o.condition(v1alpha1.ConditionReady))
}
