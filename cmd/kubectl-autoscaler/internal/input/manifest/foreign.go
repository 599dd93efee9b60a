package manifest

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// A repository has many YAML and JSON files that are not manifests. This file tells them from broken manifests.

const skippedNote = "this was skipped: "

const templateNote = "this is a template, so it was skipped; render it, for example with helm template, and pipe the result to -f -"

// IsKustomization reports whether a file has one of the names that Kustomize looks for.
func IsKustomization(path string) bool {
	return slices.Contains(KustomizationNames(), filepath.Base(path))
}

// KustomizationNames returns the names that Kustomize looks for.
func KustomizationNames() []string {
	return []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}
}

// isKustomizeFile tells Kustomize's own file from an object of Flux in a file of the same name.
func isKustomizeFile(path string) bool {
	if !IsKustomization(path) {
		return false
	}
	text, err := ReadFile(path)
	return err == nil && !fluxPattern.Match(text)
}

// readFound reads a file that was found in a folder.
func (s *Source) readFound(set *Set, folder, path string) {
	switch {
	case s.excludes(folder, path):
		set.Skipped[path] = true
		return
	case !set.isNew(path):
		return
	}
	set.Found = append(set.Found, path)
	text, err := ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		set.Skipped[path] = true // a dangling link
	case errors.Is(err, errFileTooLarge) && !s.Mentions(text):
		set.Skipped[path] = true // probably data
		set.addAdvice(Position{File: path}, skippedNote+err.Error()+"; split it if it has manifests, or leave it out with --exclude")
	case err != nil:
		set.addError(Position{File: path}, reason(err))
	case isHelmTemplate(path, text), yttPattern.Match(text):
		set.Skipped[path] = true
		s.trackFile(set, path, text, true)
		if isOfKind(text, s.isNoted) {
			set.noteTemplate(Position{File: path})
		}
	case IsKustomization(path) && !fluxPattern.Match(text):
		set.Kustomizations = append(set.Kustomizations, path)
	default:
		before := set.objects + len(set.Errors)
		s.readStream(set, path, bytes.NewReader(text))
		if set.objects+len(set.Errors) == before {
			set.Files--
			set.Skipped[path] = true
		}
	}
}

// ReadFile returns the text of a regular file in UTF-8. If it is too large, it returns its beginning and an error.
func ReadFile(path string) ([]byte, error) {
	if isSpecial(path) {
		return nil, &fs.PathError{Op: "read", Path: path, Err: errors.New("not a regular file")}
	}
	file, err := os.Open(path) //nolint:gosec // the file or the folder that the user named
	if err != nil {
		return nil, err
	}
	defer file.Close()
	// Without a byte order mark nothing is replaced, because charts and kustomizations have binary files too.
	text, err := io.ReadAll(io.LimitReader(transform.NewReader(file, unicode.BOMOverride(transform.Nop)), maxFile+1))
	if len(text) > maxFile {
		return text[:MaxDocument], errFileTooLarge
	}
	return text, err
}

var (
	// templatePattern matches an action of Go templates or Jinja outside quotes, where it breaks the YAML.
	templatePattern = regexp.MustCompile(`(?m)(^[ \t]*|[:,\[-][ \t]+)\{[{%]|\{\{[^}\n]*"[^}\n]*\}\}`)
	yttPattern      = regexp.MustCompile(`#@ (load\(|data\.values)`)
	// fluxPattern matches Flux's own kind Kustomization, which is an ordinary object.
	fluxPattern = regexp.MustCompile(`(?m)^apiVersion: *["']?kustomize\.toolkit\.fluxcd\.io/`)
)

func isHelmTemplate(path string, text []byte) bool {
	if !bytes.Contains(text, []byte("{{")) {
		return false
	}
	path, _ = filepath.Abs(path) // on failure the loop ends at once
	for dir := filepath.Dir(path); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(filepath.Dir(dir), "Chart.yaml")); err == nil && filepath.Base(dir) == "templates" {
			return true
		}
	}
	return false
}

// forgives reports whether a document that cannot be read may be skipped.
func (s *Source) forgives(set *Set, c chunk, e ReadError) bool {
	switch {
	case !isOfKind(c.text, s.isNoted) && !isOfKind(c.text, s.IsOptional):
	case templatePattern.Match(c.text):
		if isOfKind(c.text, s.isNoted) {
			set.noteTemplate(Position{File: e.File, Line: c.line, Column: 1})
		} else {
			s.addTemplated(set, e.File, c)
		}
	case isOfKind(c.text, s.Ours):
		return false
	default:
		set.noteSkipped(e.Position, e.Message)
	}
	return true
}

func (s *Source) isNoted(apiVersion, kind string) bool {
	return s.Ours(apiVersion, kind) || s.Noted != nil && s.Noted(apiVersion, kind)
}

// typeField finds the values of apiVersion or kind in text that need not be valid YAML.
type typeField struct{ pattern *regexp.Regexp }

var (
	apiVersionField = typeField{regexp.MustCompile(`apiVersion["']?[ \t]*:[ \t]*["']?([\w./-]+)`)}
	kindField       = typeField{regexp.MustCompile(`kind["']?[ \t]*:[ \t]*["']?(\w+)`)}
)

// maxTypes limits the distinct values of a field, because all pairs are tried.
const maxTypes = 500

// values returns the distinct values, and those of them whose key starts a line.
func (f typeField) values(text []byte) (all, topLevel []string) {
	add := func(values []string, value string) []string {
		if len(values) < maxTypes && !slices.Contains(values, value) {
			return append(values, value)
		}
		return values
	}
	for _, match := range f.pattern.FindAllSubmatchIndex(text, -1) {
		value := string(text[match[2]:match[3]])
		all = add(all, value)
		if match[0] == 0 || text[match[0]-1] == '\n' {
			topLevel = add(topLevel, value)
		}
	}
	return all, topLevel
}

// isOfKind guesses the type of a broken document. Nested types count only if it has none of its own, or is a list.
func isOfKind(text []byte, selects func(apiVersion, kind string) bool) bool {
	versions, topVersions := apiVersionField.values(text)
	kinds, topKinds := kindField.values(text)
	if len(topKinds) > 0 && !strings.HasSuffix(topKinds[0], "List") {
		versions, kinds = topVersions, topKinds
	}
	return selectsAny(orEmpty(versions), orEmpty(kinds), selects)
}

// Mentions reports whether text names one of our kinds anywhere, for example as the target of a patch.
func (s *Source) Mentions(text []byte) bool {
	versions, _ := apiVersionField.values(text)
	kinds, _ := kindField.values(text)
	return selectsAny(append(versions, ""), append(kinds, ""), s.Ours)
}

func selectsAny(versions, kinds []string, selects func(apiVersion, kind string) bool) bool {
	return slices.ContainsFunc(versions, func(version string) bool {
		return slices.ContainsFunc(kinds, func(kind string) bool { return selects(version, kind) })
	})
}

func orEmpty(values []string) []string {
	if len(values) == 0 {
		return []string{""}
	}
	return values
}
