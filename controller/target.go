package controller

import (
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

// maxCacheLag bounds the wait for the cache to see our last write. After it the guarded write
// alone decides whether the facts were current.
const maxCacheLag = time.Minute

// target is the Deployment of an AutoScaler.
type target struct {
	key types.NamespacedName
	// missing is the reason why there is nothing to scale, and message explains it.
	missing, message string

	uid             types.UID // empty until the Deployment was found
	created         time.Time
	replicas, ready int32
	// selector selects the Deployment's pods.
	selector *metav1.LabelSelector
	// scaledByUs: the last change of the replica count was a /scale write of ours.
	scaledByUs bool
	// scaledByOthers: it was a /scale write of somebody else, such as kubectl scale.
	scaledByOthers bool
	// unowned: no field manager owns the replica count.
	unowned bool
	// setBy names the other field managers that own the replica count.
	setBy []string
	// failure is why the Deployment cannot create pods, such as an exceeded quota.
	failure string
}

func (r *Reconciler) findTarget(ctx context.Context, e *evaluation) (bool, error) {
	t := &e.target
	t.key = types.NamespacedName{Namespace: e.autoScaler.Namespace, Name: e.autoScaler.Spec.TargetRef.Name}
	var d appsv1.Deployment
	err := r.Client.Get(ctx, t.key, &d)
	switch {
	case apierrors.IsNotFound(err):
		t.missing, t.message = v1alpha1.ReasonTargetNotFound, fmt.Sprintf("there is no Deployment %q in namespace %q", t.key.Name, t.key.Namespace)
	case err != nil:
		return true, err
	case d.DeletionTimestamp != nil:
		t.missing, t.message = v1alpha1.ReasonTargetTerminating, fmt.Sprintf("Deployment %q is being deleted", d.Name)
	}
	if t.missing != "" {
		r.unsubscribe(nameOf(e.autoScaler))
		r.checkStoredCount(e)
		e.state.contention = nil
		return true, nil
	}
	if e.state.outdated(&d) {
		if e.now.Sub(e.state.applied.at) < maxCacheLag {
			e.unchanged, e.requeueAfter = true, conflictDelay
			return true, nil
		}
		e.state.baseline, e.state.contention = nil, nil
	}
	t.uid, t.created, t.selector = d.UID, d.CreationTimestamp.Time, d.Spec.Selector
	t.replicas, t.ready = replicas(&d), d.Status.ReadyReplicas
	if t.replicas == 0 {
		e.state.suspend()
	}
	managers := binding.ReplicaManagers(&d)
	t.scaledByUs, t.unowned = scaledByUs(&d), len(managers) == 0
	t.scaledByOthers = !t.scaledByUs && slices.ContainsFunc(d.ManagedFields, isScaleWrite)
	t.setBy = slices.DeleteFunc(managers, func(name string) bool { return name == FieldManager })
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue {
			t.failure = c.Message
		}
	}
	r.checkStoredCount(e)
	if known := e.state.baseline; e.autoScaler.Status.TargetUID != t.uid && (known == nil || known.target != t.uid) {
		e.state.contention = nil // of another Deployment
	}
	return false, nil
}

// scaledByUs reports whether the last change of the replica count was a /scale write of ours.
// A later change by anyone else removes the field from that entry.
func scaledByUs(d *appsv1.Deployment) bool {
	return slices.ContainsFunc(d.ManagedFields, func(f metav1.ManagedFieldsEntry) bool {
		return f.Manager == FieldManager && isScaleWrite(f)
	})
}

func isScaleWrite(f metav1.ManagedFieldsEntry) bool {
	return f.Subresource == "scale" && binding.OwnsReplicas(&f)
}

// replicas is the count that a Deployment asks for: 1 where it names none.
func replicas(d *appsv1.Deployment) int32 { return ptr.Deref(d.Spec.Replicas, 1) }
