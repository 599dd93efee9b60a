package manifest

import (
	"slices"
	"strings"
)

// Origin leads from a generated object back to the files in which its fields can be corrected.
type Origin struct {
	// Generator is the file that was rendered, such as a kustomization.
	Generator string
	// Rendering is set if the generator is a chart.
	Rendering Rendering
	// Sources are the original object, if it is known, and then the patches in the order in which they apply.
	Sources []*Document
	// Replicas is where the count is set, if none of the sources sets it. It is nil if that is unknown.
	Replicas *Position
	// Affixes are what the generator adds to the name of any resource that it lists.
	Affixes Affixes
	// IsAlternative is true for one of several renderings, of which any one may be deployed.
	IsAlternative bool
}

// Affixes are the namePrefix and the nameSuffix of a kustomization.
type Affixes struct{ Prefix, Suffix string }

// AddTo renames as Kustomize does.
func (a Affixes) AddTo(name string) string { return a.Prefix + name + a.Suffix }

// RemoveFrom undoes AddTo.
func (a Affixes) RemoveFrom(name string) string {
	return strings.TrimSuffix(strings.TrimPrefix(name, a.Prefix), a.Suffix)
}

// Within returns the effect of adding these affixes first, and then the outer ones.
func (a Affixes) Within(outer Affixes) Affixes {
	return Affixes{Prefix: outer.Prefix + a.Prefix, Suffix: a.Suffix + outer.Suffix}
}

// IsRenamed reports whether a kustomization or one of its bases has changed the object's name.
func (d *Document) IsRenamed() bool {
	o := d.Origin
	if o == nil {
		return false
	}
	return o.Affixes != Affixes{} || (len(o.Sources) > 0 && o.Sources[0].Object.GetName() != d.Object.GetName())
}

// Rendering says how a chart has produced an object. The object's file is its template.
type Rendering struct {
	// Chart is the chart's folder, and Values the values file, which belongs to no other chart.
	Chart, Values string
	// Packaged is the name of the template if the object's file is an archive.
	Packaged string
	// Identity is the same for this object in all renderings.
	Identity string
}

// Rendering returns the zero value unless the object comes from a chart.
func (d *Document) Rendering() Rendering {
	if d.Origin == nil {
		return Rendering{}
	}
	return d.Origin.Rendering
}

// find returns the last source that has the field with the generated value. If none has, the generator has set it.
func (o *Origin) find(generated *Document, path string) Position {
	if o.Replicas != nil && path == "spec.replicas" {
		return *o.Replicas
	}
	if o.Rendering.Chart != "" {
		return generated.Position
	}
	_, want := generated.locate(path)
	switch {
	case want == nil || want.Value == "":
		// A missing field, a map or a list has no value to look for.
		for _, source := range o.Sources {
			if at, n := source.locate(path); n != nil {
				return at
			}
		}
		if len(o.Sources) > 0 {
			return o.Sources[0].Find(path)
		}
	default:
		for _, source := range slices.Backward(o.Sources) {
			if at, n := source.locate(path); n != nil && n.Value == want.Value {
				return at
			}
		}
	}
	return Position{File: o.Generator, Line: 1, Column: 1}
}
