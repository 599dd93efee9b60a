package chart

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/chart"
)

func TestCommonLabels(t *testing.T) {
	t.Run("are on every object and on the pods, but in no selector", func(t *testing.T) {
		objects, err := chart.Render(chart.Release{}, valueSets(t)["full"])
		require.NoError(t, err)
		for _, o := range objects {
			assert.Equal(t, "platform", o.GetLabels()["example.com/team"], "%s %s", o.GetKind(), o.GetName())
		}
		deployment := ofKind[appsv1.Deployment](t, objects, "Deployment")[0]
		assert.Contains(t, deployment.Spec.Template.Labels, "example.com/team")
		assert.NotContains(t, deployment.Spec.Selector.MatchLabels, "example.com/team")
	})
	t.Run("yield to the labels of one object", func(t *testing.T) {
		objects := render(t, "commonLabels.team=all", "podLabels.team=pods", "metrics.serviceMonitor.enabled=true", "metrics.serviceMonitor.labels.team=monitoring")
		deployment := ofKind[appsv1.Deployment](t, objects, "Deployment")[0]
		assert.Equal(t, "all", deployment.Labels["team"])
		assert.Equal(t, "pods", deployment.Spec.Template.Labels["team"])
		assert.Equal(t, "monitoring", find(t, objects, "ServiceMonitor", chart.Name).GetLabels()["team"])
	})
}

func TestHelmTestPod(t *testing.T) {
	var values map[string]any
	require.NoError(t, yaml.Unmarshal([]byte(`
commonLabels: {team: platform}
podLabels: {sidecar.istio.io/inject: "false", azure.workload.identity/use: "true"}
podAnnotations:
  linkerd.io/inject: disabled
  vault.hashicorp.com/agent-inject: "true"
  container.apparmor.security.beta.kubernetes.io/manager: runtime/default`), &values))
	files, err := chart.Files(&chart.Release{}, values)
	require.NoError(t, err)
	documents := strings.Split(files[chart.Name+"/templates/tests/admission.yaml"], "\n---\n")
	var pod corev1.Pod
	require.NoError(t, yaml.UnmarshalStrict([]byte(documents[len(documents)-1]), &pod))

	t.Run("opts out of a mesh as the operator's pods do", func(t *testing.T) {
		assert.Subset(t, pod.Labels, map[string]string{"sidecar.istio.io/inject": "false", "team": "platform"})
		assert.Subset(t, pod.Annotations, map[string]string{"linkerd.io/inject": "disabled", "helm.sh/hook": "test"})
	})
	t.Run("gets nothing that is meant for the operator's container", func(t *testing.T) {
		assert.NotContains(t, pod.Labels, "azure.workload.identity/use")
		assert.NotContains(t, pod.Annotations, "vault.hashicorp.com/agent-inject")
		assert.NotContains(t, pod.Annotations, "container.apparmor.security.beta.kubernetes.io/manager")
	})
}

func TestTakenNames(t *testing.T) {
	for setting, want := range map[string]string{
		`commonLabels.app\.kubernetes\.io/name=other`: "commonLabels has app.kubernetes.io/name",
		"extraEnv[0].name=POD_NAME":                   "extraEnv has POD_NAME",
		"extraVolumes[0].name=config":                 "extraVolumes has a volume named config",
	} {
		t.Run("are rejected if "+want, func(t *testing.T) {
			_, err := chart.Render(chart.Release{}, chart.Set(setting))
			assert.ErrorContains(t, err, want)
		})
	}
}

func TestMetricProfileReaders(t *testing.T) {
	t.Run("are nobody by default", func(t *testing.T) {
		assert.Len(t, ofKind[rbacv1.ClusterRoleBinding](t, render(t), "ClusterRoleBinding"), 1, "only the operator's")
	})
	t.Run("may read profiles and nothing else", func(t *testing.T) {
		objects := render(t, "rbac.create=false", "rbac.metricProfileReaderGroups={system:authenticated}")
		bindings := ofKind[rbacv1.ClusterRoleBinding](t, objects, "ClusterRoleBinding")
		require.Len(t, bindings, 1)
		assert.Equal(t, []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.GroupKind, Name: "system:authenticated"}}, bindings[0].Subjects)
		const profiles = " metricprofiles.autoscale.example.com"
		assert.Equal(t, []string{"get" + profiles, "list" + profiles, "watch" + profiles}, granted(t, find(t, objects, "ClusterRole", bindings[0].RoleRef.Name)))
	})
}

func TestPreserveUnavailable(t *testing.T) {
	for _, values := range []string{"guard.modes.deployments=Preserve", "guard.modes.deployments=Warn", "guard.modes.deployments=false", "guard.enabled=false"} {
		t.Run("is set only if a newer cluster would get mutating policies with "+values, func(t *testing.T) {
			const annotation = "autoscale.example.com/preserve-unavailable"
			older, err := chart.Render(oldest, chart.Set(values))
			require.NoError(t, err)
			newer := render(t, values)
			_, mutating := guard(t, newer)
			assert.Equal(t, len(mutating) > 0, find(t, older, "ValidatingWebhookConfiguration", chart.Name).GetAnnotations()[annotation] != "")
			assert.NotContains(t, find(t, newer, "ValidatingWebhookConfiguration", chart.Name).GetAnnotations(), annotation)
		})
	}
}
