package tune_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/tune"
)

func parse[T any](t *testing.T, text string) *T {
	t.Helper()
	var parsed T
	require.NoError(t, yaml.UnmarshalStrict([]byte(text), &parsed))
	return &parsed
}

func TestApply(t *testing.T) {
	const manifest = `
spec:
  maxReplicas: 9
  metrics:
  - {name: a, metricProfileRef: a, targetPerReplica: 1T, behavior: {toleranceUp: "0"}}
  - {name: b, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}
  - {name: c, resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}}
  - {name: d, resource: {name: memory, target: {type: AverageValue, averageValue: 1Ki}}}`
	today := tune.Settings{Targets: []float64{1e12, 60, 0.5, 1024}, MinReplicas: 1, ScaleDownWindow: 5 * time.Minute}

	t.Run("writes nothing that stays", func(t *testing.T) {
		a := parse[v1alpha1.AutoScaler](t, manifest)
		assert.Equal(t, a, tune.Apply(a, today, today))
	})

	t.Run("writes each change to a copy", func(t *testing.T) {
		a := parse[v1alpha1.AutoScaler](t, manifest)
		chosen := tune.Settings{Targets: []float64{1.25e12, 75, 0.62, 1024}, MinReplicas: 3, ScaleDownWindow: time.Minute, Forecast: true}
		assert.Equal(t, parse[v1alpha1.AutoScaler](t, `
spec:
  minReplicas: 3
  maxReplicas: 9
  forecast: {mode: Scale}
  behavior: {scaleDownStabilizationSeconds: 60}
  metrics:
  - {name: a, metricProfileRef: a, targetPerReplica: 1.25T, behavior: {toleranceUp: "0", scaleDownStabilizationSeconds: 60}}
  - {name: b, resource: {name: cpu, target: {type: Utilization, averageUtilization: 75}}}
  - {name: c, resource: {name: cpu, target: {type: AverageValue, averageValue: "0.62"}}}
  - {name: d, resource: {name: memory, target: {type: AverageValue, averageValue: 1Ki}}}`), tune.Apply(a, today, chosen))
		assert.Equal(t, parse[v1alpha1.AutoScaler](t, manifest), a)
	})
}

func TestApplyToHPA(t *testing.T) {
	for name, tc := range map[string]struct {
		today, chosen tune.Settings
		spec, want    string
	}{
		"writes the default metric when its target changes": {
			tune.Settings{Targets: []float64{80}}, tune.Settings{Targets: []float64{70}, MinReplicas: 4}, `maxReplicas: 9`,
			`{minReplicas: 4, maxReplicas: 9, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}]}`,
		},
		"keeps the rest of the behavior and the other metrics": {
			tune.Settings{Targets: []float64{0.5, 0}}, tune.Settings{Targets: []float64{0.62, 0}, ScaleDownWindow: time.Hour},
			`{behavior: {scaleDown: {selectPolicy: Min}}, metrics: [{pods: {target: {averageValue: 500m}}}, {external: {target: {value: 7}}}]}`,
			`{behavior: {scaleDown: {selectPolicy: Min, stabilizationWindowSeconds: 3600}}, metrics: [{pods: {target: {averageValue: 620m}}}, {external: {target: {value: 7}}}]}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			type spec = autoscalingv2.HorizontalPodAutoscalerSpec
			want, err := yaml.Marshal(parse[spec](t, tc.want))
			require.NoError(t, err)
			got, err := yaml.Marshal(tune.ApplyToHPA(parse[spec](t, tc.spec), tc.today, tc.chosen))
			require.NoError(t, err)
			assert.YAMLEq(t, string(want), string(got))
		})
	}
}
