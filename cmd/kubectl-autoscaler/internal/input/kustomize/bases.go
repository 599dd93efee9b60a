package kustomize

import (
	"context"
	"path/filepath"
	"slices"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// trackBases records the bases with an autoscaler that is in no build. A base is checked only through its overlays,
// but it may also be deployed as it is.
func (r *renderer) trackBases(ctx context.Context) error {
	isKept := map[manifest.Position]bool{}
	isInBuild := map[*kustomization]bool{}
	for _, b := range r.builds {
		k := r.byDir[filepath.Dir(b.file)]
		for _, d := range r.keptAutoscalers(k, b.Documents) {
			isKept[d.Position] = true
		}
		for _, part := range k.withBases() {
			isInBuild[part] = true
		}
	}
	isDeleted := func(d *manifest.Document) bool { return !isKept[d.Position] }
	for _, k := range r.found {
		if err := ctx.Err(); err != nil {
			return err
		}
		if !isInBuild[k] || !k.isBase || k.isComponent || !slices.ContainsFunc(r.listedAutoscalers(k), isDeleted) {
			continue
		}
		// The base may be the one that deletes the autoscaler. If it does not render alone, it is not deployed alone.
		documents, err := r.render(k, k.withBases())
		if err != nil {
			continue
		}
		own := r.keptAutoscalers(k, documents)
		if i := slices.IndexFunc(own, isDeleted); i >= 0 {
			r.addUnread(k, manifest.UnreadBase, own[i].Object.GetKind()+" "+own[i].Object.GetName())
		}
	}
	return nil
}

// keptAutoscalers returns the originals of the autoscalers in a kustomization's output. It counts them first, because
// a patch or a new name can hide where an object comes from.
func (r *renderer) keptAutoscalers(k *kustomization, output []*manifest.Document) []*manifest.Document {
	listed := r.listedAutoscalers(k)
	rendered := r.autoscalersAmong(output)
	if len(rendered) >= len(listed) {
		return listed
	}
	var kept []*manifest.Document
	for _, d := range rendered {
		if sources := d.Origin.Sources; len(sources) > 0 {
			kept = append(kept, sources[0])
		}
	}
	return kept
}

// listedAutoscalers returns the autoscalers in the resources of a kustomization and its bases, once for each use of a
// base. The kustomization must be part of a build, which rules out a cycle.
func (r *renderer) listedAutoscalers(k *kustomization) []*manifest.Document {
	var listed []*manifest.Document
	for _, base := range k.bases {
		listed = append(listed, r.listedAutoscalers(base)...)
	}
	for _, file := range k.resources {
		if r.mentions[file] {
			listed = append(listed, r.autoscalersAmong(r.documentsOf(file))...)
		}
	}
	return listed
}

func (r *renderer) autoscalersAmong(documents []*manifest.Document) []*manifest.Document {
	return slices.DeleteFunc(slices.Clone(documents), func(d *manifest.Document) bool {
		return !r.source.Noted(d.Object.GetAPIVersion(), d.Object.GetKind())
	})
}
