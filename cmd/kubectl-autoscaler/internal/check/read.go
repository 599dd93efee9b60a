package check

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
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
}

func (r *repository) read(ctx context.Context, files *input.Files, stdin io.Reader) (*contents, error) {
	options := r.lintOptions()
	source := &manifest.Source{In: stdin, Keep: r.keep, Ours: isOurs, Optional: options.Reads, Noted: lint.IsAutoscaler}
	set, err := files.Read(ctx, source)
	if err != nil {
		return nil, err
	}
	if set.Empty() {
		return nil, fmt.Errorf("no objects were read from %s; check the command before the pipe", strings.Join(files.Names, ", "))
	}
	wide := &manifest.Set{Documents: slices.Concat(set.Documents, set.Templated()), Errors: slices.Clone(set.Errors), Kustomizations: set.Kustomizations}
	builds, err := kustomize.Render(ctx, source, set)
	if err != nil {
		return nil, err
	}
	admitted := slices.Clone(set.Documents)
	for _, b := range builds {
		admitted = append(admitted, b.Documents...)
	}
	admitted = slices.DeleteFunc(admitted, func(d *manifest.Document) bool { return !r.keep(d.Object.GetAPIVersion(), d.Object.GetKind()) })

	source.Ours = func(apiVersion, kind string) bool {
		return isOurs(apiVersion, kind) || lint.IsAutoscaler(apiVersion, kind)
	}
	rendered, err := kustomize.Survey{Related: options.Related, IsPartial: true, Earlier: builds}.Expand(ctx, source, wide)
	addNewNotes(set, wide.Notes)
	return &contents{set: set, admitted: admitted, surveyed: wide.Documents, rendered: rendered}, err
}

// addNewNotes leaves out the notes about what already has an error or a note.
func addNewNotes(set *manifest.Set, notes []manifest.ReadError) {
	known := map[manifest.Position]bool{}
	for _, e := range slices.Concat(set.Errors, set.Notes) {
		known[e.Position] = true
	}
	set.Notes = append(set.Notes, slices.DeleteFunc(notes, func(e manifest.ReadError) bool { return known[e.Position] })...)
}
