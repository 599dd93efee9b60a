package manifest

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// Validate checks the patterns of Exclude. As in .gitignore, a pattern without a slash matches a name at any depth, one
// with a final slash matches only folders, and ** matches any number of folders. Any other slash makes a pattern relative
// to the folder or to the working directory.
func (s *Source) Validate() error {
	for _, pattern := range s.Exclude {
		switch {
		case strings.HasPrefix(pattern, "!"):
			return fmt.Errorf("--exclude %q: a pattern cannot include files again; narrow the other patterns, or pass the files as arguments", pattern)
		case !doublestar.ValidatePattern(toGlob(pattern)), namedClassPattern.MatchString(pattern):
			return fmt.Errorf("--exclude %q: syntax error in pattern; use *, **, ?, [a-z] and [!a-z] as in .gitignore", pattern)
		}
	}
	return nil
}

// exclusions are the parsed patterns of Exclude.
type exclusions struct{ ofAll, ofFolders patternSet }

type patternSet struct {
	// plainPaths are kept in a set, because the pre-commit hook passes one for everything that Git ignores.
	plainPaths map[string]bool
	// names and paths are the other patterns, without a slash and with one.
	names, paths []string
}

var (
	// quotedPattern matches a wildcard in brackets, which stands for itself.
	quotedPattern = regexp.MustCompile(`\[([*?[])\]`)
	// namedClassPattern matches a class such as [[:digit:]], which the library would read as single characters.
	namedClassPattern = regexp.MustCompile(`\[:[a-z]+:\].*\]`)
	// braceQuoter keeps the library from reading {a,b} as alternatives, which Git does not have.
	braceQuoter = strings.NewReplacer(`\\`, `\\`, `\{`, `\{`, `\}`, `\}`, `{`, `\{`, `}`, `\}`)
)

func toGlob(pattern string) string { return braceQuoter.Replace(normalize(pattern)) }

func parseExclusions(patterns []string) *exclusions {
	e := &exclusions{ofAll: patternSet{plainPaths: map[string]bool{}}, ofFolders: patternSet{plainPaths: map[string]bool{}}}
	for _, pattern := range patterns {
		if folder, isFolder := strings.CutSuffix(filepath.ToSlash(pattern), "/"); isFolder {
			e.ofFolders.add(folder)
		} else {
			e.ofAll.add(filepath.ToSlash(pattern))
		}
	}
	return e
}

func (p *patternSet) add(pattern string) {
	switch {
	case !strings.Contains(pattern, "/"):
		p.names = append(p.names, toGlob(pattern))
	case strings.ContainsAny(quotedPattern.ReplaceAllString(pattern, ""), `*?[\`):
		p.paths = append(p.paths, toGlob(pattern))
	default:
		p.plainPaths[normalize(quotedPattern.ReplaceAllString(pattern, "$1"))] = true
	}
}

func (p *patternSet) matches(folder, file string) bool {
	inFolder, _ := filepath.Rel(folder, file) // the file was found in the folder
	return matchesAny(p.names, filepath.Base(file)) || p.hasPath(normalize(inFolder)) || p.hasPath(normalize(file))
}

func (p *patternSet) hasPath(name string) bool {
	return p.plainPaths[name] || matchesAny(p.paths, name)
}

func matchesAny(globs []string, name string) bool {
	return slices.ContainsFunc(globs, func(glob string) bool { return doublestar.MatchUnvalidated(glob, name) })
}

func (s *Source) excludes(folder, file string) bool {
	if s.exclusions == nil {
		s.exclusions = parseExclusions(s.Exclude)
	}
	return s.exclusions.ofAll.matches(folder, file) || (s.exclusions.ofFolders.matches(folder, file) && isFolder(file))
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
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
