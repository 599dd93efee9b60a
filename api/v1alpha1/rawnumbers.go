package v1alpha1

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// The schema rejects every malformed number, but for a field that takes both integers and strings it can
// only quote a type or a regular expression. The functions of this file say what to write instead.

// numberFields lists the fields of a spec that hold a number in a string, and those that lead to them,
// by the name of their parent.
var numberFields = map[string][]string{
	"spec":              {"metrics", "behavior"},
	"metrics":           {"targetPerReplica", "activationThreshold", "busyThreshold", "resource", "containerResource", "pods", "object", "external", "behavior"},
	"resource":          {"target"},
	"containerResource": {"target"},
	"pods":              {"target"},
	"object":            {"target"},
	"external":          {"target"},
	"target":            {"value", "averageValue"},
	"behavior":          {"toleranceUp", "toleranceDown", "scaleUpMaxStep", "scaleDownMaxStep", "scaleUpRate"},
	"scaleUpRate":       {"maxReplicas"},
}

// rawNumber is one of those fields as it was written.
type rawNumber struct {
	path *field.Path
	name string
	raw  json.RawMessage
}

func (n rawNumber) isStep() bool {
	return n.name == "scaleUpMaxStep" || n.name == "scaleDownMaxStep" || n.name == "maxReplicas"
}

func (n rawNumber) isShare() bool { return n.name == "toleranceUp" || n.name == "toleranceDown" }

// check returns the error of a quantity, share, threshold or step.
func (n rawNumber) check(text string) (err error) {
	switch {
	case n.isStep():
		_, _, err = ParseStep(intstr.FromString(text))
	case n.isShare():
		_, err = ParseShare(text)
	case n.name == "busyThreshold":
		err = checkBusyThreshold(text)
	case n.name == "activationThreshold":
		_, err = ParseThreshold(text)
	default:
		_, err = ParsePositiveDecimal(text)
	}
	return err
}

// checkBusyThreshold has its own error for a percent sign, because a threshold can be a percentage.
func checkBusyThreshold(text string) error {
	number, isPercent := strings.CutSuffix(text, "%")
	if _, err := ParseThreshold(number); err != nil || !isPercent {
		return err
	}
	return fmt.Errorf("must not have a percent sign: with a Utilization target, write %s; otherwise use the metric's own unit, such as 200m for CPU", number)
}

// UnquotedFractions returns an error for each fraction that is written as a number in the JSON of an
// AutoScaler's spec.
func UnquotedFractions(specJSON []byte) field.ErrorList {
	var errs field.ErrorList
	for _, n := range rawNumbers(field.NewPath("spec"), "spec", specJSON) {
		var number float64
		if n.isStep() || json.Unmarshal(n.raw, &number) != nil || number == math.Trunc(number) {
			continue
		}
		detail := fmt.Sprintf("a fraction must be quoted: write %q", n.raw)
		if err := n.check(string(n.raw)); err != nil { // quotes would not help
			detail = err.Error()
		}
		errs = append(errs, field.Invalid(n.path, number, detail))
	}
	return errs
}

// NumberHints returns the accepted form of each quantity and step that is a malformed string in the JSON
// of an AutoScaler's spec. They are shown alongside the schema's errors.
func NumberHints(specJSON []byte) []string {
	var hints []string
	for _, n := range rawNumbers(field.NewPath("spec"), "spec", specJSON) {
		var text *string
		if n.isShare() || json.Unmarshal(n.raw, &text) != nil || text == nil {
			continue
		}
		if err := n.check(*text); err != nil {
			hints = append(hints, fmt.Sprintf("%s: %v", n.path, err))
		}
	}
	return hints
}

// rawNumbers ignores objects and lists of the wrong type, which the schema reports.
func rawNumbers(path *field.Path, name string, raw json.RawMessage) []rawNumber {
	if numberFields[name] == nil {
		return []rawNumber{{path, name, raw}}
	}
	var fields map[string]json.RawMessage
	if json.Unmarshal(raw, &fields) != nil {
		return nil
	}
	var numbers []rawNumber
	for _, child := range numberFields[name] {
		var items []json.RawMessage
		if child != "metrics" || json.Unmarshal(fields[child], &items) != nil {
			numbers = append(numbers, rawNumbers(path.Child(child), child, fields[child])...)
		}
		for i, item := range items {
			numbers = append(numbers, rawNumbers(path.Child(child).Index(i), child, item)...)
		}
	}
	return numbers
}
