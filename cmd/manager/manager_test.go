package main

import (
	"crypto/tls"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMetricsOptions(t *testing.T) {
	t.Run("replace controller-runtime's offer of HTTP/2", func(t *testing.T) {
		p := &operator{options: &options{metricsSecure: true}}
		config := &tls.Config{NextProtos: []string{"h2"}, MinVersion: tls.VersionTLS12}
		for _, apply := range p.metricsOptions().TLSOpts {
			apply(config)
		}
		assert.Equal(t, []string{"http/1.1"}, config.NextProtos)
	})
}
