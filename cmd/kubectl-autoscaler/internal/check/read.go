package check

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/kustomize"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// contents has two views of the files. Only admission's can cause errors and warnings, so that reading more for the
// linter never fails a pipeline.
type contents struct {
	set *manifest.Set
	// admitted has the kinds that admission reads. Only the kustomizations with the operator's kinds are rendered.
	admitted []*manifest.Document
	// surveyed also has the linter's kinds, and the output of the kustomizations that it needs. rendered counts those.
	surveyed []*manifest.Document
	rendered int
	// charts counts the rendered charts, whose objects are in both views.
	charts int
}

func (r *repository) read(ctx context.Context, o *Options, stdin io.Reader) (*contents, error) {
	files, options := &o.Files, r.lintOptions()
	source := &manifest.Source{In: stdin, Keep: r.keep, Ours: isOurs, Optional: options.Reads, Noted: lint.IsAutoscaler}
	set, err := files.Read(ctx, source)
	if err != nil {
		return nil, err
	}
	if set.Empty() {
		return nil, fmt.Errorf("no objects were read from %s; check the command before the pipe", strings.Join(files.Names, ", "))
	}
	fromCharts, charts, err := o.readCharts(ctx, source, set)
	if err != nil {
		return nil, err
	}
	wide := &manifest.Set{
		Documents: slices.Concat(set.Documents, set.Templated()), Errors: slices.Clone(set.Errors), Unread: slices.Clone(set.Unread), Kustomizations: set.Kustomizations,
	}
	builds, err := kustomize.Render(ctx, source, set)
	if err != nil {
		return nil, err
	}
	admitted := slices.Concat(set.Documents, withOurKinds(fromCharts))
	for _, b := range builds {
		admitted = append(admitted, b.Documents...)
	}
	admitted = slices.DeleteFunc(admitted, func(d *manifest.Document) bool { return !r.keep(d.Object.GetAPIVersion(), d.Object.GetKind()) })

	source.Ours = func(apiVersion, kind string) bool {
		return isOurs(apiVersion, kind) || lint.IsAutoscaler(apiVersion, kind) || (o.Server && r.isForeignAutoscaler(apiVersion, kind))
	}
	survey := kustomize.Survey{Related: options.Related, IsPartial: true, Earlier: builds, Others: fromCharts}
	survey.RendersAll = o.Server // any workload may have an AutoScaler in the cluster
	survey.LackingRequests = func(documents []*manifest.Document) map[string]bool {
		return r.lackingRequests(slices.Concat(documents, fromCharts))
	}
	rendered, err := survey.Expand(ctx, source, wide)
	addNewNotes(set, wide.Notes)
	// Admission has not seen what Render has skipped, even if the survey has rendered a part of it.
	set.Unread = slices.Concat(wide.Unread, skippedByAdmission(set.Unread, wide.Unread))
	return &contents{set: set, admitted: admitted, surveyed: slices.Concat(wide.Documents, fromCharts), rendered: rendered, charts: charts}, err
}

// skippedByAdmission returns the kustomizations that only admission's view lacks.
func skippedByAdmission(admission, survey []manifest.Unread) []manifest.Unread {
	known := map[string]bool{}
	for _, u := range survey {
		if u.Cause != manifest.UnreadBase {
			known[u.File] = true
		}
	}
	return slices.DeleteFunc(admission, func(u manifest.Unread) bool { return u.Cause != manifest.UnreadKustomization || known[u.File] })
}

// lackingRequests returns the namespaces in which a LimitRange could remove a finding. They include those of all
// AutoScalers, because admission has not looked at their workloads yet.
func (r *repository) lackingRequests(documents []*manifest.Document) map[string]bool {
	involved := slices.DeleteFunc(slices.Clone(documents), func(d *manifest.Document) bool { return d.Object.GetKind() != autoScalerKind })
	for _, f := range r.newLinter(documents).Run() {
		switch {
		case f.Check == lint.MissingRequest:
			involved = append(involved, f.Document, f.Related)
		case (f.Check == lint.BlocksDrains || f.Check == lint.VPAConflict) && (f.Document.Origin == nil || f.Related.Origin == nil):
			return map[string]bool{"": true} // a LimitRange's kustomization may also patch the budget or the VPA
		}
	}
	namespaces := map[string]bool{}
	for _, d := range involved {
		namespace := d.Object.GetNamespace()
		if strings.ContainsAny(namespace, "${") {
			namespace = ""
		}
		namespaces[namespace] = true
	}
	return namespaces
}

// addNewNotes leaves out the notes about what already has an error or a note.
func addNewNotes(set *manifest.Set, notes []manifest.ReadError) {
	known := map[manifest.Position]bool{}
	for _, e := range slices.Concat(set.Errors, set.Notes) {
		known[e.Position] = true
	}
	set.Notes = append(set.Notes, slices.DeleteFunc(notes, func(e manifest.ReadError) bool { return known[e.Position] })...)
}
