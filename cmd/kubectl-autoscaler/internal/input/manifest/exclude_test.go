package manifest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestExcludes(t *testing.T) {
	for pattern, want := range map[string]bool{
		"./app/[[]id]/out/": true, "/app/[[]id]/out": true, "repo/app/[[]id]/out": true, "out/": true, "app/*/out": true, "**/out": true,
		"./app/[id]/out": false, "./app/[*]/out": false, "./out": false, "./app/[[]id]/ou": false,
	} {
		assert.Equal(t, want, (&Source{Exclude: []string{pattern}}).excludes("repo", "repo/app/[id]/out"), pattern)
	}
	t.Run("looks up the hook's paths instead of trying each", func(t *testing.T) {
		assert.Len(t, parseExclusions([]string{"./out/", "./a/b.yaml", "./[[]a] [*][?].yaml"}).plainPaths, 3)
	})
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
