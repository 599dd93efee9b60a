//go:build integration

package operator

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/install"
)

// helmRelease is an installation that watches one namespace. It has the chart's Deployment, but no pod runs for that.
type helmRelease struct {
	*cluster
	name       string
	options    env.OperatorOptions
	deployment *appsv1.Deployment
	operator   *env.Replica
}

func startRelease(t *testing.T, e *env.Env, watched string) *helmRelease {
	t.Helper()
	r := &helmRelease{cluster: &cluster{T: t, Env: e, namespace: watched, user: e.As(t, e.Config)}, name: watched + "-system", deployment: &appsv1.Deployment{}}
	r.create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: watched}})
	port, err := e.Cluster().ReservePort()
	require.NoError(t, err)
	values := chart.Set("watchNamespaces={" + watched + "}")
	installation, err := install.Apply(t.Context(), e.Config, install.Options{Dir: t.TempDir(), Name: r.name, Namespace: r.name, WebhookPort: port, Values: values})
	require.NoError(t, err)

	rendered, err := chart.Render(chart.Release{Name: r.name, Namespace: r.name}, values)
	require.NoError(t, err)
	i := slices.IndexFunc(rendered, func(o *unstructured.Unstructured) bool { return o.GetKind() == "Deployment" })
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(rendered[i].Object, r.deployment))
	r.create(r.deployment)

	r.options = env.OperatorOptions{Installation: installation, Config: fmt.Sprintf("endpoints: [{name: main, url: %q}]", e.Metrics.URL())}
	r.operator = e.StartOperator(t, r.options)
	return r
}

func (r *helmRelease) leader() string {
	var lease coordinationv1.Lease
	if r.user.Get(r.Context(), client.ObjectKey{Namespace: r.name, Name: binding.FieldManager}, &lease) != nil {
		return ""
	}
	return ptr.Deref(lease.Spec.HolderIdentity, "")
}

// uninstall leaves the Lease, as Helm does.
func (r *helmRelease) uninstall() {
	r.Helper()
	require.NoError(r, r.operator.Stop())
	require.NoError(r, r.user.Delete(r.Context(), r.deployment))
	for _, kind := range []client.Object{&admissionv1.ValidatingWebhookConfiguration{}, &admissionv1.MutatingWebhookConfiguration{}} {
		require.NoError(r, r.user.DeleteAllOf(r.Context(), kind, client.MatchingLabels{"app.kubernetes.io/instance": r.name}))
	}
}

func (r *helmRelease) restartWithoutElection() {
	r.Helper()
	const flag = "--leader-elect=false"
	require.NoError(r, r.operator.Stop())
	container := &r.deployment.Spec.Template.Spec.Containers[0]
	container.Args = append(container.Args, flag)
	require.NoError(r, r.user.Update(r.Context(), r.deployment))
	r.options.Args = []string{flag}
	r.operator = r.StartOperator(r.T, r.options)
}

// The cases share a cluster, because each has to outlast the two minutes that the plugin allows.
func TestPluginNoticesAnOutage(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own())
	e.Metrics = fixture.NewMetricServer(t)
	e.Metrics.Value(400)
	down, up, gone, solo := startRelease(t, e, "down"), startRelease(t, e, "up"), startRelease(t, e, "gone"), startRelease(t, e, "solo")
	up.create(builders.MakeMetricProfile("total").Obj())
	for _, r := range []*helmRelease{down, up, gone, solo} {
		r.create(builders.Deployment(r.namespace, "web", 2), builders.MakeAutoScaler(r.namespace, "web").Poll(5).Metric("load", "total", "100").Obj())
		r.awaitReplicas("web", 4, "the operator runs")
		r.awaitReason("web", v1alpha1.ConditionReady, "True Managing", "the operator runs")
	}
	hpa := builders.Deployment(down.namespace, "api", 2)
	hpa.Labels = map[string]string{"scaled-by": "hpa"}
	down.create(hpa, builders.HPA(down.namespace, "api", "api"))

	const auditor = "auditor"
	up.bindAuditRole(auditor)
	tenant := up.userWith("tenant", "get,list *.autoscale.example.com", "get,list *.apps", "list *.autoscaling")
	admin := up.userWith("admin", "get,list *.*")
	audit := func(r *helmRelease, user string, args ...string) output {
		return r.plugin(user, append([]string{"audit", "--fail-on=failing"}, args...)...)
	}
	requirePass := func(r *helmRelease) {
		result := audit(r, auditor)
		require.Zero(t, result.code)
		require.NotContains(t, result.err, "operator runs")
	}

	solo.restartWithoutElection()
	gone.uninstall()
	require.NoError(t, down.operator.Kill())
	requirePass(down)

	t.Log("a change of leader passes")
	first := up.leader()
	require.NoError(t, up.operator.Kill())
	<-up.operator.Done()
	up.StartOperator(t, up.options)
	require.Eventually(t, func() bool {
		assert.Zero(t, audit(up, auditor).code)
		return up.leader() != first
	}, 2*time.Minute, 5*time.Second, "the Lease expires")
	requirePass(up)

	require.Eventually(t, func() bool { return audit(down, auditor).code == 1 }, 4*time.Minute, 10*time.Second, "the outage is noticed")

	t.Run("says first since when the operator is down", func(t *testing.T) {
		const outage = `no operator runs: the one in namespace down-system last ran at \S+Z \(\w+ ago\)`
		result := audit(down, auditor)
		assert.Regexp(t, "^warning: "+outage+`\. AutoScalers scale nothing in namespace down;`, result.err)
		assert.Regexp(t, `web +4 +held .* AutoScaler/web is failing: `+outage, result.out)
		assert.Contains(t, result.err, "findings: 1 failing")
		assert.Zero(t, down.plugin(auditor, "audit", "--fail-on=contested").code)

		result = down.plugin(admin, "explain", "web")
		assert.Zero(t, result.code)
		assert.Regexp(t, "^Warning: "+outage, result.out)
		assert.Regexp(t, `Next +nothing, until an operator runs`, result.out)
	})
	t.Run("fails only the namespaces without an operator", func(t *testing.T) {
		assert.Zero(t, audit(up, auditor).code)
		assert.NotContains(t, strings.ToLower(up.plugin(admin, "explain", "web").out), "operator")
		assert.Contains(t, audit(up, auditor, "-A").err, "findings: 2 failing")
	})
	t.Run("notices an uninstall", func(t *testing.T) {
		result := audit(gone, auditor)
		assert.Equal(t, 1, result.code)
		assert.Regexp(t, `^warning: no operator runs: the namespace is in no installation's watchNamespaces`, result.err)
	})
	t.Run("does not check an operator without leader election", func(t *testing.T) {
		result := audit(solo, auditor)
		assert.Zero(t, result.code)
		assert.Contains(t, result.err, "not checked: whether an operator runs for namespace solo, because the operator in namespace solo-system has no leader election")
	})
	t.Run("does not check without the permission", func(t *testing.T) {
		result := audit(down, tenant)
		assert.Zero(t, result.code)
		assert.Contains(t, result.err, "not checked: whether an operator runs, because you are not allowed")
		result = down.plugin(tenant, "explain", "web")
		assert.Zero(t, result.code)
		assert.Regexp(t, `Operator +not checked: you are not allowed`, result.out)
	})
	t.Run("leaves HPAs alone", func(t *testing.T) {
		for _, user := range []string{auditor, tenant} {
			result := audit(down, user, "-A", "--selector=scaled-by=hpa")
			assert.Zero(t, result.code)
			assert.NotContains(t, result.err, "operator runs")
		}
	})
	t.Run("passes again after a restart", func(t *testing.T) {
		down.StartOperator(t, down.options)
		assert.Eventually(t, func() bool { return audit(down, auditor).code == 0 }, 2*time.Minute, 5*time.Second)
	})
}
