package validate

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/chart"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/chart/helm"
)

func TestMain(m *testing.M) {
	helm.ServeIfChild()
	ctrllog.SetLogger(logr.Discard())
	os.Exit(m.Run())
}

func chartNamed(name string, dependencies ...string) string {
	text := "apiVersion: v2\nversion: 1.0.0\nname: " + name + "\n"
	if len(dependencies) > 0 {
		text += "dependencies: [" + strings.Join(dependencies, ", ") + "]\n"
	}
	return text
}

func templateIf(condition, text string) string {
	return "{{- if " + condition + " }}\n" + text + "{{- end }}\n"
}

func withNameValue(text string) string { return edited(text, "name: web", "name: {{ .Values.name }} ") }

const (
	appTemplate   = "web/templates/app.yaml"
	hpaTemplate   = "web/templates/hpa.yaml"
	notesTemplate = "web/templates/NOTES.txt"
	endlessLoop   = "{{ range 1000000000000 }}{{ end }}"
	// countFault is the one fault of webChart.
	countFault = appTemplate + ":5 sets-replicas [web/values.yaml]; "
)

var webChart = tree{
	"web/Chart.yaml": chartNamed("web"), "web/values.yaml": "name: web\nscaled: true\n",
	appTemplate: withNameValue(counted), hpaTemplate: templateIf(".Values.scaled", withNameValue(webHPA)),
}

func below(folder string, files tree) tree {
	moved := tree{}
	for name, text := range files {
		moved[folder+"/"+name] = text
	}
	return moved
}

// resultBelow describes the findings and the coverage of the files whose paths have a prefix.
func resultBelow(report jsonReport, prefix string) string {
	var text string
	for _, f := range report.Findings {
		if strings.HasPrefix(f.File, prefix) {
			text += fmt.Sprintf("%s:%d %s %v; ", f.File, f.Line, cmp.Or(string(f.Check), string(f.Level)), f.Values)
		}
	}
	isElsewhere := func(a jsonAutoscaler) bool { return !strings.HasPrefix(a.File, prefix) }
	report.Autoscalers.Checked = slices.DeleteFunc(slices.Clone(report.Autoscalers.Checked), isElsewhere)
	report.Autoscalers.NotChecked = slices.DeleteFunc(slices.Clone(report.Autoscalers.NotChecked), isElsewhere)
	report.Unread = slices.DeleteFunc(slices.Clone(report.Unread), func(u jsonUnread) bool { return !strings.HasPrefix(u.File, prefix) })
	return strings.ReplaceAll(text+coverageOf(report), prefix, "")
}

// TestRenderCharts checks all its variations of webChart in one run, so they must not affect each other either.
func TestRenderCharts(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("rendering has used the network") }))
	defer server.Close()
	const off, fails = "name: web\nscaled: false\n", "0/0, chart-fails web/Chart.yaml"
	const skipped = hpaTemplate + ":0 note []; "
	const optionalWeb = "{name: web, version: 1.0.0, repository: 'file://../web', condition: web.enabled}"
	const unset, testPod = "{{ .Values.ingress.host }}", "apiVersion: v1\nkind: Pod\nmetadata:\n  annotations:\n    helm.sh/hook: test\n  name: "
	cases := map[string]struct {
		files tree
		want  string
	}{
		"names the template and the values": {nil, countFault + "1/1"},
		"reports a fault once for all values": {
			tree{"web/values.yaml": off, "web/values-a.yaml": "scaled: true\nname: a", "web/env/b.yaml": "\ufeffscaled: true\r\n", "web/prod.yaml": "scaled: true", "values-c.yaml": "scaled: true"},
			appTemplate + ":5 sets-replicas [values-c.yaml web/env/b.yaml web/prod.yaml web/values-a.yaml]; 1/1",
		},
		"takes no other file for values": {tree{"web/compose.yaml": "services: [", "values-db.yaml": "auth: {}", "web/values-excluded.yaml": "["}, countFault + "1/1"},
		"treats renderings as alternatives": {
			tree{appTemplate: uncounted, "web/values-keda.yaml": off, "web/templates/keda.yaml": templateIf(`and (not .Values.scaled) (.Capabilities.APIVersions.Has "keda.sh/v1alpha1")`, kedaWith())}, "2/2",
		},
		"finds two owners in one rendering": {tree{appTemplate: uncounted, "web/templates/keda.yaml": kedaWith()}, "web/templates/keda.yaml:0 two-owners [web/values.yaml]; 2/2"},
		"borrows no workload":               {tree{appTemplate: "{{/* none */}}"}, "0/1"},
		"tells the objects of a loop apart": {
			tree{"web/values-a.yaml": off, hpaTemplate: "", appTemplate: `{{ range list "a" "b" }}` + edited(joined("\n", unrequested, webHPA), "web", "{{ . }} ") + "{{ end }}"},
			strings.Repeat(appTemplate+":0 missing-request [web/values.yaml web/values-a.yaml]; ", 2) + "2/2",
		},
		"claims no line if two may be meant": {
			tree{appTemplate: deploymentWith("{{- if .Values.a }}", "replicas: 1", "{{- else }}", "replicas: 2", "{{- end }}")}, appTemplate + ":0 sets-replicas [web/values.yaml]; 1/1",
		},
		"runs admission":                       {tree{appTemplate: uncounted, hpaTemplate: webWith("20", "{{ 5000 }}")}, hpaTemplate + ":0 error [web/values.yaml]; 1/1"},
		"accepts a count for the installation": {tree{appTemplate: uncounted + templateIf(".Release.IsInstall", "  replicas: 2\n")}, "1/1"},
		"accepts a count that is looked up":    {tree{appTemplate: deploymentWith(`replicas: {{ lookup "apps/v1" "Deployment" "a" "web" | dig "spec" "replicas" 2 }}`)}, "1/1"},
		"expects no requests in test values":   {tree{appTemplate: unrequested, "web/values.yaml": off, "web/ci/hpa-values.yaml": "scaled: true"}, "1/1"},
		"does without the pipeline's values": {
			tree{"web/templates/job.yaml": webObject("batch/v1", "Job", `password: {{ required "set it" .Values.password }}`, "image: web:{{ .Values.tag }}")}, countFault + "1/1",
		},
		"includes a local library": {
			tree{
				"web/Chart.yaml": chartNamed("web", "{name: lib, version: 1.0.0, repository: 'file://../lib'}"), hpaTemplate: `{{ include "lib.hpa" . }}`,
				"lib/Chart.yaml": chartNamed("lib") + "type: library", "lib/templates/_hpa.tpl": "{{ define \"lib.hpa\" }}\n" + webHPA + "{{ end }}",
			},
			countFault + "1/1",
		},
		"includes a helper whose name has no underscore": {
			tree{hpaTemplate: `{{ include "hpa" . }}`, "web/templates/helpers/hpa.tpl": "{{ define \"hpa\" }}\n" + webHPA + "{{ end }}\n"}, countFault + "1/1",
		},
		"gives a dependency its parent's values": {
			tree{"web/values.yaml": off, "all/Chart.yaml": chartNamed("all", "{name: web, alias: shop, version: 1.0.0, repository: 'file://../web'}"), "all/values.yaml": "shop: {scaled: true}"},
			appTemplate + ":5 sets-replicas [all/values.yaml]; 1/1",
		},
		"checks a disabled dependency on its own": {tree{"all/Chart.yaml": chartNamed("all", optionalWeb), "all/values.yaml": "web: {enabled: false}"}, countFault + "1/1"},
		"checks one that its parent's parent disables": {
			tree{
				"shop/Chart.yaml": chartNamed("shop", optionalWeb), "all/values.yaml": "shop: {web: {enabled: false}}",
				"all/Chart.yaml": chartNamed("all", "{name: shop, version: 1.0.0, repository: 'file://../shop'}"),
			},
			countFault + "1/1",
		},
		"names the autoscaler of a disabled subchart": {
			tree{
				"web/Chart.yaml": chartNamed("web", "{name: a, version: 1.0.0, condition: a.enabled}"), "web/values.yaml": "{name: web, scaled: true, a: {enabled: false}}",
				"web/charts/a/Chart.yaml": chartNamed("a"), "web/charts/a/templates/hpa.yaml": webHPA,
			},
			countFault + "1/1, chart-autoscaler-off web/Chart.yaml",
		},
		"does without notes that do not render": {tree{notesTemplate: unset}, countFault + "1/1"},
		"does without a helper of the notes":    {tree{notesTemplate: `{{ template "url" . }}`, "web/templates/_url.tpl": `{{ define "url" }}` + unset + "{{ end }}"}, countFault + "1/1"},
		"does without the notes of a subchart":  {tree{"web/charts/a/Chart.yaml": chartNamed("a"), "web/charts/a/templates/NOTES.txt": unset}, countFault + "1/1"},
		"does without tests that do not render": {tree{"web/templates/tests/a.yaml": unset, "web/templates/b.yaml": testPod + unset, "web/templates/c.yaml": testPod + `{{ "[" }}`}, countFault + "1/1"},
		"needs a workload in a test's file":     {tree{appTemplate: joined(counted, testPod+unset)}, skipped + fails},
		"respects notes that reject the values": {tree{notesTemplate: `{{ fail "no" }}`, "web/templates/tests/a.yaml": unset}, skipped + fails},
		"includes a subchart":                   {tree{hpaTemplate: "", "web/charts/a/Chart.yaml": chartNamed("a"), "web/charts/a/templates/hpa.yaml": webHPA}, countFault + "1/1"},
		"applies the top chart's .helmignore to its subcharts": {
			tree{
				"web/.helmignore": "*.bak\ncharts/a/charts/b/templates/old.yaml", "web/charts/a/Chart.yaml": chartNamed("a"), "web/charts/a/templates/a.bak": "{{",
				"web/charts/a/charts/b/Chart.yaml": chartNamed("b"), "web/charts/a/charts/b/templates/old.yaml": "{{",
			},
			countFault + "1/1",
		},
		"skips a subchart whose files are all ignored": {
			tree{"web/.helmignore": "charts/old/*", "web/charts/old/Chart.yaml": chartNamed("old"), "web/charts/old/templates/a.yaml": "{{"},
			countFault + "1/1",
		},
		"does not apply the .helmignore of a subchart": {
			tree{hpaTemplate: "", "web/charts/a/Chart.yaml": chartNamed("a"), "web/charts/a/.helmignore": "*.bak", "web/charts/a/templates/hpa.bak": webHPA},
			countFault + "1/1",
		},
		"applies only its own .helmignore to a dependency that Helm would package": {
			tree{
				hpaTemplate: "", "web/.helmignore": "*.yml", "web/Chart.yaml": chartNamed("web", "{name: a, version: 1.0.0, repository: 'file://../a'}"),
				"a/Chart.yaml": chartNamed("a"), "a/.helmignore": "*.bak", "a/templates/a.bak": "{{", "a/templates/hpa.yml": webHPA,
			},
			countFault + "1/1",
		},
		"downloads nothing": {
			tree{"web/Chart.yaml": chartNamed("web", "{name: db, repository: '"+server.URL+"'}"), "web/values.schema.json": `{"$ref": "` + server.URL + `"}`},
			countFault + "1/1, chart-lacks-dependency web/Chart.yaml",
		},
		"needs no disabled dependency":         {tree{"web/Chart.yaml": chartNamed("web", "{name: db, condition: db}"), "web/values.yaml": "{name: web, scaled: true, db: false}"}, countFault + "1/1"},
		"leaves out what is ignored":           {tree{"web/.helmignore": "*.bak", "web/templates/a.bak": "{{", "web/templates/excluded.yaml": kedaWith()}, countFault + "1/1"},
		"names an autoscaler that is off":      {tree{"web/values.yaml": off}, "0/0, chart-autoscaler-off web/Chart.yaml"},
		"names a second one that is off":       {tree{"web/templates/keda.yaml": templateIf("false", kedaWith())}, countFault + "1/1, chart-autoscaler-off web/Chart.yaml"},
		"names a chart that fails":             {tree{appTemplate: `{{ fail "no" }}`}, skipped + fails},
		"names output that is invalid":         {tree{hpaTemplate: hpaWith(`x: {{ "[" }}`)}, fails},
		"names values that are invalid":        {tree{"web/values-a.yaml": "["}, countFault + "1/1, chart-fails web/Chart.yaml"},
		"names a no-break space in values":     {tree{"web/values.yaml": "name: web\nscaled: \u00a0false"}, "web/values.yaml:2 note []; " + countFault + "1/1"},
		"has no environment":                   {tree{appTemplate: `# {{ env "HOME" }}`}, skipped + fails},
		"ends a cycle of dependencies":         {tree{"web/Chart.yaml": chartNamed("web", "{name: web, repository: 'file://.'}")}, skipped + fails},
		"ignores a reference to an autoscaler": {tree{hpaTemplate: webObject("flagger.app/v1beta1", "Canary", "autoscalerRef: {kind: ScaledObject} # {{ 1 }}")}, "0/0"},
		"ignores a chart without autoscalers":  {tree{hpaTemplate: `{{ fail "no" }}`}, "0/0"},
	}
	var trees []tree
	for name, tc := range cases {
		trees = append(trees, below(name, webChart), below(name, tc.files))
	}
	enter(t, trees...)

	require.NoError(t, os.Mkdir("created", 0o755))
	_, err := chartutil.Create("web", "created")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile("created/web/values-a.yaml", []byte("autoscaling: {enabled: true}"), 0o600))
	require.NoError(t, os.WriteFile("created/web/values-b.yaml", []byte("autoscaling: {enabled: true}\nresources: {requests: {cpu: 1}}"), 0o600))
	loaded, err := loader.LoadDir("names the template and the values/web")
	require.NoError(t, err)
	_, err = chartutil.Save(loaded, "packaged/charts")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile("packaged/Chart.yaml", []byte(chartNamed("all")), 0o600))

	_, report := reported(t, "", ".", "--exclude", "*excluded.yaml")
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, resultBelow(report, name+"/")) })
	}
	t.Run("reads what helm create makes", func(t *testing.T) {
		assert.Equal(t, hpaTemplate+":0 missing-request [web/values-a.yaml]; 1/1", resultBelow(report, "created/"))
	})
	t.Run("includes a packaged dependency", func(t *testing.T) {
		assert.Equal(t, "charts/web-1.0.0.tgz:0 sets-replicas [values.yaml]; 1/1", resultBelow(report, "packaged/"))
	})
}

func TestChartDefaults(t *testing.T) {
	const otherValues = "if you never deploy the chart's defaults, --exclude the chart and pipe the output of your helm template command to -f -"
	for _, format := range []string{"text", "json", "github", "sarif"} {
		t.Run("are named with the ways out in "+format, func(t *testing.T) {
			enter(t, webChart)
			code, out, _ := run(t, "", ".", "-n", "shop", "-o", format)
			assert.Equal(t, cli.ExitFound, code)
			assert.Contains(t, out, "web/values.yaml")
			assert.Contains(t, out, otherValues+", or accept the finding with the annotation accept.autoscale.example.com/sets-replicas: REASON")
		})
	}
	t.Run("can be replaced by a piped rendering", func(t *testing.T) {
		enter(t, webChart)
		code, report := reported(t, joined(uncounted, webHPA), ".", "--exclude", "web", "-f", "-")
		assert.Equal(t, cli.ExitOK, code)
		assert.Equal(t, "1/1", coverageOf(report))
	})
	t.Run("can be accepted in the template", func(t *testing.T) {
		enter(t, webChart, tree{appTemplate: withMetadata(counted, "name: {{ .Values.name }} , annotations: {accept.autoscale.example.com/sets-replicas: why}")})
		code, report := reported(t, "", ".")
		assert.Equal(t, cli.ExitOK, code)
		assert.Len(t, report.Accepted, 1)
	})
	t.Run("are not blamed for a finding of other values", func(t *testing.T) {
		enter(t, webChart, tree{"web/values.yaml": "name: web", "web/values-prod.yaml": "scaled: true"})
		assert.Contains(t, linesOf(t, ".")[0], "(as rendered with web/values-prod.yaml)")
	})
	t.Run("offer no acceptance of an error", func(t *testing.T) {
		enter(t, webChart, tree{appTemplate: withNameValue(edited(counted, "Deployment", "Deploymnt"))})
		assert.Contains(t, linesOf(t, ".")[0], otherValues+")")
	})
}

func TestChartOutput(t *testing.T) {
	t.Run("has one error for a count in a loop, and each workload in JSON", func(t *testing.T) {
		enter(t, webChart, tree{hpaTemplate: "", appTemplate: `{{ range list "a" "b" "c" }}` + edited(joined("\n", counted, webHPA), "web", "{{ . }} ") + "{{ end }}"})
		args := []string{"."}
		lines := linesOf(t, args...)
		require.Len(t, lines, 2)
		assert.Regexp(t, `app.yaml:7:3: error: Deployment default/a: .* also sets the count of Deployment default/b, Deployment default/c`, lines[0])
		assert.Contains(t, lines[1], ": 1 error,")
		_, report := reported(t, "", args...)
		assert.Len(t, report.Findings, 3)
	})
	t.Run("says where to turn an autoscaler on", func(t *testing.T) {
		const values = "ci/hpa-values.yaml"
		off := tree{"web/values.yaml": "name: web"}
		enter(t, webChart, off)
		assert.Contains(t, linesOf(t, ".")[0], "turn it on in the chart's "+values)
		enter(t, webChart, off, tree{"web/" + values: "scaled: true"})
		assert.Contains(t, linesOf(t, ".")[0], "[sets-replicas]")
	})
}

func TestChartLinks(t *testing.T) {
	links := map[string]string{"a": "values-a.yaml", "b": "templates/more.yaml", "c": "files", "d": ".helmignore"}
	trees := []tree{{"given-x/outside": "name: secret"}, below("given/inside", webChart), {"given/_shared.tpl": ""}}
	for folder := range links {
		trees = append(trees, below("given/"+folder, webChart))
	}
	enter(t, trees...)
	outside, err := filepath.Abs("given-x/outside") // its path begins with that of the given folder
	require.NoError(t, err)
	for folder, link := range links {
		require.NoError(t, os.Symlink(outside, filepath.Join("given", folder, "web", link)))
	}
	require.NoError(t, os.Symlink("../../../_shared.tpl", "given/inside/web/templates/_shared.tpl"))

	_, report := reported(t, "", "given")
	assert.Equal(t, countFault+"1/1", resultBelow(report, "given/inside/"))
	require.Len(t, report.Unread, len(links))
	for _, u := range report.Unread {
		assert.Contains(t, u.Detail, "leads outside the given paths")
	}
}

func TestChartLimits(t *testing.T) {
	defaults := chart.DefaultLimits
	t.Cleanup(func() { chart.DefaultLimits = defaults })
	t.Run("stop a template that grows, and not the next chart", func(t *testing.T) {
		chart.DefaultLimits = chart.Limits{CPU: time.Minute, Timeout: time.Hour, Memory: 64 << 20, Output: 1 << 16}
		enter(t, below("a", webChart), below("b", webChart), below("c", webChart), tree{
			"a/" + appTemplate: `{{ $s := "x" }}{{ range until 30 }}{{ $s = cat $s $s }}{{ end }}`, "b/" + appTemplate: `{{ repeat 100000 "x" }}`,
		})
		_, report := reported(t, "", ".")
		require.Len(t, report.Unread, 2)
		assert.Equal(t, "rendering needs more than 64 MiB of memory", report.Unread[0].Detail)
		assert.Contains(t, report.Unread[1].Detail, "the output is larger")
		assert.Equal(t, countFault+"1/1", resultBelow(report, "c/"))
	})
	t.Run("stop a template that loops", func(t *testing.T) {
		chart.DefaultLimits = defaults
		chart.DefaultLimits.CPU = 20 * time.Millisecond
		enter(t, webChart, tree{appTemplate: endlessLoop})
		assert.Contains(t, linesOf(t, ".")[0], "1 chart that did not render: web/Chart.yaml (rendering takes more than 20ms of CPU time)")
	})
	t.Run("leave the other values files checked or named", func(t *testing.T) {
		chart.DefaultLimits = defaults
		chart.DefaultLimits.Output = 1 << 16
		enter(t, webChart, tree{
			"web/templates/large.yaml": templateIf("not .Values.small", `{{ repeat 100000 "x" }}`),
			"web/values-a.yaml":        "small: true", "web/values-b.yaml": "small: false", "web/values-c.yaml": "small: false",
		})
		code, report := reported(t, "", ".")
		assert.Equal(t, cli.ExitFound, code)
		require.Len(t, report.Unread, 3)
		assert.Contains(t, report.Unread[1].Detail, "values-b.yaml: the output is larger")
		assert.Contains(t, report.Unread[2].Detail, "values-c.yaml: it was not tried")
	})
	t.Run("name a template that crashes the renderer", func(t *testing.T) {
		chart.DefaultLimits = defaults
		enter(t, webChart, tree{appTemplate: `{{ repeat 281000000000000 "x" }}`})
		code, report := reported(t, "", ".")
		assert.Equal(t, cli.ExitOK, code)
		require.Len(t, report.Unread, 1)
		assert.Contains(t, report.Unread[0].Detail, "the renderer crashed")
	})
	t.Run("fail the command if the time runs out before the CPU time does", func(t *testing.T) {
		chart.DefaultLimits = defaults
		chart.DefaultLimits.Timeout = time.Millisecond
		enter(t, webChart, tree{appTemplate: endlessLoop})
		code, _, errs := run(t, "", ".")
		assert.Equal(t, cli.ExitError, code)
		assert.Contains(t, errs, "Chart.yaml: the renderer did not finish within 1ms")
	})
}

// BenchmarkCharts shows that the time per chart does not depend on their number.
func BenchmarkCharts(b *testing.B) {
	for _, charts := range []int{50, 500} {
		b.Run(fmt.Sprint(charts, " charts"), func(b *testing.B) {
			root := b.TempDir()
			for n := range charts {
				dir, err := chartutil.Create(fmt.Sprint("web-", n), root)
				require.NoError(b, err)
				require.NoError(b, os.WriteFile(filepath.Join(dir, "values-prod.yaml"), []byte("autoscaling: {enabled: true}"), 0o600))
			}
			for b.Loop() {
				var out strings.Builder
				streams := cli.Streams{Out: &out, Err: io.Discard}
				require.Equal(b, cli.ExitOK, cli.Execute(b.Context(), Command(streams), streams, []string{root, "-n", "shop"}))
				require.Equal(b, charts, strings.Count(out.String(), "[missing-request]"))
			}
			b.ReportMetric(float64(b.Elapsed().Milliseconds())/float64(b.N*charts), "ms/chart")
		})
	}
}
