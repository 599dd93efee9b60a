package audit

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

const (
	webRef   = "{apiVersion: apps/v1, kind: Deployment, name: web}"
	onCPU    = "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}"
	onMemory = "{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Gi}}}"
)

func liveObject(apiVersion, kind, spec string) string {
	return fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata: {namespace: shop, name: web}\nspec: {%s}\n", apiVersion, kind, spec)
}

func withMetadata(object, fields string) string {
	return strings.Replace(object, "name: web", fields, 1)
}

// fakeCluster returns a builder of a cluster with these objects.
func fakeCluster(t *testing.T, objects ...string) *fake.ClientBuilder {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, clientgoscheme.AddToScheme(scheme))
	require.NoError(t, v1alpha1.AddToScheme(scheme))
	builder := fake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(testrestmapper.TestOnlyStaticRESTMapper(scheme))
	for _, text := range objects {
		u := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte(text), u))
		builder.WithObjects(u)
	}
	return builder
}

func collectorOf(t *testing.T, live client.Client) *collector {
	t.Helper()
	registered := binding.DefaultManagers()
	managers, err := binding.NewManagers(binding.ManagersOptions{Registered: registered})
	require.NoError(t, err)
	return &collector{client: live, managers: managers, registered: registered, now: noon}
}

// audited returns the report on a cluster with these objects.
func audited(t *testing.T, selector string, objects ...string) report {
	t.Helper()
	parsed, err := labels.Parse(selector)
	require.NoError(t, err)
	r, partial, err := collectorOf(t, fakeCluster(t, objects...).Build()).collect(t.Context(), "", parsed)
	require.NoError(t, err)
	require.NoError(t, partial)
	return r
}

func TestChecks(t *testing.T) {
	var (
		web = liveObject("apps/v1", "Deployment", "replicas: 2, selector: {matchLabels: {app: a}}, "+
			"template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, resources: {requests: {cpu: 1}}}]}}")
		unrequested = strings.Replace(web, "cpu: 1", "", 1)
		appliedOne  = withMetadata(web, `name: web, annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"replicas":1}}'}`)

		hpa       = liveObject("autoscaling/v2", "HorizontalPodAutoscaler", "scaleTargetRef: "+webRef+", maxReplicas: 9, metrics: ["+onCPU+", "+onMemory+"]")
		halfBlind = hpa + "status: {currentReplicas: 2, currentMetrics: [{type: Resource, resource: {name: memory}}, {type: ''}]}"
		measuring = hpa + "status: {currentReplicas: 2, currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 9}}}]}"
		keda      = liveObject("keda.sh/v1alpha1", "ScaledObject", "scaleTargetRef: {name: web}")
		kedaHPA   = withMetadata(hpa, "name: made, ownerReferences: [{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, name: web, controller: true}]")
		ours      = liveObject(v1alpha1.GroupVersion.String(), "AutoScaler", "targetRef: {name: web}, minReplicas: 1, metrics: ["+onCPU+"]")
		datadog   = liveObject("datadoghq.com/v1alpha2", "DatadogPodAutoscaler", "targetRef: "+webRef)
		rollout   = liveObject("argoproj.io/v1alpha1", "Rollout", "workloadRef: {apiVersion: apps/v1, kind: Deployment, name: web, scaleDown: onsuccess}")
		budget    = liveObject("policy/v1", "PodDisruptionBudget", "minAvailable: 1, selector: {matchLabels: {app: a}}")
	)
	accepting := func(check string) string {
		return withMetadata(hpa, "name: web, annotations: {accept.autoscale.example.com/"+check+": known}")
	}
	for name, tc := range map[string]struct {
		objects                 []string
		selector, checks, shows string
	}{
		"a healthy HPA":               {objects: []string{web, hpa}, shows: "1 checked against their workload, 0 not checked\nnot checked: sets-replicas for 1 workload"},
		"KEDA's own HPA":              {objects: []string{web, keda, kedaHPA}, shows: "1 checked"},
		"a paused ScaledObject":       {objects: []string{web, withMetadata(keda, "name: web, annotations: {autoscaling.keda.sh/paused-replicas: '9'}")}, shows: "ScaledObject/web is paused"},
		"a second owner":              {objects: []string{web, keda, hpa}, checks: "two-owners"},
		"an AutoScaler and an HPA":    {objects: []string{web, ours, hpa}, checks: "two-owners"},
		"one that waits":              {objects: []string{web, strings.Replace(ours, "spec: {", "spec: {claimPolicy: Wait, ", 1), hpa}},
		"a shared selector":           {objects: []string{web, hpa, withMetadata(web, "name: api"), strings.ReplaceAll(hpa, "web", "api")}, checks: "two-owners"},
		"a replaced Deployment":       {objects: []string{web, hpa, rollout}, checks: "wrong-target", shows: "kind: Rollout"},
		"a removed group":             {objects: []string{web, strings.Replace(hpa, "apps/v1", "extensions/v1beta1", 1)}, checks: "wrong-target"},
		"another kind":                {objects: []string{web, strings.Replace(hpa, "Deployment", "StatefulSet", 1)}, checks: "wrong-target missing-target", shows: "kind: Deployment"},
		"a Rollout's lost template":   {objects: []string{rollout}, checks: "missing-target", shows: "does not exist; correct the reference\n"},
		"an unknown autoscaler":       {objects: []string{web, datadog, budget}, shows: "not checked: 1 autoscaler of the kind DatadogPodAutoscaler"},
		"an unreadable target":        {objects: []string{web, strings.Replace(datadog, "kind: Deployment, ", "", 1)}, shows: "not checked: DatadogPodAutoscaler/web in namespace shop, because its target cannot be read"},
		"no pod template":             {objects: []string{liveObject("apps/v1", "Deployment", ""), hpa}, shows: "not checked: missing-request and blocks-drains for 1 workload without a pod template"},
		"a target with a longer name": {objects: []string{withMetadata(web, "name: web-2"), hpa}, checks: "missing-target"},
		"no request":                  {objects: []string{unrequested, ours}, checks: "missing-request"},
		"a default request":           {objects: []string{unrequested, hpa, liveObject("v1", "LimitRange", "limits: [{type: Container, default: {cpu: 1}}]")}},
		"an injected request":         {objects: []string{unrequested, measuring}},
		"an accepted finding":         {objects: []string{unrequested, accepting("missing-request")}, shows: "1 accepted"},
		"an accepted count":           {objects: []string{appliedOne, accepting("sets-replicas")}, shows: "1 accepted"},
		"a pinned count":              {objects: []string{appliedOne, strings.Replace(hpa, "maxReplicas: 9", "maxReplicas: 1", 1)}},
		"a VPA":                       {objects: []string{web, hpa, liveObject("autoscaling.k8s.io/v1", "VerticalPodAutoscaler", "targetRef: "+webRef)}, checks: "vpa-conflict"},
		"a budget":                    {objects: []string{web, hpa, budget + "status: {expectedPods: 2}"}, checks: "blocks-drains"},
		"a budget that is skipped":    {objects: []string{web, hpa, strings.Replace(budget, "minAvailable: 1", "minAvailable: '1'", 1)}, shows: `not checked: in namespace shop, PodDisruptionBudget "web"`},
		"a budget with more pods":     {objects: []string{web, hpa, budget + "status: {expectedPods: 5}"}},
		"a budget with hidden pods":   {objects: []string{web, hpa, budget, withMetadata(web, "name: api, labels: {hidden: a}")}, selector: "!hidden"},
		"a budget and a minimum of 0": {objects: []string{web, strings.Replace(ours, "minReplicas: 1", "minReplicas: 0", 1), budget}},
		"an unknown metric":           {objects: []string{web, halfBlind}, checks: "failing", shows: "it has no value for cpu,"},
		"that in a new HPA":           {objects: []string{web, withMetadata(halfBlind, "name: web, creationTimestamp: '2026-11-30T11:59:00Z'")}, shows: "has no value for cpu yet"},
		"that at 0":                   {objects: []string{web, strings.Replace(halfBlind, "currentReplicas: 2", "currentReplicas: 0", 1)}},
	} {
		t.Run(name, func(t *testing.T) {
			r := audited(t, tc.selector, tc.objects...)

			var found []string
			for _, check := range checks {
				if r.has(string(check)) {
					found = append(found, string(check))
				}
			}
			var out bytes.Buffer
			require.NoError(t, formats[""](&out, r, noon, false))
			writeFindings(&out, r)
			r.coverage.write(&out)
			assert.Equal(t, tc.checks, strings.Join(found, " "), out.String())
			assert.Contains(t, out.String(), tc.shows)
		})
	}
}
