package webhook

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/builders"
)

func TestOrderWarnings(t *testing.T) {
	statefulSet, cache := workload.Kind{APIVersion: "apps/v1", Kind: "StatefulSet"}, workload.Kind{APIVersion: "example.com/v1", Kind: "Cache"}
	kinds, err := workload.NewKinds([]workload.Kind{statefulSet, cache})
	require.NoError(t, err)
	for name, tc := range map[string]struct {
		kind     workload.Kind
		markPods bool
		want     []string
	}{
		"are none for a Deployment with marks": {workload.Deployment, true, nil},
		"say what is lost without marks":       {workload.Deployment, false, []string{warnNoMarks}},
		"are none for a StatefulSet":           {statefulSet, false, nil},
		"name a kind that ignores marks":       {cache, true, []string{fmt.Sprintf(warnKindWithoutOrder, "Cache")}},
	} {
		t.Run(name, func(t *testing.T) {
			v := &AutoScalerValidator{Kinds: kinds, MarkPods: tc.markPods}
			a := builders.MakeAutoScaler("ns", "web").Workload(tc.kind, "web")
			assert.Empty(t, v.orderWarnings(a.Obj()), "without a threshold")
			warnings := v.orderWarnings(a.BusyByJobs().Obj())
			assert.Equal(t, tc.want, warnings)
			for _, warning := range warnings {
				assert.True(t, IsAdvisory(warning))
			}
		})
	}
}

func TestBusyUnitWarnings(t *testing.T) {
	relative := func(threshold string) *v1alpha1.AutoScaler {
		a := builders.MakeAutoScaler("ns", "web").Utilization(v1alpha1.ResourceCPU, 60).Obj()
		a.Spec.Metrics[0].BusyThreshold = threshold
		return a
	}
	for name, tc := range map[string]struct {
		autoScaler *v1alpha1.AutoScaler
		want       []string
	}{
		"accept a percentage":         {relative("20"), nil},
		"accept millicores":           {builders.MakeAutoScaler("ns", "web").BusyByCPU("200m").Obj(), nil},
		"find cores for a percentage": {relative("200m"), []string{fmt.Sprintf(warnBusyInPercent, 0, 0.2)}},
		"find a percentage for cores": {builders.MakeAutoScaler("ns", "web").BusyByCPU("20").Obj(), []string{fmt.Sprintf(warnBusyInCores, 0, 20.0)}},
	} {
		t.Run(name, func(t *testing.T) {
			c := store(t)
			warnings := validator(t, c, c).metricWarnings(t.Context(), tc.autoScaler)
			assert.Equal(t, tc.want, warnings)
			for _, warning := range warnings {
				assert.True(t, IsAdvisory(warning))
			}
		})
	}
}
