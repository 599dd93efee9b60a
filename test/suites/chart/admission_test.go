package chart

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/webhook"
)

// webhooks returns the mutating and the validating webhooks, decoded into one type.
func webhooks(t *testing.T, objects []*unstructured.Unstructured) []admissionv1.MutatingWebhook {
	t.Helper()
	var all []admissionv1.MutatingWebhook
	for _, kind := range []string{"MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"} {
		for _, c := range ofKind[admissionv1.MutatingWebhookConfiguration](t, objects, kind) {
			all = append(all, c.Webhooks...)
		}
	}
	require.Len(t, all, 5)
	return all
}

// FC-37, FC-42: an operator outage must not block other kinds, deletions or status updates. No label
// disables admission.
func TestFC42_WebhooksMatchTheOperatorsKindsAlone(t *testing.T) {
	paths := map[string][]string{}
	for _, w := range webhooks(t, render(t)) {
		assert.Nil(t, w.NamespaceSelector, w.Name)
		assert.Nil(t, w.ObjectSelector, w.Name)
		failsOpen := strings.HasPrefix(w.Name, "stored-defaults.") || strings.HasPrefix(w.Name, "pauses.")
		assert.Equal(t, failsOpen, *w.FailurePolicy == admissionv1.Ignore, w.Name)
		for _, r := range w.Rules {
			assert.Equal(t, []string{v1alpha1.GroupVersion.Group}, r.APIGroups, w.Name)
			assert.Subset(t, []admissionv1.OperationType{admissionv1.Create, admissionv1.Update}, r.Operations, w.Name)
			_, path, _ := strings.Cut(*w.ClientConfig.Service.Path, secretOf(t, w))
			paths[path] = append(paths[path], r.Resources...)
		}
	}
	assert.Equal(t, map[string][]string{
		webhook.DefaulterPath: {"autoscalers", "autoscalers"}, webhook.AutoScalerPath: {"autoscalers", "autoscalers"}, webhook.MetricProfilePath: {"metricprofiles"},
	}, paths, "each path is registered for its kind")
}

// secretOf returns the first segment of a webhook's path.
func secretOf(t *testing.T, w admissionv1.MutatingWebhook) string {
	t.Helper()
	secret := regexp.MustCompile("^/([a-z0-9]{32,})/").FindStringSubmatch(*w.ClientConfig.Service.Path)
	require.NotNil(t, secret, *w.ClientConfig.Service.Path)
	return secret[1]
}

func TestWebhookSecret(t *testing.T) {
	secrets := func(objects []*unstructured.Unstructured) map[string]string {
		byWebhook := map[string]string{}
		for _, w := range webhooks(t, objects) {
			name, _, _ := strings.Cut(w.Name, ".")
			byWebhook[name] = secretOf(t, w)
		}
		return byWebhook
	}
	installed := render(t)
	for _, o := range installed {
		o.SetAnnotations(map[string]string{"meta.helm.sh/release-name": chart.Name, "meta.helm.sh/release-namespace": chart.Namespace})
	}
	before := secrets(installed)

	t.Run("is kept by an upgrade", func(t *testing.T) {
		upgraded, err := chart.Render(chart.Release{Stored: installed}, nil)
		require.NoError(t, err)
		assert.Equal(t, before, secrets(upgraded))
	})
	t.Run("differs between installations", func(t *testing.T) {
		for name, secret := range secrets(render(t)) {
			assert.NotEqual(t, before[name], secret, name)
		}
	})
	t.Run("can be replaced, and is not in the path that an outage reveals", func(t *testing.T) {
		const chosen = "0123456789abcdef0123456789abcdef"
		replaced, err := chart.Render(chart.Release{Stored: installed}, chart.Set("webhook.pathSecret="+chosen))
		require.NoError(t, err)
		for name, secret := range secrets(replaced) {
			assert.NotEqual(t, before[name], secret, name)
			assert.Equal(t, name != "defaults", strings.Contains(secret, chosen), name)
		}
	})
}

// FC-49: the templates omit the CA bundle, so upgrades and GitOps tools keep the injected one.
func TestFC49_NoBundleIsRendered(t *testing.T) {
	renderSets(t, func(t *testing.T, set string, objects []*unstructured.Unstructured) {
		t.Helper()
		for _, w := range webhooks(t, objects) {
			assert.Nil(t, w.ClientConfig.CABundle, w.Name)
		}
		for _, kind := range []string{"ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"} {
			for _, c := range ofKind[admissionv1.MutatingWebhookConfiguration](t, objects, kind) {
				from, found := c.Annotations["cert-manager.io/inject-ca-from"]
				if set == "provided" {
					assert.False(t, found, set)
					continue
				}
				namespace, certificate, _ := strings.Cut(from, "/")
				assert.Equal(t, chart.Namespace, namespace)
				find(t, objects, "Certificate", certificate)
			}
		}
	})
}

// guard returns the actions of each validating policy and the names of the mutating policies.
func guard(t *testing.T, objects []*unstructured.Unstructured) (actions map[string][]admissionv1.ValidationAction, mutating []string) {
	t.Helper()
	actions = map[string][]admissionv1.ValidationAction{}
	for _, b := range ofKind[admissionv1.ValidatingAdmissionPolicyBinding](t, objects, "ValidatingAdmissionPolicyBinding") {
		find(t, objects, "ValidatingAdmissionPolicy", b.Spec.PolicyName)
		actions[strings.TrimPrefix(b.Spec.PolicyName, "autoscale-operator-guard-")] = b.Spec.ValidationActions
	}
	for _, b := range ofKind[admissionv1.MutatingAdmissionPolicyBinding](t, objects, "MutatingAdmissionPolicyBinding") {
		find(t, objects, "MutatingAdmissionPolicy", b.Spec.PolicyName)
		mutating = append(mutating, strings.TrimPrefix(b.Spec.PolicyName, "autoscale-operator-guard-"))
	}
	return actions, mutating
}

func TestGuardMessages(t *testing.T) {
	t.Run("advises removing a rejected HPA before giving up the AutoScaler", func(t *testing.T) {
		policies := ofKind[admissionv1.ValidatingAdmissionPolicy](t, render(t), "ValidatingAdmissionPolicy")
		i := slices.IndexFunc(policies, func(p *admissionv1.ValidatingAdmissionPolicy) bool {
			return strings.HasSuffix(p.Name, "-guard-horizontalpodautoscalers")
		})
		require.NotEqual(t, -1, i)
		assert.Regexp(t, "remove this HPA from what you apply.*first deploy the AutoScaler with dryRun: true", policies[i].Spec.Validations[0].MessageExpression)
	})
}

func TestModesOfTheGuard(t *testing.T) {
	const warn, deny, audit = admissionv1.Warn, admissionv1.Deny, admissionv1.Audit
	type actions = []admissionv1.ValidationAction
	defaults := map[string]actions{
		"scale": {deny, audit}, "deployments": {warn, audit}, "zero": {warn, audit}, "horizontalpodautoscalers": {deny, audit},
		"scaledobjects.keda.sh": {deny, audit}, "watermarkpodautoscalers.datadoghq.com": {deny, audit}, "bindings": {deny, audit},
		"horizontalpodautoscalers-predecessor": {warn, audit}, "scaledobjects.keda.sh-predecessor": {warn, audit},
		"watermarkpodautoscalers.datadoghq.com-predecessor": {warn, audit},
		"datadogpodautoscalers.datadoghq.com":               {deny, audit}, "datadogpodautoscalers.datadoghq.com-predecessor": {warn, audit},
		"rollouts.argoproj.io": {warn, audit}, "rollouts.argoproj.io-predecessor": {warn, audit},
	}
	t.Run("Preserve replaces the count and warns", func(t *testing.T) {
		got, mutating := guard(t, render(t))
		assert.Equal(t, defaults, got)
		assert.ElementsMatch(t, []string{"preserve", "omitted", "record"}, mutating)
	})
	t.Run("Preserve lets releases through where the API server has no MutatingAdmissionPolicy", func(t *testing.T) {
		objects, err := chart.Render(oldest, nil)
		require.NoError(t, err)
		got, mutating := guard(t, objects)
		assert.Equal(t, actions{warn, audit}, got["deployments"])
		assert.Empty(t, mutating)
	})
	for name, tc := range map[string]struct {
		release   chart.Release
		preserves bool
	}{
		"keeps counts from 1.36 if only the version is known":  {chart.Release{KubeVersion: "1.36.0"}, true},
		"keeps counts with a provider's suffix in the version": {chart.Release{KubeVersion: "v1.36.0-eks-036c24b"}, true},
		"only warns before 1.36 if only the version is known":  {chart.Release{KubeVersion: "1.35.9"}, false},
		"only warns if the cluster's kinds lack the policies":  {chart.Release{KubeVersion: "1.37.0", APIVersions: []string{"apps/v1/Deployment"}}, false},
	} {
		t.Run("Preserve "+name, func(t *testing.T) {
			objects, err := chart.Render(tc.release, nil)
			require.NoError(t, err)
			_, mutating := guard(t, objects)
			assert.Equal(t, tc.preserves, slices.Contains(mutating, "preserve"))
			_, unavailable := find(t, objects, "ValidatingWebhookConfiguration", chart.Name).GetAnnotations()["autoscale.example.com/preserve-unavailable"]
			assert.Equal(t, !tc.preserves, unavailable)
		})
	}
	t.Run("Deny does not reject a 0 that is no stop", func(t *testing.T) {
		got, _ := guard(t, render(t, "guard.modes.deployments=Deny"))
		assert.Equal(t, actions{warn, audit}, got["zero"])
	})
	t.Run("Audit and Warn", func(t *testing.T) {
		got, mutating := guard(t, render(t, "guard.modes.scale=Audit", "guard.modes.deployments=Warn"))
		assert.Equal(t, actions{audit}, got["scale"])
		assert.Equal(t, actions{warn, audit}, got["deployments"])
		assert.Empty(t, mutating)
	})
	t.Run("Off, also as YAML's false", func(t *testing.T) {
		got, mutating := guard(t, render(t, "guard.modes.scale=Off", "guard.modes.deployments=false", "guard.modes.horizontalPodAutoscalers=Off", "guard.modes.managers=false"))
		assert.Equal(t, map[string]actions{"bindings": {deny, audit}}, got)
		assert.Empty(t, mutating)
	})
	t.Run("without the guard", func(t *testing.T) {
		got, mutating := guard(t, render(t, "guard.enabled=false"))
		assert.Empty(t, got)
		assert.Empty(t, mutating)
	})
}

// The guard exempts the operator by its ServiceAccount name.
func TestTheGuardKnowsTheAccountOfThePods(t *testing.T) {
	renderSets(t, func(t *testing.T, _ string, objects []*unstructured.Unstructured) {
		t.Helper()
		account := ofKind[appsv1.Deployment](t, objects, "Deployment")[0].Spec.Template.Spec.ServiceAccountName
		for _, policy := range ofKind[admissionv1.ValidatingAdmissionPolicy](t, objects, "ValidatingAdmissionPolicy") {
			operator := "!="
			if strings.HasSuffix(policy.Name, "-pod-marks") { // it limits the operator, and nobody else
				operator = "=="
			}
			assert.Contains(t, policy.Spec.MatchConditions[0].Expression, "request.userInfo.username "+operator+` "system:serviceaccount:`+chart.Namespace+":"+account+`"`, policy.Name)
		}
	})
}

func TestFC37_RulesAboutOtherKindsFailOpen(t *testing.T) {
	// These policies cover Deployments without an AutoScaler.
	withoutParameter := []string{"autoscale-operator-guard-omitted", "autoscale-operator-guard-record"}
	objects := render(t, "guard.exemptNamespaces={kube-system}")
	checkPolicy := func(name string, failure *admissionv1.FailurePolicyType, param *admissionv1.ParamKind, match *admissionv1.MatchResources) {
		assert.Empty(t, match.ObjectSelector, "%s: writers could bypass a label selector", name)
		for _, rule := range match.ResourceRules {
			assert.Subset(t, []admissionv1.OperationType{admissionv1.Create, admissionv1.Update}, rule.Operations, name)
			assert.NotContains(t, rule.APIGroups, "*", name)
			assert.Equal(t, name == "autoscale-operator-guard-bindings", slices.Contains(rule.APIGroups, v1alpha1.GroupVersion.Group), name)
		}
		if name == "autoscale-operator-guard-bindings" {
			return
		}
		assert.Equal(t, admissionv1.Ignore, *failure, name)
		if !slices.Contains(withoutParameter, name) {
			assert.Equal(t, "ScaleGuard", param.Kind, name)
		}
		assert.Equal(t, []metav1.LabelSelectorRequirement{{
			Key: "kubernetes.io/metadata.name", Operator: metav1.LabelSelectorOpNotIn, Values: []string{"kube-system"},
		}}, match.NamespaceSelector.MatchExpressions, name)
	}
	checkBinding := func(name string, ref *admissionv1.ParamRef, match *admissionv1.MatchResources) {
		if name != "autoscale-operator-guard-bindings" && !slices.Contains(withoutParameter, name) {
			// An empty namespace selects the request's namespace.
			assert.Equal(t, &admissionv1.ParamRef{Selector: &metav1.LabelSelector{}, ParameterNotFoundAction: new(admissionv1.AllowAction)}, ref, name)
			assert.Nil(t, match, name)
		}
	}
	for _, p := range ofKind[admissionv1.ValidatingAdmissionPolicy](t, objects, "ValidatingAdmissionPolicy") {
		checkPolicy(p.Name, p.Spec.FailurePolicy, p.Spec.ParamKind, p.Spec.MatchConstraints)
		assert.Len(t, p.Spec.MatchConditions, 1, "%s: the API server evaluates all of them", p.Name)
	}
	for _, p := range ofKind[admissionv1.MutatingAdmissionPolicy](t, objects, "MutatingAdmissionPolicy") {
		checkPolicy(p.Name, p.Spec.FailurePolicy, p.Spec.ParamKind, p.Spec.MatchConstraints)
	}
	for _, b := range ofKind[admissionv1.ValidatingAdmissionPolicyBinding](t, objects, "ValidatingAdmissionPolicyBinding") {
		checkBinding(b.Name, b.Spec.ParamRef, b.Spec.MatchResources)
	}
	for _, b := range ofKind[admissionv1.MutatingAdmissionPolicyBinding](t, objects, "MutatingAdmissionPolicyBinding") {
		checkBinding(b.Name, b.Spec.ParamRef, b.Spec.MatchResources)
	}
}
