package check

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// Coverage says what a run has looked at, and what it has not.
type Coverage struct {
	// Compared are the autoscalers that were checked against their workload, and Uncompared the others.
	Compared, Uncompared []Autoscaler
	Unread               []manifest.Unread
	// SkippedFiles were skipped in whole or in part.
	SkippedFiles []string
}

// Autoscaler is one that was read. It counts once for each overlay, but once for all renderings of a chart.
type Autoscaler struct {
	Position manifest.Position
	// Object is its kind and name, and Workload the name that it refers to.
	Object, Workload string
	// RenderedBy is its kustomization or values file, or empty.
	RenderedBy string
}

// addCoverage also marks the findings that the coverage makes redundant.
func (r *Report) addCoverage(set *manifest.Set, compared, uncompared []*manifest.Document) {
	seen := map[string]bool{}
	r.Uncompared = listAutoscalers(uncompared, seen)
	r.Compared = listAutoscalers(compared, seen)

	isListed, isUnread := map[manifest.Unread]bool{}, map[manifest.Position]bool{}
	for _, u := range set.Unread {
		if u.Detail = sanitize(u.Detail); !isListed[u] {
			isListed[u], isUnread[u.Position], r.Unread = true, true, append(r.Unread, u)
		}
	}
	hasAutoscaler := map[string]bool{}
	for _, d := range slices.Concat(compared, uncompared) {
		hasAutoscaler[filepath.Dir(d.File)] = true
	}
	skipped := maps.Clone(set.Skipped)
	for n := range r.Findings {
		f := &r.Findings[n]
		// A broken object next to an autoscaler may be its workload or its budget, and a kustomization may be meant to list it.
		mayConcernIt := f.Position.Line > 0 || manifest.IsKustomization(f.Position.File)
		if f.Rule == RuleReadable && mayConcernIt && hasAutoscaler[filepath.Dir(f.Position.File)] && !isUnread[f.Position] {
			f.IsSkip = false
		}
		if f.IsSkip {
			skipped[f.Position.File] = true
		}
	}
	r.SkippedFiles = slices.Sorted(maps.Keys(skipped))
}

func listAutoscalers(documents []*manifest.Document, seen map[string]bool) []Autoscaler {
	var all []Autoscaler
	for _, d := range documents {
		id := d.Rendering().Identity
		if id != "" && seen[id] {
			continue
		}
		seen[id] = true
		a := Autoscaler{Position: d.Position, Object: sanitize(title(d.Object)), Workload: sanitize(workloadName(d))}
		if d.Origin != nil {
			a.RenderedBy = cmp.Or(d.Rendering().Values, d.Origin.Generator)
		}
		all = append(all, a)
	}
	return all
}

func workloadName(autoscaler *manifest.Document) string {
	return input.Object{Unstructured: autoscaler.Object}.WorkloadName()
}

// markUnscaled marks the findings about workloads that were not decoded, unless an autoscaler names them.
func markUnscaled(items []*item, autoscalers []*manifest.Document) {
	isScaled := map[string]bool{}
	for _, d := range autoscalers {
		isScaled[workloadName(d)] = true
	}
	for _, i := range items {
		if i.isUndecodedWorkload && !isScaled[i.Object.GetName()] {
			for n := range i.findings {
				i.findings[n].IsSkip = true
			}
		}
	}
}
