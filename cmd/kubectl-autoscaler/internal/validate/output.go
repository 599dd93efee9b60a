package validate

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/human"
)

var writers = map[string]func(io.Writer, *Report) error{
	"text": writeText, "json": writeJSON, "github": writeGitHub, "sarif": writeSARIF,
}

func formats() []string { return slices.Sorted(maps.Keys(writers)) }

func (r *Report) summary() string {
	read := fmt.Sprintf("%s checked in %s, %d of other kinds", human.Count(r.Checked, "object"), human.Count(r.Files, "file"), r.Ignored)
	if r.Rendered > 0 {
		read += ", " + human.Count(r.Rendered, "kustomization") + " rendered"
	}
	if r.Skipped > 0 {
		read += ", " + human.Count(r.Skipped, "file") + " skipped"
	}
	return fmt.Sprintf("%s: %s, %s, %s", read,
		human.Count(r.count(LevelError), "error"), human.Count(r.count(LevelWarning), "warning"), human.Count(r.count(LevelNote), "note"))
}

func writeText(out io.Writer, r *Report) error {
	color := cli.NewColor(out)
	levels := map[Level]func(string) string{LevelError: color.Red, LevelWarning: color.Yellow, LevelNote: color.Faint}
	var b strings.Builder
	for i := range r.Findings {
		f := &r.Findings[i]
		fmt.Fprintf(&b, "%s: %s ", cli.Escape(f.Position.String()), levels[f.Level](string(f.Level)+":"))
		if f.Object != "" {
			fmt.Fprintf(&b, "%s: ", f.Object)
		}
		b.WriteString(f.description())
		if f.See != nil {
			b.WriteString(color.Faint(" (see " + cli.Escape(f.See.String()) + ")"))
		}
		b.WriteByte('\n')
	}
	fmt.Fprintln(&b, r.summary())
	_, err := io.WriteString(out, b.String())
	return err
}

// jsonReport is the output of -o json. Fields may be added but never removed.
type jsonReport struct {
	Findings []jsonFinding `json:"findings"`
	Summary  jsonSummary   `json:"summary"`
}

type jsonFinding struct {
	Level   Level         `json:"level"`
	Rule    Rule          `json:"rule"`
	File    string        `json:"file"`
	Line    int           `json:"line,omitempty"`
	Column  int           `json:"column,omitempty"`
	Object  string        `json:"object,omitempty"`
	Field   string        `json:"field,omitempty"`
	Message string        `json:"message"`
	See     *jsonPosition `json:"see,omitempty"`

	Kustomization string `json:"kustomization,omitempty"`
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

func writeJSON(out io.Writer, r *Report) error {
	report := jsonReport{Findings: []jsonFinding{}, Summary: jsonSummary{
		Files: r.Files, Checked: r.Checked, Ignored: r.Ignored, Skipped: r.Skipped, Rendered: r.Rendered,
		Errors: r.count(LevelError), Warnings: r.count(LevelWarning), Notes: r.count(LevelNote),
	}}
	for i := range r.Findings {
		f := &r.Findings[i]
		one := jsonFinding{
			Level: f.Level, Rule: f.Rule, File: f.Position.File, Line: f.Position.Line, Column: f.Position.Column,
			Object: f.Object, Field: f.Field, Message: f.Message, Kustomization: f.Kustomization,
		}
		if f.See != nil {
			one.See = &jsonPosition{f.See.File, f.See.Line, f.See.Column}
		}
		report.Findings = append(report.Findings, one)
	}
	return writeIndented(out, report)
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

func writeGitHub(out io.Writer, r *Report) error {
	var b strings.Builder
	roots := checkouts{}
	commands := map[Level]string{LevelError: "error", LevelWarning: "warning", LevelNote: "notice"}
	for i := range r.Findings {
		f := &r.Findings[i]
		fmt.Fprintf(&b, "::%s file=%s", commands[f.Level], commandProperty.Replace(roots.relative(f.Position.File)))
		if f.Position.Line > 0 {
			fmt.Fprintf(&b, ",line=%d,col=%d", f.Position.Line, f.Position.Column)
		}
		if f.Object != "" {
			fmt.Fprintf(&b, ",title=%s", commandProperty.Replace(f.Object))
		}
		fmt.Fprintf(&b, "::%s\n", commandText.Replace(f.description()))
	}
	fmt.Fprintln(&b, r.summary())
	_, err := io.WriteString(out, b.String())
	return err
}
