package webhook

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// Warnings about the workload that an AutoScaler names.
const (
	// Kustomize renames the target only with a nameReference.
	warnOtherTarget    = "spec.targetRef.name: this AutoScaler scales %s, and %s exists too; if Kustomize renames them, it needs config/kustomize/namereference.yaml [similar-target]"
	warnTargetMissing  = "spec.targetRef.name: %s does not exist in namespace %q yet; the AutoScaler waits for it [missing-target]"
	warnKindMissing    = "spec.targetRef.kind: the cluster does not serve %s of %s yet; the AutoScaler waits for its CRD [missing-kind]"
	warnFlaggerTarget  = "spec.targetRef.name: Flagger keeps %s at 0 between releases and serves from its copy; scale %q instead [flagger-target]"
	warnControlled     = "spec.targetRef.name: %s is controlled by %s %q; make sure that its controller does not set %s [controlled-target]"
	warnDeletesVolumes = "spec.targetRef.name: %s has persistentVolumeClaimRetentionPolicy.whenScaled: Delete, so every scale-down deletes volumes [deletes-volumes]"
	warnReplicasUnset  = "spec.targetRef.name: %s has no %s; the AutoScaler does nothing until that is set [unset-replicas]"
	warnTargetAtZero   = "spec.targetRef.name: %s is scaled to 0; the AutoScaler does nothing until it has a replica [stopped-target]"
	warnReplicasSet    = "spec.targetRef.name: %s of %s was last set by %s; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md describes [other-writer]"

	scaledDownToMax       = "spec.maxReplicas: %s has %d replicas and will be scaled down to %d by the usual steps, while all metrics are valid"
	warnAboveMax          = scaledDownToMax + "; if it needs them, raise the maximum; to skip the steps, run this after the deploy: %s [above-maximum]"
	warnAboveMaxInRollout = "spec.maxReplicas: %s has %d replicas and a rollout that is waiting for new pods; until that finishes or is undone, " +
		"the count can stay above %d, because a lower one might leave no Ready pod [above-maximum-in-rollout]"
)

// flaggerSuffix ends the name of the copy from which Flagger serves.
const flaggerSuffix = "-primary"

func (v *AutoScalerValidator) targetWarnings(ctx context.Context, a *v1alpha1.AutoScaler) []string {
	kind, err := v.Kinds.Of(a.Spec.TargetRef)
	if err != nil {
		return nil // an update may keep a kind that is no longer enabled
	}
	target := targetOf(a)
	warnings := v.neighborWarnings(ctx, a, kind)
	switch w, err := v.getWorkload(ctx, kind, workloadOf(a)); {
	case meta.IsNoMatchError(err):
		return append(warnings, fmt.Sprintf(warnKindMissing, kind.Kind, kind.APIVersion))
	case apierrors.IsNotFound(err):
		return append(warnings, fmt.Sprintf(warnTargetMissing, target.Describe(), a.Namespace))
	case err != nil:
		log.FromContext(ctx).Error(err, "the workload cannot be read for warnings")
		return warnings
	default:
		return slices.Concat(warnings, sideEffectWarnings(a, w), v.countWarnings(ctx, a, w))
	}
}

func workloadOf(a *v1alpha1.AutoScaler) types.NamespacedName {
	return types.NamespacedName{Namespace: a.Namespace, Name: targetOf(a).Name()}
}

func (v *AutoScalerValidator) getWorkload(ctx context.Context, kind workload.Kind, name types.NamespacedName) (*workload.Workload, error) {
	obj := kind.NewObject()
	if err := v.get(ctx, name, obj); err != nil {
		return nil, err
	}
	return kind.View(obj)
}

// neighborWarnings are about other workloads that can be mistaken for the target.
func (v *AutoScalerValidator) neighborWarnings(ctx context.Context, a *v1alpha1.AutoScaler, kind workload.Kind) []string {
	find := func(name string) *workload.Workload {
		w, _ := workload.Get(ctx, v.Cached, kind, types.NamespacedName{Namespace: a.Namespace, Name: name})
		return w
	}
	var warnings warningList
	target := targetOf(a)
	if a.Name != target.Name() && find(a.Name) != nil {
		warnings = append(warnings, fmt.Sprintf(warnOtherTarget, target.Describe(), kind.Key(a.Name).Describe()))
	}
	if primary := find(target.Name() + flaggerSuffix); primary != nil {
		owner := primary.Controller()
		warnings.addIf(owner != nil && strings.HasPrefix(owner.APIVersion, "flagger.app/"), warnFlaggerTarget, target.Describe(), primary.GetName())
	}
	return warnings
}

// sideEffectWarnings are about what else may happen when the workload is scaled.
func sideEffectWarnings(a *v1alpha1.AutoScaler, w *workload.Workload) []string {
	if a.Spec.DryRun {
		return nil
	}
	var warnings []string
	if owner := w.Controller(); owner != nil {
		warnings = append(warnings, fmt.Sprintf(warnControlled, w.Key().Describe(), owner.Kind, owner.Name, w.Kind.ReplicasField()))
	}
	if w.DeletesVolumes() {
		warnings = append(warnings, fmt.Sprintf(warnDeletesVolumes, w.Key().Describe()))
	}
	return warnings
}

// countWarnings are about the workload's present replica count.
func (v *AutoScalerValidator) countWarnings(ctx context.Context, a *v1alpha1.AutoScaler, w *workload.Workload) []string {
	switch {
	case !w.HasReplicas:
		return []string{fmt.Sprintf(warnReplicasUnset, w.Key().Describe(), w.Kind.ReplicasField())}
	case w.Replicas == 0:
		return v.zeroWarnings(ctx, a, w)
	case a.Spec.DryRun:
		return nil
	}
	var warnings []string
	// A write to the scale subresource, such as an HPA's, does not come from a manifest.
	others := slices.DeleteFunc(w.FieldManagers(), func(name string) bool { return name == v.FieldManager || name == w.ScaledBy() })
	if len(others) > 0 && w.Replicas > 1 { // 1 is also the default of the API server
		warnings = append(warnings, fmt.Sprintf(warnReplicasSet, w.Kind.ReplicasField(), w.Key().Describe(), strings.Join(others, ", ")))
	}
	now := v.Arbiter.Clock.Now()
	bounds, err := spec.ScheduleAt(a, now)
	scalesDown := err == nil && bounds.Freeze == scaling.FreezeNone && !a.PausedAt(now)
	if scalesDown && w.Replicas > bounds.MaxReplicas {
		warnings = append(warnings, aboveMaxWarning(a, w, bounds.MaxReplicas))
	}
	return warnings
}

// aboveMaxWarning announces the scale-down to the maximum, and how long busy pods can delay it. During a rollout
// it offers no command, because the workload may remove the pods that serve and keep those that do not.
func aboveMaxWarning(a *v1alpha1.AutoScaler, w *workload.Workload, maxReplicas int32) string {
	if w.Rollout() != nil {
		return fmt.Sprintf(warnAboveMaxInRollout, w.Key().Describe(), w.Replicas, maxReplicas)
	}
	wait := ptr.Deref(a.Spec.MaxBusyWaitSeconds, v1alpha1.DefaultMaxBusyWaitSeconds)
	if a.SparesBusyPods() && wait > 0 {
		return fmt.Sprintf(warnAboveMaxWhileBusy, w.Key().Describe(), w.Replicas, maxReplicas, wait, spec.ScaleNowCommand(a, maxReplicas))
	}
	return fmt.Sprintf(warnAboveMax, w.Key().Describe(), w.Replicas, maxReplicas, spec.ScaleNowCommand(a, maxReplicas))
}

// zeroWarnings warns about a workload at 0 unless that is idle, or will be.
func (v *AutoScalerValidator) zeroWarnings(ctx context.Context, a *v1alpha1.AutoScaler, w *workload.Workload) []string {
	var b v1alpha1.ScaleBinding
	var flags binding.ZeroFlags
	if v.Cached.Get(ctx, bindingKey(a), &b) == nil {
		flags = binding.ZeroFlagsOf(&b, v.Arbiter.Clock.Now())
	}
	// A workload from a manifest has no managedFields, and is about to be applied.
	fromManifest := w.SetByUpdate() || w.GetResourceVersion() == ""
	held := v.holds(ctx, a) && b.Confirmed(w.GetUID())
	becomesIdle := !flags.Stopped && (fromManifest || !held)
	if flags.Idle || (a.Spec.MinReplicas == 0 && (becomesIdle || a.Spec.DryRun)) {
		return nil
	}
	return []string{fmt.Sprintf(warnTargetAtZero, w.Key().Describe())}
}
