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

func TestIndexLinksToEveryPage(t *testing.T) {
	text := read(t, index)
	for _, path := range manualPages(t) {
		if path != index {
			assert.Contains(t, text, "]("+strings.TrimPrefix(path, "docs/")+")")
		}
	}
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
