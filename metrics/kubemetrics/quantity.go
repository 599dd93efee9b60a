package kubemetrics

import (
	"bytes"
	"math"
	"regexp"
	"strconv"

	"k8s.io/apimachinery/pkg/api/resource"
)

// boundedQuantity limits the digits and the exponent, on which the cost of parsing depends.
var boundedQuantity = regexp.MustCompile(`^[+-]?(\d{1,40}(\.\d{0,40})?|\.\d{1,40})([eE][+-]?\d{1,3}|[A-Za-z]{0,2})$`)

// quantity is a Kubernetes quantity in a response. The zero value is one that is missing or cannot be
// used.
type quantity struct {
	value float64
	valid bool
}

// UnmarshalJSON implements json.Unmarshaler. It never fails, so that a bad value affects only its own
// pod.
func (q *quantity) UnmarshalJSON(raw []byte) error {
	*q = parseQuantity(bytes.TrimSpace(bytes.Trim(raw, `"`)))
	return nil
}

func parseQuantity(text []byte) quantity {
	if !boundedQuantity.Match(text) {
		return quantity{}
	}
	parsed, err := resource.ParseQuantity(string(text))
	if err != nil {
		return quantity{}
	}
	// AsApproximateFloat64 would turn 300m into more than 0.3, which can round up to another replica.
	value, err := strconv.ParseFloat(parsed.AsDec().String(), 64)
	return quantity{value: value, valid: err == nil && !math.IsInf(value, 0)}
}

// isLoad reports whether the quantity is a number of at least 0.
func (q quantity) isLoad() bool { return q.valid && q.value >= 0 }
