package telemetry

import (
	"fmt"
	"strings"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/status"
	"example.com/platform/autoscale-operator/scaling"
)

// loggedSample is the value of a usable sample.
type loggedSample struct {
	Metric      string  `json:"metric"`
	Value       float64 `json:"value"`
	ArrivalRate float64 `json:"arrivalRate,omitempty"`
}

// Log logs a decision if it, or what prevents its write, has changed since the last one. A
// written count is always logged. No line has a query, an address or a text of a metric source.
func (t *Telemetry) Log(log logr.Logger, e *status.Outcome, next *v1alpha1.AutoScalerStatus) {
	able := condition.Find(next, v1alpha1.ConditionAbleToScale)
	line := logKey(e, &able)
	changed := false
	t.observe(e, func(o *observation) {
		changed, o.logged = o.logged != line, line
		if next.LastDecision == nil {
			o.decided = time.Time{}
		}
	})
	if !changed && !e.Write.Succeeded() {
		return
	}
	log = log.WithValues("uid", e.AutoScaler.UID, "generation", e.AutoScaler.Generation, "target", string(e.Target.Key), "targetUID", e.Target.UID)
	if able.Status != metav1.ConditionTrue {
		log = log.WithValues("reason", able.Reason, "message", able.Message)
	}
	if e.Trace == nil {
		log.Info("nothing decided")
		return
	}
	log.Info("decision changed", "written", e.Write.Succeeded(), "ready", e.Target.Ready, "recommended", ptr.Deref(e.Recommendation(), 0),
		"samples", usableSamples(e), "decision", e.Trace)
}

// logKey is what makes a decision worth another line. The recommendation and harmless limits follow
// the load and are not in it.
func logKey(e *status.Outcome, able *metav1.Condition) string {
	var key strings.Builder
	fmt.Fprint(&key, e.AutoScaler.Generation, e.Target.UID)
	if able.Status != metav1.ConditionTrue {
		key.WriteString(able.Reason)
	}
	if e.Trace == nil {
		return key.String()
	}
	fmt.Fprint(&key, " ", e.Decision.Replicas)
	if status.IsWorryingLimit(e.Decision.Rule) {
		key.WriteString(e.Decision.Rule)
	}
	for i := range e.Decision.TotalMetrics {
		m := &e.Decision.Metrics[i]
		cause := m.Reason
		if status.IsOutage(cause) {
			cause = "outage"
		}
		fmt.Fprint(&key, " ", m.Validity, cause)
	}
	return key.String()
}

func usableSamples(e *status.Outcome) []loggedSample {
	var usable []loggedSample
	for i := range e.Metrics.Samples {
		if e.Decision.Metrics[i].Validity != scaling.Invalid {
			s := &e.Metrics.Samples[i]
			usable = append(usable, loggedSample{Metric: e.Policy.Metrics[i].Name, Value: s.Value, ArrivalRate: s.ArrivalRate})
		}
	}
	return usable
}
