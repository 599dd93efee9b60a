package v1alpha1

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kjson "k8s.io/apimachinery/pkg/util/json"
)

// One object that does not match its Go type would make the decoding of a whole list fail. So each kind
// keeps the error for its spec in DecodeError. An invalid status is dropped, because the operator
// writes it again.

// UnmarshalJSON implements json.Unmarshaler.
func (a *AutoScaler) UnmarshalJSON(data []byte) error {
	*a = AutoScaler{}
	spec, status, err := decodeObject(data, &a.TypeMeta, &a.ObjectMeta)
	a.Spec, a.DecodeError = decodePart(spec, AutoScalerSpec{MinReplicas: DefaultMinReplicas})
	a.Status, _ = decodePart(status, AutoScalerStatus{})
	return err
}

// UnmarshalJSON implements json.Unmarshaler.
func (p *MetricProfile) UnmarshalJSON(data []byte) error {
	*p = MetricProfile{}
	spec, _, err := decodeObject(data, &p.TypeMeta, &p.ObjectMeta)
	p.Spec, p.DecodeError = decodePart(spec, MetricProfileSpec{})
	return err
}

// UnmarshalJSON implements json.Unmarshaler.
func (b *ScaleBinding) UnmarshalJSON(data []byte) error {
	*b = ScaleBinding{}
	spec, status, err := decodeObject(data, &b.TypeMeta, &b.ObjectMeta)
	b.Spec, b.DecodeError = decodePart(spec, ScaleBindingSpec{})
	b.Status, _ = decodePart(status, ScaleBindingStatus{})
	return err
}

// UnmarshalJSON implements json.Unmarshaler. It accepts numbers for targetPerReplica and the thresholds.
func (m *MetricSpec) UnmarshalJSON(data []byte) error {
	type plain MetricSpec
	var decoded struct {
		plain
		TargetPerReplica    Quantity `json:"targetPerReplica"`
		ActivationThreshold Quantity `json:"activationThreshold"`
		BusyThreshold       Quantity `json:"busyThreshold"`
	}
	if err := kjson.Unmarshal(data, &decoded); err != nil {
		return err
	}
	*m = MetricSpec(decoded.plain)
	m.TargetPerReplica, m.ActivationThreshold = string(decoded.TargetPerReplica), string(decoded.ActivationThreshold)
	m.BusyThreshold = string(decoded.BusyThreshold)
	return nil
}

// UnmarshalJSON implements json.Unmarshaler. A number is kept as it is written.
func (q *Quantity) UnmarshalJSON(data []byte) error {
	if len(data) > 0 && (data[0] == '-' || data[0] >= '0' && data[0] <= '9') {
		*q = Quantity(data)
		return nil
	}
	return kjson.Unmarshal(data, (*string)(q))
}

// decodeObject returns spec and status encoded.
func decodeObject(data []byte, tm *metav1.TypeMeta, om *metav1.ObjectMeta) (spec, status []byte, err error) {
	var parts struct {
		metav1.TypeMeta   `json:",inline"`
		metav1.ObjectMeta `json:"metadata"`
		Spec              json.RawMessage `json:"spec"`
		Status            json.RawMessage `json:"status"`
	}
	if err := kjson.Unmarshal(data, &parts); err != nil {
		return nil, nil, err
	}
	*tm, *om = parts.TypeMeta, parts.ObjectMeta
	return parts.Spec, parts.Status, nil
}

// decodePart decodes into part, which holds the defaults of omitted fields.
func decodePart[T any](raw []byte, part T) (T, string) {
	var none T
	if len(raw) == 0 {
		return none, ""
	}
	if err := kjson.Unmarshal(raw, &part); err != nil {
		return none, err.Error()
	}
	return part, ""
}
