package prometheus

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"syscall"
	"time"

	apiv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"golang.org/x/oauth2"
)

// queryError is why a query has no result. Users can read the message, and the operator's log
// has the detail.
type queryError struct {
	reason, message, detail string
	retryAfter              time.Duration
}

func (e *queryError) Error() string { return e.message }

func malformed(message string) error { return &queryError{reason: ReasonBadResponse, message: message} }

// statusError explains a response without a result, first of all by its HTTP status.
func statusError(code int, kind apiv1.ErrorType, text string) error {
	e := &queryError{detail: detail(text)}
	switch {
	case code/100 == 3:
		e.reason, e.message = ReasonRedirected, "the server redirects elsewhere, which is not followed; set the endpoint's url to the final address"
	case code == http.StatusUnauthorized || code == http.StatusForbidden:
		e.reason, e.message = ReasonUnauthorized, fmt.Sprintf("the server rejected the operator's credentials (HTTP %d)", code)
	case code == http.StatusTooManyRequests:
		e.reason, e.message = ReasonRateLimited, "the server asks for fewer queries (HTTP 429)"
	case kind == apiv1.ErrTimeout || code == http.StatusRequestTimeout:
		e.reason, e.message = ReasonTimeout, "the server gave up evaluating the query in time"
	case code == http.StatusBadRequest || code == http.StatusUnprocessableEntity,
		code/100 == 2 && (kind == apiv1.ErrBadData || kind == apiv1.ErrExec):
		e.reason, e.message = ReasonQueryRejected, "the server rejected the query: "+problemKind(text)
	case code/100 == 5 || code/100 == 2:
		e.reason, e.message = ReasonServerError, fmt.Sprintf("the server failed to run the query (HTTP %d)", code)
	default:
		e.reason, e.message = ReasonUnexpectedStatus, fmt.Sprintf("the server responded with HTTP %d; does the endpoint's url lead to a Prometheus API?", code)
	}
	return e
}

// failure is the result of a query that failed.
func (e *endpointClient) failure(ctx context.Context, q *Query, err error) *result {
	known, ok := errors.AsType[*queryError](err)
	switch {
	case ok:
	case ctx.Err() != nil:
		known = &queryError{reason: ReasonTimeout, message: fmt.Sprintf("there was no complete response within %s", q.timeout())}
	default:
		known = transportError(err)
	}
	return &result{reason: known.reason, message: fmt.Sprintf("endpoint %q: %s", e.name, known.message), detail: known.detail, retryAfter: known.retryAfter}
}

// transportError explains an error of the network. Its own text has addresses.
func transportError(err error) *queryError {
	e := &queryError{reason: ReasonUnreachable, detail: detail(err.Error())}
	switch {
	case isA[*fs.PathError](err):
		e.reason, e.message = ReasonCredentialsUnreadable, "a credential or certificate file of the endpoint cannot be read"
	case isA[*oauth2.RetrieveError](err):
		e.reason, e.message = ReasonUnauthorized, "the endpoint's OAuth2 token was refused"
	case isA[*credentialsError](err):
		e.reason, e.message = ReasonUnauthorized, "the cloud provider gave the operator no credentials; check the identity of its ServiceAccount"
	case isA[*net.DNSError](err):
		e.message = "the server's host name cannot be resolved"
	case isA[*tls.CertificateVerificationError](err):
		e.message = "the server's certificate is not trusted"
	case isA[tls.AlertError](err):
		e.message = "the server refused the TLS handshake"
	case errors.Is(err, syscall.ECONNREFUSED):
		e.message = "the connection was refused"
	default:
		e.message = "the connection failed or broke" + inLog
	}
	return e
}

func isA[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}
