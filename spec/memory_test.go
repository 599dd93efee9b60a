package spec

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestAStatusKeepsWhatARestartedOperatorNeeds(t *testing.T) {
	ago := func(d time.Duration) metav1.Time { return metav1.NewTime(noon.Add(-d)) }
	for name, tc := range map[string]struct {
		change func(a *v1alpha1.AutoScaler)
		want   scaling.Memory
	}{
		"all of it": {func(*v1alpha1.AutoScaler) {}, scaling.Memory{
			LastDown: noon.Add(-time.Hour), PendingSince: noon.Add(-6 * time.Minute), InvalidSince: noon.Add(-2 * time.Minute),
		}},
		"a metric is usable": {func(a *v1alpha1.AutoScaler) { a.Status.RecommendedReplicas = new(int32(3)) }, scaling.Memory{
			LastDown: noon.Add(-time.Hour), PendingSince: noon.Add(-6 * time.Minute),
		}},
		"an old decision":            {func(a *v1alpha1.AutoScaler) { a.Status.LastDecision.Time = ago(11 * time.Minute) }, scaling.Memory{LastDown: noon.Add(-time.Hour)}},
		"another spec":               {func(a *v1alpha1.AutoScaler) { a.Generation = 2 }, scaling.Memory{LastDown: noon.Add(-time.Hour)}},
		"a clock that was ahead":     {func(a *v1alpha1.AutoScaler) { *a.Status.LastScaleDownTime = ago(-time.Hour); a.Generation = 2 }, scaling.Memory{LastDown: noon}},
		"a status without any of it": {func(a *v1alpha1.AutoScaler) { a.Status = v1alpha1.AutoScalerStatus{TargetUID: "d"} }, scaling.Memory{}},
	} {
		t.Run(name, func(t *testing.T) {
			a := builders.MakeAutoScaler("production", "web").Obj()
			a.Status = v1alpha1.AutoScalerStatus{
				TargetUID: "d", LastScaleDownTime: new(ago(time.Hour)), ScaleDownPendingSince: new(ago(6 * time.Minute)),
				LastDecision: &v1alpha1.DecisionTrace{Time: ago(5 * time.Minute)},
				Conditions: []metav1.Condition{{
					Type: v1alpha1.ConditionMetricsAvailable, Status: metav1.ConditionFalse, LastTransitionTime: ago(2 * time.Minute),
				}},
			}
			a.Generation, a.Status.ObservedGeneration = 0, 0
			tc.change(a)
			tc.want.Target, tc.want.Observed = "d", noon
			assert.Equal(t, tc.want, Memory(a, noon))
		})
	}
}
