package decode

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// strictSpec hides the decoder of MetricSpec, which reports neither unknown fields nor where a type is wrong.
type strictSpec struct {
	v1alpha1.AutoScalerSpec
	Metrics []struct {
		plainMetric
		TargetPerReplica    v1alpha1.Quantity `json:"targetPerReplica"`
		ActivationThreshold v1alpha1.Quantity `json:"activationThreshold"`
		BusyThreshold       v1alpha1.Quantity `json:"busyThreshold"`
	} `json:"metrics"`
}

type plainMetric v1alpha1.MetricSpec

// AutoScaler decodes an AutoScaler without defaulting or validating its spec.
func AutoScaler(d *manifest.Document) (*v1alpha1.AutoScaler, error) {
	specJSON, err := json.Marshal(d.Object.Object["spec"])
	if err != nil {
		return nil, err
	}
	if errs := v1alpha1.UnquotedFractions(specJSON); len(errs) > 0 {
		return nil, withPositions(d, errs)
	}
	var errs []error
	for _, hint := range v1alpha1.NumberHints(specJSON) {
		path, _, _ := strings.Cut(hint, ": ")
		errs = append(errs, fmt.Errorf("%s: %s", d.Find(path), hint))
	}
	a := &v1alpha1.AutoScaler{TypeMeta: typeMeta(d), Spec: v1alpha1.AutoScalerSpec{MinReplicas: v1alpha1.DefaultMinReplicas}}
	if err := errors.Join(append(errs, decode(d, &a.ObjectMeta, &strictSpec{}))...); err != nil {
		return nil, err
	}
	return a, Into(d.Object.Object["spec"], &a.Spec)
}

func decodeProfile(d *manifest.Document) (*v1alpha1.MetricProfile, error) {
	p := &v1alpha1.MetricProfile{TypeMeta: typeMeta(d)}
	return p, decode(d, &p.ObjectMeta, &p.Spec)
}

func typeMeta(d *manifest.Document) metav1.TypeMeta {
	return metav1.TypeMeta{APIVersion: d.Object.GetAPIVersion(), Kind: d.Object.GetKind()}
}

// decode rejects unknown fields, so that a typo is not silently ignored.
func decode(d *manifest.Document, meta *metav1.ObjectMeta, objectSpec any) error {
	if len(d.Duplicates) > 0 {
		return fmt.Errorf("%s: %s is duplicated", d.Duplicates[0].Position, d.Duplicates[0].Field)
	}
	if err := Metadata(d.Object); err != nil {
		return fmt.Errorf("%s: %w", PositionOf(d, err), err)
	}
	if _, err := Strict("metadata", d.Object.Object["metadata"], meta); err != nil {
		return fmt.Errorf("%s: %w", PositionOf(d, err), err)
	}
	unknown, err := Strict("spec", d.Object.Object["spec"], objectSpec)
	if err != nil {
		return fmt.Errorf("%s: %w", PositionOf(d, err), err)
	}
	var errs []error
	for _, path := range unknown {
		errs = append(errs, fmt.Errorf("%s: unknown field %s", d.Find(path), path))
	}
	return errors.Join(errs...)
}
