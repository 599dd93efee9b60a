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
		// These lie just within the last five minutes, and just before them.
		recently = "'2026-11-30T11:55:01Z'"
		earlier  = "'2026-11-30T11:55:00Z'"
	)
	deployed := liveObject("apps/v1", "Deployment", "template: {spec: {containers: [{name: app, resources: {requests: {cpu: 1}}}]}}") +
		"status: {conditions: [{type: Progressing, status: 'True', lastUpdateTime: " + recently + "}]}"
	hpa := func(metrics, current, failure string) string {
		conditions := ""
		if failure != "" {
			conditions = "{type: ScalingActive, status: 'False', lastTransitionTime: " + recently + ", message: '" + failure + "'}"
		}
		return liveObject("autoscaling/v2", "HorizontalPodAutoscaler", "scaleTargetRef: "+webRef+", metrics: ["+metrics+"]") +
			"status: {currentReplicas: 1, currentMetrics: [" + current + "], conditions: [" + conditions + "]}"
	}
	cpuAlone := hpa(onCPU, unknown, setAside)
	withCondition := func(object, condition string) string {
		return strings.Replace(object, "conditions: [", "conditions: ["+condition+", ", 1)
	}
	availableSince := func(when string) string {
		return withCondition(deployed, "{type: Available, status: 'True', lastTransitionTime: "+when+"}")
	}
	neverMeasured := strings.Replace(cpuAlone, recently, earlier, 1)
	onceMeasured := func(status string) string {
		return strings.Replace(withCondition(neverMeasured, "{type: ScalingLimited, status: 'False'}"), "status: {", "status: {"+status+", ", 1)
	}
	// The template has no memory request.
	onUtilizations := onCPU + ", " + strings.ReplaceAll(onCPU, "cpu", "memory")
	for name, tc := range map[string]struct {
		workload, hpa string
		isFailing     bool
	}{
		"excuses CPU alone":                        {deployed, cpuAlone, false},
		"excuses CPU alongside memory":             {deployed, hpa(onBoth, unknown+", "+memory, ""), false},
		"does so if memory asks for fewer pods":    {deployed, hpa(onBoth, unknown+", "+memory, setAside), false},
		"excuses a container's CPU":                {deployed, hpa("{type: ContainerResource, containerResource: {name: cpu, container: app}}", unknown, setAside), false},
		"ends after five minutes":                  {strings.Replace(deployed, "55:01", "55:00", 1), cpuAlone, true},
		"does not take a timeout for progress":     {strings.Replace(deployed, "True", "False", 1), cpuAlone, true},
		"excuses memory if no pod is measured":     {deployed, hpa(onBoth, unknown+", "+unknown, setAside), false},
		"excuses CPU if a webhook adds memory":     {deployed, hpa(onUtilizations, unknown+", "+memory, setAside), false},
		"excuses a workload that became available": {availableSince(recently), neverMeasured, false},
		"excuses one that was stopped":             {deployed, onceMeasured("desiredReplicas: 0"), false},
		"does so after a raise to the minimum":     {deployed, onceMeasured("desiredReplicas: 2, lastScaleTime: " + recently), false},
		"does not excuse an older failure":         {availableSince(earlier), onceMeasured("desiredReplicas: 2, lastScaleTime: " + earlier), true},
		"nor an HPA that never had a sample":       {availableSince(earlier), neverMeasured, true},
		"nor that of a kind without Available":     {deployed, neverMeasured, true},
		"nor memory while CPU is measured":         {deployed, hpa(onBoth, "{type: Resource, resource: {name: cpu}}, "+unknown, ""), true},
		"nor memory without a request":             {deployed, hpa(onUtilizations, unknown+", "+unknown, setAside), true},
		"nor a custom metric named cpu":            {deployed, hpa("{type: Pods, pods: {metric: {name: cpu}}}", unknown, setAside), true},
		"nor a template without a request":         {strings.Replace(deployed, "cpu: 1", "", 1), cpuAlone, true},
		"nor a sidecar without a request":          {deployed, hpa(onCPU, unknown, "missing request for cpu in container proxy of Pod web"), true},
		"nor a metrics API that is down":           {deployed, hpa(onCPU, unknown, "unable to fetch metrics from resource metrics API"), true},
	} {
		t.Run(name, func(t *testing.T) {
			r := audited(t, "", tc.workload, tc.hpa)

			assert.Equal(t, tc.isFailing, r.has("failing"))
			if !tc.isFailing {
				assert.Regexp(t, "HorizontalPodAutoscaler/web has no value for the CPU (and memory )?of the new pods yet", strings.Join(r.entries[0].Why, "; "))
			}
		})
	}
	t.Run("goes by the template's last writer if no progress is recorded", func(t *testing.T) {
		deploy := wrote("helm", time.Hour)
		deploy.FieldsV1 = fields(`{"f:spec":{"f:template":{}}}`)
		assert.Equal(t, noon.Add(-time.Hour), aDeployment(deploy, wrote("kubectl-edit", 0)).progressed)
	})
}
