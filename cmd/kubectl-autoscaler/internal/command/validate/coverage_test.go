package validate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

// coverageOf returns "checked/all" for the autoscalers, and then the unread input.
func coverageOf(report jsonReport) string {
	checked := len(report.Autoscalers.Checked)
	text := fmt.Sprintf("%d/%d", checked, checked+len(report.Autoscalers.NotChecked))
	for _, u := range report.Unread {
		text += fmt.Sprintf(", %s %s", u.Cause, filepath.ToSlash(u.File))
	}
	return text
}

func linesOf(t *testing.T, args ...string) []string {
	t.Helper()
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	_, out, errs := run(t, "", args...)
	return strings.Split(strings.TrimSpace(out+errs), "\n")
}

func TestCoverage(t *testing.T) {
	const remote = "resources: ['https://tool.invalid/install.yaml']\n"
	for name, tc := range map[string]struct {
		files tree
		want  string
	}{
		"an HPA with its workload":    {oneFile(webHPA, uncounted), "1/1"},
		"an HPA without it":           {oneFile(webHPA), "0/1"},
		"an HPA without a target":     {oneFile(webObject("autoscaling/v2", "HorizontalPodAutoscaler")), "0/1"},
		"a broken HPA after another":  {oneFile(webHPA, uncounted, hpaWith("x: [")), "1/1, file all.yaml"},
		"an HPA with a wrong version": {oneFile(edited(webHPA, "autoscaling/v2", "v2")), "0/0, file all.yaml"},
		"an HPA without a version":    {oneFile(edited(webHPA, "apiVersion: auto", "apiversion: auto")), "0/0, file all.yaml"},
		"a kind that is computed":     {oneFile(edited(webHPA, "HorizontalPodAutoscaler", "{{ kind }}")), "0/0, file all.yaml"},
		"an HPA within an object":     {oneFile(webObject("v1", "Template", edited(webHPA, "\n", "\n  "))), "0/0, file all.yaml"},
		"other formats": {
			tree{"a.tpl": webHPA, "b.tf": `resource "kubernetes_horizontal_pod_autoscaler_v2" "web" {}`, "c.jsonnet": "{kind: 'ScaledObject'}"},
			"0/0, file a.tpl, file b.tf, file c.jsonnet",
		},
		"releases": {
			tree{"a.yaml": webObject("helm.toolkit.fluxcd.io/v2", "HelmRelease"), "b.yaml": applicationWith("source: {chart: web}"), "c/kustomization.yaml": "helmCharts: [{name: web}]"},
			"0/0, helm-release a.yaml, helm-release b.yaml, helm-release c/kustomization.yaml",
		},
		"values without a chart":       {tree{"on.yaml": "autoscaling:\n  # a comment\n  enabled: true", "off.yaml": "autoscaling: {enabled: false, maxReplicas: 9}"}, "0/0, values on.yaml"},
		"a chart that is not rendered": {webChart, "0/0, chart web/Chart.yaml"},
		"a chart with a dependency":    {tree{"Chart.yaml": chartNamed("web", "{name: service}")}, "0/0, chart Chart.yaml"},
		"a patch for a remote HPA":     {tree{"a/kustomization.yaml": remote + "patches: [{path: hpa.yaml}]", "a/hpa.yaml": webHPA}, "0/0, kustomization a/kustomization.yaml"},
		"mere references": {
			tree{
				"README.md": webHPA, "old.yaml": "# " + edited(webHPA, "\n", "\n# "), "node_modules/a.js": webHPA, "excluded.tpl": webHPA,
				"canary.yaml": webObject("flagger.app/v1beta1", "Canary", "autoscalerRef: {kind: HorizontalPodAutoscaler}"),
				"crd.yaml":    webObject("apiextensions.k8s.io/v1", "CustomResourceDefinition", "names: {kind: ScaledObject}", "scaleTargetRef: {}"),
				"config.yaml": "managers: [{kind: ScaledObject, name: spec.scaleTargetRef.name}]\nmaxReplicas: 9",
				"names.yaml":  "nameReference: [{fieldSpecs: [{kind: ScaledObject, path: spec/scaleTargetRef/name}]}]",
			},
			"0/0",
		},
	} {
		t.Run("accounts for "+name, func(t *testing.T) {
			enter(t, tc.files, tree{"other.yaml": "a: 1"})
			code, report := reported(t, "", ".", "--render-charts=false", "--exclude", "excluded.*")
			assert.Equal(t, cli.ExitOK, code)
			assert.Equal(t, tc.want, coverageOf(report))
		})
	}
	t.Run("takes one line for each cause, in every format", func(t *testing.T) {
		enter(t, webChart, tree{"a.tpl": webHPA, "b.tpl": webHPA, "c.tpl": webHPA, "d.tpl": webHPA, "hpa.yaml": webHPA})
		lines := linesOf(t, ".", "--render-charts=false")
		require.Len(t, lines, 4)
		assert.Contains(t, lines[0], "kubectl autoscaler audit")
		assert.Equal(t, "not checked: 1 chart: web/Chart.yaml; remove --render-charts=false", lines[1])
		assert.Contains(t, lines[2], "a.tpl, b.tpl, c.tpl and 1 more")
		assert.Contains(t, lines[3], "; 0 autoscalers checked against their workloads, 1 autoscaler, 1 chart and 4 files not checked")
		for _, format := range []string{"github", "sarif"} {
			assert.Contains(t, strings.Join(linesOf(t, ".", "--render-charts=false", "-o", format), "\n"), lines[1])
		}
	})
	t.Run("lists other skipped input only on request", func(t *testing.T) {
		enter(t, oneFile(webHPA, uncounted), tree{"tool/kustomization.yaml": remote, "cache.yaml": edited(deploymentWith("replicas: ${N}"), "web", "cache"), "ci.yaml": "a: 1"})
		lines := linesOf(t, ".")
		require.Len(t, lines, 1)
		assert.Contains(t, lines[0], "3 files skipped: 0 errors, 0 warnings, 0 notes")
		assert.Regexp(t, `(?s)the variable \$\{N\}.*is remote.*skipped: ci.yaml`, strings.Join(linesOf(t, ".", "--show-skipped"), "\n"))
	})
	t.Run("names a link to a folder that is not read", func(t *testing.T) {
		enter(t, below("repo/a", oneFile(webHPA, uncounted)), below("repo-x", oneFile(webHPA, uncounted)))
		require.NoError(t, os.Symlink("a", "repo/inside"))
		require.NoError(t, os.Symlink("../repo-x", "repo/outside"))
		for argument, want := range map[string]string{"-R": "1/1, path repo/outside", "repo/outside": "2/2", "--exclude=outside": "1/1"} {
			_, report := reported(t, "", "repo", argument)
			assert.Equal(t, want, coverageOf(report), argument)
		}
	})
	for text, cause := range map[string]string{"": "is empty", "resource: [all.yaml]": `unknown field "resource"`, "resources: [al.yaml]": "does not exist"} {
		t.Run("shows a kustomization next to an autoscaler with the note "+cause, func(t *testing.T) {
			enter(t, oneFile(webHPA, uncounted), tree{"kustomization.yaml": text})
			assert.Regexp(t, "^kustomization.yaml: note: this kustomization was skipped: .*"+cause, linesOf(t, ".")[0])
		})
	}
	t.Run("shows a broken object next to an autoscaler", func(t *testing.T) {
		enter(t, oneFile(webHPA, uncounted, budgetWith("x: [")))
		assert.Contains(t, linesOf(t, ".")[0], "this was skipped: invalid YAML")
	})
	for _, typo := range []string{"apiVersion:\u00a0policy/v1", "apiVersion: \u00a0policy/v1", "apiVersion: policy/v1\u00a0"} {
		t.Run(fmt.Sprintf("points at the no-break space in %+q", typo), func(t *testing.T) {
			enter(t, oneFile(webHPA, edited(budgetWith("minAvailable: 1"), "apiVersion: policy/v1", typo)))
			assert.Regexp(t, `all.yaml:6:\d+: note: .*U\+00A0`, strings.Join(linesOf(t, "."), "\n"))
		})
	}
}

func TestUnreadSettings(t *testing.T) {
	cases := map[string]struct{ text, cause string }{
		"sorted.yaml":    {"web:\r\n  autoscaling:\r\n    behavior:\r\n      enabled: false\r\n\r\n    enabled: true\r\n", "values"},
		"range.yaml":     {"hpa:\n  min: 2\n  max: 5", "values"},
		"pasted.yaml":    {"autoscaling:\n\u00a0\u00a0enabled: true", "values"},
		"parameter.yaml": {applicationWith(`source: {helm: {parameters: [{name: autoscaling.enabled, value: "true"}]}}`), "values"},
		"values.tpl":     {"autoscaling:\n  enabled: ${scaled}", "values"},
		"prod.gotmpl":    {"autoscaling:\n  enabled: true", "values"},
		"deploy.sh":      {"helm upgrade web shop/web --set autoscaling.enabled=true", "values"},
		"release.tf":     {`resource "helm_release" "web" {}`, "helm-release"},
		"autoscale.sh":   {"kubectl -n shop autoscale deployment web --max=5", "file"},
		"validate.sh":    {"kubectl autoscaler validate .\n# kubectl autoscale deployment web", ""},
		"web-1.0.0.tgz":  {"\x1f\x8b\x00", "path"},
		"backup.tgz":     {"\x1f\x8b\x00", ""},
		"off.yaml":       {"autoscaling:\n  cpu: 70\n  maxReplicas: 5\n  enabled: false", ""},
		"other-key.yaml": {"autoscaling:\n  cpu: 70\ningress:\n  enabled: true", ""},
		"empty-key.yaml": {"autoscaling:\nmax: 5", ""},
	}
	for name, tc := range cases {
		t.Run("accounts for "+name, func(t *testing.T) {
			enter(t, tree{name: tc.text, "other.yaml": "a: 1"})
			_, report := reported(t, "", ".")
			want := "0/0"
			if tc.cause != "" {
				want += ", " + tc.cause + " " + name
			}
			assert.Equal(t, want, coverageOf(report))
		})
	}
}

func TestUnreadAdvice(t *testing.T) {
	for name, next := range map[string]string{"workload": uncounted, "Service": webObject("v1", "Service", "type: ClusterIP")} {
		t.Run("names the separator that is missing before a "+name, func(t *testing.T) {
			enter(t, oneFile(webHPA+next))
			assert.Regexp(t, `not checked: 1 file .*---`, strings.Join(linesOf(t, "."), "\n"))
		})
	}
	for _, field := range []string{"minAvailable", "maxUnavailable"} {
		t.Run("notes a budget's "+field+" in quotes, and fails nothing", func(t *testing.T) {
			enter(t, oneFile(webHPA, uncounted, budgetWith(field+`: "1"`)))
			assert.Regexp(t, "note: .*spec."+field+": .*remove the quotes", linesOf(t, ".", "--warnings-as-errors")[0])
		})
	}
	t.Run("notes a budget that cannot be decoded", func(t *testing.T) {
		enter(t, oneFile(webHPA, uncounted, budgetWith("minAvailable: 0.5")))
		assert.Regexp(t, "note: .*cannot be decoded, so the budget was not checked", linesOf(t, ".")[0])
	})
	t.Run("notes a budget for too many workloads", func(t *testing.T) {
		objects := []string{webHPA, uncounted, budgetWith("maxUnavailable: 0")}
		for n := range 100 {
			objects = append(objects, edited(uncounted, "name: web", fmt.Sprint("name: web-", n)))
		}
		enter(t, oneFile(objects...))
		assert.Regexp(t, "note: .*more than 100 workloads, so the budget was not checked", linesOf(t, ".")[0])
	})
	t.Run("suggests audit for Terraform, and no flag that is already on", func(t *testing.T) {
		enter(t, tree{"a/hpa.tf": `resource "kubernetes_horizontal_pod_autoscaler_v2" "web" {}`})
		text := strings.Join(linesOf(t, "."), "\n")
		assert.Contains(t, text, runAudit)
		assert.NotContains(t, text, "-R")
	})
}

func TestLevels(t *testing.T) {
	for flag, autoscaler := range map[string]string{"--checks-as-errors": webHPA, "--warnings-as-errors": webCPU} {
		t.Run("what fails "+flag+" is an error, except in JSON", func(t *testing.T) {
			enter(t, oneFile(counted, autoscaler))
			lines := linesOf(t, ".", flag)
			require.Len(t, lines, 2)
			assert.Contains(t, lines[0], "all.yaml:5:3: error: ")
			assert.Contains(t, lines[1], ": 1 error, 0 warnings, 0 notes")
			assert.Regexp(t, `"ruleId": "set", +"level": "error"`, strings.Join(linesOf(t, ".", flag, "-o", "sarif"), ""))
			_, report := reported(t, "", ".", flag)
			assert.Zero(t, report.Summary.Errors)
			assert.Equal(t, 1, report.Summary.Failing)
			assert.True(t, report.Findings[0].Fails)
		})
	}
}

func TestDescription(t *testing.T) {
	t.Run("says once whose manual admission refers to", func(t *testing.T) {
		const want = "see docs/rollback.md in the autoscale-operator manual"
		for _, message := range []string{"see docs/rollback.md", want} {
			assert.Equal(t, want, (&check.Finding{Rule: check.RuleAdmission, Message: message}).Description())
		}
	})
}

func TestNamesStayText(t *testing.T) {
	t.Run("in SARIF's link syntax", func(t *testing.T) {
		_, out, _ := run(t, joined(counted, withMetadata(webHPA, "name: '[a](b)'")), "-", "-n", "shop", "-o", "sarif")
		var report sarifLog
		require.NoError(t, json.Unmarshal([]byte(out), &report))
		assert.Contains(t, report.Runs[0].Results[0].Message.Text, `\[a\](b)`)
	})
	t.Run("at the start of a line", func(t *testing.T) {
		enter(t, tree{"::notice::.yaml": joined(counted, webHPA)})
		assert.Regexp(t, `^\./::notice::`, linesOf(t, ".")[0])
	})
	t.Run("because Kustomize's log is discarded", func(t *testing.T) {
		enter(t, baseOf(tree{"a/kustomization.yaml": onBase + `vars: [{name: "A\n::notice::", objref: ` + appsRef + "}]"}, webHPA, uncounted))
		file, err := os.Create("stderr")
		require.NoError(t, err)
		defer file.Close()
		var logged bytes.Buffer
		defer log.SetOutput(log.Writer())
		defer func(stderr *os.File) { os.Stderr = stderr }(os.Stderr)
		log.SetOutput(&logged)
		os.Stderr = file

		assert.Equal(t, 1, outcome{}.check(t).Rendered)
		written, err := os.ReadFile("stderr")
		require.NoError(t, err)
		assert.Empty(t, logged.String()+string(written))
	})
}

func TestLimitRanges(t *testing.T) {
	t.Run("are rendered if that moves a budget to another namespace", func(t *testing.T) {
		enter(t, oneFile(inShop(webHPA), inShop(uncounted)), tree{
			"other/kustomization.yaml": "resources: [all.yaml]\nnamespace: other", "other/all.yaml": joined(limitRange, budgetWith("minAvailable: 1")),
		})
		assert.Equal(t, 1, outcome{}.check(t).Rendered)
	})
	for name, tc := range map[string]struct {
		workload, namespace string
		rendered, findings  int
	}{
		"are not rendered if no request is missing": {uncounted, "shop", 1, 0},
		"are rendered for the workload's namespace": {unrequested, "shop", 2, 0},
		"are not rendered for another namespace":    {unrequested, "other", 1, 1},
		"are rendered if the namespace is unknown":  {unrequested, "''", 2, 0},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, baseOf(tree{
				"shop/kustomization.yaml":   onBase + "namespace: shop",
				"limits/kustomization.yaml": "resources: [range.yaml]\nnamespace: " + tc.namespace, "limits/range.yaml": inShop(limitRange),
			}, webHPA, tc.workload))
			_, report := reported(t, "", ".")
			assert.Equal(t, tc.rendered, report.Summary.Rendered)
			assert.Len(t, report.Findings, tc.findings)
		})
	}
}
