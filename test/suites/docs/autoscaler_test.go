package docs

import (
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	goyaml "go.yaml.in/yaml/v2"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// shownFields records for each field of the API, as "Type.field", whether a manifest has it.
type shownFields map[string]bool

// visit walks a type of the API along with the YAML that was written for it, which may be nil.
func (s shownFields) visit(of reflect.Type, written any) {
	switch {
	case of.Kind() == reflect.Pointer:
		s.visit(of.Elem(), written)
	case of.Kind() == reflect.Slice:
		s.visit(of.Elem(), nil)
		items, _ := written.([]any)
		for _, item := range items {
			s.visit(of.Elem(), item)
		}
	case of.Kind() == reflect.Struct && of.PkgPath() == reflect.TypeFor[v1alpha1.AutoScalerSpec]().PkgPath():
		object, _ := written.(map[any]any)
		for field := range of.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			value, shown := object[name]
			key := of.Name() + "." + name
			s[key] = s[key] || shown
			s.visit(field.Type, value)
		}
	}
}

func TestAnnotatedAutoScaler(t *testing.T) {
	var manifest map[string]any
	require.NoError(t, goyaml.UnmarshalStrict([]byte(blocks(t, "autoscaler")[0].Text), &manifest))
	fields := shownFields{}

	fields.visit(reflect.TypeFor[v1alpha1.AutoScalerSpec](), manifest["spec"])

	require.Contains(t, fields, "ScalingPolicy.periodSeconds", "nested fields are visited")
	for _, withoutEffect := range []string{"AutoScalerSpec.pauseKeepsCount", "ScaleToZero.startIdle", "ScaleToZero.ignoreManifestZero"} {
		assert.False(t, fields[withoutEffect], "remove %s from docs/reference/autoscaler.md", withoutEffect)
		delete(fields, withoutEffect)
	}
	for field, shown := range fields {
		assert.True(t, shown, "add %s to docs/reference/autoscaler.md", field)
	}
}
