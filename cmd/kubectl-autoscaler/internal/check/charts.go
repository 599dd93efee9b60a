package check

import (
	"context"
	"path/filepath"
	"slices"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/chart"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// readCharts returns the objects of the charts' renderings, and the number of charts that have rendered.
func (o *Options) readCharts(ctx context.Context, source *manifest.Source, set *manifest.Set) ([]*manifest.Document, int, error) {
	if !o.RenderCharts {
		chart.Skip(set)
		return nil, 0, nil
	}
	renderer := &chart.Renderer{Source: source, Roots: o.Files.Names, Namespace: o.Kube.ExplicitNamespace(), Limits: chart.DefaultLimits}
	return renderer.Render(ctx, set)
}

// withOurKinds returns the objects of the renderings that admission has something to say about.
func withOurKinds(rendered []*manifest.Document) []*manifest.Document {
	hasOurs := map[string]bool{}
	for _, d := range rendered {
		if isOurs(d.Object.GetAPIVersion(), d.Object.GetKind()) {
			hasOurs[d.Rendering().Values] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(rendered), func(d *manifest.Document) bool { return !hasOurs[d.Rendering().Values] })
}

// isOfTestValues reports whether a finding is about the sizing in a chart's folder ci, whose values are never deployed.
func isOfTestValues(f Finding) bool {
	isSizing := f.Check == lint.MissingRequest || f.Check == lint.BlocksDrains
	return isSizing && filepath.Dir(f.Rendering.Values) == filepath.Join(f.Rendering.Chart, "ci")
}

// hintForDefaults gives the ways out of a finding that fails the run, because many charts are never deployed with
// their default values.
func hintForDefaults(f Finding) string {
	const hint = "if you never deploy the chart's defaults, --exclude the chart and pipe the output of your helm template command to -f -"
	switch {
	case f.Level == LevelError:
		return hint
	case f.Check != "" && f.Reason == "":
		return hint + ", or accept the finding with the annotation " + f.Check.Annotation() + ": REASON"
	}
	return ""
}

// mergeRenderings reports a finding in a template once, with all the values files that lead to it.
func (r *Report) mergeRenderings() {
	type key struct {
		identity, text, reason string
		check                  lint.Check
		level                  Level
	}
	var merged []Finding
	first := map[key]int{}
	for _, f := range slices.DeleteFunc(r.Findings, isOfTestValues) {
		if f.Rendering.Chart == "" {
			merged = append(merged, f)
			continue
		}
		k := key{identity: f.Rendering.Identity, reason: f.Reason, check: f.Check, level: f.Level}
		if f.Check == "" {
			k.text = f.Text()
		}
		if _, found := first[k]; !found {
			first[k], merged = len(merged), append(merged, f)
		}
		kept := &merged[first[k]]
		if !slices.Contains(kept.Values, f.Rendering.Values) {
			kept.Values = append(kept.Values, f.Rendering.Values)
		}
		if chart.HasOnlyDefaults(f.Rendering) {
			kept.Hint = hintForDefaults(f)
		}
	}
	r.Findings = merged
}
