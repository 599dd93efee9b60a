package busy

import (
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/scaling"
)

// These are how many pods a message names.
const podsInCondition, podsInEvent = 3, 10

// WaitMessage says for which pods the scale-down waits, and until when.
func WaitMessage(decision *scaling.Decision, wait scaling.BusyWait, obstacle string) string {
	d := decision.Busy
	parts := []string{fmt.Sprintf("the scale-down waits for busy pods, until %s at the latest", d.Deadline.UTC().Format(time.RFC3339))}
	if len(d.Pods) > 0 {
		parts[0] += ": " + listPods(d.Pods, podsInCondition)
	}
	if d.Unmeasured > 0 {
		parts = append(parts, fmt.Sprintf("%d of them count as busy only because they lack a fresh sample", d.Unmeasured))
	}
	if !wait.OrderBroken.IsZero() {
		parts = append(parts, "an earlier scale-down removed a busy pod that it should have spared, so no pod may be busy")
	}
	if obstacle != "" {
		parts = append(parts, obstacle)
	}
	return strings.Join(parts, "; ")
}

func listPods(names []string, limit int) string {
	if len(names) <= limit {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:limit], ", "), len(names)-limit)
}

func (p *Protector) warn(a *v1alpha1.AutoScaler, reason, note string) {
	events.Record(p.Events, a, events.Event{Type: corev1.EventTypeWarning, Reason: reason, Action: events.ActionScale, Note: note})
}
