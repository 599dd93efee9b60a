package lint

import (
	"fmt"
	"slices"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// metricsAnnotation has the metrics of an HPA in autoscaling/v1.
const metricsAnnotation = "autoscaling.alpha.kubernetes.io/metrics"

// metricSources has, for each source of an HPA's metric, the fields of which its target needs one.
var metricSources = []struct {
	key     string
	targets []string
	// allowsBoth is true if the target may have several of those fields.
	allowsBoth bool
}{
	{key: "resource", targets: []string{"averageUtilization", "averageValue"}},
	{key: "containerResource", targets: []string{"averageUtilization", "averageValue"}},
	{key: "pods", targets: []string{"averageValue"}},
	{key: "object", targets: []string{"value", "averageValue"}, allowsBoth: true},
	{key: "external", targets: []string{"value", "averageValue"}},
}

// checkHPA follows the API server's validation.
func (c *valueCheck) checkHPA(spec section) {
	if !spec.has("maxReplicas") {
		c.reject(spec.path, "it has no maxReplicas; add that field")
	}
	minimum := c.integer(spec, "minReplicas", 0, 1)
	maximum := c.integer(spec, "maxReplicas", 1, unknownCount)
	c.checkOrder(spec.pathOf("minReplicas"), minimum, maximum)
	if minimum == 0 && !c.mayScaleToZero(spec) {
		c.reject(spec.pathOf("minReplicas"), "a minimum of 0 needs an Object or External metric; raise it to 1, or add such a metric")
	}
	switch c.document.Object.GroupVersionKind().Version {
	case "v1":
		c.integer(spec, "targetCPUUtilizationPercentage", 1, unknownCount)
	case "v2", "v2beta2":
		for _, metric := range metricsOf(spec) {
			c.checkMetric(metric)
		}
	}
}

func metricsOf(spec section) []section {
	items, _ := spec.fields["metrics"].([]any)
	metrics := make([]section, len(items))
	for i, item := range items {
		fields, _ := item.(map[string]any)
		metrics[i] = section{fmt.Sprintf("%s[%d]", spec.pathOf("metrics"), i), fields}
	}
	return metrics
}

// mayScaleToZero gives the benefit of the doubt to metrics in a variable or in an annotation, and to the cluster's
// feature gate HPAScaleToZero.
func (c *valueCheck) mayScaleToZero(spec section) bool {
	hasUnreadMetrics := textAt(c.document, "spec", "metrics") != "" || textAt(c.document, "metadata", "annotations", metricsAnnotation) != ""
	return hasUnreadMetrics || slices.ContainsFunc(metricsOf(spec), func(metric section) bool {
		return metric.fields == nil || metric.has("object") || metric.has("external")
	})
}

func (c *valueCheck) checkMetric(metric section) {
	for _, kind := range metricSources {
		source := metric.child(kind.key)
		target := source.child("target")
		if source.fields == nil {
			continue
		}
		if source.has("target") && target.fields == nil {
			c.unknown = append(c.unknown, target.path)
			continue
		}
		isSet := func(key string) bool { return target.fields[key] != nil }
		switch {
		case !slices.ContainsFunc(kind.targets, target.has):
			c.reject(target.path, "the metric has no target; set %s here", human.List(kind.targets, " or "))
		case len(kind.targets) > 1 && !kind.allowsBoth && every(kind.targets, isSet):
			c.reject(target.path, "the target has both %s; remove one", human.List(kind.targets, " and "))
		case !isTargetType(target.fields["type"]):
			c.reject(target.pathOf("type"), "the target has no valid type; write Utilization, Value or AverageValue")
		}
		c.integer(target, "averageUtilization", 1, unknownCount)
		c.positiveQuantity(target, "averageValue")
		c.positiveQuantity(target, "value")
	}
}

// isTargetType accepts a variable too.
func isTargetType(value any) bool {
	text, _ := value.(string)
	return hasVariable(text) || slices.Contains([]string{"Utilization", "Value", "AverageValue"}, text)
}
