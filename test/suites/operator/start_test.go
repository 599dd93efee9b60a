//go:build integration

package operator

import (
	"context"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/install"
)

// start starts an operator and does not wait for it.
func start(t *testing.T, config string, args ...string) *env.Replica {
	t.Helper()
	return env.New(t, env.Webhooks()).StartOperator(t, env.OperatorOptions{
		NoWait: true, Config: "endpoints: [{name: main, url: 'http://127.0.0.1:1'}]\n" + config, Args: args,
	})
}

// awaitExit waits for the operator to exit and returns its last log line.
func awaitExit(t *testing.T, o *env.Replica) string {
	t.Helper()
	select {
	case <-o.Done():
	case <-time.After(waitTimeout):
		require.Fail(t, "the operator did not exit")
	}
	require.ErrorContains(t, o.Err(), "exit status 1")
	lines := strings.Split(strings.TrimSpace(o.Log()), "\n")
	last := lines[len(lines)-1]
	assert.True(t, strings.HasPrefix(last, "autoscale-operator: "), last)
	assert.NotContains(t, o.Log(), "goroutine ")
	assert.NotContains(t, o.Log(), "stacktrace")
	return last
}

// awaitReadiness waits until /readyz fails with these texts, or succeeds if none are given.
func awaitReadiness(t *testing.T, o *env.Replica, texts ...string) {
	t.Helper()
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		result, err := o.Ready(t.Context())
		assert.Equal(c, len(texts) == 0, err == nil, result)
		for _, text := range texts {
			assert.Contains(c, result, text)
		}
	}, 90*time.Second, waitInterval)
}

// change modifies an object and restores it when the test ends.
func change[T client.Object](t *testing.T, obj T, name string, do func(T)) (undo func()) {
	t.Helper()
	c := env.New(t, env.Webhooks()).Client
	require.NoError(t, c.Get(t.Context(), client.ObjectKey{Name: name}, obj))
	before := obj.DeepCopyObject().(T)
	do(obj)
	require.NoError(t, c.Update(t.Context(), obj))
	undo = sync.OnceFunc(func() {
		require.NoError(t, c.Get(context.Background(), client.ObjectKey{Name: name}, obj))
		before.SetResourceVersion(obj.GetResourceVersion())
		require.NoError(t, c.Update(context.Background(), before))
	})
	t.Cleanup(undo)
	return undo
}

func TestFC44_CRDsThatAreOlderThanTheOperatorKeepItFromStarting(t *testing.T) {
	properties := func(crd *apiextensionsv1.CustomResourceDefinition, name string) map[string]apiextensionsv1.JSONSchemaProps {
		return crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties[name].Properties
	}
	undo := change(t, &apiextensionsv1.CustomResourceDefinition{}, "autoscalers.autoscale.example.com", func(crd *apiextensionsv1.CustomResourceDefinition) {
		delete(properties(crd, "status"), "shadow")
	})
	assert.Contains(t, awaitExit(t, start(t, "")), "CRD autoscalers.autoscale.example.com is outdated: it has no status.shadow; update the CRDs first")
	undo()
	change(t, &apiextensionsv1.CustomResourceDefinition{}, "metricprofiles.autoscale.example.com", func(crd *apiextensionsv1.CustomResourceDefinition) {
		properties(crd, "spec")["later"] = apiextensionsv1.JSONSchemaProps{Type: "string"}
	})
	awaitReadiness(t, start(t, "")) // newer CRDs are accepted
}

func TestWhatKeepsAnOperatorFromStarting(t *testing.T) {
	assert.Contains(t, awaitExit(t, start(t, "limits: {max_replica: 1}\n")), "max_replica")

	first := start(t, "")
	awaitReadiness(t, first)
	assert.Contains(t, awaitExit(t, start(t, "")), "address already in use")

	other := &admissionv1.ValidatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{
		Name: "another-install", Annotations: map[string]string{"autoscale.example.com/watch-namespaces": "*"},
	}}
	c := env.New(t, env.Webhooks()).Client
	require.NoError(t, c.Create(t.Context(), other))
	defer func() { assert.NoError(t, c.Delete(context.Background(), other)) }()
	assert.Contains(t, awaitExit(t, start(t, "", "--webhook-configurations=another-install", "--webhook-port=0")),
		"another autoscale-operator watches all namespaces")
	assert.NoError(t, first.Alive(t.Context()))
}

func TestFC38_AMissingPermissionIsNamedByReadyzAndItsGrantIsEnough(t *testing.T) {
	undo := change(t, &rbacv1.ClusterRole{}, "autoscale-operator", func(role *rbacv1.ClusterRole) {
		for i := range role.Rules {
			if slices.Contains(role.Rules[i].Resources, "horizontalpodautoscalers") {
				role.Rules[i].Verbs = []string{"get", "list"}
			}
		}
	})
	o := start(t, "")
	awaitReadiness(t, o, "[-]caches: not synced: HorizontalPodAutoscaler (", `cannot watch resource "horizontalpodautoscalers"`, "[+]certificate ok", "[+]webhooks ok")
	assert.Contains(t, o.Log(), `cannot watch resource \"horizontalpodautoscalers\"`)
	require.NoError(t, o.Alive(t.Context()))
	undo()
	awaitReadiness(t, o)
}

func TestFC46_ACertificateThatDoesNotExistYetIsNamedByReadyzAndAnEvent(t *testing.T) {
	c := env.New(t, env.Webhooks()).Client
	var secret corev1.Secret
	require.NoError(t, c.Get(t.Context(), client.ObjectKey{Namespace: install.Namespace, Name: install.CertSecret}, &secret))
	require.NoError(t, c.Delete(t.Context(), &secret))
	t.Setenv("POD_NAME", "operator-1")
	o := start(t, "", "--certificate=serving")
	message := "the Secret " + install.Namespace + "/" + install.CertSecret + " does not exist; the CRDs of cert-manager are missing"
	awaitReadiness(t, o, "[+]caches ok", "[-]certificate: "+message)
	assert.Contains(t, o.Log(), message)
	require.Eventually(t, func() bool {
		var events corev1.EventList
		require.NoError(t, c.List(t.Context(), &events, client.InNamespace(install.Namespace)))
		return slices.ContainsFunc(events.Items, func(e corev1.Event) bool {
			return e.InvolvedObject.Name == "operator-1" && strings.HasPrefix(e.Message, message)
		})
	}, waitTimeout, waitInterval)
	secret.ResourceVersion = ""
	require.NoError(t, c.Create(t.Context(), &secret))
	require.Eventually(t, func() bool { _, err := o.Ready(t.Context()); return err == nil }, 5*time.Second, waitInterval)
}

// leader returns the holder of the operator's Lease.
func leader(c *cluster) string {
	var lease coordinationv1.Lease
	err := c.user.Get(c.Context(), client.ObjectKey{Namespace: install.Namespace, Name: binding.FieldManager}, &lease)
	if err != nil || lease.Spec.HolderIdentity == nil {
		return ""
	}
	return *lease.Spec.HolderIdentity
}

func signal(t *testing.T, o *env.Replica, s syscall.Signal) {
	t.Helper()
	process, err := os.FindProcess(o.PID())
	require.NoError(t, err)
	require.NoError(t, process.Signal(s))
}

func TestAStandbyTakesOverFromALeaderThatEndsOrIsKilled(t *testing.T) {
	c, first := startOperator(t, "", "--shutdown-delay=2s")
	c.load(400)
	c.create(builders.Deployment(c.namespace, "web", 2), c.autoscaler("web").Obj())
	c.awaitReplicas("web", 4, "the first operator leads")
	_, port, _ := strings.Cut(env.FreeAddress(t), ":")
	standby := c.StartOperator(t, env.OperatorOptions{Config: "endpoints: [{name: main, url: '" + c.Metrics.URL() + "'}]", Args: []string{"--webhook-port=" + port}})
	before := leader(c)

	signal(t, first, syscall.SIGTERM)
	awaitReadiness(t, first, "[-]process: this replica is shutting down", "[+]webhooks ok")
	require.NoError(t, first.Alive(t.Context()), "it keeps serving until it is removed from the Service")
	eventually(c, true, func() bool { now := leader(c); return now != "" && now != before }, "the lease is released")
	c.load(700)
	c.awaitReplicas("web", 7, "the standby leads")

	third := c.StartOperator(t, env.OperatorOptions{Config: "endpoints: [{name: main, url: '" + c.Metrics.URL() + "'}]"})
	before = leader(c)
	signal(t, standby, syscall.SIGKILL)
	c.create(&v1alpha1.ScaleGuard{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: "stray"}, Spec: v1alpha1.ScaleGuardSpec{Held: "/api=x/", Count: 1}})
	// The lease lasts 25 s. A standby polls every 2 to 4.4 s, once to see the last renewal and once to see it expire.
	require.Eventually(t, func() bool { return leader(c) != before }, 40*time.Second, waitInterval, "the lease expires")
	c.load(900)
	c.awaitReplicas("web", 9, "the third leads")
	eventually(c, "", func() string { return c.holderOf("api") }, "the new leader removes entries without a binding")
	_, err := third.Ready(t.Context())
	assert.NoError(t, err)
}
