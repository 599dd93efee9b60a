//go:build integration

package fairness

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSmallBurst(t *testing.T) {
	const services = 40
	c := start(t, setup{pinned: true})

	require.NoError(t, c.helm(c.fleet(services)))

	c.awaitOwners(services)
	c.assertUnharmed()
}
