package kustomize

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"sigs.k8s.io/kustomize/api/types"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// maxSurveyed bounds the memory of a partial survey, in which many overlays may repeat a large base.
const maxSurveyed = 2 * manifest.MaxObjects

var errTooManyObjects = fmt.Errorf("this kustomization was skipped, because others have rendered more than %d objects; pass fewer folders at once", maxSurveyed)

// Survey renders what it takes to compare autoscalers with the objects around them.
type Survey struct {
	// Related returns the documents whose kustomizations matter even if they do not involve the source's kinds.
	Related func([]*manifest.Document) []*manifest.Document
	// LackingRequests returns the namespaces in which a LimitRange would matter; "" stands for any. If it is nil, all
	// related LimitRanges are rendered.
	LackingRequests func([]*manifest.Document) map[string]bool
	// IsPartial renders a kustomization without the resources that are remote or missing, such as a Secret that is kept
	// out of the repository. It adds no note about them, because Render does.
	IsPartial bool
	// RendersAll also renders the kustomizations that are unrelated to any autoscaler among the files.
	RendersAll bool
	// Earlier are the results of Render for the same files, which are reused.
	Earlier []Build
	// Others are passed to Related along with the set's documents.
	Others []*manifest.Document
}

// Expand works like the function of that name, and also marks the unused files. It returns the number of
// kustomizations that were rendered.
func (s Survey) Expand(ctx context.Context, source *manifest.Source, set *manifest.Set) (int, error) {
	r := newRenderer(source, set, s.IsPartial)
	r.related, r.earlier = map[string]bool{}, map[string][]*manifest.Document{}
	r.limitRanges, r.lackingRequests = map[string]bool{}, s.LackingRequests
	r.rendersAll = s.RendersAll
	for _, d := range s.Related(slices.Concat(set.Documents, s.Others)) {
		if isLimitRange(d) && s.LackingRequests != nil {
			r.limitRanges[r.paths.real(d.File)] = true
		} else {
			r.related[r.paths.real(d.File)] = true
		}
	}
	for _, b := range s.Earlier {
		r.earlier[b.file] = b.Documents
	}
	r.markUnused()
	err := r.expand(ctx)
	if err == nil && source.Noted != nil {
		err = r.trackBases(ctx)
	}
	return len(r.builds), err
}

func (r *renderer) markUnused() {
	used := map[string]bool{}
	for _, k := range r.byDir {
		for _, file := range k.resources {
			used[file] = used[file] || !k.isComponent || k.isBase
		}
	}
	for _, d := range r.set.Documents {
		file := r.paths.real(d.File)
		d.IsUnused = d.Folder != "" && r.byDir[filepath.Dir(file)] != nil && !used[file]
	}
}

// isWanted reports whether a kustomization's own files involve our kinds, or are related to them.
func (r *renderer) isWanted(k *kustomization) bool {
	return r.rendersAll || k.isOurs || slices.ContainsFunc(k.resources, func(file string) bool { return r.related[file] })
}

func (k *kustomization) removeAbsentResources(spec *types.Kustomization) {
	spec.Resources = slices.DeleteFunc(spec.Resources, func(reference string) bool {
		isAbsent := isRemote(reference) || !exists(k.join(reference))
		if isAbsent {
			k.leftOut = cmp.Or(k.leftOut, withoutCredentials(reference))
		}
		return isAbsent
	})
}
