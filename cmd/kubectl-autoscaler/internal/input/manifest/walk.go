package manifest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
)

// Stdin is the file name for standard input.
const Stdin = "-"

// Read reads files, directories and "-". It records errors in the set and continues.
func (s *Source) Read(paths ...string) *Set {
	set := newSet()
	set.roots = NewRoots(paths)
	for _, path := range paths {
		set.startFile()
		switch {
		case set.full:
			return set.finish()
		case path == Stdin && set.opened[path]:
		case path == Stdin:
			set.opened[path] = true
			s.readStream(set, "stdin", s.skim(set, "stdin", s.In))
		case strings.HasPrefix(path, "http://") || strings.HasPrefix(path, "https://"):
			set.addError(Position{File: path}, "URLs are not supported; download the file and pipe it to -f -")
		default:
			s.readPath(set, path)
		}
	}
	return set.finish()
}

func newSet() *Set { return &Set{Skipped: map[string]bool{}, opened: map[string]bool{}} }

// ReadText reads text as if it were the file of that name.
func (s *Source) ReadText(name string, text []byte) *Set {
	set := newSet()
	s.readStream(set, name, bytes.NewReader(text))
	return set.finish()
}

func (set *Set) addError(at Position, message string) {
	if e := (ReadError{Position: at, Message: message}); set.forgives == nil || !set.forgives(e) {
		set.add(e)
	}
}

// splitList is for the output of kubectl get, which is one document however many objects it has.
const splitList = `; if it is a List, split it with kubectl get ... -o json | jq -r '.items[] | "---", tojson'`

// addOversized names a document that is too large, even if it may be skipped.
func (set *Set) addOversized(at Position, cause error) {
	message := cause.Error()
	if errors.Is(cause, yamlinput.ErrTooLarge) || errors.Is(cause, yamlinput.ErrTooManyNodes) {
		message += splitList
	}
	before := len(set.Errors) + len(set.Notes)
	set.addError(at, message)
	if len(set.Errors)+len(set.Notes) == before {
		set.noteSkipped(at, message)
	}
}

func (set *Set) noteSkipped(at Position, why string) {
	set.Notes = append(set.Notes, ReadError{Position: at, Message: skippedNote + why, whySkipped: why})
}

func (set *Set) noteTemplate(at Position) {
	set.Notes = append(set.Notes, ReadError{Position: at, Message: templateNote, isTemplate: true})
}

func (set *Set) addAdvice(at Position, message string) {
	set.Notes = append(set.Notes, ReadError{Position: at, Message: message, IsAdvice: true})
}

func (set *Set) add(e ReadError) {
	set.fileErrors++
	if set.fileErrors > maxFileErrors {
		set.abortFile(e.Position, fmt.Sprintf("%d errors; the rest of the file was skipped", set.fileErrors))
		return
	}
	set.Errors = append(set.Errors, e)
}

func (set *Set) abortFile(at Position, why string) {
	set.skipFile = true
	set.Errors = append(set.Errors, ReadError{Position: at, Message: why})
}

func (set *Set) startFile() { set.fileErrors, set.skipFile = 0, false }

func (s *Source) readPath(set *Set, path string) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		set.addError(Position{File: path}, reason(err))
		return
	case !info.IsDir() && isKustomizeFile(path):
		if set.isNew(path) {
			set.Kustomizations = append(set.Kustomizations, path)
		}
		return
	case !info.IsDir():
		s.readFile(set, path)
		return
	}
	set.folder = path
	defer func() { set.folder = "" }()
	count := func() int { return set.objects + len(set.Errors) + len(set.Kustomizations) }
	before := count()
	s.readFolder(set, path)
	if !s.Recursive && count() == before && hasSubfolder(path) {
		set.addAdvice(Position{File: path}, "the folder itself has no manifests; use -R to include subfolders")
	}
}

func hasSubfolder(folder string) bool {
	entries, _ := os.ReadDir(folder) // the walk has reported any error
	return slices.ContainsFunc(entries, fs.DirEntry.IsDir)
}

func (s *Source) readFolder(set *Set, folder string) {
	found := false
	// The trailing separator makes the walk follow a folder that is a symbolic link.
	root := strings.TrimSuffix(folder, string(filepath.Separator)) + string(filepath.Separator)
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		set.startFile()
		switch {
		case set.full:
			return fs.SkipAll
		case err != nil:
			set.addError(Position{File: path}, reason(err))
		case path == root:
		case entry.IsDir() && s.skipsFolder(folder, path):
			found = found || s.excludes(folder, path) // as an excluded file does
			return fs.SkipDir
		case entry.IsDir():
		case !s.isCandidate(path):
			s.trackOtherFormat(set, folder, path, entry)
		default:
			found = true
			s.readFound(set, folder, path)
		}
		return nil
	})
	if err == nil && !found {
		set.addError(Position{File: folder}, s.describeEmptyFolder())
	}
}

func (s *Source) describeEmptyFolder() string {
	const fact = "the folder has no .yaml, .yml or .json file"
	if s.Recursive {
		return fact + "; pass the folder that has the manifests"
	}
	return fact + "; use -R to include subfolders"
}

func (s *Source) skipsFolder(folder, path string) bool {
	return !s.Recursive || filepath.Base(path) == ".git" || s.excludes(folder, path)
}

func (s *Source) isCandidate(path string) bool {
	hasExtension := slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(path)))
	return (hasExtension || IsKustomization(path)) && !isSpecial(path)
}

// isSpecial reports whether path is not a regular file. Reading a pipe or device could block forever.
func isSpecial(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.Mode().IsRegular() // Open returns any error again
}

// isNew is true once for each path.
func (set *Set) isNew(path string) bool {
	clean := filepath.Clean(path)
	isNew := !set.opened[clean]
	set.opened[clean] = true
	return isNew
}

// readFile skips files that were already read.
func (s *Source) readFile(set *Set, path string) {
	if !set.isNew(path) {
		return
	}
	file, err := os.Open(path) //nolint:gosec // the file that the user named
	if err != nil {
		set.addError(Position{File: path}, reason(err))
		return
	}
	defer file.Close()
	s.readStream(set, path, s.skim(set, path, file))
}

func (s *Source) readStream(set *Set, name string, in io.Reader) {
	set.Files++
	set.startFile()
	defer func() { set.forgives = nil }()
	documents := newSplitter(in)
	for !set.skipFile && !set.full {
		c, err := documents.next()
		before := set.progress()
		if set.folder != "" {
			set.forgives = func(e ReadError) bool { return s.forgives(set, c, e) }
		}
		switch {
		case errors.Is(err, io.EOF):
			return
		case err != nil:
			set.addError(Position{File: name, Line: documents.line}, reason(err))
			return
		case c.problem == documentTooLarge:
			set.addOversized(Position{File: name, Line: c.line, Column: 1}, yamlinput.ErrTooLarge)
		case c.problem != "":
			set.addError(Position{File: name, Line: c.line, Column: 1}, c.problem)
		case isBlank(c.text):
		default:
			s.decode(set, name, c)
		}
		s.trackDocument(set, name, c, before)
		if s.KeepsText {
			set.Sections = append(set.Sections, Section{Text: string(c.text), Separator: c.separator, Documents: slices.Clone(set.Documents[before.documents:])})
		}
	}
}

// reason strips the path from err, because the position has it already.
func reason(err error) string {
	var at *fs.PathError
	if errors.As(err, &at) {
		return fmt.Sprint(at.Err)
	}
	return err.Error()
}
