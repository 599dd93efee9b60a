package certs

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"time"

	cmmeta "github.com/cert-manager/cert-manager/pkg/apis/meta/v1"
	"github.com/cert-manager/cert-manager/pkg/util/pki"
	corev1 "k8s.io/api/core/v1"
)

// servingCertificate is a certificate that clients accepted when it was read.
type servingCertificate struct {
	tls.Certificate
	// trustedUntil is when it expires, or one of its CAs if that is earlier. Without a ca.crt, its CAs are unknown.
	trustedUntil time.Time
}

// parse returns the certificate in a Secret's data if clients accept it now: it belongs
// to the key, is valid, and was signed by the ca.crt next to it, if there is one.
func parse(data map[string][]byte, now time.Time) (*servingCertificate, error) {
	certificate, err := tls.X509KeyPair(data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey])
	if err != nil {
		return nil, err
	}
	if err := checkValidity(certificate.Leaf, now); err != nil {
		return nil, err
	}
	if len(data[cmmeta.TLSCAKey]) == 0 {
		return &servingCertificate{Certificate: certificate, trustedUntil: certificate.Leaf.NotAfter}, nil
	}
	roots, err := pool(data[cmmeta.TLSCAKey])
	if err != nil {
		return nil, fmt.Errorf("ca.crt: %w", err)
	}
	chain, err := pool(data[corev1.TLSCertKey])
	if err != nil {
		return nil, fmt.Errorf("tls.crt: %w", err)
	}
	// The error of Verify contains the present time, and so would change with every poll.
	verified, err := certificate.Leaf.Verify(x509.VerifyOptions{Roots: roots, Intermediates: chain, CurrentTime: now})
	if err != nil {
		return nil, errors.New("tls.crt is not a server certificate signed by a valid CA in ca.crt")
	}
	return &servingCertificate{Certificate: certificate, trustedUntil: lastExpiry(verified)}, nil
}

// lastExpiry returns when the last of the chains ends, because a client needs only one. A chain ends when any of its
// certificates expires.
func lastExpiry(chains [][]*x509.Certificate) time.Time {
	var last time.Time
	for _, chain := range chains {
		first := slices.MinFunc(chain, func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) })
		if first.NotAfter.After(last) {
			last = first.NotAfter
		}
	}
	return last
}

func pool(pem []byte) (*x509.CertPool, error) {
	certificates, err := pki.DecodeX509CertificateSetBytes(pem)
	if err != nil {
		return nil, err
	}
	p := x509.NewCertPool()
	for _, c := range certificates {
		p.AddCert(c)
	}
	return p, nil
}

func checkValidity(leaf *x509.Certificate, now time.Time) error {
	switch {
	case now.After(leaf.NotAfter):
		return fmt.Errorf("the certificate expired at %s and was not renewed", leaf.NotAfter.UTC().Format(time.RFC3339))
	case now.Before(leaf.NotBefore):
		return fmt.Errorf("the certificate is not valid before %s; check the clocks", leaf.NotBefore.UTC().Format(time.RFC3339))
	}
	return nil
}
