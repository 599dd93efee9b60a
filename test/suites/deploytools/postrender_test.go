//go:build integration

package deploytools

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	policyv1 "k8s.io/api/policy/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/crds"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/script"
)

// These are the endings of two commands on the page.
const plain, takeOver = "--reuse-values", "--post-renderer-args post-render"

// readChartsPage returns a function that runs the command with a given ending from the page on Helm charts.
func readChartsPage(r *release) func(ending string, flags ...string) string {
	page := script.Page("../../..", "helm-charts")
	blocks, err := script.Read(page)
	require.NoError(r, err)
	shell := script.NewReader(r, r.Kubeconfig())
	shell.Env = append(shell.Env, "HELM_NAMESPACE="+r.namespace, "HELM_UNDER_TEST="+r.helm().Path)
	require.NoError(r, shell.Files(page))
	require.NoError(r, os.CopyFS(filepath.Join(shell.Dir, "shop"), os.DirFS("testdata/thirdparty")))
	inNamespace := strings.NewReplacer("kubectl patch", "kubectl patch -n "+r.namespace, "kubectl wait", "kubectl wait -n "+r.namespace)
	follow := func(ending string, flags ...string) string {
		i := slices.IndexFunc(blocks, func(b script.Block) bool { return b.Language == script.Shell && strings.HasSuffix(b.Text, ending+"\n") })
		require.NotEqual(r, -1, i, "no command ends with %q", ending)
		output, err := shell.Type(r.Context(), `helm() { "$HELM_UNDER_TEST" "$@"; }; `+inNamespace.Replace(strings.TrimSpace(blocks[i].Text))+" "+strings.Join(flags, " "))
		require.NoError(r, err, output)
		return output
	}
	if tool == binaries.Helm4 {
		follow("install ./helm-plugin")
	}
	return follow
}

// postRender runs the commands of the page, and checks the cluster after each.
func postRender(r *release) {
	follow := readChartsPage(r)
	hasHPA := func() bool { return r.exists(&autoscalingv2.HorizontalPodAutoscaler{}, "web") }
	spec := func() v1alpha1.AutoScalerSpec {
		var a v1alpha1.AutoScaler
		require.True(r, r.exists(&a, "web"))
		return a.Spec
	}

	follow(plain, "--install")
	r.scaleAsHPA()
	generation := r.deployment().Generation
	assert.Contains(r, follow("> preview.yaml"), "hpa/web is replaced by an AutoScaler.")

	follow("--trial")
	assert.True(r, hasHPA())
	assert.True(r, spec().DryRun)
	assert.Contains(r, follow("'# post-render'"), "hpa/web stays")

	follow(takeOver)
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	assert.False(r, hasHPA())
	assert.True(r, r.exists(&policyv1.PodDisruptionBudget{}, "web"))

	r.rollBackToHPA()
	follow("--patch=autoscalers.yaml")
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	assert.Equal(r, new(int32(120)), spec().PodWarmupSeconds)
	assert.Equal(r, generation, r.deployment().Generation, "no step changes the Deployment")

	follow(takeOver, "--set=autoscaling.minReplicas=6")
	require.Eventually(r, func() bool { return r.replicas() == 6 }, waitTimeout, 50*time.Millisecond, "the chart's values still work")

	follow(plain)
	assert.True(r, hasHPA())
	assert.False(r, r.exists(&v1alpha1.AutoScaler{}, "web"))
	assert.EqualValues(r, 6, r.replicas())
}

// pauseAt pauses the AutoScaler at a count, and returns a check that it still is the same object with that pause.
func (r *release) pauseAt(replicas int32) (requireStillPaused func()) {
	r.Helper()
	var paused v1alpha1.AutoScaler
	require.True(r, r.exists(&paused, "web"))
	pause := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"paused": true}}`))
	require.NoError(r, r.Client.Patch(r.Context(), &paused, pause, client.FieldOwner("autoscaler-cli")))
	scale := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec": {"replicas": %d}}`, replicas))
	require.Eventually(r, func() bool {
		return r.Client.SubResource("scale").Patch(r.Context(), r.deployment(), scale) == nil && r.replicas() == replicas
	}, waitTimeout, 50*time.Millisecond, "the pause admits a count")
	return func() {
		r.Helper()
		var a v1alpha1.AutoScaler
		require.True(r, r.exists(&a, "web"))
		require.Equal(r, paused.UID, a.UID, "the AutoScaler was recreated")
		assert.NotContains(r, a.Annotations, "helm.sh/hook")
		assert.True(r, a.Spec.Paused)
		assert.Equal(r, replicas, r.replicas())
	}
}

// postRenderHook replaces an HPA that is a hook.
func postRenderHook(r *release) {
	follow := readChartsPage(r)
	hpa := &autoscalingv2.HorizontalPodAutoscaler{}
	follow(plain, "--install", "--set=autoscaling.hook=true")
	r.scaleAsHPA()
	follow(takeOver)
	require.True(r, r.exists(hpa, "web"))
	if tool != binaries.Helm4 {
		assert.False(r, r.exists(&v1alpha1.AutoScaler{}, "web"), "Helm 3 passes no hook to a post-renderer")
		return
	}
	require.NoError(r, r.Client.Delete(r.Context(), hpa))
	r.awaitHeldBy("web", v1alpha1.GuardClosed)

	requireStillPaused := r.pauseAt(12)
	follow(takeOver)
	requireStillPaused()

	follow(plain)
	assert.True(r, r.exists(hpa, "web"))
	assert.False(r, r.exists(&v1alpha1.AutoScaler{}, "web"))
	assert.EqualValues(r, 12, r.replicas())
}

// postRenderFormerHook follows the upgrade step for a release whose AutoScaler an earlier plugin made a hook.
func postRenderFormerHook(r *release) {
	if tool != binaries.Helm4 {
		r.Skip("Helm 3 passes no hook to a post-renderer")
	}
	follow := readChartsPage(r)
	patch := filepath.Join(r.TempDir(), "hook.yaml")
	require.NoError(r, os.WriteFile(patch, []byte(`apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  annotations: {helm.sh/hook: "post-install,post-upgrade"}
`), 0o600))
	follow(takeOver, "--install", "--set=autoscaling.hook=true", "--post-renderer-args", "--patch="+patch)
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	requireStillPaused := r.pauseAt(12)

	assert.Contains(r, follow(takeOver, "|| true"), "invalid ownership metadata")
	follow(takeOver, "--take-ownership")
	requireStillPaused()
	follow(takeOver)
	requireStillPaused()
}

func installScaledObjects(t *testing.T, e *env.Env) {
	t.Helper()
	crd, err := crds.ScaledObject(t.Context())
	require.NoError(t, err)
	require.NoError(t, install.ApplyCRDs(t.Context(), e.Config, []*apiextensionsv1.CustomResourceDefinition{crd}))
}

func postRenderScaledObject(r *release) {
	follow := readChartsPage(r)
	scaledObject := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "keda.sh/v1alpha1", "kind": "ScaledObject"}}
	follow(takeOver, "--install", "--set=autoscaling.keda=true")
	assert.Contains(r, follow("'# post-render'"), "scaledobject/web stays")
	r.scaleAsHPA()
	generation := r.deployment().Generation

	follow("--scaled-objects")
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	assert.False(r, r.exists(scaledObject, "web"))
	assert.True(r, r.exists(&policyv1.PodDisruptionBudget{}, "web"))

	r.awaitGuardEntry("/web<scaledobjects.keda.sh:web/")
	warning := follow(plain)
	assert.Contains(r, warning, "from this ScaledObject")
	assert.Contains(r, warning, "--post-renderer")
	assert.True(r, r.exists(scaledObject, "web"))
	assert.Equal(r, generation, r.deployment().Generation, "no step changes the Deployment")
}

// postRenderIdleToHPA starts with the post-renderer, so the guard knows no HPA to admit.
func postRenderIdleToHPA(r *release) {
	follow := readChartsPage(r)
	patch := filepath.Join(r.TempDir(), "idle.yaml")
	require.NoError(r, os.WriteFile(patch, []byte(`apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
spec:
  minReplicas: 0
  pollIntervalSeconds: 5
  scaleToZero: {cooldownSeconds: 0}
  metrics: [{name: load, type: Prometheus, metricProfileRef: `+noWork+`, targetPerReplica: "100", activationThreshold: "0"}]
`), 0o600))
	follow(takeOver, "--install", "--post-renderer-args", "--patch="+patch)
	r.awaitGuardEntry("/web@idle/")
	r.requireReleased("1", 0)

	output, err := r.helm().Run(r.Context(), "upgrade", "shop", "testdata/thirdparty", "--namespace="+r.namespace)
	require.Error(r, err)
	assert.Contains(r, output, "AutoScaler web holds the replica count")
	assert.Contains(r, output, "--post-renderer")

	follow("=Open --timeout=60s")
	r.awaitReleased()
	follow(plain)

	assert.True(r, r.exists(&autoscalingv2.HorizontalPodAutoscaler{}, "web"))
	assert.False(r, r.exists(&v1alpha1.AutoScaler{}, "web"))
	assert.EqualValues(r, 1, r.replicas())
}
