package prometheus

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNarrowToPods(t *testing.T) {
	long := strings.Repeat("a", 70)
	for name, c := range map[string]struct{ deployment, own, other string }{
		"selects the pods of the Deployment":     {"web", "web-7d9f8b6c5d-x2x4z", "webhook-7d9f8b6c5d-x2x4z"},
		"selects the pods of a StatefulSet":      {"web", "web-0", "webhook-0"},
		"takes a dot in the name literally":      {"web.v2", "web.v2-7d9f8b6c5d-x2x4z", "web-v2-7d9f8b6c5d-x2x4z"},
		"selects pods whose names have been cut": {long, long[:58] + "x2x4z", "a-7d9f8b6c5d-x2x4z"},
	} {
		t.Run(name, func(t *testing.T) {
			matchers, err := queries.ParseMetricSelector(NarrowToPods(`{pod!="<others>"}`, c.deployment))
			require.NoError(t, err)
			assert.True(t, matchers[0].Matches(c.own))
			assert.False(t, matchers[0].Matches(c.other))
		})
	}
	t.Run("leaves other matchers and the text of parameters alone", func(t *testing.T) {
		query, err := Render(`up{pod!="", queue=$queue}`, Vars{Parameters: map[string]string{"queue": `a!="<others>"`}})
		require.NoError(t, err)
		assert.Equal(t, query, NarrowToPods(query, "web"))
	})
}
