//go:build integration

package operator

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/crds"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/metricsapi"
)

// neighbor sends another tool's requests for the Deployment "web". Unlike the cluster's user, it is subject to the guard.
type neighbor struct {
	*cluster
	tool *env.User
}

// newNeighbor returns when the guard protects the Deployment, which an AutoScaler has scaled to 4 replicas.
func newNeighbor(t *testing.T, build func(*builders.AutoScaler) *builders.AutoScaler) *neighbor {
	t.Helper()
	t.Parallel()
	c := newCluster(t, sharedEnv)
	n := &neighbor{cluster: c, tool: c.As(t, c.UserConfig(c.userWith("tool", "* *.*")))}
	c.load(400)
	c.create(builders.Deployment(c.namespace, "web", 3), build(c.autoscaler("web").Window(0)).Obj())
	c.awaitReplicas("web", 4, "the AutoScaler scales")
	n.awaitGuard()
	return n
}

func asItIs(a *builders.AutoScaler) *builders.AutoScaler { return a }

func toZero(a *builders.AutoScaler) *builders.AutoScaler {
	return a.Bounds(0, 20).Activation("0").ScaleToZero(v1alpha1.ScaleToZero{CooldownSeconds: new(int32(0))})
}

func (n *neighbor) awaitGuard() {
	n.Helper()
	eventually(n.cluster, true, func() bool {
		return strings.Contains(fmt.Sprint(n.scale(17, client.DryRunAll)), "AutoScaler")
	}, "the guard is in force")
}

func (n *neighbor) deployment() *appsv1.Deployment {
	n.Helper()
	d := &appsv1.Deployment{}
	require.NoError(n, n.get(d, "web"))
	return d
}

// scale is the request of KubeElasti.
func (n *neighbor) scale(replicas int32, options ...client.SubResourceUpdateOption) error {
	d := n.deployment()
	scale := &autoscalingv1.Scale{ObjectMeta: metav1.ObjectMeta{Namespace: d.Namespace, Name: d.Name}, Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
	return n.tool.SubResource("scale").Update(n.Context(), d, append(options, client.WithSubResourceBody(scale))...)
}

// patch is the request of kube-downscaler, and that with which kube-green wakes a workload. It returns the stored count.
func (n *neighbor) patch(replicas int32, options ...client.PatchOption) int32 {
	n.Helper()
	d := n.deployment()
	require.NoError(n, n.tool.Patch(n.Context(), d, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas)), options...))
	return *d.Spec.Replicas
}

// forceApply applies the whole object, as kube-green does to put it to sleep and Argo CD to sync it.
func (n *neighbor) forceApply(manager string, replicas int32) {
	n.Helper()
	d := builders.Deployment(n.namespace, "web", replicas)
	d.SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("Deployment"))
	manifest, err := yaml.Marshal(d)
	require.NoError(n, err)
	require.NoError(n, n.tool.Patch(n.Context(), d, client.RawPatch(types.ApplyPatchType, manifest), client.FieldOwner(manager), client.ForceOwnership))
}

// assertStopsAndResumes checks that the AutoScaler respects a 0 despite its load, and takes over again afterwards.
func (n *neighbor) assertStopsAndResumes(stop, resume func()) {
	n.Helper()
	stop()
	n.awaitReason("web", v1alpha1.ConditionTargetAvailable, "False "+v1alpha1.ReasonTargetAtZero, "the workload is stopped")
	n.load(600)
	assert.Zero(n, n.replicas("web"))
	resume()
	n.awaitReplicas("web", 6, "the AutoScaler scales again")
}

func TestDownscalers(t *testing.T) {
	t.Parallel()
	t.Run("kube-green stops and resumes a workload", func(t *testing.T) {
		n := newNeighbor(t, asItIs)
		n.assertStopsAndResumes(func() { n.forceApply("kube-green", 0) }, func() { n.patch(4) })
	})
	t.Run("kube-downscaler stops and resumes a workload", func(t *testing.T) {
		n := newNeighbor(t, asItIs)
		n.assertStopsAndResumes(func() { n.patch(0) }, func() { n.patch(4) })
	})
	t.Run("a downtime count above 0 has no effect", func(t *testing.T) {
		n := newNeighbor(t, asItIs)
		eventually(n.cluster, 4, func() int32 { return n.patch(1, client.DryRunAll) }, "the guard keeps the count")
	})
	t.Run("a 0 has no effect with minReplicas: 0", func(t *testing.T) {
		n := newNeighbor(t, toZero)
		eventually(n.cluster, 4, func() int32 { return n.patch(0, client.DryRunAll) }, "the guard keeps the count")
	})
}

func TestKubeElasti(t *testing.T) {
	n := newNeighbor(t, asItIs)
	require.ErrorContains(t, n.scale(5), "AutoScaler", "its minimum is not above the AutoScaler's count")
	n.assertStopsAndResumes(func() { require.NoError(t, n.scale(0)) }, func() { require.NoError(t, n.scale(1)) })
}

// Argo CD's managedFieldsManagers ignores a field only while the named manager owns it.
func TestOwnerOfTheCountField(t *testing.T) {
	t.Parallel()
	isOurs := func(n *neighbor) bool {
		return slices.ContainsFunc(n.deployment().ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
			return e.Manager == "autoscale-operator" && strings.Contains(e.FieldsV1.GetRawString(), `"f:replicas"`)
		})
	}
	t.Run("is no longer the operator after a forced apply", func(t *testing.T) {
		n := newNeighbor(t, asItIs)
		require.True(t, isOurs(n))
		eventually(n.cluster, 4, func() int32 { return n.patch(1, client.DryRunAll) }, "the guard keeps the count")
		n.forceApply("argocd-controller", 2)
		assert.EqualValues(t, 4, n.replicas("web"))
		assert.False(t, isOurs(n))
	})
	t.Run("is not the operator after someone else wakes the workload", func(t *testing.T) {
		n := newNeighbor(t, asItIs)
		n.patch(0)
		n.patch(4)
		assert.False(t, isOurs(n))
	})
	t.Run("is not the operator at 0", func(t *testing.T) {
		// Scaling to zero is enabled after the work has ended. Otherwise the cooldown would wait for a pod, and none starts here.
		n := newNeighbor(t, asItIs)
		n.load(0)
		a := &v1alpha1.AutoScaler{}
		require.NoError(t, n.get(a, "web"))
		n.awaitReplicas("web", a.Spec.MinReplicas, "the work is gone")
		require.True(t, isOurs(n))
		before := a.DeepCopy()
		a.Spec.MinReplicas, a.Spec.Metrics[0].ActivationThreshold = 0, "0"
		a.Spec.ScaleToZero = &v1alpha1.ScaleToZero{CooldownSeconds: new(int32(0))}
		require.NoError(t, n.tool.Patch(t.Context(), a, client.MergeFrom(before)))
		n.awaitReplicas("web", 0, "the workload is idle")
		assert.False(t, isOurs(n))
	})
}

// Both tools hold back pods that the AutoScaler has asked for, and a node autoscaler also evicts pods.
func TestNodeAutoscalerAndKueue(t *testing.T) {
	t.Parallel()
	c := newCluster(t, env.New(t, env.Own(), env.Webhooks(), env.Guard()))
	server, err := metricsapi.Start(t.Context(), c.Config, busyPods{"web-a", "web-b", "web-c", "web-d"})
	require.NoError(t, err)
	t.Cleanup(server.Close)
	template := builders.Deployment(c.namespace, "web", 1).Spec.Template
	template.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}
	pod := func(name string) *corev1.Pod {
		return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: name, Labels: template.Labels}, Spec: *template.Spec.DeepCopy()}
	}
	gated := pod("web-gated")
	gated.Spec.SchedulingGates = []corev1.PodSchedulingGate{{Name: "kueue.x-k8s.io/admission"}}
	c.create(gated, pod("web-without-a-node"), builders.Deployment(c.namespace, "web", 6))
	for _, name := range []string{"web-a", "web-b", "web-c", "web-d"} {
		c.readyPod(name)
	}
	status := client.RawPatch(types.MergePatchType, []byte(`{"status":{"replicas":6,"updatedReplicas":6,"readyReplicas":4}}`))
	require.NoError(t, c.Client.Status().Patch(t.Context(), builders.Deployment(c.namespace, "web", 6), status))
	c.StartOperator(t, env.OperatorOptions{Config: "{}"})
	c.create(builders.MakeAutoScaler(c.namespace, "web").Poll(5).Window(0).Utilization(v1alpha1.ResourceCPU, 60).Obj())

	require.Eventually(t, func() bool {
		return c.reason("web", v1alpha1.ConditionScalingEffective) == "False "+v1alpha1.ReasonPodsPending
	}, 3*time.Minute, time.Second, "the waiting pods are reported")
	assert.EqualValues(t, 6, c.replicas("web"), "4 pods at 90 % need 6, however long the other two wait")

	tool := c.As(t, c.UserConfig(c.userWith("tool", "* *.*")))
	assert.NoError(t, tool.Patch(t.Context(), gated, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"schedulingGates":null}}`))))
	assert.NoError(t, tool.SubResource("eviction").Create(t.Context(), pod("web-a"), &policyv1.Eviction{}))
	assert.Empty(t, tool.Warnings())
}

func TestVerticalPodAutoscalerWarning(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own(), env.Webhooks())
	operator := e.StartOperator(t, env.OperatorOptions{Config: "{}"})
	// warning returns what a user is told about VerticalPodAutoscalers on applying a target for CPU.
	warning := func(c *cluster, user *env.User) string {
		a := builders.MakeAutoScaler(c.namespace, "web").DryRun().Utilization(v1alpha1.ResourceCPU, 60).Obj()
		assert.NoError(c, user.Create(c.Context(), a, client.DryRunAll))
		return strings.Join(slices.DeleteFunc(user.Warnings(), func(w string) bool { return !strings.Contains(w, "VerticalPodAutoscaler") }), "\n")
	}
	const warned = `spec.metrics[0]: VerticalPodAutoscaler "sizes" changes the cpu request that this target is a percentage of; ` +
		"remove cpu from its controlledResources, or use a target of type AverageValue [vpa-conflict]"
	withVertical := func(t *testing.T, fields string) *cluster {
		t.Helper()
		c := newCluster(t, e)
		u := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, `{apiVersion: autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler,
  metadata: {namespace: %s, name: sizes}, spec: {%s}}`, c.namespace, fields), u))
		c.create(builders.Deployment(c.namespace, "web", 2))
		eventually(c, nil, func() error { return c.user.Create(t.Context(), u) }, "the CRD is served")
		return c
	}
	const target = "targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}"
	policies := func(text string) string { return target + ", resourcePolicy: {containerPolicies: [" + text + "]}" }

	c := newCluster(t, e)
	assert.Empty(t, warning(c, c.user), "without the CRD")
	crd, err := crds.VerticalPodAutoscaler(t.Context())
	require.NoError(t, err)
	c.create(crd)

	for name, tc := range map[string]struct{ fields, want string }{
		"names one with default settings":            {target, warned},
		"names one that leaves out only a sidecar":   {policies("{containerName: proxy, mode: 'Off'}"), warned},
		"ignores one that only recommends":           {target + ", updatePolicy: {updateMode: 'Off'}", ""},
		"ignores one of another workload":            {strings.Replace(target, "Deployment", "StatefulSet", 1), ""},
		"ends when its advice is followed":           {policies("{containerName: '*', controlledResources: [memory]}"), ""},
		"ends when it is followed for the container": {policies("{containerName: main, controlledResources: [memory]}"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := withVertical(t, tc.fields)
			eventually(c, tc.want, func() string { return warning(c, c.user) }, "the warning")
		})
	}
	c = withVertical(t, target)
	eventually(c, warned, func() string { return warning(c, c.user) }, "an administrator is warned")

	tenant := c.As(t, c.UserConfig(c.userWith("tenant", "create autoscalers.autoscale.example.com")))
	eventually(c, nil, func() error {
		return tenant.Create(t.Context(), builders.MakeAutoScaler(c.namespace, "other").Target("other").DryRun().Utilization(v1alpha1.ResourceMemory, 60).Obj())
	}, "the tenant's role is in force")
	assert.Empty(t, warning(c, tenant), "a tenant who cannot list them is not told")

	role := &rbacv1.ClusterRole{}
	require.NoError(t, c.user.Get(t.Context(), client.ObjectKey{Name: install.ServiceAccount}, role))
	role.Rules = slices.DeleteFunc(role.Rules, func(r rbacv1.PolicyRule) bool { return slices.Contains(r.Resources, "verticalpodautoscalers") })
	require.NoError(t, c.user.Update(t.Context(), role))
	eventually(c, "", func() string { return warning(c, c.user) }, "without the operator's permission")
	assert.NotContains(t, operator.Log(), "VerticalPodAutoscalers cannot be read")
}
