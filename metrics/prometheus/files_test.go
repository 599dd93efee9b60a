package prometheus

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v2"
)

func TestEndpointFiles(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "large"), make([]byte, 3<<20+1), 0o600))
	require.NoError(t, os.Mkdir(filepath.Join(dir, "folder"), 0o700))
	connect := func(t *testing.T, settings, file string) error {
		t.Helper()
		var e Endpoint
		text := "{name: main, url: 'https://prometheus.invalid', " + strings.ReplaceAll(settings, "FILE", file) + "}"
		require.NoError(t, yaml.UnmarshalStrict([]byte(text), &e))
		e.SetDirectory(dir)
		_, err := NewClient([]Endpoint{e}, time.Now)
		return err
	}
	const oauth2 = "oauth2: {client_id: c, token_url: 'https://login.invalid', "
	for _, settings := range []string{
		"bearer_token_file: FILE", "authorization: {credentials_file: FILE}",
		"basic_auth: {username_file: FILE}", "basic_auth: {username: u, password_file: FILE}",
		"tls_config: {ca_file: FILE}", "tls_config: {cert_file: FILE, key: k}", "tls_config: {cert: c, key_file: FILE}",
		oauth2 + "client_secret_file: FILE}", oauth2 + "client_secret: s, tls_config: {ca_file: FILE}}",
		"http_headers: {X-Token: {files: [FILE]}}", "google_iam: {credentials_file: FILE}",
	} {
		t.Run("limits "+settings, func(t *testing.T) {
			assert.ErrorContains(t, connect(t, settings, "large"), "large is larger than 3 MiB")
			assert.ErrorContains(t, connect(t, settings, "folder"), "folder is not a regular file")
		})
	}
	t.Run("starts before a token's file exists", func(t *testing.T) {
		assert.NoError(t, connect(t, "bearer_token_file: FILE", "missing"))
	})
}
