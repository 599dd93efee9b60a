//go:build integration && release

package fairness

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/apiproxy"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
)

func TestSlowServer(t *testing.T) {
	for _, tc := range []struct {
		services int
		delay    time.Duration
		// heldWithin is how long the claims may take once Helm is done.
		heldWithin time.Duration
	}{
		{10, 1500 * time.Millisecond, time.Minute},
		{20, 1500 * time.Millisecond, waitTimeout},
		{largeBurst, 300 * time.Millisecond, waitTimeout},
	} {
		t.Run(fmt.Sprintf("takes %d AutoScalers while each request of the operator is %s late", tc.services, tc.delay), func(t *testing.T) {
			var isSlow atomic.Bool
			c := start(t, setup{defaultLimits: true, proxy: func(e *env.Env) string {
				proxy := apiproxy.New(t, e.OperatorKubeconfig)
				return proxy.Start(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if isSlow.Load() {
						<-time.After(tc.delay)
					}
					proxy.Pass(w, r)
				}))
			}})
			c.awaitNewSeats()
			isSlow.Store(true)

			err := c.helm(c.fleet(tc.services))

			require.NoError(t, err, "%d were stored", c.storedNames().Len())
			installed := time.Now()
			c.awaitOwners(tc.services)
			took := time.Since(installed)
			t.Logf("all were held after %.0f s", took.Seconds())
			assert.LessOrEqual(t, took, tc.heldWithin)
			c.assertUnharmed()
		})
	}
}

func TestBurstOfUpdates(t *testing.T) {
	for name, s := range map[string]setup{"with default limits": {defaultLimits: true}, "with few seats": {pinned: true}} {
		t.Run("loses no change of a client that does not retry "+name, func(t *testing.T) {
			c := start(t, s)
			c.storeFleet(largeBurst)
			c.awaitNewSeats()

			failed := c.patchAtOnce(largeBurst, `{"spec": {"maxReplicas": 20}}`)

			assert.NoError(t, errors.Join(failed...), "%d were lost", len(failed))
			// With default limits, a stall can end before any request is shed.
			if s.pinned {
				assert.Positive(t, c.stalls(), "the burst has taken every seat")
			}
			c.assertUnharmed()
		})
	}

	t.Run("checks every pause before its webhook fails open", func(t *testing.T) {
		const services = 80
		c := start(t, setup{pinned: true})
		c.storeFleet(services)

		failed := c.patchAtOnce(services, `{"spec": {"paused": true}}`)

		assert.NoError(t, errors.Join(failed...), "%d were lost", len(failed))
		assert.Positive(t, c.stalls(), "the burst has taken every seat")
		c.assertUnharmed()
	})

	t.Run("checks or rejects every server-side dry run of a pause", func(t *testing.T) {
		const services = 80
		c := start(t, setup{pinned: true})
		c.storeFleet(services)

		for _, err := range c.patchAtOnce(services, `{"spec": {"paused": true}}`, client.DryRunAll) {
			assert.True(t, apierrors.IsTooManyRequests(err), "%v", err)
		}

		c.assertUnharmed()
	})
}

// awaitNewSeats returns just after the API server has shared out its seats, which it does every ten seconds. A burst
// that starts then has to do without more seats for the longest time.
func (c *cluster) awaitNewSeats() {
	c.Helper()
	const demand = "apiserver_flowcontrol_demand_seats_smoothed"
	before := c.series(demand)
	require.Eventually(c, func() bool { return !slices.Equal(before, c.series(demand)) }, waitTimeout, waitInterval)
}

// storeFleet creates the objects one by one, so that the priority level borrows no seats.
func (c *cluster) storeFleet(services int) {
	c.Helper()
	fleet := c.fleet(services)
	objects, err := chart.Render(chart.Release{Chart: fleet.Chart, Namespace: c.namespace}, fleet.Values)
	require.NoError(c, err)
	for _, o := range objects {
		o.SetNamespace(c.namespace)
		require.NoError(c, c.Client.Create(c.Context(), o))
	}
	c.awaitOwners(services)
}

// patchAtOnce patches the first n AutoScalers without retries, and returns the errors.
func (c *cluster) patchAtOnce(n int, patch string, options ...client.PatchOption) []error {
	user := c.As(c, c.withoutRetries())
	errs := make([]error, n)
	began := time.Now()
	var patching sync.WaitGroup
	for i := range n {
		patching.Go(func() {
			a := builders.MakeAutoScaler(c.namespace, fmt.Sprint("service-", i)).Obj()
			errs[i] = user.Patch(c.Context(), a, client.RawPatch(types.MergePatchType, []byte(patch)), options...)
		})
	}
	patching.Wait()
	c.Logf("%d patches took %.1f s", n, time.Since(began).Seconds())
	return slices.DeleteFunc(errs, func(err error) bool { return err == nil })
}

// withoutRetries returns the deployer's login for a client that ignores Retry-After.
func (c *cluster) withoutRetries() *rest.Config {
	config := rest.CopyConfig(c.deployer.Config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return withoutRetryAfter{next} })
	return config
}

// withoutRetryAfter hides the header that makes client-go retry.
type withoutRetryAfter struct{ next http.RoundTripper }

func (w withoutRetryAfter) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := w.next.RoundTrip(r)
	if err == nil {
		response.Header.Del("Retry-After")
	}
	return response, err
}
