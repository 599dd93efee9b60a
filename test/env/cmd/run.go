package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"

	"github.com/spf13/cobra"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/install"
)

// up starts the cluster if needed and prints how to use it.
func up(ctx context.Context, nodes *nodeFlags) error {
	p, err := currentCheckout()
	if err != nil {
		return err
	}
	// Built here, where progress can be seen, and not in the background.
	options := nodes.options(p.cluster())
	set, err := binaries.Build(ctx, os.Stderr, append(options.Tools(), binaries.Kubectl)...)
	if err != nil {
		return err
	}
	kubectl := filepath.Join(p.root, "bin", "kubectl")
	if err := link(set.Path(binaries.Kubectl), kubectl); err != nil {
		return err
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	already, err := cluster.Up(ctx, p.cluster(), os.Stderr, func() *exec.Cmd {
		c := exec.Command(self, append([]string{"supervise"}, nodes.arguments()...)...) //nolint:noctx // this program; it outlives the context
		c.Dir = p.root
		return c
	})
	if err != nil {
		return err
	}
	state := "The cluster is up."
	if already {
		state = "The cluster is already up."
	}
	fmt.Fprintf(os.Stderr, "%s Try: %s --kubeconfig=%s get namespaces\n", state, p.relative(kubectl), p.relative(p.kubeconfig()))
	fmt.Println(p.relative(p.kubeconfig()))
	return nil
}

// link makes a symbolic link at path, in place of what is there.
func link(target, path string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.Symlink(target, path)
}

func runCommand() *cobra.Command {
	var nodes nodeFlags
	var valuesFile string
	c := &cobra.Command{
		Use:   "run",
		Short: "Run the operator of this checkout against the cluster, starting that if need be",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			values, err := readValues(valuesFile, "config.endpoints[0].name=main,config.endpoints[0].url=http://127.0.0.1:9090")
			if err != nil {
				return err
			}
			if err := up(c.Context(), &nodes); err != nil {
				return err
			}
			return run(c.Context(), values)
		},
	}
	nodes.add(c)
	c.Flags().StringVar(&valuesFile, "values", "", "file of values for the chart, as for helm install")
	return c
}

// run builds and execs the operator.
func run(ctx context.Context, values map[string]any) error {
	p, err := currentCheckout()
	if err != nil {
		return err
	}
	manager, err := binaries.Checkout(ctx, os.Stderr, "./cmd/manager")
	if err != nil {
		return err
	}
	ports, err := freePorts(3)
	if err != nil {
		return err
	}
	admin, err := cluster.Admin(p.cluster())
	if err != nil {
		return err
	}
	installation, err := install.Apply(ctx, admin, install.Options{
		Root: p.root, Dir: filepath.Join(p.cluster(), "operator"), WebhookPort: ports[0], Guard: true, Values: values,
	})
	if err != nil {
		return err
	}
	metrics, probes := "127.0.0.1:"+strconv.Itoa(ports[1]), "127.0.0.1:"+strconv.Itoa(ports[2])
	fmt.Fprintf(os.Stderr, "The operator runs as system:serviceaccount:%s:%s; Ctrl-C ends it, the cluster stays.\n"+
		"  config   %s\n  metrics  http://%s/metrics\n  health   http://%s/healthz, /readyz\n",
		install.Namespace, install.ServiceAccount, p.relative(installation.ConfigFile), metrics, probes)
	// Exec, so that Ctrl-C and other signals reach the operator itself.
	return syscall.Exec(manager, append([]string{manager}, installation.Args(installation.ConfigFile, metrics, probes)...), os.Environ())
}

// readValues reads a file of values over these defaults.
func readValues(path, defaults string) (map[string]any, error) {
	if path == "" {
		return chart.Set(defaults), nil
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var values map[string]any
	if err := yaml.UnmarshalStrict(text, &values); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return loader.MergeMaps(chart.Set(defaults), values), nil
}

// freePorts are ports for the operator. They are not reserved beyond this call:
// the operator opens them a moment later.
func freePorts(count int) (_ []int, err error) {
	cache, err := binaries.CacheDir()
	if err != nil {
		return nil, err
	}
	taken := cluster.NewPorts(filepath.Join(cache, "ports"))
	defer func() { err = errors.Join(err, taken.Release()) }()
	ports := make([]int, 0, count)
	for range count {
		port, err := taken.Take()
		if err != nil {
			return nil, err
		}
		ports = append(ports, port)
	}
	return ports, nil
}
