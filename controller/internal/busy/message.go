package busy

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/scaling"
)

// These are how many pods a message names.
const podsInCondition, podsInEvent = 3, 10

// WaitMessage says for which pods the scale-down waits, and until when. A pause has no deadline.
func WaitMessage(d *scaling.BusyDecision, wait scaling.BusyWait, pods Pods, paused bool) string {
	text := "the scale-down waits"
	if len(d.Pods) > 0 {
		text += " for busy pods"
	}
	switch {
	case paused:
	case d.Deadline.IsZero():
		text += ", with no deadline"
	default:
		text += fmt.Sprintf(", until %s at the latest", d.Deadline.UTC().Format(time.RFC3339))
	}
	if len(d.Pods) > 0 {
		text += ": " + listPods(d.Pods, podsInCondition)
	}
	parts := []string{text}
	if d.Unmeasured > 0 {
		parts = append(parts, fmt.Sprintf("%d of them for lack of a fresh sample", d.Unmeasured))
	}
	if name := firstUnready(d.Pods, pods.Set); name != "" {
		parts = append(parts, name+" is not Ready, so Kubernetes would remove it before any pod that is")
	}
	if !wait.OrderBroken.IsZero() {
		parts = append(parts, "an earlier scale-down removed a busy pod that it should have spared, so no pod may be busy")
	}
	if pods.Obstacle != "" {
		parts = append(parts, pods.Obstacle)
	}
	return strings.Join(parts, "; ")
}

// firstUnready returns one of the named pods that blocks all Ready ones of a ReplicaSet, or "".
func firstUnready(names []string, set *scaling.PodSet) string {
	if set.Order != scaling.OrderByMarks && set.Order != scaling.OrderByReadiness {
		return ""
	}
	for _, name := range names {
		if slices.ContainsFunc(set.Pods, func(p scaling.Pod) bool { return p.Name == name && !p.Ready }) {
			return name
		}
	}
	return ""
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
