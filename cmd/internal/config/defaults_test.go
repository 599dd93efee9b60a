package config

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// The CRD's bounds are repeated for the platform's defaults. If they differ, the platform either cannot set a
// valid default, or can set one with which no AutoScaler is admitted.
func TestDefaults(t *testing.T) {
	fields := fieldsOf(crdDefaults(t), nil)
	require.Contains(t, fields, "behavior.scaleUp.policies[].value", "nested fields are visited")

	t.Run("have the CRD's bounds in the configuration", func(t *testing.T) {
		for path, f := range fields {
			for _, p := range f.probes() {
				content, err := json.Marshal(map[string]any{"defaults": f.embed(p.value)})
				require.NoError(t, err)
				_, err = load(t, string(content))
				assert.Equal(t, p.valid, err == nil, "%s: defaults.go and the CRD disagree on whether %s is valid: %v", path, content, err)
			}
		}
	})
	t.Run("have the CRD's bounds in the chart's schema", func(t *testing.T) {
		var values schema
		readYAML(t, "charts/autoscale-operator/values.schema.json", &values)
		inChart := fieldsOf(values.Properties["config"].Properties["defaults"], values.Definitions)

		assert.ElementsMatch(t, slices.Collect(maps.Keys(fields)), slices.Collect(maps.Keys(inChart)), "the fields of the CRD and of hack/chartschema/schema.yaml")
		for path, f := range fields {
			assert.Equal(t, f.bounds, inChart[path].bounds, "%s in hack/chartschema/schema.yaml", path)
		}
	})
	t.Run("have the CRD's bounds in the comments that become the API reference", func(t *testing.T) {
		statedRange := regexp.MustCompile(`\b\d+ to \d+\b`)
		for path, f := range fields {
			stated := statedRange.FindString(strings.ReplaceAll(f.Description, "\n", " "))
			if stated != "" && f.Minimum != nil && f.Maximum != nil {
				assert.Equal(t, fmt.Sprintf("%d to %d", *f.Minimum, *f.Maximum), stated, path)
			}
		}
	})
	t.Run("are listed in the configuration's reference", func(t *testing.T) {
		_, section, found := strings.Cut(docs(t, "reference/configuration.md"), "\n## limits and defaults\n")
		require.True(t, found)
		section, _, _ = strings.Cut(section, "\n## ")
		for path := range fields {
			name := strings.TrimSuffix(path[strings.LastIndex(path, ".")+1:], "[]")
			assert.Contains(t, section, "`"+name+"`", "add %s to docs/reference/configuration.md", path)
		}
	})
}

// bounds are the constraints that the CRD and the chart's schema have in common.
type bounds struct {
	Minimum, Maximum, MaxItems *int
	Pattern                    string
	Enum                       []any
	Required                   []string
}

// schema is a part of the CRD's schema or of the chart's.
type schema struct {
	bounds
	Description             string
	Ref                     string `json:"$ref"`
	Definitions, Properties map[string]schema
	Items                   *schema
	AnyOf                   []schema
	Validations             []struct{ Rule string } `json:"x-kubernetes-validations"`
}

func readYAML(t *testing.T, path string, into any) {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("..", "..", "..", filepath.FromSlash(path)))
	require.NoError(t, err)
	data, err = yaml.YAMLToJSON(data)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, into))
}

// crdDefaults returns the CRD's schema of the fields that the platform can set.
func crdDefaults(t *testing.T) schema {
	t.Helper()
	var crd struct {
		Spec struct {
			Versions []struct {
				Schema struct{ OpenAPIV3Schema schema }
			}
		}
	}
	readYAML(t, "config/crd/"+v1alpha1.GroupVersion.Group+"_autoscalers.yaml", &crd)
	spec := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
	defaults := schema{Properties: map[string]schema{}}
	for f := range reflect.TypeFor[v1alpha1.Defaults]().Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		defaults.Properties[name] = spec.Properties[name]
	}
	return defaults
}

var rangeRule = regexp.MustCompile(`self >= (\d+) && self <= (\d+)`)

// normalized gives one form to the bounds of a step, which the CRD has in a CEL rule and the chart in alternatives.
func (s schema) normalized() schema {
	for _, alternative := range s.AnyOf {
		s.Minimum = cmp.Or(s.Minimum, alternative.Minimum)
		s.Maximum = cmp.Or(s.Maximum, alternative.Maximum)
		s.Pattern = cmp.Or(s.Pattern, alternative.Pattern)
	}
	for _, validation := range s.Validations {
		if found := rangeRule.FindStringSubmatch(validation.Rule); found != nil {
			minimum, _ := strconv.Atoi(found[1])
			maximum, _ := strconv.Atoi(found[2])
			s.Minimum, s.Maximum = &minimum, &maximum
		}
	}
	s.Required = slices.Sorted(slices.Values(s.Required))
	return s
}

// example returns a valid value of a number, an enum or an object of those.
func (s schema) example() any {
	switch s = s.normalized(); {
	case s.Minimum != nil:
		return *s.Minimum
	case s.Enum != nil:
		return s.Enum[0]
	}
	return s.exampleObject()
}

func (s schema) exampleObject() map[string]any {
	object := map[string]any{}
	for _, name := range s.Required {
		object[name] = s.Properties[name].example()
	}
	return object
}

// probe is a value, and whether the schema accepts it.
type probe struct {
	value any
	valid bool
}

// probes returns values on both sides of each bound.
func (s schema) probes() []probe {
	var all []probe
	if s.Minimum != nil {
		all = append(all, probe{*s.Minimum, true}, probe{*s.Minimum - 1, false})
	}
	if s.Maximum != nil {
		all = append(all, probe{*s.Maximum, true}, probe{*s.Maximum + 1, false})
	}
	if s.MaxItems != nil {
		item := []any{s.Items.example()}
		all = append(all, probe{slices.Repeat(item, *s.MaxItems), true}, probe{slices.Repeat(item, *s.MaxItems+1), false})
	}
	for _, value := range s.Enum {
		all = append(all, probe{value, true})
	}
	if s.Enum != nil {
		all = append(all, probe{"Unknown", false})
	}
	if s.Pattern != "" {
		pattern := regexp.MustCompile(s.Pattern)
		for _, text := range []string{"0", "1", "1.1", "0.123456", "0.1234567", "1000m", "1001m", "0%", "1%", "9999%", "10000%"} {
			all = append(all, probe{text, pattern.MatchString(text)})
		}
	}
	return all
}

// defaultField is a field at any depth below defaults.
type defaultField struct {
	schema
	// embed returns defaults that have the value in this field, and are otherwise valid.
	embed func(value any) any
}

// fieldsOf returns the fields by their paths.
func fieldsOf(defaults schema, definitions map[string]schema) map[string]defaultField {
	fields := map[string]defaultField{}
	var visit func(path string, s schema, embed func(any) any)
	visit = func(path string, s schema, embed func(any) any) {
		if name, isRef := strings.CutPrefix(s.Ref, "#/definitions/"); isRef {
			s = definitions[name]
		}
		if path != "" {
			fields[path[1:]] = defaultField{s.normalized(), embed}
		}
		if s.Items != nil {
			visit(path+"[]", *s.Items, func(value any) any { return embed([]any{value}) })
		}
		for name, property := range s.Properties {
			visit(path+"."+name, property, func(value any) any {
				object := s.exampleObject()
				object[name] = value
				return embed(object)
			})
		}
	}
	visit("", defaults, func(value any) any { return value })
	return fields
}
