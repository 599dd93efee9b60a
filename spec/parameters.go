package spec

import (
	"fmt"
	"maps"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// ParameterError is an error in the parameters of a metric, which only the AutoScaler's author can
// correct.
type ParameterError struct{ Errs field.ErrorList }

// Error implements error.
func (e *ParameterError) Error() string { return e.Errs.ToAggregate().Error() }

// CheckParameters compares the parameters of metric i of an AutoScaler with the ones that its
// profile declares, and the kind of its workload with the ones that the profile supports.
func CheckParameters(a *v1alpha1.AutoScaler, i int, p *v1alpha1.MetricProfile) field.ErrorList {
	metricPath := field.NewPath("spec", "metrics").Index(i)
	if problem := kindProblem(p, targetKind(a)); problem != "" {
		return field.ErrorList{field.Forbidden(metricPath.Child("metricProfileRef"), problem)}
	}
	given, path := a.Spec.Metrics[i].Parameters, metricPath.Child("parameters")
	parameters := ownParameters(&p.Spec)
	var errs field.ErrorList
	names := make([]string, len(parameters))
	for j := range names {
		names[j] = parameters[j].Name
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if !slices.Contains(names, name) {
			errs = append(errs, field.Invalid(path.Key(name), name, fmt.Sprintf("MetricProfile %q has the parameters %v", p.Name, names)))
		}
	}
	for j, name := range names {
		declared := &parameters[j]
		value, ok := given[name]
		switch {
		case ok && !allows(declared, value):
			errs = append(errs, field.Invalid(path.Key(name), value, rule(declared)))
		case !ok && declared.Default == "":
			errs = append(errs, field.Required(path.Key(name), fmt.Sprintf("MetricProfile %q has no default for it; %s", p.Name, rule(declared))))
		}
	}
	return errs
}

func allows(p *v1alpha1.ProfileParameter, value string) bool {
	if p.Pattern == "" {
		return slices.Contains(p.Values, v1alpha1.ParameterValue(value))
	}
	pattern, err := wholeValue(p.Pattern)
	return err == nil && value != "" && pattern.MatchString(value)
}

func rule(p *v1alpha1.ProfileParameter) string {
	if p.Pattern != "" {
		return "the whole value must match " + p.Pattern
	}
	return fmt.Sprintf("it must be one of %v", p.Values)
}

// wholeValue compiles a pattern for the whole value. The pattern must be valid by itself: "a)|(b"
// would otherwise match a value that only begins or ends so.
func wholeValue(pattern string) (*regexp.Regexp, error) {
	if _, err := regexp.Compile(pattern); err != nil {
		return nil, err
	}
	return regexp.Compile(`\A(?:` + pattern + `)\z`)
}

// parameterValues are the values of the AutoScaler, and the defaults of the others.
func parameterValues(m *v1alpha1.MetricSpec, p *v1alpha1.MetricProfile) map[string]string {
	values := make(map[string]string, len(p.Spec.Parameters))
	for i := range p.Spec.Parameters {
		declared := &p.Spec.Parameters[i]
		values[declared.Name] = string(declared.Default)
		if given, ok := m.Parameters[declared.Name]; ok {
			values[declared.Name] = given
		}
	}
	return values
}
