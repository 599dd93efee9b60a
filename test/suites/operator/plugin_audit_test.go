//go:build integration

package operator

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/apiproxy"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestAuditFindings(t *testing.T) {
	t.Parallel()
	reader := newCluster(t, sharedEnv).userWith("reader", "list *.*")

	t.Run("shows an HPA's failing condition, but not its controller as a foreign writer", func(t *testing.T) {
		c := newCluster(t, sharedEnv)
		raises := builders.HPA(c.namespace, "raised", "raised")
		raises.Spec.MinReplicas = new(int32(3))
		c.create(builders.Deployment(c.namespace, "blind", 2), builders.Deployment(c.namespace, "stopped", 0), builders.Deployment(c.namespace, "raised", 1),
			builders.HPA(c.namespace, "blind", "blind"), builders.HPA(c.namespace, "stopped", "stopped"), raises)
		c.awaitReplicas("raised", 3, "the HPA's minimum")
		for _, name := range []string{"blind", "stopped", "raised"} {
			eventually(c, true, func() bool {
				var hpa autoscalingv2.HorizontalPodAutoscaler
				return c.get(&hpa, name) == nil && len(hpa.Status.Conditions) > 0
			}, "the HPA is evaluated")
		}

		result := c.plugin(reader, "audit", "--fail-on=contested,unowned,unknown,pending")

		assert.Zero(t, result.code)
		assert.Regexp(t, `blind +2 +managed .* is failing: ScalingActive=False FailedGetResourceMetric`, result.out)
		assert.Regexp(t, `raised +3 +managed +\S+ +- +- +- `, result.out)
		assert.Equal(t, 1, c.plugin(reader, "audit", "--fail-on=failing").code)
		assert.Zero(t, c.plugin(reader, "audit", "--fail-on=failing", "-l", "no=such").code)
		assert.NotContains(t, result.out, "stopped is failing")
	})

	t.Run("shows at once that an AutoScaler lacks its metric, and fails later", func(t *testing.T) {
		c := newCluster(t, sharedEnv)
		c.Metrics.On(c.profile()).Empty()
		c.create(builders.Deployment(c.namespace, "empty", 2), c.autoscaler("empty").Obj(), builders.Deployment(c.namespace, "lost", 2),
			builders.MakeAutoScaler(c.namespace, "lost").Target("lost").Metric("load", "no-such-profile", "100").Obj())
		c.awaitReason("empty", v1alpha1.ConditionMetricsAvailable, "False NoData", "the query matches nothing")
		c.awaitReason("lost", v1alpha1.ConditionMetricsAvailable, "False ProfileNotFound", "the profile is missing")

		result := c.plugin(reader, "audit", "--fail-on=failing")
		assert.Zero(t, result.code)
		assert.Contains(t, result.out, "AutoScaler empty lacks a metric: MetricsAvailable=False NoData")
		assert.Contains(t, result.out, "AutoScaler lost lacks a metric: MetricsAvailable=False ProfileNotFound")

		result = c.plugin(reader, "audit", "--fail-on=failing", c.backdated(time.Now(), "lastTransitionTime"))
		assert.Equal(t, 1, result.code)
		assert.Contains(t, result.err, "2 failing")
	})

	t.Run("fails if a list that it needs times out", func(t *testing.T) {
		c := newCluster(t, sharedEnv)
		c.create(builders.Deployment(c.namespace, "web", 2), builders.HPA(c.namespace, "web", "web"))
		proxy := apiproxy.New(t, c.Kubeconfig())
		slowBudgets := "--kubeconfig=" + proxy.Start(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasSuffix(r.URL.Path, "/poddisruptionbudgets") {
				apiproxy.FailWithReason(w, http.StatusGatewayTimeout, metav1.StatusReasonTimeout)
				return
			}
			proxy.Pass(w, r)
		}))

		assert.Equal(t, 2, c.plugin(reader, "audit", "--fail-on=blocks-drains", slowBudgets).code)
		result := c.plugin(reader, "audit", "--fail-on=contested", slowBudgets)
		assert.Zero(t, result.code)
		assert.Contains(t, result.err, "not checked: blocks-drains")
	})

	t.Run("reports a target as missing only if it does not exist", func(t *testing.T) {
		c := newCluster(t, sharedEnv)
		c.create(builders.Deployment(c.namespace, "web", 2), c.autoscaler("early").Obj())
		for name, target := range map[string]autoscalingv2.CrossVersionObjectReference{
			"fine":       {APIVersion: "apps/v1", Kind: "Deployment", Name: "web"},
			"lower-case": {APIVersion: "apps/v1", Kind: "deployment", Name: "web"},
			"name":       {APIVersion: "apps/v1", Kind: "Deployment", Name: "wbe"},
			"kind":       {APIVersion: "apps/v1", Kind: "StatefulSet", Name: "web"},
			"group":      {APIVersion: "app/v1", Kind: "Deployment", Name: "web"},
		} {
			hpa := builders.HPA(c.namespace, name, "")
			hpa.Spec.ScaleTargetRef, hpa.Labels = target, map[string]string{"team": "shop"}
			c.create(hpa)
		}
		missing := func(user string, flags ...string) (names []string) {
			result := c.plugin(user, append([]string{"audit", "-o=json", "--fail-on="}, flags...)...)
			require.Zero(t, result.code)
			var found struct{ MissingTargets []struct{ Name string } }
			require.NoError(t, json.Unmarshal([]byte(result.out), &found))
			for _, autoscaler := range found.MissingTargets {
				names = append(names, autoscaler.Name)
			}
			return names
		}
		narrow := c.userWith("narrow", "list deployments.apps", "list *.autoscaling", "list *.autoscale.example.com")

		assert.Equal(t, []string{"early", "group", "kind", "name"}, missing(reader))
		assert.Equal(t, []string{"group", "kind", "name"}, missing(reader, "-l=team=shop"))
		assert.Equal(t, []string{"early", "group", "name"}, missing(narrow))
		result := c.plugin(reader, "audit")
		assert.Equal(t, 1, result.code)
		assert.Contains(t, result.err, "targets StatefulSet.apps/web, which does not exist")
	})

	t.Run("tells an applied count from a default one", func(t *testing.T) {
		c := newCluster(t, sharedEnv)
		apply := func(manifest []byte, args ...string) {
			command := c.Kubectl(t, append([]string{"apply", "--namespace=" + c.namespace, "--filename=-"}, args...)...)
			command.Stdin = bytes.NewReader(manifest)
			out, err := command.CombinedOutput()
			require.NoError(t, err, string(out))
		}
		manifest := func(name string, replicas int32) []byte {
			d := builders.Deployment(c.namespace, name, replicas)
			d.TypeMeta = metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"}
			text, err := json.Marshal(d)
			require.NoError(t, err)
			return text
		}
		apply(manifest("client", 2))
		apply(manifest("server", 2), "--server-side")
		apply(manifest("omitted", -1))
		apply(manifest("removed", 2))
		apply(manifest("removed", -1), "set-last-applied")
		apply(manifest("parked", -1), "--server-side")
		apply([]byte("apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: parked}\nspec: {replicas: 1}"), "--server-side", "--field-manager=keeper")
		for name := range strings.FieldsSeq("client server omitted removed parked") {
			c.create(builders.HPA(c.namespace, name, name))
		}

		result := c.plugin(reader, "audit", "--fail-on=sets-replicas")

		assert.Equal(t, 1, result.code)
		assert.Contains(t, result.err, "2 sets-replicas")
		assert.Regexp(t, `client .* kubectl-client-side-apply, .*manifest sets spec.replicas: 2`, result.out)
		assert.Regexp(t, `server .*manifest sets spec.replicas: 2`, result.out)
		assert.Regexp(t, `omitted +1 +managed +\S+ +- +- +- `, result.out)
		assert.Regexp(t, `removed +2 +managed +\S+ +- +- +- `, result.out)
	})
}
