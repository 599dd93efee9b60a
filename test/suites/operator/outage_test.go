//go:build integration

package operator

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/script"
)

// outage is a cluster of its own, in which an operator holds the service of the docs until a test breaks something.
type outage struct {
	*reader
	operator *env.Replica
	metrics  string
	// admin has every permission, and is not in a break-glass group.
	admin string
}

func newOutage(t *testing.T) *outage {
	t.Helper()
	e := env.New(t, env.Own(), env.Webhooks(), env.Guard())
	c := &cluster{T: t, Env: e, namespace: "production", user: e.As(t, e.Config)}
	c.create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: c.namespace}})
	e.Metrics = fixture.NewMetricServer(t)
	e.Metrics.Value(demanded * 100)
	o := &outage{reader: &reader{cluster: c, shell: script.NewReader(t, e.Kubeconfig())}, metrics: env.FreeAddress(t), admin: c.userWith("admin", "* *.*")}
	o.restart()
	o.manage()
	o.AwaitScaleGuards(t, o.namespace)
	return o
}

func (o *outage) restart(args ...string) {
	o.Helper()
	if o.operator != nil {
		require.NoError(o, o.operator.Stop())
	}
	require.NoError(o, o.Client.DeleteAllOf(o.Context(), &coordinationv1.Lease{}, client.InNamespace(install.Namespace)))
	config := fmt.Sprintf("endpoints: [{name: main, url: %q}]", o.Metrics.URL())
	o.operator = o.StartOperator(o.T, env.OperatorOptions{Config: config, Args: append(args, "--metrics-bind-address="+o.metrics)})
}

// section returns the commands under a heading of manual-takeover.md.
func (o *outage) section(heading string) string {
	o.Helper()
	text, err := os.ReadFile(page("manual-takeover"))
	require.NoError(o, err)
	before, body, _ := strings.Cut(string(text), "# "+heading+"\n")
	body, _, _ = strings.Cut(body, "\n#")
	first, last := strings.Count(before, "\n"), strings.Count(before+body, "\n")
	var commands strings.Builder
	for _, b := range o.blocks("manual-takeover") {
		if b.Language == script.Shell && b.Line > first && b.Line <= last {
			commands.WriteString(b.Text)
		}
	}
	require.NotEmpty(o, commands.String(), heading)
	return commands.String()
}

// awaitMetric waits for a line of the operator's metrics. The self-checks run once a minute.
func (o *outage) awaitMetric(line string) {
	o.Helper()
	require.Eventually(o, func() bool {
		response, err := http.Get("http://" + o.metrics + "/metrics")
		if err != nil {
			return false
		}
		defer response.Body.Close()
		text, _ := io.ReadAll(response.Body)
		return strings.Contains(string(text), "\n"+line+"\n")
	}, 3*time.Minute, time.Second, line)
}

// resume checks that a repaired operator finds the pause and keeps the count, and then ends the pause.
func (o *outage) resume(count int32) {
	o.Helper()
	o.restart()
	o.awaitReason(service, v1alpha1.ConditionAbleToScale, "False Paused", "the operator has seen the pause")
	assert.Equal(o, count, o.replicas(service))
	o.run(o.section("3. Resume"))
	o.awaitHeld()
	o.AwaitScaleGuards(o.T, o.namespace)
}

func TestManualScale(t *testing.T) {
	t.Parallel()
	const stillClosed = "the guard is still closed; if the operator is down, open it with: kubectl -n production delete scaleguards --all"

	t.Run("works while the webhook is unreachable, which the operator reports", func(t *testing.T) {
		t.Parallel()
		o := newOutage(t)
		_, otherPort, err := net.SplitHostPort(env.FreeAddress(t))
		require.NoError(t, err)
		o.restart("--webhook-port=" + otherPort)

		o.run(o.section("1. Pause") + o.section("2. Scale"))
		assert.EqualValues(t, 12, o.replicas(service))
		shorter := o.plugin(o.admin, "pause", service, "--for=1h", "--replicas=13")
		assert.Zero(t, shorter.code)
		assert.Contains(t, shorter.err, "the current pause keeps its end")
		assert.Contains(t, o.plugin(o.admin, "resume", service).err, "was not changed, because the operator's webhook does not respond")
		o.awaitMetric("autoscale_webhook_unreachable 1")
		o.awaitMetric("autoscale_guard_outdated 0")
		o.resume(13)
	})

	t.Run("works while the operator hangs or is down", func(t *testing.T) {
		t.Parallel()
		o := newOutage(t)
		o.breakGlass()
		require.NoError(t, syscall.Kill(o.operator.PID(), syscall.SIGSTOP))
		o.run(o.section("With the operator down"))
		require.NoError(t, syscall.Kill(o.operator.PID(), syscall.SIGCONT))
		o.resume(12)

		require.NoError(t, o.operator.Stop())
		for _, flag := range []string{"--reason=INC-1", "--replicas=13"} {
			paused := o.plugin(o.admin, "pause", service, "--for=1h", "--timeout=1s", flag)
			assert.Equal(t, 2, paused.code)
			assert.Contains(t, paused.out, "is paused until")
			assert.Contains(t, paused.err, stillClosed)
		}
		o.run(strings.ReplaceAll(o.section("With the operator down"), "--replicas=12", "--replicas=14"))
		assert.EqualValues(t, 14, o.replicas(service))
		opened := o.plugin(o.admin, "pause", service, "--for=3h", "--replicas=15")
		assert.Zero(t, opened.code)
		assert.Contains(t, opened.err, "has not seen it within 10s", "with the guard open, the count does not wait for the whole timeout")
		o.resume(15)
	})
}

func TestPausingANamespaceKeepsAnIncidentsPause(t *testing.T) {
	t.Parallel()
	o := newOutage(t)
	spec := func() v1alpha1.AutoScalerSpec {
		var a v1alpha1.AutoScaler
		require.NoError(t, o.Client.Get(t.Context(), client.ObjectKey{Namespace: o.namespace, Name: service}, &a))
		return a.Spec
	}
	o.run(o.section("1. Pause"))
	o.awaitReason(service, v1alpha1.ConditionAbleToScale, "False Paused", "the operator has seen the pause")
	incident := spec()
	o.run(o.section("A whole namespace"))
	assert.Equal(t, incident, spec())

	o.run(o.section("3. Resume"))
	pause, resume, _ := strings.Cut(o.section("A whole namespace"), "done\n")
	o.run(pause + "done")
	assert.True(t, spec().Paused)
	o.run(resume)
	assert.False(t, spec().Paused)
}

func TestReportedProtection(t *testing.T) {
	t.Parallel()
	o := newOutage(t)
	if !o.CanMutate(t) {
		t.Skip("this Kubernetes cannot keep a count during a deploy")
	}
	tenant := o.userWith("tenant", "get,list,patch *.autoscale.example.com", "get,list,patch *.apps", "list *.autoscaling")
	explain := func(user string) string { return o.plugin(user, "explain", service).out }
	pause := func(args ...string) string {
		paused := o.plugin(tenant, append([]string{"pause", service, "--for=1h"}, args...)...)
		require.Zero(t, paused.code)
		return paused.err
	}
	resume := func() {
		o.run(o.section("3. Resume"))
		o.awaitHeld()
	}
	// Applying no policies waits until the API server has noticed the deletion.
	remove := func(kinds string) {
		o.run("kubectl delete " + kinds + " -l app.kubernetes.io/name=autoscale-operator")
		require.NoError(t, install.ApplyPolicies(t.Context(), o.Config, nil))
	}

	t.Log("as installed")
	assert.Contains(t, explain(o.admin), "kubectl scale is rejected, and a deploy with other replicas keeps the count")
	assert.Contains(t, explain(tenant), "is unknown (you are not allowed to list admission policies")
	assert.NotContains(t, o.plugin(o.admin, "audit").err, "closed guard")
	audited := o.plugin(tenant, "audit", "--output=json")
	assert.Zero(t, audited.code)
	assert.Contains(t, audited.out, `"deploy": "Unknown"`)
	assert.Contains(t, audited.err, "it is unknown whether the API server enforces the closed guards")
	assert.Empty(t, pause("--replicas=12"))
	resume()

	t.Log("while another policy denies ScaleGuards")
	o.run(`kubectl apply -f - <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: no-guards}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [autoscale.example.com], apiVersions: ["*"], resources: [scaleguards], operations: [CREATE]}]}
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: no-guards}
spec: {policyName: no-guards, validationActions: [Deny]}
EOF`)
	// The guard denies anyone else too, and the API server reports only one denial.
	asOperator := o.As(t, o.Operator)
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		probe := &v1alpha1.ScaleGuard{Spec: v1alpha1.ScaleGuardSpec{Held: "/"}}
		probe.Namespace, probe.Name = o.namespace, "probe"
		assert.ErrorContains(c, asOperator.Create(t.Context(), probe, client.DryRunAll), "no-guards")
	}, waitTimeout, waitInterval)
	o.run("kubectl -n " + o.namespace + " delete scaleguards --all")
	assert.Contains(t, o.plugin(o.admin, "audit").out, "no ScaleGuard lists the workload yet")
	for guard, command := range map[string][]string{"Open": {"audit", "--output=json"}, "Closed": {"explain", service, "--output=json"}} {
		result := o.plugin(o.admin, command...)
		assert.Zero(t, result.code)
		assert.Regexp(t, `(?s)"guard": "`+guard+`".*"scale": "Allowed",\s+"deploy": "Allowed"`, result.out)
	}
	o.run("kubectl delete validatingadmissionpolicybinding no-guards")
	eventually(o.cluster, true, func() bool { return strings.Contains(explain(o.admin), "kubectl scale is rejected") }, "the ScaleGuard is back")

	t.Log("as installed for an older cluster")
	remove("mutatingadmissionpolicies,mutatingadmissionpolicybindings")
	o.run("kubectl annotate validatingwebhookconfiguration autoscale-operator autoscale.example.com/preserve-unavailable=true")
	assert.Contains(t, explain(o.admin), "kubectl scale is rejected, and a deploy with other replicas can change the count")
	assert.Contains(t, o.plugin(o.admin, "audit").err, "a deploy can change the count of 1 of 1 workloads")
	assert.Contains(t, pause("--replicas=13"), "warning: a deploy can lower this count")
	assert.EqualValues(t, 13, o.replicas(service), "the check changes nothing")
	resume()
	o.awaitMetric("autoscale_guard_outdated 1")
	o.awaitMetric("autoscale_webhook_unreachable 0")

	t.Log("uninstalled")
	require.NoError(t, o.operator.Stop())
	remove("validatingadmissionpolicies,validatingadmissionpolicybindings,validatingwebhookconfigurations,mutatingwebhookconfigurations")
	assert.Contains(t, explain(o.admin), "no admission policy enforces it")
	assert.Contains(t, o.plugin(o.admin, "audit").out, "no admission policy enforces the guard")
	assert.Contains(t, pause("--replicas=14", "--timeout=1s"), "warning: a deploy can lower this count")
	assert.EqualValues(t, 14, o.replicas(service))
}

func TestDeletedNamespace(t *testing.T) {
	c, operator := startOperator(t, "")
	c.load(400)
	c.create(builders.Deployment(c.namespace, "web", 4), c.autoscaler("web").Obj())
	c.awaitReason("web", v1alpha1.ConditionReady, "True Managing", "held")

	// This cluster has no namespace controller, so the namespace stays terminating.
	require.NoError(t, c.user.Delete(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: c.namespace}}))
	c.load(800)
	eventually(c, true, func() bool {
		writes, _ := c.Writes(t.Context(), env.OperatorUser)
		return slices.ContainsFunc(writes, func(w env.Request) bool {
			return w.Namespace == c.namespace && w.Resource == "events" && w.Code == http.StatusForbidden
		})
	}, "an event is rejected")

	require.NoError(t, operator.Stop())
	assert.NotContains(t, operator.Log(), "Server rejected event")
}
