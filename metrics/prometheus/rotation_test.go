package prometheus

import (
	"cmp"
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore/cloud"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// keyPair has a self-signed certificate for the loopback address.
type keyPair struct {
	name            string
	key             *rsa.PrivateKey
	keyPEM, certPEM string
}

func newKeyPair(t *testing.T, name string) *keyPair {
	t.Helper()
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	template := &x509.Certificate{NotAfter: time.Now().Add(24 * time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback}}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	require.NoError(t, err)
	return &keyPair{
		name:    name,
		key:     key,
		keyPEM:  string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})),
		certPEM: string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})),
	}
}

func (k *keyPair) hasSigned(jwt string) bool {
	parts := strings.Split(jwt, ".")
	if len(parts) != 3 {
		return false
	}
	digest := sha256.Sum256([]byte(parts[0] + "." + parts[1]))
	signature, err := base64.RawURLEncoding.DecodeString(parts[2])
	return err == nil && rsa.VerifyPKCS1v15(&k.key.PublicKey, crypto.SHA256, digest[:], signature) == nil
}

// keyIssuer is a token server for Google and Azure. It accepts one key, whose name is the token.
type keyIssuer struct {
	url      string
	accepted atomic.Pointer[keyPair]
	issued   atomic.Int32
}

func (i *keyIssuer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	switch key := i.accepted.Load(); {
	case strings.HasSuffix(r.URL.Path, "/openid-configuration"):
		fmt.Fprintf(w, `{"issuer": %[1]q, "authorization_endpoint": %[1]q, "token_endpoint": %[1]q}`, i.url+"/adfs")
	case key.hasSigned(cmp.Or(r.FormValue("assertion"), r.FormValue("client_assertion"))):
		i.issued.Add(1)
		fmt.Fprintf(w, `{"access_token": %q, "token_type": "Bearer", "expires_in": 3600}`, key.name)
	default:
		http.Error(w, `{"error": "invalid_grant"}`, http.StatusBadRequest)
	}
}

// issuerRoots replaces the system's CAs, which a process can do only once. Azure's client trusts no others.
var issuerRoots = sync.OnceValue(func() *x509.CertPool {
	roots := x509.NewCertPool()
	x509.SetFallbackRoots(roots)
	return roots
})

// startKeyIssuer also makes the issuer Azure's authority.
func startKeyIssuer(t *testing.T, own *keyPair) *keyIssuer {
	t.Helper()
	certificate, err := tls.X509KeyPair([]byte(own.certPEM), []byte(own.keyPEM))
	require.NoError(t, err)
	t.Setenv("GODEBUG", "x509usefallbackroots=1")
	issuerRoots().AddCert(certificate.Leaf)

	issuer := &keyIssuer{}
	server := httptest.NewUnstartedServer(issuer)
	issuer.url = "https://" + server.Listener.Addr().String()
	server.TLS = &tls.Config{Certificates: []tls.Certificate{certificate}, MinVersion: tls.VersionTLS12}
	server.StartTLS()
	t.Cleanup(server.Close)

	public := cloud.AzurePublic.ActiveDirectoryAuthorityHost
	t.Cleanup(func() { cloud.AzurePublic.ActiveDirectoryAuthorityHost = public })
	cloud.AzurePublic.ActiveDirectoryAuthorityHost = issuer.url
	// These could send Azure's client to a regional host, or to the metadata service.
	t.Setenv("AZURE_REGIONAL_AUTHORITY_NAME", "")
	t.Setenv("MSAL_FORCE_REGION", "")
	return issuer
}

// authorizations returns a function that sends a request and returns the Authorization header that arrived.
func authorizations(t *testing.T, settings, dir string) func() (string, error) {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Received", r.Header.Get("Authorization"))
	}))
	t.Cleanup(server.Close)
	e := configured(t, settings)
	e.SetDirectory(dir)
	transport, err := newTransport(e)
	require.NoError(t, err)
	return func() (string, error) {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL, nil)
		require.NoError(t, err)
		resp, err := transport.RoundTrip(req)
		if err != nil {
			return "", err
		}
		return resp.Header.Get("Received"), resp.Body.Close()
	}
}

func TestKeyRotation(t *testing.T) {
	first, second := newKeyPair(t, "first"), newKeyPair(t, "second")
	issuer := startKeyIssuer(t, first)
	dir := t.TempDir()
	mount := func(t *testing.T, k *keyPair) {
		t.Helper()
		for name, content := range map[string]string{
			"key.json": fmt.Sprintf(`{"type": "service_account", "client_email": "operator@example.com", "token_uri": %q, "private_key": %q}`, issuer.url, k.keyPEM),
			"both.pem": k.certPEM + k.keyPEM,
			"tls.crt":  k.certPEM,
			"tls.key":  k.keyPEM,
			"aws":      "[default]\naws_secret_access_key = hunter2\naws_access_key_id = " + k.name,
		} {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
		}
	}
	requireSent := func(t *testing.T, send func() (string, error), want string) {
		t.Helper()
		got, err := send()
		require.NoError(t, err)
		require.Contains(t, got, want)
	}
	const (
		google = "google_iam: {credentials_file: key.json}"
		// For any tenant but adfs, Azure's client would look up the authority at login.microsoftonline.com.
		azure = "azuread: {certificate: {tenant_id: adfs, client_id: 00000000-0000-0000-0000-000000000001, %s}}"
	)

	// With a default file, even a missing one, Google's client does not look for a metadata server.
	for name, tc := range map[string]struct{ settings, googleDefault string }{
		"Google's key file":           {google, "missing"},
		"Google's default key file":   {"google_iam: {}", "key.json"},
		"Azure's certificate":         {fmt.Sprintf(azure, "certificate_path: both.pem"), "missing"},
		"Azure's certificate and key": {fmt.Sprintf(azure, "certificate_path: tls.crt, certificate_key_path: tls.key"), "missing"},
	} {
		t.Setenv("GOOGLE_APPLICATION_CREDENTIALS", filepath.Join(dir, tc.googleDefault))
		t.Run("recovers from a revoked key with "+name, func(t *testing.T) {
			mount(t, first)
			issuer.accepted.Store(second)
			send := authorizations(t, tc.settings, dir)
			_, err := send()
			require.ErrorContains(t, err, "invalid_grant")

			mount(t, second)
			requireSent(t, send, "Bearer second")
		})
		t.Run("keeps a token until a change of "+name, func(t *testing.T) {
			issuer.issued.Store(0)
			send := authorizations(t, tc.settings, dir)
			for _, k := range []*keyPair{first, first, second, second} {
				mount(t, k)
				issuer.accepted.Store(k)
				requireSent(t, send, "Bearer "+k.name)
			}
			assert.EqualValues(t, 2, issuer.issued.Load())
		})
	}
	t.Run("reports a missing file until it is back", func(t *testing.T) {
		mount(t, first)
		issuer.accepted.Store(first)
		send := authorizations(t, google, dir)
		requireSent(t, send, "Bearer first")

		require.NoError(t, os.Remove(filepath.Join(dir, "key.json")))
		for range 2 {
			_, err := send()
			require.ErrorIs(t, err, fs.ErrNotExist)
		}
		mount(t, first)
		requireSent(t, send, "Bearer first")
	})
	t.Run("follows AWS's credentials file", func(t *testing.T) {
		for _, variable := range os.Environ() {
			if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "AWS_") {
				t.Setenv(name, "")
			}
		}
		t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
		t.Setenv("AWS_CONFIG_FILE", os.DevNull)
		t.Setenv("AWS_SHARED_CREDENTIALS_FILE", filepath.Join(dir, "aws"))
		send := authorizations(t, "sigv4: {region: eu-west-1}", dir)
		for _, k := range []*keyPair{first, second} {
			mount(t, k)
			requireSent(t, send, "Credential="+k.name)
		}
	})
}
