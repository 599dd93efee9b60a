// Package names reads and replaces the API group and the module path in a tree of this project's sources. The
// compatibility tests use it too, so that a renamed copy is compared with releases that have its names.
package names

import (
	"fmt"
	"go/format"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/mod/modfile"
)

// Names are what a copy of the project chooses for itself.
type Names struct {
	Group  string
	Module string
}

// Read returns the names of the sources in root.
func Read(root string) (Names, error) {
	gomod, err := os.ReadFile(filepath.Join(root, "go.mod"))
	if err != nil {
		return Names{}, err
	}
	dir := filepath.Join(root, "config", "crd")
	files, err := os.ReadDir(dir)
	if err != nil {
		return Names{}, err
	}
	for _, file := range files {
		if group, ok := strings.CutSuffix(file.Name(), "_autoscalers.yaml"); ok {
			return Names{Group: group, Module: modfile.ModulePath(gomod)}, nil
		}
	}
	return Names{}, fmt.Errorf("%s has no CRD of AutoScalers; run make generate", dir)
}

// dots are the spellings of a dot in the group: plain, in a webhook's path, and in a regular expression that is
// quoted up to twice.
var dots = []string{".", "-", `\.`, `\\.`, `\\\\.`}

// Replacer replaces every spelling of the names in a text.
func Replacer(from, to Names) *strings.Replacer {
	pairs := []string{
		// After a dot, the path belongs to another host, such as that of the image.
		"." + from.Module, "." + from.Module,
		from.Module, to.Module,
	}
	for _, dot := range dots {
		pairs = append(pairs, strings.ReplaceAll(from.Group, ".", dot), strings.ReplaceAll(to.Group, ".", dot))
	}
	return strings.NewReplacer(pairs...)
}

// Change gives other names to the sources in root. It edits and renames only the listed files, which are relative
// to root.
func Change(root string, files []string, to Names) error {
	from, err := Read(root)
	if err != nil || from == to {
		return err
	}
	replacer := Replacer(from, to)
	for _, file := range files {
		path := filepath.Join(root, file)
		if err := rewrite(path, replacer); err != nil {
			return err
		}
		dir, name := filepath.Split(path)
		if newName := replacer.Replace(name); newName != name {
			if err := os.Rename(path, filepath.Join(dir, newName)); err != nil {
				return err
			}
		}
	}
	return nil
}

func rewrite(path string, replacer *strings.Replacer) error {
	info, err := os.Lstat(path)
	if err != nil || !info.Mode().IsRegular() {
		return err
	}
	old, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	text := replacer.Replace(string(old))
	isBinary := strings.ContainsRune(text, 0)
	if text == string(old) || isBinary {
		return nil
	}
	return os.WriteFile(path, reformat(path, []byte(text)), info.Mode())
}

// reformat restores the order and the alignment that depend on a name. A file that does not parse stays as it is.
func reformat(path string, text []byte) []byte {
	switch {
	case filepath.Ext(path) == ".go":
		if formatted, err := format.Source(text); err == nil {
			return formatted
		}
	case filepath.Base(path) == "go.mod":
		if file, err := modfile.Parse(path, text, nil); err == nil {
			file.SortBlocks()
			return modfile.Format(file.Syntax)
		}
	}
	return text
}
