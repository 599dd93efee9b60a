package controller

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// maxCacheLag bounds the wait for the cache to see our last write. After it the guarded write
// alone decides whether the facts were current.
const maxCacheLag = time.Minute

// target is the workload of an AutoScaler.
type target struct {
	key  types.NamespacedName
	kind workload.Kind
	// missing is the reason why there is nothing to scale, and message explains it.
	missing, message string

	object          *workload.Workload
	uid             types.UID // empty until the workload was found
	created         time.Time
	replicas, ready int32
	// unset: a deploy has removed a custom resource's count, which is restored. Until then it counts as 1.
	unset bool
	// zero says whose a count of 0 is. It is known only with a claim.
	zero zeroKind
	// selector selects the workload's pods. It is nil if they are unknown or not needed.
	selector labels.Selector
	writers
	// failure is why the workload cannot create pods, such as an exceeded quota.
	failure string
}

// writers is what managedFields say about the replica count.
type writers struct {
	// scaledBy is the field manager of its last change, if that was a /scale write.
	scaledBy string
	// unowned: no field manager owns it.
	unowned bool
	// setBy names the other field managers that own it.
	setBy []string
}

func writersOf(w *workload.Workload) writers {
	managers := w.FieldManagers()
	unowned := len(managers) == 0
	return writers{scaledBy: w.ScaledBy(), unowned: unowned, setBy: slices.DeleteFunc(managers, func(name string) bool { return name == FieldManager })}
}

// idle reports whether the count is an AutoScaler's own 0.
func (t *target) idle() bool { return t.zero == zeroIdle }

// scaledByUs reports whether the last change of the replica count was a /scale write of ours.
func (t *target) scaledByUs() bool { return t.scaledBy == FieldManager }

// scaledByOthers reports whether it was a /scale write of somebody else, such as kubectl scale.
func (t *target) scaledByOthers() bool { return t.scaledBy != "" && !t.scaledByUs() }

func targetOf(a *v1alpha1.AutoScaler) workload.Key { return workload.KeyOf(a.Spec.TargetRef) }

// workload identifies the target, whether or not it exists.
func (e *evaluation) workload() workload.Key { return targetOf(e.autoScaler) }

// bindingName is the name of the target's ScaleBinding, and of its lock.
func (e *evaluation) bindingName() types.NamespacedName {
	return types.NamespacedName{Namespace: e.autoScaler.Namespace, Name: e.workload().BindingName()}
}

func (r *Reconciler) findTarget(ctx context.Context, e *evaluation) (bool, error) {
	t := &e.target
	w, err := r.readTarget(ctx, e)
	if err != nil {
		return true, err
	}
	if t.missing != "" {
		r.unsubscribe(nameOf(e.autoScaler))
		r.checkStoredCount(e)
		e.state.contention = nil
		return true, nil
	}
	if e.state.outdated(w) {
		if e.now.Sub(e.state.applied.at) < maxCacheLag {
			e.unchanged, e.requeueAfter = true, conflictDelay
			return true, nil
		}
		e.state.held.leftToOthers()
		e.state.contention = nil
	}
	t.describe(w)
	t.writers = e.state.writers.get(versionOf(w), func() writers { return writersOf(w) })
	e.observeBlocked()
	r.checkStoredCount(e)
	if _, known := e.state.held.lastSeen(t.uid); e.autoScaler.Status.TargetUID != t.uid && !known {
		e.state.contention = nil // of another workload
	}
	return false, nil
}

// readTarget returns the workload, or notes in the target why there is nothing to scale.
func (r *Reconciler) readTarget(ctx context.Context, e *evaluation) (*workload.Workload, error) {
	t, key := &e.target, e.workload()
	t.key = types.NamespacedName{Namespace: e.autoScaler.Namespace, Name: key.Name()}
	kind, notEnabled := r.Kinds.Of(e.autoScaler.Spec.TargetRef)
	if notEnabled != nil {
		t.missing, t.message = v1alpha1.ReasonKindNotEnabled, notEnabled.Error()
		return nil, nil //nolint:nilerr // a kind that is not enabled is a fact of the evaluation
	}
	t.kind = kind
	w, err := workload.Get(ctx, workloadsOr(r.Workloads, r.Kinds, r.Client), kind, t.key, readOnly)
	switch {
	case meta.IsNoMatchError(err):
		t.missing, t.message = v1alpha1.ReasonTargetNotFound, fmt.Sprintf("the cluster does not serve %s of %s; install its CRD", kind.Kind, kind.APIVersion)
	case apierrors.IsNotFound(err):
		t.missing, t.message = v1alpha1.ReasonTargetNotFound, fmt.Sprintf("there is no %s in namespace %q", key.Describe(), t.key.Namespace)
	case err != nil:
		return nil, err
	case w.GetDeletionTimestamp() != nil:
		t.missing, t.message = v1alpha1.ReasonTargetTerminating, key.Describe()+" is being deleted"
	case !w.HasReplicas && !e.ownedCountOf(w):
		t.missing, t.message = v1alpha1.ReasonReplicasNotSet, fmt.Sprintf("%s has no %s, so its replica count is unknown; set it once: kubectl -n %s scale %s/%s --replicas=N",
			key.Describe(), kind.ReplicasField(), t.key.Namespace, kind.GroupResource(), t.key.Name)
	case r.lacksScale(ctx, e, w):
		t.missing, t.message = v1alpha1.ReasonScaleNotServed, fmt.Sprintf("%s of %s has no scale subresource; add subresources.scale to that version of the CRD, "+
			"or ask the platform's administrator to list a version that has one in config.targetKinds", kind.Kind, kind.APIVersion)
	}
	return w, nil
}

// lacksScale reports whether a custom resource has no scale subresource. It stops asking the API server once
// the answer is no, until a write finds none.
func (r *Reconciler) lacksScale(ctx context.Context, e *evaluation, w *workload.Workload) bool {
	if e.state.scalable == w.GetUID() {
		return false
	}
	lacks := w.LacksScale(ctx, r.Client, r.Arbiter.Live)
	if !lacks {
		e.state.scalable = w.GetUID()
	}
	return lacks
}

// ownedCountOf reports whether this AutoScaler owned a workload's count at its last evaluation.
func (e *evaluation) ownedCountOf(w *workload.Workload) bool {
	_, known := e.state.held.lastSeen(w.GetUID())
	return known && !e.paused() && !e.mayHaveBeenInactive()
}

func (t *target) describe(w *workload.Workload) {
	t.object, t.uid, t.created = w, w.GetUID(), w.GetCreationTimestamp().Time
	t.replicas, t.ready, t.failure = w.Replicas, w.Ready, w.Failure()
	if t.unset = !w.HasReplicas; t.unset {
		t.replicas = 1
	}
	if !w.HasReady {
		t.ready = t.replicas // unless the pods tell more
	}
}
