package controller

import (
	"context"
	"time"

	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// readiness is what the policy needs to know about the workload's ready pods, apart from their number. The
// fields are those of [scaling.Observation].
type readiness struct {
	starting        bool
	assumedStartup  time.Duration
	unreadyOrdinals []int32
}

// observation returns what the policy decides on at a replica count.
func (e *evaluation) observation(current int32) scaling.Observation {
	return scaling.Observation{
		Now: e.now, Target: string(e.target.uid), Current: current, Idle: current == 0, Samples: e.samples, Pods: e.busy.pods,
		Starting: e.readiness.starting, AssumedStartup: e.readiness.assumedStartup, UnreadyOrdinals: e.readiness.unreadyOrdinals,
	}
}

// findReadiness finds out which pods are ready, and reports whether it has to watch them for that. The
// workload's status is enough unless it lacks a ready count, or it matters which pods are ready.
func (r *Reconciler) findReadiness(ctx context.Context, e *evaluation) (watchesPods bool) {
	w := e.target.object
	if e.target.replicas == 0 {
		return false
	}
	e.readiness.starting = w.IsStarting()
	if w.HasReady && !w.HasOrdinals() {
		return false
	}
	pods, problem := r.findPods(ctx, e, scaling.PodRequest{})
	switch known := problem.Reason == ""; {
	case w.HasOrdinals() && known:
		e.findUnreadyOrdinals(pods)
	case w.HasOrdinals():
		e.assumeUnreadyOrdinals()
	case known:
		e.countReadyPods(pods)
	default:
		e.readiness.assumedStartup = spec.PodWarmup(e.autoScaler)
	}
	return true
}

func isServing(p *scaling.Pod) bool { return p.Ready && p.Phase == scaling.PodRunning }

func (e *evaluation) countReadyPods(pods []scaling.Pod) {
	e.target.ready = 0
	for i := range pods {
		if isServing(&pods[i]) {
			e.target.ready++
		}
	}
	e.readiness.starting = e.target.ready == 0
}

// findUnreadyOrdinals includes the ordinals whose pod is missing. Without any pod there is none to keep.
func (e *evaluation) findUnreadyOrdinals(pods []scaling.Pod) {
	if len(pods) == 0 {
		return
	}
	serving := make(map[string]bool, len(pods))
	for i := range pods {
		serving[pods[i].Name] = isServing(&pods[i])
	}
	var ordinal int32
	for _, name := range e.target.object.PodNames(min(e.target.replicas, e.policy.MaxReplicas)) {
		if !serving[name] {
			e.readiness.unreadyOrdinals = append(e.readiness.unreadyOrdinals, ordinal)
		}
		ordinal++
	}
}

// assumeUnreadyOrdinals assumes the worst of pods that cannot be listed: the unready ones come first.
func (e *evaluation) assumeUnreadyOrdinals() {
	if hasStatus := e.target.ready > 0 || e.readiness.starting; !hasStatus {
		return
	}
	for ordinal := range min(e.target.replicas-e.target.ready, e.policy.MaxReplicas) {
		e.readiness.unreadyOrdinals = append(e.readiness.unreadyOrdinals, ordinal)
	}
}
