package webhook

import (
	"fmt"
	"slices"

	apiequality "k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// maxSelectorBytes bounds a metric's selector, which the operator caches and sends with every query. It leaves
// room for over 200 values of the maximum length.
const maxSelectorBytes = 16 << 10

// selectorErrors rejects large selectors that the stored AutoScaler does not have. The limit is neither in the schema
// nor in spec, where it would invalidate stored objects. old is nil on create.
func selectorErrors(old, a *v1alpha1.AutoScaler) field.ErrorList {
	var errs field.ErrorList
	for i := range a.Spec.Metrics {
		metric := &a.Spec.Metrics[i]
		id := metric.SourceMetric()
		if id == nil || id.Selector.Size() <= maxSelectorBytes || hasSelector(old, id.Selector) {
			continue
		}
		path := field.NewPath("spec", "metrics").Index(i).Child(metric.SourceField(), "metric", "selector")
		errs = append(errs, field.Forbidden(path, fmt.Sprintf(
			"has %d bytes, and the limit is %d; select the series by fewer labels or values", id.Selector.Size(), maxSelectorBytes)))
	}
	return errs
}

func hasSelector(a *v1alpha1.AutoScaler, selector *metav1.LabelSelector) bool {
	return a != nil && slices.ContainsFunc(a.Spec.Metrics, func(metric v1alpha1.MetricSpec) bool {
		id := metric.SourceMetric()
		return id != nil && apiequality.Semantic.DeepEqual(id.Selector, selector)
	})
}
