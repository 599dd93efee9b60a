package script

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/binaries"
)

// Manifest returns the first manifest of a kind on a page of the manual.
func Manifest(tb testing.TB, page, kind string) string {
	tb.Helper()
	root, err := binaries.CheckoutRoot()
	require.NoError(tb, err)
	blocks, err := Read(Page(root, page))
	require.NoError(tb, err)
	for _, block := range blocks {
		for manifest := range strings.SplitSeq(block.Text, "---\n") {
			if strings.Contains(manifest, "\nkind: "+kind+"\n") {
				return manifest
			}
		}
	}
	require.FailNow(tb, "the page "+page+" has no "+kind)
	return ""
}

// Object decodes what Manifest returns.
func Object[T any](tb testing.TB, page, kind string) *T {
	tb.Helper()
	object := new(T)
	require.NoError(tb, yaml.UnmarshalStrict([]byte(Manifest(tb, page, kind)), object))
	return object
}
