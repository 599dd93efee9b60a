//go:build integration

// Package deploytools deploys a service with common release tools against a real API server and the
// operator binary. It also follows docs/tasks/remove-replicas.md, without the operator.
package deploytools

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/deploy"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/helm"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

// demanded is the replica count that the constant load requires.
const demanded = 4

const waitTimeout = 30 * time.Second

// tool is the Helm version from $HELM, by default helm4. Helm 3 uses a three-way merge, and Helm 4
// uses server-side apply.
var tool = binaries.Tool(cmp.Or(os.Getenv("HELM"), string(binaries.Helm4)))

// release is an installation of the chart "shop" in its own namespace.
type release struct {
	*testing.T
	*env.Env
	namespace string
	toolName  string // a key of tools
	preserves bool   // the API server keeps the count: Kubernetes 1.36 or newer
}

func TestUpgrades(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own(), env.Webhooks(), env.Guard(), env.TargetKinds())
	require.NoError(t, kinds.InstallCRDs(t.Context(), e.Config))
	installScaledObjects(t, e)
	metrics := fixture.NewMetricServer(t)
	metrics.Value(demanded * 100)
	metrics.On(noWork).Value(0)
	e.StartOperator(t, env.OperatorOptions{Config: fmt.Sprintf("endpoints:\n- name: main\n  url: %s\n", metrics.URL()) + kinds.Config})
	for _, name := range []string{"total", noWork} {
		profile := builders.MakeMetricProfile(name).Obj()
		profile.Spec.TargetKinds = []v1alpha1.KindName{"Deployment", "Rollout"}
		require.NoError(t, e.Client.Create(t.Context(), profile))
	}
	for name, scenario := range map[string]func(*release){
		"FC-26 a rename is taken over by what waits":                       renameWithWait,
		"FC-26 a rename fails where it may not wait, and loses nothing":    renameWithReject,
		"FC-27 an HPA is replaced by an AutoScaler that waits":             fromHPA,
		"a rollback brings back the HPA that was replaced":                 rollbackToHPA,
		"a rollback brings back an HPA that was deleted first":             rollbackToDeletedHPA,
		"FC-27 a paused AutoScaler is replaced by an HPA":                  toHPA,
		"FC-27 an AutoScaler that is not paused is not replaced":           toHPAUnpaused,
		"a rollback to a higher fixed count gets that count":               rollbackToCount,
		"a takeover restores the count that its upgrade lowered to 1":      func(r *release) { fromHPAWithCount(r, "replicas=1") },
		"a takeover restores the count that its upgrade lowered to 0":      func(r *release) { fromHPAWithCount(r, "zeroInManifest=true") },
		"a rollback to an HPA wakes an idle workload":                      idleRollbackToHPA,
		"a rollback to a fixed count gives an idle workload that count":    idleRollbackToCount,
		"a deploy with replicas: 0 does not stop a worker that ignores it": zeroInManifest,
		"one upgrade moves a Deployment to a Rollout":                      toRollout,
		"the post-renderer adopts a chart without changing it":             postRender,
		"the post-renderer replaces a ScaledObject":                        postRenderScaledObject,
		"the post-renderer's idle workload goes back to an HPA":            postRenderIdleToHPA,
		"the post-renderer's AutoScaler is no hook":                        postRenderHook,
		"an upgrade adopts an AutoScaler that was a hook":                  postRenderFormerHook,
	} {
		t.Run(name, func(t *testing.T) { scenario(&release{T: t, Env: e, namespace: e.Namespace(t)}) })
	}
}

// Set CHART to test a packaged chart instead of the one in the repository.
func TestTheChartInstalls(t *testing.T) {
	c, err := cluster.Start(t.Context(), cluster.Options{Dir: filepath.Join(t.TempDir(), "cluster"), Progress: os.Stderr})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, c.Stop()) })
	_, err = helm.New(t, tool, c.Kubeconfig()).Run(t.Context(), "install", "autoscale-operator", cmp.Or(os.Getenv("CHART"), "../../../charts/autoscale-operator"),
		"--namespace=autoscale-operator-system", "--create-namespace", "--set=certificates.mode=generated")
	require.NoError(t, err)
}

func (r *release) helm() *helm.CLI { return helm.New(r, tool, r.Kubeconfig()) }

// shop returns the chart with values in the form of Helm's --set.
func (r *release) shop(values ...string) deploy.Release {
	return deploy.Release{Namespace: r.namespace, Chart: "testdata/shop", Values: chart.Set(strings.Join(values, ","))}
}

func (r *release) upgrade(values ...string) {
	r.Helper()
	r.upgradeWith(nil, values...)
}

func (r *release) upgradeWith(flags []string, values ...string) {
	r.Helper()
	require.NoError(r, deploy.Helm(r.helm(), flags...)(r.Context(), r.shop(values...)))
}

// upgradeMustFail returns Helm's output.
func (r *release) upgradeMustFail(values ...string) string {
	r.Helper()
	err := deploy.Helm(r.helm())(r.Context(), r.shop(values...))
	require.Error(r, err)
	return err.Error()
}

// rollBack returns to the first revision.
func (r *release) rollBack(flags ...string) {
	r.Helper()
	require.NoError(r, deploy.HelmRollback(r.helm(), flags...)(r.Context(), r.shop()))
}

func (r *release) key(name string) client.ObjectKey {
	return client.ObjectKey{Namespace: r.namespace, Name: name}
}

func (r *release) deployment() *appsv1.Deployment {
	r.Helper()
	var d appsv1.Deployment
	require.NoError(r, r.Client.Get(r.Context(), r.key("web"), &d))
	return &d
}

func (r *release) replicas() int32 {
	r.Helper()
	return *r.deployment().Spec.Replicas
}

func (r *release) image() string {
	r.Helper()
	return r.deployment().Spec.Template.Spec.Containers[0].Image
}

func (r *release) binding() *v1alpha1.ScaleBinding {
	r.Helper()
	var b v1alpha1.ScaleBinding
	require.NoError(r, r.Client.Get(r.Context(), r.key("web"), &b))
	return &b
}

func (r *release) exists(obj client.Object, name string) bool {
	r.Helper()
	err := r.Client.Get(r.Context(), r.key(name), obj)
	require.NoError(r, client.IgnoreNotFound(err))
	return !apierrors.IsNotFound(err)
}

// awaitHeldBy waits until the AutoScaler holds the binding with this guard state, and the API server
// enforces that.
func (r *release) awaitHeldBy(name string, guard v1alpha1.GuardState) *v1alpha1.ScaleBinding {
	r.Helper()
	require.Eventually(r, func() bool {
		b := r.binding()
		return !b.Free() && b.Spec.OwnerRef.Name == name && b.Status.Phase == v1alpha1.PhaseHeld &&
			b.Spec.Guard == guard && (r.guardHolder() == name) == (guard == v1alpha1.GuardClosed)
	}, waitTimeout, 50*time.Millisecond, "waiting for %s to hold the Deployment with guard %s", name, guard)
	r.AwaitScaleGuards(r.T, r.namespace)
	return r.binding()
}

// awaitReleased waits until the binding is free, and the API server no longer guards the count.
func (r *release) awaitReleased() {
	r.Helper()
	require.Eventually(r, func() bool { return r.binding().Free() && r.guardHolder() == "" }, waitTimeout, 50*time.Millisecond, "released")
	r.AwaitScaleGuards(r.T, r.namespace)
}

// guardHolder returns the holder according to the namespace's ScaleGuards.
func (r *release) guardHolder() string {
	r.Helper()
	var list v1alpha1.ScaleGuardList
	require.NoError(r, r.Client.List(r.Context(), &list, client.InNamespace(r.namespace)))
	for i := range list.Items {
		if holder, found := list.Items[i].HolderOf("web"); found {
			return holder
		}
	}
	return ""
}

func (r *release) awaitScaled() {
	r.Helper()
	require.Eventually(r, func() bool { return r.replicas() == demanded }, waitTimeout, 50*time.Millisecond, "scaled to %d", demanded)
}

// scaleAsHPA writes the demanded count as the HPA's controller would.
func (r *release) scaleAsHPA() {
	r.Helper()
	scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: demanded}}
	require.NoError(r, r.Client.SubResource("scale").Update(r.Context(), r.deployment(), client.WithSubResourceBody(scale), client.FieldOwner("kube-controller-manager")))
}

// scaleWrites counts the writes to the Deployment's scale subresource by any user.
func (r *release) scaleWrites() int {
	r.Helper()
	writes, err := r.Writes(r.Context(), "")
	require.NoError(r, err)
	n := 0
	for _, request := range writes {
		if request.Namespace == r.namespace && request.Resource == "deployments" && request.Subresource == "scale" {
			n++
		}
	}
	return n
}
