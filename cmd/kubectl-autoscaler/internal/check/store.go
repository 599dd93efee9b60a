package check

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// store is an in-memory client.Reader for the webhooks. It has the objects checked so far and their
// ScaleBindings.
type store struct {
	profiles   map[string]*v1alpha1.MetricProfile
	workloads  map[targetID]client.Object
	namespaces map[string]*corev1.Namespace
	// autoscalers includes refused ones, which will claim their workload once fixed. byTarget and byNamespace are
	// in input order.
	autoscalers map[types.NamespacedName]*v1alpha1.AutoScaler
	byTarget    map[targetID][]*v1alpha1.AutoScaler
	byNamespace map[string][]*v1alpha1.AutoScaler
	refused     map[types.UID]bool
	isCandidate func(*v1alpha1.AutoScaler) bool
	bindings    map[types.NamespacedName]*v1alpha1.ScaleBinding
	stored      int
}

func newStore() *store {
	return &store{
		profiles: map[string]*v1alpha1.MetricProfile{}, workloads: map[targetID]client.Object{},
		namespaces: map[string]*corev1.Namespace{}, bindings: map[types.NamespacedName]*v1alpha1.ScaleBinding{},
		autoscalers: map[types.NamespacedName]*v1alpha1.AutoScaler{}, byTarget: map[targetID][]*v1alpha1.AutoScaler{},
		byNamespace: map[string][]*v1alpha1.AutoScaler{}, refused: map[types.UID]bool{},
	}
}

// Get implements client.Reader.
func (w *store) Get(_ context.Context, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	var found bool
	switch obj := obj.(type) {
	case *v1alpha1.AutoScaler:
		found = copyInto(w.autoscalers, key, obj)
	case *v1alpha1.MetricProfile:
		found = copyInto(w.profiles, key.Name, obj)
	case *v1alpha1.ScaleBinding:
		found = copyInto(w.bindings, key, obj)
	case *corev1.Namespace:
		found = copyInto(w.namespaces, key.Name, obj)
	case *unstructured.Unstructured:
		found = w.copyWorkload(targetID{key.Namespace, workload.NewKey(obj.GroupVersionKind().GroupKind(), key.Name)}, obj)
	default:
		if reflect.TypeOf(obj) != reflect.TypeOf(workload.Deployment.NewObject()) {
			return fmt.Errorf("a %T is not looked up in files", obj)
		}
		found = w.copyWorkload(targetID{key.Namespace, workload.Deployment.Key(key.Name)}, obj)
	}
	if !found {
		return apierrors.NewNotFound(schema.GroupResource{Resource: fmt.Sprintf("%T", obj)}, key.String())
	}
	return nil
}

// copyWorkload relies on both objects being of the type that their kind's NewObject returns.
func (w *store) copyWorkload(id targetID, obj client.Object) bool {
	stored, found := w.workloads[id]
	if found {
		reflect.ValueOf(obj).Elem().Set(reflect.ValueOf(stored.DeepCopyObject()).Elem())
	}
	return found
}

func copyInto[K comparable, T interface{ DeepCopyInto(T) }](from map[K]T, key K, obj T) bool {
	stored, found := from[key]
	if found {
		stored.DeepCopyInto(obj)
	}
	return found
}

// List returns the admitted AutoScalers of a namespace. For a target it returns only the first candidate,
// because the object being checked is always last in line, unless the caller counts them up to a limit.
func (w *store) List(_ context.Context, list client.ObjectList, opts ...client.ListOption) error {
	all, ok := list.(*v1alpha1.AutoScalerList)
	if !ok {
		return fmt.Errorf("a %T is not looked up in files", list)
	}
	o := (&client.ListOptions{}).ApplyOptions(opts)
	var target string
	var byTarget bool
	if o.FieldSelector != nil {
		target, byTarget = o.FieldSelector.RequiresExactMatch(binding.AutoScalerTarget)
	}
	line := w.byNamespace[o.Namespace]
	if byTarget {
		line = w.byTarget[targetID{o.Namespace, workload.Key(target)}]
	}
	if byTarget && o.Limit == 0 {
		if first := slices.IndexFunc(line, w.isCandidate); first >= 0 {
			all.Items = append(all.Items, *line[first].DeepCopy())
		}
		return nil
	}
	for _, a := range line {
		if o.Limit > 0 && int64(len(all.Items)) == o.Limit {
			break
		}
		if !w.refused[a.UID] {
			all.Items = append(all.Items, *a.DeepCopy())
		}
	}
	return nil
}

// setProfiles removes the profiles that are nil.
func (w *store) setProfiles(profiles map[string]*v1alpha1.MetricProfile) {
	for name, p := range profiles {
		if w.profiles[name] = p; p == nil {
			delete(w.profiles, name)
		}
	}
}

func (w *store) assignUID(obj metav1.Object) {
	w.stored++
	obj.SetUID(types.UID(strconv.Itoa(w.stored)))
}

func (w *store) add(a *v1alpha1.AutoScaler, refused bool, startTime time.Time) {
	w.refused[a.UID] = refused
	a.CreationTimestamp = metav1.NewTime(startTime.Add(time.Duration(w.stored) * time.Second))
	w.autoscalers[client.ObjectKeyFromObject(a)] = a
	w.byTarget[targetOf(a)] = append(w.byTarget[targetOf(a)], a)
	w.byNamespace[a.Namespace] = append(w.byNamespace[a.Namespace], a)
}

// bind makes an AutoScaler the holder of its target.
func (w *store) bind(a *v1alpha1.AutoScaler) {
	key := bindingOf(a)
	w.bindings[key] = &v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name},
		Spec: v1alpha1.ScaleBindingSpec{
			TargetRef: a.Spec.TargetRef, OwnerRef: &v1alpha1.OwnerReference{Name: a.Name}, OwnerUID: a.UID, Epoch: 1,
		},
		Status: v1alpha1.ScaleBindingStatus{Phase: v1alpha1.PhaseHeld, Epoch: 1},
	}
}

// remove deletes an AutoScaler and its ScaleBinding.
func (w *store) remove(key types.NamespacedName) {
	a := w.autoscalers[key]
	if a == nil {
		return
	}
	if b := w.bindings[bindingOf(a)]; b != nil && b.Spec.OwnerUID == a.UID {
		delete(w.bindings, bindingOf(a))
	}
	delete(w.autoscalers, key)
	is := func(other *v1alpha1.AutoScaler) bool { return other == a }
	w.byTarget[targetOf(a)] = slices.DeleteFunc(w.byTarget[targetOf(a)], is)
	w.byNamespace[a.Namespace] = slices.DeleteFunc(w.byNamespace[a.Namespace], is)
}
