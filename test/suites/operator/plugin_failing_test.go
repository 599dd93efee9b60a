//go:build integration

package operator

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
)

// setStatus stands in for the Deployment controller, which does not run here.
func (c *cluster) setStatus(d *appsv1.Deployment, status appsv1.DeploymentStatus) {
	c.Helper()
	patch := client.MergeFrom(d.DeepCopy())
	d.Status = status
	require.NoError(c, c.user.Status().Patch(c.Context(), d, patch))
}

// denyScale denies writes to the scale subresource of the Deployments with this name, and returns the policy's binding.
func (c *cluster) denyScale(name string) client.Object {
	c.Helper()
	named := metav1.ObjectMeta{Name: "deny-scale"}
	policy := &admissionv1.ValidatingAdmissionPolicy{ObjectMeta: named, Spec: admissionv1.ValidatingAdmissionPolicySpec{
		MatchConstraints: &admissionv1.MatchResources{ResourceRules: []admissionv1.NamedRuleWithOperations{{
			ResourceNames: []string{name},
			RuleWithOperations: admissionv1.RuleWithOperations{
				Operations: []admissionv1.OperationType{admissionv1.Update},
				Rule:       admissionv1.Rule{APIGroups: []string{"apps"}, APIVersions: []string{"v1"}, Resources: []string{"deployments/scale"}},
			},
		}}},
		Validations: []admissionv1.Validation{{Expression: "false", Message: "scaling is not allowed", Reason: new(metav1.StatusReasonForbidden)}},
	}}
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{ObjectMeta: named, Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{
		PolicyName: policy.Name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
	}}
	c.create(policy, binding)
	eventually(c, true, func() bool {
		d := builders.Deployment(c.namespace, name, 1)
		return c.user.SubResource("scale").Patch(c.Context(), d, client.RawPatch(types.MergePatchType, []byte("{}")), client.DryRunAll) != nil
	}, "the policy is enforced")
	return binding
}

// The cases share a cluster, so that the others run during the five minutes that the plugin allows a holder.
func TestPluginNoticesThatNothingScales(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own())
	e.Metrics = fixture.NewMetricServer(t)
	e.Metrics.Value(400)
	shop := startRelease(t, e, "shop")
	bank := startRelease(t, e, "bank")
	forgotten := newCluster(t, e)
	healthy := appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2, ReadyReplicas: 2}
	shop.setStatus(shop.deployment, healthy)
	bank.setStatus(bank.deployment, healthy)

	shop.create(builders.MakeMetricProfile("total").Obj())
	deploy := func(c *cluster, name string) *appsv1.Deployment {
		d := builders.Deployment(c.namespace, name, 4)
		d.Labels = map[string]string{"service": name}
		c.create(d, builders.MakeAutoScaler(c.namespace, name).Target(name).Poll(5).Metric("load", "total", "100").Obj())
		return d
	}
	deploy(forgotten, "web")
	deploy(bank.cluster, "web")
	deploy(shop.cluster, "denied")
	overQuota := deploy(shop.cluster, "quota")
	bank.awaitReason("web", v1alpha1.ConditionReady, "True Managing", "the operator runs")
	shop.awaitReason("denied", v1alpha1.ConditionReady, "True Managing", "the operator runs")

	const auditor = "auditor"
	shop.bindAuditRole(auditor)
	tenant := shop.userWith("tenant", "get,list *.autoscale.example.com", "get,list *.apps", "list *.autoscaling")
	admin := shop.userWith("admin", "get,list *.*")
	audit := func(c *cluster, user string, args ...string) output {
		return c.plugin(user, append([]string{"audit", "--fail-on=failing"}, args...)...)
	}

	// The pods are rejected first, so that this has lasted five minutes when the denial has.
	shop.setStatus(overQuota, appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2, ReadyReplicas: 2, Conditions: []appsv1.DeploymentCondition{{
		Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Reason: "FailedCreate", Message: "pods is forbidden: failed quota: must specify cpu",
	}}})
	shop.awaitReason("quota", v1alpha1.ConditionReady, "False ReplicaFailure", "a quota rejects the pods")
	denial := shop.denyScale("denied")
	e.Metrics.Value(800)
	shop.awaitReason("denied", v1alpha1.ConditionReady, "False Forbidden", "the load has doubled")

	t.Run("only shows a denial at first", func(t *testing.T) {
		result := audit(shop.cluster, auditor)
		assert.Zero(t, result.code)
		assert.Contains(t, result.out, "AutoScaler denied is not ready: Ready=False Forbidden")
		assert.NotContains(t, result.err, "operator runs")
	})
	t.Run("fails a namespace that no installation watches", func(t *testing.T) {
		const outage = "no operator runs: the namespace is in no installation's watchNamespaces"
		result := audit(forgotten, auditor)
		assert.Equal(t, 1, result.code)
		assert.Contains(t, result.out, "AutoScaler/web is failing: "+outage)
		assert.Regexp(t, "^Warning: "+outage, forgotten.plugin(admin, "explain", "web").out)
		assert.Zero(t, audit(forgotten, tenant).code)
	})
	t.Run("fails a namespace that an upgrade drops only after the rollout", func(t *testing.T) {
		setArgs := func(args []string) {
			bank.deployment.Spec.Template.Spec.Containers[0].Args = args
			require.NoError(t, bank.user.Update(t.Context(), bank.deployment))
		}
		args := bank.deployment.Spec.Template.Spec.Containers[0].Args
		setArgs([]string{"--watch-namespaces=other"})
		bank.setStatus(bank.deployment, appsv1.DeploymentStatus{Replicas: 3, UpdatedReplicas: 1, ReadyReplicas: 2, UnavailableReplicas: 1})
		result := audit(bank.cluster, auditor)
		assert.Zero(t, result.code)
		assert.Contains(t, result.err, "not checked: whether an operator runs for namespace bank")

		bank.setStatus(bank.deployment, healthy)
		assert.Equal(t, 1, audit(bank.cluster, auditor).code)
		setArgs(args)
		assert.Zero(t, audit(bank.cluster, auditor).code)
	})

	// This comes before the wait, so that the Lease would have time to expire.
	require.NoError(t, bank.user.DeleteAllOf(t.Context(), &rbacv1.ClusterRoleBinding{}, client.MatchingLabels{"app.kubernetes.io/instance": bank.name}))
	bank.setStatus(bank.deployment, appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2, UnavailableReplicas: 2})

	t.Run("fails a denial after five minutes, but not a quota", func(t *testing.T) {
		require.Eventually(t, func() bool { return audit(shop.cluster, auditor).code == 1 }, 7*time.Minute, 15*time.Second)
		assert.Regexp(t, "AutoScaler/denied is failing: Ready=False Forbidden .*scaling is not allowed", audit(shop.cluster, auditor).out)

		result := audit(shop.cluster, auditor, "--selector=service=quota")
		assert.Zero(t, result.code)
		assert.Contains(t, result.out, "AutoScaler quota is not ready: Ready=False ReplicaFailure")
	})
	t.Run("does not check an operator that has lost its permissions", func(t *testing.T) {
		const cause = "the operator in namespace bank-system has renewed its Lease, but none of its pods is Ready"
		result := audit(bank.cluster, auditor)
		assert.Zero(t, result.code)
		assert.Contains(t, result.err, "not checked: whether an operator runs for namespace bank, because "+cause)
		assert.Regexp(t, "Operator +not checked: "+cause, bank.plugin(admin, "explain", "web").out)
	})
	t.Run("passes once the denial has ended", func(t *testing.T) {
		require.NoError(t, shop.user.Delete(t.Context(), denial))
		assert.Eventually(t, func() bool { return audit(shop.cluster, auditor).code == 0 }, 2*time.Minute, 5*time.Second)
	})
}
