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
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

func (o *options) writers() map[string]func(io.Writer, *check.Report) error {
	return map[string]func(io.Writer, *check.Report) error{
		"text": writeText, "json": writeJSON, "github": o.writeGitHub, "sarif": writeSARIF,
	}
}

func (o *options) formats() []string { return slices.Sorted(maps.Keys(o.writers())) }

func summary(r *check.Report) string {
	read := fmt.Sprintf("%s checked in %s, %d of other kinds", human.Count(r.Checked, "object"), human.Count(r.Files, "file"), r.Ignored)
	if r.Rendered > 0 {
		read += ", " + human.Count(r.Rendered, "kustomization") + " rendered"
	}
	if r.Skipped > 0 {
		read += ", " + human.Count(r.Skipped, "file") + " skipped"
	}
	text := fmt.Sprintf("%s: %s, %s, %s", read,
		human.Count(r.Count(check.LevelError), "error"), human.Count(r.Count(check.LevelWarning), "warning"), human.Count(r.Count(check.LevelNote), "note"))
	if len(r.Accepted) > 0 {
		text += fmt.Sprintf(", %d accepted", len(r.Accepted))
	}
	return text
}

// checkSuffix ends a message with the name of its check, if it has one.
func checkSuffix(f *check.Finding) string {
	if f.Check == "" {
		return ""
	}
	return " [" + string(f.Check) + "]"
}

func writeText(out io.Writer, r *check.Report) error {
	color := cli.NewColor(out)
	levels := map[check.Level]func(string) string{check.LevelError: color.Red, check.LevelWarning: color.Yellow, check.LevelNote: color.Faint}
	var b strings.Builder
	for i := range r.Findings {
		f := &r.Findings[i]
		fmt.Fprintf(&b, "%s: %s ", cli.Escape(f.Position.String()), levels[f.Level](string(f.Level)+":"))
		if f.Object != "" {
			fmt.Fprintf(&b, "%s: ", f.Object)
		}
		b.WriteString(f.Description())
		if f.See != nil {
			b.WriteString(color.Faint(" (see " + cli.Escape(f.See.String()) + ")"))
		}
		b.WriteString(checkSuffix(f) + "\n")
	}
	fmt.Fprintln(&b, summary(r))
	_, err := io.WriteString(out, b.String())
	return err
}

// jsonReport is the output of -o json. Fields may be added but never removed.
type jsonReport struct {
	Findings []jsonFinding `json:"findings"`
	Accepted []jsonFinding `json:"accepted,omitempty"`
	Summary  jsonSummary   `json:"summary"`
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
}

func writeJSON(out io.Writer, r *check.Report) error {
	return writeIndented(out, jsonReport{Findings: toJSON(r.Findings), Accepted: toJSON(r.Accepted), Summary: jsonSummary{
		Files: r.Files, Checked: r.Checked, Ignored: r.Ignored, Skipped: r.Skipped, Rendered: r.Rendered,
		Errors: r.Count(check.LevelError), Warnings: r.Count(check.LevelWarning), Notes: r.Count(check.LevelNote),
	}})
}

func toJSON(findings []check.Finding) []jsonFinding {
	all := []jsonFinding{}
	for i := range findings {
		f := &findings[i]
		one := jsonFinding{
			Level: f.Level, Rule: f.Rule, File: f.Position.File, Line: f.Position.Line, Column: f.Position.Column,
			Object: f.Object, Field: f.Field, Message: f.Message, Kustomization: f.Kustomization, Check: f.Check, Reason: f.Reason,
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

// writeGitHub annotates the faults that fail the run as errors, so that a pull request shows why it failed.
func (o *options) writeGitHub(out io.Writer, r *check.Report) error {
	var b strings.Builder
	roots := checkouts{}
	commands := map[check.Level]string{check.LevelError: "error", check.LevelWarning: "warning", check.LevelNote: "notice"}
	for i := range r.Findings {
		f := &r.Findings[i]
		level := f.Level
		if o.failsOn(*f) {
			level = check.LevelError
		}
		fmt.Fprintf(&b, "::%s file=%s", commands[level], commandProperty.Replace(roots.relative(f.Position.File)))
		if f.Position.Line > 0 {
			fmt.Fprintf(&b, ",line=%d,col=%d", f.Position.Line, f.Position.Column)
		}
		if f.Object != "" {
			fmt.Fprintf(&b, ",title=%s", commandProperty.Replace(f.Object))
		}
		fmt.Fprintf(&b, "::%s\n", commandText.Replace(f.Description()+checkSuffix(f)))
	}
	fmt.Fprintln(&b, summary(r))
	_, err := io.WriteString(out, b.String())
	return err
}
