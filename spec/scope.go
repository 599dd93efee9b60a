package spec

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// UnscopedQuery is the name of the check that [UnscopedQueries] makes.
const UnscopedQuery = "unscoped-query"

// UnscopedQueries returns an error for each query that selects by the workload's name in all namespaces.
// It is no part of [ValidateMetricProfile], so that a stored profile keeps scaling.
func UnscopedQueries(p *v1alpha1.MetricProfile) field.ErrorList {
	s := &p.Spec
	if s.RequireNamespaceMatcher {
		return nil // ValidateMetricProfile has the stricter rule
	}
	var errs field.ErrorList
	parameters := queryLimits(p).Parameters
	check := func(path *field.Path, query string) {
		if selector, found := prometheus.UnscopedSelector(query, parameters); found {
			errs = append(errs, field.Forbidden(path, fmt.Sprintf(
				"selector %s also reads the workloads of that name in other namespaces; add namespace=$namespace, "+
					"or if the series have no namespace, annotate the profile with %s: REASON",
				selector, v1alpha1.AcceptAnnotationPrefix+UnscopedQuery)))
		}
	}
	path := field.NewPath("spec")
	check(path.Child("query"), s.Query)
	check(path.Child("arrivalRateQuery"), s.ArrivalRateQuery)
	if s.Freshness != nil {
		check(path.Child("freshness", "query"), s.Freshness.Query)
	}
	if s.PerPod != nil {
		check(path.Child("perPod", "query"), s.PerPod.Query)
	}
	return errs
}

// AcceptsUnscopedQueries reports whether the profile's author has given a reason for such queries.
func AcceptsUnscopedQueries(p *v1alpha1.MetricProfile) bool {
	return strings.TrimSpace(p.Annotations[v1alpha1.AcceptAnnotationPrefix+UnscopedQuery]) != ""
}
