//go:build bench

package perf

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/install"
)

const (
	// fleetNamespaces is the number of namespaces that the fleet is evenly spread over.
	fleetNamespaces = 100
	// fleetReplicas is both the current and the desired replica count of every Deployment.
	fleetReplicas = 4
)

// The fleet's MetricProfiles. 70% of the namespaces use one query each (own), 10% have pods and use the
// chart's profile cpu, and 10% share one query with a series per target (shared). The last 10% start
// like the first group and later move to the hanging endpoint (moved).
const (
	fleetOwn    = "own"
	fleetCPU    = "cpu"
	fleetShared = "shared"
	fleetMoved  = "moved"
)

func fleetNamespace(n int) string { return fmt.Sprintf("fleet-%02d", n) }

func fleetName(i int) string { return fmt.Sprintf("service-%05d", i) }

// fleet is a control plane with the real operator, configured as in production: webhooks, guard, its
// own ServiceAccount and leader election.
type fleet struct {
	*testing.T
	size             int
	binary           string // the checkout's operator
	controlPlane     *env.Env
	client           client.Client
	operator         *env.Replica
	address          string // operator metrics address
	healthy, hanging *fixture.MetricServer
}

func (f *fleet) profile(namespace int) string {
	switch {
	case namespace < fleetNamespaces*7/10:
		return fleetOwn
	case namespace < fleetNamespaces*8/10:
		return fleetCPU
	case namespace < fleetNamespaces*9/10:
		return fleetShared
	}
	return fleetMoved
}

func startFleet(t *testing.T, size int) *fleet {
	t.Helper()
	require.GreaterOrEqual(t, size, fleetNamespaces, "FLEET: at least one for each namespace")
	root, err := binaries.CheckoutRoot()
	require.NoError(t, err)
	cp := env.New(t, env.Own(), env.Webhooks(), env.Guard())
	f := &fleet{
		T: t, size: size, binary: buildWithFineBuckets(t, root), controlPlane: cp, client: newClient(t, cp.Config), address: env.FreeAddress(t),
		healthy: fixture.NewMetricServer(t), hanging: fixture.NewMetricServer(t),
	}
	f.healthy.Value(100 * fleetReplicas)
	f.healthy.On("by (namespace, deployment)").Func(f.perTarget)
	f.healthy.On("container_cpu_usage_seconds_total").Func(f.perPod)
	f.hanging.Hang()
	f.startOperator(f.binary)
	perNamespace := func(name string) *v1alpha1.MetricProfile {
		return builders.MakeMetricProfile(name).Query("sum(rate(requests_total{profile='" + name + "', namespace=$namespace}[2m] offset 30s))").Obj()
	}
	shared := builders.MakeMetricProfile(fleetShared).Query("sum by (namespace, deployment) (rate(requests_total[2m] offset 30s))").Obj()
	shared.Spec.Series = v1alpha1.SeriesPerTarget
	for _, profile := range []*v1alpha1.MetricProfile{perNamespace(fleetOwn), perNamespace(fleetMoved), shared} {
		require.NoError(t, f.client.Create(t.Context(), profile))
	}
	for n := range fleetNamespaces {
		require.NoError(t, f.client.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: fleetNamespace(n)}}))
	}
	require.NoError(t, f.client.Create(t.Context(), chartProfile(t, fleetCPU)))
	f.createPods()
	return f
}

// startOperator starts a binary and waits until it leads.
func (f *fleet) startOperator(binary string) {
	f.Helper()
	previous := f.leader()
	f.operator = f.controlPlane.StartOperator(f, env.OperatorOptions{
		Binary: binary,
		Config: "endpoints: [{name: main, url: '" + f.healthy.URL() + "'}, {name: hangs, url: '" + f.hanging.URL() + "'}]",
		// Log only errors. One line per AutoScaler would bury the cause of a failure.
		Args: []string{"--metrics-bind-address=" + f.address, "--metrics-secure=false", "--zap-log-level=error"},
	})
	require.Eventually(f, func() bool {
		leader := f.leader()
		return leader != "" && leader != previous
	}, time.Minute, 50*time.Millisecond, "the operator is not elected")
}

// leader returns the holder of the lease, which is empty if there is none or it cannot be read.
func (f *fleet) leader() string {
	var lease coordinationv1.Lease
	if err := f.client.Get(f.Context(), client.ObjectKey{Namespace: install.Namespace, Name: binding.FieldManager}, &lease); err != nil {
		return ""
	}
	return ptr.Deref(lease.Spec.HolderIdentity, "")
}

// perTarget serves one series for each Deployment that uses the shared profile.
func (f *fleet) perTarget(w http.ResponseWriter, _ *http.Request) {
	at := strconv.FormatFloat(float64(time.Now().UnixMilli())/1000, 'f', 3, 64)
	var series []string
	for i := range f.size {
		if n := i % fleetNamespaces; f.profile(n) == fleetShared {
			series = append(series, fmt.Sprintf(`{"metric":{"namespace":%q,"deployment":%q},"value":[%s,"%d"]}`,
				fleetNamespace(n), fleetName(i), at, 100*fleetReplicas))
		}
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = fmt.Fprintf(w, `{"status":"success","data":{"resultType":"vector","result":[%s]}}`, strings.Join(series, ","))
}

// create creates the Deployments and AutoScalers as fast as admission allows, while the operator is
// evaluating.
func (f *fleet) create() {
	f.Helper()
	var done atomic.Int32
	start := time.Now()
	err := createAll(f.size, func(i int) error {
		namespace, name := fleetNamespace(i%fleetNamespaces), fleetName(i)
		if err := f.client.Create(f.Context(), fleetDeployment(i)); err != nil {
			return err
		}
		a := builders.MakeAutoScaler(namespace, name).Target(name).Poll(int32(fleetPoll/time.Second)).Window(300).
			Metric("load", f.profile(i%fleetNamespaces), "100").Obj()
		if err := f.client.Create(f.Context(), a); err != nil {
			return err
		}
		if n := int(done.Add(1)); n%1000 == 0 || n == f.size {
			f.Logf("fleet: %d of %d created after %.0f s", n, f.size, time.Since(start).Seconds())
		}
		return nil
	})
	require.NoError(f, err, "creating the fleet")
}

// setEndpoint points the fleetMoved profile at another endpoint in a single update.
func (f *fleet) setEndpoint(endpoint string) {
	f.Helper()
	profile := &v1alpha1.MetricProfile{}
	require.NoError(f, f.client.Get(f.Context(), client.ObjectKey{Name: fleetMoved}, profile))
	profile.Spec.Endpoint = endpoint
	require.NoError(f, f.client.Update(f.Context(), profile))
}

// distinctQueries returns the number of queries that the healthy endpoint should get per interval.
func (f *fleet) distinctQueries(moved bool) int {
	distinct := 1 // the shared one
	for n := range fleetNamespaces {
		if p := f.profile(n); p == fleetOwn || p == fleetCPU || p == fleetMoved && !moved {
			distinct++
		}
	}
	return distinct
}

// unaffectedCount returns the number of AutoScalers that stay on the healthy endpoint.
func (f *fleet) unaffectedCount() int {
	unaffected := 0
	for i := range f.size {
		if f.profile(i%fleetNamespaces) != fleetMoved {
			unaffected++
		}
	}
	return unaffected
}

// requests counts the operator's reads and writes so far, excluding leases. Writes are keyed by verb
// and resource.
func (f *fleet) requests() (reads int, writes map[string]int) {
	f.Helper()
	all, err := f.controlPlane.Requests(f.Context(), env.OperatorUser)
	require.NoError(f, err)
	writes = map[string]int{}
	for _, r := range all {
		switch {
		case r.Resource == "leases": // renewals do not depend on the fleet
		case r.IsWrite():
			writes[strings.TrimSuffix(r.Verb+" "+r.Resource+"/"+r.Subresource, "/")]++
		default:
			reads++
		}
	}
	return reads, writes
}
