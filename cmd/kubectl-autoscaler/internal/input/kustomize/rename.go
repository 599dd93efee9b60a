package kustomize

import (
	"slices"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// affixes returns what a kustomization adds to the name of a new resource of its own. Its bases do not rename that, but
// its components do, before it does.
func (k *kustomization) affixes() manifest.Affixes {
	var all manifest.Affixes
	for _, base := range k.bases {
		if base.isComponent {
			all = all.Within(base.affixes())
		}
	}
	return all.Within(k.ownAffixes)
}

// renamesEveryKind reports whether a built-in transformer does what namePrefix and nameSuffix do.
func (c *builtinConfig) renamesEveryKind() bool {
	return slices.ContainsFunc(c.FieldSpecs, func(f fieldSpec) bool { return f.Path == "metadata/name" && f.Kind == "" })
}

type fieldSpec struct {
	Kind string `json:"kind"`
	Path string `json:"path"`
}
