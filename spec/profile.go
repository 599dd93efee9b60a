package spec

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// ValidateMetricProfile returns the errors that the CRD's schema cannot find: those of patterns and
// queries.
func ValidateMetricProfile(p *v1alpha1.MetricProfile) field.ErrorList {
	if p.DecodeError != "" {
		return field.ErrorList{undecodable(p.DecodeError)}
	}
	var errs field.ErrorList
	path, s := field.NewPath("spec"), &p.Spec
	if s.Series == v1alpha1.SeriesPerTarget && s.RequireNamespaceMatcher {
		errs = append(errs, field.Invalid(path.Child("requireNamespaceMatcher"), true,
			"a query with series PerTarget covers all namespaces and cannot contain namespace=$namespace; remove this field, because each AutoScaler gets only the series of its own namespace and workload"))
	}
	if s.Series != v1alpha1.SeriesPerTarget && s.MaxSeries != 0 {
		errs = append(errs, field.Forbidden(path.Child("maxSeries"), "applies only to series PerTarget; remove it, because any other query returns one series"))
	}
	for i := range s.Parameters {
		errs = append(errs, patternErrors(path.Child("parameters").Index(i), &s.Parameters[i])...)
	}
	errs = append(errs, kindParameterErrors(path.Child("parameters"), s)...)
	limits := queryLimits(p)
	found := queryErrors(path.Child("query"), s.Query, limits)
	if s.ArrivalRateQuery != "" {
		found = append(found, queryErrors(path.Child("arrivalRateQuery"), s.ArrivalRateQuery, limits)...)
	}
	if s.Freshness != nil {
		found = append(found, queryErrors(path.Child("freshness", "query"), s.Freshness.Query, limits)...)
	}
	if s.PerPod != nil {
		limits.PodLabel = podLabel(s.PerPod)
		found = append(found, queryErrors(path.Child("perPod", "query"), s.PerPod.Query, limits)...)
	}
	placeholders := placeholdersOf(s)
	for i := range s.Parameters {
		// A misspelled placeholder is an error of the query.
		if name := s.Parameters[i].Name; len(found) == 0 && !slices.Contains(placeholders, "$"+name) {
			errs = append(errs, field.Invalid(path.Child("parameters").Index(i).Child("name"), name, fmt.Sprintf("no query has $%s; use it in one, or leave the parameter out", name)))
		}
	}
	return append(errs, found...)
}

var placeholder = regexp.MustCompile(`\$\w+`)

// placeholdersOf returns the placeholders in all queries of a profile, each with its dollar sign.
func placeholdersOf(s *v1alpha1.MetricProfileSpec) []string {
	queries := s.Query + "\n" + s.ArrivalRateQuery
	if s.Freshness != nil {
		queries += "\n" + s.Freshness.Query
	}
	if s.PerPod != nil {
		queries += "\n" + s.PerPod.Query
	}
	return placeholder.FindAllString(queries, -1)
}

func patternErrors(path *field.Path, p *v1alpha1.ProfileParameter) field.ErrorList {
	if p.Pattern == "" {
		return nil
	}
	err := prometheus.CheckPattern(p.Pattern)
	if err == nil {
		_, err = wholeValue(p.Pattern)
	}
	if err != nil {
		return field.ErrorList{field.Invalid(path.Child("pattern"), p.Pattern, fmt.Sprintf("is not a valid regular expression (RE2): %v", err))}
	}
	if p.Default != "" && !allows(p, string(p.Default)) {
		return field.ErrorList{field.Invalid(path.Child("default"), p.Default, rule(p))}
	}
	return nil
}

func queryLimits(p *v1alpha1.MetricProfile) prometheus.QueryLimits {
	limits := prometheus.QueryLimits{MaxRange: seconds(cmp.Or(p.Spec.MaxRangeSeconds, v1alpha1.DefaultMaxRangeSeconds))}
	if p.Spec.Series == v1alpha1.SeriesPerTarget {
		limits.Series = seriesLabels(&p.Spec)
	} else {
		limits.RequireNamespaceMatcher = p.Spec.RequireNamespaceMatcher
	}
	for _, parameter := range ownParameters(&p.Spec) {
		limits.Parameters = append(limits.Parameters, parameter.Name)
	}
	if setsKind(&p.Spec) {
		limits.Parameters = append(limits.Parameters, kindPlaceholder)
	}
	return limits
}

func queryErrors(path *field.Path, query string, limits prometheus.QueryLimits) field.ErrorList {
	var errs field.ErrorList
	for _, err := range prometheus.CheckQuery(query, limits) {
		if !slices.Contains(limits.Parameters, kindPlaceholder) && slices.Contains(placeholder.FindAllString(query, -1), "$"+kindPlaceholder) {
			err = fmt.Errorf("%w; to use $%s, set targetKinds", err, kindPlaceholder)
		}
		// field.Invalid would repeat the whole query for every error.
		errs = append(errs, &field.Error{Type: field.ErrorTypeInvalid, Field: path.String(), BadValue: field.OmitValueType{}, Detail: err.Error()})
	}
	return errs
}
