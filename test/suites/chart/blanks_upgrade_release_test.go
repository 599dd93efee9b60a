//go:build integration && release

package chart

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/helm"
)

// namespacedRelease watches only its own namespace, which has the name of the release.
type namespacedRelease struct {
	*testing.T
	helm *helm.CLI
	name string
}

// deploy installs or upgrades the release, and returns its notes.
func (r namespacedRelease) deploy(dir, values string, flags ...string) string {
	r.Helper()
	output, err := r.tryDeploy(dir, values, flags...)
	require.NoError(r, err)
	return output
}

func (r namespacedRelease) tryDeploy(dir, values string, flags ...string) (string, error) {
	args := []string{"upgrade", "--install", r.name, dir, "--namespace=" + r.name, "--values=-",
		"--set=certificates.mode=generated,fullnameOverride=" + r.name + ",watchNamespaces={" + r.name + "}"}
	return r.helm.RunWithInput(r.Context(), values, append(args, flags...)...)
}

// restrictedInstaller returns Helm's flag for a user who may read neither roles nor CRDs.
func restrictedInstaller(t *testing.T, admin client.Client) string {
	t.Helper()
	named := metav1.ObjectMeta{Name: "installer"}
	require.NoError(t, admin.Create(t.Context(), &rbacv1.ClusterRole{ObjectMeta: named, Rules: []rbacv1.PolicyRule{{
		APIGroups: []string{"", "apps", "policy", "admissionregistration.k8s.io", "autoscale.example.com"}, Resources: []string{"*"}, Verbs: []string{"*"},
	}}}))
	require.NoError(t, admin.Create(t.Context(), &rbacv1.ClusterRoleBinding{
		ObjectMeta: named, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: named.Name}, Subjects: []rbacv1.Subject{{Kind: "User", Name: named.Name}},
	}))
	return "--kube-as-user=" + named.Name
}

// switchedOff gives the blank switches of some values the value false.
var switchedOff = strings.NewReplacer("create: ,", "create: false,", "create: }", "create: false}", "enabled: ,", "enabled: false,",
	"enabled: }", "enabled: false}", "keep: }", "keep: false}", "aggregate: }", "aggregate: false}")

func TestUpgradeWithBlankValues(t *testing.T) {
	for _, version := range []binaries.Tool{binaries.Helm3, binaries.Helm4} {
		t.Run(string(version), func(t *testing.T) {
			c, err := cluster.Start(t.Context(), cluster.Options{Dir: filepath.Join(t.TempDir(), "cluster"), Progress: os.Stderr})
			require.NoError(t, err)
			t.Cleanup(func() { assert.NoError(t, c.Stop()) })
			admin, err := client.New(c.Config(), client.Options{})
			require.NoError(t, err)
			newRelease := func(t *testing.T, name string) namespacedRelease {
				t.Helper()
				require.NoError(t, admin.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}))
				return namespacedRelease{T: t, helm: helm.New(t, version, c.Kubeconfig()), name: name}
			}
			hasClusterRole := func(t *testing.T, name string) bool {
				t.Helper()
				err := admin.Get(t.Context(), client.ObjectKey{Name: name}, &rbacv1.ClusterRole{})
				require.NoError(t, client.IgnoreNotFound(err))
				return !apierrors.IsNotFound(err)
			}
			asInstaller := restrictedInstaller(t, admin)

			first := newRelease(t, "first")
			const blanks = "{rbac: {create: }, crds: {keep: }, guard: {enabled: }, podDisruptionBudget: {enabled: }, resources: {limits: {memory: }}}"
			first.deploy(chartDir, switchedOff.Replace(blanks))
			require.False(t, hasClusterRole(t, "first"))
			// Nothing protects the CRDs yet, so the upgrade would delete them if it left them out.
			assert.Contains(t, first.deploy(chartDir, "crds: {enabled: , keep: }", "--dry-run=server"), "kind: CustomResourceDefinition")
			assert.NotContains(t, first.deploy(chartDir, blanks), "WARNING")
			assert.True(t, hasClusterRole(t, "first"), "the roles come back")
			assert.NotContains(t, first.deploy(chartDir, "", "--reuse-values"), "WARNING")
			assert.True(t, hasClusterRole(t, "first"), "the roles stay")

			for name, role := range map[string]string{"same-names": "same-names", "other-names": "mine"} {
				t.Run("keeps another release's CRDs, and its own account and roles with "+name, func(t *testing.T) {
					r := newRelease(t, name)
					for _, object := range []client.Object{
						&corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: name, Name: "mine"}},
						&rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: role}},
						&rbacv1.ClusterRoleBinding{
							ObjectMeta: metav1.ObjectMeta{Name: role},
							RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: role},
							Subjects:   []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: name, Name: "mine"}},
						},
					} {
						require.NoError(t, admin.Create(t.Context(), object))
					}
					const values = "{serviceAccount: {create: , name: mine}, rbac: {create: , aggregate: }, crds: {enabled: , keep: }}"
					r.deploy(chartDir, switchedOff.Replace(values))
					for _, notes := range []string{r.deploy(chartDir, values), r.deploy(chartDir, "", "--reuse-values")} {
						for _, blank := range []string{"serviceAccount.create", "rbac.create", "rbac.aggregate", "crds.enabled"} {
							assert.Contains(t, notes, "WARNING: "+blank+" is null or blank")
						}
					}
					assert.False(t, hasClusterRole(t, name+"-namespaced"))
					assert.False(t, hasClusterRole(t, name+"-edit"))
				})
			}

			t.Run("keeps a budget that has the name of the chart's", func(t *testing.T) {
				r := newRelease(t, "budget")
				budget := &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: r.name, Name: r.name}}
				require.NoError(t, admin.Create(t.Context(), budget))
				const values = "{podDisruptionBudget: {enabled: }, crds: {enabled: false}}"
				r.deploy(chartDir, switchedOff.Replace(values))
				assert.Contains(t, r.deploy(chartDir, values), "WARNING: podDisruptionBudget.enabled is null or blank")
				require.NoError(t, admin.Get(t.Context(), client.ObjectKeyFromObject(budget), budget))
				assert.Zero(t, budget.Spec)
			})

			t.Run("tells an installer who may not read roles which value to set", func(t *testing.T) {
				r := newRelease(t, "restricted")
				const values = "{rbac: {create: , aggregate: }, crds: {enabled: }}"
				r.deploy(chartDir, switchedOff.Replace(values))
				_, err := r.tryDeploy(chartDir, values, asInstaller)
				assert.ErrorContains(t, err, "rbac.create is blank; set it to true or false")
				assert.Contains(t, r.deploy(chartDir, values, asInstaller, "--set=rbac.create=false"), "WARNING: crds.enabled is null or blank")
			})

			_, err = first.helm.Run(t.Context(), "uninstall", first.name, "--namespace="+first.name, "--wait")
			require.NoError(t, err)
			crd := objectOf(t, "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition}")
			require.NoError(t, admin.Get(t.Context(), client.ObjectKey{Name: "autoscalers.autoscale.example.com"}, crd))
			assert.Nil(t, crd.GetDeletionTimestamp(), "a blank crds.keep keeps the CRDs")
		})
	}
}
