package webhook

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/webhook/rules"
)

// validateSpec returns the errors in the spec itself and in its use of kinds, MetricProfiles and metrics APIs.
func (v *AutoScalerValidator) validateSpec(ctx context.Context, a *v1alpha1.AutoScaler) (field.ErrorList, error) {
	errs := spec.ValidateAutoScaler(a, v.Limits)
	if _, err := v.Kinds.Of(a.Spec.TargetRef); err != nil {
		errs = append(errs, field.Forbidden(field.NewPath("spec", "targetRef", "kind"), err.Error()))
	}
	for i := range a.Spec.Metrics {
		source := a.Spec.Metrics[i].SourceType()
		if key := v.MetricsAPIs.MissingFor(source); key != "" {
			errs = append(errs, field.Forbidden(field.NewPath("spec", "metrics").Index(i).Child("type"), spec.DisabledMessage(source, key)))
		}
		if source != v1alpha1.MetricTypePrometheus {
			continue
		}
		more, err := v.validateProfile(ctx, a, i)
		if err != nil {
			return nil, err
		}
		errs = append(errs, more...)
	}
	return errs, nil
}

// validateProfile checks whether metric i may use its MetricProfile. It reads live before it refuses. A
// missing profile is only a warning, because the same release may create it later.
func (v *AutoScalerValidator) validateProfile(ctx context.Context, a *v1alpha1.AutoScaler, i int) (field.ErrorList, error) {
	var profile v1alpha1.MetricProfile
	key := types.NamespacedName{Name: a.Spec.Metrics[i].MetricProfileRef}
	err := v.get(ctx, key, &profile)
	errs := profileErrors(a, i, &profile)
	if err == nil && len(errs) > 0 {
		var live v1alpha1.MetricProfile
		err = v.Live.Get(ctx, key, &live)
		errs = profileErrors(a, i, &live)
	}
	if err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return errs, nil
}

func profileErrors(a *v1alpha1.AutoScaler, i int, p *v1alpha1.MetricProfile) field.ErrorList {
	if !p.Allows(a.Namespace) {
		path := field.NewPath("spec", "metrics").Index(i).Child("metricProfileRef")
		return field.ErrorList{field.Forbidden(path, fmt.Sprintf("MetricProfile %q does not allow namespace %q; ask its administrator to add it to allowedNamespaces", p.Name, a.Namespace))}
	}
	return slices.Concat(spec.CheckParameters(a, i, p), spec.CheckActivation(a, i, p), spec.CheckBusy(a, i, p))
}

// evaluateRules adds the errors and warnings of the platform's rules. It looks up the namespace and its
// other AutoScalers only if a rule reads them.
func (v *AutoScalerValidator) evaluateRules(ctx context.Context, old, a *v1alpha1.AutoScaler, r *result) error {
	if v.Rules == nil || a.DecodeError != "" {
		return nil
	}
	req, err := admission.RequestFromContext(ctx)
	if err != nil {
		return err
	}
	in := rules.Input{Object: a, Request: rules.Request{
		Operation: string(req.Operation),
		Username:  req.UserInfo.Username, Groups: req.UserInfo.Groups,
		DryRun: isDryRun(req),
	}}
	if old != nil && old.DecodeError == "" {
		in.OldObject = old
	}
	if v.Rules.Uses(rules.VariableNamespace) {
		var ns corev1.Namespace
		if err := v.Live.Get(ctx, types.NamespacedName{Name: a.Namespace}, &ns); err != nil {
			return err
		}
		in.Namespace = &rules.Namespace{Name: ns.Name, Labels: ns.Labels, Annotations: ns.Annotations}
	}
	if v.Rules.Uses(rules.VariableOthers) {
		var list v1alpha1.AutoScalerList
		if err := v.Cached.List(ctx, &list, client.InNamespace(a.Namespace)); err != nil {
			return err
		}
		in.Others = list.Items
	}
	errs, warnings := v.Rules.Check(ctx, in)
	r.errs = append(r.errs, errs...)
	r.warnings = append(r.warnings, formatEach(warnPlatformRule, warnings)...)
	return nil
}

func isDryRun(req admission.Request) bool { return req.DryRun != nil && *req.DryRun }
