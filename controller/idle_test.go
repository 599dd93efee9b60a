package controller

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNoteManualWake(t *testing.T) {
	afterIdle := func(now target) *state {
		now.uid = "web"
		e := &evaluation{target: now, state: &state{}}
		e.state.held.wrote(count{target: now.uid})
		e.noteManualWake()
		return e.state
	}

	t.Run("starts over from a count that a person has set", func(t *testing.T) {
		assert.Empty(t, afterIdle(target{replicas: 1, writers: writers{unowned: true}}).held.answers())
	})
	t.Run("still owns a count that a deploy has removed, so that it is restored", func(t *testing.T) {
		assert.Equal(t, "saw 0, restores 0", afterIdle(target{replicas: 1, writers: writers{unowned: true}, unset: true}).held.answers())
	})
}
