// Package effect tells whether added replicas run and lower the load per replica. It is pure.
//
//	effect.go   the condition ScalingEffective
//	unready.go  how long needed pods have not been Ready
//	pods.go     when that or a stalled rollout is reported, and with which cause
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

// patience is how long a StatefulSet may be blocked, or a metric may lag behind new pods, without a report.
const patience = time.Minute

// State is what a process remembers about the effect of an AutoScaler's replicas.
type State struct {
	target types.UID
	// plateaus follow each metric while it is above its target.
	plateaus [scaling.MaxMetrics]plateau
	blocked  blockedState
	unready  unreadyState
	// reported is the condition that says which pods are lacking, or nil.
	reported *metav1.Condition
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
		s.target, s.unready, s.reported = t.UID, unreadyState{}, nil
	}
	s.observeBlocked(t, now)
}

// Observe returns the condition ScalingEffective. It is empty if nothing is wrong and no metric can tell more.
func (s *State) Observe(in *Input) metav1.Condition {
	s.observePlateaus(in)
	s.observeUnready(in)
	if s.reported = s.lackOfPods(in); s.reported != nil {
		return *s.reported
	}
	if !slices.ContainsFunc(in.Policy.Metrics, hasLoadPerPod) {
		return metav1.Condition{}
	}
	if c, found := in.atCPULimit(); found {
		return c
	}
	for i := range in.Policy.Metrics {
		if s.plateaus[i].confirmed {
			return condition.False(v1alpha1.ReasonMetricNotFalling, fmt.Sprintf(
				"more replicas have not lowered metric %q; unless the load has grown too, it does not depend on the number of pods, "+
					"and the count will climb to maxReplicas: raise the target or the request, or scale on another metric", in.Policy.Metrics[i].Name))
		}
	}
	return condition.True(v1alpha1.ReasonNoProblemSeen, "nothing suggests that more replicas would not help")
}
