// Package busy makes a scale-down remove idle pods. Package scaling decides how many may go.
//
//	busy.go     before the decision: in which order does the workload remove pods?
//	marks.go    before and after the write: the deletion costs that tell a ReplicaSet which pods to remove
//	removal.go  in later evaluations: did busy pods go?
//	message.go  what the status says during a wait
package busy

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/controller/internal/keylock"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
)

// PodMarker tells a ReplicaSet which pods to remove. [kubepods.Cache] documents the methods.
type PodMarker interface {
	SetMarks(ctx context.Context, namespace string, mark, restore []string) error
	RestoreAll(ctx context.Context, namespace string, q kubepods.Query) error
}

// Protector has what sparing busy pods needs.
type Protector struct {
	Client  client.Client
	Arbiter *binding.Arbiter
	// Marker is nil unless the platform lets the operator mark pods.
	Marker PodMarker
	Events events.Recorder
	// Locks has a lock for each namespace, so that a webhook that hangs holds few requests.
	Locks *keylock.Locks
	// CountRemoved counts busy pods that a scale-down has removed.
	CountRemoved func(cause string, pods int)
}

// State is what a process remembers about an AutoScaler's marks and scale-downs.
type State struct {
	marks markState
	// removal is the last scale-down until it is known which pods it removed.
	removal *removal
	// sentRemoval is a scale-down whose write is not known to have succeeded.
	sentRemoval *removal
}

// Pods are a workload's pods, with the order of their removal.
type Pods struct {
	// Set is nil without a busyThreshold.
	Set *scaling.PodSet
	// Obstacle says why the operator cannot choose the pods that go. It is empty if it can.
	Obstacle string
}

// Order finds the order in which the workload removes its pods. unknown says why they could not be listed.
func (p *Protector) Order(ctx context.Context, s *State, f *count.Facts, pods []scaling.Pod, unknown string) Pods {
	if !f.AutoScaler.SparesBusyPods() {
		return Pods{}
	}
	p.collectPatches(ctx, s, f)
	set := &scaling.PodSet{Unknown: unknown != ""}
	if set.Unknown || f.Target.Replicas == 0 {
		return Pods{Set: set, Obstacle: unknown}
	}
	isTerminating := func(p scaling.Pod) bool { return p.Phase == scaling.PodTerminating }
	pods = withoutBarePods(pods)
	set.Terminating = slices.ContainsFunc(pods, isTerminating)
	set.Pods = slices.DeleteFunc(pods, isTerminating)
	var obstacle string
	switch set.Order, obstacle = p.removalOrder(s, f, set.Pods); {
	case set.Order == scaling.OrderByOrdinal:
		set.Ordinals, set.OneAtATime = f.Target.Object.PodNames(f.Target.Replicas), f.Target.Object.IsOrdered()
	case set.Order == scaling.OrderByMarks && isRollingOut(f, set.Pods):
		set.Order, obstacle = scaling.OrderWithinRevisions, rolloutObstacle
	case set.Order == scaling.OrderByReadiness && isRollingOut(f, set.Pods):
		set.Order, obstacle = scaling.OrderUnmarkedRevisions, rolloutObstacle+"; "+obstacle
	}
	return Pods{Set: set, Obstacle: obstacle}
}

const rolloutObstacle = "during a rollout any pod may be removed, so none may be busy"

// withoutBarePods returns a copy without the pods that merely have the workload's labels, which no scale-down
// removes. If no pod has a controller, the workload's kind may not set one.
func withoutBarePods(pods []scaling.Pod) []scaling.Pod {
	setsController := slices.ContainsFunc(pods, func(p scaling.Pod) bool { return p.Controller != "" })
	return slices.DeleteFunc(slices.Clone(pods), func(p scaling.Pod) bool { return setsController && p.Controller == "" })
}

// removalOrder returns how the workload picks among its pods, and what keeps the operator from choosing.
func (p *Protector) removalOrder(s *State, f *count.Facts, pods []scaling.Pod) (order scaling.RemovalOrder, obstacle string) {
	hasLowestCost := func(p scaling.Pod) bool { return p.DeletionCost == kubepods.MarkCost }
	switch kind, marks := f.Target.Kind, &s.marks; {
	case f.Target.Object.IsOrdered():
		return scaling.OrderByOrdinal, "a StatefulSet removes its highest ordinals first, and with OrderedReady only once the last one is gone and the others are Ready"
	case kind.HasOrdinals():
		return scaling.OrderByOrdinal, "a StatefulSet removes its highest ordinals first"
	case !kind.HonorsDeletionCost():
		return scaling.OrderUnknown, fmt.Sprintf("a %s may remove any pod, so none may be busy", kind.Kind)
	case p.Marker == nil:
		return scaling.OrderByReadiness, "pods that are not busy cannot be made to go first; ask the platform's administrator to set config.markPods in the chart's values"
	case f.Now.Before(marks.retryAt):
		return scaling.OrderByReadiness, "pods that are not busy cannot be made to go first: " + marks.failure
	case slices.ContainsFunc(pods, hasLowestCost):
		return scaling.OrderByReadiness, "pods that are not busy cannot be made to go first, because another tool has given a pod the lowest possible deletion cost"
	}
	return scaling.OrderByMarks, ""
}

// isRollingOut reports whether a scale-down is split among several ReplicaSets, of which one may have no pods.
func isRollingOut(f *count.Facts, pods []scaling.Pod) bool {
	return f.Target.Object.Rollout() != nil || slices.ContainsFunc(pods, func(p scaling.Pod) bool { return p.Controller != pods[0].Controller })
}
