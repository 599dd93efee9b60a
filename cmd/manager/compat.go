package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"io/fs"
	"os"
	"path/filepath"

	cmmeta "github.com/cert-manager/cert-manager/pkg/apis/meta/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	certificatesProvided    = "provided"
	certificatesSelfManaged = "self-managed"
	// defaultCertDir is where --certificates=provided looks without --webhook-cert-dir.
	defaultCertDir = "/var/run/autoscale-operator/certs"
)

// deprecatedOptions are the flags of the first release that no longer have a purpose of their own.
type deprecatedOptions struct {
	certificates   string
	webhookCertDir string
	webhookService string
}

func (d *deprecatedOptions) addFlags(f *flag.FlagSet) {
	f.Func("certificates", "deprecated: provided or self-managed; use --cert-secret", func(value string) error {
		if value != certificatesProvided && value != certificatesSelfManaged {
			return errors.New("must be provided or self-managed")
		}
		d.certificates = value
		return nil
	})
	f.StringVar(&d.webhookCertDir, "webhook-cert-dir", "", "deprecated: directory with tls.crt and tls.key, which take precedence over --cert-secret")
	f.StringVar(&d.webhookService, "webhook-service", "", "deprecated: has no effect")
}

func (d *deprecatedOptions) warnings() (warnings []string) {
	switch d.certificates {
	case certificatesProvided:
		warnings = append(warnings, "--certificates is deprecated; name the certificate's Secret with --cert-secret")
	case certificatesSelfManaged:
		warnings = append(warnings, "--certificates=self-managed is deprecated: the certificate in --cert-secret is served, but no longer issued or renewed; "+
			"have cert-manager or the chart's certificates.mode generated write that Secret before it expires")
	}
	if d.webhookCertDir != "" {
		warnings = append(warnings, "--webhook-cert-dir is deprecated; name the certificate's Secret with --cert-secret")
	}
	if d.webhookService != "" {
		warnings = append(warnings, "--webhook-service is deprecated and has no effect; remove it")
	}
	return warnings
}

// certificateReader returns the reader of the serving certificate's Secret.
func (d *deprecatedOptions) certificateReader(cluster client.Reader) client.Reader {
	if d.certificates == certificatesSelfManaged || d.certificates == "" && d.webhookCertDir == "" {
		return cluster
	}
	return mountedSecret{Reader: cluster, dir: cmp.Or(d.webhookCertDir, defaultCertDir)}
}

// mountedSecret reads the serving certificate's Secret from a directory, if that has a certificate.
type mountedSecret struct {
	client.Reader
	dir string
}

// Get implements client.Reader.
func (m mountedSecret) Get(ctx context.Context, key client.ObjectKey, obj client.Object, options ...client.GetOption) error {
	secret, isSecret := obj.(*corev1.Secret)
	if _, err := os.Stat(filepath.Join(m.dir, corev1.TLSCertKey)); !isSecret || errors.Is(err, fs.ErrNotExist) {
		return m.Reader.Get(ctx, key, obj, options...)
	}
	secret.Data = map[string][]byte{}
	for _, name := range []string{corev1.TLSCertKey, corev1.TLSPrivateKeyKey, cmmeta.TLSCAKey} {
		data, err := fs.ReadFile(os.DirFS(m.dir), name)
		if optional := name == cmmeta.TLSCAKey; err != nil && (!optional || !errors.Is(err, fs.ErrNotExist)) {
			return err
		}
		secret.Data[name] = data
	}
	return nil
}
