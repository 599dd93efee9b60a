package audit

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// TestAuditAfterDeploy in test/suites/operator gets these statuses from the real controllers.
func TestAwaitsNewPods(t *testing.T) {
	const (
		unknown  = "{type: ''}"
		memory   = "{type: Resource, resource: {name: memory}}"
		setAside = "failed to get cpu utilization: did not receive metrics for targeted pods (pods might be unready)"
		onBoth   = onCPU + ", " + onMemory
	)
	deployed := liveObject("apps/v1", "Deployment", "template: {spec: {containers: [{name: app, resources: {requests: {cpu: 1}}}]}}") +
		"status: {conditions: [{type: Progressing, status: 'True', lastUpdateTime: '2026-11-30T11:55:01Z'}]}"
	hpa := func(metrics, current, failure string) string {
		conditions := ""
		if failure != "" {
			conditions = "{type: ScalingActive, status: 'False', message: '" + failure + "'}"
		}
		return liveObject("autoscaling/v2", "HorizontalPodAutoscaler", "scaleTargetRef: "+webRef+", metrics: ["+metrics+"]") +
			"status: {currentReplicas: 1, currentMetrics: [" + current + "], conditions: [" + conditions + "]}"
	}
	cpuAlone := hpa(onCPU, unknown, setAside)
	for name, tc := range map[string]struct {
		workload, hpa string
		isFailing     bool
	}{
		"excuses CPU alone":                     {deployed, cpuAlone, false},
		"excuses CPU alongside memory":          {deployed, hpa(onBoth, unknown+", "+memory, ""), false},
		"does so if memory asks for fewer pods": {deployed, hpa(onBoth, unknown+", "+memory, setAside), false},
		"excuses a container's CPU":             {deployed, hpa("{type: ContainerResource, containerResource: {name: cpu, container: app}}", unknown, setAside), false},
		"ends after five minutes":               {strings.Replace(deployed, "55:01", "55:00", 1), cpuAlone, true},
		"does not take a timeout for progress":  {strings.Replace(deployed, "True", "False", 1), cpuAlone, true},
		"does not excuse memory":                {deployed, hpa(onBoth, unknown+", "+unknown, setAside), true},
		"nor a custom metric named cpu":         {deployed, hpa("{type: Pods, pods: {metric: {name: cpu}}}", unknown, setAside), true},
		"nor a template without a request":      {strings.Replace(deployed, "cpu: 1", "", 1), cpuAlone, true},
		"nor a sidecar without a request":       {deployed, hpa(onCPU, unknown, "missing request for cpu in container proxy of Pod web"), true},
		"nor a metrics API that is down":        {deployed, hpa(onCPU, unknown, "unable to fetch metrics from resource metrics API"), true},
	} {
		t.Run(name, func(t *testing.T) {
			r := audited(t, "", tc.workload, tc.hpa)

			assert.Equal(t, tc.isFailing, r.has("failing"))
			if !tc.isFailing {
				assert.Equal(t, []string{"HorizontalPodAutoscaler/web has no value for the CPU of the new pods yet"}, r.entries[0].Why)
			}
		})
	}
	t.Run("goes by the template's last writer if no progress is recorded", func(t *testing.T) {
		deploy := wrote("helm", time.Hour)
		deploy.FieldsV1 = fields(`{"f:spec":{"f:template":{}}}`)
		assert.Equal(t, noon.Add(-time.Hour), aDeployment(deploy, wrote("kubectl-edit", 0)).progressed)
	})
}
