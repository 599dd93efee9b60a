package history

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestUseDefaults(t *testing.T) {
	now := time.Date(2026, 11, 16, 6, 0, 0, 0, time.UTC)
	source := Source{Now: now}
	from, to, err := source.UseDefaults()
	require.NoError(t, err)
	assert.Equal(t, now.AddDate(0, 0, -14), from)
	assert.Equal(t, now, to)
}
