//go:build integration

package operator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestPlainAuditOfHealthyNamespace(t *testing.T) {
	t.Parallel()
	// The HPA controller would fail for lack of a metrics API. TestAuditAfterDeploy has both.
	c := newCluster(t, env.New(t, env.Own(), env.Operator(), env.Guard()))
	admin := c.userWith("admin", "* *.*")
	const tenant = "tenant"
	named := metav1.ObjectMeta{Namespace: c.namespace, Name: tenant}
	c.create(
		&rbacv1.Role{ObjectMeta: named, Rules: []rbacv1.PolicyRule{{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}}}},
		&rbacv1.RoleBinding{ObjectMeta: named, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: tenant}, Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: tenant}}},
	)
	eventually(c, 0, func() int { return c.plugin(tenant, "audit").code }, "the role takes effect")
	passes := func(when, row string) {
		t.Helper()
		for _, user := range []string{tenant, admin} {
			result := c.plugin(user, "audit")
			assert.Zero(t, result.code, "%s, as %s", when, user)
			assert.Regexp(t, row, result.out, "%s, as %s", when, user)
		}
	}
	kubectl := func(args ...string) {
		t.Helper()
		out, err := c.Kubectl(t, append(args, "--namespace="+c.namespace)...).CombinedOutput()
		require.NoError(t, err, string(out))
	}
	plugin := func(args ...string) {
		t.Helper()
		require.Zero(t, c.plugin(admin, args...).code)
	}
	awaitManaging := func() {
		t.Helper()
		c.awaitReason("web", v1alpha1.ConditionAbleToScale, "True ScaleReady", "the AutoScaler is in charge")
		eventually(c, "web", func() string { return c.holderOf("web") }, "the guard is closed")
	}
	c.load(400)

	c.create(builders.Deployment(c.namespace, "web", 4), builders.HPA(c.namespace, "web", "web"))
	passes("after the first deploy", "managed")

	c.create(c.autoscaler("web").ClaimPolicy(v1alpha1.ClaimWait).Obj())
	passes("while the AutoScaler waits for the HPA", "is waiting")
	kubectl("scale", "deployment/web", "--replicas=5") // as the HPA may, until it is gone
	kubectl("delete", "hpa/web")
	passes("during the handover", "web")
	awaitManaging()
	passes("after the handover", "held")

	kubectl("patch", "deployment/web", "--patch", `{"spec": {"replicas": 1, "template": {"metadata": {"annotations": {"version": "2"}}}}}`)
	passes("during a deploy whose manifest has a count", "held")

	plugin("pause", "web", "--replicas=6")
	passes("during a pause", "is paused")
	plugin("resume", "web")
	awaitManaging()
	passes("after a pause", "held")

	plugin("pause", "web", "--replicas=0")
	plugin("resume", "web")
	c.awaitReason("web", v1alpha1.ConditionTargetAvailable, "False TargetAtZero", "the workload is stopped")
	passes("during a stop", "stopped")
	eventually(c, "", func() string { return c.holderOf("web") }, "the guard is open")
	kubectl("scale", "deployment/web", "--replicas=2")
	awaitManaging()
	passes("after a start", "held")
}
