package prometheus

// Reasons why a sample is not valid, each with the sentence that is true when it is set. They are
// few, and fit for a condition's reason and a metric's label. One more is scaling.ReasonInvalidValue.
const (
	// ReasonNoData: the query matched no series. That is not zero load.
	ReasonNoData = "NoData"
	// ReasonMultipleSeries: the query returned more than one series.
	ReasonMultipleSeries = "MultipleSeries"
	// ReasonDuplicateSeries: the result has several series for this target, or for each pod.
	ReasonDuplicateSeries = "DuplicateSeries"
	// ReasonHistogramSample: the sample is a native histogram, not a number.
	ReasonHistogramSample = "HistogramSample"
	// ReasonStaleSample: the sample is older than the metric allows. It can only scale up.
	ReasonStaleSample = "StaleSample"
	// ReasonFutureSample: the sample lies more than MaxClockSkew ahead of the operator's clock, so
	// its age is unknown. It can only scale up.
	ReasonFutureSample = "FutureSample"
	// ReasonStaleSource: by the freshness query, the source of the sample is too old or too few of
	// its targets are healthy. The sample can only scale up.
	ReasonStaleSource = "StaleSource"
	// ReasonFreshnessUnknown: the freshness query has no valid result. The sample can only scale up.
	ReasonFreshnessUnknown = "FreshnessUnknown"
	// ReasonUnexpectedResultType: the result is neither a vector nor a scalar, or it is a scalar
	// where many targets need a vector.
	ReasonUnexpectedResultType = "UnexpectedResultType"
	// ReasonPartialResponse: the server warned that the result is incomplete. The sample can only
	// scale up.
	ReasonPartialResponse = "PartialResponse"

	// ReasonTimeout: there was no complete response within the query's timeout, the server gave up the
	// query, or the query waits for slow ones.
	ReasonTimeout = "Timeout"
	// ReasonUnreachable: no connection, or it broke before the answer was whole.
	ReasonUnreachable = "Unreachable"
	// ReasonUnauthorized: the operator got no credentials, or the server refused them (401, 403).
	ReasonUnauthorized = "Unauthorized"
	// ReasonCredentialsUnreadable: a credential or certificate file of the endpoint cannot be read.
	ReasonCredentialsUnreadable = "CredentialsUnreadable"
	// ReasonQueryRejected: the server refused or could not execute the query.
	ReasonQueryRejected = "QueryRejected"
	// ReasonRateLimited: the server asks for fewer queries (429).
	ReasonRateLimited = "RateLimited"
	// ReasonServerError: the server failed (5xx).
	ReasonServerError = "ServerError"
	// ReasonUnexpectedStatus: the server answered with another HTTP status.
	ReasonUnexpectedStatus = "UnexpectedStatus"
	// ReasonRedirected: the server redirects to another address. That is not followed, as the
	// credentials are meant for this one.
	ReasonRedirected = "Redirected"
	// ReasonBadResponse: the answer is not one of the Prometheus HTTP API.
	ReasonBadResponse = "BadResponse"
	// ReasonResponseTooLarge: the answer exceeds the profile's maxResponseBytes or the endpoint's
	// maxResponseBytes.
	ReasonResponseTooLarge = "ResponseTooLarge"
	// ReasonUnknownEndpoint: the operator's configuration has no such endpoint.
	ReasonUnknownEndpoint = "UnknownEndpoint"
)
