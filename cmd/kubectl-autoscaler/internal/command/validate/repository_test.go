package validate

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

type tree = map[string]string

// enter writes the files to a new working directory. Later trees override earlier ones.
func enter(t *testing.T, trees ...tree) {
	t.Helper()
	t.Chdir(t.TempDir())
	all := tree{}
	for _, files := range trees {
		maps.Copy(all, files)
	}
	for name, text := range all {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
}

// outcome is what a run on the working directory must give. Each finding contains the text at its index.
type outcome struct {
	code     int
	findings []string
}

func (want outcome) check(t *testing.T, args ...string) jsonSummary {
	t.Helper()
	code, report := reported(t, "", append([]string{"-R", "-f", "."}, args...)...)
	var all []string
	for _, f := range report.Findings {
		text := (&check.Finding{Field: f.Field, Message: f.Message, Kustomization: f.Kustomization}).Description()
		all = append(all, fmt.Sprintf("%s:%d: %s: %s: %s", filepath.ToSlash(f.File), f.Line, f.Level, f.Object, text))
	}
	require.Len(t, all, len(want.findings), strings.Join(all, "\n"))
	for i, text := range want.findings {
		assert.Contains(t, all[i], text)
	}
	assert.Equal(t, want.code, code)
	return report.Summary
}

const (
	ownType = "apiVersion: autoscale.example.com/v1alpha1\nkind: AutoScaler\n"
	webCPU  = ownType + `metadata: {name: web}
spec:
  targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  maxReplicas: 20
  metrics:
  - {name: cpu, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}
`
	webDeployment = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {template: {spec: {containers: [{name: web, resources: {requests: {cpu: 1}}}]}}}\n"
	webHPA        = "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}\nspec: {maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}\n"
)

func inShop(text string) string {
	return strings.Replace(text, "metadata: {name: web}", "metadata: {name: web, namespace: shop}", 1)
}

func webWith(old, text string) string { return strings.Replace(webCPU, old, text, 1) }

func maxPatch(replicas int) string {
	return fmt.Sprintf("%smetadata: {name: web}\nspec:\n  maxReplicas: %d\n", ownType, replicas)
}

var base = tree{"base/kustomization.yaml": "resources: [web.yaml, deployment.yaml]\n", "base/web.yaml": webCPU, "base/deployment.yaml": webDeployment}

func TestRepository(t *testing.T) {
	t.Run("skips and counts the files that are not manifests", func(t *testing.T) {
		foreign := tree{
			".github/workflows/ci.yml":     "on: push\njobs: {a: {steps: [{run: '${{ x }}'}]}}\n",
			"chart/Chart.yaml":             "apiVersion: v2\nname: web\n",
			"chart/values.yaml":            "extraObjects:\n- " + strings.ReplaceAll(ownType, "\nkind", "\n  kind"),
			"chart/templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ .Release.Name }}\n",
			"ops.json":                     `[{"op": "remove", "path": "/spec/replicas"}]`,
			"tsconfig.json":                "{\n\t// a comment\n\t\"a\": 1,\n}",
			"playbook.yml":                 "--- !tag\n- hosts: all\n",
			"broken.yaml":                  "apiVersion: v1\nkind: ConfigMap\ndata: {a: [}\n",
			"empty.yaml":                   "",
		}
		enter(t, foreign, tree{"web.YAML": webCPU + "---\n" + webDeployment, ".git/x.yaml": ownType + "["})
		summary := outcome{}.check(t)
		assert.Equal(t, jsonSummary{Files: 1, Checked: 2, Skipped: len(foreign)}, summary)
	})
	for name, tc := range map[string]struct {
		files tree
		args  []string
		outcome
	}{
		"passes without any manifest":   {tree{"values.yaml": "a: 1"}, nil, outcome{}},
		"fails on broken YAML of ours":  {tree{"a/web.yaml": webCPU + "  x: [\n"}, nil, outcome{cli.ExitError, []string{"a/web.yaml:9: error: : invalid YAML"}}},
		"fails on broken JSON of ours":  {tree{"web.json": `{"apiVersion": "autoscale.example.com/v1alpha1", "kind": "AutoScaler"`}, nil, outcome{cli.ExitError, []string{"web.json:"}}},
		"fails on ours with no version": {tree{"web.yaml": webWith("apiVersion", "apiversion")}, nil, outcome{cli.ExitError, []string{"it has no apiVersion"}}},
		"fails on a file that is named": {tree{"values.txt": "a: 1", "a.yaml": ""}, []string{"-f", "values.txt"}, outcome{cli.ExitError, []string{"values.txt:1: error"}}},
		"notes a template of ours": {
			tree{"chart/Chart.yaml": "", "chart/templates/web.yaml": webWith("20", `"{{ .Values.max }}"`), "roles/web.yaml": webWith("20", "{{ max }}")}, nil,
			outcome{0, []string{"chart/templates/web.yaml:0: note: : this is a template", "roles/web.yaml:1: note: : this is a template"}},
		},
		"notes a variable of Flux and reports other errors": {
			tree{"a/web.yaml": webWith("20", "${MAX}\n  minReplicas: 2\n  onHold: true")}, nil,
			outcome{cli.ExitFound, []string{"a/web.yaml:6: note: AutoScaler default/web: spec.maxReplicas: the value contains the variable ${MAX}", `unknown field "spec.onHold"`}},
		},
		"leaves out what is excluded": {
			tree{"a/testdata/x.yaml": maxPatch(1), "docs/v1/bad/x.yaml": maxPatch(1), "b/x.draft.yaml": maxPatch(1), "c/x.yaml": maxPatch(1), "d/c/x.yaml": ownType + "["},
			[]string{"--exclude", "testdata/", "--exclude", "docs/**/x.yaml", "--exclude", "*.draft.yaml", "--exclude", "./c"}, outcome{cli.ExitError, []string{"d/c/x.yaml"}},
		},
		"keeps the folders of two clusters apart": {
			tree{"staging/web.yaml": inShop(webCPU) + "---\n" + inShop(webDeployment), "prod/web.yaml": inShop(webHPA) + "---\n" + inShop(webDeployment)}, nil, outcome{},
		},
		"warns of a container without a request": {
			tree{"web.yaml": webCPU + "---\n" + strings.Replace(webDeployment, "cpu: 1", "memory: 1e-2147483648", 1)}, nil, outcome{cli.ExitFound, []string{"the pod template lacks a cpu request"}},
		},
		"keeps folders without a namespace apart": {tree{"a/web.yaml": webCPU, "b/hpa.yaml": webHPA, "c/web.yaml": webDeployment}, nil, outcome{}},
		"finds a conflict between folders of one namespace": {
			tree{"a/web.yaml": inShop(webCPU), "b/hpa.yaml": inShop(webHPA), "c/web.yaml": inShop(webDeployment)}, nil,
			outcome{cli.ExitFound, []string{`HorizontalPodAutoscaler "web" already scales Deployment "web"`}},
		},
		"does not hold a guessed namespace against a profile": {
			tree{"a/web.yaml": strings.Replace(autoscaler("web", "web"), ", namespace: production", "", 1) + "---\n" + webDeployment, "load.yaml": profile, "values.yaml": "config: {}"},
			[]string{"--config", "values.yaml"}, outcome{0, []string{`the object has no namespace, so the allowedNamespaces of MetricProfile "load" were not checked`}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, tc.files)
			tc.check(t, tc.args...)
		})
	}
}

func TestArguments(t *testing.T) {
	overlay := tree{"prod/kustomization.yaml": "resources: [../base]\npatches: [{path: max.yaml}]\n", "prod/max.yaml": maxPatch(5000), "values.yaml": "a: 1"}
	for name, tc := range map[string]struct {
		files string
		code  int
		want  string
	}{
		"renders a kustomization that is named":  {"prod/kustomization.yaml", cli.ExitFound, "the platform allows at most 1000"},
		"applies a patch that is named with it":  {"prod/kustomization.yaml,prod/max.yaml", cli.ExitFound, "the platform allows at most 1000"},
		"suggests -R if a folder has no objects": {".", cli.ExitOK, "use -R"},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, base, overlay)
			code, report := reported(t, "", "-f", tc.files)
			assert.Equal(t, tc.code, code)
			require.Len(t, report.Findings, 1)
			assert.Contains(t, report.Findings[0].Message, tc.want)
		})
	}
}

func TestHPAFields(t *testing.T) {
	for text, want := range map[string]string{
		"scaleTargetRef: {name: web}":                              "spec.targetRef",
		"behavior: {scaleDown: {stabilizationWindowSeconds: 300}}": "spec.behavior.scaleDownStabilizationSeconds",
		"behavior: {scaleUp: {tolerance: '0.1'}}":                  "spec.behavior.toleranceUp",
	} {
		t.Run("names the counterpart of "+text, func(t *testing.T) {
			enter(t, tree{"web.yaml": webCPU + "  " + text + "\n---\n" + webDeployment})
			outcome{cli.ExitFound, []string{"unknown field", "this is a field of an HPA; in an AutoScaler, use " + want}}.check(t)
		})
	}
}

func TestKustomize(t *testing.T) {
	const overlay = "namespace: prod\nresources: [../base]\n"
	const tooMany = "error: AutoScaler prod/web: spec.maxReplicas: Invalid value: 5000: the platform allows at most 1000"
	const jsonPatch = "- {op: replace, path: /spec/maxReplicas, value: 5000}\n"
	t.Run("renders each overlay and not their base", func(t *testing.T) {
		enter(t, base, tree{
			"base/web.yaml":              webWith("  maxReplicas: 20\n", ""),
			"prod/kustomization.yaml":    overlay + "patches:\n- path: max.yaml\n- {path: min.yaml, target: {kind: AutoScaler}}\n",
			"prod/max.yaml":              maxPatch(40),
			"prod/min.yaml":              "- {op: add, path: /spec/minReplicas, value: 4}\n",
			"prod-eu/kustomization.yaml": overlay + "patches: [{path: max.yaml, target: {kind: AutoScaler}}]\n",
			"prod-eu/max.yaml":           "kind: AutoScaler\nmetadata: {name: any}\nspec: {maxReplicas: 9}\n",
		})
		summary := outcome{}.check(t)
		assert.Equal(t, 2, summary.Rendered)
		assert.Equal(t, 4, summary.Checked)
	})
	for name, tc := range map[string]struct {
		files tree
		outcome
	}{
		"points at the patch that sets a value": {
			tree{"prod/kustomization.yaml": overlay + "patchesStrategicMerge: [max.yaml]\ncommonLabels: {a: b}\n", "prod/max.yaml": maxPatch(5000)},
			outcome{cli.ExitFound, []string{"prod/max.yaml:5: " + tooMany}},
		},
		"points at the base, once for all overlays": {
			tree{"base/web.yaml": webWith("20", "5000"), "a/kustomization.yaml": overlay, "b/Kustomization": overlay},
			outcome{cli.ExitFound, []string{"base/web.yaml:6: " + tooMany}},
		},
		"points at the kustomization for a JSON patch": {
			tree{"prod/kustomization.yaml": overlay + "patchesJson6902: [{path: max.yaml, target: {kind: AutoScaler, name: web}}]\n", "prod/max.yaml": jsonPatch},
			outcome{cli.ExitFound, []string{"prod/kustomization.yaml:1: " + tooMany}},
		},
		"applies replacements after JSON patches": {
			tree{
				"prod/kustomization.yaml": overlay + "configMapGenerator: [{name: sizes, literals: [max=5000]}]\n" +
					"patchesJson6902: [{path: max.yaml, target: {kind: AutoScaler, name: web}}]\n" +
					"replacements: [{source: {kind: ConfigMap, fieldPath: data.max}, targets: [{select: {kind: AutoScaler}, fieldPaths: [spec.maxReplicas]}]}]\n",
				"prod/max.yaml": strings.Replace(jsonPatch, "5000", "10", 1),
			},
			outcome{cli.ExitFound, []string{"prod/kustomization.yaml:1: " + tooMany}},
		},
		"applies a component": {
			tree{"prod/kustomization.yaml": overlay + "components: [../big]\n", "big/kustomization.yaml": "kind: Component\npatches: [{path: max.yaml}]\n", "big/max.yaml": maxPatch(5000)},
			outcome{cli.ExitFound, []string{"big/max.yaml:5: " + tooMany}},
		},
		"applies a built-in transformer": {
			tree{
				"prod/kustomization.yaml": overlay + "transformers: [t.yaml]\n", "prod/max.yaml": maxPatch(5000),
				"prod/t.yaml": "apiVersion: builtin\nkind: PatchTransformer\nmetadata: {name: t}\npath: max.yaml\n",
			},
			outcome{cli.ExitFound, []string{"prod/max.yaml:5: " + tooMany}},
		},
		"renders without Helm charts and missing secrets": {
			tree{"prod/kustomization.yaml": overlay + "helmCharts: [{name: db}]\nsecretGenerator: [{name: s, envs: [.env]}]\npatches: [{path: max.yaml}]\n", "prod/max.yaml": maxPatch(5000)},
			outcome{cli.ExitFound, []string{tooMany}},
		},
		"notes what needs a Helm chart": {
			tree{"prod/kustomization.yaml": "helmCharts: [{name: web}]\npatches: [{path: max.yaml}]\n", "prod/max.yaml": maxPatch(9)},
			outcome{0, []string{"prod/kustomization.yaml:0: note: : this kustomization was skipped, because it cannot be rendered without its Helm charts"}},
		},
		"sees that an overlay removes the HPA": {
			tree{
				"old/kustomization.yaml": "resources: [all.yaml]\n", "old/all.yaml": inShop(webHPA) + "---\n" + inShop(webDeployment), "new/web.yaml": inShop(webCPU),
				"new/kustomization.yaml": "resources: [../old, web.yaml]\npatches: [{path: no-hpa.yaml}]\n", "new/no-hpa.yaml": inShop(webHPA) + "$patch: delete\n",
			},
			outcome{},
		},
		"checks the profile of another kustomization": {
			tree{"base/web.yaml": autoscaler("web", "web"), "prod/kustomization.yaml": overlay, "platform/kustomization.yaml": "namespace: x\nresources: [p.yaml]\n", "platform/p.yaml": profile},
			outcome{cli.ExitFound, []string{"endpoint", `MetricProfile "load" does not allow namespace "prod"`}},
		},
		"skips patches that nothing applies": {
			tree{"big/kustomization.yaml": "kind: Component\npatches: [{path: max.yaml}]\n", "big/max.yaml": maxPatch(9), "base/old.yaml": maxPatch(9)},
			outcome{0, []string{"base/old.yaml:1: note: : this looks like a patch"}},
		},
		"ignores a broken kustomization of others": {tree{"db/kustomization.yaml": "resources: [db.yaml]\nreplicaz: []\n", "db/db.yaml": webDeployment}, outcome{}},
		"notes a missing base, which may have our kinds": {
			tree{"prod/kustomization.yaml": "resources: [../bsae]\n"},
			outcome{0, []string{"prod/kustomization.yaml:0: note: : this kustomization was skipped: it refers to ../bsae, which does not exist"}},
		},
		"notes an empty kustomization": {
			tree{"db/kustomization.yaml": "", "db/db.yaml": webDeployment}, outcome{0, []string{"db/kustomization.yaml:0: note: : this kustomization was skipped: kustomization.yaml is empty"}},
		},
		"notes one that has only a misspelled key": {
			tree{"db/kustomization.yaml": "resource: [db.yaml]\n", "db/db.yaml": webDeployment}, outcome{0, []string{`unknown field "resource"`}},
		},
		"notes one whose misspelled key leaves it without resources": {
			tree{"db/kustomization.yaml": "namespace: db\nresource: [db.yaml]\n", "db/db.yaml": webDeployment}, outcome{0, []string{`unknown field "resource"`}},
		},
		"notes a base that is a folder without a kustomization": {
			tree{"prod/kustomization.yaml": "resources: [../db]\n", "db/db.yaml": webDeployment}, outcome{0, []string{"skipped: it refers to the folder ../db"}},
		},
		"notes what a base lacks": {
			tree{"prod/kustomization.yaml": "resources: [../db]\n", "db/kustomization.yaml": "resources: [gone.yaml]\n"},
			outcome{0, []string{"db/kustomization.yaml:0: note: : this kustomization was skipped: it refers to gone.yaml"}},
		},
		"fails on a missing file": {
			tree{"prod/kustomization.yaml": overlay + "patches: [{path: gone.yaml}]\n"}, outcome{cli.ExitError, []string{"it refers to gone.yaml, which does not exist"}},
		},
		"fails on a patch without a target": {
			tree{"prod/kustomization.yaml": overlay + "patches: [{path: max.yaml}]\n", "prod/max.yaml": strings.Replace(maxPatch(9), "web", "api", 1)},
			outcome{cli.ExitError, []string{"prod/kustomization.yaml:0: error: : Kustomize cannot render this: no resource matches"}},
		},
		"fails on an unknown field":      {tree{"prod/kustomization.yaml": overlay + "patchs: []\n"}, outcome{cli.ExitError, []string{`unknown field "patchs"`}}},
		"reports a broken resource once": {tree{"base/web.yaml": webCPU + "  x: [\n", "prod/kustomization.yaml": overlay}, outcome{cli.ExitError, []string{"base/web.yaml:9: error"}}},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, base, tc.files)
			tc.check(t)
		})
	}
	t.Run("renders a base outside the given folder", func(t *testing.T) {
		enter(t, base, tree{"base/web.yaml": webWith("20", "5000"), "prod/kustomization.yaml": overlay})
		t.Chdir("prod")
		outcome{cli.ExitFound, []string{"../base/web.yaml:6: " + tooMany}}.check(t)
	})
}

func TestKustomizeStaysLocal(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer server.Close()
	programs := t.TempDir()
	ran := filepath.Join(programs, "ran")
	for _, name := range []string{"git", "helm", "docker", "plugin"} {
		require.NoError(t, os.WriteFile(filepath.Join(programs, name), []byte("#!/bin/sh\n: > "+ran+"\n"), 0o700))
	}
	t.Setenv("PATH", programs)
	builtin := func(kind, fields string) string {
		return fmt.Sprintf("transformers:\n- |\n  {apiVersion: builtin, kind: %s, metadata: {name: t}, %s}\n", kind, fields)
	}
	for text, isSkipped := range map[string]bool{
		"bases: ['URL/a/b.git//base?ref=v1']": true, "bases: ['URL/a.yaml']": true, "components: ['URL/a/b']": true,
		"patches: [{path: 'URL'}]": true, "patchesStrategicMerge: ['URL']": true, "patchesJson6902: [{path: 'URL', target: {name: web}}]": true,
		"crds: ['URL']": true, "configurations: ['URL']": true, "openapi: {path: 'URL'}": true, "replacements: [{path: 'URL'}]": true,
		"transformers: ['URL']": true, "transformers: [plugin.yaml]": true, "transformers: [../base]": true,
		builtin("PatchTransformer", "path: 'URL'"): true, builtin("PatchStrategicMergeTransformer", "paths: ['URL']"): true,
		builtin("ReplacementTransformer", "replacements: [{path: 'URL'}]"): true, builtin("ValueAddTransformer", "targetFilePath: 'URL'"): true,
		"configMapGenerator: [{name: a, files: ['a=URL']}]": false, "secretGenerator: [{name: a, env: 'URL'}]": false,
		"generators: [\"{apiVersion: builtin, kind: ConfigMapGenerator, metadata: {name: g}, envs: ['URL']}\"]":                 false,
		"generators: [\"{apiVersion: builtin, kind: HelmChartInflationGenerator, metadata: {name: g}, name: a, repo: 'URL'}\"]": false,
		"generators: [plugin.yaml, 'URL']": false, "validators: [plugin.yaml]": false, "helmCharts: [{name: a, repo: 'URL'}]": false,
	} {
		t.Run(text, func(t *testing.T) {
			enter(t, base, tree{
				"prod/kustomization.yaml": "resources: [../base]\n" + strings.ReplaceAll(text, "URL", strings.Replace(server.URL, "//", "//user:secret@", 1)),
				"prod/plugin.yaml":        "apiVersion: example.com/v1\nkind: Plugin\nmetadata:\n  name: p\n  annotations: {config.kubernetes.io/function: 'exec: {path: plugin}'}\n",
			})
			var want outcome
			if isSkipped {
				want.findings = []string{"so this kustomization was skipped"}
			}
			assert.Equal(t, 1, want.check(t).Rendered, "the base is checked if its overlay is not")
			_, out, _ := run(t, "", "-R", "-f", ".")
			assert.NotContains(t, out, "secret@")
			assert.Zero(t, requests.Load())
			assert.NoFileExists(t, ran)
		})
	}
}

func TestConfig(t *testing.T) {
	withMetric := func(metric string) tree {
		return tree{"web.yaml": webCPU + "  - " + metric + "\n---\n" + webDeployment}
	}
	const requests = "{name: rps, metricProfileRef: http-requests, targetPerReplica: 100}"
	const external = "{name: queue, external: {metric: {name: jobs}, target: {type: AverageValue, averageValue: 1k}}}"
	for name, tc := range map[string]struct {
		values string
		files  tree
		outcome
	}{
		"assumes the chart's profiles":       {"", withMetric(requests), outcome{}},
		"checks the parameters of those":     {"", withMetric(strings.Replace(requests, "}", ", parameters: {metric: up}}", 1)), outcome{cli.ExitFound, []string{"parameters"}}},
		"knows that the values install them": {"metricProfiles: {enabled: true}", withMetric(requests), outcome{}},
		"knows that the values do not":       {"replicaCount: 3", withMetric(requests), outcome{0, []string{"installs it only with metricProfiles.enabled"}}},
		"names the opt-in without values":    {"", withMetric(external), outcome{0, []string{"note: AutoScaler default/web: spec.metrics[1]: a metric of type External needs config.metricsAPIs.external"}}},
		"rejects a metrics API that is off":  {"config: {}", withMetric(external), outcome{cli.ExitFound, []string{"metricsAPIs.external"}}},
		"accepts one that is on":             {"config: {metricsAPIs: {external: true}}", withMetric(external), outcome{}},
		"keeps the chart's default endpoint": {"config: {limits: {maxReplicas: 10}}", tree{"p.yaml": profile}, outcome{}},
		"reads the values of a parent chart": {"autoscale-operator: {config: {limits: {maxReplicas: 10}}}", withMetric("{name: m, resource: {name: memory, target: {type: AverageValue, averageValue: 512Mi}}}"), outcome{cli.ExitFound, []string{"at most 10 replicas"}}},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, tc.files, tree{"values.txt": tc.values})
			if tc.values == "" {
				tc.check(t)
				return
			}
			tc.check(t, "--config", "values.txt")
		})
	}
}

func TestAllErrors(t *testing.T) {
	t.Run("reports the errors of every step at once", func(t *testing.T) {
		enter(t, tree{"web.yaml": webWith("  maxReplicas: 20\n", `  maxReplicas: 5000
  onHold: true
  dryRun: "yes"
  claimPolicy: Steal
  schedules: [{name: a, start: "61 * * * *", durationSeconds: 60, minReplicas: 3}]
`) + `  - {name: a, metricProfileRef: cpu, targetPerReplica: 0.5}
  - {name: b, metricProfileRef: cpu}
`})
		outcome{cli.ExitFound, []string{
			"at most 1000 replicas", `unknown field "spec.onHold"`, "spec.dryRun: Invalid value", "spec.claimPolicy: Unsupported value", "spec.schedules[0].start",
			`spec.metrics[1].targetPerReplica: Invalid value: 0.5: a fraction must be quoted: write "0.5"`, "spec.metrics[2].targetPerReplica",
		}}.check(t)
	})
	t.Run("does not take a field of the wrong type for a missing one", func(t *testing.T) {
		enter(t, tree{"web.yaml": webWith("  maxReplicas: 20\n", "  maxReplicas: 20\n  maxBusyWaitSeconds: 600\n") +
			"  - {name: busy, resource: {name: cpu}, busyThreshold: 0.5}\n"})
		outcome{cli.ExitFound, []string{`spec.metrics[1].busyThreshold: Invalid value: 0.5: a fraction must be quoted: write "0.5"`}}.check(t)
	})
}

func TestBusyThreshold(t *testing.T) {
	const busy = webCPU + "  - {name: busy, resource: {name: cpu}, busyThreshold: 200m}\n"
	for name, tc := range map[string]struct {
		values string
		notes  []string
	}{
		"may need marks if the configuration is unknown": {"", []string{"spec.metrics: unless config.markPods is set in the chart's values, this workload"}},
		"needs marks if the configuration has none":      {"config: {markPods: false}\n", []string{"spec.metrics: with a busyThreshold, this workload shrinks only"}},
		"needs nothing if the configuration has marks":   {"config: {markPods: true}\n", nil},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, tree{"web.yaml": busy, "web-deployment.yaml": webDeployment, "values.txt": tc.values})
			args := []string{"--warnings-as-errors"}
			if tc.values != "" {
				args = append(args, "--config", "values.txt")
			}
			outcome{cli.ExitOK, tc.notes}.check(t, args...)
		})
	}
	t.Run("is to be written without a percent sign", func(t *testing.T) {
		enter(t, tree{"web.yaml": webCPU + "  - {name: busy, resource: {name: cpu}, busyThreshold: 20%}\n"})
		_, out, _ := run(t, "", "-f", ".", "--namespace", "shop")
		assert.Contains(t, out, "with a Utilization target, write 20")
	})
}

func TestSARIF(t *testing.T) {
	uriOf := func(args ...string) string {
		t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
		_, out, _ := run(t, "", append(args, "-o", "sarif")...)
		var log sarifLog
		require.NoError(t, json.Unmarshal([]byte(out), &log))
		require.NotEmpty(t, log.Runs[0].Results)
		return log.Runs[0].Results[0].Locations[0].PhysicalLocation.ArtifactLocation.URI
	}
	enter(t, tree{"my apps/web.yaml": webCPU})
	root, err := os.Getwd()
	require.NoError(t, err)
	assert.Equal(t, "my%20apps/web.yaml", uriOf("-R", "-f", root), "an absolute path becomes relative")
	require.NoError(t, os.Mkdir(".git", 0o755))
	t.Chdir("my apps")
	assert.Equal(t, "my%20apps/web.yaml", uriOf("-f", "./web.yaml"), "paths start at the root of the checkout")

	t.Run("finds the root of a worktree, whose .git is a file", func(t *testing.T) {
		enter(t, tree{".git": "gitdir: ../shop/.git/worktrees/review\n", "apps/web.yaml": webCPU})
		t.Chdir("apps")
		assert.Equal(t, "apps/web.yaml", uriOf("-f", "web.yaml"))
	})
}

// BenchmarkRepository shows that the time per service does not depend on their number.
func BenchmarkRepository(b *testing.B) {
	for _, services := range []int{100, 1000} {
		b.Run(fmt.Sprint(services, " services"), func(b *testing.B) {
			root := b.TempDir()
			for service := range services {
				files := maps.Clone(base)
				files["prod/kustomization.yaml"], files["prod/max.yaml"] = "namespace: prod\nresources: [../base]\npatches: [{path: max.yaml}]\n", maxPatch(40)
				for name, text := range files {
					path := filepath.Join(root, fmt.Sprint(service), name)
					require.NoError(b, os.MkdirAll(filepath.Dir(path), 0o755))
					require.NoError(b, os.WriteFile(path, []byte(text), 0o600))
				}
			}
			for b.Loop() {
				streams := cli.Streams{Out: &strings.Builder{}, Err: &strings.Builder{}}
				require.Equal(b, cli.ExitOK, cli.Execute(b.Context(), Command(streams), streams, []string{"-R", "-f", root}))
			}
			b.ReportMetric(float64(b.Elapsed().Milliseconds())/float64(b.N*services), "ms/service")
		})
	}
}
