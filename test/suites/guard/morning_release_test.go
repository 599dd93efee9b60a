//go:build integration && release

package guard

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/kinds"
	"example.com/platform/autoscale-operator/test/env/script"
)

func TestMorningJobInTheManual(t *testing.T) {
	blocks, err := script.Read("../../../docs/tasks/workloads.md")
	require.NoError(t, err)
	i := slices.IndexFunc(blocks, func(b script.Block) bool { return strings.Contains(b.Text, "@.spec.replicas==0") })
	require.GreaterOrEqual(t, i, 0)

	e := env.New(t, env.Own(), env.Guard(), env.NoAuditLog())
	r := newReader(t, e, running)
	// kubectl goes by name, so it comes to this one after the running "web".
	worker := kinds.New(r.kind, r.namespace(), "worker", 0)
	require.NoError(t, e.Client.Create(t.Context(), worker))
	workerCount := func() int32 {
		require.NoError(t, e.Client.Get(t.Context(), client.ObjectKeyFromObject(worker), worker))
		return kinds.Replicas(r.kind, worker)
	}

	output, err := e.Kubectl(t, "-n", r.namespace(), "scale", "deployments", "--all", "--replicas=1").CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(output), "holds the replica count")
	require.Zero(t, workerCount())

	job := strings.ReplaceAll(blocks[i].Text, "production", r.namespace())
	for _, when := range []string{"with a workload at 0", "with none at 0"} {
		r.run("set -e\n" + job)
		assert.Equal(t, int32(1), workerCount(), when)
		assert.Equal(t, int32(5), r.count(), when)
	}

	// failsIfForbidden runs the job, whose requests are forbidden if their command has these words, and expects it to fail.
	failsIfForbidden := func(words string) {
		r.run(fmt.Sprintf(`kubectl() {
			case "$*" in *%q*) command kubectl --as nobody "$@" ;; *) command kubectl "$@" ;; esac
		}
		! ( %s )`, words, job))
	}
	require.NoError(t, e.Client.Create(t.Context(), kinds.New(r.kind, r.namespace(), "api", 0)))
	r.run("kubectl -n " + r.namespace() + " scale deployment worker --replicas=0")
	failsIfForbidden("get deployments")
	require.Zero(t, workerCount())
	failsIfForbidden("deployment api")
	assert.Equal(t, int32(1), workerCount(), "the job goes on after a workload that it cannot start")
}
