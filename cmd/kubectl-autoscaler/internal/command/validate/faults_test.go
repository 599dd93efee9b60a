package validate

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

const (
	appsRef    = "{apiVersion: apps/v1, kind: Deployment, name: web}"
	rolloutRef = "{apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: web}"
	cpuRequest = "requests: {cpu: 1}"
	ignoring   = "ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec/replicas]}]"
	respecting = "syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}"
	onBase     = "resources: [../base]\n"
)

// webObject has one field of its spec in each line, from line 5.
func webObject(apiVersion, kind string, fields ...string) string {
	return fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata: {name: web}\nspec:\n  %s\n", apiVersion, kind, strings.Join(fields, "\n  "))
}

func deploymentWith(fields ...string) string {
	return webObject("apps/v1", "Deployment", append(fields, "template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, resources: {"+cpuRequest+"}}]}}")...)
}

func hpaWith(fields ...string) string {
	return webObject("autoscaling/v2", "HorizontalPodAutoscaler", append(fields, "scaleTargetRef: "+appsRef, "maxReplicas: 9")...)
}

func kedaWith(fields ...string) string {
	return webObject("keda.sh/v1alpha1", "ScaledObject", append(fields, "scaleTargetRef: {name: web}", "triggers: [{type: cpu, metricType: Utilization, metadata: {value: '60'}}]")...)
}

func vpaWith(fields ...string) string {
	return webObject("autoscaling.k8s.io/v1", "VerticalPodAutoscaler", append(fields, "targetRef: "+appsRef)...)
}

func budgetWith(field string) string {
	return webObject("policy/v1", "PodDisruptionBudget", field, "selector: {matchLabels: {app: web}}")
}

func applicationWith(fields ...string) string {
	return webObject("argoproj.io/v1alpha1", "Application", fields...)
}

func edited(text string, oldAndNew ...string) string {
	return strings.NewReplacer(oldAndNew...).Replace(text)
}

func withMetadata(text, fields string) string {
	return edited(text, "metadata: {name: web}", "metadata: {"+fields+"}")
}

func joined(documents ...string) string { return strings.Join(documents, "---\n") }

func oneFile(documents ...string) tree { return tree{"all.yaml": joined(documents...)} }

var (
	uncounted   = deploymentWith()
	counted     = deploymentWith("replicas: 2")
	unrequested = edited(uncounted, cpuRequest, "")
	asRollout   = edited(uncounted, "apps/v1", "argoproj.io/v1alpha1", "Deployment", "Rollout")
	limitRange  = webObject("v1", "LimitRange", "limits: [{type: Container, default: {cpu: 1}}]")
	cpuByValue  = hpaWith("metrics: [{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 1}}}]")
)

// baseOf returns a base with these objects, and the other files.
func baseOf(others tree, documents ...string) tree {
	others["base/kustomization.yaml"], others["base/all.yaml"] = "resources: [all.yaml]\n", joined(documents...)
	return others
}

// faultsIn returns the findings of the named checks, and asserts that they alone decide the exit status.
func faultsIn(t *testing.T, args ...string) string {
	t.Helper()
	code, report := reported(t, "", args...)
	var faults []string
	for _, f := range report.Findings {
		if f.Check != "" {
			faults = append(faults, fmt.Sprintf("%s:%d %s", filepath.ToSlash(f.File), f.Line, f.Check))
		}
	}
	assert.Equal(t, min(len(faults), cli.ExitFound), code, "%+v", report.Findings)
	return strings.Join(faults, ", ")
}

func TestOwnersFiles(t *testing.T) {
	t.Chdir("testdata/owners")
	for path, want := range map[string]string{
		"healthy.yaml": "", "healthy-overlays": "", "suffix": "suffix/base/all.yaml:14 wrong-target",
		"faults.yaml": "faults.yaml:6 sets-replicas, faults.yaml:25 sets-replicas, faults.yaml:61 two-owners, faults.yaml:78 wrong-target, " +
			"faults.yaml:99 missing-request, faults.yaml:124 vpa-conflict, faults.yaml:147 blocks-drains",
	} {
		t.Run(path, func(t *testing.T) {
			assert.Equal(t, want, faultsIn(t, path))
			code, report := reported(t, "", path, "--complete", "--warnings-as-errors", "--checks-as-errors=false")
			assert.Equal(t, cli.ExitOK, code)
			assert.Len(t, report.Findings, strings.Count(want, ":"))
		})
	}
}

func TestChecksOfEveryKind(t *testing.T) {
	for kind, scaler := range map[string]string{"HPA": hpaWith(), "ScaledObject": kedaWith("minReplicaCount: 1"), "AutoScaler": webCPU} {
		for name, tc := range map[string]struct {
			others []string
			want   lint.Check
		}{
			"a healthy workload":                   {[]string{uncounted}, ""},
			"a count":                              {[]string{counted}, lint.SetsReplicas},
			"an empty count":                       {[]string{deploymentWith("replicas:")}, lint.SetsReplicas},
			"a count that is a variable":           {[]string{deploymentWith("replicas: ${n:=2}")}, lint.SetsReplicas},
			"a count that Argo CD ignores":         {[]string{counted, applicationWith(ignoring, respecting)}, ""},
			"a count that only its diff ignores":   {[]string{counted, applicationWith(ignoring)}, lint.SetsReplicas},
			"another HPA":                          {[]string{uncounted, withMetadata(hpaWith(), "name: second")}, lint.TwoOwners},
			"a workload of another kind":           {[]string{asRollout}, lint.WrongTarget},
			"a Rollout next to the Deployment":     {[]string{uncounted, asRollout + "  replicas: 2\n"}, ""},
			"no workload":                          {nil, lint.MissingTarget},
			"no request":                           {[]string{unrequested}, lint.MissingRequest},
			"a sidecar without a request":          {[]string{edited(uncounted, "containers: [", "containers: [{name: proxy}, ")}, lint.MissingRequest},
			"an init container without a request":  {[]string{edited(uncounted, "containers: [", "initContainers: [{name: init}], containers: [")}, ""},
			"only a limit":                         {[]string{edited(uncounted, "requests", "limits")}, ""},
			"a request that is a variable":         {[]string{edited(uncounted, "cpu: 1", "cpu: '${CPU}'")}, ""},
			"a LimitRange":                         {[]string{unrequested, limitRange}, ""},
			"a LimitRange for memory":              {[]string{unrequested, edited(limitRange, "cpu", "memory")}, lint.MissingRequest},
			"a LimitRange of another namespace":    {[]string{unrequested, inShop(limitRange)}, lint.MissingRequest},
			"a VPA":                                {[]string{uncounted, vpaWith()}, lint.VPAConflict},
			"a VPA that is off":                    {[]string{uncounted, vpaWith("updatePolicy: {updateMode: 'Off'}")}, ""},
			"a VPA for memory":                     {[]string{uncounted, vpaWith("resourcePolicy: {containerPolicies: [{containerName: app, controlledResources: [memory]}]}")}, ""},
			"a budget that needs the minimum":      {[]string{uncounted, budgetWith("minAvailable: 1")}, lint.BlocksDrains},
			"a percentage that is rounded up":      {[]string{uncounted, budgetWith("minAvailable: 50%")}, lint.BlocksDrains},
			"a budget that spares no pod":          {[]string{uncounted, budgetWith("maxUnavailable: 0")}, lint.BlocksDrains},
			"a budget that spares one":             {[]string{uncounted, budgetWith("maxUnavailable: 10%")}, ""},
			"a budget that another workload meets": {[]string{uncounted, withMetadata(counted, "name: canary"), budgetWith("minAvailable: 2")}, ""},
			"a budget for other pods":              {[]string{uncounted, edited(budgetWith("minAvailable: 1"), "app: web", "app: db")}, ""},
		} {
			t.Run(kind+" with "+name, func(t *testing.T) {
				enter(t, oneFile(append(tc.others, scaler)...))
				_, got, _ := strings.Cut(faultsIn(t, ".", "--complete"), " ")
				assert.Equal(t, string(tc.want), got)
			})
		}
	}
}

func TestChecksInRepositories(t *testing.T) {
	const removal = `patches: [{target: {kind: Deployment}, patch: '[{"op": "remove", "path": "/spec/replicas"}]'}]`
	scaled, onRollout := joined(counted, hpaWith()), edited(hpaWith(), appsRef, rolloutRef)
	for name, tc := range map[string]struct {
		files tree
		want  string
	}{
		"a target that a chart creates":       {oneFile(hpaWith()), ""},
		"a VPA for such a target":             {oneFile(vpaWith(), hpaWith()), "all.yaml:4 vpa-conflict"},
		"a StatefulSet":                       {oneFile(edited(scaled, "Deployment", "StatefulSet")), "all.yaml:5 sets-replicas"},
		"a DaemonSet":                         {oneFile(edited(hpaWith(), "Deployment", "DaemonSet")), "all.yaml:5 wrong-target"},
		"a reference without a group":         {oneFile(edited(hpaWith(), "apiVersion: apps/v1, ", ""), uncounted), "all.yaml:5 wrong-target"},
		"a reference with a removed group":    {oneFile(edited(hpaWith(), "apps/v1", "extensions/v1beta1")), "all.yaml:5 wrong-target"},
		"an old version and a lowercase kind": {oneFile(edited(hpaWith(), "apps/v1", "apps/v1beta1", "Deployment", "deployment"), uncounted), ""},
		"a custom resource that is not read":  {oneFile(edited(hpaWith(), "apps/v1", "example.com/v1", "Deployment", "App"), counted), ""},
		"a workload in another namespace":     {oneFile(inShop(hpaWith()), withMetadata(counted, "name: web, namespace: other")), ""},
		"a Rollout with a workloadRef": {
			oneFile(onRollout, webObject("argoproj.io/v1alpha1", "Rollout", "workloadRef: "+appsRef), unrequested+"  replicas: 0\n"), "all.yaml:4 missing-request",
		},
		"autoscaling/v1": {oneFile(edited(hpaWith("targetCPUUtilizationPercentage: 50"), "/v2", "/v1"), unrequested), "all.yaml:5 missing-request"},
		"autoscaling/v2beta1 with two missing requests": {
			oneFile(edited(hpaWith("metrics: [{resource: {name: cpu, targetAverageUtilization: 50}}, {resource: {name: memory, targetAverageUtilization: 50}}]"), "/v2", "/v2beta1"), unrequested),
			"all.yaml:5 missing-request",
		},
		"an AverageValue":                     {oneFile(cpuByValue, unrequested, vpaWith()), ""},
		"a LimitRange of another namespace":   {oneFile(inShop(hpaWith()), inShop(unrequested), withMetadata(limitRange, "name: a, namespace: other")), "all.yaml:4 missing-request"},
		"a minimum of 0":                      {oneFile(kedaWith(), uncounted, budgetWith("minAvailable: 1")), ""},
		"a minimum that is a variable":        {oneFile(hpaWith("minReplicas: ${MIN}"), uncounted, budgetWith("minAvailable: 1")), ""},
		"a ScaledObject and its HPA":          {oneFile(kedaWith(), withMetadata(hpaWith(), "name: keda-hpa-web")), ""},
		"a ScaledObject that adopts an HPA":   {oneFile(kedaWith("advanced: {horizontalPodAutoscalerConfig: {name: web}}"), hpaWith()), ""},
		"a dry run next to its HPA":           {oneFile(webCPU+"  dryRun: true\n", hpaWith(), uncounted), ""},
		"a count under an HPA and its waiter": {oneFile(scaled, webCPU+"  claimPolicy: Wait\n"), "all.yaml:5 sets-replicas"},
		"one HPA in two files":                {tree{"eu.yaml": hpaWith(), "us.yaml": hpaWith(), "web.yaml": counted}, "web.yaml:5 sets-replicas"},
		"files with a workload each":          {tree{"a.yaml": joined(uncounted, hpaWith()), "b.yaml": joined(uncounted, kedaWith()), "c.yaml": counted}, ""},
		"files that name their environment": {
			tree{"hpa-dev.yaml": withMetadata(hpaWith(), "name: small"), "hpa-prod.yaml": hpaWith("minReplicas: 3"), "pdb-prod.yaml": budgetWith("minAvailable: 2"), "web.yaml": uncounted}, "",
		},
		"a folder for each kind": {
			tree{"apps/a.yaml": counted, "hpa/a.yaml": hpaWith(), "pdb/a.yaml": budgetWith("minAvailable: 1"), "vpa/a.yaml": vpaWith()},
			"apps/a.yaml:5 sets-replicas, pdb/a.yaml:5 blocks-drains, vpa/a.yaml:4 vpa-conflict",
		},
		"copies that agree":      {tree{"a/web.yaml": counted, "b/web.yaml": counted, "c/web.yaml": webCPU}, "a/web.yaml:5 sets-replicas"},
		"copies that differ":     {tree{"a/web.yaml": counted, "b/web.yaml": uncounted, "c/web.yaml": webCPU}, ""},
		"a copy that is nearer":  {tree{"eu/apps/a.yaml": uncounted, "us/apps/a.yaml": counted, "us/hpa/a.yaml": hpaWith()}, "us/apps/a.yaml:5 sets-replicas"},
		"a base of two overlays": {baseOf(tree{"a/kustomization.yaml": onBase + "namespace: a", "b/kustomization.yaml": onBase + "namePrefix: b-"}, scaled), "base/all.yaml:5 sets-replicas"},
		"an overlay that sets the count": {
			baseOf(tree{"a/kustomization.yaml": onBase + "replicas:\n- name: web\n  count: 3\n"}, uncounted, hpaWith()), "a/kustomization.yaml:4 sets-replicas",
		},
		"an inline patch that sets it": {
			baseOf(tree{"a/kustomization.yaml": onBase + "patches:\n- target: {kind: Deployment}\n  patch: |\n    - op: add\n      path: /spec/replicas\n      value: 3\n"}, scaled),
			"a/kustomization.yaml:6 sets-replicas",
		},
		"an overlay that removes the count":   {baseOf(tree{"a/kustomization.yaml": onBase + removal}, scaled), ""},
		"such an overlay, with the HPA apart": {baseOf(tree{"a/kustomization.yaml": onBase + removal, "hpa/a.yaml": hpaWith()}, counted), ""},
		"an overlay that renames the target":  {baseOf(tree{"a/kustomization.yaml": onBase + "nameSuffix: -a", "b/kustomization.yaml": onBase}, kedaWith(), uncounted), "base/all.yaml:5 wrong-target"},
		"an overlay without its secret":       {baseOf(tree{"a/kustomization.yaml": "resources: [../base, secret.yaml]"}, joined(hpaWith(), unrequested)), "base/all.yaml:4 missing-request"},
		"an HPA that no kustomization lists":  {baseOf(tree{"base/hpa.yaml": hpaWith()}, counted), ""},
		"a component that nothing uses":       {baseOf(tree{"hpa/kustomization.yaml": "kind: Component\nresources: [a.yaml]\n" + removal, "hpa/a.yaml": hpaWith()}, counted), ""},
		"an Application for one folder": {
			tree{"eu/web.yaml": scaled, "us/web.yaml": scaled, "argo/a.yaml": applicationWith("source: {path: ./eu}", ignoring, respecting)}, "us/web.yaml:5 sets-replicas",
		},
		"an Application for a chart": {
			tree{"eu/web.yaml": scaled, "argo/a.yaml": applicationWith("source: {chart: mesh}", "destination: {namespace: mesh}", ignoring, respecting)}, "eu/web.yaml:5 sets-replicas",
		},
		"an ApplicationSet": {
			tree{"apps/eu/web.yaml": scaled, "a.yaml": webObject("argoproj.io/v1alpha1", "ApplicationSet", "template: {spec: {source: {path: 'apps/{{name}}'}, "+ignoring+", "+respecting+"}}")}, "",
		},
		"a patch of Flux": {tree{"eu/web.yaml": scaled, "a.yaml": webObject("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "path: ./eu", removal)}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, tc.files)
			assert.Equal(t, tc.want, faultsIn(t, "."))
		})
	}
}

func TestMissingRequest(t *testing.T) {
	dryRun := webCPU + "  dryRun: true\n"
	onMemory := hpaWith("metrics: [{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 50}}}]")
	accepting := withMetadata(dryRun, "name: web, annotations: {accept.autoscale.example.com/missing-request: only a trial}")
	for name, tc := range map[string]struct {
		files tree
		want  int
	}{
		"once for an HPA and its dry run":       {oneFile(unrequested, hpaWith(), dryRun), 1},
		"once for both in an overlay":           {baseOf(tree{"a/kustomization.yaml": onBase + "namespace: a"}, unrequested, hpaWith(), dryRun), 1},
		"once for both in another folder":       {tree{"apps/a.yaml": unrequested, "scaling/a.yaml": joined(hpaWith(), dryRun)}, 1},
		"for each resource":                     {oneFile(unrequested, onMemory, dryRun), 2},
		"for each copy of the workload":         {tree{"a/a.yaml": joined(unrequested, hpaWith()), "b/a.yaml": joined(unrequested, dryRun)}, 2},
		"for the HPA if the dry run accepts it": {oneFile(unrequested, hpaWith(), accepting), 1},
	} {
		t.Run("is reported "+name, func(t *testing.T) {
			enter(t, tc.files)
			assert.Equal(t, tc.want, strings.Count(faultsIn(t, "."), "missing-request"))
		})
	}
}

func TestCountAdvice(t *testing.T) {
	for kind, scaler := range map[string]string{"an HPA": hpaWith(), "an AutoScaler": webCPU} {
		t.Run("names the sync option that the Application of "+kind+" lacks", func(t *testing.T) {
			_, out, _ := run(t, joined(counted, scaler, applicationWith(ignoring)), "-", "-n", "default")
			assert.Regexp(t, `Application "web" ignores it only.*RespectIgnoreDifferences=true`, out)
		})
	}
	t.Run("does not name it if the Application ignores another field", func(t *testing.T) {
		_, out, _ := run(t, joined(counted, hpaWith(), applicationWith(edited(ignoring, "replicas", "paused"))), "-", "-n", "default")
		assert.Contains(t, out, "again; to remove it")
	})
}

func TestGitHubLevels(t *testing.T) {
	for name, tc := range map[string]struct{ text, flag, want string }{
		"a fault that fails the run is an error": {joined(counted, hpaWith()), "--complete", "::error "},
		"a fault that passes is a notice":        {joined(counted, hpaWith()), "--checks-as-errors=false", "::notice "},
		"a missing target stays a notice":        {webCPU, "--checks-as-errors=true", "::notice "},
	} {
		t.Run(name, func(t *testing.T) {
			_, out, _ := run(t, tc.text, "-", "-n", "shop", "-o", "github", tc.flag)
			assert.Regexp(t, "^"+tc.want, out)
		})
	}
}

func TestStrictRunsStillPass(t *testing.T) {
	for name, tc := range map[string]struct {
		files tree
		note  string
	}{
		"a broken HPA":             {tree{"a.yaml": hpaWith("x: [")}, "this was skipped: invalid YAML"},
		"a broken budget":          {tree{"a.yaml": budgetWith("x: [")}, "this was skipped: invalid YAML"},
		"a template of an HPA":     {tree{"a.yaml": hpaWith("minReplicas: {{ min }}")}, "this is a template"},
		"a broken kustomization":   {baseOf(tree{"a/kustomization.yaml": onBase + "patchs: []"}, hpaWith(), uncounted), `unknown field "patchs"`},
		"a missing target":         {oneFile(hpaWith()), "is not among the given files"},
		"a variable as the count":  {oneFile(deploymentWith("replicas: ${n:=2}")), "contains the variable ${n:=2}"},
		"that under an AutoScaler": {oneFile(deploymentWith("replicas: ${n:=2}"), webCPU), "without dropping to 1 pod"},
		"a large document":         {tree{"a.json": strings.Repeat(" ", 4<<20)}, "a.json:1: note: : this was skipped: the document is larger"},
		"a large file":             {tree{"a.json": strings.Repeat(" ", 33<<20)}, "a.json:0: note: : this was skipped: the file is larger"},
		"many related objects":     {tree{"a.json": strings.Repeat(`{"apiVersion":"v1","kind":"LimitRange"}`, 10_001)}, "more than 10000 objects of related kinds"},
		"a workload that only the checks see renamed": {
			baseOf(tree{"a/kustomization.yaml": onBase + "nameSuffix: -a", "web.yaml": webCPU}, uncounted), "is not among the given files",
		},
	} {
		t.Run("with "+name, func(t *testing.T) {
			enter(t, tc.files)
			outcome{cli.ExitOK, []string{tc.note}}.check(t, "--complete", "--warnings-as-errors", "--checks-as-errors=false")
		})
	}
	t.Run("with a missing target and no flag", func(t *testing.T) {
		enter(t, oneFile(webCPU))
		outcome{cli.ExitOK, []string{"is not among the given files"}}.check(t)
	})
}

func TestAcceptance(t *testing.T) {
	accepting := func(text, annotation string) string {
		return withMetadata(text, "name: web, annotations: {accept.autoscale.example.com/"+annotation+"}")
	}
	const reason = "sets-replicas: applied only once"
	for name, tc := range map[string]struct {
		files tree
		outcome
	}{
		"works on the workload":   {oneFile(accepting(counted, reason), hpaWith()), outcome{}},
		"works on the autoscaler": {oneFile(counted, accepting(hpaWith(), reason)), outcome{}},
		"works for a warning":     {oneFile(accepting(unrequested, "missing-request: injected")+"  replicas: 2\n", accepting(webCPU, reason)), outcome{}},
		"leaves other checks":     {oneFile(accepting(unrequested, reason), hpaWith()), outcome{cli.ExitFound, []string{"lacks a cpu request"}}},
		"needs a reason":          {oneFile(accepting(counted, "sets-replicas: ' '"), hpaWith()), outcome{cli.ExitFound, []string{"without a reason", "owns this count"}}},
		"notes an unknown check":  {oneFile(accepting(counted, "replicas: why")), outcome{0, []string{`there is no check "replicas"`}}},
		"leaves a rejection":      {oneFile(uncounted, hpaWith(), accepting(webCPU, "two-owners: why")), outcome{cli.ExitFound, []string{"already scales"}}},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, tc.files)
			tc.check(t, "--warnings-as-errors")
		})
	}
	t.Run("is reported with its reason", func(t *testing.T) {
		_, report := reported(t, joined(accepting(counted, reason), hpaWith()), "-")
		require.Len(t, report.Accepted, 1)
		assert.Equal(t, "applied only once", report.Accepted[0].Reason)
	})
}

func TestCheckNames(t *testing.T) {
	for format, want := range map[string]string{"text": "[sets-replicas]\n", "github": "[sets-replicas]\n", "json": `"check": "sets-replicas"`, "sarif": `"check": "sets-replicas"`} {
		t.Run("are in "+format, func(t *testing.T) {
			_, out, _ := run(t, joined(counted, hpaWith()), "-", "-n", "shop", "-o", format)
			assert.Contains(t, out, want)
		})
	}
	t.Run("are documented", func(t *testing.T) {
		page, err := os.ReadFile("../../../../../docs/tasks/ci-dry-run.md")
		require.NoError(t, err)
		for _, name := range lint.Checks {
			assert.Contains(t, string(page), fmt.Sprintf("| %#q |", name))
			assert.Contains(t, long, string(name))
		}
	})
}

// BenchmarkChecks shows that the time per service does not depend on their number.
func BenchmarkChecks(b *testing.B) {
	service := joined(unrequested+"  replicas: 2\n", hpaWith(), vpaWith(), budgetWith("minAvailable: 1"), "")
	for _, services := range []int{100, 1000, 5000} {
		b.Run(fmt.Sprint(services, " services"), func(b *testing.B) {
			var text strings.Builder
			for n := range services {
				text.WriteString(edited(service, "web", fmt.Sprint("web-", n)))
			}
			for b.Loop() {
				streams := cli.Streams{In: strings.NewReader(text.String()), Out: io.Discard, Err: io.Discard}
				require.Equal(b, cli.ExitFound, cli.Execute(b.Context(), Command(streams), streams, []string{"-", "-n", "shop"}))
			}
			b.ReportMetric(float64(b.Elapsed().Milliseconds())/float64(b.N*services), "ms/service")
		})
	}
}

func TestNameReference(t *testing.T) {
	configuration, err := os.ReadFile("../../../../../config/kustomize/namereference.yaml")
	require.NoError(t, err)
	for name, objects := range map[string]string{
		"an AutoScaler": joined(webCPU, uncounted), "a ScaledObject": joined(kedaWith(), uncounted), "the HPA of a Rollout": joined(edited(hpaWith(), appsRef, rolloutRef), asRollout),
	} {
		t.Run("corrects the reference of "+name, func(t *testing.T) {
			enter(t, baseOf(tree{"a/kustomization.yaml": onBase + "nameSuffix: -a\nconfigurations: [names.yaml]", "a/names.yaml": string(configuration)}, objects))
			outcome{}.check(t, "--complete")
		})
	}
}

func TestSchemaErrors(t *testing.T) {
	t.Run("are sorted by their fields", func(t *testing.T) {
		// The errors of a rendered chart have no lines to sort them by.
		const invalid = "{apiVersion: autoscale.example.com/v1alpha1, kind: AutoScaler, metadata: {name: web}, spec: {targetRef: {name: web}, " +
			"minReplicas: -1, maxReplicas: 0, pollIntervalSeconds: 1, claimPolicy: Never, podWarmupSeconds: -1}}"
		enter(t, tree{"Chart.yaml": chartNamed("web"), "templates/web.yaml": "# {{ 1 }}\n" + invalid + "\n---\n" + webHPA})
		assert.Regexp(t, `(?s)spec.claimPolicy:.*spec.maxReplicas:.*spec.minReplicas:.*spec.podWarmupSeconds:.*spec.pollIntervalSeconds:`,
			strings.Join(linesOf(t, "."), "\n"))
	})
}
