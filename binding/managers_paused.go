package binding

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/internal/keda"
)

// pausedHPAField has the result of pausedHPAName in a cached ScaledObject.
const pausedHPAField = "autoscale.example.com/paused-hpa"

// EachPausedHPA calls f with the workload of each paused ScaledObject in a namespace, and the name of the HPA that
// KEDA deletes during the pause. Until their cache has synced, ScaledObjects are listed live.
func (m *Managers) EachPausedHPA(ctx context.Context, namespace string, f func(target workload.Key, hpa string)) error {
	i := slices.IndexFunc(m.kinds, func(k *managerKind) bool { return k.resource == scaledObjectResource })
	if i < 0 {
		return nil
	}
	k := m.kinds[i]
	cached, absent := m.syncedCache(k)
	if absent {
		return nil
	}
	if cached == nil {
		return m.eachLive(ctx, k, namespace, func(c *ManagerError, obj client.Object) bool {
			if hpa := pausedHPAName(obj.(*unstructured.Unstructured)); hpa != "" {
				f(c.Target, hpa)
			}
			return true
		})
	}
	list := k.newList().(*unstructured.UnstructuredList)
	err := cached.List(ctx, list, client.InNamespace(namespace))
	for i := range list.Items {
		if hpa := reducedPausedHPA(&list.Items[i]); hpa != "" {
			for _, target := range reducedTargets(&list.Items[i]) {
				f(target, hpa)
			}
		}
	}
	return err
}

// NamespacesWithPauses returns the namespaces of the paused ScaledObjects that have been seen so far. OnChange
// reports later ones.
func (m *Managers) NamespacesWithPauses() (namespaces []string) {
	for _, k := range m.kinds {
		for _, item := range k.handled.List() {
			if obj, _ := item.(*unstructured.Unstructured); reducedPausedHPA(obj) != "" {
				namespaces = append(namespaces, obj.GetNamespace())
			}
		}
	}
	slices.Sort(namespaces)
	return slices.Compact(namespaces)
}

// pausedHPAName is empty unless a ScaledObject is paused and its HPA has a valid name.
func pausedHPAName(scaledObject *unstructured.Unstructured) string {
	name, _, _ := unstructured.NestedString(scaledObject.Object, "spec", "advanced", "horizontalPodAutoscalerConfig", "name")
	name = cmp.Or(name, "keda-hpa-"+scaledObject.GetName())
	if !keda.IsPaused(scaledObject.GetAnnotations()) || len(validation.IsDNS1123Subdomain(name)) > 0 {
		return ""
	}
	return name
}

// isPaused reports whether a cached replica manager is a paused ScaledObject.
func isPaused(obj client.Object) bool {
	reduced, _ := obj.(*unstructured.Unstructured)
	return reducedPausedHPA(reduced) != ""
}

func reducedPausedHPA(obj *unstructured.Unstructured) string {
	if obj == nil {
		return ""
	}
	name, _ := obj.Object[pausedHPAField].(string)
	return name
}
