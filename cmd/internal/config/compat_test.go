package config

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const withOldKeys = `
limits: {max_replicas: 7}
claims: {require_permission: true}
endpoints:
  - &first
    name: main
    url: http://prometheus:9090
    max_response_bytes: 2048
    max_concurrent_queries: 3
    max_queries_per_minute: 600
    follow_redirects: no
    params: {max_response_bytes: [kept]}
  - *first
defaults:
  poll_interval_seconds: 30
  max_age_seconds: 90
  claim_policy: Wait
  behavior:
    scale_up_max_step: 8
    scale_up_rate: {max_replicas: 40, period_seconds: 300}
    scale_up_stabilization_seconds: 30
    scale_down_max_step: 2
    scale_down_stabilization_seconds: 0
    scale_down_min_interval_seconds: 60
    tolerance_up: 0.05
    tolerance_down: "0.2"
rules:
  - {name: a, action: Deny, expression: "true", message_expression: "'max_replicas: 1'"}
`

const withNewKeys = `
limits: {maxReplicas: 7}
claims: {requirePermission: true}
endpoints:
  - &first
    name: main
    url: http://prometheus:9090
    maxResponseBytes: 2048
    maxConcurrentQueries: 3
    follow_redirects: no
    params: {max_response_bytes: [kept]}
  - *first
defaults:
  pollIntervalSeconds: 30
  claimPolicy: Wait
  behavior:
    scaleUpMaxStep: 8
    scaleUpRate: {maxReplicas: 40, periodSeconds: 300}
    scaleUpStabilizationSeconds: 30
    scaleDownMaxStep: 2
    scaleDownStabilizationSeconds: 0
    scaleDownMinIntervalSeconds: 60
    toleranceUp: "0.05"
    toleranceDown: "0.2"
rules:
  - {name: a, action: Deny, expression: "true", messageExpression: "'max_replicas: 1'"}
`

func TestDeprecatedKeys(t *testing.T) {
	t.Run("mean the same as their successors, with a warning each", func(t *testing.T) {
		want, err := load(t, withNewKeys)
		require.NoError(t, err)
		require.Empty(t, want.Deprecations)

		got, err := load(t, withOldKeys)
		require.NoError(t, err)
		assert.Len(t, got.Deprecations, 19)
		assert.Contains(t, got.Deprecations, "limits.max_replicas is deprecated; use maxReplicas")
		assert.Contains(t, got.Deprecations, "endpoints[].max_queries_per_minute is deprecated and has no effect; use maxConcurrentQueries")
		got.Deprecations = nil
		assert.Equal(t, want, got)
	})
	t.Run("give way to their successors", func(t *testing.T) {
		for _, limits := range []string{"{max_replicas: 5, maxReplicas: 7}", "{maxReplicas: 7, max_replicas: 5}"} {
			c, err := load(t, "limits: "+limits)
			require.NoError(t, err)
			assert.Equal(t, int32(7), c.Limits.MaxReplicas)
			assert.Equal(t, []string{"limits.max_replicas is deprecated and has no effect, because maxReplicas is set"}, c.Deprecations)
		}
	})
	t.Run("are still validated", func(t *testing.T) {
		_, err := load(t, "limits: {max_replicas: 0}")
		assert.ErrorContains(t, err, "must be from 1 to 100000")
	})
	t.Run("do not hide a typo or report it with a wrong line", func(t *testing.T) {
		_, err := load(t, "\n\nlimits: {max_replicas: 5}\n\nclaims: {require_permissions: true}")
		assert.ErrorContains(t, err, "config.yaml: field require_permissions not found")
	})
}
