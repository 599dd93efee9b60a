// Package httplimit bounds the memory that unauthenticated clients can use on one of the operator's ports.
package httplimit

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"sync/atomic"
	"time"
)

// The limits of each server.
const (
	MaxHeaderBytes     = 16 << 10
	MaxUnauthenticated = 512
	ReadTimeout        = 5 * time.Second
	idleTimeout        = 90 * time.Second
)

// NewServer returns a server with these limits. Its listener must not offer HTTP/2, because such a connection
// can buffer megabytes.
func NewServer(handler http.Handler) *http.Server {
	return &http.Server{
		Handler:        handler,
		ConnContext:    new(unauthenticated).track,
		MaxHeaderBytes: MaxHeaderBytes,
		ReadTimeout:    ReadTimeout,
		IdleTimeout:    idleTimeout,
	}
}

// MarkAuthenticated exempts a request's connection from MaxUnauthenticated.
func MarkAuthenticated(r *http.Request) {
	if keep, ok := r.Context().Value(keepConnection{}).(func()); ok {
		keep()
	}
}

// keepConnection is the context key of a function that marks a connection as authenticated.
type keepConnection struct{}

// unauthenticated is a ring of the newest connections.
type unauthenticated struct {
	slots    [MaxUnauthenticated]atomic.Pointer[net.Conn]
	accepted atomic.Uint64
}

// track closes the oldest unauthenticated connection for a new one. Refusing the new one instead
// would lock out the API server, the kubelet or Prometheus.
func (u *unauthenticated) track(ctx context.Context, conn net.Conn) context.Context {
	if secure, ok := conn.(*tls.Conn); ok {
		conn = secure.NetConn() // Closing TLS can block.
	}
	slot := &u.slots[u.accepted.Add(1)%MaxUnauthenticated]
	if oldest := slot.Swap(&conn); oldest != nil {
		_ = (*oldest).Close()
	}
	return context.WithValue(ctx, keepConnection{}, func() { slot.CompareAndSwap(&conn, nil) })
}
