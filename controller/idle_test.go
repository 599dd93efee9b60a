package controller

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNoteManualWake(t *testing.T) {
	afterIdle := func(now target) *state {
		now.uid = "web"
		e := &evaluation{target: now, state: &state{baseline: &count{target: now.uid}}}
		e.noteManualWake()
		return e.state
	}

	t.Run("starts over from a count that a person has set", func(t *testing.T) {
		assert.Nil(t, afterIdle(target{replicas: 1, unowned: true}).baseline)
	})
	t.Run("still owns a count that a deploy has removed, so that it is restored", func(t *testing.T) {
		assert.NotNil(t, afterIdle(target{replicas: 1, unowned: true, unset: true}).baseline)
	})
}
