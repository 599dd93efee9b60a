// Package check runs admission's checks without a cluster: the API server's schema validation with the embedded
// CRDs, and then the operator's webhooks. It adds what package lint finds for autoscalers of all kinds.
package check

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/clock"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/installation"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// Options say what to check.
type Options struct {
	Files input.Files
	// Selector chooses the objects to report on. The others still serve as context.
	Selector input.Selector
	// Config is the file with the chart's values or the operator's configuration.
	Config string
	// Complete means that objects missing from the files do not exist.
	Complete bool
	// RenderCharts needs a binary that calls helm.ServeIfChild.
	RenderCharts bool
	// Server adds a server-side dry run.
	Server bool
	Kube   kube.Flags
	Clock  clock.PassiveClock
}

// Run may return both a report and an error from the cluster.
func (o *Options) Run(ctx context.Context, streams cli.Streams) (*Report, error) {
	selector, err := o.Selector.Parse()
	if err != nil {
		return nil, err
	}
	in, err := installation.Read(o.Config)
	if err != nil {
		return nil, err
	}
	r, err := newRepository(in, o.Clock)
	if err != nil {
		return nil, err
	}
	r.complete, r.defaultNamespace, r.explicitNamespace = o.Complete, o.Kube.Namespace, o.Kube.ExplicitNamespace()
	files, err := r.read(ctx, o, streams.In)
	if err != nil {
		return nil, err
	}
	// The linter comes first, because admission gives the documents the default namespace.
	r.linter = r.newLinter(files.surveyed)
	items, err := r.check(ctx, manifest.Groups(files.admitted, r.explicitNamespace != ""))
	if err != nil {
		return nil, err
	}
	isLeftOut := func(d *manifest.Document) bool { return !selector.Matches(labels.Set(d.Object.GetLabels())) }
	items = slices.DeleteFunc(items, func(i *item) bool { return isLeftOut(i.Document) })
	files.surveyed = slices.DeleteFunc(files.surveyed, isLeftOut)
	if len(items)+len(files.surveyed) == 0 && !selector.Empty() {
		return nil, fmt.Errorf("no object to check has the labels %s", selector)
	}
	var fromServer []*item
	if o.Server {
		fromServer, err = o.checkOnServer(ctx, r, files, items)
	}
	faults := slices.DeleteFunc(r.linter.Run(), func(f lint.Finding) bool { return isLeftOut(f.Document) })
	faults = append(faults, files.checkEachObject()...)
	compared, uncompared := r.linter.Coverage()
	markUnscaled(items, slices.Concat(compared, uncompared))
	report := newReport(files, r.addFaults(slices.Concat(items, fromServer), faults))
	report.addCoverage(files.set, slices.DeleteFunc(compared, isLeftOut), slices.DeleteFunc(uncompared, isLeftOut))
	return report, err
}

// checkEachObject runs the checks that need only one object, and records the values that they cannot judge.
func (c *contents) checkEachObject() []lint.Finding {
	var faults []lint.Finding
	for _, d := range c.surveyed {
		invalid, unknown := lint.CheckValues(d)
		faults = append(faults, slices.Concat(lint.CheckKind(d), lint.CheckAnnotations(d), invalid)...)
		for _, field := range unknown {
			detail := field
			if values := d.Rendering().Values; values != "" {
				detail += " with " + values
			}
			c.set.Unread = append(c.set.Unread, manifest.Unread{Position: d.Find(field), Cause: manifest.UnknownValue, Detail: detail})
		}
	}
	return faults
}

func newReport(files *contents, items []*item) *Report {
	set := files.set
	r := &Report{Files: set.Files, Checked: len(files.surveyed), Ignored: set.Ignored, Skipped: len(set.Skipped), Rendered: files.rendered, Charts: files.charts}
	order := map[string]int{}
	addFile := func(file string) {
		if _, known := order[file]; !known {
			order[file] = len(order)
		}
	}
	for _, d := range set.Documents {
		addFile(d.File)
	}
	for _, t := range set.Errors {
		r.add([]Finding{{Level: LevelError, Rule: RuleReadable, Position: t.Position, Message: t.Message}})
	}
	for _, t := range set.Notes {
		r.add([]Finding{{Level: LevelNote, Rule: RuleReadable, Position: t.Position, Message: t.Message, IsSkip: !t.IsAdvice}})
	}
	for _, i := range items {
		r.add(i.findings)
	}
	for i := range r.Findings {
		addFile(r.Findings[i].Position.File)
	}
	r.mergeRenderings()
	r.sort(order)
	r.removeRepeats()
	r.separateAccepted()
	return r
}
