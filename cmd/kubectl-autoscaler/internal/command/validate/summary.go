package validate

import (
	"fmt"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

const (
	runAudit   = "run kubectl autoscaler audit on the cluster"
	pipeOutput = "pipe the output of %s to -f -"
)

// gapKind words one reason for which something was not checked.
type gapKind struct {
	cause manifest.Cause
	// The qualifier follows the noun in the singular and in the plural.
	noun, qualifier, nextStep string
}

var (
	uncompared = gapKind{"", "autoscaler", " whose workload was not found", "check the name (--complete reports a missing workload as a fault); if it is right, pass the workload's manifest too, or " + runAudit}
	gapKinds   = []gapKind{
		{manifest.UnreadChart, "chart", "", "remove --render-charts=false"},
		{manifest.ChartFails, "chart", " that did not render", fmt.Sprintf(pipeOutput, "your helm template command")},
		{manifest.ChartLacksDependency, "chart", " with a missing dependency", "run helm dependency build first"},
		{manifest.ChartAutoscalerOff, "chart", " with an autoscaler that no values file turns on", "if you use it, turn it on in the chart's ci/hpa-values.yaml"},
		{manifest.ChartNotOnServer, "chart", " against the cluster", fmt.Sprintf(pipeOutput, "your helm template command") + ", with --server and the release's --namespace"},
		{manifest.NotOnServer, "object", " against the cluster", "correct the cause, or run kubectl apply --dry-run=server on what you deploy"},
		{manifest.UnreadRelease, "Helm release", "", runAudit},
		{manifest.UnreadKustomization, "kustomization", " that did not render", fmt.Sprintf(pipeOutput, "kubectl kustomize")},
		{manifest.UnreadBase, "base", " with an autoscaler that no overlay keeps", "if you deploy the base itself, check it in a run of its own"},
		{manifest.UnreadValues, "file", " with autoscaling settings for a chart or an operator", runAudit},
		{manifest.UnreadFile, "file", " with an autoscaler that cannot be read", "correct it, " + fmt.Sprintf(pipeOutput, "the tool that renders it") + ", or " + runAudit},
		{manifest.UnknownValue, "value", " left blank or given as a variable", fmt.Sprintf(pipeOutput, "the tool that fills it in")},
		{manifest.UnreadPath, "path", " that could not be searched", "if it has no manifests, leave it out with --exclude"},
	}
)

// gap is all that was not checked for one reason.
type gap struct {
	gapKind
	items []manifest.Unread
}

// distinct returns the first item of each thing that the noun counts. A file may have several objects, releases or values.
func (g gap) distinct() []manifest.Unread {
	if g.gapKind == uncompared || slices.Contains([]manifest.Cause{manifest.UnreadRelease, manifest.NotOnServer, manifest.UnknownValue}, g.cause) {
		return g.items
	}
	seen := map[string]bool{}
	return slices.DeleteFunc(slices.Clone(g.items), func(u manifest.Unread) bool {
		repeats := seen[u.File]
		seen[u.File] = true
		return repeats
	})
}

func gapsOf(r *check.Report) []gap {
	gaps := []gap{{gapKind: uncompared}}
	for _, a := range r.Uncompared {
		detail := fmt.Sprintf("%s refers to %q", a.Object, a.Workload)
		if a.RenderedBy != "" {
			detail += " with " + cli.Escape(a.RenderedBy)
		}
		gaps[0].items = append(gaps[0].items, manifest.Unread{Position: a.Position, Detail: detail})
	}
	for _, kind := range gapKinds {
		gaps = append(gaps, gap{kind, slices.DeleteFunc(slices.Clone(r.Unread), func(u manifest.Unread) bool { return u.Cause != kind.cause })})
	}
	return slices.DeleteFunc(gaps, func(g gap) bool { return len(g.items) == 0 })
}

// A gap's line names a few items, and has the beginning of the first one's detail.
const (
	maxNamed  = 3
	maxDetail = 240
)

func (g gap) String() string {
	items := g.distinct()
	var names []string
	for _, u := range items[:min(len(items), maxNamed)] {
		names = append(names, cli.Escape(u.String()))
	}
	if detail := []rune(items[0].Detail); len(detail) > maxDetail {
		names[0] += " (" + string(detail[:maxDetail]) + "...)"
	} else if len(detail) > 0 {
		names[0] += " (" + string(detail) + ")"
	}
	if more := len(items) - maxNamed; more > 0 {
		names = append(names, fmt.Sprintf("%d more (see --show-skipped)", more))
	}
	return fmt.Sprintf("not checked: %s%s: %s; %s", human.Count(len(items), g.noun), g.qualifier, human.List(names, " and "), g.nextStep)
}

// listSkipped returns a line for each input that was not checked, if --show-skipped is set.
func (o *options) listSkipped(r *check.Report) string {
	if !o.showsSkipped {
		return ""
	}
	var b strings.Builder
	listed := map[string]bool{}
	for _, g := range gapsOf(r) {
		for _, u := range g.items {
			listed[u.File] = true
			line := fmt.Sprintf("skipped: %s: %s%s: %s", cli.Escape(u.String()), g.noun, g.qualifier, u.Detail)
			fmt.Fprintln(&b, strings.TrimSuffix(line, ": "))
		}
	}
	for _, file := range r.SkippedFiles {
		if !listed[file] {
			fmt.Fprintln(&b, "skipped:", cli.Escape(file))
		}
	}
	return b.String()
}

// summary counts the findings as they are shown.
func summary(r *check.Report, findings []check.Finding) string {
	read := fmt.Sprintf("%s checked in %s, %d of other kinds", human.Count(r.Checked, "object"), human.Count(r.Files, "file"), r.Ignored)
	if r.Rendered > 0 {
		read += ", " + human.Count(r.Rendered, "kustomization") + " rendered"
	}
	if r.Charts > 0 {
		read += ", " + human.Count(r.Charts, "chart") + " rendered"
	}
	if len(r.SkippedFiles) > 0 {
		read += ", " + human.Count(len(r.SkippedFiles), "file") + " skipped"
	}
	shown := check.Report{Findings: findings}
	text := fmt.Sprintf("%s: %s, %s, %s", read,
		human.Count(shown.Count(check.LevelError), "error"), human.Count(shown.Count(check.LevelWarning), "warning"), human.Count(shown.Count(check.LevelNote), "note"))
	if len(r.Accepted) > 0 {
		text += fmt.Sprintf(", %d accepted", len(r.Accepted))
	}
	return text + "; " + describeCoverage(r)
}

func describeCoverage(r *check.Report) string {
	text := human.Count(len(r.Compared), "autoscaler") + " checked against their workloads"
	if len(r.Compared) == 1 {
		text = "1 autoscaler checked against its workload"
	}
	// A chart may be in several gaps, which follow each other.
	var byNoun []gap
	for _, g := range gapsOf(r) {
		if last := len(byNoun) - 1; last >= 0 && byNoun[last].noun == g.noun {
			byNoun[last].items = append(byNoun[last].items, g.items...)
		} else {
			byNoun = append(byNoun, g)
		}
	}
	if len(byNoun) == 0 {
		return text
	}
	var counts []string
	for _, g := range byNoun {
		counts = append(counts, human.Count(len(g.distinct()), g.noun))
	}
	return text + ", " + human.List(counts, " and ") + " not checked"
}
