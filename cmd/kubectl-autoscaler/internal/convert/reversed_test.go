package convert_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestReversedSettings(t *testing.T) {
	const stops = "With fallback.replicas: 0, KEDA scales the workload to zero"
	trigger := prometheusTrigger("a", "min(room_is_cool)", "ignoreNullValues: 'false'")
	for name, tc := range map[string]struct {
		fallback string
		review   []string
	}{
		"a fallback that stops the workload": {"replicas: 0", []string{stops, wakesOnFailure}},
		"a fallback to 0 with any behavior":  {"replicas: 0, behavior: currentReplicasIfHigher", []string{stops, wakesOnFailure}},
		"a fallback that keeps the count":    {"replicas: 3, behavior: currentReplicas", []string{wakesOnFailure}},
		"a fallback that only lowers it":     {"replicas: 3, behavior: currentReplicasIfLower", []string{"is not translated", wakesOnFailure}},
		"no fallback that raises the count":  {"replicas: 3, behavior: currentReplicasIfHigher", nil},
	} {
		t.Run("asks for a review of "+name, func(t *testing.T) {
			_, _, report := drafted(t, kedaToZero("", trigger)+"  fallback: {failureThreshold: 9, "+tc.fallback+"}\n")

			assertReview(t, report, tc.review...)
			assert.Equal(t, 1, strings.Count(report, wakesOnFailure))
		})
	}
	t.Run("asks for a review of an HPA that must not scale up from 0", func(t *testing.T) {
		hpa := strings.Replace(metric("{type: AverageValue, averageValue: 1}"), "minReplicas: 2", "minReplicas: 0", 1)

		_, _, report := drafted(t, hpa+"  behavior: {scaleUp: {selectPolicy: Disabled}}\n")

		assertReview(t, report, wakesOnFailure, "scaleUp.selectPolicy: Disabled")
	})
	t.Run("asks for a review of a formula's alternative for a failing trigger", func(t *testing.T) {
		_, _, report := drafted(t, keda(trigger)+"  advanced: {scalingModifiers: {target: '4', formula: 'a ?? 0'}}\n")

		assert.Contains(t, strings.Join(reviewNotes(report), "\n"), "right side of ??")
	})
}
