package webhook

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestTargetUnitWarnings(t *testing.T) {
	const (
		small = "{name: small, resources: {requests: {cpu: 100m, memory: 1Gi}}}"
		large = "{name: large, resources: {requests: {cpu: 4}}}"
	)
	average := func(resource, value string) string {
		return fmt.Sprintf("resource: {name: %s, target: {type: AverageValue, averageValue: %s}}", resource, value)
	}
	for name, tc := range map[string]struct {
		// containers is empty if the workload does not exist.
		containers, metric, want string
	}{
		"warns of millibytes":                    {small, average("memory", "512m"), "is 0.512 bytes"},
		"warns of memory without a unit":         {small, average("memory", "512"), "is 512 bytes"},
		"accepts a megabyte":                     {small, average("memory", "1M"), ""},
		"warns from 5 cores":                     {small, average("cpu", "5"), "is 5 cores"},
		"does not repeat a unit of memory":       {small, average("cpu", "500Mi"), "in millicores, such as 500m"},
		"accepts fewer cores":                    {small, average("cpu", "4900m"), ""},
		"warns from ten times the request":       {large, average("cpu", "40"), "is 40 cores"},
		"accepts less than that":                 {large, average("cpu", "39"), ""},
		"accepts a large pod with a sidecar":     {large + ", {name: proxy}", average("cpu", "39"), ""},
		"warns from 10 cores without a workload": {"", average("cpu", "10"), "is 10 cores"},
		"accepts fewer without a request":        {"{name: app}", average("cpu", "9"), ""},
		"accepts a percentage":                   {small, "resource: {name: memory, target: {type: Utilization, averageUtilization: 50}}", ""},
		"accepts another metric of the pods":     {small, "pods: {metric: {name: jobs}, target: {type: AverageValue, averageValue: 50}}", ""},
		"warns of a profile in cores":            {small, `metricProfileRef: cores, targetPerReplica: "50"`, "is 50 cores"},
		"looks only at a named container": {
			small + ", " + large, "containerResource: {name: cpu, container: small, target: {type: AverageValue, averageValue: 6}}", "is 6 cores",
		},
	} {
		t.Run(name, func(t *testing.T) {
			cores := builders.MakeMetricProfile("cores").Obj()
			cores.Spec.PerPod = &v1alpha1.PerPodQuery{Resource: v1alpha1.ResourceCPU}
			objects := []client.Object{cores}
			if tc.containers != "" {
				d := builders.Deployment("ns", "web", 2)
				d.Spec.Template.Spec.Containers = nil
				require.NoError(t, yaml.UnmarshalStrict([]byte("["+tc.containers+"]"), &d.Spec.Template.Spec.Containers))
				objects = append(objects, d)
			}
			a := builders.MakeAutoScaler("ns", "web").Obj()
			a.Spec.Metrics = nil
			require.NoError(t, yaml.UnmarshalStrict([]byte("[{name: m, "+tc.metric+"}]"), &a.Spec.Metrics))
			c := store(t, objects...)

			warnings := validator(t, c, c).metricWarnings(t.Context(), a)

			if tc.want == "" {
				assert.Empty(t, warnings)
				return
			}
			require.Len(t, warnings, 1)
			assert.Contains(t, warnings[0], tc.want)
			assert.True(t, IsAdvisory(warnings[0]))
		})
	}
}
