package manifest

import (
	"bytes"
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Unread is input that has an autoscaler, or may have one, but did not yield it or was left out of a check.
type Unread struct {
	Position
	Cause Cause
	// Detail is the error or the missing part, if there is one.
	Detail string
}

// Cause says why input is unread. Scripts see it in JSON, so it never changes.
type Cause string

// Each cause has the sentence that is true of its input.
const (
	// UnreadFile: it names an autoscaler's kind, but is a template, is invalid or has another format.
	UnreadFile Cause = "file"
	// UnreadValues: it turns on autoscaling for a chart or an operator.
	UnreadValues Cause = "values"
	// UnreadRelease: it has another tool install a chart, as a HelmRelease does.
	UnreadRelease Cause = "helm-release"
	// UnreadKustomization: it involves an autoscaler, and cannot be rendered.
	UnreadKustomization Cause = "kustomization"
	// UnreadBase: it is a base with an autoscaler that no overlay keeps.
	UnreadBase Cause = "base"
	// UnreadChart: it is a chart, and rendering was not requested.
	UnreadChart Cause = "chart"
	// ChartFails: the chart does not render with one of its values files.
	ChartFails Cause = "chart-fails"
	// ChartLacksDependency: a dependency of the chart is not among the files.
	ChartLacksDependency Cause = "chart-lacks-dependency"
	// ChartAutoscalerOff: no rendering of the chart has one of its autoscalers.
	ChartAutoscalerOff Cause = "chart-autoscaler-off"
	// ChartNotOnServer: the chart was rendered, but left out of the server-side dry run.
	ChartNotOnServer Cause = "chart-server"
	// NotOnServer: the object was read, but could not be checked against the cluster.
	NotOnServer Cause = "server"
	// UnknownValue: it is a bound or a target that is blank or a variable.
	UnknownValue Cause = "unknown-value"
	// UnreadPath: it cannot be opened, is a packaged chart, or is a link to a folder outside the given paths.
	UnreadPath Cause = "path"
)

const autoscalerKinds = `(?:(?i:HorizontalPodAutoscaler|ScaledObject)|AutoScaler)\b`

var (
	commentPattern = regexp.MustCompile(`(?m)(^|[ \t])#[^\r\n]*`)
	// ownKindPattern matches the kind of a YAML document, and anyKindPattern a kind at any depth in most languages.
	ownKindPattern = regexp.MustCompile(`(?m)^kind\W{1,8}` + autoscalerKinds)
	anyKindPattern = regexp.MustCompile(`\b[Kk]ind\W{1,40}` + autoscalerKinds)
	// computedKindPattern matches a template that leaves the kind of its autoscaler to a variable.
	computedKindPattern = regexp.MustCompile(`(?ms)^kind: *["']?[{$].*\sscaleTargetRef:`)
	// typeNamePattern matches the names that Terraform, Jsonnet and client libraries give the kinds.
	typeNamePattern = regexp.MustCompile(`(?i)horizontal_?pod_?autoscaler|scaled_?object`)
	// targetPattern tells an autoscaler from a reference to one in YAML or JSON, and specPattern in any language.
	targetPattern = regexp.MustCompile(`(\n[ \t]*|[{,]\s*|\\n *)\\?["']?(scaleT|t)argetRef\\?["']?:`)
	specPattern   = regexp.MustCompile(`(?i)scale_?target_?ref|max_?replica|resource "kubernetes_horizontal|autoscaler\.new\(`)
	// schemaPattern matches what describes the kinds: a CRD, a schema or a configuration of Kustomize.
	schemaPattern = regexp.MustCompile(`(?m)^kind\W+CustomResourceDefinition|openAPIV3Schema|json-schema\.org|x-kubernetes-group-version-kind|^(nameReference|varReference|fieldSpecs):`)
	// commandPattern matches a script that creates an HPA.
	commandPattern = regexp.MustCompile(`(?m)^[^#\n]*\b(kubectl|oc) ([^#\n]* )?autoscale `)
	// overwrittenPattern matches an autoscaler that runs into the next object, whose keys then replace its own.
	overwrittenPattern = regexp.MustCompile(`(?ms)^kind\W{1,8}` + autoscalerKinds + `.*\nkind:`)
	// releasePattern matches Flux's HelmRelease, Terraform's helm_release, a Helmfile, and an object of Argo CD or K3s that names a chart.
	releasePattern = regexp.MustCompile(`(?ms)^kind\W+HelmRelease\b|^resource "helm_release"|^(kind\W+(Application|ApplicationSet|HelmChart)\b|releases:).*[\s{]chart:`)
)

// containsAny is much faster than the patterns, and rules out most files.
func containsAny(text []byte, words ...string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return bytes.Contains(text, []byte(word)) })
}

// namesAutoscaler reports whether text in any format seems to define an autoscaler.
func namesAutoscaler(text []byte) bool {
	if !containsAny(text, "utoscaler", "utoScaler", "caledObject", "caledobject", "caled_object", "scaleTargetRef") {
		return false
	}
	text = commentPattern.ReplaceAll(text, nil)
	if ownKindPattern.Match(text) || computedKindPattern.Match(text) {
		return true
	}
	return !schemaPattern.Match(text) && (anyKindPattern.Match(text) || typeNamePattern.Match(text) && specPattern.Match(text))
}

// DefinesAutoscaler reports whether YAML, or a template of it, has an autoscaler and not only a reference to one.
func DefinesAutoscaler(text []byte) bool {
	return namesAutoscaler(text) && (ownKindPattern.Match(text) || targetPattern.Match(text))
}

// causeOf classifies text that has yielded no autoscaler, or returns "".
func causeOf(text []byte, isYAML bool) Cause {
	switch {
	case containsAny(text, "HelmRelease", "helm_release", "chart:") && releasePattern.Match(text):
		return UnreadRelease
	case isYAML && DefinesAutoscaler(text), !isYAML && namesAutoscaler(text), containsAny(text, " autoscale ") && commandPattern.Match(text):
		return UnreadFile
	case !containsAny(text, "utoscal", "utoScal", "hpa", "HPA", "keda", "caledObject") || schemaPattern.Match(text):
		return ""
	case turnsOnAutoscaler(text):
		return UnreadValues
	}
	return ""
}

// progress has the sizes of a set's lists before a document is read.
type progress struct{ documents, objects, errors, notes int }

func (set *Set) progress() progress {
	return progress{len(set.Documents), set.objects, len(set.Errors), len(set.Notes)}
}

// trackDocument records a document that should have yielded an autoscaler.
func (s *Source) trackDocument(set *Set, file string, c chunk, before progress) {
	if s.Noted == nil {
		return
	}
	problems := slices.Concat(set.Errors[before.errors:], set.Notes[before.notes:])
	s.noteOddSpace(set, file, c)
	start := Position{File: file, Line: c.line, Column: 1}
	if len(problems) == 0 && containsAny(c.text, "argetRef") && overwrittenPattern.Match(c.text) {
		set.Unread = append(set.Unread, Unread{Position: start, Cause: UnreadFile, Detail: "a line with --- is missing after the autoscaler"})
		return
	}
	isRead := func(d *Document) bool {
		apiVersion, kind := d.Object.GetAPIVersion(), d.Object.GetKind()
		return s.Noted(apiVersion, kind) || s.Keep(apiVersion, kind)
	}
	if slices.ContainsFunc(set.Documents[before.documents:], isRead) {
		return
	}
	u := Unread{Position: start, Cause: causeOf(c.text, len(problems) == 0)}
	switch {
	case u.Cause == "":
		return
	case len(problems) > 0 && !problems[0].isTemplate:
		u.Position, u.Detail = problems[0].Position, cmp.Or(problems[0].whySkipped, problems[0].Message)
	case set.objects > before.objects && ownKindPattern.Match(c.text):
		u.Detail = "its apiVersion does not have this kind"
	}
	set.Unread = append(set.Unread, u)
}

// trackFile records a skipped file that has an autoscaler.
func (s *Source) trackFile(set *Set, path string, text []byte, isYAML bool) {
	if s.Noted == nil {
		return
	}
	// Templates and programs use such settings more often than they set them.
	setsValues := strings.Contains(filepath.Base(path), "values") || slices.Contains([]string{".gotmpl", ".sh"}, filepath.Ext(path))
	if cause := causeOf(text, isYAML); cause != "" && (cause != UnreadValues || setsValues) {
		set.Unread = append(set.Unread, Unread{Position: Position{File: path}, Cause: cause})
	}
}

var (
	// ignoredSuffixes are those of documentation and tests.
	ignoredSuffixes   = []string{"_test.go", ".md", ".mdx", ".markdown", ".rst", ".adoc", ".html", ".svg", ".log", ".ipynb"}
	thirdPartyFolders = []string{"node_modules", "vendor", "site-packages", ".terraform"}
)

// trackOtherFormat searches a file that is neither YAML nor JSON.
func (s *Source) trackOtherFormat(set *Set, folder, path string, entry fs.DirEntry) {
	hasSuffix := func(suffix string) bool { return strings.HasSuffix(strings.ToLower(entry.Name()), suffix) }
	if s.Noted == nil || slices.ContainsFunc(ignoredSuffixes, hasSuffix) {
		return
	}
	inFolder, _ := filepath.Rel(folder, path) // the file was found in the folder
	if slices.ContainsFunc(segments(inFolder), func(name string) bool { return slices.Contains(thirdPartyFolders, name) }) {
		return
	}
	if s.excludes(folder, path) {
		return
	}
	if entry.Type() == fs.ModeSymlink {
		s.trackLink(set, path)
		return
	}
	if isPackagedChart(path) {
		set.Unread = append(set.Unread, Unread{Position: Position{File: path}, Cause: UnreadPath, Detail: "a packaged chart is checked only if you unpack it"})
		return
	}
	if info, err := entry.Info(); err == nil && (!info.Mode().IsRegular() || info.Size() > MaxDocument) {
		return
	}
	switch text, err := ReadFile(path); {
	case err != nil:
		set.Unread = append(set.Unread, Unread{Position: Position{File: path}, Cause: UnreadPath, Detail: reason(err)})
	case bytes.IndexByte(text, 0) < 0:
		s.trackFile(set, path, text, isHelmTemplate(path, text))
	}
}

// packagePattern matches the names that helm package gives its archives.
var packagePattern = regexp.MustCompile(`-v?\d+\.\d+\.\d+.*\.tgz$`)

// isPackagedChart is false for a dependency, which is rendered with its parent.
func isPackagedChart(path string) bool {
	if !packagePattern.MatchString(filepath.Base(path)) {
		return false
	}
	dir := filepath.Dir(path)
	_, err := os.Stat(filepath.Join(dir, "..", "Chart.yaml"))
	return filepath.Base(dir) != "charts" || err != nil
}

// trackLink records a link to a folder that no walk reaches.
func (s *Source) trackLink(set *Set, path string) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() || !s.Recursive {
		return
	}
	if _, err := set.roots.Resolve(path); err != nil {
		set.Unread = append(set.Unread, Unread{Position: Position{File: path}, Cause: UnreadPath, Detail: "a link to a folder is followed only if you pass it as an argument"})
	}
}
