package chart

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

const (
	chartFile    = "Chart.yaml"
	defaultsFile = "values.yaml"
)

// chart is a chart that is not in the charts folder of another.
type chart struct {
	dir string
	// values are its values files other than the defaults, and files all its YAML files.
	values, files []string
	// keys are the top-level keys of its defaults.
	keys []string
	// namesAutoscaler is true if a template or a values file does.
	namesAutoscaler bool
}

// catalog assigns files to charts.
type catalog struct {
	charts []*chart
	// byDir has a subchart's folder too, with its parent. byParent has the charts directly in a folder.
	byDir    map[string]*chart
	byParent map[string][]*chart
	byValues map[string]*chart
}

// find returns the charts of a set, and removes their files from its unread input.
func find(set *manifest.Set) []*chart {
	all := newCatalog(set.Found)
	for _, file := range set.Found {
		if c := all.owner(file); c != nil {
			c.files = append(c.files, file)
		} else if c := all.configuredBy(file); c != nil && set.Skipped[file] {
			c.values, c.files, all.byValues[file] = append(c.values, file), append(c.files, file), c
		}
	}
	set.Unread = slices.DeleteFunc(set.Unread, func(u manifest.Unread) bool {
		c := all.owner(u.File)
		if c == nil || u.Cause == manifest.UnreadRelease {
			return false
		}
		c.namesAutoscaler = true
		return true
	})
	for _, d := range set.Documents {
		// A template without actions is also read as a manifest.
		if c := all.owner(d.File); c != nil && manifest.DefinesAutoscaler([]byte("kind: "+d.Object.GetKind())) {
			c.namesAutoscaler = true
		}
	}
	return all.charts
}

func newCatalog(files []string) *catalog {
	all := &catalog{byDir: map[string]*chart{}, byParent: map[string][]*chart{}, byValues: map[string]*chart{}}
	// A walk reaches Chart.yaml before the folder charts.
	for _, file := range files {
		if filepath.Base(file) != chartFile {
			continue
		}
		dir := filepath.Dir(file)
		parent := filepath.Join(dir, "..")
		if c := all.byDir[filepath.Dir(parent)]; c != nil && filepath.Base(parent) == "charts" {
			all.byDir[dir] = c
			continue
		}
		c := &chart{dir: dir, keys: keysOf(filepath.Join(dir, defaultsFile))}
		all.charts, all.byDir[dir], all.byParent[parent] = append(all.charts, c), c, append(all.byParent[parent], c)
	}
	return all
}

// nearest returns the closest folder above a file that is in the map, and the file's path from there with slashes.
// Both are empty if there is none.
func nearest[V *chart | []*chart](folders map[string]V, file string) (dir, inside string) {
	inside = filepath.Base(file)
	for dir = filepath.Dir(file); ; dir = filepath.Dir(dir) {
		if _, found := folders[dir]; found {
			return dir, inside
		}
		if dir == filepath.Dir(dir) || filepath.Base(dir) == ".." {
			return "", ""
		}
		inside = filepath.Base(dir) + "/" + inside
	}
}

// owner returns the chart whose renderings cover a file, or nil.
func (all *catalog) owner(file string) *chart {
	dir, inside := nearest(all.byDir, file)
	if inside == chartFile || inside == defaultsFile || strings.HasPrefix(inside, "templates/") {
		return all.byDir[dir]
	}
	return all.byValues[file]
}

var (
	// valuesPattern matches the usual paths of values files, from the chart's folder or from the one above it.
	valuesPattern    = regexp.MustCompile(`^(values|(env|envs|environments|overrides)/)`)
	ownValuesPattern = regexp.MustCompile(`(?i)^(ci/)?[^/]*values[^/]*$`)
	notValuesPattern = regexp.MustCompile(`^(\.|(charts|crds|files|tests?|unittests|examples?|docs)/)|schema\.`)
	keyPattern       = regexp.MustCompile(`(?m)^["']?(\w[\w.-]*)["']? *:`)
)

// configuredBy returns the chart that a file has values for, or nil. Within a chart, either the name or the keys must
// suggest that. Next to a chart both must, and there must be no other chart.
func (all *catalog) configuredBy(file string) *chart {
	if dir, inside := nearest(all.byDir, file); dir != "" {
		c := all.byDir[dir]
		if c.dir == dir && !notValuesPattern.MatchString(inside) && (valuesPattern.MatchString(inside) || ownValuesPattern.MatchString(inside) || c.hasKeysOf(file)) {
			return c
		}
		return nil
	}
	dir, inside := nearest(all.byParent, file)
	if charts := all.byParent[dir]; len(charts) == 1 && valuesPattern.MatchString(inside) && charts[0].hasKeysOf(file) {
		return charts[0]
	}
	return nil
}

// hasKeysOf reports whether the chart's defaults have most of a file's keys.
func (c *chart) hasKeysOf(file string) bool {
	keys, known := keysOf(file), 0
	for _, key := range keys {
		if slices.Contains(c.keys, key) {
			known++
		}
	}
	return 2*known > len(keys)
}

const maxKeys = 1000

func keysOf(file string) []string {
	text, _ := manifest.ReadFile(file) // a missing file has no keys
	var keys []string
	for _, match := range keyPattern.FindAllSubmatch(text, maxKeys) {
		keys = append(keys, string(match[1]))
	}
	return keys
}

// hasUnseenTemplates reports whether the chart has templates that a walk of its folder does not find.
func (c *chart) hasUnseenTemplates() bool {
	keys := slices.Concat(keysOf(filepath.Join(c.dir, chartFile)), keysOf(filepath.Join(c.dir, "requirements.yaml")))
	subcharts, _ := os.ReadDir(filepath.Join(c.dir, "charts")) // most charts have none
	isPackedOrLinked := func(e fs.DirEntry) bool { return filepath.Ext(e.Name()) == ".tgz" || e.Type() == fs.ModeSymlink }
	_, notLink := os.Readlink(filepath.Join(c.dir, "templates"))
	return slices.Contains(keys, "dependencies") || slices.ContainsFunc(subcharts, isPackedOrLinked) || notLink == nil
}
