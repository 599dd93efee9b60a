//go:build integration && release

package fairness

import (
	"context"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/apiproxy"
)

const (
	overloadTime = time.Minute
	// overloadServices is the size of the fleet that runs during an overload.
	overloadServices = 20
)

func TestOverload(t *testing.T) {
	t.Run("the operator recovers from a minute of 429s, without a busy loop", func(t *testing.T) {
		var rejecting atomic.Bool
		var rejected atomic.Int32
		c := start(t, setup{proxy: func(e *env.Env) string {
			proxy := apiproxy.New(t, e.OperatorKubeconfig)
			return proxy.Start(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if !rejecting.Load() {
					proxy.Pass(w, r)
					return
				}
				rejected.Add(1)
				w.Header().Set("Retry-After", "1")
				apiproxy.Fail(w, http.StatusTooManyRequests)
			}))
		}})
		require.NoError(t, c.helm(c.fleet(overloadServices)))
		c.awaitOwners(overloadServices)

		rejecting.Store(true)
		c.metrics.Value(300)
		<-time.After(overloadTime)
		rejecting.Store(false)

		ended := time.Now()
		c.awaitReplicas(3)
		t.Logf("%d requests were rejected, a replica exited %d times, and scaling resumed after %s", rejected.Load(), c.exits(), time.Since(ended).Round(time.Second))
		assert.Less(t, int(rejected.Load()), overloadServices*int(overloadTime.Seconds()), "less than a request a second for each AutoScaler")
		exits := c.exits()
		require.NoError(t, c.helm(c.fleet(2*overloadServices)))
		c.awaitOwners(2 * overloadServices)
		assert.Equal(t, exits, c.exits(), "exits after the recovery")
	})

	t.Run("the operator admits, scales and stays the leader while a neighbor floods its level", func(t *testing.T) {
		c := start(t, setup{pinned: true})
		neighbor := c.As(t, c.ServiceAccount(t, "neighbor").Config)
		flood, stop := context.WithTimeout(t.Context(), overloadTime)
		defer stop()
		var sent atomic.Int32
		var flooding sync.WaitGroup
		for range 200 {
			flooding.Go(func() {
				for flood.Err() == nil {
					_ = neighbor.List(flood, &corev1.ConfigMapList{}) // The API server may reject it.
					sent.Add(1)
				}
			})
		}

		c.metrics.Value(300)
		require.NoError(t, c.helm(c.fleet(overloadServices)))
		c.awaitOwners(overloadServices)
		c.awaitReplicas(3)
		require.NoError(t, flood.Err(), "the flood has ended too early")

		flooding.Wait()
		t.Logf("the neighbor sent %d requests", sent.Load())
		c.assertUnharmed()
	})
}

// awaitReplicas waits for the count of the first service, which follows the metric server.
func (c *cluster) awaitReplicas(want int32) {
	c.Helper()
	require.EventuallyWithT(c, func(ct *assert.CollectT) {
		var d appsv1.Deployment
		require.NoError(ct, c.Client.Get(c.Context(), client.ObjectKey{Namespace: c.namespace, Name: "service-0"}, &d))
		assert.Equal(ct, want, *d.Spec.Replicas)
	}, waitTimeout, waitInterval)
}
