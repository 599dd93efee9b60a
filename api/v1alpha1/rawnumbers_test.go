package v1alpha1

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestUnquotedFractions(t *testing.T) {
	t.Run("names each fraction and how to write it", func(t *testing.T) {
		errs := UnquotedFractions([]byte(`{"behavior": {"toleranceUp": 0.1}, "metrics": [
			{"targetPerReplica": 100, "parameters": {"value": 0.5}}, {"targetPerReplica": 0.5}, {"pods": {"target": {"averageValue": 1.5}}}]}`))
		require.Len(t, errs, 3)
		assert.EqualError(t, errs[0], `spec.metrics[1].targetPerReplica: Invalid value: 0.5: a fraction must be quoted: write "0.5"`)
		assert.Equal(t, "spec.metrics[2].pods.target.averageValue", errs[1].Field)
		assert.Equal(t, "spec.behavior.toleranceUp", errs[2].Field)
	})
	t.Run("does not suggest quotes for a negative fraction", func(t *testing.T) {
		errs := UnquotedFractions([]byte(`{"behavior": {"toleranceUp": -0.1}, "metrics": [{"targetPerReplica": -0.5, "busyThreshold": -0.5}]}`))
		require.Len(t, errs, 3)
		for i, want := range []error{errDecimal, errThreshold, errShare} {
			assert.Equal(t, want.Error(), errs[i].Detail)
		}
	})
	t.Run("leaves wrong types to the schema", func(t *testing.T) {
		for _, spec := range []string{``, `null`, `[]`, `{"metrics": 0.5}`, `{"metrics": [0.5, null]}`, `{"behavior": [0.5]}`, `{"metrics": [{"targetPerReplica": 1e999}]}`} {
			assert.Empty(t, UnquotedFractions([]byte(spec)), spec)
		}
	})
}

func TestNumberHints(t *testing.T) {
	t.Run("gives the accepted form of malformed quantities and steps only", func(t *testing.T) {
		hints := NumberHints([]byte(`{"behavior": {"scaleUpMaxStep": "fast", "scaleDownMaxStep": "10%", "toleranceUp": "0"},
			"metrics": [{"targetPerReplica": "512MB"}, {"targetPerReplica": "512Mi"}, {"targetPerReplica": 5}, {"targetPerReplica": null}]}`))
		assert.Equal(t, []string{"spec.metrics[0].targetPerReplica: " + errDecimal.Error(), "spec.behavior.scaleUpMaxStep: " + errStep.Error()}, hints)
	})
	t.Run("gives the number for a busy threshold with a percent sign", func(t *testing.T) {
		hints := NumberHints([]byte(`{"metrics": [{"busyThreshold": "20%"}, {"busyThreshold": "x%"}, {"activationThreshold": "20%"}]}`))
		require.Len(t, hints, 3)
		assert.Contains(t, hints[0], "with a Utilization target, write 20;")
		assert.Contains(t, hints[1], errThreshold.Error())
		assert.Contains(t, hints[2], errThreshold.Error())
	})
}

func TestAutoScalerUnmarshalJSON(t *testing.T) {
	decode := func(spec string) *AutoScaler {
		var a AutoScaler
		require.NoError(t, json.Unmarshal([]byte(`{"spec": `+spec+`}`), &a))
		require.Empty(t, a.DecodeError)
		return &a
	}
	t.Run("keeps numbers as they are written", func(t *testing.T) {
		metrics := decode(`{"metrics": [{"name": "a", "targetPerReplica": 100}, {"external": {"target": {"value": 30, "averageValue": "1k"}}}]}`).Spec.Metrics
		assert.Equal(t, MetricSpec{Name: "a", TargetPerReplica: "100"}, metrics[0])
		assert.Equal(t, MetricTarget{Value: "30", AverageValue: "1k"}, metrics[1].External.Target)
	})
	t.Run("defaults an omitted minReplicas, and keeps an explicit 0", func(t *testing.T) {
		assert.EqualValues(t, 1, decode(`{}`).Spec.MinReplicas)
		assert.Zero(t, decode(`{"minReplicas": 0}`).Spec.MinReplicas)
	})
}
