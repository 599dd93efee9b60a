package convert

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// Result is the outcome for a whole input.
type Result struct {
	Drafts []*Draft
	// Failures say what could not be converted, and why.
	Failures []string
	// HasAlternatives is true if drafts from different environments share a name or a workload, so that they must not be
	// applied together.
	HasAlternatives bool
}

// All converts each source that it can, and returns identical drafts once. It notes the faults that validate would find.
func All(ctx context.Context, in *input.Listing, with Settings, options lint.Options) *Result {
	r := &Result{}
	around := newSurroundings(in, options)
	for _, s := range in.Objects {
		if ctx.Err() != nil {
			break
		}
		with.Neighbors = around.neighborsOf(s)
		d, err := Complete(ctx, s, with, nil)
		if err != nil {
			r.Failures = append(r.Failures, s.String()+": "+cli.Escape(err.Error()))
			continue
		}
		d.noteHelm()
		for _, f := range around.faults[s.Unstructured] {
			d.noteFault(f)
		}
		d.writeAsResource()
		r.Drafts = append(r.Drafts, d)
	}
	noteSameNames(r.Drafts, around.groups)
	noteSharedEndpoints(r.Drafts)
	r.Drafts = mergeIdentical(r.Drafts)
	r.HasAlternatives = hasAlternatives(r.Drafts, around.groups)
	return r
}

// noteFault asks for a review only if the fault keeps the draft from scaling as it should.
func (d *Draft) noteFault(f lint.Finding) {
	kind := NeedsReview
	// A draft has the right group for a Deployment, whatever its source says.
	isCorrected := f.Field == "spec.scaleTargetRef.apiVersion" && d.AutoScaler.Spec.TargetRef.Kind == ""
	if f.Check == lint.SetsReplicas || f.Check == lint.BlocksDrains || isCorrected {
		kind = Remark
	}
	// Unlike two HPAs, two AutoScalers cannot share a workload, so that cannot be accepted.
	if f.Check == lint.TwoOwners || f.Acceptance() == "" {
		d.note(kind, "%s", f.Sentence())
	}
}

type objectKey struct{ namespace, name string }

func (d *Draft) key() objectKey { return objectKey{d.AutoScaler.Namespace, d.AutoScaler.Name} }

// noteSameNames finds an HPA and a ScaledObject that are applied together, and whose drafts would have one name.
func noteSameNames(drafts []*Draft, groups groupsByObject) {
	type nameInGroup struct {
		objectKey
		group *manifest.Group
	}
	first := map[nameInGroup]*Draft{}
	for _, d := range drafts {
		name := nameInGroup{d.key(), groups[d.Source.Document]}
		if other := first[name]; other == nil {
			first[name] = d
		} else if other.Source.Reference() != d.Source.Reference() {
			d.note(NeedsReview, "The draft for %s has the same name, and one would overwrite the other. Apply only one of them, or rename this one.", other.Source)
		}
	}
}

// mergeIdentical keeps the first of the drafts that have the same objects, with the notes of all.
func mergeIdentical(drafts []*Draft) []*Draft {
	var distinct []*Draft
	byText := map[string]*Draft{}
	for _, d := range drafts {
		manifests, err := (&Draft{AutoScaler: d.AutoScaler, Profiles: d.Profiles}).Manifests()
		text := d.Source.Reference() + strconv.FormatBool(d.Kustomization != "") + strings.Join(manifests, DocumentSeparator)
		first := byText[text]
		if first == nil || err != nil { // printing the draft reports the error
			first, d.noteSources = d, map[Note][]input.Object{}
			byText[text], distinct = d, append(distinct, d)
		} else {
			first.Copies = append(first.Copies, d.Source)
		}
		for _, n := range d.Notes {
			if !slices.Contains(first.Notes, n) {
				first.Notes = append(first.Notes, n)
			}
			first.noteSources[n] = append(first.noteSources[n], d.Source)
		}
	}
	return distinct
}

// SourcesOf names the sources that one of the draft's notes is true of. Overlays can share a draft and still differ in
// their faults.
func (d *Draft) SourcesOf(n Note) []string {
	if len(d.Copies) == 0 {
		return []string{d.Source.String()}
	}
	var names []string
	for _, source := range d.noteSources[n] {
		names = append(names, source.String())
	}
	return names
}

func hasAlternatives(drafts []*Draft, groups groupsByObject) bool {
	byName, byTarget := map[objectKey]*Draft{}, map[objectKey]*Draft{}
	for _, d := range drafts {
		target := objectKey{d.AutoScaler.Namespace, string(workload.KeyOf(d.AutoScaler.Spec.TargetRef))}
		for _, other := range []*Draft{byName[d.key()], byTarget[target]} {
			if other != nil && !areWrittenTogether(d.Source, other.Source, groups) {
				return true
			}
		}
		byName[d.key()], byTarget[target] = d, d
	}
	return false
}

// areWrittenTogether is true for two different objects of one cluster, kustomization or file. If those collide, their
// drafts have a note.
func areWrittenTogether(a, b input.Object, groups groupsByObject) bool {
	isSamePlace := a.Document == nil || groups[a.Document] == groups[b.Document] && (a.Document.Origin != nil || a.Document.File == b.Document.File)
	return isSamePlace && a.Reference() != b.Reference()
}
