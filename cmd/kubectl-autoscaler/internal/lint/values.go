package lint

import (
	"fmt"
	"math"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// CheckValues finds the bounds and targets of an HPA or a ScaledObject that a cluster rejects. It also returns the
// fields whose value is blank or a variable. Admission checks those of an AutoScaler.
func CheckValues(d *manifest.Document) (findings []Finding, unknown []string) {
	spec := section{"spec", fieldsAt[map[string]any](d, "spec")}
	// An object without a target is probably a patch. The report names both kinds of incomplete objects as not checked.
	if d.LacksPatches || !spec.has("scaleTargetRef") {
		return nil, nil
	}
	c := &valueCheck{document: d}
	switch d.Object.GroupVersionKind().GroupKind() {
	case input.KindNamed(input.KindHPA).GroupKind():
		c.checkHPA(spec)
	case input.KindNamed(input.KindScaledObject).GroupKind():
		c.checkScaledObject(spec)
	}
	return c.findings, c.unknown
}

// section is a map in a document, with its path.
type section struct {
	path   string
	fields map[string]any
}

func (s section) has(key string) bool {
	_, found := s.fields[key]
	return found
}

func (s section) pathOf(key string) string { return s.path + "." + key }

// child has no fields if the value is not a map.
func (s section) child(key string) section {
	fields, _ := s.fields[key].(map[string]any)
	return section{s.pathOf(key), fields}
}

// valueCheck collects the results for one autoscaler.
type valueCheck struct {
	document *manifest.Document
	findings []Finding
	unknown  []string
}

func (c *valueCheck) reject(field, format string, args ...any) {
	message := fmt.Sprintf("the cluster rejects this %s: %s", c.document.Object.GetKind(), fmt.Sprintf(format, args...))
	c.findings = append(c.findings, Finding{Check: InvalidValue, Autoscaler: c.document, Document: c.document, Field: field, Message: message})
}

// literal returns a field's value, unless that is absent, blank or a variable. Pipelines have many notations for
// variables, so any text that does not begin like a number counts as one.
func (c *valueCheck) literal(s section, key string) (value any, isKnown bool) {
	switch value := s.fields[key].(type) {
	case float64, bool:
		return value, true
	case string:
		if strings.IndexAny(value, "+-.0123456789") == 0 && !hasVariable(value) {
			return value, true
		}
	}
	if s.has(key) {
		c.unknown = append(c.unknown, s.pathOf(key))
	}
	return nil, false
}

// integer checks a field and returns its value. That is unknownCount unless the value is valid or absent.
func (c *valueCheck) integer(s section, key string, least, ifAbsent int) int {
	if !s.has(key) {
		return ifAbsent
	}
	value, isKnown := c.literal(s, key)
	number, isNumber := value.(float64)
	switch {
	case !isKnown:
	case !isNumber || number != math.Trunc(number):
		c.reject(s.pathOf(key), "%#v is not an integer; write one, without quotes or a unit", value)
	case number < float64(least) || number > math.MaxInt32:
		c.reject(s.pathOf(key), "%.0f is out of range; write an integer from %d to %d", number, least, math.MaxInt32)
	default:
		return int(number)
	}
	return unknownCount
}

func (c *valueCheck) positiveQuantity(s section, key string) {
	value, isKnown := c.literal(s, key)
	if !isKnown {
		return
	}
	text := fmt.Sprint(value)
	if manifest.IsExtremeQuantity(text) {
		return // parsing it would take minutes, and package check reports it
	}
	if quantity, err := resource.ParseQuantity(text); err != nil || quantity.Sign() <= 0 {
		c.reject(s.pathOf(key), "%s is not a positive quantity; write one, such as 100, 500m or 512Mi", text)
	}
}

func (c *valueCheck) checkOrder(field string, minimum, maximum int) {
	if maximum != unknownCount && minimum > maximum {
		c.reject(field, "the minimum of %d is above the maximum of %d; raise the maximum, or lower the minimum", minimum, maximum)
	}
}

// kedaDefaultMaximum applies without maxReplicaCount.
const kedaDefaultMaximum = 100

// checkScaledObject follows KEDA's CRD and its webhook.
func (c *valueCheck) checkScaledObject(spec section) {
	minimum := c.integer(spec, "minReplicaCount", 0, 0)
	maximum := c.integer(spec, "maxReplicaCount", 1, kedaDefaultMaximum)
	idle := c.integer(spec, "idleReplicaCount", 0, unknownCount)
	c.checkOrder(spec.pathOf("minReplicaCount"), minimum, maximum)
	if minimum == 0 && spec.has("minReplicaCount") {
		minimum = 1 // KEDA compares with the minimum of its HPA
	}
	if minimum != unknownCount && idle >= minimum {
		c.reject(spec.pathOf("idleReplicaCount"), "%d is not below the minimum; raise minReplicaCount, or remove this field", idle)
	}
}
