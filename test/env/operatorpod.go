package env

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/process"
	"example.com/platform/autoscale-operator/test/env/webhookservice"
)

// restartDelay is how long a pod stays down after its process has exited by itself.
const restartDelay = time.Second

// OperatorPod is a replica of the operator that is restarted when it exits, as by a kubelet.
type OperatorPod struct {
	// Endpoint is the address of its webhooks.
	Endpoint string

	spec          process.Spec
	probes        *Replica
	retryRestarts bool

	mu sync.Mutex
	// running is nil while the pod is down or starting.
	running  *process.Process
	downtime time.Duration
	history  PodHistory
}

// PodHistory describes the processes that an OperatorPod has had.
type PodHistory struct {
	// Logs has the path of each process's log.
	Logs []string
	// Kills counts the processes that the test has killed, and Exits those that ended by themselves, as a
	// leader does when it cannot renew its lease.
	Kills, Exits int
}

// StartWebhookService listens where the API server calls the webhooks. The fault may be nil.
func (e *Env) StartWebhookService(tb testing.TB, fault webhookservice.Fault) *webhookservice.Service {
	tb.Helper()
	return webhookservice.Start(tb, webhookAddress(e.WebhookPort), e.WebhookCertDir, fault)
}

func webhookAddress(port int) string {
	return net.JoinHostPort(install.WebhookHost, strconv.Itoa(port))
}

// StartOperatorPod runs a replica behind a Service until the context or the test ends.
func (e *Env) StartOperatorPod(ctx context.Context, tb testing.TB, service *webhookservice.Service, o OperatorOptions) *OperatorPod {
	tb.Helper()
	port, err := e.cluster.ReservePort()
	require.NoError(tb, err)
	o.Args = append(slices.Clone(o.Args), "--webhook-port="+strconv.Itoa(port))
	p := &OperatorPod{Endpoint: webhookAddress(port), retryRestarts: o.RetryRestarts}
	p.spec, p.probes, err = e.operatorSpec(tb.TempDir(), o)
	require.NoError(tb, err)
	p.spec.StopTimeout = time.Second
	service.Add(p.Endpoint)
	first, err := p.start(ctx)
	require.NoError(tb, err)

	ctx, stop := context.WithCancel(ctx)
	var supervising sync.WaitGroup
	supervising.Go(func() {
		if err := p.supervise(ctx, first); ctx.Err() == nil {
			assert.NoError(tb, err, "restarting the operator")
		}
	})
	tb.Cleanup(func() {
		stop()
		supervising.Wait()
	})
	return p
}

func (p *OperatorPod) start(ctx context.Context) (*process.Process, error) {
	spec := p.spec
	spec.Name = fmt.Sprintf("manager-%d", len(p.History().Logs)+1)
	started, err := process.Start(ctx, spec)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.running, p.downtime = started, restartDelay
	p.history.Logs = append(p.history.Logs, started.LogPath())
	return started, nil
}

func (p *OperatorPod) supervise(ctx context.Context, current *process.Process) error {
	for {
		select {
		case <-ctx.Done():
			return current.Stop()
		case <-current.Done():
		}
		downtime := p.recordEnd()
		err := current.Stop() // This removes the PID file.
		if err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(downtime):
		}
		if current, err = p.restart(ctx); err != nil {
			return err
		}
	}
}

func (p *OperatorPod) restart(ctx context.Context) (*process.Process, error) {
	for {
		started, err := p.start(ctx)
		if err == nil || !p.retryRestarts || ctx.Err() != nil {
			return started, err
		}
		p.mu.Lock()
		p.history.Exits++
		p.mu.Unlock()
	}
}

func (p *OperatorPod) recordEnd() (downtime time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.running != nil {
		p.running = nil
		p.history.Exits++
	}
	return p.downtime
}

// Kill sends SIGKILL and keeps the pod down for a time. It reports whether the pod was running.
func (p *OperatorPod) Kill(downtime time.Duration) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.running == nil || p.running.Kill() != nil {
		return false
	}
	p.running, p.downtime = nil, downtime
	p.history.Kills++
	return true
}

// Running reports whether the pod has a process. Without OperatorOptions.NoWait, that process has become ready.
func (p *OperatorPod) Running() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.running != nil
}

// Alive returns an error unless /healthz succeeds.
func (p *OperatorPod) Alive(ctx context.Context) error { return p.probes.Alive(ctx) }

// Ready returns the answer of /readyz, and an error unless the operator is ready.
func (p *OperatorPod) Ready(ctx context.Context) (string, error) { return p.probes.Ready(ctx) }

// History returns what has happened to the pod so far.
func (p *OperatorPod) History() PodHistory {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.history
}
