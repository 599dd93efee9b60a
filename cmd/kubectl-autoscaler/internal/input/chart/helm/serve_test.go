package helm

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/chart"
)

func TestEnforce(t *testing.T) {
	t.Run("does not count the time in which a rendering waits", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 2*chart.DefaultLimits.CPU)
			defer cancel()
			exitCode := 0
			enforce(chart.DefaultLimits, ctx.Done(), func(code int) { exitCode = code })
			assert.Zero(t, exitCode)
		})
	})
}
