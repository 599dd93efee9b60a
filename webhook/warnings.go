package webhook

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// Warnings about an AutoScaler and the objects that it names.
const (
	warnWaits        = "spec.claimPolicy: %s; this AutoScaler waits and takes over when that is gone"
	warnDryRun       = "spec.dryRun: %s; this AutoScaler only recommends"
	warnStopsScaling = "spec.dryRun: this AutoScaler stops scaling Deployment %q; if it should go on, remove dryRun from the manifest"
	// Kustomize renames the target only with a nameReference.
	warnOtherTarget   = "spec.targetRef.name: this AutoScaler scales Deployment %q, and Deployment %q exists too; if Kustomize renames them, it needs config/kustomize/namereference.yaml"
	warnTargetMissing = "spec.targetRef.name: Deployment %q does not exist in namespace %q yet; the AutoScaler waits for it"
	warnTargetAtZero  = "spec.targetRef.name: Deployment %q is scaled to 0; the AutoScaler does nothing until it has a replica"
	warnReplicasSet   = "spec.targetRef.name: spec.replicas of Deployment %q was last set by %s; if a manifest sets it, remove it there"
	warnAboveMax      = "spec.maxReplicas: Deployment %q has %d replicas and will be scaled down to %d"
)

// warnings about an AutoScaler that is admitted. A failed lookup only means fewer warnings.
func (v *AutoScalerValidator) warnings(ctx context.Context, a *v1alpha1.AutoScaler, r result) admission.Warnings {
	var warnings admission.Warnings
	if r.waitWarning != "" {
		warnings = append(warnings, r.waitWarning)
	}
	var manager *binding.ManagerError
	if a.Spec.DryRun && errors.As(v.Managers.Find(ctx, a.Namespace, a.Spec.TargetRef.Name), &manager) {
		warnings = append(warnings, fmt.Sprintf(warnDryRun, manager.Reason()))
	}
	if target := a.Spec.TargetRef.Name; a.Name != target && v.Cached.Get(ctx, types.NamespacedName{Namespace: a.Namespace, Name: a.Name}, &appsv1.Deployment{}) == nil {
		warnings = append(warnings, fmt.Sprintf(warnOtherTarget, target, a.Name))
	}
	d := &appsv1.Deployment{}
	switch err := v.get(ctx, targetOf(a), d); {
	case apierrors.IsNotFound(err):
		warnings = append(warnings, fmt.Sprintf(warnTargetMissing, a.Spec.TargetRef.Name, a.Namespace))
	case err != nil:
		log.FromContext(ctx).Error(err, "the Deployment cannot be read for warnings")
	default:
		warnings = append(warnings, v.targetWarnings(a, d)...)
	}
	return slices.Concat(v.metricWarnings(ctx, a), warnings, specWarnings(a, v.Arbiter.Clock.Now()), r.warnings)
}

// holds reports whether the cache knows an AutoScaler as the owner of its Deployment's replica count.
func (v *AutoScalerValidator) holds(ctx context.Context, a *v1alpha1.AutoScaler) bool {
	var b v1alpha1.ScaleBinding
	return wantsClaim(a) && v.Cached.Get(ctx, targetOf(a), &b) == nil && !b.Free() && b.Spec.OwnerUID == a.UID
}

func (v *AutoScalerValidator) targetWarnings(a *v1alpha1.AutoScaler, d *appsv1.Deployment) []string {
	var warnings []string
	switch {
	case d.Spec.Replicas != nil && *d.Spec.Replicas == 0:
		return append(warnings, fmt.Sprintf(warnTargetAtZero, d.Name))
	case a.Spec.DryRun:
		return warnings
	}
	others := slices.DeleteFunc(binding.ReplicaManagers(d), func(name string) bool { return name == v.FieldManager })
	if len(others) > 0 && ptr.Deref(d.Spec.Replicas, 1) > 1 { // 1 is also the default of the API server
		warnings = append(warnings, fmt.Sprintf(warnReplicasSet, d.Name, strings.Join(others, ", ")))
	}
	now := v.Arbiter.Clock.Now()
	bounds, err := spec.ScheduleAt(a, now)
	scalesDown := err == nil && bounds.Freeze == scaling.FreezeNone && !a.PausedAt(now)
	if scalesDown && d.Spec.Replicas != nil && *d.Spec.Replicas > bounds.MaxReplicas {
		warnings = append(warnings, fmt.Sprintf(warnAboveMax, d.Name, *d.Spec.Replicas, bounds.MaxReplicas))
	}
	return warnings
}
