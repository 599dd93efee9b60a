package status

import (
	"example.com/platform/autoscale-operator/scaling/kubemetrics"
	"example.com/platform/autoscale-operator/scaling/prometheus"
)

// IsOutage reports whether a reason says that a metric's source is down or overloaded. These reasons can alternate from
// one poll to the next, especially behind a proxy.
func IsOutage(reason string) bool {
	switch reason {
	case prometheus.ReasonTimeout, prometheus.ReasonUnreachable, prometheus.ReasonServerError, prometheus.ReasonRateLimited,
		prometheus.ReasonUnexpectedStatus, prometheus.ReasonBadResponse, kubemetrics.ReasonMetricsAPIUnavailable:
		return true
	}
	return false
}
