package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNamesAreEscaped(t *testing.T) {
	useCluster(t, operatedService)
	for _, command := range []string{"validate", "handover", "recommend --from 1h", "replay --from 1h", "explain", "pause", "resume"} {
		for _, kind := range []string{"hpa", "scaledobject", "autoscaler"} {
			t.Run(command+" keeps line breaks out of the names in a manifest of the kind "+kind, func(t *testing.T) {
				for field, broken := range map[string]string{
					"metadata: {name: web": `metadata: {name: "a\nforged"`,
					"namespace: shop":      `namespace: "a\nforged"`,
					"name: web}":           `name: "a\nforged"}`,
				} {
					manifest := strings.Replace(manifestOf(kind, "web"), field, broken, 1)

					out, errs, _ := run(t, manifest, append(strings.Fields(command), "-f", "-")...)

					assert.NotContains(t, out+errs, "\nforged", manifest)
				}
			})
		}
	}
}
