//go:build release

package series_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestResponseSizeLimit(t *testing.T) {
	_, err := readPods(t, 600, 512<<10)
	assert.ErrorContains(t, err, "is larger than 256 MiB")
}
