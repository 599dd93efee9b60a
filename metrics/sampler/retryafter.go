package sampler

import (
	"net/http"
	"strconv"
	"time"
)

// RetryAfter returns how long a response with status 429 or 503 asks its client to wait, and 0 if it
// does not. A date in the header is compared with the server's own, because the clocks may differ.
func RetryAfter(resp *http.Response, now time.Time) time.Duration {
	if resp.StatusCode != http.StatusTooManyRequests && resp.StatusCode != http.StatusServiceUnavailable {
		return 0
	}
	value := resp.Header.Get("Retry-After")
	if seconds, err := strconv.ParseUint(value, 10, 32); err == nil {
		return time.Duration(seconds) * time.Second
	}
	until, err := http.ParseTime(value)
	if err != nil {
		return 0
	}
	if date, err := http.ParseTime(resp.Header.Get("Date")); err == nil {
		now = date
	}
	return max(until.Sub(now), 0)
}
