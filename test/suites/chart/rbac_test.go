package chart

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"example.com/platform/autoscale-operator/test/env/chart"
)

// granted returns a role's permissions, each as "verb resource.group/name".
func granted(t *testing.T, o *unstructured.Unstructured) []string {
	t.Helper()
	var role rbacv1.ClusterRole // A Role has the same rules.
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &role))
	var all []string
	for _, rule := range role.Rules {
		for _, group := range rule.APIGroups {
			for _, resource := range rule.Resources {
				for _, verb := range rule.Verbs {
					for _, name := range append([]string{""}, rule.ResourceNames...) {
						if (name == "") == (len(rule.ResourceNames) == 0) {
							all = append(all, strings.TrimSuffix(verb+" "+resource+"."+group+"/"+name, "/"))
						}
					}
				}
			}
		}
	}
	slices.Sort(all)
	return all
}

// adapterRights need a wildcard, because the name of a metric is part of the resource.
var adapterRights = []string{"get *.custom.metrics.k8s.io", "list *.external.metrics.k8s.io"}

// The operator gets no other wildcards, no Deployment updates, no Secrets except the serving certificate,
// and no Leases in other namespaces.
func TestTheOperatorHasFewRights(t *testing.T) {
	renderSets(t, func(t *testing.T, _ string, objects []*unstructured.Unstructured) {
		t.Helper()
		for _, o := range objects {
			if o.GetKind() != "Role" && o.GetKind() != "ClusterRole" || o.GetLabels()["rbac.authorization.k8s.io/aggregate-to-edit"] != "" {
				continue
			}
			for _, permission := range granted(t, o) {
				verb, resource, _ := strings.Cut(permission, " ")
				if !slices.Contains(adapterRights, permission) {
					assert.NotContains(t, permission, "*", o.GetName())
				}
				if strings.HasPrefix(resource, "deployments.") {
					assert.Contains(t, []string{"get", "list", "watch"}, verb, permission)
				}
				if strings.HasPrefix(resource, "secrets.") {
					assert.Equal(t, "Role", o.GetKind(), permission)
					assert.Equal(t, "get", verb, permission)
					assert.Contains(t, resource, "/", "access is limited by resourceNames")
				}
				if strings.HasPrefix(resource, "leases.") {
					assert.Equal(t, "Role", o.GetKind(), permission)
					assert.Equal(t, chart.Namespace, o.GetNamespace())
				}
			}
		}
	})
}

func TestTheProbeMayApplyOnlyItsOwnAutoScaler(t *testing.T) {
	const probe = "autoscalers.autoscale.example.com/autoscale-webhook-probe"
	role := find(t, render(t, "watchNamespaces={shop}"), "Role", chart.Name+"-probe")
	assert.Equal(t, []string{"create " + probe, "patch " + probe}, granted(t, role))
}

func TestWithWatchNamespacesRightsEndThere(t *testing.T) {
	all := granted(t, find(t, render(t), "ClusterRole", chart.Name))
	objects := render(t, "watchNamespaces={shop,production}")
	cluster, namespaced := granted(t, find(t, objects, "ClusterRole", chart.Name)), granted(t, find(t, objects, "ClusterRole", chart.Name+"-namespaced"))

	assert.ElementsMatch(t, all, slices.Concat(cluster, namespaced), "each permission is in exactly one of the two roles")
	for _, permission := range cluster {
		_, resource, _ := strings.Cut(permission, " ")
		resource, _, _ = strings.Cut(resource, "/")
		assert.Contains(t, []string{
			"namespaces.", "metricprofiles.autoscale.example.com", "customresourcedefinitions.apiextensions.k8s.io",
			"validatingwebhookconfigurations.admissionregistration.k8s.io", "mutatingwebhookconfigurations.admissionregistration.k8s.io",
			"tokenreviews.authentication.k8s.io", "subjectaccessreviews.authorization.k8s.io",
		}, resource, permission)
	}
	for _, b := range ofKind[rbacv1.ClusterRoleBinding](t, objects, "ClusterRoleBinding") {
		assert.NotEqual(t, chart.Name+"-namespaced", b.RoleRef.Name)
	}
	var namespaces []string
	for _, b := range ofKind[rbacv1.RoleBinding](t, objects, "RoleBinding") {
		if b.RoleRef.Name == chart.Name+"-namespaced" {
			namespaces = append(namespaces, b.Namespace)
		}
	}
	assert.Equal(t, []string{"production", "shop"}, namespaces)
}

func TestRightsFollowTheConfiguration(t *testing.T) {
	permissions := func(settings ...string) string {
		return strings.Join(granted(t, find(t, render(t, settings...), "ClusterRole", chart.Name)), "\n")
	}
	const manager = "config.managers[0].group=example.com,config.managers[0].version=v1,config.managers[0].resource=scalers,config.managers[0].kind=Scaler,config.managers[0].targets=[]"
	assert.Contains(t, permissions(), "watch scaledobjects.keda.sh")
	assert.NotContains(t, permissions("config.managers=null"), "keda.sh")
	assert.Contains(t, permissions(manager), "watch scalers.example.com")
	assert.NotContains(t, permissions(manager), "keda.sh")

	assert.NotContains(t, permissions("metrics.secure=false"), "reviews")
	assert.Contains(t, permissions("metrics.secure=false", "config.claims.requirePermission=true"), "create subjectaccessreviews.authorization.k8s.io")
}

func TestMetricsRights(t *testing.T) {
	const custom, external = "config.metricsAPIs.custom=true", "config.metricsAPIs.external=true"
	always := []string{"list pods.", "watch pods.", "list pods.metrics.k8s.io"}
	for name, tc := range map[string]struct {
		settings, want []string
		role           string
	}{
		"are for pods and their usage by default": {nil, nil, chart.Name},
		"include custom metrics if enabled":       {[]string{custom}, adapterRights[:1], chart.Name},
		"include external metrics if enabled":     {[]string{external}, adapterRights[1:], chart.Name},
		"include the patch of pods if enabled":    {[]string{"config.markPods=true"}, []string{"patch pods."}, chart.Name},
		"are limited to the watched namespaces":   {[]string{custom, external, "watchNamespaces={shop}"}, adapterRights, chart.Name + "-namespaced"},
	} {
		t.Run(name, func(t *testing.T) {
			rights := slices.DeleteFunc(granted(t, find(t, render(t, tc.settings...), "ClusterRole", tc.role)), func(right string) bool {
				return !strings.Contains(right, " pods.") && !strings.HasSuffix(right, "metrics.k8s.io")
			})
			assert.ElementsMatch(t, slices.Concat(always, tc.want), rights)
		})
	}
}
