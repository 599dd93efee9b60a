package main

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/zap/zapcore"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
)

// countedValue counts how often it is encoded.
type countedValue struct{ encoded *int }

func (v countedValue) String() string {
	*v.encoded++
	return "value"
}

// loggingTo returns the options of some flags, with a constant time.
func loggingTo(t *testing.T, out *strings.Builder, flags ...string) *zap.Options {
	t.Helper()
	o := &options{}
	require.NoError(t, o.flags().Parse(flags))
	o.logging.DestWriter = out
	o.logging.TimeEncoder = func(_ time.Time, to zapcore.PrimitiveArrayEncoder) { to.AppendString("now") }
	return &o.logging
}

func TestNewLogger(t *testing.T) {
	t.Run("encodes fields once, and only for a line that is written", func(t *testing.T) {
		var out strings.Builder
		encoded := 0
		log := newLogger(loggingTo(t, &out)).WithValues("counted", countedValue{&encoded}).WithValues("name", "web")

		log.V(1).Info("below the level")
		assert.Zero(t, encoded)

		log.Info("first")
		log.Info("second")
		assert.Equal(t, 1, encoded)
		assert.Equal(t, 2, strings.Count(out.String(), `"counted":"value","name":"web"`))
	})

	write := func(log logr.Logger) {
		parent := log.WithName("controller").WithValues("AutoScaler", klog.KRef("shop", "web"))
		first, second := parent.WithValues("id", 1), parent.WithValues("id", 2)
		second.Info("decided", "replicas", 3)
		first.V(1).Info("a detail")
		first.Error(errors.New("refused"), "the write failed")
		parent.Info("done")
	}
	for _, flag := range []string{"--zap-log-level=info", "--zap-log-level=error", "--zap-log-level=5", "--zap-encoder=console", "--zap-devel"} {
		t.Run("writes the same lines as controller-runtime's logger with "+flag, func(t *testing.T) {
			var got, want strings.Builder
			write(newLogger(loggingTo(t, &got, flag)))
			write(zap.New(zap.UseFlagOptions(loggingTo(t, &want, flag))))

			require.Contains(t, want.String(), "the write failed")
			assert.Equal(t, want.String(), got.String())
		})
	}
}
