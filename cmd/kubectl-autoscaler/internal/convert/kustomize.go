package convert

import (
	"fmt"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
)

// DeployedName returns the name that the AutoScaler has in the cluster.
func (d *Draft) DeployedName() string {
	if d.Kustomization == "" {
		return d.AutoScaler.Name
	}
	return d.Source.Document.Origin.Affixes.AddTo(d.AutoScaler.Name)
}

// writeAsResource leaves it to Kustomize to add the prefix and the suffix. It renames objects, but not an AutoScaler's
// references, so those get the final names.
func (d *Draft) writeAsResource() {
	source := d.Source.Document
	if source == nil || !source.IsRenamed() {
		return
	}
	d.Kustomization = source.Origin.Generator
	affixes := source.Origin.Affixes
	a := d.AutoScaler
	a.Name = affixes.RemoveFrom(a.Name)
	for i := range a.Spec.Metrics {
		ref := &a.Spec.Metrics[i].MetricProfileRef
		if slices.ContainsFunc(d.Profiles, func(p *v1alpha1.MetricProfile) bool { return p.Name == *ref }) {
			*ref = affixes.AddTo(*ref)
		}
	}
}

// resourceComment tells someone who has only the manifest where it belongs.
func (d *Draft) resourceComment() string {
	if d.Kustomization == "" {
		return ""
	}
	var files []string
	for _, source := range append([]input.Object{d.Source}, d.Copies...) {
		files = append(files, source.Document.Origin.Generator)
	}
	return cli.Escape(fmt.Sprintf("# Add this draft to the resources of %s, which deploys it as %s.", strings.Join(files, " and "), d.DeployedName())) + "\n"
}
