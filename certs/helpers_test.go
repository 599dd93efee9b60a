package certs

import (
	"crypto"
	"crypto/x509"
	"crypto/x509/pkix"
	"maps"
	"math/big"
	"net"
	"slices"
	"testing"
	"time"

	cmapi "github.com/cert-manager/cert-manager/pkg/apis/certmanager/v1"
	"github.com/cert-manager/cert-manager/pkg/util/pki"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

const (
	life   = 24 * time.Hour
	caLife = 10 * life
)

var now = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

type authority struct {
	*testing.T
	certificate *x509.Certificate
	key         crypto.Signer
	// pem is the root's certificate, and chain has those of the intermediate CAs up to it.
	pem, chain []byte
}

func newAuthority(t *testing.T, at time.Time) *authority {
	t.Helper()
	a := &authority{T: t}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "ca"}, NotBefore: at, NotAfter: at.Add(caLife),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	a.key, a.pem, a.certificate = sign(t, template, template, nil)
	return a
}

// intermediate returns a CA below this one.
func (a *authority) intermediate(notAfter time.Time) *authority {
	a.Helper()
	key, pem, certificate := sign(a.T, &x509.Certificate{
		SerialNumber: big.NewInt(2), Subject: pkix.Name{CommonName: "below " + a.certificate.Subject.CommonName},
		NotBefore: a.certificate.NotBefore, NotAfter: notAfter,
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}, a.certificate, a.key)
	return &authority{T: a.T, certificate: certificate, key: key, pem: a.pem, chain: slices.Concat(pem, a.chain)}
}

// renewed returns another certificate for a root's name and key.
func (a *authority) renewed(notAfter time.Time) string {
	a.Helper()
	template := *a.certificate
	template.NotAfter = notAfter
	pem, _, err := pki.SignCertificate(&template, &template, a.key.Public(), a.key)
	require.NoError(a, err)
	return string(pem)
}

// issue returns the data of a Secret with a new certificate.
func (a *authority) issue(at time.Time, usages ...x509.ExtKeyUsage) map[string][]byte {
	a.Helper()
	key, certificate, _ := sign(a.T, &x509.Certificate{
		SerialNumber: big.NewInt(time.Now().UnixNano()), Subject: pkix.Name{CommonName: "operator"}, NotBefore: at, NotAfter: at.Add(life),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, ExtKeyUsage: usages,
	}, a.certificate, a.key)
	encoded, err := pki.EncodePrivateKey(key, cmapi.PKCS8)
	require.NoError(a, err)
	return map[string][]byte{"tls.crt": slices.Concat(certificate, a.chain), "tls.key": encoded, "ca.crt": a.pem}
}

// sign makes a key and its certificate. Without a signer the certificate is self-signed.
func sign(t *testing.T, template, issuer *x509.Certificate, signer crypto.Signer) (crypto.Signer, []byte, *x509.Certificate) {
	t.Helper()
	key, err := pki.GenerateECPrivateKey(pki.ECCurve256)
	require.NoError(t, err)
	if signer == nil {
		signer = key
	}
	pem, certificate, err := pki.SignCertificate(template, issuer, key.Public(), signer)
	require.NoError(t, err)
	return key, pem, certificate
}

// with returns a copy of data with other values. An empty value removes its key.
func with(data map[string][]byte, values ...string) map[string][]byte {
	changed := map[string][]byte{}
	maps.Copy(changed, data)
	for pair := range slices.Chunk(values, 2) {
		changed[pair[0]] = []byte(pair[1])
	}
	return changed
}

type env struct {
	*testing.T
	*Watcher
	client client.WithWatch
	clock  *clocktesting.FakeClock
	events *record.FakeRecorder
}

func newEnv(t *testing.T, reads interceptor.Funcs, objects ...client.Object) *env {
	t.Helper()
	scheme := runtime.NewScheme()
	utilruntime.Must(corev1.AddToScheme(scheme))
	utilruntime.Must(cmapi.AddToScheme(scheme))
	e := &env{
		T: t, clock: clocktesting.NewFakeClock(now), events: record.NewFakeRecorder(100),
		client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).WithInterceptorFuncs(reads).Build(),
	}
	e.Watcher = e.replica()
	return e
}

func (e *env) replica() *Watcher {
	return &Watcher{
		Reader: e.client, Clock: e.clock, Secret: client.ObjectKey{Namespace: "system", Name: "cert"},
		Recorder: e.events, Pod: &corev1.ObjectReference{Kind: "Pod", Namespace: "system", Name: "operator-1"},
	}
}

// write creates or updates the Secret.
func (e *env) write(data map[string][]byte) {
	e.Helper()
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: "cert"}, Data: data}
	if err := e.client.Update(e.Context(), secret); err != nil {
		secret.ResourceVersion = ""
		require.NoError(e, e.client.Create(e.Context(), secret))
	}
}

// serves expects that the certificate in data is served.
func (e *env) serves(data map[string][]byte) {
	e.Helper()
	want, err := pki.DecodeX509CertificateSetBytes(data["tls.crt"])
	require.NoError(e, err)
	current, err := e.GetCertificate(nil)
	require.NoError(e, err)
	require.True(e, want[0].Equal(current.Leaf))
	require.Len(e, current.Certificate, len(want), "clients need the intermediate CAs too")
}
