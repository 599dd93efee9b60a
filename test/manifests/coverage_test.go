package manifests

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// expected returns every cause in the corpus as "field: message", and every warning.
func expected(t *testing.T) []string {
	t.Helper()
	cases, err := Load()
	require.NoError(t, err)
	var all []string
	for _, c := range cases {
		for _, cause := range c.Causes {
			all = append(all, cause.Field+": "+string(cause.Message))
		}
		for _, warning := range c.Warnings {
			all = append(all, string(warning))
		}
	}
	return all
}

func covered(corpus []string, pattern string) bool {
	return slices.ContainsFunc(corpus, regexp.MustCompile(pattern).MatchString)
}

func TestEveryRuleOfTheSchemaHasAnInvalidManifest(t *testing.T) {
	corpus := expected(t)
	for _, resource := range []string{"autoscalers", "metricprofiles"} {
		data, err := os.ReadFile(filepath.Join("..", "..", "config", "crd", "autoscale.example.com_"+resource+".yaml"))
		require.NoError(t, err)
		var crd apiextensionsv1.CustomResourceDefinition
		require.NoError(t, yaml.UnmarshalStrict(data, &crd))
		spec := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
		rules := map[string]string{}
		schemaRules("spec", &spec, rules)
		require.Greater(t, len(rules), 15, resource)
		for _, rule := range slices.Sorted(maps.Keys(rules)) {
			assert.True(t, covered(corpus, rules[rule]), "%s: no manifest of test/manifests/invalid is refused by %s", resource, rule)
		}
	}
}

// schemaRules maps each constraint below a path to a pattern for the API server's error message.
func schemaRules(path string, s *apiextensionsv1.JSONSchemaProps, rules map[string]string) {
	add := func(present bool, rule, message string) {
		if present {
			rules[path+": "+rule] = "^" + strings.ReplaceAll(regexp.QuoteMeta(path), `\[0\]`, `\[\d+\]`) + ": .*" + message
		}
	}
	add(s.Minimum != nil, "minimum", "greater than or equal to")
	add(s.Maximum != nil, "maximum", "less than or equal to")
	add(s.MinLength != nil, "minLength", "should be at least")
	add(s.MaxLength != nil, "maxLength", "Too long")
	add(s.Pattern != "", "pattern", "should match")
	add(s.Enum != nil, "enum", "Unsupported value")
	add(s.MinItems != nil, "minItems", "should have at least")
	add(s.MaxItems != nil, "maxItems", "Too many")
	add(s.MaxProperties != nil, "maxProperties", "Too many")
	add(s.Format == "date-time", "format", "must be of type date-time")
	for _, v := range s.XValidations {
		rules[path+": "+v.Rule] = ": .*" + regexp.QuoteMeta(v.Message)
	}
	if unique := s.XListType; unique != nil && *unique != "atomic" {
		rules[path+": unique"] = "^" + regexp.QuoteMeta(path) + `\[\d+\]: Duplicate`
	}
	for _, name := range s.Required {
		rules[path+"."+name+": required"] = "^" + strings.ReplaceAll(regexp.QuoteMeta(path+"."+name), `\[0\]`, `\[\d+\]`) + ": Required"
	}
	for name := range s.Properties {
		child := s.Properties[name]
		schemaRules(path+"."+name, &child, rules)
	}
	if s.Items != nil && s.Items.Schema != nil {
		schemaRules(path+"[0]", s.Items.Schema, rules)
	}
}
