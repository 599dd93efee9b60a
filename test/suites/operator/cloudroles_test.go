//go:build integration

package operator

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"

	"example.com/platform/autoscale-operator/test/env/script"
)

// shellAs returns a shell in which kubectl acts as a member of a group.
func (o *outage) shellAs(user, group string) *script.Reader {
	o.Helper()
	config, err := clientcmd.LoadFromFile(o.Kubeconfig())
	require.NoError(o, err)
	for _, auth := range config.AuthInfos {
		auth.Impersonate = user
		auth.ImpersonateGroups = []string{group}
	}
	kubeconfig := filepath.Join(o.TempDir(), "kubeconfig")
	require.NoError(o, clientcmd.WriteToFile(*config, kubeconfig))
	return script.NewReader(o.T, kubeconfig)
}

// A role without custom resources stands in for an access policy of EKS or a role of Azure.
func TestCloudRoles(t *testing.T) {
	t.Parallel()
	o := newOutage(t)
	text, err := os.ReadFile(page("configuration"))
	require.NoError(t, err)
	bindings := regexp.MustCompile(`kubectl .* create rolebinding .*`).FindAllString(string(text), -1)
	checks := regexp.MustCompile(`kubectl .* auth can-i .*`).FindAllString(string(text), -1)
	require.NotEmpty(t, checks)
	onCall := o.shellAs(o.userWith("engineer", "* *.apps"), "shop-on-call")
	fails := func(command string) bool {
		_, err := onCall.Type(t.Context(), command)
		return err != nil
	}
	const pause = "kubectl autoscaler pause " + service + " -n production --for 2h --replicas 9"
	const openGuard = "kubectl -n production delete scaleguards --all"

	for _, command := range append([]string{pause, openGuard}, checks...) {
		require.True(t, fails(command), "without the bindings: %s", command)
	}
	for _, command := range bindings {
		o.run(command)
	}
	eventually(o.cluster, false, func() bool { return slices.ContainsFunc(checks, fails) }, "the page's checks pass")

	o.shell = onCall
	o.run(pause)
	assert.EqualValues(t, 9, o.replicas(service))
	o.run(o.section("3. Resume"))

	require.NoError(t, o.operator.Stop())
	o.run(openGuard + "\n" + o.section("2. Scale"))
	assert.EqualValues(t, 12, o.replicas(service))
	assert.True(t, fails("kubectl -n default auth can-i delete scaleguards"), "other namespaces stay closed")
}
