//go:build integration && release

package fairness

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	flowcontrolv1 "k8s.io/api/flowcontrol/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/script"
)

func TestFlowSchemaInTheManual(t *testing.T) {
	c := start(t, setup{pinned: true})
	c.applyFlowSchema()
	require.NoError(t, c.helm(c.fleet(largeBurst)))
	c.awaitOwners(largeBurst)
	c.assertUnharmed()
	assert.Zero(t, c.stalls(), "no request has to give way")
}

// applyFlowSchema creates the manual's FlowSchema, and waits until the API server sends the operator's probe, and its
// namespaced and cluster-wide requests, to workload-high.
func (c *cluster) applyFlowSchema() {
	c.Helper()
	require.NoError(c, c.Client.Create(c.Context(), script.Object[flowcontrolv1.FlowSchema](c, "troubleshooting", "FlowSchema")))

	var level flowcontrolv1.PriorityLevelConfiguration
	require.NoError(c, c.Client.Get(c.Context(), client.ObjectKey{Name: "workload-high"}, &level))
	operator, err := rest.HTTPClientFor(c.Operator)
	require.NoError(c, err)
	api := "/apis/" + v1alpha1.GroupVersion.String()
	for _, path := range []string{"/version", api + "/namespaces/" + c.namespace + "/scalebindings", api + "/metricprofiles"} {
		require.EventuallyWithT(c, func(ct *assert.CollectT) {
			request, err := http.NewRequestWithContext(c.Context(), http.MethodGet, c.Operator.Host+path, nil)
			require.NoError(ct, err)
			response, err := operator.Do(request)
			require.NoError(ct, err)
			defer response.Body.Close()
			assert.Equal(ct, string(level.UID), response.Header.Get(flowcontrolv1.ResponseHeaderMatchedPriorityLevelConfigurationUID))
		}, waitTimeout, waitInterval, "the priority level of %s", path)
	}
}
