package replay

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

// respondWithLoad returns one value at the start of the range, after the given fields.
func respondWithLoad(fields string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `{"status":"success",%s"data":{"resultType":"matrix","result":[{"metric":{},"values":[[%s,"500"]]}]}}`, fields, r.FormValue("start"))
	}
}

func replayFrom(t *testing.T, address string, flags ...string) (stderr string, code int) {
	t.Helper()
	_, stderr, code = run(t, "", append([]string{"-f", "testdata/order-service.yaml", "--prometheus", address, "--from", "1h"}, flags...)...)
	return stderr, code
}

func TestPrometheusConnection(t *testing.T) {
	secured := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, password, _ := r.BasicAuth()
		switch {
		case r.Header.Get("Authorization") != "Bearer hunter2" && user+":"+password != "me:hunter2":
			http.Error(w, `{"error":{"message":"who are you?"}}`, http.StatusUnauthorized)
		case r.Header.Get("X-Scope-OrgID") != "shop":
			http.Error(w, "no org id", http.StatusUnauthorized)
		default:
			respondWithLoad("")(w, r)
		}
	}))
	defer secured.Close()
	caFile := file(t, "ca.crt", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secured.Certificate().Raw})))
	tokenFile := file(t, "token", "hunter2\n")
	ca, token, tenant := "--prometheus-ca-file="+caFile, "--prometheus-token-file="+tokenFile, "--prometheus-header=X-Scope-OrgID: shop"
	settings := func(text string) string { return "--prometheus-config=" + file(t, "endpoint.yaml", text) }
	endpoint := settings(fmt.Sprintf("{name: main, url: 'http://in-cluster.invalid', authorization: {credentials_file: %q}, http_headers: {X-Scope-OrgID: {values: [shop]}}}",
		filepath.Join("..", filepath.Base(filepath.Dir(tokenFile)), "token")))
	large := strings.Repeat("#", 3<<20+1)
	withPassword := strings.Replace(secured.URL, "://", "://me:hunter2@", 1)

	for name, c := range map[string]struct {
		address string
		flags   []string
		want    string // the error
	}{
		"sends a token and a tenant to a server with a private CA": {secured.URL, []string{ca, token, tenant}, ""},
		"sends the password in the URL":                            {withPassword, []string{ca, tenant}, ""},
		"reads an endpoint, with paths relative to its file":       {secured.URL, []string{ca, endpoint}, ""},
		"names the flag for an unknown CA":                         {secured.URL, []string{token, tenant}, "--prometheus-ca-file"},
		"shows the message of a gateway":                           {secured.URL, []string{ca}, "401 Unauthorized: who are you?; pass a token with --prometheus-token-file"},
		"shows the text of a plain 401":                            {withPassword, []string{ca}, "401 Unauthorized: no org id"},
		"names a CA file that is missing":                          {secured.URL, []string{"--prometheus-ca-file=missing.crt"}, "missing.crt"},
		"names a token file that is missing":                       {secured.URL, []string{ca, "--prometheus-token-file=missing.token"}, "--prometheus-token-file: stat missing.token"},
		"names the flag for a token in a header":                   {secured.URL, []string{"--prometheus-header=authorization: Bearer hunter2"}, "pass a token with --prometheus-token-file"},
		"says that the URL must not end in the API's path":         {secured.URL + "/api/v1/", []string{ca, token}, "remove /api/v1"},
		"rejects a header without a value":                         {secured.URL, []string{"--prometheus-header=hunter2"}, "a name, a colon and a value"},
		"rejects an unknown setting":                               {secured.URL, []string{settings("token: x")}, "unknown field \"token\", which you have to rename or remove\n"},
		"names a setting of the wrong type":                        {secured.URL, []string{settings("tls_config: {insecure_skip_verify: always}")}, "tls_config.insecure_skip_verify: must be true or false"},
		"rejects two files of settings":                            {secured.URL, []string{ca, settings("{}"), endpoint}, "takes only one file"},
		"rejects large settings":                                   {secured.URL, []string{settings(large)}, "larger than 3 MiB"},
		"rejects a large token":                                    {secured.URL, []string{ca, "--prometheus-token-file=" + file(t, "large", large)}, "larger than 3 MiB"},
		"rejects a large CA file":                                  {secured.URL, []string{"--prometheus-ca-file=" + file(t, "large", large)}, "larger than 3 MiB"},
		"rejects two kinds of credentials":                         {withPassword, []string{token}, "at most one of"},
	} {
		t.Run(name, func(t *testing.T) {
			stderr, code := replayFrom(t, c.address, c.flags...)
			assert.NotContains(t, stderr, "hunter2")
			if c.want == "" {
				assert.Equal(t, cli.ExitOK, code, stderr)
				return
			}
			assert.Equal(t, cli.ExitError, code)
			assert.Contains(t, stderr, c.want)
		})
	}
}

func TestPrometheusResponses(t *testing.T) {
	busy := func(retryAfter string, times int64) http.HandlerFunc {
		var requests atomic.Int64
		return func(w http.ResponseWriter, r *http.Request) {
			if requests.Add(1) > times {
				respondWithLoad("")(w, r)
				return
			}
			w.Header().Set("Retry-After", retryAfter)
			http.Error(w, "slow down", http.StatusTooManyRequests)
		}
	}
	for name, c := range map[string]struct {
		handler http.HandlerFunc
		code    int
		want    string
	}{
		"isPartial is a warning":               {respondWithLoad(`"isPartial":true,`), cli.ExitOK, "the response is partial"},
		"a remark on the query is none":        {respondWithLoad(`"isPartial":false,"warnings":["PromQL info: metric might not be a counter"],`), cli.ExitOK, ""},
		"a short Retry-After is waited for":    {busy("1", 1), cli.ExitOK, "asks to wait for 1s"},
		"a Retry-After of an hour is an error": {busy("3600", 1), cli.ExitError, "429 Too Many Requests: slow down; it asks to wait for 1h0m0s, so try again later"},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(c.handler)
			defer server.Close()
			stderr, code := replayFrom(t, server.URL)
			require.Equal(t, c.code, code, stderr)
			if c.want == "" {
				assert.Empty(t, stderr)
			}
			assert.Contains(t, stderr, c.want)
		})
	}
}
