package validate

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/wait"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/chart"
)

// signalRenderer waits until this process has started a renderer.
func signalRenderer(ctx context.Context, signal syscall.Signal) error {
	return wait.PollUntilContextTimeout(ctx, 5*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		processes, err := filepath.Glob("/proc/[0-9]*")
		for _, dir := range processes {
			status, _ := os.ReadFile(dir + "/status") // it may have exited
			if !strings.Contains(string(status), fmt.Sprintf("PPid:\t%d\n", os.Getpid())) {
				continue
			}
			if arguments, _ := os.ReadFile(dir + "/cmdline"); strings.Contains(string(arguments), chart.ChildArgument) {
				pid, err := strconv.Atoi(filepath.Base(dir))
				if err != nil {
					return false, err
				}
				return true, syscall.Kill(pid, signal)
			}
		}
		return false, err
	})
}

func TestRendererFailure(t *testing.T) {
	for _, signal := range []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM} {
		t.Run("fails the command if the renderer is "+signal.String(), func(t *testing.T) {
			enter(t, webChart, tree{appTemplate: endlessLoop})
			sent := make(chan error, 1)
			go func() { sent <- signalRenderer(t.Context(), signal) }()

			code, _, errs := run(t, "", ".")

			require.NoError(t, <-sent)
			assert.Equal(t, cli.ExitError, code)
			assert.Contains(t, errs, "web/Chart.yaml: the renderer ended unexpectedly (signal: "+signal.String())
		})
	}
	t.Run("fails the command if the renderer cannot start", func(t *testing.T) {
		enter(t, webChart)
		binary, err := os.Executable()
		require.NoError(t, err)
		require.NoError(t, os.Chmod(binary, 0o600))
		t.Cleanup(func() { assert.NoError(t, os.Chmod(binary, 0o755)) })

		code, _, errs := run(t, "", ".")

		assert.Equal(t, cli.ExitError, code)
		assert.Contains(t, errs, "web/Chart.yaml: start the renderer")
	})
}
