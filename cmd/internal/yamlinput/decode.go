package yamlinput

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v2"
)

// ReadFile reads a small file or a pipe. Its errors name the path.
func ReadFile(path string) ([]byte, error) {
	file, err := os.Open(path) //nolint:gosec // the file that the user named
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, MaxBytes+1))
	if len(text) > MaxBytes {
		return nil, fmt.Errorf("%s: the file is larger than %d MiB; check the path", path, MaxBytes>>20)
	}
	return text, err
}

// CheckSingle is like Check, and also rejects a second document, which the YAML library would ignore.
func CheckSingle(text []byte) error {
	if err := Check(text); err != nil {
		return err
	}
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for isFirst := true; ; isFirst = false {
		var document any
		switch err := decoder.Decode(&document); {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return withoutTypes(err)
		case !isFirst && document != nil:
			return errors.New("the file has several YAML documents; merge them into one")
		}
	}
}

// Decode reads a configuration file over the defaults in into. Unknown fields are errors.
func Decode[T any](text []byte, into *T) error {
	if err := CheckSingle(text); err != nil {
		return err
	}
	err := yaml.UnmarshalStrict(text, into)
	if err == nil {
		return nil
	}
	var document any
	_ = yaml.Unmarshal(text, &document) // CheckSingle has decoded it
	return cmp.Or(findWrongType("", document, fitsType[T]), withoutTypes(err))
}

// goTypes are the parts of an error of the YAML package that name types of this program.
var goTypes = regexp.MustCompile(`(already set) in (type|map|struct) \S+|^yaml: (unmarshal errors:)?\s*`)

// unknownField is the YAML package's error for one, which reads as if a field were missing.
var unknownField = regexp.MustCompile(`field (.+) not found in type \S+`)

func withoutTypes(err error) error {
	text := unknownField.ReplaceAllString(err.Error(), `unknown field "$1", which you have to rename or remove`)
	text = goTypes.ReplaceAllString(text, "$1")
	return errors.New(strings.Join(strings.Fields(strings.ReplaceAll(text, "\n", ";")), " "))
}

// fitsType reports whether all values of a document have the types of their fields. Other errors do not count.
func fitsType[T any](document any) bool {
	text, _ := yaml.Marshal(document) // it was decoded from YAML
	err := yaml.Unmarshal(text, new(T))
	return !errors.As(err, new(*yaml.TypeError)) && !errors.As(err, new(*json.UnmarshalTypeError))
}

// findWrongType names the first key whose value has the wrong type, which the YAML library does not. It tries one value at a
// time: fits decodes a document that has nothing but its argument, at path.
func findWrongType(path string, value any, fits func(any) bool) error {
	if fits(value) {
		return nil
	}
	if fields, isMap := value.(map[any]any); isMap && fits(map[any]any{}) {
		byName := func(a, b any) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) }
		for _, key := range slices.SortedFunc(maps.Keys(fields), byName) {
			fitsField := func(v any) bool { return fits(map[any]any{key: v}) }
			if err := findWrongType(fmt.Sprintf("%s.%v", path, key), fields[key], fitsField); err != nil {
				return err
			}
		}
		return nil
	}
	if items, isList := value.([]any); isList && fits([]any{}) {
		fitsItem := func(v any) bool { return fits([]any{v}) }
		for i, item := range items {
			if err := findWrongType(fmt.Sprintf("%s[%d]", path, i), item, fitsItem); err != nil {
				return err
			}
		}
		return nil
	}
	problem := describeWrongType(value, fits)
	if path == "" {
		return errors.New(problem)
	}
	return fmt.Errorf("%s: %s", strings.TrimPrefix(path, "."), problem)
}

// describeWrongType never repeats the value, which may be a secret.
func describeWrongType(value any, fits func(any) bool) string {
	_, isWhole := value.(int)
	switch {
	case fits("text"):
		return "must be a string, in quotes if it looks like a number"
	case fits(1) && isWhole:
		return "the number is out of range"
	case fits(1):
		return "must be a whole number, without quotes"
	case fits(true):
		return "must be true or false, without quotes"
	case fits([]any{}):
		return "must be a list"
	}
	return "must be a map"
}
