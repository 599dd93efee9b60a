package controller

import (
	"fmt"
	"math"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

const (
	// effectPatience is how long pods may be Pending, or a metric may lag behind new pods, without a report.
	effectPatience = time.Minute
	// A metric is not falling if it stays within sameLoad while the pods grow by significantGrowth.
	sameLoad, significantGrowth = 0.05, 1.15
)

// effectState follows each metric while it is above its target.
type effectState [scaling.MaxMetrics]plateau

// plateau is a time in which a metric's load per pod stays the same.
type plateau struct {
	load float64
	// pods is the number at its start, and grown the time since which there are significantly more.
	pods  int32
	grown time.Time
}

// observe returns the plateau that a load above the target continues or starts.
func (p plateau) observe(load float64, pods int32, now time.Time) plateau {
	switch {
	case p.pods == 0 || math.Abs(load-p.load) > sameLoad*p.load:
		return plateau{load: load, pods: pods}
	case float64(pods) < significantGrowth*float64(p.pods):
		p.grown = time.Time{}
	case p.grown.IsZero():
		p.grown = now
	}
	return p
}

// hasLoadPerPod reports whether a metric measures a pod's load. A total is not expected to fall.
func hasLoadPerPod(m scaling.Metric) bool {
	return m.PerPod != nil && m.Semantics != scaling.NoLoad || m.Semantics == scaling.PerReplicaAverage
}

// observeEffect records whether added replicas lower the metrics.
func (e *evaluation) observeEffect() {
	for i := range e.samples {
		m, s := &e.policy.Metrics[i], &e.samples[i]
		if e.decision.Metrics[i].Validity == scaling.Invalid {
			continue
		}
		load, pods := m.PerReplica(s, e.target.replicas), e.target.ready
		if s.Pods != nil {
			_, pods = s.Pods.Average()
		}
		if !hasLoadPerPod(*m) || load <= m.TargetPerReplica*(1+m.Behavior.ToleranceUp) {
			e.state.effect[i] = plateau{}
			continue
		}
		e.state.effect[i] = e.state.effect[i].observe(load, min(pods, e.target.replicas), e.now)
	}
}

// scalingEffective: added replicas run and lower the load per replica. ok is false if no metric can tell.
func (e *evaluation) scalingEffective() (c metav1.Condition, ok bool) {
	switch {
	case e.trace == nil:
		return notEvaluated, condition(&e.autoScaler.Status, v1alpha1.ConditionScalingEffective).Type != ""
	case e.isBlocked():
		return e.blockedCondition(), true
	case !slices.ContainsFunc(e.policy.Metrics, hasLoadPerPod):
		return c, false
	}
	staysPending := func(p scaling.Pod) bool {
		return p.Phase == scaling.PodPending && e.now.Sub(p.Started) > effectPatience
	}
	for i := range e.inputs {
		if slices.ContainsFunc(e.inputs[i].pods, staysPending) {
			return isFalse(v1alpha1.ReasonPodsPending,
				"pods have been Pending for more than a minute and serve no load; kubectl describe pod shows why, for example that no node has room"), true
		}
	}
	for i := range e.samples {
		if grown := e.state.effect[i].grown; !grown.IsZero() && e.now.Sub(grown) >= effectPatience {
			return isFalse(v1alpha1.ReasonMetricNotFalling, fmt.Sprintf(
				"more replicas have not lowered metric %q; unless the load has grown too, it does not depend on the number of pods, "+
					"and the count will climb to maxReplicas: raise the target or the request, or scale on another metric", e.policy.Metrics[i].Name)), true
		}
	}
	return isTrue(v1alpha1.ReasonNoProblemSeen, "nothing suggests that more replicas would not help"), true
}
