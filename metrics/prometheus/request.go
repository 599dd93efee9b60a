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

	"github.com/prometheus/common/model"

	"example.com/platform/autoscale-operator/metrics/sampler"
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

// run sends an instant query. It sends no time for a present value, so the sample's time shows a cached response.
func (e *endpointClient) run(ctx context.Context, q *Query, expr string, subscribed func(target) bool) (*result, error) {
	sent := e.now()
	form := url.Values{"query": {expr}, "timeout": {q.timeout().String()}}
	if q.isEarlier {
		serverTime := sent.Add(time.Duration(e.clockOffset.Load()))
		form.Set("time", model.TimeFromUnixNano(serverTime.Add(-earlierWhenSent).UnixNano()).String())
	}
	resp, err := e.send(ctx, "query", form)
	if err != nil {
		return nil, err
	}
	received := e.now()
	defer func() { _ = resp.Body.Close() }() // it is only read from
	body, err := readBody(resp, e.limit(q))
	if err != nil {
		return nil, err
	}
	r, err := decode(resp.StatusCode, body, q, subscribed)
	if known, ok := errors.AsType[*queryError](err); ok {
		known.retryAfter = sampler.RetryAfter(resp, received)
	}
	if err != nil {
		return nil, err
	}
	r.clockOffset = clockOffset(resp.Header, sent, received)
	e.clockOffset.Store(int64(r.clockOffset))
	return r, nil
}

// send calls an operation of the API by POST, as queries can be longer than an address, and by GET if
// the server rejects POST.
func (e *endpointClient) send(ctx context.Context, operation string, form url.Values) (*http.Response, error) {
	address := e.api.JoinPath(operation).String()
	resp, err := e.do(ctx, http.MethodPost, address, strings.NewReader(form.Encode()))
	if err != nil {
		return nil, err
	}
	switch resp.StatusCode {
	case http.StatusForbidden, http.StatusMethodNotAllowed, http.StatusNotImplemented:
		_, _ = readBody(resp, DefaultMaxResponseBytes) // so that the connection can be used again
		_ = resp.Body.Close()
		return e.do(ctx, http.MethodGet, address+"?"+form.Encode(), http.NoBody)
	}
	return resp, nil
}

func (e *endpointClient) do(ctx context.Context, method, address string, content io.Reader) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, address, content)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	// The key makes the transport repeat the query on another connection where the
	// server has just closed this one. A nil value is not sent.
	req.Header["Idempotency-Key"] = nil
	return e.http.Do(req)
}

func readBody(resp *http.Response, limit int64) (body []byte, err error) {
	size := resp.ContentLength
	if size <= limit {
		body, err = io.ReadAll(io.LimitReader(resp.Body, limit+1))
		size = int64(len(body))
	}
	if err == nil && size > limit && resp.StatusCode/100 == 2 { // an error is known by its status
		err = &queryError{reason: ReasonResponseTooLarge, message: fmt.Sprintf("the response is larger than %d bytes", limit)}
	}
	return body, err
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
