package webhook

import (
	"context"
	"errors"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// withQuietLog returns a context whose logger drops errors once the request has been shed. They follow from the
// cancellation, and client-go logs some of them itself.
func withQuietLog(ctx context.Context) context.Context {
	logger := log.FromContext(ctx)
	if logger.GetSink() == nil {
		return ctx
	}
	return log.IntoContext(ctx, logger.WithSink(quietSink{logger.GetSink(), func() bool { return errors.Is(context.Cause(ctx), errShed) }}))
}

type quietSink struct {
	logr.LogSink
	muted func() bool
}

// Error implements logr.LogSink.
func (s quietSink) Error(err error, message string, keysAndValues ...any) {
	if !s.muted() {
		s.LogSink.Error(err, message, keysAndValues...)
	}
}

// WithValues implements logr.LogSink.
func (s quietSink) WithValues(keysAndValues ...any) logr.LogSink {
	return quietSink{s.LogSink.WithValues(keysAndValues...), s.muted}
}

// WithName implements logr.LogSink.
func (s quietSink) WithName(name string) logr.LogSink {
	return quietSink{s.LogSink.WithName(name), s.muted}
}
