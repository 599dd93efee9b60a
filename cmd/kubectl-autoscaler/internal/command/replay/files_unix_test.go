//go:build unix

package replay

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

// pipe returns the path of a pipe, as a shell's <(command) does.
func pipe(t *testing.T, text string) string {
	t.Helper()
	reader, writer, err := os.Pipe()
	require.NoError(t, err)
	t.Cleanup(func() { reader.Close() })
	go func() {
		defer writer.Close()
		fmt.Fprint(writer, text)
	}()
	return fmt.Sprint("/dev/fd/", reader.Fd())
}

func TestTokenFromPipe(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer hunter2" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		respondWithLoad("")(w, r)
	}))
	defer server.Close()

	t.Run("is sent with every request", func(t *testing.T) {
		stderr, code := replayFrom(t, server.URL, "--from=72h", "--step=1m", "--prometheus-token-file", pipe(t, "hunter2\n"))
		assert.Equal(t, cli.ExitOK, code, stderr)
	})
	t.Run("is limited", func(t *testing.T) {
		stderr, _ := replayFrom(t, server.URL, "--prometheus-token-file", pipe(t, strings.Repeat("x", 3<<20+1)))
		assert.Contains(t, stderr, "larger than 3 MiB")
	})
}
