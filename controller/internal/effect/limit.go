package effect

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/condition"
)

// atCPULimit returns a condition if most of the pods that a metric measures cannot use more CPU.
func (in *Input) atCPULimit() (c metav1.Condition, found bool) {
	for i := range in.Metrics.Samples {
		metric, pods := &in.Policy.Metrics[i], in.Metrics.Samples[i].Pods
		if pods == nil || !hasLoadPerPod(*metric) {
			continue
		}
		if _, measured := pods.Average(); 2*pods.AtCPULimit > measured {
			return condition.False(v1alpha1.ReasonPodsAtCPULimit, fmt.Sprintf(
				"most pods are at or near their CPU limit, so metric %q gives only a lower bound of the need, and scaling up may take several rounds; "+
					"raise or remove the limit, or scale on arriving requests too", metric.Name)), true
		}
	}
	return c, false
}
