//go:build integration && release

package fairness

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/chart"
)

// Only some restarts refuse a watch, because an informer has to try again just while the server reads the roles.
func TestRestart(t *testing.T) {
	// The leader exits in an outage, and cannot start again before its end.
	restartable := setup{defaultLimits: true, proxy: func(e *env.Env) string { return e.OperatorKubeconfig }}

	for _, seconds := range []int{0, 1, 2, 4, 10, 20} {
		outage := time.Duration(seconds) * time.Second
		t.Run(fmt.Sprint("leaves the running replicas ready after ", outage), func(t *testing.T) {
			c := start(t, restartable)

			c.restartAPIServer(outage)

			assert.Never(t, func() bool { return len(c.unsynced()) > 0 }, 10*time.Second, waitInterval)
			t.Logf("%d requests were refused", len(c.logged("is forbidden")))
			require.NoError(t, c.helm(c.fleet(1)))
			c.awaitOwners(1)
		})
	}

	t.Run("makes them unready if their roles are gone", func(t *testing.T) {
		c := start(t, restartable)
		require.NoError(t, c.Client.Delete(t.Context(), &rbacv1.ClusterRoleBinding{ObjectMeta: metav1.ObjectMeta{Name: chart.Name}}))
		c.restartAPIServer(0) // An open watch outlives its permission.

		assert.Eventually(t, func() bool { return len(c.unsynced()) > 0 }, 2*waitTimeout, waitInterval)
	})
}

func (c *cluster) restartAPIServer(outage time.Duration) {
	c.Helper()
	require.NoError(c, c.Cluster().StopAPIServer())
	<-time.After(outage)
	require.NoError(c, c.Cluster().StartAPIServer(c.Context()))
}

// unsynced returns the answers of the replicas that have been ready, and whose caches now make them unready.
func (c *cluster) unsynced() (answers []string) {
	for _, operator := range c.operators {
		if !operator.Running() {
			continue
		}
		if answer, _ := operator.Ready(c.Context()); strings.Contains(answer, "not synced") {
			answers = append(answers, answer)
		}
	}
	return answers
}
