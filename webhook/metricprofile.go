package webhook

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apiequality "k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/spec"
)

// Warnings about MetricProfiles.
const (
	warnUsersLost       = "spec: %d AutoScaler(s) can no longer use this profile and are not scaled down: %s [profile-users-lost]"
	warnUnknownEndpoint = "spec.endpoint: the operator for %s has no endpoint %q; AutoScalers there are not scaled by this profile [unknown-endpoint]"
	warnBudget          = "spec.budget: is deprecated and has no effect; limit the load with the endpoint's maxConcurrentQueries in the operator's configuration [deprecated-budget]"
	warnEmptyZero       = "spec.onEmpty: with Zero, a service whose series are lost is scaled down as if it were idle; set freshness to prevent that [zero-without-freshness]"
)

// maxListedUsers is how many AutoScalers a warning names.
const maxListedUsers = 3

// MetricProfileValidator admits MetricProfiles.
type MetricProfileValidator struct {
	// Endpoints are the names in the operator's configuration.
	Endpoints []string
	// Cached has the index binding.AutoScalerProfile.
	Cached client.Reader
	// Namespaces that the operator watches; empty: all. MetricProfiles are shared with the operators of
	// other namespaces, which may have other endpoints.
	Namespaces []string
}

// ValidateCreate implements admission.Validator.
func (v *MetricProfileValidator) ValidateCreate(_ context.Context, p *v1alpha1.MetricProfile) (admission.Warnings, error) {
	if errs := v.validate(p); len(errs) > 0 {
		return nil, invalidError("MetricProfile", p.Name, errs)
	}
	return v.warnings(p), nil
}

// ValidateUpdate implements admission.Validator.
func (v *MetricProfileValidator) ValidateUpdate(ctx context.Context, old, p *v1alpha1.MetricProfile) (admission.Warnings, error) {
	if p.DeletionTimestamp != nil || old.DecodeError == p.DecodeError && apiequality.Semantic.DeepEqual(old.Spec, p.Spec) {
		return nil, nil
	}
	known := v.validate(old)
	// Errors do not quote the query, so those of a changed query can look like the old ones.
	for path, changed := range map[string]bool{
		"spec.query":            old.Spec.Query != p.Spec.Query,
		"spec.arrivalRateQuery": old.Spec.ArrivalRateQuery != p.Spec.ArrivalRateQuery,
		"spec.perPod.query":     perPodQuery(old) != perPodQuery(p),
		"spec.freshness.query":  freshnessQuery(old) != freshnessQuery(p),
	} {
		known = slices.DeleteFunc(known, func(err *field.Error) bool { return changed && err.Field == path })
	}
	if errs := newErrors(v.validate(p), known); len(errs) > 0 {
		return nil, invalidError("MetricProfile", p.Name, errs)
	}
	return append(v.usersLost(ctx, old, p), v.warnings(p)...), nil
}

func perPodQuery(p *v1alpha1.MetricProfile) string {
	if p.Spec.PerPod == nil {
		return ""
	}
	return p.Spec.PerPod.Query
}

func freshnessQuery(p *v1alpha1.MetricProfile) string {
	if p.Spec.Freshness == nil {
		return ""
	}
	return p.Spec.Freshness.Query
}

// ValidateDelete implements admission.Validator. It is never called: a webhook for deletes would
// prevent them while the operator is down.
func (v *MetricProfileValidator) ValidateDelete(context.Context, *v1alpha1.MetricProfile) (admission.Warnings, error) {
	return nil, nil
}

func (v *MetricProfileValidator) validate(p *v1alpha1.MetricProfile) field.ErrorList {
	errs := spec.ValidateMetricProfile(p)
	if !spec.AcceptsUnscopedQueries(p) {
		errs = append(errs, spec.UnscopedQueries(p)...)
	}
	if len(v.Namespaces) == 0 && p.DecodeError == "" && !slices.Contains(v.Endpoints, p.Spec.Endpoint) {
		unknown := field.NotSupported(field.NewPath("spec", "endpoint"), p.Spec.Endpoint, v.Endpoints)
		if len(v.Endpoints) == 0 {
			unknown.Detail = "the operator has no endpoints; add this one to the chart's config.endpoints"
		}
		errs = append(errs, unknown)
	}
	return errs
}

func (v *MetricProfileValidator) warnings(p *v1alpha1.MetricProfile) (warnings admission.Warnings) {
	if len(v.Namespaces) > 0 && !slices.Contains(v.Endpoints, p.Spec.Endpoint) {
		warnings = append(warnings, fmt.Sprintf(warnUnknownEndpoint, strings.Join(v.Namespaces, ", "), p.Spec.Endpoint))
	}
	if p.Spec.OnEmpty == v1alpha1.EmptyZero && p.Spec.Freshness == nil {
		warnings = append(warnings, warnEmptyZero)
	}
	if p.Spec.Budget != 0 { //nolint:staticcheck // this is the warning about the deprecated field
		warnings = append(warnings, warnBudget)
	}
	return warnings
}

// usersLost warns about the AutoScalers that may use a profile before its update, but not after it.
func (v *MetricProfileValidator) usersLost(ctx context.Context, old, p *v1alpha1.MetricProfile) admission.Warnings {
	if v.Cached == nil || apiequality.Semantic.DeepEqual(old.Spec, p.Spec) {
		return nil
	}
	var users v1alpha1.AutoScalerList
	if err := v.Cached.List(ctx, &users, client.MatchingFields{binding.AutoScalerProfile: p.Name}, client.UnsafeDisableDeepCopy); err != nil {
		log.FromContext(ctx).Error(err, "the AutoScalers of a MetricProfile cannot be listed for warnings")
		return nil
	}
	var lost []string
	for i := range users.Items {
		if a := &users.Items[i]; mayUse(a, old) && !mayUse(a, p) {
			lost = append(lost, a.Namespace+"/"+a.Name)
		}
	}
	if len(lost) == 0 {
		return nil
	}
	slices.Sort(lost)
	listed := strings.Join(lost[:min(maxListedUsers, len(lost))], ", ")
	if more := len(lost) - maxListedUsers; more > 0 {
		listed += fmt.Sprintf(" and %d more", more)
	}
	return admission.Warnings{fmt.Sprintf(warnUsersLost, len(lost), listed)}
}

func mayUse(a *v1alpha1.AutoScaler, p *v1alpha1.MetricProfile) bool {
	for i := range a.Spec.Metrics {
		if a.Spec.Metrics[i].MetricProfileRef == p.Name && len(profileErrors(a, i, p)) > 0 {
			return false
		}
	}
	return true
}
