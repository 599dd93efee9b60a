package decode

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kjson "sigs.k8s.io/json"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// fieldError is a problem with the field at a path.
type fieldError struct{ path, problem string }

func (e *fieldError) Error() string { return e.path + " " + e.problem }

// PositionOf returns the position of the field that an error of this package is about, or else that of the object.
func PositionOf(d *manifest.Document, err error) manifest.Position {
	if invalid, ok := errors.AsType[*fieldError](err); ok {
		return d.Find(invalid.path)
	}
	return d.Position
}

// Strict decodes the value at a path, which is empty for a whole object, and returns the paths of the fields that the
// type does not have. Like the API server it is case-sensitive, so that "Name" cannot override a validated "name".
func Strict(path string, value, into any) (unknown []string, err error) {
	text, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}
	problems, err := kjson.UnmarshalStrict(text, into, kjson.DisallowUnknownFields)
	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		problem := fmt.Sprintf("must be %s (found: %s)", typeName(mismatch.Type), mismatch.Value)
		return nil, &fieldError{strings.TrimPrefix(pathAt(path, text, mismatch.Offset), "."), problem}
	}
	for _, problem := range problems {
		if at, ok := errors.AsType[kjson.FieldError](problem); ok {
			unknown = append(unknown, strings.TrimPrefix(path+"."+at.FieldPath(), "."))
		}
	}
	return unknown, err
}

// typeName describes an expected type in messages.
func typeName(t reflect.Type) string {
	switch t.Kind() {
	case reflect.String:
		return "a string in quotes"
	case reflect.Bool:
		return "true or false without quotes"
	case reflect.Slice, reflect.Array:
		return "a list"
	case reflect.Struct, reflect.Map:
		return "a map"
	default:
		return "a whole number without quotes"
	}
}

// pathAt returns the field path at a byte offset of the JSON.
func pathAt(part string, text []byte, offset int64) string {
	dec := json.NewDecoder(bytes.NewReader(text))
	var find func(path string) (string, bool)
	find = func(path string) (string, bool) {
		token, err := dec.Token()
		if err != nil || dec.InputOffset() >= offset {
			return path, true
		}
		if token != json.Delim('{') && token != json.Delim('[') {
			return "", false
		}
		for i := 0; dec.More(); i++ {
			below := fmt.Sprintf("%s[%d]", path, i)
			if token == json.Delim('{') {
				key, _ := dec.Token() // the next token returns any error again
				below = fmt.Sprintf("%s.%v", path, key)
			}
			if found, ok := find(below); ok {
				return found, true
			}
		}
		_, _ = dec.Token() // the closing one
		return "", false
	}
	path, _ := find(part)
	return path
}

// Into decodes a part of an unstructured object.
func Into[T any](fields any, into *T) error {
	data, err := json.Marshal(fields)
	if err != nil {
		return err
	}
	return json.Unmarshal(data, into)
}

// quantityFields are the fields of all HPA versions that hold a quantity.
var quantityFields = []string{"value", "averageValue", "targetValue", "targetAverageValue", "tolerance"}

// Quantities checks the quantities in a part of an HPA or a ScaledObject. Call it before decoding, which takes minutes
// for an extreme one, and names no field for an invalid one.
func Quantities(path string, value any) error {
	// A label may be called "value" and look like a quantity, as the commit 12e45678 does.
	for path, text := range manifest.Strings(path, value, "matchLabels") {
		key := path[strings.LastIndex(path, ".")+1:]
		if !slices.ContainsFunc(quantityFields, func(name string) bool { return strings.EqualFold(name, key) }) {
			continue
		}
		if manifest.IsExtremeQuantity(text) {
			return &fieldError{path, "is not a valid quantity: it has too many digits"}
		}
		// The metadata of a KEDA trigger is free text, which each scaler parses in its own way.
		if _, err := resource.ParseQuantity(strings.TrimSpace(text)); err != nil && !strings.Contains(path, ".metadata.") {
			return &fieldError{path, "must be a quantity, such as 100 or 500m"}
		}
	}
	return nil
}

// Metadata checks the name and the namespace as the API server does. They are printed in commands that users copy.
func Metadata(u *unstructured.Unstructured) error {
	if err := checkName(u, "name", validation.NameIsDNSSubdomain); err != nil || !HasNamespace(u) {
		return err
	}
	return checkName(u, "namespace", validation.ValidateNamespaceName)
}

// HasNamespace is also true for a namespace that is not a string, which GetNamespace would hide.
func HasNamespace(u *unstructured.Unstructured) bool {
	namespace, _, err := unstructured.NestedFieldNoCopy(u.Object, "metadata", "namespace")
	return err != nil || namespace != nil && namespace != ""
}

func checkName(u *unstructured.Unstructured, key string, valid validation.ValidateNameFunc) error {
	value, _, err := unstructured.NestedFieldNoCopy(u.Object, "metadata", key)
	if err != nil {
		return err
	}
	path := "metadata." + key
	text, isText := value.(string)
	switch {
	case value == nil:
		return &fieldError{path, "is missing"}
	case !isText:
		return &fieldError{path, fmt.Sprintf("is %v, which is not a string: quote it", value)}
	}
	if errs := valid(text, false); len(errs) > 0 {
		return &fieldError{path, fmt.Sprintf("%q: %s", text, strings.Join(errs, "; "))}
	}
	return nil
}
