package spec

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// DisabledMessage tells the author of a metric which value the platform has to set for its type.
func DisabledMessage(t v1alpha1.MetricType, key string) string {
	return fmt.Sprintf("the platform has not enabled metrics of type %s; ask its administrator to set config.%s to true in the chart's values, or use a MetricProfile", t, key)
}

// sourceErrors returns the errors in a metric from the custom or the external metrics API that the schema
// cannot find.
func sourceErrors(path *field.Path, m *v1alpha1.MetricSpec) field.ErrorList {
	path = path.Child(m.SourceField())
	var errs field.ErrorList
	if id := m.SourceMetric(); id != nil {
		errs = identifierErrors(path.Child("metric"), id)
	}
	if m.SourceType() == v1alpha1.MetricTypeObject {
		errs = append(errs, objectErrors(path.Child("describedObject"), &m.Object.DescribedObject)...)
	}
	return errs
}

func identifierErrors(path *field.Path, id *v1alpha1.MetricIdentifier) field.ErrorList {
	errs := segmentErrors(path.Child("name"), id.Name)
	if _, err := metav1.LabelSelectorAsSelector(id.Selector); err != nil {
		errs = append(errs, field.Invalid(path.Child("selector"), field.OmitValueType{}, fmt.Sprintf("is not a label selector: %v", err)))
	}
	return errs
}

func objectErrors(path *field.Path, o *v1alpha1.ObjectReference) field.ErrorList {
	errs := append(segmentErrors(path.Child("kind"), o.Kind), segmentErrors(path.Child("name"), o.Name)...)
	if _, err := schema.ParseGroupVersion(o.APIVersion); err != nil {
		errs = append(errs, field.Invalid(path.Child("apiVersion"), o.APIVersion, "must be a version, or a group and a version such as networking.k8s.io/v1"))
	}
	return errs
}

// segmentErrors checks a name that becomes part of a request's path.
func segmentErrors(path *field.Path, name string) field.ErrorList {
	if name == "" || name == "." || name == ".." || strings.ContainsAny(name, "/%") {
		return field.ErrorList{field.Invalid(path, name, "must be a name without slashes or percent signs; adapters usually take | in place of /")}
	}
	return nil
}
