package certs

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

const (
	// pollInterval is the time between two reads of the Secret.
	pollInterval = 10 * time.Second
	// retryInterval is the same while there is no valid certificate.
	retryInterval = time.Second
	// eventInterval is the time between two events while there is no valid certificate.
	// cert-manager issues the first one sooner, so a normal install has no such event.
	eventInterval = 5 * time.Second
)

var errNotRead = errors.New("the Secret has not been read yet")

// Watcher polls a Secret and serves its certificate from the next TLS handshake on. A
// certificate that cannot be used never replaces a valid one.
type Watcher struct {
	// Reader reads from the API server, not from a cache.
	Reader client.Reader
	Clock  clock.Clock
	// Secret has the keys tls.crt, tls.key and, optionally, ca.crt.
	Secret client.ObjectKey
	// Certificate is the name of cert-manager's Certificate for the Secret, if there is one.
	Certificate string
	// Recorder receives events about Pod while there is no valid certificate.
	Recorder record.EventRecorder
	Pod      *corev1.ObjectReference

	mu      sync.RWMutex
	current *servingCertificate
	// err is why the content of the Secret is not served, or nil.
	err error
}

// Start polls until the context ends.
func (w *Watcher) Start(ctx context.Context) error {
	lastEvent := w.Clock.Now()
	for {
		w.refresh(ctx)
		interval := pollInterval
		if err := w.Check(); err != nil {
			interval = retryInterval
			if w.Clock.Since(lastEvent) >= eventInterval {
				w.Recorder.Event(w.Pod, corev1.EventTypeWarning, "CertificateNotReady", err.Error())
				lastEvent = w.Clock.Now()
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-w.Clock.After(interval):
		}
	}
}

// NeedLeaderElection makes the manager start it on every replica.
func (*Watcher) NeedLeaderElection() bool { return false }

func (w *Watcher) refresh(ctx context.Context) {
	next, err := w.read(ctx)
	if err != nil && w.Certificate != "" && w.Check() != nil {
		err = fmt.Errorf("%w; %s", err, w.issuance(ctx))
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case err != nil && (w.err == nil || w.err.Error() != err.Error()):
		log.FromContext(ctx).Info("the serving Secret has no usable certificate", "reason", err.Error(), "servingPrevious", w.current != nil)
	case err == nil && (w.current == nil || !next.Leaf.Equal(w.current.Leaf)):
		log.FromContext(ctx).Info("serving a new certificate", "serial", next.Leaf.SerialNumber.String(), "notAfter", next.Leaf.NotAfter)
	}
	w.err = err
	if err == nil {
		w.current = next
	}
}

func (w *Watcher) read(ctx context.Context) (*servingCertificate, error) {
	secret := &corev1.Secret{}
	err := w.Reader.Get(ctx, w.Secret, secret)
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("the Secret %s does not exist", w.Secret)
	}
	if err != nil {
		return nil, fmt.Errorf("the Secret %s cannot be read: %w", w.Secret, err)
	}
	certificate, err := parse(secret.Data, w.Clock.Now())
	if err != nil {
		return nil, fmt.Errorf("the Secret %s: %w", w.Secret, err)
	}
	return certificate, nil
}

// GetCertificate is for a tls.Config.
func (w *Watcher) GetCertificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	w.mu.RLock()
	defer w.mu.RUnlock()
	if w.current == nil {
		return nil, cmp.Or(w.err, errNotRead)
	}
	return &w.current.Certificate, nil
}

// Check is a readiness check: it fails unless the served certificate is valid now.
func (w *Watcher) Check() error {
	current, err := w.GetCertificate(nil)
	if err != nil {
		return err
	}
	if err = checkValidity(current.Leaf, w.Clock.Now()); err == nil {
		return nil
	}
	w.mu.RLock()
	defer w.mu.RUnlock()
	return cmp.Or(w.err, err)
}

var notAfter = prometheus.NewDesc("autoscale_serving_certificate_not_after_timestamp_seconds",
	"When the certificate that this replica serves expires, or one of its CAs if that is earlier, as a Unix time.", nil, nil)

// Describe implements prometheus.Collector.
func (*Watcher) Describe(descs chan<- *prometheus.Desc) { descs <- notAfter }

// Collect implements prometheus.Collector. There is no series before the first certificate.
func (w *Watcher) Collect(metrics chan<- prometheus.Metric) {
	w.mu.RLock()
	current := w.current
	w.mu.RUnlock()
	if current != nil {
		metrics <- prometheus.MustNewConstMetric(notAfter, prometheus.GaugeValue, float64(current.trustedUntil.Unix()))
	}
}
