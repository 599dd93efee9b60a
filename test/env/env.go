// Package env is the test environment: a real API server with the operator installed, and
// whatever else a test asks for. Tests of one process share an environment when they ask
// for the same options; each works in namespaces of its own.
package env

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

// OperatorUser is the operator's user name at the API server.
const OperatorUser = "system:serviceaccount:" + install.Namespace + ":" + install.ServiceAccount

// Scheme has all kinds that tests use.
var Scheme = runtime.NewScheme()

func init() {
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, v1alpha1.AddToScheme} {
		utilruntime.Must(add(Scheme))
	}
}

// settings are comparable, so that equal ones share an environment.
type settings struct {
	own         bool
	operator    bool
	webhooks    bool
	guard       bool
	hpaCounts   bool
	targetKinds bool
	controllers bool
	oldest      bool
	metricsAPIs bool
	markPods    bool
	noAudit     bool
	frontProxy  bool
	streaming   bool
	smallLimits bool
	nodes       int
	readyDelay  time.Duration
	root        string
	// controllerFlags are separated by spaces.
	controllerFlags string
}

// Option adds a part to an environment.
type Option func(*settings)

// Own starts a separate environment for the test.
func Own() Option { return func(s *settings) { s.own = true } }

// Webhooks registers the operator's webhooks. The test serves them, by StartOperator or at
// Env.WebhookPort. Until then the API server refuses the objects that they check.
func Webhooks() Option { return func(s *settings) { s.webhooks = true } }

// Operator runs the operator's program. Env.Metrics answers its endpoints "main" and "other".
func Operator() Option { return func(s *settings) { s.webhooks, s.operator = true, true } }

// Guard installs the operator's admission policies.
func Guard() Option { return func(s *settings) { s.guard = true } }

// KeepHPACounts sets the chart's guard.keepHPACounts.
func KeepHPACounts() Option { return func(s *settings) { s.hpaCounts = true } }

// TargetKinds installs the operator for the kinds of package kinds too. It does not install their CRDs.
func TargetKinds() Option { return func(s *settings) { s.targetKinds = true } }

// MetricsAPIs lets the operator's account read the custom and the external metrics API.
func MetricsAPIs() Option { return func(s *settings) { s.metricsAPIs = true } }

// MarkPods lets the operator's account mark pods, within the limits of the chart's admission policy.
func MarkPods() Option { return func(s *settings) { s.markPods = true } }

// FrontProxy lets real extension API servers, such as metrics adapters, run behind the API server.
func FrontProxy() Option { return func(s *settings) { s.frontProxy = true } }

// StreamingLists has the API server stream lists, even in a version that does not by default.
func StreamingLists() Option { return func(s *settings) { s.streaming = true } }

// SmallLimits gives the API server a quarter of its default capacity for concurrent requests.
func SmallLimits() Option { return func(s *settings) { s.smallLimits = true } }

// NoAuditLog makes requests cheaper, for a test that calls neither Env.Requests nor Env.Writes.
func NoAuditLog() Option { return func(s *settings) { s.noAudit = true } }

// Controllers runs the controllers of Deployments, ReplicaSets, StatefulSets, HPAs, PodDisruptionBudgets
// and namespaces, and the garbage collector.
func Controllers() Option { return func(s *settings) { s.controllers = true } }

// ControllerFlags passes flags to the program that Controllers runs.
func ControllerFlags(flags ...string) Option {
	return func(s *settings) { s.controllerFlags = strings.Join(flags, " ") }
}

// Nodes adds nodes. Their pods become Ready after a delay; no container runs.
func Nodes(count int, readyDelay time.Duration) Option {
	return func(s *settings) { s.controllers, s.nodes, s.readyDelay = true, count, readyDelay }
}

// OldestKubernetes has the API server behave as the oldest version that the chart supports.
func OldestKubernetes() Option { return func(s *settings) { s.oldest = true } }

// ChartOf installs the chart of another checkout, for example that of a release.
func ChartOf(root string) Option { return func(s *settings) { s.root = root } }

// Env is a running environment.
type Env struct {
	// Config is the client configuration of an administrator, Client a client with it.
	Config *rest.Config
	Client client.WithWatch
	// Operator is the client configuration of the operator's own account.
	Operator *rest.Config
	// OperatorKubeconfig is the same as a file.
	OperatorKubeconfig string
	// WebhookPort is the port of 127.0.0.1 where the API server calls the webhooks, and
	// WebhookCertDir has the tls.crt and tls.key to serve them with.
	WebhookPort    int
	WebhookCertDir string
	// Metrics answers the queries of the operator that the option Operator runs.
	Metrics *fixture.MetricServer

	cluster      *cluster.Cluster
	installation *install.Installation
	running      *Replica
	audit        *auditLog
	// probes installs the policies of AwaitScaleGuards when it is first called.
	probes    sync.Once
	probesErr error
}

var (
	mu     sync.Mutex
	shared = map[settings]*Env{}
)

// New returns a running environment with these options.
func New(tb testing.TB, options ...Option) *Env {
	tb.Helper()
	s := settingsOf(options)
	if s.own {
		e, err := start(tb.Context(), s)
		require.NoError(tb, err)
		tb.Cleanup(func() { assert.NoError(tb, e.stop(tb.Failed())) })
		return e
	}
	e, err := share(s)
	require.NoError(tb, err)
	return e
}

func share(s settings) (*Env, error) {
	mu.Lock()
	defer mu.Unlock()
	if e, ok := shared[s]; ok {
		return e, nil
	}
	e, err := start(context.Background(), s)
	if err == nil {
		shared[s] = e
	}
	return e, err
}

// Main is for a TestMain: it prepares the environment with these options, which New returns
// for the same options, runs the tests and stops all shared environments.
func Main(m *testing.M, prepare func(*Env) error, options ...Option) {
	code, err := run(m, prepare, options)
	for _, e := range shared {
		err = errors.Join(err, e.stop(code != 0))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = max(code, 1)
	}
	os.Exit(code)
}

func run(m *testing.M, prepare func(*Env) error, options []Option) (int, error) {
	e, err := share(settingsOf(options))
	if err != nil {
		return 1, err
	}
	if err := prepare(e); err != nil {
		return 1, err
	}
	return m.Run(), nil
}

func settingsOf(options []Option) settings {
	var s settings
	for _, option := range options {
		option(&s)
	}
	return s
}

func start(ctx context.Context, s settings) (*Env, error) {
	root, err := binaries.CheckoutRoot()
	if err != nil {
		return nil, err
	}
	options := cluster.Options{Controllers: s.controllers, FrontProxy: s.frontProxy, AuditLog: !s.noAudit, Progress: os.Stderr}
	options.ControllerFlags = strings.Fields(s.controllerFlags)
	options.StreamingLists = s.streaming
	options.SmallLimits = s.smallLimits
	if s.oldest {
		options.Emulate = chart.OldestKubernetes
	}
	if s.nodes > 0 {
		options.Nodes = &cluster.Nodes{Count: s.nodes, ReadyDelay: s.readyDelay}
	}
	c, err := startInFreeDir(ctx, filepath.Join(root, "bin", "test"), options)
	if err != nil {
		return nil, err
	}
	e := &Env{Config: c.Config(), cluster: c, audit: newAuditLog(c.AuditLogPath())}
	err = e.install(ctx, cmp.Or(s.root, root), s)
	if err == nil && s.operator {
		e.Metrics = fixture.StartMetricServer()
		config := fmt.Sprintf("endpoints: [{name: main, url: %[1]q}, {name: other, url: %[1]q}]", e.Metrics.URL())
		if s.targetKinds {
			config += kinds.Config
		}
		e.running, err = e.startOperator(ctx, filepath.Join(c.Dir(), "operator"), OperatorOptions{Config: config})
	}
	if err != nil {
		return nil, errors.Join(err, e.stop(true))
	}
	return e, nil
}

// stop stops everything. The log of the operator is printed for failed tests.
func (e *Env) stop(failed bool) error {
	var err error
	if e.running != nil {
		err = e.running.Stop()
		if failed {
			fmt.Fprintf(os.Stderr, "log of the operator:\n%s", e.running.Log())
		}
		e.Metrics.Close()
	}
	return errors.Join(err, e.cluster.Stop())
}

// startInFreeDir uses the first numbered folder that no live process uses. Folders that
// killed tests left behind are cleared that way.
func startInFreeDir(ctx context.Context, parent string, options cluster.Options) (*cluster.Cluster, error) {
	for n := 1; ; n++ {
		options.Dir = filepath.Join(parent, "env-"+strconv.Itoa(n))
		c, err := cluster.Start(ctx, options)
		if !errors.Is(err, cluster.ErrInUse) {
			return c, err
		}
	}
}

func (e *Env) install(ctx context.Context, root string, s settings) (err error) {
	if s.webhooks {
		if e.WebhookPort, err = e.cluster.ReservePort(); err != nil {
			return err
		}
	}
	options := install.Options{Root: root, Dir: filepath.Join(e.cluster.Dir(), "operator"), WebhookPort: e.WebhookPort, Guard: s.guard}
	if s.targetKinds {
		options.Values = kinds.Values()
	}
	if s.metricsAPIs {
		options.Values = loader.MergeMaps(options.Values, chart.Set("config.metricsAPIs.custom=true,config.metricsAPIs.external=true"))
	}
	if s.hpaCounts {
		options.Values = loader.MergeMaps(options.Values, chart.Set("guard.keepHPACounts=true"))
	}
	if s.markPods {
		options.Values = loader.MergeMaps(options.Values, chart.Set("config.markPods=true"))
	}
	if e.installation, err = install.Apply(ctx, e.Config, options); err != nil {
		return err
	}
	e.Operator, e.OperatorKubeconfig, e.WebhookCertDir = e.installation.Config, e.installation.Kubeconfig, e.installation.CertDir
	e.Client, err = client.NewWithWatch(e.Config, client.Options{Scheme: Scheme})
	return err
}

// UserConfig is the client configuration of a user with these groups.
func (e *Env) UserConfig(name string, groups ...string) *rest.Config {
	config := rest.CopyConfig(e.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: name, Groups: groups}
	return config
}

// Kubeconfig is the path of the administrator's kubeconfig.
func (e *Env) Kubeconfig() string { return e.cluster.Kubeconfig() }

// Cluster is the control plane, for tests of its outages.
func (e *Env) Cluster() *cluster.Cluster { return e.cluster }

var namespaces atomic.Int32

// Namespace creates a namespace for the test and returns its name.
func (e *Env) Namespace(tb testing.TB, labels ...string) string {
	tb.Helper()
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("test-%d", namespaces.Add(1)), Labels: map[string]string{}}}
	for _, label := range labels {
		ns.Labels[label] = "true"
	}
	require.NoError(tb, e.Client.Create(tb.Context(), ns))
	return ns.Name
}
