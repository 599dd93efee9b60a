package helm

import (
	"bytes"
	"context"
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"text/template"
	"text/template/parse"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	helmchart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/chart"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

func render(ctx context.Context, request chart.Request) (response *chart.Response) {
	response = &chart.Response{}
	defer func() {
		if failure := recover(); failure != nil {
			response.Error = fmt.Sprint(failure)
		}
	}()
	d := newDisk(request.Roots)
	c, values, err := d.loadRelease(request)
	if err != nil {
		return &chart.Response{Error: err.Error()}
	}
	outputs, err := executeRelease(ctx, c, values, request.Namespace)
	for err != nil && removeUndeployed(c, err) {
		outputs, err = executeRelease(ctx, c, values, request.Namespace)
	}
	if err != nil {
		response.Error = err.Error()
	}
	response.Disabled = d.disabledAutoscalers(c, request.Dir)
	for _, part := range withDependencies(c) {
		if name, found := d.dependencies[part.Raw[0]]; found {
			response.Used = append(response.Used, name)
		}
		response.Templates = append(response.Templates, d.describeTemplates(part, outputs)...)
		for _, wanted := range part.Metadata.Dependencies {
			if !hasDependency(part, wanted.Name) {
				response.Missing = append(response.Missing, wanted.Name)
			}
		}
	}
	// Helm loads the subcharts of an archive in random order.
	slices.SortStableFunc(response.Templates, func(a, b chart.Template) int { return strings.Compare(a.Name, b.Name) })
	return response
}

// loadRelease returns the chart without the dependencies that the values disable.
func (d *disk) loadRelease(request chart.Request) (*helmchart.Chart, common.Values, error) {
	c, err := d.loadChart(request.Dir, 0)
	if err != nil {
		return nil, nil, err
	}
	var text []byte
	if request.Values != "" {
		if text, err = d.read(request.Values); err != nil {
			return nil, nil, err
		}
	}
	values, err := loader.LoadValues(bytes.NewReader(text))
	if err != nil {
		return nil, nil, err
	}
	return c, values, chartutil.ProcessDependencies(c, values)
}

// disabledAutoscalers returns the templates of autoscalers in the folder charts that the release lacks. A disabled
// dependency elsewhere is checked on its own.
func (d *disk) disabledAutoscalers(c *helmchart.Chart, dir string) []string {
	isEnabled := map[*common.File]bool{}
	for _, part := range withDependencies(c) {
		for _, file := range part.Templates {
			isEnabled[file] = true
		}
	}
	subcharts := filepath.Join(dir, "charts") + string(filepath.Separator)
	var disabled []string
	for file, name := range d.paths {
		if !isEnabled[file] && strings.HasPrefix(name, subcharts) && manifest.DefinesAutoscaler(file.Data) && !isPartial(file) && !isNotes(file) {
			disabled = append(disabled, name)
		}
	}
	return disabled
}

func executeRelease(ctx context.Context, c *helmchart.Chart, values common.Values, namespace string) (map[string]string, error) {
	// Most deploys are upgrades, but some charts reject one without the Secrets of the installed release.
	release := common.ReleaseOptions{Name: strings.ToLower(c.Name()), Namespace: namespace, Revision: 2, IsUpgrade: true}
	if outputs, err := execute(ctx, c, values, release); err == nil {
		return outputs, nil
	}
	release.Revision, release.IsUpgrade, release.IsInstall = 1, false, true
	return execute(ctx, c, values, release)
}

// servedKinds are assumed to be in the cluster, because charts often render them only if they are.
var servedKinds = []string{
	"apps/v1/Deployment", "apps/v1/StatefulSet", "autoscaling/v1/HorizontalPodAutoscaler", "autoscaling/v2/HorizontalPodAutoscaler",
	"policy/v1/PodDisruptionBudget", "networking.k8s.io/v1/Ingress", "keda.sh/v1alpha1/ScaledObject",
	"autoscaling.k8s.io/v1/VerticalPodAutoscaler", v1alpha1.GroupVersion.String() + "/AutoScaler",
}

func execute(ctx context.Context, c *helmchart.Chart, values common.Values, release common.ReleaseOptions) (map[string]string, error) {
	capabilities := common.DefaultCapabilities.Copy()
	capabilities.APIVersions = slices.Clone(capabilities.APIVersions)
	for _, kind := range servedKinds {
		capabilities.APIVersions = append(capabilities.APIVersions, kind, path.Dir(kind))
	}
	const skipSchema = true // it may refer to a URL or to any file
	top, err := util.ToRenderValuesWithSchemaValidation(c, values, release, capabilities, skipSchema)
	if err != nil {
		return nil, err
	}
	return engine.Engine{CustomTemplateFuncs: template.FuncMap{"required": required}}.RenderWithContext(ctx, c, top)
}

// required replaces Helm's function of that name. A value that the pipeline supplies, such as a password, becomes a
// variable, which the checks treat as unknown.
func required(_ string, value any) any {
	if value == nil || value == "" {
		return "$(REQUIRED)"
	}
	return value
}

var (
	lookupPattern = regexp.MustCompile(`(?s)lookup +"(apps|argoproj\.io|autoscaling)/.*((\.spec|\.status)\)?\.|"spec" +")(replicas|\w+Replicas)`)
	// namedCountPattern matches a count that a named template or a variable supplies.
	namedCountPattern = regexp.MustCompile(`(?i)replicas: *\{\{-? *(include|template|\$\w)|(include|template) +"[^"]*replica`)
)

// isPartial also recognizes a file of nothing but definitions whose name lacks the usual underscore.
func isPartial(t *common.File) bool {
	if strings.HasPrefix(path.Base(t.Name), "_") {
		return true
	}
	if !bytes.Contains(t.Data, []byte("define ")) {
		return false
	}
	tree := parse.New(t.Name)
	tree.Mode = parse.SkipFuncCheck
	_, err := tree.Parse(string(t.Data), "", "", map[string]*parse.Tree{})
	return err == nil && parse.IsEmptyTree(tree.Root)
}

func (d *disk) describeTemplates(c *helmchart.Chart, outputs map[string]string) []chart.Template {
	hasLookupHelper := slices.ContainsFunc(c.Templates, func(t *common.File) bool { return isPartial(t) && lookupPattern.Match(t.Data) })
	var all []chart.Template
	for _, file := range c.Templates {
		if isNotes(file) {
			continue
		}
		name := path.Join(c.ChartFullPath(), file.Name)
		t := chart.Template{
			Path: d.paths[file], Output: []byte(outputs[name]), IsPartial: isPartial(file), IsTest: isTest(file), NamesAutoscaler: manifest.DefinesAutoscaler(file.Data),
			LooksUpCount: lookupPattern.Match(file.Data) || hasLookupHelper && namedCountPattern.Match(file.Data),
		}
		if isArchive(t.Path) {
			t.Name = name
		} else {
			t.CountLine = countLine(file.Data, t.Output)
		}
		all = append(all, t)
	}
	return all
}

// indirectPattern matches the ways in which other text than a template's own lines gets into a spec.
var indirectPattern = regexp.MustCompile(`(?m)indent 2\b|\bdefine |^ {0,2}\{\{-? *(include|template|tpl|toYaml) [^|\n]*$`)

var loopPattern = regexp.MustCompile(`\{\{-?\s*range\s`)

// countLine returns the line of a template that has written the count, or 0 if another may have.
func countLine(source, output []byte) int {
	key := []byte("\n  replicas:")
	before, _, found := bytes.Cut(source, key)
	written := bytes.Count(output, key)
	explainsOutput := written == 1 || (written > 1 && loopPattern.Match(before))
	if !found || bytes.Count(source, []byte("replicas:")) != 1 || !explainsOutput || indirectPattern.Match(source) {
		return 0
	}
	return 2 + bytes.Count(before, []byte("\n"))
}
