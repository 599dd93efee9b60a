package prometheus

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	signer "github.com/aws/aws-sdk-go-v2/aws/signer/v4"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v2"
)

// configured is an endpoint with these settings, as it is after its validation.
func configured(t *testing.T, settings string) *Endpoint {
	t.Helper()
	var e Endpoint
	require.NoError(t, yaml.UnmarshalStrict([]byte("name: main\nurl: http://prometheus\n"+settings), &e))
	require.NoError(t, e.Validate())
	return &e
}

// AWS compares the signature with one of what it received, so the endpoint's parameters have to
// be there before.
func TestTheSignatureForAWSIsOfTheWholeRequest(t *testing.T) {
	e := configured(t, "sigv4: {region: eu-west-1, access_key: AKID, secret_key: hunter2}\nparams: {dedup: [\"true\"]}\n")
	got := received(t, e, http.MethodPost, "/workspaces/ws-1/api/v1/query", "query=up")
	assert.Equal(t, "true", got.URL.Query().Get("dedup"))

	again := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+got.Host+got.RequestURI, strings.NewReader("query=up"))
	_, signed, _ := strings.Cut(got.Header.Get("Authorization"), "SignedHeaders=")
	signed, _, _ = strings.Cut(signed, ",")
	for _, name := range strings.Split(signed, ";") {
		again.Header[http.CanonicalHeaderKey(name)] = got.Header.Values(name)
	}
	at, err := time.Parse("20060102T150405Z", got.Header.Get("X-Amz-Date"))
	require.NoError(t, err)
	hash := sha256.Sum256([]byte("query=up"))
	require.NoError(t, signer.NewSigner().SignHTTP(t.Context(), aws.Credentials{AccessKeyID: "AKID", SecretAccessKey: "hunter2"}, again, hex.EncodeToString(hash[:]), "aps", "eu-west-1", at))
	assert.Equal(t, again.Header.Get("Authorization"), got.Header.Get("Authorization"))
}

// tokenServer answers each request with a token, and keeps the form of the last one.
func tokenServer(t *testing.T, form *url.Values) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.NoError(t, r.ParseForm())
		*form = r.Form
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte(`{"access_token": "abc", "token_type": "Bearer", "expires_in": 3600, "expires_on": "4102444800"}`))
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestTokensOfAzureAreForQueries(t *testing.T) {
	var asked url.Values
	t.Setenv("IDENTITY_ENDPOINT", tokenServer(t, &asked))
	t.Setenv("IDENTITY_HEADER", "x")
	got := received(t, configured(t, "azuread: {managed_identity: {}}\n"), http.MethodGet, "/api/v1/query", "")
	assert.Equal(t, "Bearer abc", got.Header.Get("Authorization"))
	assert.Equal(t, "https://prometheus.monitor.azure.com", asked.Get("resource"))
}

func TestTokensOfGoogleAreForQueries(t *testing.T) {
	var asked url.Values
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	account, err := json.Marshal(map[string]string{
		"type": "service_account", "client_email": "operator@example.com", "token_uri": tokenServer(t, &asked),
		"private_key": string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})),
	})
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "key.json"), account, 0o600))
	e := configured(t, "google_iam: {credentials_file: key.json}\n")
	e.SetDirectory(dir)

	got := received(t, e, http.MethodGet, "/api/v1/query", "")
	assert.Equal(t, "Bearer abc", got.Header.Get("Authorization"))
	claims, err := base64.RawURLEncoding.DecodeString(strings.Split(asked.Get("assertion"), ".")[1])
	require.NoError(t, err)
	assert.Contains(t, string(claims), "auth/monitoring.read")
}

func TestACloudProviderWithoutCredentialsIsAskedAgain(t *testing.T) {
	for name, value := range map[string]string{
		"AWS_EC2_METADATA_DISABLED": "true", "AWS_CONFIG_FILE": os.DevNull, "AWS_SHARED_CREDENTIALS_FILE": os.DevNull, "AWS_ACCESS_KEY_ID": "", "AWS_PROFILE": "",
	} {
		t.Setenv(name, value)
	}
	transport, err := newTransport(configured(t, "sigv4: {region: eu-west-1}\n"))
	require.NoError(t, err, "the operator starts")
	server := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(server.Close)
	ask := func() error {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL, nil)
		require.NoError(t, err)
		resp, err := transport.RoundTrip(req)
		if err == nil {
			require.NoError(t, resp.Body.Close())
		}
		return err
	}
	var missing *credentialsError
	require.ErrorAs(t, ask(), &missing)

	t.Setenv("AWS_ACCESS_KEY_ID", "AKID")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "hunter2")
	require.NoError(t, ask())

	server.Close()
	assert.NotErrorAs(t, ask(), &missing, "that is the server's fault")
}
