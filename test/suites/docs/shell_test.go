package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	// commandBlock matches a fenced shell block, or an indented command with its continuation lines.
	commandBlock = regexp.MustCompile("(?m)^```sh(?s:.*?)\n```|^ {4,}(make|kubectl|helm|git|go|export|docker|ctr) (.*\\\\\n)*.*")
	quotedText   = regexp.MustCompile(`'[^']*'|"[^"]*"`)
	callOfDate   = regexp.MustCompile(`\$\((date [^)]*)\)`)
)

// commands returns the blocks of commands in the README and the manual.
func commands(t *testing.T) []string {
	t.Helper()
	var all []string
	for _, pattern := range []string{"*.md", "docs/*.md", "docs/*/*.md"} {
		files, err := filepath.Glob(filepath.Join(root, pattern))
		require.NoError(t, err)
		for _, file := range files {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			all = append(all, commandBlock.FindAllString(string(text), -1)...)
		}
	}
	require.NotEmpty(t, all)
	return all
}

func TestCommands(t *testing.T) {
	t.Run("have no comments, which an interactive zsh passes as arguments", func(t *testing.T) {
		for _, block := range commands(t) {
			assert.NotRegexp(t, `\s# `, quotedText.ReplaceAllString(block, ""))
		}
	})

	t.Run("compute the present and the end of a pause with this machine's date and with that of macOS", func(t *testing.T) {
		const printsNow = "date -u +%Y-%m-%dT%H:%M:%SZ" // as POSIX defines it
		end := time.Now().Add(2 * time.Hour).UTC()
		bsdDate := `date() { [ "$*" = '-u -v+2H +%Y-%m-%dT%H:%M:%SZ' ] && echo ` + end.Format(time.RFC3339) + "; }\n"
		calls := callOfDate.FindAllStringSubmatch(strings.Join(commands(t), "\n"), -1)
		require.NotEmpty(t, calls)
		for _, call := range calls {
			want, lines := end, []string{call[1], bsdDate + call[1]}
			if call[1] == printsNow {
				want, lines = time.Now(), []string{printsNow}
			}
			for _, line := range lines {
				output, err := exec.CommandContext(t.Context(), "sh", "-c", line).CombinedOutput()
				require.NoError(t, err, line)
				printed, err := time.Parse(time.RFC3339, strings.TrimSpace(string(output)))
				require.NoError(t, err, line)
				assert.WithinDuration(t, want, printed, 10*time.Minute, line)
			}
		}
	})
}
