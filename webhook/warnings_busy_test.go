package webhook

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/builders"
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
	const cpu, memory = v1alpha1.ResourceCPU, v1alpha1.ResourceMemory
	relative := func(resource v1alpha1.ResourceName, threshold string) *v1alpha1.AutoScaler {
		a := builders.MakeAutoScaler("ns", "web").Utilization(resource, 60).Obj()
		a.Spec.Metrics[0].BusyThreshold = threshold
		return a
	}
	absolute := func(resource v1alpha1.ResourceName, threshold string) *v1alpha1.AutoScaler {
		a := builders.MakeAutoScaler("ns", "web").BusyByCPU(threshold).Obj()
		a.Spec.Metrics[0].Resource.Name = resource
		return a
	}
	for name, tc := range map[string]struct {
		autoScaler *v1alpha1.AutoScaler
		want       []string
	}{
		"accept a percentage":          {relative(cpu, "20"), nil},
		"accept more than the request": {relative(cpu, "150"), nil},
		"accept millicores":            {absolute(cpu, "200m"), nil},
		"accept mebibytes":             {absolute(memory, "200Mi"), nil},
		"accept no jobs":               {builders.MakeAutoScaler("ns", "web").BusyByJobs().Obj(), nil},
		"find cores for a percentage":  {relative(cpu, "200m"), []string{fmt.Sprintf(warnBusyInPercent, 0, 0.2)}},
		"find bytes for a percentage":  {relative(memory, "200Mi"), []string{fmt.Sprintf(warnBusyAboveRequest, 0, "200Mi")}},
		"find a percentage for cores":  {absolute(cpu, "20"), []string{fmt.Sprintf(warnBusyInCores, 0, 20.0)}},
		"find a percentage for bytes":  {absolute(memory, "80"), []string{fmt.Sprintf(warnBusyInBytes, 0, 80.0)}},
		"find no CPU at all":           {absolute(cpu, "0"), []string{fmt.Sprintf(warnBusyAtAnyCPU, 0)}},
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

func TestAboveMaxWarning(t *testing.T) {
	const plain = `spec.maxReplicas: Deployment "web" has 5 replicas and will be scaled down to 2 by the usual steps, while all metrics are valid`
	const command = "kubectl autoscaler pause web --replicas 2 --for 2m -n ns"
	const caution = "this only after the deploy, and only if running jobs may be lost: "
	const withoutWait = plain + "; if it needs them, raise the maximum; to skip the steps, run this after the deploy: "
	lowered := func() *builders.AutoScaler { return builders.MakeAutoScaler("ns", "web").Bounds(1, 2) }
	for name, tc := range map[string]struct {
		autoScaler *builders.AutoScaler
		want       string
	}{
		"names the default wait":          {lowered().BusyByJobs(), plain + ", but busy pods can delay that by up to 7200 s (maxBusyWaitSeconds); to do it now, run " + caution},
		"names the wait that is set":      {lowered().BusyByJobs().MaxBusyWait(60), plain + ", but busy pods can delay that by up to 60 s (maxBusyWaitSeconds); to do it now, run " + caution},
		"has no wait if that is 0":        {lowered().BusyByJobs().MaxBusyWait(0), withoutWait},
		"has no wait without a threshold": {lowered(), withoutWait},
	} {
		t.Run(name, func(t *testing.T) {
			c := store(t, deployment(5))
			warnings := validator(t, c, c).targetWarnings(t.Context(), tc.autoScaler.Obj())
			require.Len(t, warnings, 1)
			text, _ := CutName(warnings[0])
			assert.Equal(t, tc.want+command, text)
			assert.Equal(t, tc.want != withoutWait, IsAdvisory(warnings[0]))
		})
	}
}

func TestRunningJobsWarnings(t *testing.T) {
	onQueue := func() *builders.AutoScaler {
		return builders.MakeAutoScaler("ns", "web").External("queue", "10").BusyByJobs()
	}
	warning := fmt.Sprintf(warnRunningJobsUncounted, 1)
	assert.True(t, IsAdvisory(warning))
	for name, tc := range map[string]struct {
		autoScaler *builders.AutoScaler
		want       []string
	}{
		"find a queue as the only target": {onQueue(), []string{warning}},
		"do not take memory for work":     {onQueue().Utilization(v1alpha1.ResourceMemory, 60), []string{warning}},
		"accept a target in the pods":     {onQueue().Utilization(v1alpha1.ResourceCPU, 60), nil},
	} {
		t.Run(name, func(t *testing.T) {
			c := store(t)
			assert.Equal(t, tc.want, validator(t, c, c).metricWarnings(t.Context(), tc.autoScaler.Obj()))
		})
	}
}
