//go:build integration

package operator

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/apiproxy"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
)

// obstacle fails the operator's requests with a method and a part of the path.
type obstacle struct {
	method, path string
	code         int32
	// reason is that of the condition AbleToScale meanwhile.
	reason string
	hits   atomic.Int32
}

// bindingUpdates returns a number that grows with each change to the spec of one of the namespace's bindings.
func (c *cluster) bindingUpdates() (sum int64) {
	var list v1alpha1.ScaleBindingList
	require.NoError(c, c.user.List(c.Context(), &list, client.InNamespace(c.namespace)))
	for i := range list.Items {
		sum += list.Items[i].Generation
	}
	return sum
}

func TestFailingScaleToZero(t *testing.T) {
	t.Parallel()
	// There are more workloads than slots for writes. The backoff allows each of them 11 attempts in 10 s, and every
	// sample or change of the binding adds one.
	const workloads, maxAttempts = 6, 20
	e := env.New(t, env.Own(), env.Webhooks())
	e.Metrics = fixture.NewMetricServer(t)
	var current atomic.Pointer[obstacle]
	proxy := apiproxy.New(t, e.OperatorKubeconfig)
	kubeconfig := proxy.Start(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if o := current.Load(); o != nil && r.Method == o.method && strings.Contains(r.URL.Path, o.path) {
			o.hits.Add(1)
			apiproxy.Fail(w, o.code)
			return
		}
		proxy.Pass(w, r)
	}))
	e.StartOperator(t, env.OperatorOptions{
		Config: "endpoints: [{name: main, url: '" + e.Metrics.URL() + "'}]", Kubeconfig: kubeconfig, Args: []string{"--max-concurrent-reconciles=2"},
	})

	for name, o := range map[string]*obstacle{
		"it may not read the scale":  {method: http.MethodGet, path: "/deployments/", code: http.StatusForbidden, reason: v1alpha1.ReasonForbidden},
		"it cannot verify the claim": {method: http.MethodGet, path: "/scalebindings/", code: http.StatusServiceUnavailable, reason: v1alpha1.ReasonScaleFailed},
		"the write fails":            {method: http.MethodPut, path: "/deployments/", code: http.StatusServiceUnavailable, reason: v1alpha1.ReasonScaleFailed},
	} {
		t.Run("backs off while "+name, func(t *testing.T) {
			c := newCluster(t, e)
			forEach := func(do func(name string)) {
				for i := range workloads {
					do(fmt.Sprint("worker-", i))
				}
			}
			c.load(100)
			forEach(func(name string) {
				d := builders.Deployment(c.namespace, name, 1)
				c.create(d)
				d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: 1, UpdatedReplicas: 1, ReadyReplicas: 1, AvailableReplicas: 1}
				require.NoError(t, c.user.Status().Update(t.Context(), d))
				c.create(c.autoscaler(name).Activation("0").Bounds(0, 5).Window(0).Obj())
			})
			forEach(func(name string) { c.awaitReason(name, v1alpha1.ConditionReady, "True Managing", "running") })

			before := c.bindingUpdates()
			o.path = c.namespace + o.path
			current.Store(o)
			c.load(0)
			forEach(func(name string) {
				c.awaitReason(name, v1alpha1.ConditionAbleToScale, "False "+o.reason, "the failure shows")
			})
			assert.Never(t, func() bool { return o.hits.Load() > workloads*maxAttempts }, 5*time.Second, waitInterval, "too many attempts")
			updates := c.bindingUpdates() - before
			t.Logf("%d attempts, %d updates of bindings", o.hits.Load(), updates)
			assert.LessOrEqual(t, updates, int64(2*workloads), "only the first attempt sets the idle mark and takes it back")

			current.Store(nil)
			forEach(func(name string) { c.awaitReplicas(name, 0, "the obstacle is gone") })
			c.load(300)
			forEach(func(name string) { c.awaitReplicas(name, 3, "work wakes the workload") })
		})
	}
}
