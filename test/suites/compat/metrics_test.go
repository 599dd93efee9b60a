//go:build integration

package compat

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/release"
)

// The tests of package controller keep docs/reference/monitoring.md equal to the registered metrics, in every
// commit. Comparing the pages therefore compares the operators.
func TestMetrics(t *testing.T) {
	current := documentedMetrics(t, checkout)
	old := documentedMetrics(t, release.Latest.Path(t))
	require.Contains(t, old, "autoscale_queries_total{endpoint}")
	assertOnlyExceptions(t, "metrics", without(old, current))
}

var (
	metricRow  = regexp.MustCompile("(?m)^\\| `(autoscale_[a-z_]+)` \\|(?: (counter|gauge|histogram) \\|)?([^|]*)\\|")
	quotedWord = regexp.MustCompile("`([a-z_]+)`")
)

// documentedMetrics lists each metric with its type, and once more with each of its labels.
func documentedMetrics(t *testing.T, dir string) []string {
	t.Helper()
	var metrics []string
	for _, row := range metricRow.FindAllStringSubmatch(string(readFile(t, dir, "docs/reference/monitoring.md")), -1) {
		name, kind, labels := row[1], row[2], row[3]
		metrics = append(metrics, strings.TrimSpace(name+" "+kind))
		for _, label := range quotedWord.FindAllStringSubmatch(labels, -1) {
			metrics = append(metrics, name+"{"+label[1]+"}")
		}
	}
	return metrics
}
