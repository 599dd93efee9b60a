package config

import (
	"errors"
	"fmt"
	"slices"

	"go.yaml.in/yaml/v2"
	"sigs.k8s.io/json"
	sigsyaml "sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/spec"
)

// Defaults are decoded as the spec of an AutoScaler is.
type Defaults struct{ v1alpha1.Defaults }

// UnmarshalYAML implements yaml.Unmarshaler.
func (d *Defaults) UnmarshalYAML(unmarshal func(any) error) error {
	var section map[string]any
	if err := unmarshal(&section); err != nil {
		return err
	}
	text, err := yaml.Marshal(section)
	if err != nil {
		return err
	}
	if text, err = sigsyaml.YAMLToJSON(text); err != nil {
		return err
	}
	strict, err := json.UnmarshalStrict(text, &d.Defaults)
	if err = errors.Join(append(strict, err)...); err != nil {
		return fmt.Errorf("defaults: %w", err)
	}
	return nil
}

// validate checks an AutoScaler that has these defaults.
func (d *Defaults) validate() error {
	var errs []error
	inRange := func(name string, value *int32, low, high int32) {
		if value != nil && (*value < low || *value > high) {
			errs = append(errs, fmt.Errorf("defaults.%s: must be from %d to %d", name, low, high))
		}
	}
	b := &d.Behavior
	if d.PollIntervalSeconds != 0 {
		inRange("pollIntervalSeconds", &d.PollIntervalSeconds, 5, 3600)
	}
	inRange("behavior.scaleUpStabilizationSeconds", b.ScaleUpStabilizationSeconds, 0, 3600)
	inRange("behavior.scaleDownStabilizationSeconds", b.ScaleDownStabilizationSeconds, 0, 86400)
	inRange("behavior.scaleDownMinIntervalSeconds", b.ScaleDownMinIntervalSeconds, 0, 86400)
	if b.ScaleUpRate != nil {
		inRange("behavior.scaleUpRate.periodSeconds", &b.ScaleUpRate.PeriodSeconds, 1, 3600)
	}
	errs = append(errs, rulesErrors("defaults.behavior.scaleUp", b.ScaleUp)...)
	errs = append(errs, rulesErrors("defaults.behavior.scaleDown", b.ScaleDown)...)
	if d.ClaimPolicy != "" && d.ClaimPolicy != v1alpha1.ClaimReject && d.ClaimPolicy != v1alpha1.ClaimWait {
		errs = append(errs, fmt.Errorf("defaults.claimPolicy: must be %s or %s", v1alpha1.ClaimReject, v1alpha1.ClaimWait))
	}
	if len(errs) == 0 {
		a := &v1alpha1.AutoScaler{Spec: v1alpha1.AutoScalerSpec{MinReplicas: 1, MaxReplicas: 1, Metrics: []v1alpha1.MetricSpec{{TargetPerReplica: "1"}}}}
		v1alpha1.Default(a, d.Defaults)
		if err := spec.ValidateStored(a); err != nil {
			errs = append(errs, fmt.Errorf("defaults for an AutoScaler's %w", err))
		}
	}
	return errors.Join(errs...)
}

// maxPolicies is the CRD's limit for the policies of one direction.
const maxPolicies = 16

// rulesErrors finds what the CRD would reject in every AutoScaler that gets these rules.
func rulesErrors(path string, rules *v1alpha1.ScalingRules) (errs []error) {
	if rules == nil {
		return nil
	}
	if !slices.Contains([]v1alpha1.PolicySelect{"", v1alpha1.SelectMax, v1alpha1.SelectMin, v1alpha1.SelectDisabled}, rules.SelectPolicy) {
		errs = append(errs, fmt.Errorf("%s.selectPolicy: must be Max, Min or Disabled", path))
	}
	if len(rules.Policies) > maxPolicies {
		errs = append(errs, fmt.Errorf("%s.policies: must have at most %d entries", path, maxPolicies))
	}
	for i, policy := range rules.Policies {
		if policy.Type != v1alpha1.PolicyPods && policy.Type != v1alpha1.PolicyPercent {
			errs = append(errs, fmt.Errorf("%s.policies[%d].type: must be Pods or Percent", path, i))
		}
		if policy.Value < 1 || policy.Value > v1alpha1.MaxReplicasCeiling {
			errs = append(errs, fmt.Errorf("%s.policies[%d].value: must be from 1 to %d", path, i, v1alpha1.MaxReplicasCeiling))
		}
		if policy.PeriodSeconds < 1 || policy.PeriodSeconds > 3600 {
			errs = append(errs, fmt.Errorf("%s.policies[%d].periodSeconds: must be from 1 to 3600", path, i))
		}
	}
	return errs
}
