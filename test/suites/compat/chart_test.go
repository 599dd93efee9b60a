//go:build integration

package compat

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/release"
	"example.com/platform/autoscale-operator/test/suites/compat/schema"
)

const currentChart = checkout + "/charts/" + chart.Name

// document is decoded YAML or JSON, in the form that Helm takes its values in.
type document = map[string]any

func readDocument(t *testing.T, elements ...string) document {
	t.Helper()
	d := document{}
	require.NoError(t, yaml.Unmarshal(readFile(t, elements...), &d))
	return d
}

func TestChartSchema(t *testing.T) {
	changes := schema.Narrowed("values", valuesSchema(t, release.Latest.Chart(t)), valuesSchema(t, currentChart))
	changes = append(changes, changedDefaults("values", readDocument(t, release.Latest.Chart(t), "values.yaml"), readDocument(t, currentChart, "values.yaml"))...)
	assertOnlyExceptions(t, "chart", changes)
}

func changedDefaults(path string, old, current document) []string {
	var changes []string
	for key, before := range old {
		section, wasSection := before.(document)
		after, isSection := current[key].(document)
		if wasSection && isSection {
			changes = append(changes, changedDefaults(path+"."+key, section, after)...)
		} else if added, extends := appended(before, current[key]); extends {
			changes = append(changes, fmt.Sprintf("%s.%s: the default has %d more entries", path, key, added))
		} else if !reflect.DeepEqual(before, current[key]) {
			changes = append(changes, fmt.Sprintf("%s.%s: the default was %v and is %v", path, key, before, current[key]))
		}
	}
	return changes
}

// appended reports whether a list is an older one with more entries at its end.
func appended(before, after any) (added int, extends bool) {
	old, _ := before.([]any)
	current, _ := after.([]any)
	added = len(current) - len(old)
	return added, len(old) > 0 && added > 0 && reflect.DeepEqual(old, current[:len(old)])
}

func valuesSchema(t *testing.T, dir string) *apiextensionsv1.JSONSchemaProps {
	t.Helper()
	root := readDocument(t, dir, "values.schema.json")
	definitions, _ := root["definitions"].(document)
	delete(root, "definitions")
	text, err := json.Marshal(structural(root, definitions))
	require.NoError(t, err)
	props := &apiextensionsv1.JSONSchemaProps{}
	require.NoError(t, json.Unmarshal(text, props))
	require.NotEmpty(t, props.Properties)
	return props
}

// structural rewrites a JSON schema so that it fits the type of a CRD's schema: it inlines references
// and turns a list of types into text.
func structural(node any, definitions document) any {
	switch node := node.(type) {
	case []any:
		items := make([]any, len(node))
		for i := range node {
			items[i] = structural(node[i], definitions)
		}
		return items
	case document:
		if ref, ok := node["$ref"].(string); ok {
			return structural(definitions[strings.TrimPrefix(ref, "#/definitions/")], definitions)
		}
		result := document{}
		for key, value := range node {
			result[key] = structural(value, definitions)
		}
		if list, ok := result["type"].([]any); ok && len(list) == 2 && list[1] == "null" {
			result["type"] = list[0]
			result["nullable"] = true
		} else if ok {
			result["type"] = fmt.Sprint(list)
		}
		// The generator wraps a reference in allOf to give it a description.
		if all, ok := result["allOf"].([]any); ok && len(all) == 1 {
			only, _ := all[0].(document)
			delete(result, "allOf")
			maps.Copy(result, only)
		}
		return result
	}
	return node
}

func TestChartValues(t *testing.T) {
	// helm upgrade --reuse-values replaces the new chart's defaults with those of the old chart.
	reusing := filepath.Join(t.TempDir(), chart.Name)
	require.NoError(t, os.CopyFS(reusing, os.DirFS(currentChart)))
	require.NoError(t, os.WriteFile(filepath.Join(reusing, "values.yaml"), readFile(t, release.Latest.Chart(t), "values.yaml"), 0o600))

	suite := release.Latest.Path(t, "test", "suites", "chart")
	files := glob(t, filepath.Join(suite, "testdata", "values", "*.yaml"))
	for _, file := range append(files, filepath.Join(release.Latest.Chart(t), "values.yaml")) {
		if slices.Contains(readExceptions(t, "values.txt"), filepath.Base(file)) {
			t.Run(filepath.Base(file)+" is refused, and not ignored", func(t *testing.T) {
				_, err := chart.Render(chart.Release{Chart: currentChart, APIVersions: optionalAPIs}, readDocument(t, file))
				assert.ErrorContains(t, err, "not allowed")
			})
			continue
		}
		for name, dir := range map[string]string{
			"works with this chart":                      currentChart,
			"works with --reuse-values":                  reusing,
			"gave a configuration file that still loads": release.Latest.Chart(t),
		} {
			t.Run(filepath.Base(file)+" "+name, func(t *testing.T) {
				t.Parallel()
				objects, err := chart.Render(chart.Release{Chart: dir, APIVersions: optionalAPIs}, readDocument(t, file))
				require.NoError(t, err)
				assertLoads(t, configurationIn(t, objects))
			})
		}
	}
}

// optionalAPIs are those of other projects that the values ask for.
var optionalAPIs = []string{"cert-manager.io/v1", "monitoring.coreos.com/v1"}

// configurationIn writes the operator's configuration to a file and returns its path.
func configurationIn(t *testing.T, objects []*unstructured.Unstructured) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "config.yaml")
	for _, o := range objects {
		if text, found, _ := unstructured.NestedString(o.Object, "data", "config.yaml"); found {
			require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		}
	}
	require.FileExists(t, path)
	return path
}

// assertLoads uses the plugin, which reads the configuration with the operator's code and needs no cluster.
func assertLoads(t *testing.T, config string) {
	t.Helper()
	deployment := filepath.Join(checkout, "test", "manifests", "given", "deployment.yaml")
	output, err := exec.CommandContext(t.Context(), env.Plugin(t), "validate", "--config", config, "-f", deployment).CombinedOutput()
	assert.NoError(t, err, "%s", output)
}
