package docs

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const index = "docs/README.md"

// releasedPaths are named by the messages, help texts, CRDs, alerts, dashboards and chart values of
// earlier releases.
var releasedPaths = []string{
	"CONTRIBUTING.md#use-your-own-api-group",
	"docs/chart.md#metricprofiles",
	"docs/concepts/guard.md",
	"docs/concepts/guard.md#keep-an-hpas-count",
	"docs/concepts/ownership.md#permissions",
	"docs/conditions.md",
	"docs/configuration.md",
	"docs/configuration.md#deprecated-keys-and-flags",
	"docs/getting-started/install.md",
	"docs/getting-started/install.md#an-installation-already-exists",
	"docs/gitops.md",
	"docs/guard.md",
	"docs/install.md",
	"docs/manual-takeover.md",
	"docs/manual-takeover.md#deploys-during-a-pause",
	"docs/manual-takeover.md#with-the-operator-down",
	"docs/metric-profiles.md#profiles-of-the-chart",
	"docs/metrics.md",
	"docs/monitoring.md",
	"docs/ownership.md",
	"docs/performance.md",
	"docs/platform-rules.md",
	"docs/rbac.md",
	"docs/reference/chart.md#metricprofiles",
	"docs/reference/configuration.md",
	"docs/reference/configuration.md#certificates",
	"docs/reference/configuration.md#deprecated-keys-and-flags",
	"docs/reference/handover-differences.md",
	"docs/reference/monitoring.md",
	"docs/reference/performance.md",
	"docs/reference/rbac.md",
	"docs/rollback.md",
	"docs/rollout.md",
	"docs/runbooks.md",
	"docs/runbooks/",
	"docs/scale-to-zero.md",
	"docs/schedules.md",
	"docs/tasks/audit.md#permissions",
	"docs/tasks/busy-pods.md",
	"docs/tasks/gitops.md",
	"docs/tasks/gitops.md#kustomize",
	"docs/tasks/gitops.md#remove-replicas",
	"docs/tasks/helm-charts.md",
	"docs/tasks/metric-profiles.md",
	"docs/tasks/migration.md",
	"docs/tasks/neighbors.md",
	"docs/tasks/remove-replicas.md",
	"docs/tasks/rollout.md",
	"docs/tasks/schedules.md",
	"docs/tasks/surges.md",
	"docs/tasks/workloads.md",
	"docs/tasks/workloads.md#flagger",
	"docs/upgrade.md",
	"docs/workloads.md",
	"docs/workloads.md#flagger",
}

// read returns the text of a file of the checkout.
func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, path))
	require.NoError(t, err)
	return string(text)
}

// manualPages returns the paths of all pages.
func manualPages(t *testing.T) []string {
	t.Helper()
	top, err := fs.Glob(os.DirFS(root), "docs/*.md")
	require.NoError(t, err)
	sections, err := fs.Glob(os.DirFS(root), "docs/*/*.md")
	require.NoError(t, err)
	require.NotEmpty(t, sections)
	return append(top, sections...)
}

// currentPath follows the index's table of moved pages. A row for a section overrides the one for its page.
func currentPath(indexText, released string) string {
	path, _, _ := strings.Cut(released, "#")
	for _, former := range []string{released, path} {
		row := regexp.MustCompile("(?m)^\\|.*`" + regexp.QuoteMeta(former) + "`.*\\]\\((.+)\\) \\|$")
		switch moved := row.FindStringSubmatch(indexText); {
		case moved == nil:
		case strings.Contains(moved[1], "#"):
			return "docs/" + moved[1]
		default:
			return "docs/" + moved[1] + strings.TrimPrefix(released, former)
		}
	}
	return released
}

func TestIndex(t *testing.T) {
	text := read(t, index)

	t.Run("links to every page", func(t *testing.T) {
		for _, path := range manualPages(t) {
			if path != index {
				assert.Contains(t, text, "]("+strings.TrimPrefix(path, "docs/")+")")
			}
		}
	})

	t.Run("leads on from each released path that has moved", func(t *testing.T) {
		for _, released := range releasedPaths {
			path, section, hasSection := strings.Cut(currentPath(text, released), "#")
			sections := anchors(read(t, path))
			assert.True(t, !hasSection || sections["#"+section], "%s has no section %s", path, section)
		}
	})
}

func TestLinkTexts(t *testing.T) {
	fileName := regexp.MustCompile(`\[[\w/-]+\.md\]\(`)
	for _, path := range manualPages(t) {
		assert.Empty(t, fileName.FindAllString(read(t, path), -1), "%s: use the page's title as the text of a link", path)
	}
}

func TestPagesNamedInSources(t *testing.T) {
	named := regexp.MustCompile(`\b(docs/[a-z/-]+\.md)(#[a-z-]+)?`)
	sources := []string{".go", ".json", ".sh", ".tpl", ".txt", ".yaml"}
	err := fs.WalkDir(os.DirFS(root), ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", "bin", "test", "testdata"}, entry.Name()):
			return fs.SkipDir
		case entry.IsDir(), path != "Makefile" && !slices.Contains(sources, filepath.Ext(path)):
			return nil
		}
		for _, m := range named.FindAllStringSubmatch(read(t, path), -1) {
			if assert.FileExists(t, filepath.Join(root, m[1]), "named in %s", path) && m[2] != "" {
				assert.True(t, anchors(read(t, m[1]))[m[2]], "%s names %s, which has no such section", path, m[0])
			}
		}
		return nil
	})
	require.NoError(t, err)
}
