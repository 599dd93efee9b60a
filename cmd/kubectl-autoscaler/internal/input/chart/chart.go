// Package chart finds the local Helm charts and their values files (find.go), and replaces their templates by what they
// render.
//
// A template is a program, and Go can stop neither a goroutine nor its allocations. Package helm therefore renders in
// a child process (process.go), which has no environment and exits when it exceeds a limit.
package chart

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// maxObjects bounds the memory for all renderings together.
const maxObjects = 2 * manifest.MaxObjects

// maxExceeded is how many renderings of a chart may exceed a limit. One may be due to its values, but after two the
// others would probably do the same.
const maxExceeded = 2

// Skip lists each chart that may have an autoscaler as unread, instead of its files.
func Skip(set *manifest.Set) {
	for _, c := range find(set) {
		if c.namesAutoscaler || c.hasUnseenTemplates() {
			set.Unread = append(set.Unread, manifest.Unread{Position: c.position(), Cause: manifest.UnreadChart})
		}
	}
}

func (c *chart) position() manifest.Position {
	return manifest.Position{File: filepath.Join(c.dir, chartFile)}
}

// Renderer renders the charts of one input.
type Renderer struct {
	// Source selects the objects. Its Noted kinds are the autoscalers.
	Source *manifest.Source
	// Roots are the paths that the user gave.
	Roots []string
	// Namespace is that of the releases, or empty if it is unknown.
	Namespace string
	Limits    Limits

	child   child
	objects int
}

// outcome is what all renderings of a chart have yielded.
type outcome struct {
	*chart
	documents  []*manifest.Document
	identities identities
	isRendered bool
	// hasTemplate is true if a template names an autoscaler, and not only the values do.
	hasTemplate bool
	// failures has an error for each values file that has one.
	failures      []manifest.Unread
	missing, used []string
	// expected has the templates that name an autoscaler, and yielded the paths of those that have rendered one.
	expected []string
	yielded  map[string]bool
}

// Render returns the objects of each rendering that has an autoscaler, and the number of charts that rendered. It
// removes their templates from set, and adds what remains unread. It fails if the machine keeps a chart from rendering.
func (r *Renderer) Render(ctx context.Context, set *manifest.Set) (documents []*manifest.Document, charts int, err error) {
	defer r.child.stop()
	var outcomes []*outcome
	for _, c := range find(set) {
		o, err := r.renderChart(ctx, c)
		if err := cmp.Or(ctx.Err(), err); err != nil {
			return nil, 0, err
		}
		outcomes = append(outcomes, o)
	}
	isStandalone := standalone(outcomes)
	covered := map[string]bool{}
	for _, o := range outcomes {
		if isStandalone[o] {
			documents, set.Unread = append(documents, o.documents...), append(set.Unread, o.unread()...)
		}
		if o.isRendered {
			charts++
			o.markRead(set, covered)
		}
	}
	set.Documents = slices.DeleteFunc(set.Documents, func(d *manifest.Document) bool { return covered[d.File] })
	set.Notes = slices.DeleteFunc(set.Notes, func(e manifest.ReadError) bool { return covered[filepath.Clean(e.File)] })
	for _, o := range outcomes {
		o.noteOddSpaces(set)
	}
	return documents, charts, nil
}

// standalone says which charts are checked on their own. A dependency that such a chart enables is deployed with that
// chart's values instead, unless it has values files of its own.
func standalone(outcomes []*outcome) map[*outcome]bool {
	parents := map[string][]*outcome{}
	for _, o := range outcomes {
		for _, dir := range o.used {
			parents[dir] = append(parents[dir], o)
		}
	}
	isStandalone := map[*outcome]bool{}
	// The recursion ends, because the charts of a cycle do not load.
	var decide func(o *outcome) bool
	decide = func(o *outcome) bool {
		if _, isDecided := isStandalone[o]; !isDecided {
			isStandalone[o] = len(o.values) > 0 || !slices.ContainsFunc(parents[o.dir], decide)
		}
		return isStandalone[o]
	}
	for _, o := range outcomes {
		decide(o)
	}
	return isStandalone
}

func (r *Renderer) renderChart(ctx context.Context, c *chart) (*outcome, error) {
	o := &outcome{chart: c, identities: identities{}, yielded: map[string]bool{}}
	exceeded := 0
	for _, values := range slices.Concat([]string{""}, c.values) {
		if exceeded == maxExceeded {
			o.addFailure(values, "it was not tried, because other renderings have exceeded a limit")
			continue
		}
		response, err := r.renderWith(ctx, c, values)
		switch {
		case err == nil:
			r.addResponse(o, values, response)
		case errors.As(err, new(limitError)):
			exceeded++
			o.namesAutoscaler = true
			o.addFailure(values, err.Error())
		default:
			return nil, fmt.Errorf("%s: %w", c.position(), err)
		}
	}
	return o, nil
}

func (r *Renderer) renderWith(ctx context.Context, c *chart, values string) (*Response, error) {
	if r.objects > maxObjects {
		return nil, limitError(fmt.Sprintf("the charts have more than %d objects, so pass fewer at once", maxObjects))
	}
	return r.child.render(ctx, Request{Dir: c.dir, Values: values, Namespace: cmp.Or(r.Namespace, unknownNamespace), Roots: r.Roots, Limits: r.Limits})
}

func (r *Renderer) addResponse(o *outcome, values string, response *Response) {
	o.missing, o.used = append(o.missing, response.Missing...), append(o.used, response.Used...)
	isUnknown := response.Error != "" && len(response.Templates) == 0
	templates := slices.DeleteFunc(response.Templates, func(t Template) bool { return t.Name == "" && r.Source.ExcludesBelow(r.Roots, t.Path) })
	for _, t := range templates {
		if t.NamesAutoscaler {
			o.namesAutoscaler, o.hasTemplate = true, true
		}
		if t.NamesAutoscaler && !t.IsPartial {
			o.expected = append(o.expected, t.Path)
		}
	}
	for _, path := range response.Disabled {
		if !r.Source.ExcludesBelow(r.Roots, path) {
			o.namesAutoscaler = true
			o.expected = append(o.expected, path)
		}
	}
	if response.Error != "" {
		o.namesAutoscaler = o.namesAutoscaler || isUnknown
		o.fail(values, response.Error)
		return
	}
	o.isRendered = true
	documents := r.read(o, values, templates)
	o.documents, r.objects = append(o.documents, documents...), r.objects+len(documents)
}

// fail records an error once, however many values files run into it.
func (o *outcome) fail(values, message string) {
	message = strings.Join(strings.Fields(message), " ")
	if !slices.ContainsFunc(o.failures, func(u manifest.Unread) bool { return strings.HasSuffix(u.Detail, message) }) {
		o.addFailure(values, message)
	}
}

func (o *outcome) addFailure(values, message string) {
	if values != "" {
		message = "with " + values + ": " + message
	}
	o.failures = append(o.failures, manifest.Unread{Position: o.position(), Cause: manifest.ChartFails, Detail: message})
}

func (o *outcome) unread() []manifest.Unread {
	var all []manifest.Unread
	add := func(cause manifest.Cause, names []string) {
		slices.Sort(names)
		all = append(all, manifest.Unread{Position: o.position(), Cause: cause, Detail: strings.Join(slices.Compact(names), ", ")})
	}
	if len(o.missing) > 0 {
		add(manifest.ChartLacksDependency, o.missing)
	}
	off := slices.DeleteFunc(o.expected, func(path string) bool { return o.yielded[path] })
	switch {
	case !o.namesAutoscaler, len(o.missing) > 0 && !o.isRendered:
	case len(o.failures) > 0:
		all = append(all, o.failures...)
	case len(off) > 0, o.hasTemplate && len(o.yielded) == 0:
		add(manifest.ChartAutoscalerOff, off)
	case len(o.yielded)+len(o.missing) == 0:
		add(manifest.UnreadValues, nil)
	}
	return all
}

func (c *chart) markRead(set *manifest.Set, covered map[string]bool) {
	covered[c.dir] = true
	for _, file := range c.files {
		covered[file] = true
		if set.Skipped[file] {
			delete(set.Skipped, file)
			set.Files++
		}
	}
}

func (c *chart) noteOddSpaces(set *manifest.Set) {
	if !c.namesAutoscaler {
		return
	}
	for _, file := range c.files {
		text, _ := manifest.ReadFile(file) // the walk has reported any error
		if note := manifest.FindOddSpace(file, text); note != nil {
			set.Notes = append(set.Notes, *note)
		}
	}
}
