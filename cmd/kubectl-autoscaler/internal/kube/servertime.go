package kube

import (
	"net/http"
	"sync/atomic"
	"time"
)

// serverClock has the Date header of the latest response.
type serverClock struct{ latest atomic.Pointer[time.Time] }

func (c *serverClock) wrap(next http.RoundTripper) http.RoundTripper {
	return &dateReader{next: next, clock: c}
}

type dateReader struct {
	next  http.RoundTripper
	clock *serverClock
}

// RoundTrip implements http.RoundTripper.
func (r *dateReader) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := r.next.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	if date, err := http.ParseTime(response.Header.Get("Date")); err == nil {
		r.clock.latest.Store(&date)
	}
	return response, nil
}

// WrappedRoundTripper lets client-go reach the transport below, for example to cancel a request.
func (r *dateReader) WrappedRoundTripper() http.RoundTripper { return r.next }

// ServerTime returns the API server's time at its latest response to [Flags.Client], so it does not depend on this
// machine's clock. It is zero if no response has had a date.
func (f *Flags) ServerTime() time.Time {
	if latest := f.clock.latest.Load(); latest != nil {
		return *latest
	}
	return time.Time{}
}
