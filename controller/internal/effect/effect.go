// Package effect tells whether added replicas run and lower the load per replica. It is pure.
//
//	effect.go   the condition ScalingEffective, and pods that stay Pending
//	unready.go  needed pods that do not become Ready
//	rollout.go  a stalled rollout
//	blocked.go  a StatefulSet that waits for an unready pod
//	limit.go    pods at their CPU limit
//	plateau.go  a metric that more pods do not lower
package effect

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/scaling"
)

// patience is how long pods may be Pending, a StatefulSet may be blocked, or a metric may lag behind new pods
// without a report.
const patience = time.Minute

// State is what a process remembers about the effect of an AutoScaler's replicas.
type State struct {
	target types.UID
	// plateaus follow each metric while it is above its target.
	plateaus [scaling.MaxMetrics]plateau
	blocked  blockedState
	unready  unreadyState
	// stalledUntil keeps a rollout stalled after a restart, until the policy has watched it for long enough.
	stalledUntil time.Time
}

// Input is a decision with the workload and the samples that it was made for.
type Input struct {
	Now      time.Time
	Target   *target.Target
	Policy   *scaling.Policy
	Metrics  *sampling.Result
	Decision *scaling.Decision
}

// SeeTarget is called even if nothing is decided. A stopped or replaced workload starts with a clean record.
func (s *State) SeeTarget(t *target.Target, now time.Time) {
	if t.UID != s.target || t.Replicas == 0 {
		s.target, s.unready = t.UID, unreadyState{}
	}
	s.observeBlocked(t, now)
}

// Observe returns the condition ScalingEffective. It is empty if nothing is wrong and no metric can tell more.
func (s *State) Observe(in *Input) metav1.Condition {
	s.observePlateaus(in)
	s.observeUnready(in)
	switch {
	case s.isRolloutStalled(in):
		return stalledCondition(in.Target)
	case s.isBlocked(in.Now):
		return blockedCondition(in.Target)
	case in.hasPendingPods():
		return condition.False(v1alpha1.ReasonPodsPending,
			"pods have been Pending for more than a minute and serve no load; kubectl describe pod shows why, for example that no node has room")
	case s.unready.overdue:
		return condition.False(v1alpha1.ReasonPodsNotReady, fmt.Sprintf(
			"for more than two minutes, %s has had fewer Ready pods than it needs; kubectl get pods shows why", in.Target.Key.Describe()))
	case !slices.ContainsFunc(in.Policy.Metrics, hasLoadPerPod):
		return metav1.Condition{}
	}
	if c, found := in.atCPULimit(); found {
		return c
	}
	for i := range in.Policy.Metrics {
		if grown := s.plateaus[i].grown; !grown.IsZero() && in.Now.Sub(grown) >= patience {
			return condition.False(v1alpha1.ReasonMetricNotFalling, fmt.Sprintf(
				"more replicas have not lowered metric %q; unless the load has grown too, it does not depend on the number of pods, "+
					"and the count will climb to maxReplicas: raise the target or the request, or scale on another metric", in.Policy.Metrics[i].Name))
		}
	}
	return condition.True(v1alpha1.ReasonNoProblemSeen, "nothing suggests that more replicas would not help")
}

func (in *Input) hasPendingPods() bool {
	staysPending := func(p scaling.Pod) bool { return p.Phase == scaling.PodPending && in.Now.Sub(p.Started) > patience }
	return slices.ContainsFunc(in.Metrics.Inputs, func(m sampling.Input) bool { return slices.ContainsFunc(m.Pods, staysPending) })
}
