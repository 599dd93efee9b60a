package handover

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

const notWhole = "Do not apply this file as a whole: some drafts are alternatives for one name or workload. Put each one next to the source that it names."

// result is the outcome for a whole input.
type result struct {
	*convert.Result
	// unrendered has a message for each template or kustomization that may define or change an autoscaler.
	unrendered []string
	// generated counts the HPAs that were skipped because their ScaledObject is in the input.
	generated int
}

// writeManifests writes the drafts as YAML. If there are several sources, each document names its own.
func (r *result) writeManifests(w io.Writer) error {
	var documents []string
	for _, d := range r.Drafts {
		manifests, err := d.Manifests()
		if err != nil {
			return err
		}
		var sources strings.Builder
		if len(r.Drafts)+len(d.Copies) > 1 {
			for _, source := range append([]input.Object{d.Source}, d.Copies...) {
				fmt.Fprintf(&sources, "# From %s\n", source)
			}
		}
		for _, text := range manifests {
			documents = append(documents, sources.String()+text)
		}
	}
	if r.HasAlternatives {
		documents[0] = "# " + notWhole + "\n\n" + documents[0]
	}
	_, err := io.WriteString(w, strings.Join(documents, convert.DocumentSeparator))
	return err
}

var headings = [...]string{
	convert.NeedsReview:  "Review these points, which were dropped, changed or guessed:",
	convert.Prerequisite: "Set these up first:",
	convert.Remark:       "Good to know:",
	convert.General:      "General differences, which need no change to the drafts (docs/reference/handover-differences.md):",
}

// writeReport prints the notes and the next steps. For several autoscalers it ends with a summary.
func (r *result) writeReport(w io.Writer) {
	isSingle := len(r.Drafts) == 1 && len(r.Failures) == 0
	fromCharts := slices.DeleteFunc(slices.Clone(r.Drafts), func(d *convert.Draft) bool { return !d.IsFromChart() })
	if len(fromCharts) > 0 {
		writeChartSteps(w, fromCharts)
	}
	hasOneSource := isSingle && len(r.Drafts[0].Copies) == 0
	for kind, heading := range headings {
		r.writeNotes(w, convert.NoteKind(kind), heading, !hasOneSource && convert.NoteKind(kind) != convert.General)
	}
	if isSingle {
		stepsFor(r.Drafts[0]).write(w)
	} else {
		stepsForSeveral(r.Drafts).write(w)
	}
	if !hasOneSource || r.generated+len(r.unrendered) > 0 {
		r.writeSummary(w)
	}
}

// writeNotes prints a note only once, however many drafts have it.
func (r *result) writeNotes(w io.Writer, kind convert.NoteKind, heading string, withSources bool) {
	var notes human.Groups
	for _, d := range r.Drafts {
		for _, n := range d.Notes {
			if n.Kind != kind {
				continue
			}
			for _, source := range d.SourcesOf(n) {
				notes.Add(n.Text, source)
			}
		}
	}
	if len(notes.Texts) == 0 {
		return
	}
	fmt.Fprintln(w, heading)
	for _, text := range notes.Texts {
		fmt.Fprintln(w, "  -", text)
		if withSources {
			fmt.Fprintln(w, "     ", strings.Join(notes.Names[text], "\n      "))
		}
	}
	fmt.Fprintln(w)
}

// firstSourceWith names a source that has a note of the kind. The draft must have such a note.
func firstSourceWith(d *convert.Draft, kind convert.NoteKind) string {
	first := slices.IndexFunc(d.Notes, func(n convert.Note) bool { return n.Kind == kind })
	return d.SourcesOf(d.Notes[first])[0]
}

func (r *result) writeSummary(w io.Writer) {
	var review, setUp []string
	for _, d := range r.Drafts {
		if d.Has(convert.NeedsReview) {
			review = append(review, firstSourceWith(d, convert.NeedsReview))
		} else if d.Has(convert.Prerequisite) {
			setUp = append(setUp, firstSourceWith(d, convert.Prerequisite))
		}
	}
	fmt.Fprintf(w, "\nSummary\n  Ready to apply: %d\n", len(r.Drafts)-len(review)-len(setUp))
	writeGroup := func(heading string, lines []string) {
		if len(lines) > 0 {
			fmt.Fprintf(w, "  %s: %d\n      %s\n", heading, len(lines), strings.Join(lines, "\n      "))
		}
	}
	writeGroup("Complete, but with something to set up first", setUp)
	writeGroup("To review", review)
	writeGroup("Not converted", r.Failures)
	writeGroup("Files that were not rendered", r.unrendered)
	if r.generated > 0 {
		fmt.Fprintf(w, "  HPAs skipped because they belong to one of these ScaledObjects: %d\n", r.generated)
	}
	if r.HasAlternatives {
		fmt.Fprintln(w, " ", notWhole)
	}
}
