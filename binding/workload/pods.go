package workload

import (
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

var (
	statefulSetKind = schema.GroupKind{Group: appsGroup, Kind: "StatefulSet"}
	replicaSetKind  = schema.GroupKind{Group: appsGroup, Kind: "ReplicaSet"}
	jobKind         = schema.GroupKind{Group: "batch", Kind: "Job"}

	// hashLabels has the kinds that own their pods through ReplicaSets. Each names a ReplicaSet after itself
	// and the value of this label of its pods.
	hashLabels = map[schema.GroupKind]string{
		deploymentKind:                          appsv1.DefaultDeploymentUniqueLabelKey,
		{Group: "argoproj.io", Kind: "Rollout"}: "rollouts-pod-template-hash",
	}

	ordinalsPath           = []string{"spec", "ordinals"}
	podCountPath           = []string{"status", "replicas"}
	observedGenerationPath = []string{"status", "observedGeneration"}
)

// IsForeign reports whether a pod with this controller and these labels is another workload's, and whether
// that is certain. It is not for a ReplicaSet of another name, which may have been adopted, nor for a Job
// and a kind that may run its pods through Jobs.
func (w *Workload) IsForeign(kind schema.GroupKind, name string, labels map[string]string) (foreign, certain bool) {
	own := w.Kind.GroupKind()
	hashLabel, throughReplicaSets := hashLabels[own]
	switch {
	case throughReplicaSets && kind == replicaSetKind:
		return name != w.GetName()+"-"+labels[hashLabel], false
	case throughReplicaSets, own == statefulSetKind, own == replicaSetKind:
		return kind != own || name != w.GetName(), true
	}
	return kind == jobKind, false
}

// IsStarting reports whether the workload's controller says that no pod is ready. It may not have created any yet.
func (w *Workload) IsStarting() bool {
	return w.HasReady && w.Ready == 0 && (!w.Kind.isBuiltIn() || w.hasStatus())
}

// hasStatus reports whether a controller has written the status of a built-in kind, which omits a ready count of 0.
func (w *Workload) hasStatus() bool {
	switch o := w.Object.(type) {
	case *appsv1.Deployment:
		return o.Status.Replicas > 0 || o.Status.ObservedGeneration > 0
	case *unstructured.Unstructured:
		pods, _ := countAt(o, podCountPath...)
		generation, _ := countAt(o, observedGenerationPath...)
		return pods > 0 || generation > 0
	}
	return false
}

// HasOrdinals reports whether a scale-down removes the pods with the highest ordinals, whatever their state.
func (w *Workload) HasOrdinals() bool { return w.Kind.HasOrdinals() }

// HasOrdinals is like [Workload.HasOrdinals], for every workload of this kind.
func (k Kind) HasOrdinals() bool { return k.GroupKind() == statefulSetKind }

// HonorsDeletionCost reports whether a ReplicaSet picks the pods that a scale-down of this kind removes.
func (k Kind) HonorsDeletionCost() bool {
	_, throughReplicaSets := hashLabels[k.GroupKind()]
	return throughReplicaSets || k.GroupKind() == replicaSetKind
}

// PodNames returns the names that the pods of a workload with ordinals have at a replica count, in their order.
func (w *Workload) PodNames(replicas int32) []string {
	var first int
	if ordinals := decodeAt[appsv1.StatefulSetOrdinals](w, ordinalsPath...); ordinals != nil {
		first = int(ordinals.Start)
	}
	names := make([]string, replicas)
	for i := range names {
		names[i] = w.GetName() + "-" + strconv.Itoa(first+i)
	}
	return names
}
