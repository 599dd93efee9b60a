package manifest

import (
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Validate checks the patterns of Exclude. As in .gitignore, a pattern without a slash matches a name at any depth,
// and ** matches any number of folders. A pattern with a slash is relative to the folder or to the working directory.
func (s *Source) Validate() error {
	for _, pattern := range s.Exclude {
		if _, err := path.Match(filepath.ToSlash(pattern), ""); err != nil {
			return fmt.Errorf("--exclude %q: %w; use *, ** and ? as in .gitignore", pattern, err)
		}
	}
	return nil
}

// exclusions are the parsed patterns of Exclude.
type exclusions struct {
	// plainPaths are kept in a set, because the pre-commit hook passes one for everything that Git ignores.
	plainPaths map[string]bool
	// names and paths have the segments of the other patterns, without a slash and with one.
	names, paths [][]string
}

// quotedPattern matches a wildcard in brackets, which stands for itself.
var quotedPattern = regexp.MustCompile(`\[([*?[])\]`)

func parseExclusions(patterns []string) *exclusions {
	e := &exclusions{plainPaths: map[string]bool{}}
	for _, pattern := range patterns {
		pattern = filepath.ToSlash(pattern)
		switch {
		case !strings.Contains(strings.TrimSuffix(pattern, "/"), "/"):
			e.names = append(e.names, segments(pattern))
		case strings.ContainsAny(quotedPattern.ReplaceAllString(pattern, ""), `*?[\`):
			e.paths = append(e.paths, segments(pattern))
		default:
			e.plainPaths[normalize(quotedPattern.ReplaceAllString(pattern, "$1"))] = true
		}
	}
	return e
}

func (e *exclusions) hasPath(name string) bool {
	return e.plainPaths[normalize(name)] || matchesAny(e.paths, segments(name))
}

func (s *Source) excludes(folder, file string) bool {
	if s.exclusions == nil {
		s.exclusions = parseExclusions(s.Exclude)
	}
	inFolder, _ := filepath.Rel(folder, file) // the file was found in the folder
	return matchesAny(s.exclusions.names, []string{filepath.Base(file)}) || s.exclusions.hasPath(inFolder) || s.exclusions.hasPath(file)
}

// ExcludesBelow reports whether a walk of one of the folders leaves out a file.
func (s *Source) ExcludesBelow(folders []string, file string) bool {
	if len(s.Exclude) == 0 {
		return false
	}
	for _, folder := range folders {
		inside, _ := filepath.Rel(folder, file) // on failure it is empty, which is not local
		for ; filepath.IsLocal(inside) && inside != "."; inside = filepath.Dir(inside) {
			if s.excludes(folder, filepath.Join(folder, inside)) {
				return true
			}
		}
	}
	return false
}

func normalize(name string) string { return strings.Trim(path.Clean(filepath.ToSlash(name)), "/") }

func segments(name string) []string { return strings.Split(normalize(name), "/") }

func matchesAny(patterns [][]string, names []string) bool {
	return slices.ContainsFunc(patterns, func(pattern []string) bool { return matches(pattern, names) })
}

func matches(pattern, names []string) bool {
	switch {
	case len(pattern) == 0:
		return len(names) == 0
	case pattern[0] == "**":
		return matches(pattern[1:], names) || len(names) > 0 && matches(pattern, names[1:])
	case len(names) == 0:
		return false
	}
	matched, _ := path.Match(pattern[0], names[0]) // Validate reports a malformed pattern
	return matched && matches(pattern[1:], names[1:])
}
