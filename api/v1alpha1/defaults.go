package v1alpha1

import "cmp"

// Limits are the platform's bounds for every AutoScaler, from the operator's configuration.
type Limits struct {
	// MaxReplicas bounds spec.maxReplicas.
	MaxReplicas int32 `yaml:"maxReplicas"`
}

// DefaultLimits apply without a configuration.
var DefaultLimits = Limits{MaxReplicas: 1000}

// Defaults are the platform's values for fields that an AutoScaler does not set, from the operator's
// configuration. Fields that are not set here either have the built-in default.
//
// +kubebuilder:object:generate=false
type Defaults struct {
	PollIntervalSeconds int32       `json:"pollIntervalSeconds,omitempty"`
	ClaimPolicy         ClaimPolicy `json:"claimPolicy,omitempty"`
	Behavior            Behavior    `json:"behavior"`
}

// Default sets the fields that an AutoScaler does not set.
//
// The webhook does not store the defaults of metrics: kubectl apply compares lists as a whole, so an
// unchanged manifest would be a change.
func Default(a *AutoScaler, d Defaults) {
	if a.DecodeError != "" || a.DeletionTimestamp != nil {
		return
	}
	s := &a.Spec
	s.PollIntervalSeconds = cmp.Or(s.PollIntervalSeconds, d.PollIntervalSeconds, DefaultPollIntervalSeconds)
	s.ClaimPolicy = cmp.Or(s.ClaimPolicy, d.ClaimPolicy, ClaimReject)
	window := new(int32(DefaultScaleDownStabilizationSeconds))
	for i := range s.Metrics {
		m := &s.Metrics[i]
		m.Type = cmp.Or(m.Type, m.SourceType())
		m.MaxAgeSeconds = cmp.Or(m.MaxAgeSeconds, DefaultMaxAgeSeconds)
		if m.Behavior != nil {
			setIfNil(&m.Behavior.ScaleDownStabilizationSeconds, window)
		}
	}
	if s.Behavior == nil {
		s.Behavior = &Behavior{}
	}
	b := s.Behavior
	// Policies override the step fields, so the platform's must not replace an AutoScaler's own steps.
	if b.ScaleUp == nil && b.ScaleUpMaxStep == nil && b.ScaleUpRate == nil {
		b.ScaleUp = d.Behavior.ScaleUp.DeepCopy()
	}
	if b.ScaleDown == nil && b.ScaleDownMaxStep == nil {
		b.ScaleDown = d.Behavior.ScaleDown.DeepCopy()
	}
	setIfNil(&b.ScaleUpMaxStep, d.Behavior.ScaleUpMaxStep)
	setIfNil(&b.ScaleUpRate, d.Behavior.ScaleUpRate)
	setIfNil(&b.ScaleUpStabilizationSeconds, d.Behavior.ScaleUpStabilizationSeconds)
	setIfNil(&b.ScaleDownMaxStep, d.Behavior.ScaleDownMaxStep)
	setIfNil(&b.ScaleDownStabilizationSeconds, cmp.Or(d.Behavior.ScaleDownStabilizationSeconds, window))
	setIfNil(&b.ScaleDownMinIntervalSeconds, d.Behavior.ScaleDownMinIntervalSeconds)
	b.ToleranceUp = cmp.Or(b.ToleranceUp, d.Behavior.ToleranceUp)
	b.ToleranceDown = cmp.Or(b.ToleranceDown, d.Behavior.ToleranceDown)
}

// setIfNil copies the value, so that objects do not share it.
func setIfNil[T any](field **T, value *T) {
	if *field == nil && value != nil {
		*field = new(*value)
	}
}
