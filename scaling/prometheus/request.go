package prometheus

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/scaling/sampler"
)

// runExpression sends one expression and returns by the query's timeout at the latest.
func (e *endpointClient) runExpression(ctx context.Context, q *Query, expr string, subscribed func(target) bool) *result {
	sent := e.now()
	bounded, cancel := context.WithTimeout(ctx, q.timeout())
	defer cancel()
	r, err := e.run(bounded, q, expr, subscribed)
	if err != nil {
		r = e.failure(bounded, q, err)
	}
	r.endpoint, r.arrived = e.name, e.now()
	r.took = r.arrived.Sub(sent)
	if q.isPerPod() && err == nil {
		r.pods, r.targets = r.readPods(q.PodWindow), nil
	}
	return r
}

type response struct {
	status      int
	body        []byte
	clockOffset time.Duration
	retryAfter  time.Duration
}

// run sends a query by POST, as queries can be longer than an address, and by GET where a server
// refuses POST. It sends no evaluation time, so the sample's time shows a cached response.
func (e *endpointClient) run(ctx context.Context, q *Query, expr string, subscribed func(target) bool) (*result, error) {
	form := url.Values{"query": {expr}, "timeout": {q.timeout().String()}}.Encode()
	limit := e.limit(q)
	resp, err := e.send(ctx, http.MethodPost, form, limit)
	if err == nil {
		switch resp.status {
		case http.StatusForbidden, http.StatusMethodNotAllowed, http.StatusNotImplemented:
			resp, err = e.send(ctx, http.MethodGet, form, limit)
		}
	}
	if err != nil {
		return nil, err
	}
	r, err := decode(resp.status, resp.body, q, subscribed)
	if known, ok := errors.AsType[*queryError](err); ok {
		known.retryAfter = resp.retryAfter
	}
	if err != nil {
		return nil, err
	}
	r.clockOffset = resp.clockOffset
	return r, nil
}

func (e *endpointClient) send(ctx context.Context, method, form string, limit int64) (*response, error) {
	address, content := e.query.String(), io.Reader(strings.NewReader(form))
	if method == http.MethodGet {
		address, content = address+"?"+form, http.NoBody
	}
	req, err := http.NewRequestWithContext(ctx, method, address, content)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	// The key makes the transport repeat the query on another connection where the
	// server has just closed this one. A nil value is not sent.
	req.Header["Idempotency-Key"] = nil
	sent := e.now()
	resp, err := e.http.Do(req)
	if err != nil {
		return nil, err
	}
	received := e.now()
	defer func() { _ = resp.Body.Close() }() // it is only read from
	var body []byte
	size := resp.ContentLength
	if size <= limit {
		body, err = io.ReadAll(io.LimitReader(resp.Body, limit+1))
		size = int64(len(body))
	}
	switch {
	case err != nil:
		return nil, err
	case size > limit && resp.StatusCode/100 == 2: // an error is known by its status
		return nil, &queryError{reason: ReasonResponseTooLarge, message: fmt.Sprintf("the answer is larger than %d bytes", limit)}
	}
	return &response{resp.StatusCode, body, clockOffset(resp.Header, sent, received), sampler.RetryAfter(resp, received)}, nil
}

// limit returns the size of the largest body: the query's, but never more than the endpoint's.
func (e *endpointClient) limit(q *Query) int64 {
	byDefault := int64(defaultPerTargetBytes)
	if q.Series.single() && !q.isPerPod() {
		byDefault = DefaultMaxResponseBytes
	}
	return min(cmp.Or(q.MaxResponseBytes, e.maxBytes, byDefault), cmp.Or(e.maxBytes, MaxMaxResponseBytes))
}

// clockOffset returns how far the server's clock is ahead of the operator's, 0 where the difference
// may be within MaxClockSkew. The header Date has whole seconds and was written between sent and
// received. A cache, which adds Age, repeats an old one.
func clockOffset(header http.Header, sent, received time.Time) time.Duration {
	date, err := http.ParseTime(header.Get("Date"))
	if err != nil || header.Get("Age") != "" {
		return 0
	}
	least, most := date.Sub(received), date.Add(time.Second).Sub(sent)
	switch {
	case least > MaxClockSkew:
		return least
	case most < -MaxClockSkew:
		return most
	}
	return 0
}

const maxRedirects = 5

// redirectPolicy follows only redirects that keep the origin, so that credentials stay with their
// server, and the method, as a POST that becomes a GET loses the query. Otherwise the redirect
// itself is the response.
func redirectPolicy(follow bool) func(*http.Request, []*http.Request) error {
	return func(req *http.Request, via []*http.Request) error {
		first := via[0].URL
		if !follow || len(via) > maxRedirects || req.Method != via[0].Method || req.URL.Scheme != first.Scheme || req.URL.Host != first.Host {
			return http.ErrUseLastResponse
		}
		return nil
	}
}
