package kustomize

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"sigs.k8s.io/kustomize/kyaml/filesys"

	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// maxReads limits the files of a build, and the documents in them. It ends a build whose bases multiply, as when
// each includes the next one twice.
const maxReads = 20_000

// fileSystem is the disk as Kustomize sees it during one build.
type fileSystem struct {
	filesys.FileSystem
	// allowed has the kustomizations that were checked, by folder.
	allowed map[string]*kustomization
	reads   int
	// total limits what Kustomize parses, since it holds all of it in memory.
	total yamlinput.Total
	// refusal names the file that exceeded a limit. Kustomize would bury it in its own guesses.
	refusal error
}

func newFileSystem(all []*kustomization) *fileSystem {
	f := &fileSystem{FileSystem: filesys.MakeFsOnDisk(), allowed: map[string]*kustomization{}}
	for _, k := range all {
		f.allowed[k.dir] = k
	}
	return f
}

// ReadFile is how Kustomize loads every local file.
func (f *fileSystem) ReadFile(path string) ([]byte, error) {
	f.reads++
	if f.reads > maxReads {
		return nil, fmt.Errorf("it reads more than %d files", maxReads)
	}
	if manifest.IsKustomization(path) {
		if k := f.allowed[filepath.Dir(path)]; k != nil && k.file == path {
			return k.text, nil
		}
		return nil, &fs.PathError{Op: "read", Path: path, Err: errors.New("it is not a base of this kustomization")}
	}
	text, err := manifest.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if err := f.measure(text); err != nil {
		f.refusal = fmt.Errorf("%s: %w", path, err)
		return nil, f.refusal
	}
	return text, nil
}

func (f *fileSystem) measure(text []byte) error {
	err := f.total.Add(text)
	if f.total.Documents > maxReads {
		return fmt.Errorf("the kustomization has more than %d documents", maxReads)
	}
	return err
}
