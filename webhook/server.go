package webhook

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"

	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	ctrlwebhook "sigs.k8s.io/controller-runtime/pkg/webhook"

	"example.com/platform/autoscale-operator/internal/httplimit"
)

// server replaces the HTTP server of controller-runtime, whose limits cannot be set.
type server struct {
	ctrlwebhook.Server
	port         int
	configureTLS func(*tls.Config)
	isDraining   func() bool
	listening    atomic.Bool
}

// NewServer returns a webhook server that bounds the memory which unauthenticated clients can use. isDraining
// reports whether the replica is about to stop.
func NewServer(port int, configureTLS func(*tls.Config), isDraining func() bool) ctrlwebhook.Server {
	return &server{Server: ctrlwebhook.NewServer(ctrlwebhook.Options{}), port: port, configureTLS: configureTLS, isDraining: isDraining}
}

// Start serves until the context ends.
func (s *server) Start(ctx context.Context) error {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	s.configureTLS(config)
	listener, err := tls.Listen("tcp", fmt.Sprintf(":%d", s.port), config)
	if err != nil {
		return err
	}
	s.listening.Store(true)
	return (&manager.Server{Name: "webhooks", Listener: listener, Server: httplimit.NewServer(s)}).Start(ctx)
}

// ServeHTTP ends each connection with its next response once the replica drains. The API server would otherwise keep
// using it although the Service has other endpoints, and fail the request that it sends just as the server stops.
func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if s.isDraining() {
		w.Header().Set("Connection", "close")
	}
	s.WebhookMux().ServeHTTP(w, r)
}

// StartedChecker fails until the port is open.
func (s *server) StartedChecker() healthz.Checker {
	return func(*http.Request) error {
		if !s.listening.Load() {
			return errors.New("the webhook server has not been started yet")
		}
		return nil
	}
}
