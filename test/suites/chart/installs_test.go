package chart

import (
	"crypto/tls"
	"crypto/x509"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/test/env/chart"
)

// Two installs share no objects, and each matches only its own namespaces.
func TestTwoInstallsDoNotMeet(t *testing.T) {
	owners := map[string]string{}
	for release, namespace := range map[string]string{"one": "shop", "two": "bank"} {
		objects, err := chart.Render(chart.Release{Name: release, Namespace: release},
			chart.Set("watchNamespaces={"+namespace+"},crds.enabled=false,guard.exemptNamespaces={kube-system}"))
		require.NoError(t, err)
		for _, o := range objects {
			id := o.GetKind() + " " + o.GetNamespace() + "/" + o.GetName()
			assert.Empty(t, owners[id], id)
			owners[id] = release
		}
		watched := metav1.LabelSelectorRequirement{Key: "kubernetes.io/metadata.name", Operator: metav1.LabelSelectorOpIn, Values: []string{namespace}}
		for _, w := range webhooks(t, objects) {
			if !strings.HasPrefix(w.Name, "metricprofiles.") { // MetricProfiles are cluster-scoped.
				assert.Equal(t, []metav1.LabelSelectorRequirement{watched}, w.NamespaceSelector.MatchExpressions, w.Name)
			}
		}
		for _, p := range ofKind[admissionv1.ValidatingAdmissionPolicy](t, objects, "ValidatingAdmissionPolicy") {
			assert.Equal(t, watched, p.Spec.MatchConstraints.NamespaceSelector.MatchExpressions[0], p.Name)
		}
		for _, p := range ofKind[admissionv1.MutatingAdmissionPolicy](t, objects, "MutatingAdmissionPolicy") {
			assert.Equal(t, watched, p.Spec.MatchConstraints.NamespaceSelector.MatchExpressions[0], p.Name)
		}
	}
}

func namespace(name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace"}}
	o.SetName(name)
	return o
}

// installed returns the webhook configuration that identifies an install, as Helm stores it.
func installed(t *testing.T, release, settings string) *unstructured.Unstructured {
	t.Helper()
	objects, err := chart.Render(chart.Release{Name: release, Namespace: release}, chart.Set(settings))
	require.NoError(t, err)
	c := find(t, objects, "ValidatingWebhookConfiguration", release+"-autoscale-operator")
	annotations := c.GetAnnotations()
	annotations["meta.helm.sh/release-name"], annotations["meta.helm.sh/release-namespace"] = release, release
	c.SetAnnotations(annotations)
	return c
}

// An install that would overlap with another is refused before Helm creates anything, and the
// message names the other one.
func TestAnInstallThatOverlapsIsRefused(t *testing.T) {
	some, all := installed(t, "one", "watchNamespaces={shop}"), installed(t, "one", "")
	for name, tc := range map[string]struct {
		other              *unstructured.Unstructured
		release, namespace string
		settings, want     string
	}{
		"itself, for an upgrade":          {all, "one", "one", "", ""},
		"one for other namespaces":        {some, "two", "two", "watchNamespaces={bank}", ""},
		"one for all namespaces":          {some, "two", "two", "", "watches the namespaces shop, and this one would watch all"},
		"one for the same namespace":      {some, "two", "two", "watchNamespaces={bank,shop}", "watches the namespace shop, which is in this one's watchNamespaces too"},
		"one in the same namespace":       {some, "two", "one", "watchNamespaces={bank}", "is installed in this namespace already"},
		"a second one for all namespaces": {all, "two", "two", "", "watches all namespaces"},
		"one beside one for all":          {all, "two", "two", "watchNamespaces={bank}", "watches all namespaces"},
	} {
		t.Run(name, func(t *testing.T) {
			stored := []*unstructured.Unstructured{tc.other, namespace("default"), namespace("bank"), namespace("shop")}
			release := chart.Release{Name: tc.release, Namespace: tc.namespace, Stored: stored, APIVersions: []string{"cert-manager.io/v1"}}
			_, err := chart.Render(release, chart.Set(tc.settings))
			if tc.want == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, tc.want)
			assert.ErrorContains(t, err, `release "one" in namespace "one" (ValidatingWebhookConfiguration one-autoscale-operator)`)
			assert.ErrorContains(t, err, "install.md#an-installation-already-exists")
			assert.NotRegexp(t, `(?i)\b(uninstall|delete)\b`, err.Error())
		})
	}
}

// The chart creates RoleBindings in the watched namespaces, so all but the release's must exist.
func TestANamespaceThatIsMissingIsRefused(t *testing.T) {
	release := chart.Release{Namespace: "operators", Stored: []*unstructured.Unstructured{namespace("default"), namespace("shop")}}
	release.APIVersions = []string{"cert-manager.io/v1"}
	_, err := chart.Render(release, chart.Set("watchNamespaces={shop,operators}"))
	require.NoError(t, err)

	_, err = chart.Render(release, chart.Set("watchNamespaces={shop,depot}"))

	require.ErrorContains(t, err, `watchNamespaces: there is no namespace "depot"`)
	assert.ErrorContains(t, err, "kubectl create namespace depot")
}

func TestMissingCertManager(t *testing.T) {
	cluster := chart.Release{Stored: []*unstructured.Unstructured{namespace("default")}, APIVersions: []string{"apps/v1/Deployment"}}
	t.Run("is reported with the value to set", func(t *testing.T) {
		_, err := chart.Render(cluster, nil)
		assert.ErrorContains(t, err, "Install it first, or set certificates.mode")
	})
	t.Run("does not matter in another mode", func(t *testing.T) {
		_, err := chart.Render(cluster, chart.Set("certificates.mode=generated"))
		assert.NoError(t, err)
	})
	t.Run("is not inferred from Helm's default capabilities", func(t *testing.T) {
		_, err := chart.Render(chart.Release{Stored: cluster.Stored}, nil)
		assert.NoError(t, err)
	})
	t.Run("does not matter to helm template", func(t *testing.T) {
		_, err := chart.Render(chart.Release{}, nil)
		assert.NoError(t, err)
	})
}

// Each new install generates a CA. Upgrades reuse the existing Secret.
func TestAGeneratedCertificateIsKept(t *testing.T) {
	values := chart.Set("certificates.mode=generated")
	first, err := chart.Render(chart.Release{}, values)
	require.NoError(t, err)
	secret := ofKind[corev1.Secret](t, first, "Secret")[0]
	roots := x509.NewCertPool()
	require.True(t, roots.AppendCertsFromPEM(secret.Data["ca.crt"]))
	pair, err := tls.X509KeyPair(secret.Data["tls.crt"], secret.Data["tls.key"])
	require.NoError(t, err)
	_, err = pair.Leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: "autoscale-operator-webhook.autoscale-operator-system.svc"})
	require.NoError(t, err)

	second, err := chart.Render(chart.Release{Stored: []*unstructured.Unstructured{find(t, first, "Secret", secret.Name)}}, values)

	require.NoError(t, err)
	assert.Equal(t, secret, ofKind[corev1.Secret](t, second, "Secret")[0])
	for _, objects := range [][]*unstructured.Unstructured{first, second} {
		for _, w := range webhooks(t, objects) {
			assert.Equal(t, secret.Data["ca.crt"], w.ClientConfig.CABundle, w.Name)
		}
	}
}

// umbrella is a platform's chart with the operator as a dependency and one of the templates that
// docs/reference/configuration.md links to.
func umbrella(t *testing.T, template string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "platform")
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join("testdata", "umbrella"))))
	require.NoError(t, os.CopyFS(filepath.Join(dir, "charts", chart.Name), os.DirFS(chartDir)))
	for _, other := range []string{"steps", "one-step"} {
		if other != template {
			require.NoError(t, os.Remove(filepath.Join(dir, "templates", other+".yaml")))
		}
	}
	return dir
}

// FC-46: a chart that converges leaves out each object until the cluster has what it needs.
// test/suites/e2e installs the other template.
func TestFC46_AnUmbrellaThatConverges(t *testing.T) {
	release := chart.Release{Name: "platform", Namespace: "platform", Chart: umbrella(t, "steps")}
	ours := func() (kinds []string) {
		objects, err := chart.Render(release, nil)
		require.NoError(t, err)
		find(t, objects, "Deployment", "platform-autoscale-operator")
		for _, o := range objects {
			if strings.HasPrefix(o.GetAPIVersion(), "autoscale.example.com/") {
				kinds = append(kinds, o.GetKind())
			}
		}
		return kinds
	}
	assert.Empty(t, ours(), "the CRDs come first")

	release.APIVersions = []string{"autoscale.example.com/v1alpha1/MetricProfile"}
	assert.Equal(t, []string{"MetricProfile"}, ours())

	profile := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "autoscale.example.com/v1alpha1", "kind": "MetricProfile"}}
	profile.SetName("platform")
	release.Stored = []*unstructured.Unstructured{profile}
	assert.ElementsMatch(t, []string{"MetricProfile", "AutoScaler"}, ours())
}

// A parent chart may pass global values and an enabled condition.
func TestAChartAboveMayAddItsOwnValues(t *testing.T) {
	render(t, "enabled=true", "global.registry=example.com")
}
