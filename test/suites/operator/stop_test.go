//go:build integration

package operator

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/apiproxy"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
)

// failingRecords is a proxy that can keep the operator from writing ScaleBindings and the status of AutoScalers.
type failingRecords struct {
	proxy *apiproxy.Proxy
	fails atomic.Bool
	// failed counts the writes that it has refused.
	failed atomic.Int32
}

func (f *failingRecords) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if f.fails.Load() && r.Method != http.MethodGet && strings.Contains(r.URL.Path, v1alpha1.GroupVersion.Group+"/") {
		f.failed.Add(1)
		apiproxy.Fail(w, http.StatusInternalServerError)
		return
	}
	f.proxy.Pass(w, r)
}

// stopUnrecorded stops the workload by hand and then deploys that 0, while the operator can record neither.
func (f *failingRecords) stopUnrecorded(n *neighbor) {
	n.Helper()
	failed := f.failed.Load()
	f.fails.Store(true)
	require.NoError(n, n.scale(0))
	eventually(n.cluster, true, func() bool { return f.failed.Load() > failed }, "the operator tries to record the stop")
	n.forceApply("argocd-controller", 0)
}

// A deploy of 0 makes its tool the writer of the count, so that the workload no longer shows who has stopped it.
func TestUnrecordedStop(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own(), env.Webhooks())
	e.Metrics = fixture.NewMetricServer(t)
	records := &failingRecords{proxy: apiproxy.New(t, e.OperatorKubeconfig)}
	config := "endpoints: [{name: main, url: '" + e.Metrics.URL() + "'}]"
	e.StartOperator(t, env.OperatorOptions{Config: config, Kubeconfig: records.proxy.Start(t, records)})

	woken := func(t *testing.T) (*neighbor, *v1alpha1.AutoScaler) {
		t.Helper()
		c := newCluster(t, e)
		c.load(400)
		a := toZero(c.autoscaler("web")).Obj()
		c.create(builders.Deployment(c.namespace, "web", 0), a)
		c.awaitReplicas("web", 4, "the workload wakes")
		eventually(c, true, func() bool { return c.bindingOf("web").Spec.WokenAt != nil }, "the wake is recorded")
		return &neighbor{cluster: c, tool: c.As(t, c.Config)}, a
	}

	t.Run("outlasts a deploy of 0", func(t *testing.T) {
		n, _ := woken(t)
		records.stopUnrecorded(n)
		records.fails.Store(false)
		n.awaitReason("web", v1alpha1.ConditionTargetAvailable, "False "+v1alpha1.ReasonTargetAtZero, "the workload is stopped")
		assert.Zero(t, n.replicas("web"))
	})

	t.Run("is passed on if that deploy removes the AutoScaler", func(t *testing.T) {
		n, a := woken(t)
		records.stopUnrecorded(n)
		failed := records.failed.Load()
		require.NoError(t, n.user.Delete(t.Context(), a))
		eventually(n.cluster, true, func() bool { return records.failed.Load() > failed }, "the operator tries to release the binding")
		records.fails.Store(false)
		eventually(n.cluster, true, func() bool { b := n.bindingOf("web"); return b.Free() && b.Spec.WokenAt == nil }, "the deploy is finished")
		assert.True(t, n.bindingOf("web").Spec.Stopped)
		assert.Zero(t, n.replicas("web"))
	})
}

// bindingOf returns a workload's ScaleBinding, or an empty one.
func (c *cluster) bindingOf(name string) *v1alpha1.ScaleBinding {
	b := &v1alpha1.ScaleBinding{}
	_ = c.get(b, name)
	return b
}
