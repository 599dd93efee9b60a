//go:build integration && release

package upgrade

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/release"
)

const (
	withHPACounts = "--set=guard.keepHPACounts=true"
	// keptByHPA is a Deployment whose count an HPA sets and the guard keeps.
	keptByHPA = "kept-by-hpa"
	// pausedByKEDA is a Deployment whose ScaledObject is paused, and therefore has no HPA.
	pausedByKEDA = "paused-by-keda"
)

func (p *platform) storeHPACount() {
	deployment := builders.Deployment(tenant, keptByHPA, 8)
	deployment.Labels = map[string]string{"autoscale.example.com/keep-count": "true"}
	p.create(deployment, builders.HPA(tenant, keptByHPA, keptByHPA))
	p.deployWithoutEffect(keptByHPA, 2, 8)
}

// requireHPACount checks that the HPA can scale, and that a deploy does not undo that.
func (p *platform) requireHPACount() {
	p.Helper()
	deployment := builders.Deployment(tenant, keptByHPA, 0)
	require.NoError(p, p.client.Get(p.Context(), client.ObjectKeyFromObject(deployment), deployment))
	higher := *deployment.Spec.Replicas + 1
	p.scaleAsHPA(higher)
	p.deployWithoutEffect(keptByHPA, 2, higher)
}

func (p *platform) storePausedScaledObject() {
	deployment := builders.Deployment(tenant, pausedByKEDA, 8)
	deployment.Labels = map[string]string{"autoscale.example.com/keep-count": "true"}
	p.create(deployment)
	output, err := p.kubectl("create", "--namespace="+tenant, "--filename=testdata/paused-scaledobject.yaml")
	require.NoError(p, err, output)
	p.deployWithoutEffect(pausedByKEDA, 2, 8)
}

// requirePausedScaledObject checks that the workload can be scaled by hand, and that a deploy does not undo that.
func (p *platform) requirePausedScaledObject(replicas int32) {
	p.Helper()
	p.scaleByHand(pausedByKEDA, replicas)
	p.deployWithoutEffect(pausedByKEDA, 2, replicas)
}

func (p *platform) installCRDs(all ...*apiextensionsv1.CustomResourceDefinition) {
	p.Helper()
	require.NoError(p, install.ApplyCRDs(p.Context(), p.cluster.Config(), all))
}

// rollBackWithKeptHPACount checks that a release without guard.keepHPACounts does not take an HPA's entry for a claim.
func rollBackWithKeptHPACount(t *testing.T) {
	const held = "held"
	from := release.V030
	p := newPlatform(t, map[string]string{string(from): from.Build(t, "manager")})
	p.helm("install", laterValues, from.Chart(t), "--create-namespace", "--set=image.tag="+string(from), p.endpoints("main"))
	p.create(p.workload(held, 4).Obj())
	p.helm("upgrade", currentChart, "--reuse-values", withHPACounts, "--set=image.tag="+currentTag)
	p.storeHPACount()
	p.scaleAsHPA(6, 9)

	// The old policies meet the entry for as long as no old operator has removed it.
	thaw := p.freezeGuards()
	p.helm("rollback")
	p.awaitGuarded(held)
	p.scaleAsHPA(5, 10)
	require.True(p, p.hasHPAEntry(p))

	thaw()
	p.eventually("the removal of the entry", func(_ context.Context, c *assert.CollectT) { assert.False(c, p.hasHPAEntry(c)) })
	p.scaleAsHPA(4, 7)
	p.awaitGuarded(held)
}

// scaleAsHPA writes counts with the HPA controller's identity and request. It does not retry.
func (p *platform) scaleAsHPA(counts ...int32) {
	p.Helper()
	config := p.cluster.Config()
	config.Impersonate.UserName = "system:serviceaccount:kube-system:horizontal-pod-autoscaler"
	deployments := kubernetes.NewForConfigOrDie(config).AppsV1().Deployments(tenant)
	for _, count := range counts {
		scale := &autoscalingv1.Scale{ObjectMeta: metav1.ObjectMeta{Name: keptByHPA}, Spec: autoscalingv1.ScaleSpec{Replicas: count}}
		scale, err := deployments.UpdateScale(p.Context(), keptByHPA, scale, metav1.UpdateOptions{})
		require.NoError(p, err)
		require.Equal(p, count, scale.Spec.Replicas)
	}
}

func (p *platform) hasHPAEntry(t require.TestingT) bool {
	var guards v1alpha1.ScaleGuardList
	require.NoError(t, p.client.List(p.Context(), &guards, client.InNamespace(tenant)))
	return slices.ContainsFunc(guards.Items, func(g v1alpha1.ScaleGuard) bool { return strings.Contains(g.Spec.Held, "@hpa:") })
}

// freezeGuards makes the API server reject every change of a ScaleGuard.
func (p *platform) freezeGuards() (thaw func()) {
	p.Helper()
	const manifest = "--filename=testdata/freeze-guards.yaml"
	output, err := p.kubectl("create", manifest)
	require.NoError(p, err, output)
	p.eventually("the freeze", func(_ context.Context, c *assert.CollectT) {
		output, _ := p.kubectl("delete", "scaleguards", "--all", "--namespace="+tenant, "--dry-run=server")
		assert.Contains(c, output, "frozen")
	})
	return func() {
		output, err := p.kubectl("delete", manifest)
		require.NoError(p, err, output)
	}
}
