package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var versionHeading = regexp.MustCompile(`(?m)^## (\d+\.\d+\.\d+)$`)

func TestReleaseNotes(t *testing.T) {
	const sources = "https://git.example.com/blob/tag"
	notesOf := func(t *testing.T, version string) string {
		t.Helper()
		script := filepath.Join(root, "hack", "release-notes.sh")
		output, err := exec.CommandContext(t.Context(), "bash", script, "v"+version, sources).CombinedOutput()
		require.NoError(t, err, string(output))
		return string(output)
	}
	versions := versionHeading.FindAllStringSubmatch(read(t, "CHANGELOG.md"), -1)
	require.NotEmpty(t, versions)

	t.Run("have only absolute links, which lead to a file and its section", func(t *testing.T) {
		for _, heading := range versions {
			version := heading[1]
			for _, m := range link.FindAllStringSubmatch(code.ReplaceAllString(notesOf(t, version), ""), -1) {
				url, section := m[1], m[2]
				path, isOurs := strings.CutPrefix(url, sources+"/")
				if !isOurs {
					assert.Contains(t, url, "://", "the notes of %s have the relative link %s%s", version, url, section)
					continue
				}
				_, err := os.Stat(filepath.Join(root, path))
				if assert.NoError(t, err, "the notes of %s link to %s", version, path) && section != "" {
					assert.True(t, anchors(read(t, path))[section], "the notes of %s link to %s, which has no section %s", version, path, section)
				}
			}
		}
	})

	t.Run("have only their own upgrade steps", func(t *testing.T) {
		assert.Equal(t, 1, strings.Count(notesOf(t, "0.8.0"), "### Before you upgrade\n"))
	})

	t.Run("of a release candidate are those of its version", func(t *testing.T) {
		latest := versions[0][1]

		assert.Equal(t, notesOf(t, latest), notesOf(t, latest+"-rc.1"))
	})
}
