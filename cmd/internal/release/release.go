// Package release holds what the operator and the plugin report about themselves.
package release

// Version is the version of these sources. It is a constant so that a binary reports it however it was
// built. The compatibility gate keeps it equal to the chart's appVersion and the Dockerfile's default.
const Version = "v0.8.0"
