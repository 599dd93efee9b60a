package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"example.com/platform/autoscale-operator/internal/httplimit"
)

// probes serve /healthz and /readyz. controller-runtime's /readyz does not show the errors.
type probes struct {
	log    logr.Logger
	checks []check

	draining atomic.Bool

	mu     sync.Mutex
	logged string
}

// check is one condition of readiness.
type check struct {
	name string
	run  func() error
}

// addProbes serves the probes before the checks can succeed.
func (p *operator) addProbes(ctx context.Context) error {
	if err := p.caches.start(ctx, p.mgr.GetCache()); err != nil {
		return err
	}
	webhooks := p.mgr.GetWebhookServer().StartedChecker()
	p.probes.checks = []check{
		{"caches", p.caches.check},
		{"certificate", p.certificate.Check},
		{"webhooks", func() error {
			if p.certificate.Check() != nil {
				return errors.New("not served without a certificate")
			}
			return webhooks(nil)
		}},
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", p.options.probeAddress)
	if err != nil {
		return fmt.Errorf("--health-probe-bind-address: %w", err)
	}
	mux := http.NewServeMux()
	mux.Handle("/readyz", p.probes)
	mux.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	return p.mgr.Add(&manager.Server{Name: "probes", Listener: listener, Server: httplimit.NewServer(mux)})
}

// drain makes the replica not ready until it ends.
func (p *probes) drain() { p.draining.Store(true) }

// ServeHTTP serves /readyz and logs each change of it.
func (p *probes) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	var lines []string
	status := http.StatusOK
	for _, c := range append([]check{{"process", p.checkDraining}}, p.checks...) {
		line := fmt.Sprintf("[+]%s ok", c.name)
		if err := c.run(); err != nil {
			status = http.StatusServiceUnavailable
			line = fmt.Sprintf("[-]%s: %s", c.name, singleLine(err))
		}
		lines = append(lines, line)
	}
	text := strings.Join(lines, "\n") + "\n"
	p.mu.Lock()
	if p.logged != text {
		p.logged = text
		p.log.Info("readiness changed", "ready", status == http.StatusOK, "checks", lines)
	}
	p.mu.Unlock()
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	fmt.Fprint(w, text)
}

func (p *probes) checkDraining() error {
	if p.draining.Load() {
		return errors.New("this replica is shutting down")
	}
	return nil
}
