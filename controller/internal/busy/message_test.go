package busy

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/scaling"
)

func TestWaitMessage(t *testing.T) {
	const until = ", until 2026-03-02T12:00:00Z at the latest"
	for name, tc := range map[string]struct {
		busy   []string
		order  scaling.RemovalOrder
		paused bool
		want   string
	}{
		"names the pods and the deadline":  {[]string{"a"}, scaling.OrderByMarks, false, " for busy pods" + until + ": a"},
		"has no deadline during a pause":   {[]string{"a"}, scaling.OrderByMarks, true, " for busy pods: a"},
		"blames no busy pod if none is":    {nil, scaling.OrderByOrdinal, false, until},
		"ignores readiness for an ordinal": {[]string{"b"}, scaling.OrderByOrdinal, false, " for busy pods" + until + ": b"},
		"names an unready pod that blocks the others": {
			[]string{"a", "b"}, scaling.OrderByMarks, false,
			" for busy pods" + until + ": a, b; b is not Ready, so Kubernetes would remove it before any pod that is",
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := &scaling.BusyDecision{Pods: tc.busy, Deadline: time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)}
			set := &scaling.PodSet{Order: tc.order, Pods: []scaling.Pod{{Name: "a", Ready: true}, {Name: "b"}}}
			assert.Equal(t, "the scale-down waits"+tc.want, WaitMessage(d, scaling.BusyWait{}, Pods{Set: set}, tc.paused))
		})
	}
	t.Run("names the obstacle of a wait without a deadline", func(t *testing.T) {
		pods := Pods{Set: &scaling.PodSet{Order: scaling.OrderByReadiness}, Obstacle: "set config.markPods"}
		message := WaitMessage(&scaling.BusyDecision{Pods: []string{"a"}, LacksMarks: true}, scaling.BusyWait{}, pods, false)
		assert.Equal(t, "the scale-down waits for busy pods, with no deadline: a; set config.markPods", message)
	})
}
