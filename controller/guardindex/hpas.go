package guardindex

import (
	"context"
	"maps"
	"slices"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// hpaTarget is a workload with the name of its HPA.
type hpaTarget struct {
	key workload.Key
	hpa string
}

// scaledBy returns the workload of an HPA. It is empty if the HPA names an old group, such as extensions, or none,
// because the HPA controller then cannot find the workload.
func scaledBy(obj client.Object) workload.Key {
	targets := binding.HPATargets(obj)
	if len(targets) == 0 {
		return ""
	}
	key, ref := targets[0], obj.(*autoscalingv2.HorizontalPodAutoscaler).Spec.ScaleTargetRef
	if schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).Group != key.GroupKind().Group {
		return ""
	}
	return key
}

// scaledWorkloadChanged also passes the correction of an HPA's group.
var scaledWorkloadChanged = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool { return scaledBy(e.ObjectOld) != scaledBy(e.ObjectNew) },
}

// pausedHPAs returns the HPAs that KEDA has deleted for a pause. A failure must not hold up the other entries, and
// needs no retry, because the watch reports every ScaledObject once it works.
func (r *Reconciler) pausedHPAs(ctx context.Context, namespace string) (paused []hpaTarget) {
	if !r.KeepHPACounts || r.Managers == nil {
		return nil
	}
	err := r.Managers.EachPausedHPA(ctx, namespace, func(target workload.Key, hpa string) {
		paused = append(paused, hpaTarget{target, hpa})
	})
	if err != nil {
		log.FromContext(ctx).Info("the counts of paused ScaledObjects are not kept", "error", err.Error())
	}
	return paused
}

// hpaEntries returns an entry for each workload that an HPA scales and no AutoScaler holds. Of several HPAs, it names the first.
func hpaEntries(hpas []autoscalingv2.HorizontalPodAutoscaler, bindings []v1alpha1.ScaleBinding, kinds workload.Kinds, paused ...hpaTarget) []string {
	targets := slices.Clone(paused)
	for i := range hpas {
		if key := scaledBy(&hpas[i]); key != "" {
			targets = append(targets, hpaTarget{key, hpas[i].Name})
		}
	}
	names := map[workload.Key]string{}
	for _, target := range targets {
		key := kinds.Respell(target.key)
		// An HPA may refer to a name such as "web=", which would pass for the entry of a held workload.
		if _, enabled := kinds.Find(key.GroupKind()); !enabled || len(validation.IsDNS1123Subdomain(key.Name())) > 0 {
			continue
		}
		if first, found := names[key]; !found || target.hpa < first {
			names[key] = target.hpa
		}
	}
	for i := range bindings {
		if bindings[i].Closed() {
			delete(names, workload.KeyOf(bindings[i].Spec.TargetRef))
		}
	}
	entries := make([]string, 0, len(names))
	for _, key := range slices.Sorted(maps.Keys(names)) {
		entries = append(entries, tagged(key, v1alpha1.TagHPA, names[key]))
	}
	return entries
}
