package manifest

import (
	"fmt"
	"path/filepath"
)

// Roots are the real paths of the files and folders that the user gave.
type Roots []string

// NewRoots leaves out the paths that do not exist, which [Source.Read] reports.
func NewRoots(paths []string) Roots {
	var roots Roots
	for _, path := range paths {
		if resolved, err := realPath(path); err == nil {
			roots = append(roots, resolved)
		}
	}
	return roots
}

func realPath(name string) (string, error) {
	absolute, err := filepath.Abs(name)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(absolute)
}

// Resolve returns the real path of a file or folder, or an error if that is outside the roots.
func (r Roots) Resolve(name string) (string, error) {
	resolved, err := realPath(name)
	if err != nil {
		return "", err
	}
	for _, root := range r {
		if inside, err := filepath.Rel(root, resolved); err == nil && filepath.IsLocal(inside) {
			return resolved, nil
		}
	}
	return "", fmt.Errorf("%s leads outside the given paths", name)
}
