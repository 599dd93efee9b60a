package env

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/process"
)

// Replica is a running replica of the operator.
type Replica struct {
	*process.Process
	probes string
}

// ProbeAddress returns the host and port of /healthz and /readyz.
func (o *Replica) ProbeAddress() string { return o.probes }

// OperatorOptions describe a replica of the operator.
type OperatorOptions struct {
	// Config is its configuration file.
	Config string
	// Args are added to its arguments and win over them.
	Args []string
	// Installation replaces the environment's, Kubeconfig that of the operator's account.
	Installation *install.Installation
	Kubeconfig   string
	// Binary replaces the checkout's operator.
	Binary string
	// NoWait returns before the operator is ready.
	NoWait bool
	// RetryRestarts makes an OperatorPod try again if a restart fails, instead of failing the test.
	RetryRestarts bool
}

// StartOperator runs the operator's program under its own account until the test ends. The
// log of a failed test has the operator's.
func (e *Env) StartOperator(tb testing.TB, o OperatorOptions) *Replica {
	tb.Helper()
	operator, err := e.startOperator(tb.Context(), tb.TempDir(), o)
	require.NoError(tb, err)
	tb.Cleanup(func() {
		require.NoError(tb, operator.Stop())
		if tb.Failed() {
			tb.Logf("log of the operator:\n%s", operator.Log())
		}
	})
	return operator
}

func (e *Env) startOperator(ctx context.Context, dir string, o OperatorOptions) (*Replica, error) {
	spec, operator, err := e.operatorSpec(dir, o)
	if err != nil {
		return nil, err
	}
	if operator.Process, err = process.Start(ctx, spec); err != nil {
		return nil, err
	}
	return operator, nil
}

// operatorSpec describes the process of a replica whose files are in dir.
func (e *Env) operatorSpec(dir string, o OperatorOptions) (process.Spec, *Replica, error) {
	var err error
	if o.Binary == "" {
		if o.Binary, err = manager(); err != nil {
			return process.Spec{}, nil, err
		}
	}
	installation := *e.installation
	if o.Installation != nil {
		installation = *o.Installation
	}
	if o.Kubeconfig != "" {
		installation.Kubeconfig = o.Kubeconfig
	}
	operator := &Replica{}
	if operator.probes, err = freeAddress(); err != nil {
		return process.Spec{}, nil, err
	}
	config := filepath.Join(dir, "manager.yaml")
	spec := process.Spec{Name: "manager", Path: o.Binary, Dir: dir, Args: append(installation.Args(config, "0", operator.probes), o.Args...)}
	if !o.NoWait {
		spec.Ready = func(ctx context.Context) error {
			_, err := operator.Ready(ctx)
			return err
		}
	}
	return spec, operator, os.WriteFile(config, []byte(o.Config), 0o600)
}

var (
	manager = sync.OnceValues(func() (string, error) {
		return binaries.Checkout(context.Background(), os.Stderr, "./cmd/manager")
	})
	plugin = sync.OnceValues(func() (string, error) {
		return binaries.Checkout(context.Background(), os.Stderr, "./cmd/kubectl-autoscaler")
	})
)

// Plugin is the path of kubectl-autoscaler, which is built once per process.
func Plugin(tb testing.TB) string {
	tb.Helper()
	path, err := plugin()
	require.NoError(tb, err)
	return path
}

// Log is what the operator has logged so far.
func (o *Replica) Log() string {
	log, _ := os.ReadFile(o.LogPath())
	return string(log)
}

// Ready returns the answer of /readyz, and an error unless the operator is ready.
func (o *Replica) Ready(ctx context.Context) (string, error) {
	return get(ctx, "http://"+o.probes+"/readyz")
}

// Alive returns an error unless /healthz succeeds.
func (o *Replica) Alive(ctx context.Context) error {
	_, err := get(ctx, "http://"+o.probes+"/healthz")
	return err
}

// FreeAddress is a loopback address on which nothing listens.
func FreeAddress(tb testing.TB) string {
	tb.Helper()
	address, err := freeAddress()
	require.NoError(tb, err)
	return address
}

func freeAddress() (string, error) {
	l, err := (&net.ListenConfig{}).Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	return l.Addr().String(), l.Close()
}

func get(ctx context.Context, url string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return "", err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return "", err
	}
	if response.StatusCode != http.StatusOK {
		return string(text), fmt.Errorf("%s: %s: %s", url, response.Status, text)
	}
	return string(text), nil
}
