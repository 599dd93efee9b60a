package validate

import (
	"slices"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// mergeCounts shows a template's replica count once, however many workloads a loop writes it to.
func mergeCounts(findings []check.Finding) []check.Finding {
	type source struct {
		position        manifest.Position
		chart, packaged string
		level           check.Level
	}
	var merged []check.Finding
	first := map[source]int{}
	others := map[int][]string{}
	for _, f := range findings {
		if f.Check != lint.SetsReplicas || f.Rendering.Chart == "" {
			merged = append(merged, f)
			continue
		}
		key := source{f.Position, f.Rendering.Chart, f.Rendering.Packaged, f.Level}
		n, repeats := first[key]
		if !repeats {
			first[key] = len(merged)
			merged = append(merged, f)
			continue
		}
		others[n] = append(others[n], f.Object)
		for _, values := range f.Values {
			if !slices.Contains(merged[n].Values, values) {
				merged[n].Values = append(slices.Clip(merged[n].Values), values)
			}
		}
	}
	for n, objects := range others {
		merged[n].Message += "; the template also sets the count of " + human.Abbreviate(objects)
	}
	return merged
}
