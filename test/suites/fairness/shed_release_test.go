//go:build integration && release

package fairness

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/builders"
)

// costlyBursts are those that lose something when they are shed. If admission spared them, they would keep every
// seat, and the leader could not renew its Lease.
var costlyBursts = []struct {
	name    string
	prepare func(*cluster)
	// send returns the errors of the requests that have failed.
	send func(*cluster) []error
}{
	{name: "generated names", prepare: func(*cluster) {}, send: (*cluster).createGenerated},
	{name: "paused AutoScalers", prepare: (*cluster).storePausedFleet, send: (*cluster).switchToMissingProfile},
}

func TestCostlyBurst(t *testing.T) {
	for _, burst := range costlyBursts {
		t.Run("of "+burst.name+" is shed, and harms no replica", func(t *testing.T) {
			c := start(t, setup{pinned: true})
			burst.prepare(c)

			failed := burst.send(c)

			t.Logf("%d of %d requests failed", len(failed), largeBurst)
			for _, err := range failed {
				metItsOwnClaim := strings.Contains(err.Error(), "try again in a minute")
				assert.True(t, apierrors.IsTooManyRequests(err) || metItsOwnClaim, "%v", err)
			}
			assert.Less(t, len(failed), largeBurst)
			assert.Positive(t, c.stalls(), "the burst has taken every seat")
			c.assertUnharmed()
		})
	}
}

// createGenerated creates AutoScalers with generateName all at once, so that each retry has another name.
func (c *cluster) createGenerated() []error {
	user := c.As(c, c.deployer.Config)
	errs := make([]error, largeBurst)
	var creating sync.WaitGroup
	for i := range errs {
		creating.Go(func() {
			target := fmt.Sprint("service-", i)
			a := builders.MakeAutoScaler(c.namespace, "").Target(target).Obj()
			a.GenerateName = target + "-"
			errs[i] = user.Create(c.Context(), a)
		})
	}
	creating.Wait()
	return slices.DeleteFunc(errs, func(err error) bool { return err == nil })
}

func (c *cluster) storePausedFleet() {
	c.Helper()
	c.storeFleet(largeBurst)
	pause := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"paused": true}}`))
	for name := range c.storedNames() {
		require.NoError(c, c.Client.Patch(c.Context(), builders.MakeAutoScaler(c.namespace, name).Obj(), pause))
	}
}

// switchToMissingProfile makes each check ask the API server, because the cache does not have that MetricProfile.
func (c *cluster) switchToMissingProfile() []error {
	return c.patchAtOnce(largeBurst, `{"spec": {"metrics": [{"name": "load", "metricProfileRef": "missing", "targetPerReplica": "100"}]}}`)
}
