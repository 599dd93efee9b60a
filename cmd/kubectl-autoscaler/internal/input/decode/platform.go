// Package decode turns manifests into typed objects, as the API server and admission would.
// Its errors have the position of the field.
package decode

import (
	"cmp"
	"errors"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/spec"
)

// Platform has the operator's defaults and validation.
type Platform struct {
	// Validate checks an object against its CRD's schema.
	Validate func(obj any) field.ErrorList
	Defaults v1alpha1.Defaults
	Limits   v1alpha1.Limits
	// ChartProfiles stand in for the profiles of these names that the files lack.
	ChartProfiles map[string]*v1alpha1.MetricProfile
}

// Prepare decodes, defaults and validates an AutoScaler and its profiles as admission would.
func (p *Platform) Prepare(from *manifest.Document, profiles map[string]*manifest.Document) (*v1alpha1.AutoScaler, []*v1alpha1.MetricProfile, error) {
	a, err := AutoScaler(from)
	if err != nil {
		return nil, nil, err
	}
	a.Namespace = cmp.Or(a.Namespace, metav1.NamespaceDefault)
	v1alpha1.Default(a, p.Defaults)
	if errs := append(p.Validate(a), spec.ValidateAutoScaler(a, p.Limits)...); len(errs) > 0 {
		return nil, nil, withPositions(from, errs)
	}
	used := make([]*v1alpha1.MetricProfile, len(a.Spec.Metrics))
	for i := range used {
		if used[i], err = p.profile(a.Spec.Metrics[i].MetricProfileRef, profiles); err != nil {
			return nil, nil, err
		}
		if used[i] == nil {
			continue
		}
		if errs := spec.CheckParameters(a, i, used[i]); len(errs) > 0 {
			return nil, nil, withPositions(from, errs)
		}
	}
	return a, used, nil
}

// profile returns a profile of the files or else of the chart, or nil.
func (p *Platform) profile(name string, profiles map[string]*manifest.Document) (*v1alpha1.MetricProfile, error) {
	given, ok := profiles[name]
	if !ok || name == "" {
		return p.ChartProfiles[name], nil
	}
	profile, err := decodeProfile(given)
	if err != nil {
		return nil, err
	}
	if errs := append(p.Validate(profile), spec.ValidateMetricProfile(profile)...); len(errs) > 0 {
		return nil, withPositions(given, errs)
	}
	return profile, nil
}

// withPositions prefixes each error with the position of its field.
func withPositions(d *manifest.Document, errs field.ErrorList) error {
	all := make([]error, len(errs))
	for i, err := range errs {
		all[i] = fmt.Errorf("%s: %w", d.Find(err.Field), err)
	}
	return errors.Join(all...)
}
