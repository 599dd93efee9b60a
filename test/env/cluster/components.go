package cluster

import (
	"context"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/process"
)

// advertiseAddress is an unused documentation address (RFC 5737). The API server refuses loopback, and without the
// flag it needs a network.
const advertiseAddress = "192.0.2.1"

// starter starts the components of one cluster, each with its predecessors running.
type starter struct {
	options     Options
	credentials *credentials
	ports       *Ports
	etcdPort    int
	apiPort     int
}

func (s *starter) path(name string) string { return filepath.Join(s.options.Dir, name) }

func (s *starter) etcd() (process.Spec, error) {
	peer, err := s.ports.Take()
	if err != nil {
		return process.Spec{}, err
	}
	if s.etcdPort, err = s.ports.Take(); err != nil {
		return process.Spec{}, err
	}
	client := "http://" + address(s.etcdPort)
	return process.Spec{
		Path: s.options.Binaries.Path(binaries.Etcd),
		Args: []string{
			"--data-dir=" + s.path("etcd"),
			"--listen-client-urls=" + client,
			"--advertise-client-urls=" + client,
			"--listen-peer-urls=http://" + address(peer),
			"--initial-advertise-peer-urls=http://" + address(peer),
			"--initial-cluster=default=http://" + address(peer),
			// The data is not meant to survive anything.
			"--unsafe-no-fsync=true",
			"--log-level=warn",
		},
		Ready: process.HTTPProbe(http.DefaultClient, client+"/readyz"),
	}, nil
}

func (s *starter) apiServer() (process.Spec, error) {
	port, err := s.ports.Take()
	if err != nil {
		return process.Spec{}, err
	}
	s.apiPort = port
	args := []string{
		"--etcd-servers=http://" + address(s.etcdPort),
		"--secure-port=" + strconv.Itoa(port),
		"--cert-dir=" + s.path("apiserver"),
		"--tls-cert-file=" + s.credentials.path("apiserver.crt"),
		"--tls-private-key-file=" + s.credentials.path("apiserver.key"),
		"--token-auth-file=" + s.credentials.path("tokens.csv"),
		"--service-account-issuer=https://kubernetes.default.svc",
		"--service-account-key-file=" + s.credentials.path("service-account.key"),
		"--service-account-signing-key-file=" + s.credentials.path("service-account.key"),
		"--allow-privileged=true",
		"--disable-admission-plugins=" + strings.Join(s.disabledPlugins(), ","),
	}
	args = append(args, s.apiServerFlags()...)
	if s.options.hasFrontProxy() {
		args = append(args, s.frontProxyFlags()...)
	}
	if s.options.Emulate != "" {
		args = append(args, "--emulated-version="+s.options.Emulate)
	}
	if s.options.StreamingLists {
		args = append(args, "--feature-gates=WatchList=true")
	}
	if s.options.SmallLimits {
		args = append(args, "--max-requests-inflight=100", "--max-mutating-requests-inflight=50")
	}
	if s.options.AuditLog {
		audit, err := s.auditFlags()
		if err != nil {
			return process.Spec{}, err
		}
		args = append(args, audit...)
	}
	client, err := rest.HTTPClientFor(s.adminConfig())
	if err != nil {
		return process.Spec{}, err
	}
	return process.Spec{
		Path:  s.options.Binaries.Path(binaries.KubeAPIServer),
		Args:  args,
		Ready: process.HTTPProbe(client, s.adminConfig().Host+"/readyz"),
	}, nil
}

// disabledPlugins are the admission plugins that rely on a controller which this
// cluster lacks: one taints new nodes until the node controller finds them
// ready, the other waits for a namespace's default ServiceAccount.
func (s *starter) disabledPlugins() []string {
	var plugins []string
	if s.options.Kubelet == nil {
		plugins = append(plugins, "TaintNodesByCondition")
	}
	if !s.options.Controllers {
		plugins = append(plugins, "ServiceAccount")
	}
	return plugins
}

// auditPolicy records each request when it is received and when it completes, so a reader can detect requests in
// flight.
const auditPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [ResponseStarted]
rules:
  - level: None
    nonResourceURLs: ["*"]
  - level: Metadata
`

func (s *starter) auditFlags() ([]string, error) {
	policy := s.path("audit-policy.yaml")
	if err := os.WriteFile(policy, []byte(auditPolicy), 0o600); err != nil {
		return nil, err
	}
	return []string{
		"--audit-policy-file=" + policy,
		"--audit-log-path=" + s.path(auditLogName),
		"--audit-log-mode=blocking",
		"--audit-log-maxsize=0", // no rotation
	}, nil
}

// controllers run the controllers that workloads need, each under its own account.
func (s *starter) controllers() (process.Spec, error) {
	kubeconfig, err := s.controllersKubeconfig()
	return process.Spec{
		Path: s.options.Binaries.Path(binaries.Controllers), Ready: s.controllersReady,
		Args: append([]string{"--kubeconfig=" + kubeconfig}, s.options.ControllerFlags...),
	}, err
}

func (s *starter) controllerManager() (process.Spec, error) {
	kubeconfig, err := s.controllersKubeconfig()
	return process.Spec{
		Path: s.options.Binaries.Path(binaries.KubeControllerManager),
		Args: []string{
			"--kubeconfig=" + kubeconfig,
			"--use-service-account-credentials=true",
			"--root-ca-file=" + s.credentials.path("apiserver.crt"),
			"--leader-elect=false",
			"--secure-port=0",
		},
		Ready: s.controllersReady,
	}, err
}

func (s *starter) controllersKubeconfig() (string, error) {
	path := s.path("controller-manager.kubeconfig")
	return path, writeKubeconfig(path, "controller-manager", s.config(s.credentials.controllerManager))
}

// controllersReady checks for an object that only a running controller creates.
func (s *starter) controllersReady(ctx context.Context) error {
	client, err := kubernetes.NewForConfig(s.adminConfig())
	if err != nil {
		return err
	}
	_, err = client.CoreV1().ServiceAccounts(metav1.NamespaceDefault).Get(ctx, "default", metav1.GetOptions{})
	return err
}

func (s *starter) scheduler() (process.Spec, error) {
	kubeconfig := s.path("scheduler.kubeconfig")
	if err := writeKubeconfig(kubeconfig, "scheduler", s.config(s.credentials.scheduler)); err != nil {
		return process.Spec{}, err
	}
	port, err := s.ports.Take()
	if err != nil {
		return process.Spec{}, err
	}
	// The certificate is self-signed, and this is only a health check.
	insecure := &rest.Config{TLSClientConfig: rest.TLSClientConfig{Insecure: true}}
	client, err := rest.HTTPClientFor(insecure)
	if err != nil {
		return process.Spec{}, err
	}
	return process.Spec{
		Path: s.options.Binaries.Path(binaries.KubeScheduler),
		Args: []string{
			"--kubeconfig=" + kubeconfig,
			"--leader-elect=false",
			"--bind-address=" + loopback,
			"--secure-port=" + strconv.Itoa(port),
			"--cert-dir=" + s.path("scheduler"),
			"--authentication-skip-lookup=true",
		},
		Ready: process.HTTPProbe(client, "https://"+address(port)+"/healthz"),
	}, nil
}

func (s *starter) config(u user) *rest.Config { return s.credentials.config(u, s.apiAddress()) }
func (s *starter) adminConfig() *rest.Config  { return s.config(s.credentials.admin) }

// apiAddress is where the API server listens.
func (s *starter) apiAddress() string {
	if k := s.options.Kubelet; k != nil {
		return net.JoinHostPort(k.Address.String(), strconv.Itoa(s.apiPort))
	}
	return address(s.apiPort)
}
