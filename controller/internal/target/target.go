// Package target describes the workload of an AutoScaler as a value that every step can read.
package target

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// SetupTime is how long a first deploy may take to complete a workload. Tools apply objects in any order, and a custom
// resource gets its count and selector from its controller.
const SetupTime = 10 * time.Second

// Target is the workload of an AutoScaler.
type Target struct {
	// Key and Name identify it, whether or not it exists.
	Key  workload.Key
	Name types.NamespacedName
	Kind workload.Kind
	// Missing is the reason why there is nothing to scale, and Message explains it.
	Missing, Message string

	// Object belongs to the cache and must not be changed. It and the other fields are empty until the workload was found.
	Object          *workload.Workload
	UID             types.UID
	Created         time.Time
	Replicas, Ready int32
	// Unset means that a deploy has removed a custom resource's count. It counts as 1 until it is restored.
	Unset bool
	Writers
	// Failure is why the workload cannot create pods, such as an exceeded quota.
	Failure string
}

// KeyOf identifies the workload of an AutoScaler.
func KeyOf(a *v1alpha1.AutoScaler) workload.Key { return workload.KeyOf(a.Spec.TargetRef) }

// Of returns the target of an AutoScaler before it has been looked up.
func Of(a *v1alpha1.AutoScaler) Target {
	key := KeyOf(a)
	return Target{Key: key, Name: types.NamespacedName{Namespace: a.Namespace, Name: key.Name()}}
}

// BindingName is the name of the target's ScaleBinding, and of its lock.
func (t *Target) BindingName() types.NamespacedName {
	return types.NamespacedName{Namespace: t.Name.Namespace, Name: t.Key.BindingName()}
}

// Describe fills in what the workload says about itself.
func (t *Target) Describe(w *workload.Workload) {
	t.Object, t.UID, t.Created = w, w.GetUID(), w.GetCreationTimestamp().Time
	t.Replicas, t.Ready, t.Failure = w.Replicas, w.Ready, w.Failure()
	if t.Unset = !w.HasReplicas; t.Unset {
		t.Replicas = 1
	}
	if !w.HasReady {
		t.Ready = t.Replicas // unless the pods tell more
	}
}

// Writers is what managedFields say about the replica count.
type Writers struct {
	// ScaledBy is the field manager of its last change, if that was a /scale write.
	ScaledBy string
	// Unowned: no field manager owns it.
	Unowned bool
	// SetBy names the other field managers that own it.
	SetBy []string
}

// WritersOf reads a workload's managedFields.
func WritersOf(w *workload.Workload) Writers {
	managers := w.FieldManagers()
	unowned := len(managers) == 0
	return Writers{ScaledBy: w.ScaledBy(), Unowned: unowned, SetBy: slices.DeleteFunc(managers, func(name string) bool { return name == binding.FieldManager })}
}

// ScaledByUs reports whether the last change of the replica count was a /scale write of ours.
func (t *Target) ScaledByUs() bool { return t.ScaledBy == binding.FieldManager }

// ScaledByOthers reports whether it was a /scale write of somebody else, such as kubectl scale.
func (t *Target) ScaledByOthers() bool { return t.ScaledBy != "" && !t.ScaledByUs() }
