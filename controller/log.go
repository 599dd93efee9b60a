package controller

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// loggedSample is the value of a usable sample.
type loggedSample struct {
	Metric      string  `json:"metric"`
	Value       float64 `json:"value"`
	ArrivalRate float64 `json:"arrivalRate,omitempty"`
}

// logDecision logs a decision if it, or what prevents its write, has changed since the last one. A
// written count is always logged. No line has a query, an address or a text of a metric source.
func (t *Telemetry) logDecision(log logr.Logger, e *evaluation, status *v1alpha1.AutoScalerStatus) {
	able := condition(status, v1alpha1.ConditionAbleToScale)
	line := e.logKey(&able)
	changed := false
	t.observe(e, func(o *observation) {
		changed, o.logged = o.logged != line, line
		if status.LastDecision == nil {
			o.decided = time.Time{}
		}
	})
	if !changed && !e.scaled {
		return
	}
	log = log.WithValues("uid", e.autoScaler.UID, "generation", e.autoScaler.Generation, "target", string(e.workload()), "targetUID", e.target.uid)
	if able.Status != metav1.ConditionTrue {
		log = log.WithValues("reason", able.Reason, "message", able.Message)
	}
	if e.trace == nil {
		log.Info("nothing decided")
		return
	}
	log.Info("decision changed", "written", e.scaled, "ready", e.target.ready, "recommended", e.decision.Recommended,
		"samples", e.usableSamples(), "decision", e.trace)
}

// logKey is what makes a decision worth another line. The recommendation and harmless limits follow
// the load and are not in it.
func (e *evaluation) logKey(able *metav1.Condition) string {
	var key strings.Builder
	fmt.Fprint(&key, e.autoScaler.Generation, e.target.uid)
	if able.Status != metav1.ConditionTrue {
		key.WriteString(able.Reason)
	}
	if e.trace == nil {
		return key.String()
	}
	fmt.Fprint(&key, " ", e.decision.Replicas)
	if slices.Contains(problems[v1alpha1.ConditionScalingLimited], e.decision.Rule) {
		key.WriteString(e.decision.Rule)
	}
	for i := range e.decision.TotalMetrics {
		m := &e.decision.Metrics[i]
		fmt.Fprint(&key, " ", m.Validity, m.Reason)
	}
	return key.String()
}

func (e *evaluation) usableSamples() []loggedSample {
	var usable []loggedSample
	for i := range e.samples {
		if e.decision.Metrics[i].Validity != scaling.Invalid {
			s := &e.samples[i]
			usable = append(usable, loggedSample{Metric: e.policy.Metrics[i].Name, Value: s.Value, ArrivalRate: s.ArrivalRate})
		}
	}
	return usable
}
