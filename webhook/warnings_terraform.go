package webhook

import (
	"context"
	"fmt"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

const warnTerraformZero = "spec.scaleToZero.ignoreManifestZero: Terraform writes %s, and a plan that is made while it is idle stops it when it is applied; set this field to true [terraform-zero]"

// terraformWarnings reads the workload live, because the cache has only the writers of its count.
func (v *AutoScalerValidator) terraformWarnings(ctx context.Context, a *v1alpha1.AutoScaler, kind workload.Kind) []string {
	if a.Spec.MinReplicas > 0 || a.IgnoresManifestZero() {
		return nil
	}
	w, err := workload.Get(ctx, v.Live, kind, workloadOf(a))
	if err != nil {
		return nil
	}
	for _, entry := range w.GetManagedFields() {
		if workload.IsTerraform(entry.Manager) {
			return []string{fmt.Sprintf(warnTerraformZero, w.Key().Describe())}
		}
	}
	return nil
}
