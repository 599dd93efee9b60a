//go:build integration

package operator

import (
	"fmt"
	"net/http"
	"path"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/apiproxy"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

// slowWatch is a proxy that can hold back the events of the operator's watches of workloads.
type slowWatch struct {
	proxy *apiproxy.Proxy
	gate  sync.Mutex
	// reads counts the requests for a single workload.
	reads atomic.Int32
}

func (s *slowWatch) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	workloads := []string{workload.Deployment.Resource, kinds.StatefulSet.Resource}
	switch {
	case slices.Contains(workloads, path.Base(r.URL.Path)):
		w = gatedWriter{w, &s.gate}
	case slices.Contains(workloads, path.Base(path.Dir(r.URL.Path))):
		s.reads.Add(1)
	}
	s.proxy.Pass(w, r)
}

// holdBack delays the events until a function returns.
func (s *slowWatch) holdBack(during func()) {
	s.gate.Lock()
	defer s.gate.Unlock()
	during()
}

type gatedWriter struct {
	http.ResponseWriter
	gate *sync.Mutex
}

func (w gatedWriter) Write(p []byte) (int, error) {
	w.gate.Lock()
	defer w.gate.Unlock()
	return w.ResponseWriter.Write(p)
}

// Unwrap lets the proxy flush each event.
func (w gatedWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func TestTakeover(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own(), env.Webhooks(), env.TargetKinds())
	e.Metrics = fixture.NewMetricServer(t)
	watch := &slowWatch{proxy: apiproxy.New(t, e.OperatorKubeconfig)}
	config := "endpoints: [{name: main, url: '" + e.Metrics.URL() + "'}]" + kinds.Config
	e.StartOperator(t, env.OperatorOptions{Config: config, Kubeconfig: watch.proxy.Start(t, watch)})

	for _, kind := range []workload.Kind{workload.Deployment, kinds.StatefulSet} {
		for _, deployed := range []int{0, 1} {
			t.Run(fmt.Sprintf("restores a %s if the watch reports the deploy of %d late", kind.Kind, deployed), func(t *testing.T) {
				takeOverAheadOfWatch(newCluster(t, e), watch, kind, deployed)
			})
		}
	}
}

// takeOverAheadOfWatch has no load, so only the HPA's count can bring the replicas back.
func takeOverAheadOfWatch(c *cluster, watch *slowWatch, kind workload.Kind, deployed int) {
	a := c.scalerOf(kind, "web", 0)
	a.Spec.ClaimPolicy, a.Spec.Behavior = v1alpha1.ClaimWait, nil // with the default scale-down window
	hpa := builders.HPA(c.namespace, "web", "web")
	hpa.Spec.ScaleTargetRef.Kind = kind.Kind
	c.create(hpa, a)
	c.awaitReason(a.Name, v1alpha1.ConditionReady, "False TargetNotFound", "evaluated")
	c.create(kinds.New(kind, c.namespace, "web", 4))
	c.awaitReason(a.Name, v1alpha1.ConditionBound, "False WaitingForRelease", "the watch has reported the workload")

	watch.holdBack(func() {
		reads := watch.reads.Load()
		c.patchWeb(kind, fmt.Sprintf(`{"spec":{"replicas":%d}}`, deployed))
		require.NoError(c, c.user.Delete(c.Context(), hpa))
		eventually(c, true, func() bool {
			return watch.reads.Load() > reads || c.holderOf(string(kind.Key("web"))) != ""
		}, "the operator has noticed that the HPA is gone")
	})

	c.awaitCount(kind, "web", 4, "gets the HPA's count")
}
