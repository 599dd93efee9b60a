package convert

import (
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
)

// decodeSource decodes the source without its status, and notes the fields that T does not have.
func decodeSource[T any](d *Draft) (*T, error) {
	fields := maps.Clone(d.Source.Object)
	delete(fields, "status")
	if err := decode.Quantities("spec", fields["spec"]); err != nil {
		return nil, err
	}
	var decoded T
	unknown, err := decode.Strict("", fields, &decoded)
	d.UnknownFields = append(d.UnknownFields, unknown...)
	for _, path := range unknown {
		d.note(NeedsReview, "The source has an unknown field %q, which is not translated. Check its spelling and indentation, and whether %s has it.", path, d.Source.GetAPIVersion())
	}
	return &decoded, err
}

// decodeAnnotation decodes the JSON in an annotation, if it exists. As in Kubernetes, keys are case-insensitive.
func decodeAnnotation[T any](d *Draft, key string) (decoded T, err error) {
	text, found := d.Source.GetAnnotations()[key]
	if !found {
		return decoded, nil
	}
	// Going through an untyped value bounds the exponents of unquoted numbers too.
	var value any
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		return decoded, fmt.Errorf("annotation %s is not valid JSON: %w", key, err)
	}
	if err := decode.Quantities("", value); err != nil {
		return decoded, fmt.Errorf("annotation %s: %w", key, err)
	}
	data, err := json.Marshal(value)
	if err == nil {
		err = json.Unmarshal(data, &decoded)
	}
	if err != nil {
		return decoded, fmt.Errorf("annotation %s: %w", key, err)
	}
	strict := json.NewDecoder(strings.NewReader(string(data)))
	strict.DisallowUnknownFields()
	if problem := strict.Decode(new(T)); problem != nil {
		d.note(NeedsReview, "Annotation %s has an %s, which is not translated.", key, strings.TrimPrefix(problem.Error(), "json: "))
	}
	return decoded, nil
}
