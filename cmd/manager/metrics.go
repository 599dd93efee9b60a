package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"

	"github.com/prometheus/client_golang/prometheus/promhttp"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/metrics/filters"

	"example.com/platform/autoscale-operator/internal/httplimit"
)

// addMetrics serves /metrics on every replica. It replaces controller-runtime's server, whose limits cannot be set.
func (p *operator) addMetrics(ctx context.Context) error {
	if p.options.metricsAddress == "0" {
		return nil
	}
	handler, err := p.metricsHandler()
	if err != nil {
		return err
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", p.options.metricsAddress)
	if err != nil {
		return fmt.Errorf("--metrics-bind-address: %w", err)
	}
	if p.options.metricsSecure {
		config := &tls.Config{MinVersion: tls.VersionTLS12}
		p.useCertificate(config)
		listener = tls.NewListener(listener, config)
	}
	mux := http.NewServeMux()
	mux.Handle("/metrics", handler)
	return p.mgr.Add(&manager.Server{Name: "metrics", Listener: listener, Server: httplimit.NewServer(mux)})
}

func (p *operator) metricsHandler() (http.Handler, error) {
	scrape := promhttp.HandlerFor(metrics.Registry, promhttp.HandlerOpts{})
	if !p.options.metricsSecure {
		return scrape, nil
	}
	authorize, err := filters.WithAuthenticationAndAuthorization(p.mgr.GetConfig(), p.mgr.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	return authorize(ctrl.Log.WithName("metrics"), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		httplimit.MarkAuthenticated(r)
		scrape.ServeHTTP(w, r)
	}))
}
