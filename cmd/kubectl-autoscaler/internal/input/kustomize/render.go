package kustomize

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"sync"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/openapi"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// render returns the objects of k that the source keeps. all has k and its bases.
func (r *renderer) render(k *kustomization, all []*kustomization) ([]*manifest.Document, error) {
	rendered, err := runKustomize(k.dir, all)
	if err != nil {
		return nil, err
	}
	var documents []*manifest.Document
	for _, object := range rendered.Resources() {
		isKept := r.source.Keep(object.GetApiVersion(), object.GetKind())
		if !isKept && !r.source.IsOptional(object.GetApiVersion(), object.GetKind()) {
			continue
		}
		d, err := r.toDocument(k, all, object)
		switch {
		case err == nil:
			documents = append(documents, d)
		case isKept:
			return nil, fmt.Errorf("%s %s: %w", object.GetKind(), object.GetName(), err)
		default:
			r.note(k, fmt.Sprintf("%s %s was skipped: %v", object.GetKind(), object.GetName(), err))
		}
	}
	return documents, nil
}

var logMutex sync.Mutex

// discardLog silences the library, which has no option for that. It warns of deprecated fields, and quotes its input
// without escaping it.
func discardLog() (restore func()) {
	logMutex.Lock()
	stderr, logOutput := os.Stderr, log.Writer()
	os.Stderr = nil // writes to a nil file fail without a panic
	log.SetOutput(io.Discard)
	return func() {
		os.Stderr = stderr
		log.SetOutput(logOutput)
		logMutex.Unlock()
	}
}

func runKustomize(dir string, all []*kustomization) (rendered resmap.ResMap, err error) {
	defer discardLog()()
	defer func() {
		// The library panics on some malformed objects, which must not end the run.
		if failure := recover(); failure != nil {
			err = fmt.Errorf("%v", failure)
		}
		// It also keeps the schema of an openapi field in a global variable.
		if openapi.GetSchemaVersion() == "using custom schema from file provided" {
			openapi.ResetOpenAPI()
		}
	}()
	// The order is that of kubectl kustomize. Flux lets a kustomization read files outside its folder,
	// so that is not an error.
	options := &krusty.Options{Reorder: krusty.ReorderOptionUnspecified, LoadRestrictions: types.LoadRestrictionsNone, PluginConfig: types.DisabledPluginConfig()}
	disk := newFileSystem(all)
	rendered, err = krusty.MakeKustomizer(options).Run(disk, dir)
	return rendered, cmp.Or(disk.refusal, err)
}

func (r *renderer) toDocument(k *kustomization, all []*kustomization, object *resource.Resource) (*manifest.Document, error) {
	origin, err := object.GetOrigin()
	if err == nil && !k.wantsOrigins {
		err = object.SetOrigin(nil)
	}
	if err != nil {
		return nil, err
	}
	text, err := object.AsYAML()
	if err != nil {
		return nil, err
	}
	generator := r.paths.shown(k.file)
	set := r.source.ReadText(generator, text)
	switch {
	case len(set.Errors) > 0:
		return nil, errors.New(set.Errors[0].Message)
	case len(set.Documents) != 1:
		return nil, errors.New("it is not a single object")
	}
	d := set.Documents[0]
	d.Origin = &manifest.Origin{Generator: generator, Affixes: k.affixes()}
	if origin != nil && origin.Path != "" {
		d.Origin.Sources = r.sourcesOf(d, r.paths.real(k.join(origin.Path)), all)
	}
	d.Origin.Replicas = r.findCount(d, all)
	d.Position = d.Find("")
	return d, nil
}

// sourcesOf returns the original of a rendered object and its patches. Prefixes and suffixes lengthen a name, so
// they are matched by a part of it.
func (r *renderer) sourcesOf(d *manifest.Document, file string, all []*kustomization) []*manifest.Document {
	var original *manifest.Document
	for _, candidate := range r.documentsOf(file) {
		if isSourceOf(candidate, d) && (original == nil || len(candidate.Object.GetName()) > len(original.Object.GetName())) {
			original = candidate
		}
	}
	if original == nil {
		return nil
	}
	sources := []*manifest.Document{original}
	for _, k := range all {
		for _, patchFile := range k.patches {
			for _, patch := range r.documentsOf(patchFile) {
				if isSourceOf(patch, d) && isSourceOf(original, patch) {
					sources = append(sources, patch)
				}
			}
		}
	}
	return sources
}

func isSourceOf(source, d *manifest.Document) bool {
	return source.Object.GetKind() == d.Object.GetKind() && strings.Contains(d.Object.GetName(), source.Object.GetName())
}

func (r *renderer) documentsOf(file string) []*manifest.Document {
	documents, ok := r.documents[file]
	if !ok {
		text, _ := manifest.ReadFile(file) // Kustomize has read it
		documents = r.source.ReadText(r.paths.shown(file), text).Documents
		r.documents[file] = documents
	}
	return documents
}
