//go:build integration

package fairness

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/deploy"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/helm"
)

const (
	waitTimeout  = 2 * time.Minute
	waitInterval = 250 * time.Millisecond
)

func TestMain(m *testing.M) {
	// Without a logger, controller-runtime's client prints a stack trace.
	log.SetLogger(logr.Discard())
	m.Run()
}

// setup describes a cluster. The zero value has small limits and the chart's two replicas.
type setup struct {
	defaultLimits bool
	// pinned keeps the priority level from growing.
	pinned   bool
	replicas int
	// controllers runs those of Kubernetes, which create the ReplicaSets and pods of a fleet.
	controllers bool
	// config is added to the operator's configuration.
	config string
	// binary replaces the checkout's operator.
	binary string
	// proxy returns a kubeconfig for the operator, with which a restart may fail.
	proxy func(*env.Env) string
}

// cluster is a newly started API server, whose priority levels have borrowed no seats yet.
type cluster struct {
	*testing.T
	*env.Env
	namespace string
	deployer  env.Account
	metrics   *fixture.MetricServer
	operators []*env.OperatorPod
}

func start(t *testing.T, s setup) *cluster {
	t.Helper()
	options := []env.Option{env.Own(), env.Webhooks(), env.Guard(), env.NoAuditLog()}
	if !s.defaultLimits {
		options = append(options, env.SmallLimits())
	}
	if s.controllers {
		options = append(options, env.Controllers())
	}
	e := env.New(t, options...)
	c := &cluster{T: t, Env: e, namespace: e.Namespace(t), deployer: e.ServiceAccount(t, "deployer"), metrics: fixture.NewMetricServer(t)}
	if s.pinned {
		e.PinSeats(t, env.IdleSeats)
	}
	c.metrics.Value(100)
	operator := env.OperatorOptions{Binary: s.binary, Config: fmt.Sprintf("endpoints: [{name: main, url: %q}]\n%s", c.metrics.URL(), s.config)}
	if s.proxy != nil {
		operator.Kubeconfig = s.proxy(e)
		operator.RetryRestarts = true
	}
	service := e.StartWebhookService(t, nil)
	for range cmp.Or(s.replicas, 2) {
		c.operators = append(c.operators, e.StartOperatorPod(t.Context(), t, service, operator))
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the operators exited %d times, and logged:\n%s%s", c.exits(), strings.Join(c.logged("no free seat"), ""), strings.Join(c.logged(`"level":"error"`), ""))
		}
	})
	require.NoError(t, e.Client.Create(t.Context(), builders.MakeMetricProfile("total").Obj()))
	tooLarge := builders.MakeAutoScaler(c.namespace, "probe").Bounds(1, v1alpha1.MaxReplicasCeiling).Obj()
	require.Eventually(t, func() bool {
		return apierrors.IsInvalid(e.Client.Create(t.Context(), tooLarge.DeepCopy(), client.DryRunAll))
	}, waitTimeout, waitInterval, "the API server calls the webhooks")
	return c
}

// fleet returns a release of some services, with further values in the form of Helm's --set.
func (c *cluster) fleet(services int, values ...string) deploy.Release {
	values = append(values, fmt.Sprint("services=", services))
	return deploy.Release{Namespace: c.namespace, Chart: "testdata/fleet", Values: chart.Set(strings.Join(values, ","))}
}

// helm deploys as the service account. Helm 4 sends all objects of a kind at once.
func (c *cluster) helm(r deploy.Release) error {
	return deploy.Helm(helm.New(c, binaries.Helm4, c.deployer.Kubeconfig))(c.Context(), r)
}

// awaitOwners waits until each of the AutoScalers holds its binding, and checks that there is no other binding.
func (c *cluster) awaitOwners(services int) {
	c.Helper()
	require.EventuallyWithT(c, func(ct *assert.CollectT) {
		var autoscalers v1alpha1.AutoScalerList
		var bindings v1alpha1.ScaleBindingList
		require.NoError(ct, c.Client.List(c.Context(), &autoscalers, client.InNamespace(c.namespace)))
		require.NoError(ct, c.Client.List(c.Context(), &bindings, client.InNamespace(c.namespace)))
		require.Equal(ct, [2]int{services, services}, [2]int{len(autoscalers.Items), len(bindings.Items)}, "AutoScalers and bindings")
		for i, b := range bindings.Items {
			require.Equal(ct, autoscalers.Items[i].UID, b.Spec.OwnerUID, b.Name)
			require.Equal(ct, v1alpha1.PhaseHeld, b.Phase(), b.Name)
		}
	}, waitTimeout, time.Second)
}

// logged returns the lines of the operators' logs that contain a text.
func (c *cluster) logged(text string) []string {
	c.Helper()
	var lines []string
	for _, operator := range c.operators {
		for _, path := range operator.History().Logs {
			content, err := os.ReadFile(path)
			require.NoError(c, err)
			for line := range strings.Lines(string(content)) {
				if strings.Contains(line, text) {
					lines = append(lines, line)
				}
			}
		}
	}
	return lines
}

// stalls counts how often an operator has shed requests.
func (c *cluster) stalls() int { return len(c.logged("no free seat")) }

// exits counts how often an operator has ended by itself.
func (c *cluster) exits() (n int) {
	for _, operator := range c.operators {
		n += operator.History().Exits
	}
	return n
}

// assertUnharmed checks that no replica has exited, and that admission has caused neither an error log nor an alert.
func (c *cluster) assertUnharmed() {
	c.Helper()
	c.Logf("%d stalls", c.stalls())
	assert.Zero(c, c.exits(), "exits of the operator")
	for _, line := range c.logged(`"level":"error"`) {
		assert.NotContains(c, line, `"logger":"admission"`)
	}
	assert.Empty(c, c.failedCalls(), "the series that fire AutoscaleAdmissionFailing")
}

// failedCalls returns the API server's counters of webhook calls that ended without a response.
func (c *cluster) failedCalls() []string {
	c.Helper()
	series := c.series(`apiserver_admission_webhook_(rejection|fail_open)_count`)
	require.NotEmpty(c, series, "the rejection in start is counted")
	return slices.DeleteFunc(series, func(s string) bool { return strings.Contains(s, `error_type="no_error"`) })
}

// series returns the API server's own series, with their values, whose names match a pattern.
func (c *cluster) series(name string) []string {
	c.Helper()
	api, err := discovery.NewDiscoveryClientForConfig(c.Config)
	require.NoError(c, err)
	metrics, err := api.RESTClient().Get().AbsPath("/metrics").DoRaw(c.Context())
	require.NoError(c, err)
	return regexp.MustCompile(`(?m)^`+name+`\{.*`).FindAllString(string(metrics), -1)
}
