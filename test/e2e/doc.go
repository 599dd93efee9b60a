// Package e2e runs the operator's acceptance scenarios on a real node, with cert-manager, Prometheus,
// metrics-server and pods under load. Run it with `make e2e`. Results are in docs/acceptance.md.
package e2e
