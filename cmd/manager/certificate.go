package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/record"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/certs"
)

// addCertificate watches the serving certificate on every replica.
func (p *operator) addCertificate(ctx context.Context) error {
	// The manager's recorder would hide a new message behind the old event.
	events := record.NewBroadcaster(record.WithContext(ctx))
	events.StartRecordingToSink(&typedcorev1.EventSinkImpl{Interface: p.clientset.CoreV1().Events(p.options.namespace)})
	hostname, _ := os.Hostname()
	p.certificate = &certs.Watcher{
		Reader: p.mgr.GetAPIReader(), Clock: clock.RealClock{},
		Secret: client.ObjectKey{Namespace: p.options.namespace, Name: p.options.certSecret}, Certificate: p.options.certificate,
		Recorder: events.NewRecorder(p.mgr.GetScheme(), corev1.EventSource{Component: binding.FieldManager}),
		Pod: &corev1.ObjectReference{
			APIVersion: "v1", Kind: "Pod", Namespace: p.options.namespace,
			Name: cmp.Or(os.Getenv("POD_NAME"), hostname), UID: types.UID(os.Getenv("POD_UID")),
		},
	}
	return errors.Join(metrics.Registry.Register(p.certificate), p.mgr.Add(p.certificate))
}

func (p *operator) useCertificate(config *tls.Config) {
	config.MinVersion = tls.VersionTLS12
	config.GetCertificate = p.certificate.GetCertificate
}

// webhookTLS verifies client certificates. webhook.Authenticator refuses requests without one.
func (p *operator) webhookTLS(ca *x509.CertPool) func(*tls.Config) {
	return func(config *tls.Config) {
		p.useCertificate(config)
		if ca != nil {
			config.ClientCAs, config.ClientAuth = ca, tls.VerifyClientCertIfGiven
		}
	}
}

// clientCA reads --webhook-client-ca, if it is set.
func (o *options) clientCA() (*x509.CertPool, error) {
	if o.webhookClientCA == "" {
		return nil, nil
	}
	pool, err := certutil.NewPool(o.webhookClientCA)
	if err != nil {
		return nil, fmt.Errorf("--webhook-client-ca: %w", err)
	}
	return pool, nil
}
