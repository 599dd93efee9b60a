package webhook

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

const (
	// minStalled is the smallest number of requests that can be a stall.
	minStalled = 2
	// quietPeriod is how long no request may finish before the API server is probed.
	quietPeriod = 250 * time.Millisecond
	// probeTimeout is how long the probe may wait for a seat. Other clients wait as long, but a longer stall
	// has more time to end by itself, which spares the clients that do not retry.
	probeTimeout = time.Second
	// retryAfterSeconds is when client-go sends a request again.
	retryAfterSeconds = 1

	serviceAccountPrefix = "system:serviceaccount:"
)

var errGaveWay = apierrors.NewTooManyRequests(
	"the API server has no capacity left to check this AutoScaler, so it was not stored; run the deploy again, or deploy fewer AutoScalers at once",
	retryAfterSeconds)

// StallBreaker ends a deadlock in the API server's priority and fairness. A request holds a seat of its priority
// level while it is in admission, and the operator's own requests need a seat too. Service accounts share one
// level, so a deploy tool's burst can take every seat and then wait for the operator.
//
// When several requests make no progress, and a trivial request does not get through either, the younger half
// gives way: it is rejected with a 429, which frees its seats.
type StallBreaker struct {
	// probe sends a request that takes long only if it has to wait for a seat.
	probe func(context.Context)
	clock clock.Clock

	mu sync.Mutex
	// seats are those of the requests in admission, oldest first.
	seats []*seat
	// progressed is when a request last finished, or the first one arrived.
	progressed time.Time
	watching   bool
}

// seat is a request in admission.
type seat struct {
	breaker *StallBreaker
	// giveWay cancels the request. It is nil once that has happened, or must not happen any more.
	giveWay context.CancelCauseFunc
}

// seatKey is the context key of a request's seat.
type seatKey struct{}

// NewStallBreaker returns a StallBreaker that probes with a client of the operator's own account.
func NewStallBreaker(api rest.Interface, clk clock.Clock) *StallBreaker {
	return &StallBreaker{clock: clk, probe: func(ctx context.Context) { api.Get().AbsPath("/version").Do(ctx) }}
}

// enter returns a context that is canceled if the request has to give way, and a function that ends the request.
// People and administrators are in other priority levels, so rejecting their requests would free no seat.
func (b *StallBreaker) enter(ctx context.Context) (context.Context, func()) {
	req, _ := admission.RequestFromContext(ctx) // A call without a request has no user.
	if b == nil || !strings.HasPrefix(req.UserInfo.Username, serviceAccountPrefix) {
		return ctx, func() {}
	}
	cancelable, cancel := context.WithCancelCause(ctx)
	s := &seat{breaker: b, giveWay: cancel}

	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.seats) == 0 {
		b.progressed = b.clock.Now()
	}
	b.seats = append(b.seats, s)
	if len(b.seats) >= minStalled && !b.watching {
		b.watching = true
		go b.watch(context.WithoutCancel(ctx))
	}
	return context.WithValue(cancelable, seatKey{}, s), func() {
		b.leave(s)
		cancel(nil)
	}
}

func (b *StallBreaker) leave(s *seat) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.seats = slices.DeleteFunc(b.seats, func(other *seat) bool { return other == s })
	b.progressed = b.clock.Now()
}

// keepSeat exempts a request from giving way, unless it already has.
func keepSeat(ctx context.Context) {
	if s, ok := ctx.Value(seatKey{}).(*seat); ok {
		s.breaker.mu.Lock()
		defer s.breaker.mu.Unlock()
		s.giveWay = nil
	}
}

// gaveWay reports whether a request was canceled to free its seat.
func gaveWay(ctx context.Context) bool { return errors.Is(context.Cause(ctx), errGaveWay) }

// watch runs while there are enough requests for a stall.
func (b *StallBreaker) watch(ctx context.Context) {
	for {
		since, crowded := b.lastProgress()
		if !crowded {
			return
		}
		if wait := quietPeriod - b.clock.Since(since); wait > 0 {
			<-b.clock.After(wait)
			continue
		}
		if b.isQueued(ctx) {
			b.turnAwayYoungerHalf(since)
		}
		<-b.clock.After(quietPeriod)
	}
}

// lastProgress ends the watch if too few requests are left.
func (b *StallBreaker) lastProgress() (since time.Time, crowded bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.watching = len(b.seats) >= minStalled
	return b.progressed, b.watching
}

// isQueued tells a stall from requests that are merely slow, for example because of another webhook.
func (b *StallBreaker) isQueued(ctx context.Context) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	timeout := b.clock.NewTimer(probeTimeout)
	defer timeout.Stop()
	go func() {
		defer cancel()
		b.probe(ctx)
	}()
	select {
	case <-ctx.Done():
		return false
	case <-timeout.C():
		return true
	}
}

// turnAwayYoungerHalf does nothing if a request has finished since the given time. Turning away one request at a
// time would not be enough, because the next one of the burst can take its seat.
func (b *StallBreaker) turnAwayYoungerHalf(since time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.progressed.Equal(since) {
		return
	}
	turnedAway := 0
	for _, s := range slices.Backward(b.seats) {
		if s.giveWay != nil && turnedAway < len(b.seats)/2 {
			s.giveWay(errGaveWay)
			s.giveWay = nil
			turnedAway++
		}
	}
	if turnedAway > 0 {
		log.Log.WithName("admission").Info("the API server has no free seat, so some requests are asked to retry",
			"waiting", len(b.seats), "turnedAway", turnedAway)
	}
}

// logFailure logs the error of a lookup, unless giving way has caused it.
func logFailure(ctx context.Context, err error, message string) {
	if !gaveWay(ctx) {
		log.FromContext(ctx).Error(err, message)
	}
}
