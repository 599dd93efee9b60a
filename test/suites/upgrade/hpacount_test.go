//go:build integration && release

package upgrade

import (
	"github.com/stretchr/testify/require"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/install"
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
