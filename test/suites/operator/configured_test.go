//go:build integration

package operator

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// documentedRules returns the examples in docs/tasks/platform-rules.md.
func documentedRules(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("../../../docs/tasks/platform-rules.md")
	require.NoError(t, err)
	section := "rules:\n"
	for _, block := range regexp.MustCompile("(?s)```yaml\nrules:\n(.*?)```").FindAllStringSubmatch(string(text), -1) {
		section += block[1]
	}
	require.Equal(t, 3, strings.Count(section, "- name:"))
	return section
}

// The packages webhook and webhook/rules test the details.
func TestAdmissionFollowsTheConfiguration(t *testing.T) {
	c, _ := startOperator(t, `
defaults:
  pollIntervalSeconds: 60
  behavior: {scaleDownMaxStep: 3}
claims: {requirePermission: true}
`+documentedRules(t))

	t.Run("defaults are stored", func(t *testing.T) {
		a := c.autoscaler("bare").Poll(0).Obj()
		a.Spec.Behavior = nil
		require.NoError(t, c.user.Create(t.Context(), a))
		assert.Equal(t, int32(60), a.Spec.PollIntervalSeconds)
		assert.Equal(t, &v1alpha1.Behavior{ScaleDownMaxStep: new(intstr.FromInt32(3)), ScaleDownStabilizationSeconds: new(int32(300))}, a.Spec.Behavior)
	})

	// protected satisfies the scale-down-protection rule.
	protected := func(name string) *builders.AutoScaler { return c.autoscaler(name).Steps(5, 2).Window(300) }
	t.Run("a takeover needs the verb claim", func(t *testing.T) {
		grant := func(name string, rule rbacv1.PolicyRule) {
			meta := metav1.ObjectMeta{Namespace: c.namespace, Name: name}
			rule.APIGroups = []string{v1alpha1.GroupVersion.Group}
			c.create(&rbacv1.Role{ObjectMeta: meta, Rules: []rbacv1.PolicyRule{rule}}, &rbacv1.RoleBinding{
				ObjectMeta: meta, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: name},
				Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.GroupKind, Name: "devs"}},
			})
		}
		alice := c.As(t, c.UserConfig("alice", "devs"))
		create := func(name string) string {
			if err := alice.Create(t.Context(), protected(name).Target("web").Obj()); err != nil {
				return err.Error()
			}
			return ""
		}
		grant("edit", rbacv1.PolicyRule{Resources: []string{"autoscalers"}, Verbs: []string{"*"}})
		eventually(c, "", func() string { return create("before") }, "a first claim only needs permission to create AutoScalers")
		c.awaitReason("before", v1alpha1.ConditionTargetAvailable, "False TargetNotFound", "an AutoScaler that the operator has not seen blocks its target for 45 s")
		assert.Contains(t, create("after"), `AutoScaler "before" already scales`)
		require.NoError(t, alice.Delete(t.Context(), protected("before").Obj()))
		eventually(c, true, func() bool { return strings.Contains(create("after"), `the verb "claim" on scalebindings`) }, "once the holder is gone")
		grant("take-over", rbacv1.PolicyRule{Resources: []string{"scalebindings"}, ResourceNames: []string{"web"}, Verbs: []string{"claim"}})
		eventually(c, "", func() string { return create("after") }, "with the permission")
	})

	t.Run("the documented platform rules", func(t *testing.T) {
		var ns corev1.Namespace
		require.NoError(t, c.user.Get(t.Context(), client.ObjectKey{Name: c.namespace}, &ns))
		ns.Annotations = map[string]string{"example.com/replica-budget": "100"}
		require.NoError(t, c.user.Update(t.Context(), &ns))
		var rules []string
		eventually(c, "spec.maxReplicas large-needs-approval, spec.maxReplicas replica-budget, spec.behavior scale-down-protection", func() string {
			err := c.user.Create(t.Context(), c.autoscaler("large").Bounds(1, 200).Obj(), client.DryRunAll)
			var status apierrors.APIStatus
			require.ErrorAs(t, err, &status)
			rules = nil
			for _, cause := range status.Status().Details.Causes {
				rules = append(rules, cause.Field+" "+regexp.MustCompile(`platform rule "([^"]*)"`).FindStringSubmatch(cause.Message)[1])
			}
			return strings.Join(rules, ", ")
		}, "all denials, in the order of the configuration")
		others := int32(20 + 20) // maxReplicas of the AutoScalers above
		assert.ErrorContains(t, c.user.Create(t.Context(), protected("api").Bounds(1, 101-others).Obj()), "exceed its budget")
		assert.NoError(t, c.user.Create(t.Context(), protected("api").Bounds(1, 100-others).Obj()))
	})
	c.assertNoForbiddenRequests()
}
