// Package kustomize replaces the files of local kustomizations by what Kustomize renders from them.
//
// Kustomize's library downloads whatever a kustomization refers to, and has no option against that. It therefore
// reads through a file system (filesystem.go) that serves a kustomization only after all its references have been
// found to be local (kustomization.go). Plugins and Helm are disabled.
package kustomize

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// Build is the output of one kustomization. Its documents have an Origin.
type Build struct {
	// file is the real path of the kustomization.
	file      string
	Documents []*manifest.Document
}

// Render renders the kustomizations of set that involve source's kinds and are not the base of another one. It
// removes their files from set, and adds an error or a note for each that cannot be rendered.
func Render(ctx context.Context, source *manifest.Source, set *manifest.Set) ([]Build, error) {
	r := newRenderer(source, set, false)
	if err := r.renderAll(ctx); err != nil {
		return nil, err
	}
	r.remove(r.consumed)
	return r.builds, nil
}

// Expand replaces the files of set's kustomizations by their output. If one cannot be rendered, its resources stay in
// set as they are, with a note.
func Expand(ctx context.Context, source *manifest.Source, set *manifest.Set) error {
	return newRenderer(source, set, false).expand(ctx)
}

type renderer struct {
	*loader
	set *manifest.Set
	// found has the kustomizations of the set. The loader also has the bases outside it.
	found []*kustomization
	done  map[*kustomization]bool
	// consumed has the files whose objects count only as part of a kustomization, and broken those with an error.
	consumed, broken map[string]bool
	documents        map[string][]*manifest.Document
	builds           []Build
	// rendered has the consumed files that went into a build.
	rendered map[string]bool
	// isLenient turns the errors of kustomizations into notes.
	isLenient bool
	// rendersAll treats every kustomization as related.
	rendersAll bool
	// related has the files whose kustomizations are rendered even if they do not involve our kinds.
	related map[string]bool
	// limitRanges has the files with a LimitRange, and postponed the kustomizations that are wanted only for those.
	limitRanges     map[string]bool
	postponed       []*kustomization
	lackingRequests func([]*manifest.Document) map[string]bool
	// earlier has the output of the kustomizations that need not be rendered again, by file.
	earlier map[string][]*manifest.Document
	// objects counts the documents that this renderer has produced.
	objects int
}

func (r *renderer) expand(ctx context.Context) error {
	r.isLenient = true
	if err := r.renderAll(ctx); err != nil {
		return err
	}
	r.removeRendered()
	if err := r.renderPostponed(ctx); err != nil {
		return err
	}
	r.settleUnread()
	r.set.Documents = r.output()
	return nil
}

func (r *renderer) removeRendered() {
	r.remove(r.rendered)
	for _, d := range r.set.Documents {
		d.LacksPatches = r.consumed[r.paths.real(d.File)]
	}
}

// output returns the documents that remain in the set, and those of all builds.
func (r *renderer) output() []*manifest.Document {
	documents := slices.Clone(r.set.Documents)
	for _, b := range r.builds {
		documents = append(documents, b.Documents...)
	}
	return documents
}

func (r *renderer) renderAll(ctx context.Context) error {
	var queue []*kustomization
	for _, k := range r.found {
		if !k.isBase {
			queue = append(queue, k)
		}
	}
	// A base comes last, and only if an overlay above it could not be rendered.
	for ; len(queue) > 0; queue = queue[1:] {
		if err := ctx.Err(); err != nil {
			return err
		}
		k, before := queue[0], len(r.builds)
		if r.done[k] {
			continue
		}
		if !r.process(k) {
			queue = append(queue, k.bases...)
		}
		r.trackUnread(k, r.builds[before:])
	}
	return nil
}

func newRenderer(source *manifest.Source, set *manifest.Set, isPartial bool) *renderer {
	r := &renderer{
		loader: &loader{source: source, isPartial: isPartial, paths: newPaths(), byDir: map[string]*kustomization{}, mentions: map[string]bool{}},
		set:    set, done: map[*kustomization]bool{},
		consumed: map[string]bool{}, rendered: map[string]bool{}, broken: map[string]bool{}, documents: map[string][]*manifest.Document{},
	}
	for _, file := range set.Kustomizations {
		r.paths.isAbsolute = filepath.IsAbs(file)
		if k := r.load(r.paths.real(filepath.Dir(file))); k != nil {
			r.found = append(r.found, k)
		}
		set.Files++
	}
	for _, e := range set.Errors {
		if !e.IsNotAnObject {
			r.broken[r.paths.real(e.File)] = true
		}
	}
	return r
}

// process renders a kustomization if it should be. It returns false if its bases have not been dealt with.
func (r *renderer) process(k *kustomization) bool {
	r.done[k] = true
	if k.isComponent {
		return false // its patches need an overlay; its resources stay in the set
	}
	all := k.withBases()
	if slices.ContainsFunc(all, func(k *kustomization) bool { return k.skipReason != "" }) {
		r.skip(k)
		return false
	}
	if !slices.ContainsFunc(all, r.isWanted) {
		if slices.ContainsFunc(all, r.hasLimitRange) {
			r.postponed = append(r.postponed, k)
		}
		r.noteUnreadable(all)
		return true
	}
	canRender := true
	for _, part := range all {
		r.consume(part)
		canRender = r.checkFiles(part) && canRender
		r.done[part] = true
	}
	if canRender {
		r.build(k, all)
	}
	return true
}

// noteUnreadable keeps a mistyped path from passing in silence. It is no error, because the kustomization may
// be another team's.
func (r *renderer) noteUnreadable(parts []*kustomization) {
	for _, k := range parts {
		if k.unreadable != nil {
			r.note(k, "this kustomization was skipped: "+k.unreadable.Error())
			k.unreadable = nil // several overlays may share it
		}
	}
}

func (r *renderer) skip(k *kustomization) {
	r.consume(k)
	switch {
	case k.skipReason != "":
		r.note(k, k.skipReason+", so this kustomization was skipped; "+renderItYourself)
	case k.isOurs:
		r.note(k, "one of its bases was skipped, so this kustomization was too; "+renderItYourself)
	}
}

const renderItYourself = "to include it, pipe the output of kubectl kustomize to -f -"

func (r *renderer) consume(k *kustomization) {
	for _, file := range k.resources {
		r.consumed[file] = true
	}
}

// checkFiles reports a kustomization's own error. It also returns false if the set has an error for one of its files.
func (r *renderer) checkFiles(k *kustomization) bool {
	if k.err != nil {
		r.fail(k, k.err.Error())
		return false
	}
	return !slices.ContainsFunc(slices.Concat(k.resources, k.patches), func(file string) bool { return r.broken[file] })
}

func (r *renderer) build(k *kustomization, all []*kustomization) {
	err := r.addBuild(k, all)
	if err == nil {
		return
	}
	if errors.Is(err, errTooManyObjects) {
		r.note(k, err.Error())
		return
	}
	for _, part := range all {
		if part.leftOut != "" {
			r.note(k, fmt.Sprintf("this kustomization was skipped, because it cannot be rendered without %s; %s", part.leftOut, renderItYourself))
			return
		}
	}
	r.fail(k, "Kustomize cannot render this: "+r.paths.shorten(err.Error()))
}

func (r *renderer) addBuild(k *kustomization, all []*kustomization) (err error) {
	documents, found := r.earlier[k.file]
	if !found {
		if r.isPartial && r.objects > maxSurveyed {
			return errTooManyObjects
		}
		if documents, err = r.render(k, all); err != nil {
			return err
		}
		r.objects += len(documents)
	}
	r.builds = append(r.builds, Build{k.file, documents})
	for _, part := range all {
		for _, file := range part.resources {
			r.rendered[file] = true
		}
	}
	return nil
}

func (r *renderer) note(k *kustomization, message string) {
	k.problem = cmp.Or(k.problem, strings.TrimSuffix(message, "; "+renderItYourself))
	r.set.Notes = append(r.set.Notes, manifest.ReadError{Position: manifest.Position{File: r.paths.shown(k.file)}, Message: message})
}

func (r *renderer) fail(k *kustomization, message string) {
	if r.broken[k.file] {
		return
	}
	r.broken[k.file] = true
	if r.isLenient {
		r.note(k, message)
		return
	}
	r.set.Errors = append(r.set.Errors, manifest.ReadError{Position: manifest.Position{File: r.paths.shown(k.file)}, Message: message})
}

// removePatches keeps a patch from being taken for a whole object.
func (r *renderer) removePatches() {
	patches, resources := map[string]bool{}, map[string]bool{}
	for _, k := range r.byDir {
		for _, file := range k.patches {
			patches[file] = true
		}
		for _, file := range k.resources {
			resources[file] = true
		}
	}
	set := r.set
	set.Errors = slices.DeleteFunc(set.Errors, func(e manifest.ReadError) bool { return e.IsNotAnObject && patches[r.paths.real(e.File)] })
	set.Documents = slices.DeleteFunc(set.Documents, func(d *manifest.Document) bool {
		file := r.paths.real(d.File)
		switch {
		case resources[file]:
			return false
		case patches[file]:
			return true
		case d.Folder == "" || !r.isUnlistedPatch(d, file):
			return false
		}
		set.Notes = append(set.Notes, manifest.ReadError{Position: d.Position, Message: "this looks like a patch, but no kustomization lists it, so it was skipped"})
		set.Unread = append(set.Unread, manifest.Unread{Position: d.Position, Cause: manifest.UnreadFile, Detail: "it looks like a patch, but no kustomization lists it"})
		return true
	})
}

// isUnlistedPatch recognizes a partial object of our kinds below a kustomization. A whole one says what it scales or
// queries.
func (r *renderer) isUnlistedPatch(d *manifest.Document, file string) bool {
	if !r.source.Ours(d.Object.GetAPIVersion(), d.Object.GetKind()) {
		return false
	}
	for _, field := range []string{"targetRef", "scaleTargetRef", "query"} {
		if _, found, _ := unstructured.NestedFieldNoCopy(d.Object.Object, "spec", field); found {
			return false
		}
	}
	for dir := filepath.Dir(file); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if r.byDir[dir] != nil {
			return true
		}
	}
	return false
}

// paths converts between the paths that the user gave and real ones, which identify a file.
type paths struct {
	workingDir string
	// isAbsolute is true if the user gave absolute paths.
	isAbsolute bool
	resolved   map[string]string
}

func newPaths() *paths {
	p := &paths{resolved: map[string]string{}}
	if dir, err := os.Getwd(); err == nil {
		p.workingDir = p.real(dir)
	}
	return p
}

// real returns an absolute path without symbolic links, as Kustomize uses for folders.
func (p *paths) real(path string) string {
	if known, ok := p.resolved[path]; ok {
		return known
	}
	resolved := path
	if !filepath.IsAbs(path) {
		resolved = filepath.Join(p.workingDir, path)
	}
	if target, err := filepath.EvalSymlinks(resolved); err == nil {
		resolved = target
	}
	p.resolved[path] = resolved
	return resolved
}

func (p *paths) shown(path string) string {
	if relative, err := filepath.Rel(p.workingDir, path); err == nil && !p.isAbsolute {
		return relative
	}
	return path
}

// shorten puts a message of Kustomize on one line and makes its paths relative.
func (p *paths) shorten(message string) string {
	if filepath.Dir(p.workingDir) != p.workingDir {
		message = strings.ReplaceAll(message, p.workingDir+string(filepath.Separator), "")
	}
	return strings.Join(strings.Fields(message), " ")
}

// remove takes the documents of these files out of the set, and all patches.
func (r *renderer) remove(files map[string]bool) {
	r.removePatches()
	r.set.Documents = slices.DeleteFunc(r.set.Documents, func(d *manifest.Document) bool { return files[r.paths.real(d.File)] })
}
