package workload

import (
	"unique"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Reduce returns the transform for a cache of this kind. It keeps what a [Workload] shows except for the
// pod template, which is large.
func (k Kind) Reduce() toolscache.TransformFunc {
	names := k.replicasPath()
	fields := "{}"
	for i := len(names) - 1; i >= 0; i-- {
		fields = `{"f:` + names[i] + `":` + fields + "}"
	}
	onlyReplicas := metav1.NewFieldsV1(fields) // shared by all cached objects
	return func(item any) (any, error) {
		obj, ok := item.(client.Object)
		if !ok {
			return item, nil
		}
		w, err := k.View(obj)
		if err != nil {
			return nil, err
		}
		w.reduceMetadata(onlyReplicas)
		switch o := obj.(type) {
		case *appsv1.Deployment:
			w.reduceDeployment(o)
		case *unstructured.Unstructured:
			err = w.reduceUnstructured(o)
		}
		return obj, err
	}
}

func (w *Workload) reduceMetadata(onlyReplicas *metav1.FieldsV1) {
	var owners []metav1.OwnerReference
	if controller := w.Controller(); controller != nil {
		owners = append(owners, *controller)
	}
	writers := w.Writers()
	for i := range writers { // Equal names share their memory.
		writers[i] = metav1.ManagedFieldsEntry{
			Manager: unique.Make(writers[i].Manager).Value(), Subresource: unique.Make(writers[i].Subresource).Value(), FieldsV1: onlyReplicas,
		}
	}
	w.SetAnnotations(nil)
	w.SetLabels(nil)
	w.SetFinalizers(nil)
	w.SetOwnerReferences(owners)
	w.SetManagedFields(writers)
}

func (w *Workload) reduceDeployment(d *appsv1.Deployment) {
	status := appsv1.DeploymentStatus{ReadyReplicas: d.Status.ReadyReplicas}
	if w.IsStarting() {
		status.Replicas, status.UpdatedReplicas, status.ObservedGeneration = d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.ObservedGeneration
	}
	spec := appsv1.DeploymentSpec{Replicas: d.Spec.Replicas, Selector: d.Spec.Selector, Paused: d.Spec.Paused, MinReadySeconds: d.Spec.MinReadySeconds}
	if w.Rollout() != nil {
		spec.Strategy = d.Spec.Strategy
		status.Replicas, status.UpdatedReplicas, status.UnavailableReplicas = d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.UnavailableReplicas
	}
	if failure := w.failureCondition(); failure != nil {
		status.Conditions = append(status.Conditions, *failure)
	}
	d.Spec, d.Status = spec, status
}

func (w *Workload) reduceUnstructured(obj *unstructured.Unstructured) error {
	var reduced unstructured.Unstructured
	reduced.SetGroupVersionKind(obj.GroupVersionKind())
	paths := [][]string{
		{"metadata"}, w.Kind.replicasPath(), {"spec", "selector"}, retentionPath, {"status", "readyReplicas"}, {"status", "conditions"},
		ordinalsPath, podCountPath, observedGenerationPath, podManagementPath,
		updatedCountPath, minReadyPath, currentRevisionPath, updateRevisionPath, stableHashPath, newHashPath, abortedPath, blueGreenPath,
	}
	if hasNewRevision(obj) {
		paths = append(paths, updateStrategyPath, canaryPath)
	}
	for _, path := range paths {
		if value, found, _ := unstructured.NestedFieldNoCopy(obj.Object, path...); found {
			if err := unstructured.SetNestedField(reduced.Object, value, path...); err != nil {
				return err
			}
		}
	}
	obj.Object = reduced.Object
	return nil
}
