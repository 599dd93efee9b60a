package workload

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
)

// Rollout describes a workload that has pods of an old revision, while those of the new one are missing or
// not Ready.
type Rollout struct {
	// Replicas is the count that the workload asks for.
	Replicas int32
	// Old and New are the pods that exist of each revision, and Ready those of both that serve.
	Old, New, Ready int32
	// OldGrows is set if a higher count adds pods of the old revision.
	OldGrows bool
	// MinReady is how long the rollout waits on purpose after a pod has become Ready.
	MinReady time.Duration
}

var (
	updatedCountPath = []string{"status", "updatedReplicas"}
	minReadyPath     = []string{"spec", "minReadySeconds"}
	// A StatefulSet names its revisions like this, as do the custom resources that imitate it.
	currentRevisionPath = []string{"status", "currentRevision"}
	updateRevisionPath  = []string{"status", "updateRevision"}
	// These are an Argo Rollout's.
	stableHashPath = []string{"status", "stableRS"}
	newHashPath    = []string{"status", "currentPodHash"}
	abortedPath    = []string{"status", "abort"}
)

// Rollout returns nil unless a rollout waits for its new pods. It goes by the status, because pods that
// admission rejects do not exist. A rollout that rests on purpose, with all its pods Ready, is none.
func (w *Workload) Rollout() *Rollout {
	r := Rollout{Replicas: w.Replicas, Ready: w.Ready, OldGrows: w.Kind.HonorsDeletionCost()}
	var pods int32
	var waits bool
	switch o := w.Object.(type) {
	case *appsv1.Deployment:
		pods, r.New = o.Status.Replicas, o.Status.UpdatedReplicas
		// One that was paused before its template changed has no new revision yet.
		hasBegun := !o.Spec.Paused || r.New > 0 || w.Failure() != ""
		// After a scale-down, UnavailableReplicas is 0 until the ReplicaSets have removed their pods, which can be all new ones.
		waits = hasBegun && (o.Status.UnavailableReplicas > 0 || r.New == 0 || w.Ready < pods)
	case *unstructured.Unstructured:
		pods, _ = countAt(o, podCountPath...)
		r.New, _ = countAt(o, updatedCountPath...)
		waits = pods > r.New && hasNewRevision(o) && !w.HasPreview() && (w.lacksNewPods(pods, r.New) || w.replacesMorePods(pods-r.New))
	}
	if !waits || pods <= r.New {
		return nil
	}
	r.Old, r.MinReady = pods-r.New, w.MinReady()
	return new(r)
}

// lacksNewPods reports whether pods are missing, or unready ones may be of the new revision.
func (w *Workload) lacksNewPods(pods, updated int32) bool {
	if w.HasOrdinals() {
		pods = min(pods, w.Replicas) // It has no surge, so any others are being removed.
	}
	return pods < w.Replicas || updated > 0 && w.Ready < pods || w.Failure() != ""
}

// replacesMorePods reports whether a StatefulSet has yet to take an old pod away. After a scale-down, it does that
// only once its surplus pods are gone, and all others are Ready until then.
func (w *Workload) replacesMorePods(old int32) bool {
	rolling := w.rollingUpdateOfOrdinals()
	return rolling != nil && min(old, w.Replicas) > ptr.Deref(rolling.Partition, 0)
}

// hasNewRevision is false for an aborted Argo Rollout, whose stable revision gets the whole count.
func hasNewRevision(obj *unstructured.Unstructured) bool {
	switch aborted, _, _ := unstructured.NestedBool(obj.Object, abortedPath...); {
	case aborted:
		return false
	case textAt(obj, stableHashPath) != "":
		return textAt(obj, stableHashPath) != textAt(obj, newHashPath)
	case textAt(obj, currentRevisionPath) != "" && textAt(obj, updateRevisionPath) != "":
		return textAt(obj, currentRevisionPath) != textAt(obj, updateRevisionPath)
	}
	_, countsUpdatedPods := countAt(obj, updatedCountPath...)
	return countsUpdatedPods
}

func textAt(obj *unstructured.Unstructured, path []string) string {
	value, _, _ := unstructured.NestedString(obj.Object, path...)
	return value
}
