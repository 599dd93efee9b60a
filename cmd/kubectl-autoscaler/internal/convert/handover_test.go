package convert_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/command/handover"
	"example.com/platform/autoscale-operator/spec"
)

const hpaHead = `
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: production}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 2
  maxReplicas: 20
`

const kedaHead = `
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: web, namespace: production}
spec:
  scaleTargetRef: {name: web}
`

const (
	reviewHeading       = "Review these points"
	prerequisiteHeading = "Set these up first"
)

const cpuTrigger = "  triggers: [{type: cpu, metricType: Utilization, metadata: {value: '60'}}]\n"

// run returns what the command prints for a manifest on standard input.
func run(t *testing.T, manifest string, args ...string) (out, advice string, code int) {
	t.Helper()
	return execute(t, manifest, append([]string{"-f", "-"}, args...)...)
}

func execute(t *testing.T, stdin string, args ...string) (out, advice string, code int) {
	t.Helper()
	var o, e bytes.Buffer
	streams := cli.Streams{In: strings.NewReader(stdin), Out: &o, Err: &e}
	c := handover.Command(streams)
	c.SilenceUsage, c.SilenceErrors = true, true
	code = cli.Execute(t.Context(), c, streams, append([]string{}, args...))
	return o.String(), e.String(), code
}

// drafted returns the decoded draft of one autoscaler.
func drafted(t *testing.T, manifest string, args ...string) (a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile, advice string) {
	t.Helper()
	out, advice, code := run(t, manifest, args...)
	require.Zero(t, code, advice)
	documents := strings.Split(out, "\n---\n")
	for _, document := range documents[:len(documents)-1] {
		p := &v1alpha1.MetricProfile{}
		require.NoError(t, yaml.Unmarshal([]byte(document), p))
		profiles = append(profiles, p)
	}
	a = &v1alpha1.AutoScaler{}
	require.NoError(t, yaml.Unmarshal([]byte(documents[len(documents)-1]), a))
	require.Empty(t, a.DecodeError)
	assert.True(t, a.Spec.DryRun)
	assert.Equal(t, v1alpha1.ClaimWait, a.Spec.ClaimPolicy)
	return a, profiles, advice
}

// assertYAML compares a part of a draft with the YAML that a user would write for it.
func assertYAML[T any](t *testing.T, want string, got T) {
	t.Helper()
	text, err := yaml.Marshal(got)
	require.NoError(t, err)
	assert.YAMLEq(t, want, string(text))
}

// metric is an HPA with an external metric.
func metric(target string) string {
	return hpaHead + "  metrics: [{type: External, external: {metric: {name: q}, target: " + target + "}}]\n"
}

func withMetadata(manifest, metadata string) string {
	return strings.Replace(manifest, "{name: web, namespace: production}", metadata, 1)
}

func TestFailures(t *testing.T) {
	prometheus := func(metadata string) string {
		return kedaHead + "  triggers: [{type: prometheus, metadata: {" + metadata + "}}]\n"
	}
	for name, tc := range map[string]struct{ manifest, want string }{
		"a target without a kind":         {strings.Replace(hpaHead, "kind: Deployment, ", "", 1), "spec.scaleTargetRef.kind is missing"},
		"a Rollout without its group":     {strings.Replace(hpaHead, "apiVersion: apps/v1, kind: Deployment", "kind: Rollout", 1), "spec.scaleTargetRef.apiVersion is missing"},
		"a kind with a command":           {strings.Replace(hpaHead, "kind: Deployment", "kind: 'A; id'", 1), "not a workload with a replica count"},
		"a DaemonSet":                     {strings.Replace(hpaHead, "kind: Deployment", "kind: DaemonSet", 1), "not a workload with a replica count"},
		"a target's name with a command":  {strings.Replace(hpaHead, "Deployment, name: web", "Deployment, name: 'a; id'", 1), "spec.targetRef.name"},
		"an activation threshold of text": {prometheus("query: up, threshold: '1', activationThreshold: low"), `metadata.activationThreshold is "low", but must be a number`},
		"autoscaling/v2beta1":             {strings.Replace(hpaHead, "/v2", "/v2beta1", 1), "no supported cluster serves autoscaling/v2beta1"},
		"KEDA 1":                          {strings.Replace(kedaHead, "keda.sh", "keda.k8s.io", 1), "the API of KEDA 1"},
		"an unknown version":              {strings.Replace(hpaHead, "/v2", "/v3", 1), "apiVersion autoscaling/v3 is not supported: use autoscaling/v2"},
		"another kind":                    {"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\n", `has no HorizontalPodAutoscaler or ScaledObject, only "ConfigMap"`},
		"an empty file":                   {"", "has no HorizontalPodAutoscaler or ScaledObject"},
		"binary data":                     {"\x00\x01", "error: stdin:"},
		"an enormous file":                {strings.Repeat("# nothing\n", 500_000), "larger"},
		"a duplicate key":                 {hpaHead + "  maxReplicas: 30\n", "the key maxReplicas is duplicated in line 9"},
		"a field of the wrong type":       {strings.Replace(hpaHead, "minReplicas: 2", "minReplicas: many", 1), "HorizontalPodAutoscaler production/web: spec.minReplicas must be a whole number without quotes (found: string)"},
		"a Kustomize patch":               {strings.Replace(hpaHead, "scaleTargetRef:", "#", 1), "kubectl kustomize"},
		"bounds in the wrong order":       {strings.Replace(hpaHead, "minReplicas: 2", "minReplicas: 21", 1), "spec.minReplicas is 21 and spec.maxReplicas is 20"},
		"a metric without a target":       {metric("{type: Value}"), "spec.metrics[0]: it has no usable target"},
		"a target of 0":                   {metric("{type: Value, value: 0}"), "spec.metrics[0]: the target is 0"},
		"a metric without its source":     {hpaHead + "  metrics: [{type: Pods}]\n", "set exactly one of"},
		"a resource that is not measured": {hpaHead + "  metrics: [{type: Resource, resource: {name: gpu, target: {type: Utilization, averageUtilization: 50}}}]\n", `spec.metrics[0].resource.name: Unsupported value: "gpu"`},
		"an annotation that is not JSON":  {hpaV1(metricsAnnotation, "[{"), "annotation " + metricsAnnotation + " is not valid JSON"},
		"no triggers":                     {kedaHead, "spec.triggers is empty"},
		"only an unknown trigger":         {kedaHead + "  triggers: [{type: azure-queue}]\n", "trigger azure-queue-0 is not translated: export its source to Prometheus"},
		"no threshold":                    {prometheus("query: up"), "spec.triggers[0]: metadata.threshold is missing"},
		"a threshold of NaN":              {prometheus("query: up, threshold: NaN"), `metadata.threshold is "NaN", but must be a number above 0`},
		"a negative threshold":            {prometheus("query: up, threshold: '-5'"), `metadata.threshold is "-5"`},
		"a query that is not PromQL":      {prometheus("query: 'sum(', threshold: '1'"), "the MetricProfile of metric prometheus-0 would be rejected: spec.query"},
		"an unknown time zone":            {kedaHead + "  triggers: [{type: cron, metadata: {timezone: Mars/Base, start: 0 8 * * *, end: 0 9 * * *, desiredReplicas: '2'}}]\n", "timeZone"},
	} {
		t.Run(name, func(t *testing.T) {
			out, complaint, code := run(t, tc.manifest)

			assert.Equal(t, cli.ExitError, code)
			assert.Empty(t, out)
			assert.Contains(t, complaint, tc.want)
			assert.NotRegexp(t, "<nil>|Internal error", complaint)
		})
	}
}

func TestTargets(t *testing.T) {
	hpa := func(target string) string {
		return strings.Replace(hpaHead, "apiVersion: apps/v1, kind: Deployment", target, 1)
	}
	for name, tc := range map[string]struct{ manifest, want, binding string }{
		"a Deployment has only its name":     {hpaHead, "{name: web}", "web"},
		"so has one of a removed API group":  {hpa("apiVersion: extensions/v1beta1, kind: Deployment"), "{name: web}", "web"},
		"a kind in lower case is corrected":  {hpa("apiVersion: apps/v1, kind: statefulset"), "{apiVersion: apps/v1, kind: StatefulSet, name: web}", "web.statefulset.apps"},
		"a StatefulSet keeps its kind":       {hpa("apiVersion: apps/v1, kind: StatefulSet"), "{apiVersion: apps/v1, kind: StatefulSet, name: web}", "web.statefulset.apps"},
		"so does another group's Deployment": {hpa("apiVersion: example.com/v1, kind: Deployment"), "{apiVersion: example.com/v1, kind: Deployment, name: web}", "web.deployment.example.com"},
		"KEDA's apiVersion defaults to apps/v1": {
			strings.Replace(kedaHead, "{name: web}", "{name: web, kind: StatefulSet}", 1) + cpuTrigger, "{apiVersion: apps/v1, kind: StatefulSet, name: web}", "web.statefulset.apps",
		},
	} {
		t.Run(name, func(t *testing.T) {
			a, _, advice := drafted(t, tc.manifest)

			assertYAML(t, tc.want, a.Spec.TargetRef)
			assert.Contains(t, advice, "wait scalebinding/"+tc.binding+" ")
			ref := a.Spec.TargetRef
			assert.Equal(t, ref.Kind != "", strings.Contains(advice, "config.targetKinds needs the entry {apiVersion: "+ref.APIVersion+", kind: "+ref.Kind+"}"))
		})
	}
	t.Run("a drafted profile is for the workload's kind", func(t *testing.T) {
		metrics := "  metrics: [{type: Pods, pods: {metric: {name: rps}, target: {type: AverageValue, averageValue: 5}}}]\n"
		a, profiles, _ := drafted(t, hpa("apiVersion: apps/v1, kind: StatefulSet")+metrics, "--metrics=profiles")

		query, err := spec.MetricQuery(a, 0, profiles[0])
		require.NoError(t, err)
		assert.Contains(t, query.Load, `kube_pod_owner{namespace="production", owner_kind="StatefulSet", owner_name="web"}`)
	})
	t.Run("Flagger's HPA points to the recipe", func(t *testing.T) {
		_, _, advice := drafted(t, withMetadata(hpaHead, "{name: web-primary, ownerReferences: [{apiVersion: flagger.app/v1beta1, kind: Canary, name: web}]}"))
		assert.Contains(t, advice, "docs/tasks/workloads.md#flagger")
	})
}

func TestArguments(t *testing.T) {
	for given, want := range map[string]string{
		"":                    "specify what to replace",
		"hpa/":                "as in hpa/web",
		"hpa/a/b":             "as in hpa/web",
		"deployment/web":      "as in hpa/web",
		"hpa/web -A":          "cannot be combined",
		"hpa/web --metrics=x": "use native or profiles",
	} {
		t.Run("rejects "+given, func(t *testing.T) {
			_, complaint, code := execute(t, "", strings.Fields(given)...)
			assert.Equal(t, cli.ExitError, code)
			assert.Contains(t, complaint, want)
		})
	}
}

func TestMetadata(t *testing.T) {
	withoutNamespace := withMetadata(kedaHead, "{name: cart, labels: {team: shop}}") + "  triggers: [{type: prometheus, metadata: {query: 'sum(load{namespace=\"\"})', threshold: '100'}}]\n"

	t.Run("invents no namespace", func(t *testing.T) {
		a, profiles, advice := drafted(t, withoutNamespace)
		assert.Empty(t, a.Namespace)
		assert.Equal(t, map[string]string{"team": "shop"}, a.Labels)
		assert.Equal(t, a.Labels, profiles[0].Labels)
		assert.Contains(t, profiles[0].Spec.Query, `sum(load{namespace=""})`)
		assert.Equal(t, []v1alpha1.NamespaceName{"*"}, profiles[0].Spec.AllowedNamespaces)
		assert.Contains(t, advice, "Pass -n NAMESPACE")
		assert.Contains(t, advice, "kubectl delete scaledobject cart")
	})
	t.Run("takes a missing namespace from -n", func(t *testing.T) {
		a, profiles, _ := drafted(t, withoutNamespace, "-n", "own")
		assert.Equal(t, "own", a.Namespace)
		assert.Equal(t, []v1alpha1.NamespaceName{"own"}, profiles[0].Spec.AllowedNamespaces)
	})
	t.Run("copies the user's annotations, but not those of tools", func(t *testing.T) {
		a, _, advice := drafted(t, withMetadata(hpaHead, `{name: web, uid: "1", annotations: {owner: shop, meta.helm.sh/release-name: web,
  kubectl.kubernetes.io/last-applied-configuration: "{}", metric-config.pods.rps.json-path/port: "80"}}`))
		assertYAML(t, "{name: web, annotations: {owner: shop}}", a.ObjectMeta)
		assert.Contains(t, advice, "meta.helm.sh/release-name applies only to the old object")
		assert.Contains(t, advice, "kube-metrics-adapter")
	})
}

func TestSeveralAutoscalers(t *testing.T) {
	other := strings.ReplaceAll(hpaHead, "name: web", "name: other")
	generated := withMetadata(hpaHead, "{name: keda-hpa-web, namespace: production, ownerReferences: [{kind: ScaledObject, name: web, controller: true}]}")

	t.Run("converts a folder and summarizes it", func(t *testing.T) {
		dir := t.TempDir()
		require.NoError(t, os.Mkdir(filepath.Join(dir, "sub"), 0o700))
		for name, text := range map[string]string{
			"a.yaml": other, "sub/b.yaml": kedaHead + cpuTrigger + "  typo: 1\n", "sub/c.yaml": generated, "sub/d.yaml": strings.Replace(hpaHead, "/v2", "/v2beta1", 1),
		} {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		}

		out, advice, code := execute(t, "", "-R", "-f", dir)

		assert.Equal(t, cli.ExitFound, code)
		assert.Equal(t, 2, strings.Count(out, "kind: AutoScaler"))
		assert.Contains(t, out, "a.yaml:2:1: HorizontalPodAutoscaler production/other\n")
		assert.Regexp(t, `(?s)Ready to apply: 1\n.*To review: 1\n.*b.yaml:2:1: ScaledObject production/web\n  Not converted: 1\n.*d.yaml:2:1: .*v2beta1.*HPAs skipped .*: 1\n$`, advice)
	})
	t.Run("skips the files of a repository that are not manifests", func(t *testing.T) {
		dir := t.TempDir()
		require.NoError(t, os.MkdirAll(filepath.Join(dir, "chart", "templates"), 0o700))
		for name, text := range map[string]string{
			"hpa.yaml": other, "old.yaml": hpaHead, "kustomization.yaml": "{resources: [hpa.yaml], patches: [{path: patch.yaml}]}",
			"patch.yaml":       "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: other, namespace: production}, spec: {maxReplicas: 5}}",
			"chart/Chart.yaml": "apiVersion: v2\nname: shop", "chart/values.yaml": "replicas: 2",
			"chart/templates/hpa.yaml": "{{- if .Values.hpa }}" + hpaHead + "{{- end }}\n",
		} {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		}

		out, advice, code := execute(t, "", "-R", "-f", dir, "--exclude", "old.yaml")

		assert.Zero(t, code, advice)
		assert.Equal(t, 1, strings.Count(out, "kind: AutoScaler"))
		assert.Regexp(t, `not rendered: 1\n.*templates/hpa.yaml`, advice)
	})
	t.Run("fails if a part of the input is unreadable", func(t *testing.T) {
		out, advice, code := run(t, other+"---\nkind: ScaledObject\n\tspec: [")
		assert.Equal(t, cli.ExitError, code)
		assert.Contains(t, out, "name: other\n")
		assert.Contains(t, advice, "invalid YAML")
	})
	t.Run("selects one by name", func(t *testing.T) {
		a, _, _ := drafted(t, hpaHead+"---"+other, "hpa/other")
		assert.Equal(t, "other", a.Name)

		a, _, _ = drafted(t, hpaHead+"---"+withMetadata(hpaHead, "{name: web, namespace: staging}"), "hpa/web", "-n", "staging")
		assert.Equal(t, "staging", a.Namespace)

		_, complaint, code := run(t, hpaHead+"---"+other, "so/other")
		assert.Equal(t, cli.ExitError, code)
		assert.Contains(t, complaint, `has no ScaledObject named "other", only hpa/other, hpa/web`)
	})
	t.Run("points from a generated HPA to its owner", func(t *testing.T) {
		_, _, advice := drafted(t, generated)
		assert.Contains(t, advice, `owned by ScaledObject "web"`)
	})
	t.Run("warns about drafts that collide", func(t *testing.T) {
		_, advice, _ := run(t, hpaHead+"---"+kedaHead+cpuTrigger)
		assert.Contains(t, advice, "has the same name")
		_, advice, _ = run(t, hpaHead+"---"+withMetadata(hpaHead, "{name: second, namespace: production}"))
		assert.Contains(t, advice, "scales the same workload")
		_, advice, _ = run(t, hpaHead+"---"+withMetadata(strings.Replace(hpaHead, "Deployment", "StatefulSet", 1), "{name: second, namespace: production}"))
		assert.NotContains(t, advice, "scales the same")
	})
}

func TestReport(t *testing.T) {
	t.Run("goes live through the manifest", func(t *testing.T) {
		_, _, advice := drafted(t, hpaHead)
		for _, step := range []string{"kubectl apply -f draft.yaml", "Set dryRun: false in the manifest", "kubectl -n production delete hpa web", "could not show", "--for=condition=MetricsAvailable", "wait scalebinding/web"} {
			assert.Contains(t, advice, step)
		}
		assert.NotContains(t, advice, "patch")
	})
	t.Run("checks the metrics before the dry run ends", func(t *testing.T) {
		_, _, advice := drafted(t, hpaHead)
		dryRun, _, _ := strings.Cut(advice, "Set dryRun: false")
		assert.Contains(t, dryRun, "kubectl -n production wait autoscaler/web --for=condition=MetricsAvailable")
	})
	t.Run("escapes control characters", func(t *testing.T) {
		for _, manifest := range []string{
			strings.ReplaceAll(metric(`{type: AverageValue, value: 1}`), "name: q", `name: "q\e[2J\nerror: x"`),
			kedaHead + `  triggers: [{type: "x\e[2J\nerror: y", name: "z\e"}]`,
			kedaHead + `  triggers: [{type: cpu, name: "z\e\nerror", metadata: {value: "1", "\e": x}}]`,
		} {
			_, advice, _ := run(t, manifest)
			assert.Contains(t, advice, `\x1b`)
			assert.NotRegexp(t, "\x1b|\nerror", advice)
		}
	})
}

func TestFC13_AnExtremeQuantityIsAnErrorAtOnce(t *testing.T) {
	for name, tc := range map[string]struct{ manifest, want string }{
		"a mean":                 {metric(`{type: AverageValue, averageValue: "1e-2147483648"}`), "spec.metrics[0].external.target.averageValue"},
		"a value":                {metric(`{type: Value, value: 2E6024865272343}`), "spec.metrics[0].external.target.value"},
		"a tolerance":            {hpaHead + "  behavior: {scaleUp: {tolerance: 2E6024865272343}}\n", "spec.behavior.scaleUp.tolerance"},
		"after a no-break space": {metric(`{type: Value, value: "\u00a01e-2147483648"}`), "spec.metrics[0].external.target.value"},
		"in an annotation":       {hpaV1(metricsAnnotation, `[{"type":"Pods","pods":{"metricName":"q","TARGETAVERAGEVALUE":"1e-2147483648"}}]`), "[0].pods.TARGETAVERAGEVALUE"},
		"in a trigger":           {kedaHead + `  triggers: [{type: memory, metricType: AverageValue, metadata: {value: "1e-2147483648"}}]`, "spec.triggers[0].metadata.value"},
		"that of KEDA's":         {kedaHead + `  advanced: {horizontalPodAutoscalerConfig: {behavior: {scaleDown: {tolerance: "1e-2147483648"}}}}`, "spec.advanced.horizontalPodAutoscalerConfig.behavior.scaleDown.tolerance"},
	} {
		t.Run(name, func(t *testing.T) {
			out, complaint, code := run(t, tc.manifest)

			assert.Equal(t, cli.ExitError, code)
			assert.Empty(t, out)
			assert.Contains(t, complaint, tc.want+" is not a valid quantity")
		})
	}
	_, _, code := run(t, strings.Replace(metric(`{type: Value, value: "1e-2147483648"}`), "spec:", "Spec:", 1))
	assert.Equal(t, cli.ExitError, code, "Spec is not spec")
}

func TestNamesThatEndInCommandsAreValid(t *testing.T) {
	for name, tc := range map[string]struct{ metadata, want string }{
		"commands":                         {`{name: "w\e[2J; rm -rf ~ $(id)", namespace: production}`, `metadata.name "w\x1b[2J; rm -rf ~ $(id)": a lowercase RFC 1123 subdomain`},
		"commands in the namespace":        {`{name: web, namespace: "a; id"}`, `metadata.namespace "a; id": a lowercase RFC 1123 label`},
		"another key of the same name":     {`{name: web, Name: "w; id"}`, ""},
		"no name":                          {`{namespace: production}`, "metadata.name is missing"},
		"a name that is not a string":      {`{name: 1, namespace: production}`, "metadata.name is 1, which is not a string"},
		"a namespace that is not a string": {`{name: web, namespace: n}`, "metadata.namespace is false, which is not a string: quote it"},
	} {
		for _, head := range []string{hpaHead, kedaHead + cpuTrigger} {
			t.Run(name, func(t *testing.T) {
				out, complaint, code := run(t, strings.Replace(head, "{name: web, namespace: production}", tc.metadata, 1))

				assert.NotContains(t, complaint, "delete hpa w;")
				assert.NotContains(t, complaint, "delete scaledobject w;")
				if tc.want == "" {
					assert.Zero(t, code)
					return
				}
				assert.Equal(t, cli.ExitError, code)
				assert.Empty(t, out)
				assert.Contains(t, complaint, "error: stdin:2:1: ")
				assert.Contains(t, complaint, tc.want)
			})
		}
	}
	_, complaint, code := run(t, strings.Replace(hpaHead, ", namespace: production", "", 1), "-n", "a; id")
	assert.Equal(t, cli.ExitError, code)
	assert.Contains(t, complaint, "RFC 1123 label")
}

func TestCompletionOffersThePrefixes(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	for typed, want := range map[string]string{"": "hpa/\nscaledobject/\n:6\n", "hpa/": ":4\n"} {
		var out, complaint bytes.Buffer
		c := handover.Command(cli.Streams{Out: &out, Err: &complaint})
		c.SetOut(&out)
		c.SetArgs([]string{"__complete", typed})
		require.NoError(t, c.Execute())
		assert.Equal(t, want, out.String())
	}
}

func TestTheExamplesOfTheDocsAreTranslated(t *testing.T) {
	text, err := os.ReadFile(filepath.Join("..", "..", "..", "..", "docs", "tasks", "handover.md"))
	require.NoError(t, err)
	examples := strings.Split(string(text), "```yaml given\n")[1:]
	require.Len(t, examples, 2)
	for _, rest := range examples {
		manifest, _, _ := strings.Cut(rest, "```")

		a, _, _ := drafted(t, manifest)

		assert.Equal(t, "order-service", a.Spec.TargetRef.Name)
		assert.NotEmpty(t, a.Spec.Metrics)
	}
}

func TestMisspelledKind(t *testing.T) {
	for kind, misspelled := range map[string]string{
		"HorizontalPodAutoScaler": strings.Replace(hpaHead, "Autoscaler", "AutoScaler", 1),
		"Scaledobject":            strings.Replace(kedaHead, "ScaledObject", "Scaledobject", 1),
	} {
		t.Run("is named without failing the command for a "+kind, func(t *testing.T) {
			_, report, code := run(t, hpaHead+"---"+misspelled)
			assert.Zero(t, code)
			assert.Regexp(t, `^warning: .*:10:1: .* has no kind "`+kind+`", so the object was skipped`, report)
		})
	}
	t.Run("is not suspected of KEDA's other kinds", func(t *testing.T) {
		_, report, _ := run(t, hpaHead+"---"+strings.Replace(kedaHead, "ScaledObject", "TriggerAuthentication", 1))
		assert.NotContains(t, report, "warning")
	})
}
