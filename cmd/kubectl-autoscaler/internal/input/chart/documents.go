package chart

import (
	"bytes"
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// unknownNamespace is given to the templates, and then removed from the objects.
const unknownNamespace = "release-namespace"

var (
	// separatorPattern is for a document that begins on the line of its separator, which Helm accepts.
	separatorPattern = regexp.MustCompile(`(?m)^---[ \t]*`)
	// untaggedPattern matches an image whose tag the pipeline supplies. Without it, the line is invalid YAML.
	untaggedPattern = regexp.MustCompile(`(?m)^([ -]*image: +\S*:)[ \r]*$`)
)

// read returns the objects of one rendering, unless it has neither an autoscaler nor another of our kinds.
func (r *Renderer) read(o *outcome, values string, templates []Template) []*manifest.Document {
	isWanted := func(t Template) bool {
		return manifest.DefinesAutoscaler(t.Output) || bytes.Contains(t.Output, []byte("MetricProfile"))
	}
	if !slices.ContainsFunc(templates, isWanted) {
		return nil
	}
	var documents []*manifest.Document
	for _, t := range templates {
		text := separatorPattern.ReplaceAll(bytes.TrimRight(t.Output, " \t"), []byte("---\n"))
		set := r.Source.ReadText(t.Path, untaggedPattern.ReplaceAll(text, []byte("${1}unknown")))
		switch {
		case t.IsTest: // its errors hide nothing that is deployed
		case len(set.Errors) > 0:
			o.namesAutoscaler = true
			o.fail(values, fmt.Sprintf("the output of %s: %s", cmp.Or(t.Name, t.Path), set.Errors[0].Message))
		case slices.ContainsFunc(set.Unread, func(u manifest.Unread) bool { return u.Cause == manifest.UnreadFile }):
			o.namesAutoscaler = true
			o.fail(values, fmt.Sprintf("the output of %s has an autoscaler with a wrong apiVersion, without --- after it, or within another object", cmp.Or(t.Name, t.Path)))
		}
		for _, d := range set.Documents {
			o.adopt(d, t, values)
			if r.Source.Noted(d.Object.GetAPIVersion(), d.Object.GetKind()) {
				o.yielded[t.Path], o.namesAutoscaler = true, true
			}
		}
		documents = append(documents, set.Documents...)
	}
	o.identities.assign(documents)
	return documents
}

// adopt replaces a document's positions, which are those of the output, by its template.
func (c *chart) adopt(d *manifest.Document, t Template, values string) {
	d.Position = manifest.Position{File: t.Path}
	for n := range d.Duplicates {
		d.Duplicates[n].Position = d.Position
	}
	rendering := manifest.Rendering{Chart: c.dir, Values: cmp.Or(values, filepath.Join(c.dir, defaultsFile)), Packaged: t.Name}
	d.Origin = &manifest.Origin{Generator: c.position().File, IsAlternative: true, Rendering: rendering}
	if t.CountLine > 0 {
		d.Origin.Replicas = &manifest.Position{File: t.Path, Line: t.CountLine, Column: 3}
	}
	if t.LooksUpCount {
		unstructured.RemoveNestedField(d.Object.Object, "spec", "replicas")
	}
	if d.Object.GetNamespace() == unknownNamespace {
		d.Object.SetNamespace("")
	}
}

// HasOnlyDefaults reports whether a rendering uses no values but the chart's own.
func HasOnlyDefaults(r manifest.Rendering) bool {
	return r.Values == filepath.Join(r.Chart, defaultsFile)
}

// identities recognizes an object in another rendering by its name or, because values often change the names, by its
// place among the objects of its template and kind.
type identities map[slot]string

// slot has either a name or a place, which counts from 1.
type slot struct {
	series, name string
	place        int
}

func seriesOf(d *manifest.Document) string {
	return fmt.Sprintf("%q", []string{d.Origin.Generator, d.File, d.Rendering().Packaged, d.Object.GetKind()})
}

// assign sets the identities of the objects of one rendering.
func (known identities) assign(documents []*manifest.Document) {
	taken, places := map[string]bool{"": true}, map[string]int{}
	for _, d := range documents {
		taken[known[slot{series: seriesOf(d), name: d.Object.GetName()}]] = true
	}
	for _, d := range documents {
		series := seriesOf(d)
		places[series]++
		byName, byPlace := slot{series: series, name: d.Object.GetName()}, slot{series: series, place: places[series]}
		id := known[byName]
		if id == "" && !taken[known[byPlace]] {
			id = known[byPlace]
		}
		id = cmp.Or(id, series+byName.name)
		known[byName], known[byPlace], taken[id] = id, cmp.Or(known[byPlace], id), true
		d.Origin.Rendering.Identity = id
	}
}
