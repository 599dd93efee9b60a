//go:build release

package gitops

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/flux"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

// serving is the count that the load needs.
const serving int32 = 6

// TestAdvice does what the messages and the manual say, and checks that no Ready pod is lost.
func TestAdvice(t *testing.T) {
	t.Run("latest", func(t *testing.T) {
		bed := newAdviceBed(t)
		testRollouts(bed)
		testMovesToRollout(bed)
		testLabels(bed)
		bed.run("pause/keeps the count through an unchanged deploy", keepPausedCount)
		bed.run("pause/continues after a rename", renameDuringPause)
	})
	// No policy keeps a count here, so the steps have to be safe on their own.
	t.Run(chart.OldestKubernetes, func(t *testing.T) { testMovesToRollout(newAdviceBed(t, env.OldestKubernetes())) })
}

func (u *user) deployment(replicas *int32) string {
	d := builders.Deployment(u.namespace, "web", 0)
	d.Spec.Replicas = replicas
	return u.manifest(d)
}

var (
	deploymentKind = metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"}
	rolloutKind    = metav1.TypeMeta{APIVersion: "argoproj.io/v1alpha1", Kind: "Rollout"}
)

func (u *user) makeAutoScaler(name string, target metav1.TypeMeta) *builders.AutoScaler {
	a := builders.MakeAutoScaler(u.namespace, name).Target("web")
	if target == rolloutKind {
		a = a.Workload(kinds.Rollout, "web")
	}
	return a.Bounds(1, 20).Poll(5).UpAtOnce().Metric("load", profile, "1")
}

func (u *user) autoScaler(target metav1.TypeMeta) string {
	return u.manifest(u.makeAutoScaler("web", target).Obj())
}

func (u *user) hpa(target metav1.TypeMeta) string {
	return fmt.Sprintf(`apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: %s}
spec:
  scaleTargetRef: {apiVersion: %s, kind: %s, name: web}
  maxReplicas: 20
  metrics: [{type: External, external: {metric: {name: load}, target: {type: AverageValue, averageValue: "1"}}}]`, u.namespace, target.APIVersion, target.Kind)
}

func (u *user) awaitEntries(entries string) {
	u.Helper()
	u.run("kubectl -n production wait scaleguard/guard --for=create --timeout=60s")
	u.await("scaleguard/guard", ".spec.held", entries)
	u.bed.AwaitScaleGuards(u.T, u.namespace)
}

func testLabels(bed *adviceBed) {
	const unlabeled = "{apiVersion: v1, kind: Namespace, metadata: {name: production}}"
	readme, err := os.ReadFile("../../../README.md")
	require.NoError(bed.t, err)
	// Only "production" is replaced with the user's namespace, and the README uses a different name.
	label := regexp.MustCompile(`kubectl label namespace \S+ (.*)`).FindStringSubmatch(string(readme))
	require.NotNil(bed.t, label, "the README labels no namespace")
	for name, tc := range map[string]struct{ namespace, command string }{
		"the manifest":         {block(bed.t, "guard", "# namespace.yaml"), ""},
		"the manual's command": {unlabeled, block(bed.t, "guard", "label namespace")},
		"the README's command": {unlabeled, "kubectl label namespace production " + label[1]},
	} {
		bed.run("keep-count/outlasts Flux with "+name, func(u *user) {
			var objects []*unstructured.Unstructured
			for _, text := range []string{tc.namespace, u.deployment(new(lower)), u.hpa(deploymentKind)} {
				obj := &unstructured.Unstructured{}
				require.NoError(u, yaml.Unmarshal([]byte(strings.ReplaceAll(text, "production", u.namespace)), obj))
				objects = append(objects, obj)
			}
			kustomization := flux.New(bed.Client, u.namespace, "shop")
			reconcile := func() {
				_, err := kustomization.Reconcile(u.Context(), objects)
				require.NoError(u, err)
			}
			reconcile()
			u.run(tc.command)
			u.serve(serving)
			u.awaitEntries("/web@hpa:web/")

			for range 2 {
				reconcile()
				u.assertKeeps("deployment/web", serving)
			}
		})
	}
}

func keepPausedCount(u *user) {
	u.apply(u.deployment(new(lower)), u.autoScaler(deploymentKind))
	u.serve(serving)

	assert.NotContains(u, u.run("kubectl autoscaler pause web -n production --for 2h"), "warning")
	u.apply(u.deployment(new(lower)), u.autoScaler(deploymentKind))

	u.assertKeeps("deployment/web", serving)
}

func renameDuringPause(u *user) {
	u.apply(u.deployment(nil), u.autoScaler(deploymentKind))
	u.serve(serving)
	u.run(fmt.Sprint("kubectl autoscaler pause web -n production --replicas ", serving))
	u.setLoad(1)

	renamed := u.makeAutoScaler("renamed", deploymentKind).ClaimPolicy(v1alpha1.ClaimWait).Window(0).Obj()
	require.Contains(u, u.apply(u.manifest(renamed)), "copy paused and pausedUntil")
	renamed.Spec.Paused = true
	u.apply(u.manifest(renamed))
	u.run("kubectl -n production delete autoscaler web")
	u.await("scalebinding/web", ".spec.ownerRef.name", "renamed")
	u.assertKeeps("deployment/web", serving)

	u.awaitEntries("/web@keep/")
	u.apply(u.deployment(new(lower)))
	u.assertKeeps("deployment/web", serving)
}
