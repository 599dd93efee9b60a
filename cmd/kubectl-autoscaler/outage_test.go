package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestOperatorOutage(t *testing.T) {
	const (
		lease      = "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {namespace: system, name: autoscale-operator}, spec: {renewTime: '2020-01-01T12:00:00.000000Z'}}"
		deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: shop, name: web}, spec: {replicas: 2}}"
		autoscaler = "{apiVersion: autoscale.example.com/v1alpha1, kind: AutoScaler, metadata: {namespace: shop, name: web}, spec: {targetRef: {name: web}}}"
		outage     = `no operator runs: the one in namespace system last ran at 2020-01-01T12:00:00Z \(3m ago\)`
	)
	renewed := time.Date(2020, 1, 1, 12, 0, 0, 0, time.UTC)

	t.Run("is not caused by a local clock that is ahead", func(t *testing.T) {
		useCluster(t, lease, deployment, autoscaler).date = renewed.Add(time.Minute)

		_, errs, code := run(t, "", "audit", "--fail-on=failing")
		assert.Zero(t, code, errs)
		assert.NotContains(t, errs, "operator")
		out, _, _ := run(t, "", "explain", "web")
		assert.Regexp(t, `^AutoScaler shop/web`, out)
	})
	t.Run("comes first, and is timed by the API server", func(t *testing.T) {
		useCluster(t, lease, deployment, autoscaler).date = renewed.Add(3 * time.Minute)

		_, errs, code := run(t, "", "audit", "--fail-on=failing")
		assert.Equal(t, 1, code)
		assert.Regexp(t, "^warning: "+outage, errs)
		out, _, code := run(t, "", "explain", "web")
		assert.Zero(t, code)
		assert.Regexp(t, "^Warning: "+outage, out)
		out, _, _ = run(t, "", "explain", "web", "--output=json")
		assert.Regexp(t, `"nextUnknown": "`+outage, out)
	})
}
