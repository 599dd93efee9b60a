package main

import (
	"sync"

	"github.com/go-logr/logr"
	uberzap "go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
)

// newLogger returns the logger that the flags ask for.
func newLogger(options *zap.Options) logr.Logger {
	return zap.New(zap.UseFlagOptions(options), zap.RawZapOpts(uberzap.WrapCore(newLazyCore)))
}

// lazyCore encodes a logger's fields only when it writes its first line, so their values must not change.
// Every evaluation gets a logger that it rarely uses, and encoding that would be a fifth of its garbage.
type lazyCore struct {
	// Core has no fields, and answers the calls that need none.
	zapcore.Core
	withFields func() zapcore.Core
}

func newLazyCore(core zapcore.Core) zapcore.Core {
	return &lazyCore{Core: core, withFields: func() zapcore.Core { return core }}
}

// With implements zapcore.Core.
func (c *lazyCore) With(fields []zapcore.Field) zapcore.Core {
	return &lazyCore{Core: c.Core, withFields: sync.OnceValue(func() zapcore.Core { return c.withFields().With(fields) })}
}

// Check implements zapcore.Core.
func (c *lazyCore) Check(entry zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if !c.Enabled(entry.Level) {
		return checked
	}
	return c.withFields().Check(entry, checked)
}

// Write implements zapcore.Core.
func (c *lazyCore) Write(entry zapcore.Entry, fields []zapcore.Field) error {
	return c.withFields().Write(entry, fields)
}
