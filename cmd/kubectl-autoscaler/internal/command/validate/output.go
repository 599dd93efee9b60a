package validate

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

func (o *options) writers() map[string]func(io.Writer, *check.Report) error {
	return map[string]func(io.Writer, *check.Report) error{
		"text": o.writeText, "json": o.writeJSON, "github": o.writeGitHub, "sarif": o.writeSARIF,
	}
}

func (o *options) formats() []string { return slices.Sorted(maps.Keys(o.writers())) }

// shown returns the findings for people, in which whatever fails the run is an error.
func (o *options) shown(r *check.Report) []check.Finding {
	var shown []check.Finding
	for _, f := range r.Findings {
		if o.failsOn(f) {
			f.Level = check.LevelError
		}
		if !f.IsSkip || o.showsSkipped || f.Level == check.LevelError {
			shown = append(shown, f)
		}
	}
	return shown
}

// checkSuffix ends a message with the name of its check, if it has one.
func checkSuffix(f *check.Finding) string {
	if f.Check == "" {
		return ""
	}
	return " [" + string(f.Check) + "]"
}

func (o *options) writeText(out io.Writer, r *check.Report) error {
	color := cli.NewColor(out)
	levels := map[check.Level]func(string) string{check.LevelError: color.Red, check.LevelWarning: color.Yellow, check.LevelNote: color.Faint}
	var b strings.Builder
	findings := mergeCounts(o.shown(r))
	for _, f := range findings {
		if strings.HasPrefix(strings.TrimSpace(f.Position.File), "::") {
			b.WriteString("./") // GitHub Actions would take the line for a command
		}
		fmt.Fprintf(&b, "%s: %s ", cli.Escape(f.Position.String()), levels[f.Level](string(f.Level)+":"))
		if f.Object != "" {
			fmt.Fprintf(&b, "%s: ", f.Object)
		}
		b.WriteString(f.Description())
		if f.See != nil {
			b.WriteString(color.Faint(" (see " + cli.Escape(f.See.String()) + ")"))
		}
		b.WriteString(checkSuffix(&f) + "\n")
	}
	b.WriteString(o.listSkipped(r))
	for _, g := range gapsOf(r) {
		fmt.Fprintln(&b, color.Yellow(g.String()))
	}
	fmt.Fprintln(&b, summary(r, findings))
	_, err := io.WriteString(out, b.String())
	return err
}

// jsonReport is the output of -o json.
type jsonReport struct {
	Findings []jsonFinding `json:"findings"`
	Accepted []jsonFinding `json:"accepted,omitempty"`
	Summary  jsonSummary   `json:"summary"`

	Autoscalers jsonAutoscalers `json:"autoscalers"`
	Unread      []jsonUnread    `json:"unread"`
	Skipped     []string        `json:"skipped,omitempty"`
}

type jsonAutoscalers struct {
	Checked    []jsonAutoscaler `json:"checked"`
	NotChecked []jsonAutoscaler `json:"notChecked"`
}

type jsonAutoscaler struct {
	File       string `json:"file"`
	Line       int    `json:"line,omitempty"`
	Object     string `json:"object"`
	Workload   string `json:"workload"`
	RenderedBy string `json:"renderedBy,omitempty"`
}

type jsonUnread struct {
	File   string         `json:"file"`
	Line   int            `json:"line,omitempty"`
	Cause  manifest.Cause `json:"cause"`
	Detail string         `json:"detail,omitempty"`
}

type jsonFinding struct {
	Level   check.Level   `json:"level"`
	Rule    check.Rule    `json:"rule"`
	File    string        `json:"file"`
	Line    int           `json:"line,omitempty"`
	Column  int           `json:"column,omitempty"`
	Object  string        `json:"object,omitempty"`
	Field   string        `json:"field,omitempty"`
	Message string        `json:"message"`
	See     *jsonPosition `json:"see,omitempty"`

	Kustomization string     `json:"kustomization,omitempty"`
	Check         lint.Check `json:"check,omitempty"`
	Reason        string     `json:"reason,omitempty"`
	Chart         string     `json:"chart,omitempty"`
	Values        []string   `json:"values,omitempty"`
	Hint          string     `json:"hint,omitempty"`
	Fails         bool       `json:"fails,omitempty"`
}

type jsonPosition struct {
	File   string `json:"file"`
	Line   int    `json:"line"`
	Column int    `json:"column"`
}

type jsonSummary struct {
	Files    int `json:"files"`
	Checked  int `json:"checked"`
	Ignored  int `json:"ignored"`
	Errors   int `json:"errors"`
	Warnings int `json:"warnings"`
	Notes    int `json:"notes"`
	Skipped  int `json:"skipped,omitempty"`
	Rendered int `json:"rendered,omitempty"`
	Charts   int `json:"charts,omitempty"`
	Failing  int `json:"failing,omitempty"`
}

func (o *options) writeJSON(out io.Writer, r *check.Report) error {
	report := jsonReport{Findings: toJSON(r.Findings), Accepted: toJSON(r.Accepted), Summary: jsonSummary{
		Files: r.Files, Checked: r.Checked, Ignored: r.Ignored, Skipped: r.Skipped, Rendered: r.Rendered, Charts: r.Charts,
		Errors: r.Count(check.LevelError), Warnings: r.Count(check.LevelWarning), Notes: r.Count(check.LevelNote),
	}}
	for i, f := range r.Findings {
		if o.failsOn(f) {
			report.Findings[i].Fails = true
			report.Summary.Failing++
		}
	}
	report.Autoscalers = jsonAutoscalers{autoscalersToJSON(r.Compared), autoscalersToJSON(r.Uncompared)}
	report.Unread = []jsonUnread{}
	for _, u := range r.Unread {
		report.Unread = append(report.Unread, jsonUnread{u.File, u.Line, u.Cause, u.Detail})
	}
	if o.showsSkipped {
		report.Skipped = r.SkippedFiles
	}
	return writeIndented(out, report)
}

func autoscalersToJSON(autoscalers []check.Autoscaler) []jsonAutoscaler {
	all := []jsonAutoscaler{}
	for _, a := range autoscalers {
		all = append(all, jsonAutoscaler{a.Position.File, a.Position.Line, a.Object, a.Workload, a.RenderedBy})
	}
	return all
}

func toJSON(findings []check.Finding) []jsonFinding {
	all := []jsonFinding{}
	for i := range findings {
		f := &findings[i]
		one := jsonFinding{
			Level: f.Level, Rule: f.Rule, File: f.Position.File, Line: f.Position.Line, Column: f.Position.Column,
			Object: f.Object, Field: f.Field, Message: f.Message, Kustomization: f.Kustomization, Check: f.Check, Reason: f.Reason,
			Chart: f.Rendering.Chart, Values: f.Values, Hint: f.Hint,
		}
		if f.See != nil {
			one.See = &jsonPosition{f.See.File, f.See.Line, f.See.Column}
		}
		all = append(all, one)
	}
	return all
}

func writeIndented(out io.Writer, value any) error {
	e := json.NewEncoder(out)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(value)
}

// Commands of GitHub Actions end at a line's end, and their properties at a comma.
var (
	commandText     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	commandProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

func (o *options) writeGitHub(out io.Writer, r *check.Report) error {
	var b strings.Builder
	roots := checkouts{}
	commands := map[check.Level]string{check.LevelError: "error", check.LevelWarning: "warning", check.LevelNote: "notice"}
	findings := mergeCounts(o.shown(r))
	for _, f := range findings {
		fmt.Fprintf(&b, "::%s file=%s", commands[f.Level], commandProperty.Replace(roots.relative(f.Position.File)))
		if f.Position.Line > 0 {
			fmt.Fprintf(&b, ",line=%d,col=%d", f.Position.Line, f.Position.Column)
		}
		if f.Object != "" {
			fmt.Fprintf(&b, ",title=%s", commandProperty.Replace(f.Object))
		}
		fmt.Fprintf(&b, "::%s\n", commandText.Replace(f.Description()+checkSuffix(&f)))
	}
	b.WriteString(o.listSkipped(r))
	for _, g := range gapsOf(r) {
		fmt.Fprintf(&b, "::notice::%s\n", commandText.Replace(g.String()))
	}
	fmt.Fprintln(&b, summary(r, findings))
	_, err := io.WriteString(out, b.String())
	return err
}
