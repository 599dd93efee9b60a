package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestConfigFlag(t *testing.T) {
	useCluster(t)
	t.Chdir(t.TempDir())
	const limited = "config: {limits: {maxReplicas: 5}}\n"
	require.NoError(t, os.CopyFS(".", fstest.MapFS{
		"web.yaml":     {Data: []byte(manifestOf("autoscaler", "web"))},
		"limited.yaml": {Data: []byte(limited)},
		"other.yaml":   {Data: []byte("config: {markPods: true}")},
		"several.yaml": {Data: []byte("replicaCount: 3\n---\n" + limited)},
		"type.yaml":    {Data: []byte("config: {limits: {maxReplicas: many}}")},
		"aliases.yaml": {Data: []byte("config: {a: &a " + strings.Repeat("x", 1<<20) + ", b: [*a, *a, *a]}")},
		"dense.yaml":   {Data: []byte("config: {a: [" + strings.Repeat("1,", 1<<18) + "1]}")},
	}))
	for name, tc := range map[string]struct{ flags, want string }{
		"rejects a second file":          {"--config limited.yaml --config other.yaml", `already set to "limited.yaml", and takes only one file`},
		"rejects a second document":      {"--config several.yaml", "several.yaml: the file has several YAML documents"},
		"names the key of a wrong type":  {"--config type.yaml", "type.yaml: config: limits.maxReplicas: must be a whole number"},
		"limits what aliases expand to":  {"--config aliases.yaml", "aliases.yaml: with its aliases expanded"},
		"limits the nodes of a document": {"--config dense.yaml", "dense.yaml: the document has more than 262144 keys"},
	} {
		for _, command := range []string{"validate web.yaml", "audit", "recommend -f web.yaml", "replay -f web.yaml --from 1h"} {
			t.Run(command+" "+name, func(t *testing.T) {
				_, errs, code := run(t, "", strings.Fields(command+" "+tc.flags)...)

				assert.Equal(t, 2, code)
				assert.Contains(t, errs, tc.want)
			})
		}
	}
}
