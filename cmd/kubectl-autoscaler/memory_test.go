package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// runWithin fails if a command allocates more than a number of MiB in all. It returns the command's errors.
func runWithin(t *testing.T, mebibytes uint64, args ...string) string {
	t.Helper()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, errs, _ := run(t, "", args...)
	runtime.ReadMemStats(&after)
	assert.Less(t, (after.TotalAlloc-before.TotalAlloc)>>20, mebibytes)
	return errs
}

func TestOversizedInputTakesLittleMemory(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.CopyFS(".", fstest.MapFS{
		"web.yaml":           {Data: []byte(manifestOf("hpa", "web") + "---\n" + manifestOf("deployment", "web"))},
		"dense.yaml":         {Data: []byte("data: [" + strings.Repeat("1,", 2<<20) + "1]")},
		"kustomization.yaml": {Data: []byte("resources: [web.yaml, dense.yaml]")},
	}))
	t.Run("a dense document in a kustomization", func(t *testing.T) {
		assert.Contains(t, runWithin(t, 150, "handover", "-f", "kustomization.yaml"), "dense.yaml: the document is larger than 3 MiB")
	})
	t.Run("too many pods from Prometheus", func(t *testing.T) {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if !strings.HasPrefix(r.FormValue("query"), "kube_pod_owner") {
				serveLoad(w, r)
				return
			}
			separator := `{"status":"success","data":{"resultType":"matrix","result":[`
			for i := range 21_000 {
				fmt.Fprintf(w, `%s{"metric":{"pod":"web-%d","owner_kind":"Deployment","owner_name":"web"},"values":[[%s,"1"]]}`, separator, i, r.FormValue("start"))
				separator = ","
			}
			fmt.Fprint(w, "]}}")
		}))
		defer server.Close()
		assert.Contains(t, runWithin(t, 250, "recommend", "-f", "web.yaml", "--prometheus", server.URL, "--from", "48h"), "has more than 20000 series")
	})
}
