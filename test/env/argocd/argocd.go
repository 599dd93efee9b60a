// Package argocd runs Argo CD's real repo server and application controller against a test cluster.
//
// It needs argocd, redis-server and git in the PATH. The argocd binary is also the controllers, and
// conda-forge has it:
//
//	micromamba create --prefix DIR --channel conda-forge argocd-cli=3.4.3
package argocd

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/process"
)

// Namespace holds Argo CD's settings and the Applications.
const Namespace = "argocd"

const loopback = "127.0.0.1"

// Options describe an installation.
type Options struct {
	// Dir is an existing folder for the logs, the caches and the repositories.
	Dir string
	// Admin is the client configuration of an administrator.
	Admin *rest.Config
	// Kubeconfig is what Argo CD itself uses. It can lead through a proxy.
	Kubeconfig string
	// Settings are entries of the ConfigMap argocd-cm.
	Settings map[string]string
}

// Server is a running Argo CD.
type Server struct {
	options   Options
	client    client.WithWatch
	ports     *cluster.Ports
	processes []*process.Process
}

// Installed returns an error that says how to install a missing program.
func Installed() error {
	for _, need := range []struct{ program, how string }{
		{"argocd", "run micromamba create --prefix DIR --channel conda-forge argocd-cli=3.4.3, and add DIR/bin to the PATH"},
		{"redis-server", "on Debian or Ubuntu, run apt-get install redis-server"},
		{"git", "on Debian or Ubuntu, run apt-get install git"},
	} {
		if _, err := exec.LookPath(need.program); err != nil {
			return fmt.Errorf("%s is not in the PATH; %s", need.program, need.how)
		}
	}
	return nil
}

// Start installs Argo CD's objects in the cluster and runs its processes until Stop is called.
func Start(ctx context.Context, options Options) (*Server, error) {
	if err := Installed(); err != nil {
		return nil, err
	}
	cache, err := binaries.CacheDir()
	if err != nil {
		return nil, err
	}
	s := &Server{options: options, ports: cluster.NewPorts(filepath.Join(cache, "ports"))}
	if s.client, err = client.NewWithWatch(options.Admin, client.Options{}); err != nil {
		return nil, err
	}
	if err := s.install(ctx); err != nil {
		return nil, fmt.Errorf("install Argo CD: %w", err)
	}
	if err := s.run(ctx); err != nil {
		return nil, errors.Join(err, s.Stop())
	}
	return s, nil
}

// Stop ends the processes, and leaves the cluster as it is.
func (s *Server) Stop() error {
	var err error
	for _, p := range slices.Backward(s.processes) {
		err = errors.Join(err, p.Stop())
	}
	return errors.Join(err, s.ports.Release())
}

func (s *Server) run(ctx context.Context) error {
	environment, err := s.environment(ctx)
	if err != nil {
		return err
	}
	var redis, repo, repoMetrics, controllerMetrics string
	for _, port := range []*string{&redis, &repo, &repoMetrics, &controllerMetrics} {
		number, err := s.ports.Take()
		if err != nil {
			return err
		}
		*port = strconv.Itoa(number)
	}
	useRedis := "--redis=" + net.JoinHostPort(loopback, redis)
	for _, spec := range []process.Spec{
		{
			Name: "redis", Path: "redis-server", Ready: listens(redis),
			Args: []string{"--bind", loopback, "--port", redis, "--save", "", "--dir", s.options.Dir},
		},
		{
			Name: "argocd-repo-server", Path: "argocd", Ready: listens(repo),
			Args: []string{
				useRedis, "--address=" + loopback, "--port=" + repo, "--disable-tls", "--loglevel=warn",
				"--metrics-address=" + loopback, "--metrics-port=" + repoMetrics,
			},
		},
		{
			// The controller has no flag for the address of its metrics, and serves them on all interfaces.
			Name: "argocd-application-controller", Path: "argocd", Ready: listens(controllerMetrics),
			Args: []string{
				useRedis, "--namespace=" + Namespace, "--repo-server=" + net.JoinHostPort(loopback, repo), "--repo-server-plaintext",
				"--metrics-port=" + controllerMetrics, "--persist-resource-health", "--loglevel=warn",
			},
		},
	} {
		spec.Dir, spec.StopTimeout = s.options.Dir, time.Second
		spec.Env = slices.Concat(environment, []string{"ARGOCD_BINARY_NAME=" + spec.Name})
		p, err := process.Start(ctx, spec)
		if err != nil {
			return err
		}
		s.processes = append(s.processes, p)
	}
	return nil
}

// environment keeps all of Argo CD's files in its folder, and gives it Helm 3 as its image does.
func (s *Server) environment(ctx context.Context) ([]string, error) {
	tools, err := binaries.Build(ctx, os.Stderr, binaries.Helm3)
	if err != nil {
		return nil, err
	}
	dir := s.options.Dir
	variables := []string{
		"KUBECONFIG=" + s.options.Kubeconfig,
		"ARGOCD_FAKE_IN_CLUSTER=true", // The in-cluster destination stands for the kubeconfig's cluster.
		"ARGOCD_GPG_ENABLED=false",
		"PATH=" + dir + string(os.PathListSeparator) + os.Getenv("PATH"),
	}
	for _, name := range []string{"HOME", "TMPDIR", "ARGOCD_PLUGINSOCKFILEPATH", "ARGOCD_TLS_DATA_PATH", "ARGOCD_SSH_DATA_PATH"} {
		folder := filepath.Join(dir, name)
		if err := os.Mkdir(folder, 0o700); err != nil {
			return nil, err
		}
		variables = append(variables, name+"="+folder)
	}
	return variables, os.Symlink(tools.Path(binaries.Helm3), filepath.Join(dir, "helm"))
}

func listens(port string) func(context.Context) error {
	return func(ctx context.Context) error {
		connection, err := (&net.Dialer{}).DialContext(ctx, "tcp", net.JoinHostPort(loopback, port))
		if err != nil {
			return err
		}
		return connection.Close()
	}
}
