package sampling

import (
	"context"
	"time"

	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// Readiness is what the policy needs to know about the workload's Ready pods.
type Readiness struct {
	// Ready is their number. The other fields are those of [scaling.Observation].
	Ready           int32
	Starting        bool
	AssumedStartup  time.Duration
	UnreadyOrdinals []int32
	Rollout         *scaling.Rollout
	Availability    *scaling.Availability
	// InspectionFailure says why [Reader.Inspect] could not list the pods.
	InspectionFailure string
}

// findReadiness finds out which pods are ready, and reports whether it has to watch them for that. The
// workload's status is enough unless it lacks a ready count, or it matters which pods are ready.
func (r *Reader) findReadiness(ctx context.Context, e *reading) (watchesPods bool) {
	w := e.Target.Object
	if e.Target.Replicas == 0 {
		return false
	}
	e.Starting, e.Rollout = w.IsStarting(), (*scaling.Rollout)(w.Rollout())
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
		e.AssumedStartup = spec.PodWarmup(e.AutoScaler)
	}
	return true
}

func isServing(p *scaling.Pod) bool { return p.Ready && p.Phase == scaling.PodRunning }

func (e *reading) countReadyPods(pods []scaling.Pod) {
	e.Ready = 0
	for i := range pods {
		if isServing(&pods[i]) {
			e.Ready++
		}
	}
	e.Starting = e.Ready == 0
}

// findUnreadyOrdinals includes the ordinals whose pod is missing. Without any pod there is none to keep.
func (e *reading) findUnreadyOrdinals(pods []scaling.Pod) {
	if len(pods) == 0 {
		return
	}
	serving := make(map[string]bool, len(pods))
	for i := range pods {
		serving[pods[i].Name] = isServing(&pods[i])
	}
	var ordinal int32
	for _, name := range e.Target.Object.PodNames(min(e.Target.Replicas, e.Policy.MaxReplicas)) {
		if !serving[name] {
			e.UnreadyOrdinals = append(e.UnreadyOrdinals, ordinal)
		}
		ordinal++
	}
}

// assumeUnreadyOrdinals assumes the worst of pods that cannot be listed: the unready ones come first.
func (e *reading) assumeUnreadyOrdinals() {
	if hasStatus := e.Ready > 0 || e.Starting; !hasStatus {
		return
	}
	for ordinal := range min(e.Target.Replicas-e.Ready, e.Policy.MaxReplicas) {
		e.UnreadyOrdinals = append(e.UnreadyOrdinals, ordinal)
	}
}
