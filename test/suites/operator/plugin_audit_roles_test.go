//go:build integration

package operator

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/crds"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/script"
)

// bindAuditRole gives a user the manual's role in all namespaces, and returns the role's name.
func (c *cluster) bindAuditRole(user string) string {
	c.Helper()
	blocks, err := script.Read("../../../docs/tasks/audit.md")
	require.NoError(c, err)
	i := slices.IndexFunc(blocks, func(b script.Block) bool { return b.File() == "audit-role.yaml" })
	require.NotEqual(c, -1, i)
	var role rbacv1.ClusterRole
	require.NoError(c, yaml.UnmarshalStrict([]byte(blocks[i].Text), &role))
	c.create(&role, &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: role.Name},
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name}, Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: user}},
	})
	return role.Name
}

func TestAuditPermissions(t *testing.T) {
	t.Parallel()
	c := newCluster(t, env.New(t, env.Own()))
	c.create(builders.Deployment(c.namespace, "web", 2), builders.HPA(c.namespace, "web", "web"), builders.Deployment(c.namespace, "alone", 2))
	grant := func(role string) {
		c.create(&rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: role},
			RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: role}, Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "team"}},
		})
	}
	// No controller aggregates roles here, so the team gets the parts of view.
	var parts rbacv1.ClusterRoleList
	require.NoError(t, c.Client.List(t.Context(), &parts, client.HasLabels{"rbac.authorization.k8s.io/aggregate-to-view"}))
	for _, role := range parts.Items {
		grant(role.Name)
	}
	eventually(c, 0, func() int { return c.plugin("team", "audit").code }, "view is enough without other projects' kinds")

	keda, err := crds.ScaledObject(t.Context())
	require.NoError(t, err)
	datadog, err := crds.WatermarkPodAutoscaler()
	require.NoError(t, err)
	require.NoError(t, install.ApplyCRDs(t.Context(), c.Config, []*apiextensionsv1.CustomResourceDefinition{keda, datadog}))

	t.Run("view needs the flag once they are installed", func(t *testing.T) {
		eventually(c, 2, func() int { return c.plugin("team", "audit").code }, "the kinds are served")
		assert.Contains(t, c.plugin("team", "audit").err, "pass --skip-forbidden")
		result := c.plugin("team", "audit", "--skip-forbidden", "--fail-on=contested,failing")
		assert.Zero(t, result.code)
		assert.Contains(t, result.err, "not checked: the owners of the kind ScaledObject")
		assert.Equal(t, 1, c.plugin("team", "audit", "--skip-forbidden", "--fail-on=missing-request").code)
		assert.Equal(t, 2, c.plugin("team", "audit", "--skip-forbidden", "--fail-on=unowned").code)
	})

	t.Run("the manual's role completes the audit", func(t *testing.T) {
		grant(c.bindAuditRole("auditor"))

		eventually(c, 1, func() int { return c.plugin("team", "audit", "--fail-on=unowned").code }, "in one namespace")
		eventually(c, 0, func() int {
			return c.plugin("auditor", "audit", "-A", "--fail-on=contested,failing,missing-target").code
		}, "in all")
		assert.NotContains(t, c.plugin("auditor", "audit", "-A").err, "not allowed")
	})
}
