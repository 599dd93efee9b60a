package kubemetrics

// Reasons why a sample is not valid, each with the sentence that is true when it is set. One more is
// scaling.ReasonInvalidValue.
const (
	// ReasonMetricsAPINotFound: the cluster does not serve the metrics API.
	ReasonMetricsAPINotFound = "MetricsAPINotFound"
	// ReasonMetricsAPIUnavailable: the metrics API is registered, but its server is down or fails.
	ReasonMetricsAPIUnavailable = "MetricsAPIUnavailable"
	// ReasonMetricsAPIForbidden: the operator is not allowed to read the metrics API.
	ReasonMetricsAPIForbidden = "MetricsAPIForbidden"
	// ReasonUnknownObjectKind: the cluster has no such kind as that of the described object.
	ReasonUnknownObjectKind = "UnknownObjectKind"
)

// These reasons have the same names and meanings for a Prometheus endpoint.
const (
	reasonNoData           = "NoData"
	reasonMultipleSeries   = "MultipleSeries"
	reasonStaleSample      = "StaleSample"
	reasonTimeout          = "Timeout"
	reasonUnreachable      = "Unreachable"
	reasonQueryRejected    = "QueryRejected"
	reasonRateLimited      = "RateLimited"
	reasonBadResponse      = "BadResponse"
	reasonResponseTooLarge = "ResponseTooLarge"
)
