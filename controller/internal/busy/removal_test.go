package busy

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/runtime"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/scaling"
)

// notes is a Recorder that keeps the text of each event.
type notes []string

func (n *notes) Eventf(_, _ runtime.Object, _, _, _, note string, args ...any) {
	*n = append(*n, fmt.Sprintf(note, args...))
}

func TestAStatefulSetThatRollsDuringAScaleDown(t *testing.T) {
	for name, seen := range map[string][]string{
		"has the removed pod reported, though a lower one is missing at first": {"0 2", "0 1 2", "0 1"},
		"has no pod reported that the rollout replaces":                        {"0 1 2", "1 2", "0 1 2", "0 1"},
	} {
		t.Run(name, func(t *testing.T) {
			pods := func(names string, ordinals ...string) Pods {
				set := &scaling.PodSet{Order: scaling.OrderByOrdinal, Ordinals: ordinals, OneAtATime: true}
				for name := range strings.FieldsSeq(names) {
					set.Pods = append(set.Pods, scaling.Pod{Name: name})
				}
				return Pods{Set: set}
			}
			var events notes
			s, p := &State{}, &Protector{Events: &events, CountRemoved: func(string, int) {}}
			f := &count.Facts{Now: noon, AutoScaler: &v1alpha1.AutoScaler{}, Target: target.Target{Replicas: 3}}
			busy := &scaling.BusyDecision{Pods: strings.Fields(seen[0]), Cause: scaling.CauseWaitExpired}
			s.WriteSent(f, pods(seen[0], "0", "1", "2"), &scaling.Decision{Replicas: 2, Busy: busy})
			s.WriteSucceeded()
			f.Target.Replicas = 2

			for _, names := range seen {
				assert.False(t, p.ReportRemoved(s, f, pods(names, "0", "1")))
			}

			assert.Equal(t, notes{"the scale-down to 2 removed busy pods (2): it had waited for maxBusyWaitSeconds"}, events)
		})
	}
}

func TestReportRemoved(t *testing.T) {
	t.Run("does not blame a scale-down for the pods of a deleted workload", func(t *testing.T) {
		var events notes
		s, p := &State{}, &Protector{Events: &events, CountRemoved: func(string, int) {}}
		f := &count.Facts{Now: noon, AutoScaler: &v1alpha1.AutoScaler{}, Target: target.Target{UID: "old", Replicas: 3}}
		pods := Pods{Set: &scaling.PodSet{}}
		s.WriteSent(f, pods, &scaling.Decision{Replicas: 2, Busy: &scaling.BusyDecision{Pods: []string{"a"}}})
		s.WriteSucceeded()
		f.Target.UID = "new"

		assert.False(t, p.ReportRemoved(s, f, pods))
		assert.Empty(t, events)
	})
}
