package kubepods

import (
	"slices"
	"unique"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Workload knows its pods by their controllers. A selector alone does not: the pods of a Job or of a canary
// often have the same labels.
type Workload interface {
	// IsForeign reports whether a pod with this controller and these labels is another workload's, and
	// whether that is certain.
	IsForeign(kind schema.GroupKind, name string, labels map[string]string) (foreign, certain bool)
}

// controller is the object that controls a pod. It is empty if there is none.
type controller struct {
	kind schema.GroupKind
	name string
}

// controllerOf returns a value that all pods of one controller share.
func controllerOf(p *corev1.Pod) unique.Handle[controller] {
	ref := metav1.GetControllerOfNoCopy(p)
	if ref == nil {
		return unique.Make(controller{})
	}
	return unique.Make(controller{schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind(), ref.Name})
}

// Own returns the pods that count as the workload's, of those that its selector matches.
func Own(w Workload, selected []corev1.Pod) []corev1.Pod {
	return own(w, slices.Clone(selected), func(p corev1.Pod) (controller, map[string]string) { return controllerOf(&p).Value(), p.Labels })
}

// own removes the pods that are certainly another workload's, and those that probably are if others remain.
// A pod without a controller is nobody else's.
func own[Pod any](w Workload, selected []Pod, describe func(Pod) (controller, map[string]string)) []Pod {
	isForeign := func(p Pod) (foreign, certain bool) {
		c, labels := describe(p)
		if w == nil || c.name == "" {
			return false, false
		}
		return w.IsForeign(c.kind, c.name, labels)
	}
	othersRemain := slices.ContainsFunc(selected, func(p Pod) bool {
		foreign, _ := isForeign(p)
		return !foreign
	})
	return slices.DeleteFunc(selected, func(p Pod) bool {
		foreign, certain := isForeign(p)
		return foreign && (certain || othersRemain)
	})
}
