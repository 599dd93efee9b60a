package kustomize

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

func TestLimitsApplyBeforeRendering(t *testing.T) {
	// things returns objects that are not kept, so no limit applies to them after rendering.
	things := func(count int, data string) string {
		var text strings.Builder
		for i := range count {
			fmt.Fprintf(&text, "---\napiVersion: v1\nkind: Thing\nmetadata: {name: t%d}\ndata: %s\n", i, data)
		}
		return text.String()
	}
	items := func(count int) string { return "[" + strings.Repeat("1,", count) + "1]" }
	const resource = "resources: [hpa.yaml, file]"
	for name, tc := range map[string]struct{ kustomization, file, want string }{
		"rejects a large document":    {resource, things(1, strings.Repeat("x", 4<<20)), "file: the document is larger than 3 MiB"},
		"rejects a dense document":    {resource, things(1, items(270_000)), "file: the document has more than 262144 keys"},
		"rejects dense JSON":          {resource, `{"apiVersion":"v1","kind":"Thing","metadata":{"name":"t"},"data":` + items(270_000) + "}", "more than 262144 keys"},
		"rejects too many in total":   {resource, things(5, items(220_000)), "more than 1048576 keys, values and items in total"},
		"rejects too many documents":  {resource, strings.Repeat("---\n", maxReads), "more than 20000 documents"},
		"rejects a large transformer": {"{resources: [hpa.yaml], transformers: [file]}", things(1, strings.Repeat("x", 4<<20)), "larger than 3 MiB"},
		"reads a large file":          {resource, things(2, strings.Repeat("x", 2<<20)), ""},
		"reads a large schema":        {"{resources: [hpa.yaml], openapi: {path: file}}", `{"definitions": {}, "info": {"title": "` + strings.Repeat("x", 4<<20) + `"}}`, ""},
		"reads data that is not YAML": {"{resources: [hpa.yaml], configMapGenerator: [{name: c, files: [file]}]}", "-----BEGIN CERTIFICATE-----\n\x00: [", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			require.NoError(t, os.CopyFS(".", fstest.MapFS{
				"kustomization.yaml": {Data: []byte(tc.kustomization)}, "hpa.yaml": {Data: []byte(maxPatch(5))}, "file": {Data: []byte(tc.file)},
			}))
			isHPA := func(_, kind string) bool { return kind == "HorizontalPodAutoscaler" }
			source := &manifest.Source{Keep: isHPA, Ours: isHPA}
			set := source.Read("kustomization.yaml")

			builds, err := Render(t.Context(), source, set)

			require.NoError(t, err)
			if tc.want == "" {
				assert.Empty(t, set.Errors)
				assert.Len(t, builds, 1)
				return
			}
			require.Len(t, set.Errors, 1)
			assert.Contains(t, set.Errors[0].Message, tc.want)
		})
	}
}
