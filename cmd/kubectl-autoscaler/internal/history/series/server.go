package series

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/metrics/sampler"
	"example.com/platform/autoscale-operator/replay/loadfile"
)

const (
	// maxPoints stays below Prometheus' limit of 11,000 per query.
	maxPoints = 10_000
	// requestTimeout includes reading the body.
	requestTimeout = 2 * time.Minute
	// maxRetries is how often a request is repeated after a response with Retry-After.
	maxRetries = 3
)

// Server sends range queries to one endpoint, through the operator's client.
type Server struct {
	client    *prometheus.Client
	name, url string
}

// NewServer returns an error if the endpoint is not valid.
func NewServer(endpoint *prometheus.Endpoint) (*Server, error) {
	if err := endpoint.Validate(); err != nil {
		return nil, err
	}
	client, err := prometheus.NewClient([]prometheus.Endpoint{*endpoint}, time.Now)
	if err != nil {
		return nil, errors.Unwrap(err) // without the index of the only endpoint
	}
	return &Server{client: client, name: endpoint.Name, url: endpoint.URL}, nil
}

// Query is a range query.
type Query struct {
	Expr     string
	From, To time.Time // To is exclusive
	Step     time.Duration
	// PointsPerQuery is the length of one request. It defaults to maxPoints.
	PointsPerQuery int
	// Series selects a series. If nil, there must be exactly one.
	Series Labels
	// OnSeries, if set, accepts several series, and is called before the rows of each. The rows are then
	// in order only within a series.
	OnSeries func(Labels)
}

// Start returns the first multiple of the step in the range. VictoriaMetrics, Mimir and the query
// frontend of Thanos move any other start to such a multiple.
func (q *Query) Start() time.Time {
	step := q.Step.Milliseconds()
	return time.UnixMilli((q.From.Add(time.Millisecond-1).UnixMilli() + step - 1) / step * step)
}

// Range splits q into requests of at most PointsPerQuery and streams the responses.
func (s *Server) Range(ctx context.Context, q Query, warn func(string)) Rows {
	return func(yield func(Row, error) bool) {
		warned := map[string]bool{}
		once := func(text string) {
			if !warned[text] && len(warned) < 10 {
				warned[text] = true
				warn(text)
			}
		}
		var order orderChecker
		q.Step = q.Step.Truncate(time.Millisecond) // the precision of the API
		length := time.Duration(cmp.Or(q.PointsPerQuery, maxPoints)) * q.Step
		for from := q.Start(); from.Before(q.To); from = from.Add(length) {
			to := from.Add(min(length-q.Step, (q.To.Sub(from) - time.Nanosecond).Truncate(q.Step)))
			for row, err := range s.queryRange(ctx, q, from, to, once) {
				if err == nil {
					if q.OnSeries != nil {
						order = orderChecker{}
					}
					err = order.check(row.At)
				}
				if err != nil && !errors.Is(err, errNoSeries) {
					yield(Row{}, &PositionError{Name: "the response from " + s.url, Err: err})
					return
				}
				if err == nil && !yield(row, nil) {
					return
				}
			}
		}
		if !order.started {
			yield(Row{}, emptyRangeError(q.From, q.To, nil))
		}
	}
}

func (s *Server) queryRange(ctx context.Context, q Query, from, to time.Time, warn func(string)) Rows {
	request := prometheus.RangeQuery{Endpoint: s.name, Expr: q.Expr, Start: from, End: to, Step: q.Step}
	read := func(body io.Reader) Rows {
		if q.OnSeries != nil {
			return readJSON(body, maxResponseBytes, nil, q.OnSeries, warn)
		}
		return checkRange(readJSON(body, maxResponseBytes, q.Series, nil, warn), from, to, q.Step)
	}
	return func(yield func(Row, error) bool) {
		for retries := 0; ; retries++ {
			err := s.send(ctx, request, func(body io.Reader) { read(body)(yield) })
			if err == nil {
				return
			}
			status, ok := errors.AsType[*prometheus.StatusError](err)
			if !ok || status.RetryAfter == 0 || status.RetryAfter > sampler.MaxRetryAfter || retries == maxRetries {
				yield(Row{}, s.explain(err))
				return
			}
			warn(fmt.Sprintf("%s is busy, and asks to wait for %s", s.url, status.RetryAfter))
			select {
			case <-ctx.Done():
			case <-time.After(status.RetryAfter):
			}
		}
	}
}

// send passes the body of a successful response to read.
func (s *Server) send(ctx context.Context, request prometheus.RangeQuery, read func(io.Reader)) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	body, err := s.client.QueryRange(ctx, request)
	if err != nil {
		return err
	}
	defer body.Close()
	read(body)
	return nil
}

// explain adds the likely fix to the error of a request.
func (s *Server) explain(err error) error {
	if failed, ok := errors.AsType[*url.Error](err); ok {
		if _, untrusted := errors.AsType[x509.UnknownAuthorityError](err); untrusted {
			return fmt.Errorf("%w; pass the authority's certificate with --prometheus-ca-file", failed.Err)
		}
		return failed.Err // the caller adds the URL
	}
	status, ok := errors.AsType[*prometheus.StatusError](err)
	if !ok {
		return err
	}
	fix := ""
	switch {
	case strings.HasSuffix(s.url, "/api/v1"):
		fix = "; remove /api/v1 from the URL, because it is added to each request"
	case status.RetryAfter > 0:
		fix = fmt.Sprintf("; it asks to wait for %s, so try again later", status.RetryAfter)
	case status.Code == http.StatusUnauthorized, status.Code == http.StatusForbidden:
		fix = "; pass a token with --prometheus-token-file, and a tenant with --prometheus-header"
	case status.Code/100 == 3:
		fix = "; only a 307 or 308 within the server is followed, so use the final URL if it is the right Prometheus"
	}
	return fmt.Errorf("HTTP status %d %s: %s%s", status.Code, http.StatusText(status.Code), loadfile.Excerpt(status.Text), fix)
}

// checkRange fails on rows outside the range, or more rows than requested.
func checkRange(rows Rows, from, to time.Time, step time.Duration) Rows {
	first, last := from.UnixMilli()*int64(time.Millisecond/time.Microsecond), to.UnixMicro()
	requested := fmt.Sprintf("from %s to %s", FormatTime(first), FormatTime(to.Round(time.Microsecond).UnixMicro()))
	left := int64(to.Sub(from)/step) + 1
	return func(yield func(Row, error) bool) {
		for row, err := range rows {
			left--
			switch {
			case err != nil:
			case row.At < first || row.At > last:
				err = fmt.Errorf("has a value at %s, outside the requested range %s", FormatTime(row.At), requested)
			case left < 0:
				err = fmt.Errorf("has more values %s than one each %s, the requested step", requested, step)
			}
			if !yield(row, err) || err != nil {
				return
			}
		}
	}
}
