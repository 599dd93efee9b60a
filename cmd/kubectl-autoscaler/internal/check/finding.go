package check

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// Level is the severity of a finding.
type Level string

// Levels, most severe first.
const (
	// LevelError means that the object would be refused or cannot be read.
	LevelError Level = "error"
	// LevelWarning means that the object is valid but probably a mistake.
	LevelWarning Level = "warning"
	// LevelNote is advice, or means that a check needs more than the given files.
	LevelNote Level = "note"
)

// Rule identifies the check that produced a finding.
type Rule string

// Rules, in the order in which they run.
const (
	// RuleReadable: the file cannot be read as manifests.
	RuleReadable Rule = "readable"
	// RuleFields: unknown and duplicate fields.
	RuleFields Rule = "fields"
	// RuleSchema: types, bounds and rules of the CRDs.
	RuleSchema Rule = "schema"
	// RuleAdmission: the operator's webhooks.
	RuleAdmission Rule = "admission"
	// RuleSet: consistency between the given objects.
	RuleSet Rule = "set"
	// RuleServer: the server-side dry run.
	RuleServer Rule = "server"
)

// RuleDescriptions has a line about each rule.
var RuleDescriptions = map[Rule]string{
	RuleReadable:  "The file is not readable as Kubernetes manifests",
	RuleFields:    "Unknown or duplicate fields",
	RuleSchema:    "The schema and the rules of the CustomResourceDefinitions",
	RuleAdmission: "The admission webhooks of the autoscale-operator",
	RuleSet:       "Consistency between the given objects",
	RuleServer:    "A dry run on the API server",
}

// Finding is an error, warning or note.
type Finding struct {
	Level    Level
	Rule     Rule
	Position manifest.Position
	// Object is kind and name, as in "AutoScaler production/web"; empty for a file.
	Object string
	// Field is the path of the field, or empty.
	Field   string
	Message string
	// See is a related position.
	See *manifest.Position
	// Kustomization is the file that the object was rendered from, or empty.
	Kustomization string
	// Rendering is the first rendering of a chart that has the finding, and Values has the values files of all.
	Rendering manifest.Rendering
	Values    []string
	// Hint says what to do if a chart is not deployed with the values that have led to the finding.
	Hint string
	// IsSkip is true if it only says that input was skipped, which the report's Coverage sums up.
	IsSkip bool
	// Check is set for a fault between an autoscaler and other objects. Reason is set if an annotation accepts it.
	Check  lint.Check
	Reason string
	// warning is the name of the webhook's warning, or empty.
	warning string
}

// Text returns the message, prefixed with the field if it does not name it.
func (f *Finding) Text() string {
	if f.Field == "" || strings.Contains(f.Message, `"`+f.Field+`"`) {
		return f.Message
	}
	return f.Field + ": " + f.Message
}

// pagePattern matches a page that a message of the webhooks refers to.
var pagePattern = regexp.MustCompile(`[ (]docs/[\w/-]+\.md(#[\w-]+)?`)

// namingManual keeps a reader from looking for such a page in their own repository.
func namingManual(text string) string {
	if strings.Contains(text, lint.Manual("")) {
		return text
	}
	return pagePattern.ReplaceAllStringFunc(text, lint.Manual)
}

// Description returns Text, and names the values files, or the kustomization if the position does not.
func (f *Finding) Description() string {
	text := f.Text()
	if f.Rule == RuleAdmission || f.Rule == RuleServer {
		text = namingManual(text)
	}
	if len(f.Values) > 0 {
		how := strings.TrimSpace(f.Rendering.Packaged + " as rendered with " + human.Abbreviate(f.Values))
		if f.Hint != "" {
			how += "; " + f.Hint
		}
		return text + " (" + cli.Escape(how) + ")"
	}
	if f.Kustomization == "" || f.Kustomization == f.Position.File {
		return text
	}
	return text + " (as rendered by " + cli.Escape(f.Kustomization) + ")"
}

// Report is the result of a run.
type Report struct {
	Findings []Finding
	// Accepted are the findings that an annotation accepts.
	Accepted []Finding
	// Files that were opened, and Checked and Ignored objects in them.
	Files, Checked, Ignored int
	// Skipped counts the files that are not manifests, Rendered the kustomizations, and Charts the rendered charts.
	Skipped, Rendered, Charts int
	Coverage
}

// Limits on the size of a report.
const (
	maxPerObject = 100
	maxMessage   = 1024
)

// add appends one object's findings, up to maxPerObject.
func (r *Report) add(all []Finding) {
	more := len(all) - maxPerObject
	if more > 0 {
		last := all[maxPerObject]
		last.Field, last.Message, last.See = "", fmt.Sprintf("and %d more findings for this object", more), nil
		last.Reason = ""
		all = append(all[:maxPerObject:maxPerObject], last)
	}
	for _, f := range all {
		f.Object, f.Field, f.Message, f.Reason = sanitize(f.Object), sanitize(f.Field), sanitize(f.Message), sanitize(f.Reason)
		r.Findings = append(r.Findings, f)
	}
}

// sanitize escapes and truncates s.
func sanitize(s string) string {
	if len(s) <= maxMessage {
		return cli.Escape(s)
	}
	end := maxMessage
	for end > 0 && !utf8.RuneStart(s[end]) {
		end--
	}
	return cli.Escape(s[:end]) + "..."
}

// sort puts findings in the order of the files, as they were read.
func (r *Report) sort(order map[string]int) {
	slices.SortStableFunc(r.Findings, func(a, b Finding) int {
		return cmp.Or(
			cmp.Compare(order[a.Position.File], order[b.Position.File]),
			cmp.Compare(a.Position.Line, b.Position.Line),
			cmp.Compare(a.Position.Column, b.Position.Column),
		)
	})
}

// removeRepeats reports a finding in a base once, even if several overlays render it.
func (r *Report) removeRepeats() {
	type key struct {
		level                       Level
		rule                        Rule
		position                    manifest.Position
		object, text, reason, chart string
	}
	seen := map[key]bool{}
	r.Findings = slices.DeleteFunc(r.Findings, func(f Finding) bool {
		if f.Kustomization == "" && f.Level != LevelNote {
			return false
		}
		k := key{f.Level, f.Rule, f.Position, f.Object, f.Text(), f.Reason, f.Rendering.Chart}
		repeats := seen[k]
		seen[k] = true
		return repeats
	})
}

// Count returns the number of findings of a level.
func (r *Report) Count(level Level) int {
	n := 0
	for i := range r.Findings {
		if r.Findings[i].Level == level {
			n++
		}
	}
	return n
}

// IsFault reports whether the finding is that of a named check. A missing target is a fault only if the files are
// complete, because a chart or an operator usually creates it.
func (f *Finding) IsFault(isComplete bool) bool {
	return f.Check != "" && (isComplete || f.Check != lint.MissingTarget)
}

// separateAccepted moves the accepted findings to their own list.
func (r *Report) separateAccepted() {
	r.Accepted = slices.DeleteFunc(slices.Clone(r.Findings), func(f Finding) bool { return f.Reason == "" })
	r.Findings = slices.DeleteFunc(r.Findings, func(f Finding) bool { return f.Reason != "" })
}

// CountUnreadable returns the number of documents that could not be read.
func (r *Report) CountUnreadable() int {
	n := 0
	for i := range r.Findings {
		if r.Findings[i].Rule == RuleReadable && r.Findings[i].Level == LevelError {
			n++
		}
	}
	return n
}
