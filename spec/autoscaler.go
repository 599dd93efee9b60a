package spec

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// ValidateAutoScaler returns the errors that the CRD's schema cannot find: replicas above the
// platform's limit, names and selectors of metrics, times of schedules, and a minimum of 0 from which
// nothing could wake the workload.
func ValidateAutoScaler(a *v1alpha1.AutoScaler, limits v1alpha1.Limits) field.ErrorList {
	path := field.NewPath("spec")
	if a.DecodeError != "" {
		return field.ErrorList{undecodable(a.DecodeError)}
	}
	var errs field.ErrorList
	limit := func(path *field.Path, replicas int32) {
		if replicas > limits.MaxReplicas {
			errs = append(errs, field.Invalid(path, replicas, fmt.Sprintf("the platform allows at most %d replicas; ask its administrator to raise limits.maxReplicas in the operator's configuration", limits.MaxReplicas)))
		}
	}
	limit(path.Child("maxReplicas"), a.Spec.MaxReplicas)
	for i := range a.Spec.Metrics {
		errs = append(errs, sourceErrors(path.Child("metrics").Index(i), &a.Spec.Metrics[i])...)
	}
	if f := a.Spec.Forecast; f != nil {
		if _, err := loadZone(f.TimeZone); err != nil {
			errs = append(errs, field.Invalid(path.Child("forecast", "timeZone"), f.TimeZone, err.Error()))
		}
	}
	for i := range a.Spec.Schedules {
		s, path := &a.Spec.Schedules[i], path.Child("schedules").Index(i)
		limit(path.Child("minReplicas"), value(s.MinReplicas))
		limit(path.Child("maxReplicas"), value(s.MaxReplicas))
		zone, zoneErr := loadZone(s.TimeZone)
		if _, err := startsOf(s, zone); err != nil {
			errs = append(errs, field.Invalid(path.Child("start"), s.Start, err.Error()))
		}
		if zoneErr != nil {
			errs = append(errs, field.Invalid(path.Child("timeZone"), s.TimeZone, zoneErr.Error()))
		}
	}
	return slices.Concat(errs, activationErrors(path, a), busyErrors(path, a))
}

func undecodable(message string) *field.Error {
	return field.Invalid(field.NewPath("spec"), field.OmitValueType{}, "does not match the CRD's schema; apply the object again: "+message)
}

// ValidateStored returns an error if a stored AutoScaler cannot be evaluated, although its schema is
// valid. The platform's limits may have been lowered since it was admitted. They then hold its
// count without switching it off.
func ValidateStored(a *v1alpha1.AutoScaler) error {
	if a.DecodeError != "" {
		return undecodable(a.DecodeError)
	}
	policy, _, err := Policy(a, nil, time.Time{})
	if err == nil && !policy.IsValid() {
		err = errors.New("spec: a number is out of its range")
	}
	return err
}

// IsValid reports whether a stored AutoScaler can be evaluated.
func IsValid(a *v1alpha1.AutoScaler) bool { return ValidateStored(a) == nil }
