package lint

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ignoreRules has the rules by which Argo CD and Flux leave a count alone, by the workloads that they may deploy.
type ignoreRules map[reach][]ignoreRule

// reach describes the workloads of a deployer. At most one field is set; the zero value reaches all workloads.
type reach struct {
	// folders are consecutive folders of their path, because the root of the repository is unknown.
	folders   string
	namespace string
	// nextTo is their own folder, for workloads without a namespace.
	nextTo string
	// isNamed stands for workloads without a namespace that were named or piped, such as the output of a chart.
	isNamed bool
}

func newIgnoreRules(objects []*object) ignoreRules {
	known, seen := map[string]bool{"": true}, map[string]bool{}
	for _, o := range objects {
		if dir := filepath.Dir(o.path); !seen[dir] {
			seen[dir] = true
			for _, folders := range folderRuns(dir) {
				known[folders] = true
			}
		}
	}
	all := ignoreRules{}
	for _, o := range objects {
		d := newDeployer(o)
		for n := range d.rules {
			d.rules[n].source = o.Document
		}
		for _, r := range d.reaches(o, known) {
			all[r] = append(all[r], d.rules...)
		}
	}
	return all
}

// reaches goes by the deployer's paths. If none of them is in the input, as for a chart, it goes by the namespace.
func (d deployer) reaches(o *object, knownFolders map[string]bool) []reach {
	var reaches []reach
	for _, p := range d.paths {
		if variable := strings.IndexAny(p, "{$"); variable >= 0 {
			p, _ = path.Split(p[:variable])
		}
		if folders := strings.TrimPrefix(path.Clean("/"+p), "/"); knownFolders[folders] {
			reaches = append(reaches, reach{folders: folders})
		}
	}
	switch {
	case len(reaches) > 0 || len(d.rules) == 0:
		return reaches
	case every(d.rules, func(r ignoreRule) bool { return r.hasName }) && (d.namespace == "" || hasVariable(d.namespace)):
		return []reach{{}}
	}
	return []reach{{namespace: cmp.Or(d.namespace, metav1.NamespaceDefault)}, {nextTo: filepath.Dir(o.path)}, {isNamed: true}}
}

// folderRuns returns "a", "a/b" and "b" for a/b.
func folderRuns(dir string) []string {
	var runs []string
	names := strings.Split(strings.Trim(filepath.ToSlash(dir), "/"), "/")
	for first := range names {
		for last := first; last < len(names); last++ {
			runs = append(runs, strings.Join(names[first:last+1], "/"))
		}
	}
	return runs
}

// cover reports whether a rule keeps a workload's count from being applied.
func (all ignoreRules) cover(w *target, hasAutoScaler bool) bool {
	return all.find(w, hasAutoScaler, func(r ignoreRule) bool { return !r.isDiffOnly }) != nil
}

// find returns the first wanted rule that ignores a workload's count, or nil.
func (all ignoreRules) find(w *target, hasAutoScaler bool, isWanted func(ignoreRule) bool) *ignoreRule {
	dir := filepath.Dir(w.path)
	reaches := []reach{{}, {namespace: w.namespace}}
	if w.namespace == "" {
		reaches = append(reaches, reach{nextTo: dir}, reach{isNamed: w.Folder == "" && w.Origin == nil})
	}
	for _, folders := range folderRuns(dir) {
		reaches = append(reaches, reach{folders: folders})
	}
	pointer, expression := "/"+strings.ReplaceAll(w.replicasField, ".", "/"), "."+w.replicasField
	isCount := func(field string) bool { return field == pointer || strings.Contains(field, expression) }
	covers := func(r ignoreRule) bool {
		return isWanted(r) && (r.followsHPA && !hasAutoScaler || slices.ContainsFunc(r.fields, isCount)) && r.selects(w)
	}
	for _, r := range reaches {
		if n := slices.IndexFunc(all[r], covers); n >= 0 {
			return &all[r][n]
		}
	}
	return nil
}
