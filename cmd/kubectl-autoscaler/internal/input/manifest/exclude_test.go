package manifest

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestExcludes(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll("repo/app/[id]/out", 0o700))
	for pattern, want := range map[string]bool{
		"./app/[[]id]/out/": true, "/app/[[]id]/out": true, "repo/app/[[]id]/out": true, "out/": true, "app/*/out": true, "**/out": true,
		"./app/[id]/out": false, "./app/[*]/out": false, "./out": false, "./app/[[]id]/ou": false,
	} {
		assert.Equal(t, want, (&Source{Exclude: []string{pattern}}).excludes("repo", "repo/app/[id]/out"), pattern)
	}
	t.Run("looks up the hook's paths instead of trying each", func(t *testing.T) {
		e := parseExclusions([]string{"./out/", "./a/b.yaml", "./[[]a] [*][?].yaml"})
		assert.Len(t, e.ofFolders.plainPaths, 1)
		assert.Len(t, e.ofAll.plainPaths, 2)
	})
	for _, pattern := range []string{"[a", "!keep.yaml", "[[:digit:]].yaml"} {
		t.Run("rejects "+pattern, func(t *testing.T) {
			assert.ErrorContains(t, (&Source{Exclude: []string{pattern}}).Validate(), pattern)
		})
	}
}

func TestExcludeMatchesGit(t *testing.T) {
	t.Chdir(t.TempDir())
	files := fstest.MapFS{}
	for _, name := range []string{
		"a.yaml", "_b.yaml", "!c.yaml", "{a,b}.yaml", "out.yaml", "app/a.yaml", "app/_b.yaml", "app/out.yaml/c.yaml", "app/deep/er/a.yaml", "{{name}}/a.yaml",
	} {
		files[name] = &fstest.MapFile{Data: []byte(object("a"))}
	}
	require.NoError(t, os.CopyFS(".", files))
	git := func(t *testing.T, args ...string) []string {
		t.Helper()
		command := exec.Command("git", args...)
		command.Env = []string{} // within a hook, Git's variables would name another repository
		out, err := command.Output()
		require.NoError(t, err)
		return strings.Fields(string(out))
	}
	git(t, "init")
	for _, pattern := range []string{
		"[!_]*.yaml", "[^_]*.yaml", "[_a]*.yaml", "[a-c].yaml", "?.yaml", "out.yaml", "out.yaml/", "*.yaml/", "/out.yaml/", "/a.yaml", "app/*.yaml", "app/*/",
		"app/**", "app/**/a.yaml", "**/er", "a**.yaml", "app/[!d]*", "{a,b}.yaml", `\{a,b\}.yaml`, "{{name}}/", "{*", `\!c.yaml`,
	} {
		t.Run(pattern, func(t *testing.T) {
			source := &Source{Ours: keepAll, Keep: keepAll, Recursive: true, Exclude: []string{pattern}}
			require.NoError(t, source.Validate())
			assert.ElementsMatch(t, git(t, "ls-files", "--others", "--exclude="+pattern), source.Read(".").Found)
		})
	}
}

// BenchmarkExcludes shows that the time per file does not depend on the number of ignored folders.
func BenchmarkExcludes(b *testing.B) {
	for _, folders := range []int{15, 1500} {
		b.Run(fmt.Sprint(folders, " folders"), func(b *testing.B) {
			source := &Source{}
			for n := range folders {
				source.Exclude = append(source.Exclude, fmt.Sprintf("./app-%d/out/", n))
			}
			for b.Loop() {
				require.False(b, source.excludes(".", "app-1/hpa.yaml"))
			}
		})
	}
}
