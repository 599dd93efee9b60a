package spec

import (
	"bytes"
	"encoding/json"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// examples are the objects in the YAML blocks of a page.
func examples(t *testing.T, file string) []string {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	parts := strings.Split(string(text), "```yaml\n")[1:]
	require.NotEmpty(t, parts)
	var objects []string
	for _, part := range parts {
		block, _, closed := strings.Cut(part, "```")
		require.True(t, closed)
		objects = append(objects, strings.Split(block, "\n---\n")...)
	}
	return objects
}

// strictly decodes an object and refuses fields that its type does not have.
func strictly[Spec any](t *testing.T, text string) (metav1.ObjectMeta, Spec) {
	t.Helper()
	var o struct {
		metav1.TypeMeta `json:",inline"`
		Metadata        metav1.ObjectMeta `json:"metadata"`
		Spec            Spec              `json:"spec"`
	}
	raw, err := yaml.YAMLToJSON([]byte(text))
	require.NoError(t, err)
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()
	require.NoError(t, d.Decode(&o), text)
	return o.Metadata, o.Spec
}

func TestTheExamplesInTheDocsAreValid(t *testing.T) {
	profiles := map[string]*v1alpha1.MetricProfile{
		// It is in the chart, where test/suites/chart validates it.
		"cpu": {Spec: v1alpha1.MetricProfileSpec{Endpoint: "main", Query: "vector(1)", Semantics: v1alpha1.SemanticsTotal}},
	}
	var scalers []*v1alpha1.AutoScaler
	for _, page := range []string{"tasks/metric-profiles", "reference/metricprofile", "tasks/surges", "tasks/scale-to-zero", "tasks/busy-pods"} {
		file := "../docs/" + page + ".md"
		for _, text := range examples(t, file) {
			var kind metav1.TypeMeta
			require.NoError(t, yaml.Unmarshal([]byte(text), &kind))
			switch kind.Kind {
			case "MetricProfile":
				meta, spec := strictly[v1alpha1.MetricProfileSpec](t, text)
				profiles[meta.Name] = &v1alpha1.MetricProfile{ObjectMeta: meta, Spec: spec}
				assert.Empty(t, ValidateMetricProfile(profiles[meta.Name]), meta.Name)
			case "AutoScaler":
				meta, spec := strictly[v1alpha1.AutoScalerSpec](t, text)
				scalers = append(scalers, &v1alpha1.AutoScaler{ObjectMeta: meta, Spec: spec})
			case "Deployment":
				strictly[appsv1.DeploymentSpec](t, text)
			default:
				t.Errorf("%s: an example of kind %q", file, kind.Kind)
			}
		}
	}
	for _, a := range scalers {
		assert.Empty(t, ValidateAutoScaler(a, v1alpha1.DefaultLimits), a.Name)
		for i := range a.Spec.Metrics {
			if a.Spec.Metrics[i].SourceType() != v1alpha1.MetricTypePrometheus {
				continue
			}
			profile := profiles[a.Spec.Metrics[i].MetricProfileRef]
			require.NotNil(t, profile, a.Spec.Metrics[i].MetricProfileRef)
			_, err := MetricQuery(a, i, profile)
			assert.NoError(t, err, a.Name)
			assert.Empty(t, CheckActivation(a, i, profile), a.Name)
			assert.Empty(t, CheckBusy(a, i, profile), a.Name)
		}
	}
}

func TestEveryFieldIsInTheDocs(t *testing.T) {
	// These remain only for stored objects, so only the API reference has them.
	withoutEffect := map[string]bool{"startIdle": true, "ignoreManifestZero": true}
	for file, of := range map[string]reflect.Type{
		"../docs/reference/metricprofile.md": reflect.TypeFor[v1alpha1.MetricProfileSpec](),
		"../docs/tasks/surges.md":            reflect.TypeFor[v1alpha1.Schedule](),
		"../docs/tasks/scale-to-zero.md":     reflect.TypeFor[v1alpha1.ScaleToZero](),
	} {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for field := range of.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			isDescribed := strings.Contains(string(text), "`"+name+"`") || strings.Contains(string(text), "`"+name+": ")
			assert.Equal(t, !withoutEffect[name], isDescribed, "whether %s describes %s", file, name)
		}
	}
}
