package v1alpha1

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestGuardEntries(t *testing.T) {
	for text, want := range map[string]GuardEntry{
		"web=/":                       {"web", TagHeld, ""},
		"StatefulSet.apps:db=sql/":    {"StatefulSet.apps:db", TagHeld, "sql"},
		"web<hpa:frontend/":           {"web", TagPredecessor, "hpa:frontend"},
		"StatefulSet.apps:db@hpa:db/": {"StatefulSet.apps:db", TagHPA, "db"},
		"web@ignoreZero/":             {"web", TagIgnoreZero, ""},
		"web@later:version/":          {"web", "@later:version", ""},
		"edited/":                     {"edited", "", ""},
	} {
		t.Run("reads and writes "+text, func(t *testing.T) {
			spec := ScaleGuardSpec{Held: "/first@idle/" + text}
			assert.Equal(t, []GuardEntry{{"first", TagIdle, ""}, want}, slices.Collect(spec.Entries()))
			assert.Equal(t, text, want.String())
		})
	}
}
