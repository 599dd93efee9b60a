package prometheus

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"example.com/platform/autoscale-operator/metrics/sampler"
)

// RangeQuery asks for the values of an expression from Start to End, one each Step.
type RangeQuery struct {
	// Endpoint is the name of a configured endpoint.
	Endpoint   string
	Expr       string
	Start, End time.Time
	Step       time.Duration
}

// StatusError is a response to a range query with an HTTP status other than success. It contains the
// server's own text, so it is for the owner of the credentials only.
type StatusError struct {
	Code int
	// Text is the server's explanation, or where it redirects to.
	Text string
	// RetryAfter is how long the server has asked its client to wait, 0 if it has not.
	RetryAfter time.Duration
}

func (e *StatusError) Error() string {
	return fmt.Sprintf("HTTP status %d %s: %s", e.Code, http.StatusText(e.Code), e.Text)
}

// QueryRange sends a range query and returns the body of the response, which the caller closes. It is
// not decoded here, because it may be too large to hold in memory.
func (c *Client) QueryRange(ctx context.Context, q RangeQuery) (io.ReadCloser, error) {
	e, ok := c.endpoints[q.Endpoint]
	if !ok {
		return nil, fmt.Errorf("endpoint %q is not configured", q.Endpoint)
	}
	resp, err := e.send(ctx, "query_range", url.Values{
		"query": {q.Expr}, "start": {unixSeconds(q.Start)}, "end": {unixSeconds(q.End)}, "step": {decimal(q.Step.Seconds())},
	})
	if err != nil {
		return nil, err
	}
	if resp.StatusCode/100 == 2 {
		return resp.Body, nil
	}
	defer func() { _ = resp.Body.Close() }()                                  // it is only read from
	body, _ := io.ReadAll(io.LimitReader(resp.Body, DefaultMaxResponseBytes)) // the status is enough if this fails
	failed := &StatusError{Code: resp.StatusCode, Text: detail(explanation(body)), RetryAfter: sampler.RetryAfter(resp, e.now())}
	if to, err := resp.Location(); err == nil {
		failed.Text = "it redirects to " + (&url.URL{Scheme: to.Scheme, Host: to.Host, Path: to.Path}).String()
	}
	return nil, failed
}

func unixSeconds(t time.Time) string {
	return strconv.FormatFloat(float64(t.UnixMilli())/1000, 'f', 3, 64)
}
