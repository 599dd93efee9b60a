package series_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// readPods reads a response that has one value for each pod. The padding lengthens their names.
func readPods(t *testing.T, pods, padding int) (rows int, err error) {
	t.Helper()
	suffix := strings.Repeat("x", padding)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		separator := `{"status":"success","data":{"resultType":"matrix","result":[`
		for i := range pods {
			fmt.Fprintf(w, `%s{"metric":{"pod":"web-%d%s"},"values":[[1000,"1"]]}`, separator, i, suffix)
			separator = ","
		}
		fmt.Fprint(w, "]}}")
	}))
	defer server.Close()
	endpoint := prometheus.DefaultEndpoint()
	endpoint.Name, endpoint.URL = "main", server.URL
	client, err := series.NewServer(endpoint)
	require.NoError(t, err)
	q := series.Query{Expr: "up", From: time.Unix(1000, 0), To: time.Unix(1100, 0), Step: 10 * time.Second, OnSeries: func(series.Labels) {}}
	for _, err := range client.Range(t.Context(), q, func(string) {}) {
		if err != nil {
			return rows, err
		}
		rows++
	}
	return rows, nil
}

func TestSeriesLimit(t *testing.T) {
	t.Run("reads as many series as are allowed", func(t *testing.T) {
		rows, err := readPods(t, 20_000, 0)
		require.NoError(t, err)
		assert.Equal(t, 20_000, rows)
	})
	t.Run("rejects more", func(t *testing.T) {
		_, err := readPods(t, 20_001, 0)
		assert.ErrorContains(t, err, "has more than 20000 series")
	})
}
