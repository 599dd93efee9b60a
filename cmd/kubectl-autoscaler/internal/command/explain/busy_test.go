package explain

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestBusyPods(t *testing.T) {
	now := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	explained := func(busy *v1alpha1.BusyStatus) string {
		a := builders.MakeAutoScaler("shop", "web").External("queue", "1").BusyByJobs().Obj()
		a.Status.LastDecision = &v1alpha1.DecisionTrace{Time: metav1.NewTime(now.Add(-4 * time.Minute)), Current: 5, Result: 5, Metrics: []v1alpha1.MetricTrace{
			{Name: "external", Validity: "Valid", Tolerated: 2}, {Name: "jobs", Validity: "Valid"},
		}}
		if busy.Deadline != nil {
			a.Status.LastDecision.Rule = scaling.RuleWaitingForBusyPods
		}
		profiles := make([]*v1alpha1.MetricProfile, 2)
		v := &View{Busy: busy, Decision: a.Status.LastDecision, Sources: sourcesOf(a, profiles)}
		v.addProjection(a, profiles, "", now)
		var out strings.Builder
		v.print(&out, now, cli.Color{})
		return out.String()
	}
	t.Run("are named with the end of the wait", func(t *testing.T) {
		out := explained(&v1alpha1.BusyStatus{Count: 5, Unmeasured: 1, Names: []string{"a", "b"}, Deadline: new(metav1.NewTime(now.Add(90 * time.Minute)))})
		assert.Contains(t, out, `Busy        5 pods (1 for lack of a fresh sample), as of 4m ago: a, b and 3 more
            the scale-down waits until 2026-03-02T13:30:00Z at the latest (90m from now)
`)
		assert.Contains(t, out, "  Threshold a pod is busy above 0\n")
		assert.Contains(t, out, "  result: 5, to spare busy pods (limited by WaitingForBusyPods)\n")
		assert.Regexp(t, `jobs +Valid +- +-`, out)
		assert.Contains(t, out, "Next        unknown: the scale-down depends on when the busy pods finish; it waits until 2026-03-02T13:30:00Z at the latest\n")
	})
	t.Run("no longer delay the projection when the wait is over", func(t *testing.T) {
		out := explained(&v1alpha1.BusyStatus{Count: 5, ExpiredDownTo: new(int32(2))})
		assert.Contains(t, out, "the wait is over, so busy pods are removed too, down to 2\n")
		assert.Contains(t, out, "Next        down to 2")
	})
	t.Run("have the age of their decision even if there are none", func(t *testing.T) {
		assert.Contains(t, explained(&v1alpha1.BusyStatus{}), "Busy        0 pods, as of 4m ago\n")
	})
	t.Run("leave the projection alone if there are none", func(t *testing.T) {
		assert.Contains(t, explained(&v1alpha1.BusyStatus{}), "Next        down to 2")
	})
}
