package guardindex

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

func TestSeveralScaleGuards(t *testing.T) {
	// Each ScaleGuard has room for exactly two entries.
	specsOf := func(names string) []v1alpha1.ScaleGuardSpec {
		var bindings []v1alpha1.ScaleBinding
		for name := range strings.FieldsSeq(names) {
			bindings = append(bindings, closedBinding(name, name))
		}
		return indexOf(bindings, len("/a=/b=/"))
	}
	for name, tc := range map[string]struct {
		before, after string
		writes        []string
	}{
		"are written last to first when entries move back":    {"b c", "a b c", []string{"/c=/", "/a=/b=/"}},
		"are written first to last when entries move forward": {"a b c d", "b c d", []string{"/b=/c=/", "/d=/"}},
		"become one when the entries fit":                     {"a b c", "b c", []string{"/b=/c=/"}},
	} {
		t.Run(name, func(t *testing.T) {
			f, stored := newFixture(t), storedAs(specsOf(tc.before))
			for i := range stored {
				f.Put(&stored[i])
			}
			c := changeTo(specsOf(tc.after), "production", stored)
			var writes []string
			for _, g := range c.write {
				writes = append(writes, g.Spec.Held)
			}
			assert.Equal(t, tc.writes, writes)
			assert.False(t, c.empty())
			require.NoError(t, f.apply(t.Context(), c))
			assert.Len(t, f.Writes(), 2)
		})
	}
}

func TestWriteAfter(t *testing.T) {
	addition := &indexChange{bytes: indexRate}
	t.Run("pauses for as long as an addition costs, unless the clock went back", func(t *testing.T) {
		p := newPace(newAdditionLimiter())
		require.Zero(t, p.writeAfter(noon, addition))
		assert.Equal(t, time.Second, p.writeAfter(noon, addition))
		require.Zero(t, p.writeAfter(noon.Add(time.Second), addition))
		assert.Equal(t, time.Second, p.writeAfter(noon.Add(time.Second), addition))
		p.slot = noon
		assert.Zero(t, p.writeAfter(noon.Add(-time.Hour), addition))
	})
	t.Run("lets a removal wait only for the bytes that are missing", func(t *testing.T) {
		p := newPace(newAdditionLimiter())
		require.Zero(t, p.writeAfter(noon, &indexChange{bytes: indexBurst - indexRate, opens: true}))
		assert.Equal(t, 4*time.Second, p.writeAfter(noon, &indexChange{bytes: 5 * indexRate, opens: true}))
	})
	t.Run("keeps the namespace's turn through a removal", func(t *testing.T) {
		p := newPace(newAdditionLimiter())
		p.slot = noon.Add(5 * time.Second)
		require.Zero(t, p.writeAfter(noon, &indexChange{opens: true}))
		assert.Equal(t, 4*time.Second, p.writeAfter(noon.Add(time.Second), addition))
	})
}
