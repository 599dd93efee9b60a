package webhook

import (
	"context"
	"errors"
	"fmt"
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
	// slowAfter is how long requests may take before the API server is probed.
	slowAfter = 250 * time.Millisecond
	// checkInterval is also the time between two rounds of giving way. A burst fills six of the API server's queues,
	// which take the freed seats in turn, so a stall can need as many rounds.
	checkInterval = 100 * time.Millisecond
	// probePatience is how long the probe may wait for a seat. Other clients wait as long, but meanwhile the stall
	// can end by itself, which spares the clients that do not retry.
	probePatience = time.Second
	// For burstTime after a stall, a probe may only wait for slowAfter. A series of full waits would cost the Lease.
	burstTime = 10 * time.Second
	// maxProbeTime ends a probe whose connection hangs.
	maxProbeTime = 5 * time.Second
	// retryAfterSeconds is when client-go sends a request again.
	retryAfterSeconds = 1

	serviceAccountPrefix = "system:serviceaccount:"
)

var errGaveWay = apierrors.NewTooManyRequests(
	"the API server has no capacity left to check this request; run the deploy again, or deploy fewer AutoScalers at once",
	retryAfterSeconds)

// StallBreaker ends a deadlock in the API server's priority and fairness. A request holds a seat of its priority
// level while it is in admission, and the operator's own requests need a seat too. Service accounts share one
// level, so a deploy tool's burst can take every seat and then wait for the operator.
//
// When several requests are slow, and a trivial request does not get through either, half of them give way: they
// are rejected with a 429, which frees their seats.
type StallBreaker struct {
	// probe sends a request that takes long only if it has to wait for a seat.
	probe func(context.Context)
	clock clock.Clock

	mu sync.Mutex
	// seats are those of the requests in admission, oldest first.
	seats    []*seat
	watching bool
	// lastStall is when requests last gave way. Only the watch uses it.
	lastStall time.Time
}

// seat is a request in admission.
type seat struct {
	breaker *StallBreaker
	user    string
	taken   time.Time
	// giveWay cancels the request. It is nil once that has happened, or must not happen any more.
	giveWay context.CancelCauseFunc
}

// seatKey is the context key of a request's seat.
type seatKey struct{}

// NewStallBreaker returns a StallBreaker that probes with a client of the operator's own account.
func NewStallBreaker(api rest.Interface, clk clock.Clock) *StallBreaker {
	return &StallBreaker{clock: clk, probe: func(ctx context.Context) { api.Get().AbsPath("/version").Do(ctx) }}
}

// admit returns the result of a validation, unless the request gives way first. People and administrators are in
// other priority levels, so rejecting their requests would free no seat.
func (b *StallBreaker) admit(ctx context.Context, validate func(context.Context) (admission.Warnings, error)) (admission.Warnings, error) {
	req, _ := admission.RequestFromContext(ctx) // A call without a request has no user.
	if b == nil || !strings.HasPrefix(req.UserInfo.Username, serviceAccountPrefix) {
		return validate(ctx)
	}
	ctx, leave := b.enter(ctx, req.UserInfo.Username)
	defer leave()

	// Not every wait ends with the context. A client's RESTMapper is locked during discovery, which needs a seat too.
	var warnings admission.Warnings
	var err error
	done := make(chan struct{})
	go func() {
		defer close(done)
		// The webhook's server recovers only from a panic in its own goroutine.
		defer func() {
			if cause := recover(); cause != nil {
				log.FromContext(ctx).Error(nil, "the validation of an AutoScaler panicked", "cause", cause)
				err = apierrors.NewInternalError(fmt.Errorf("panic: %v", cause))
			}
		}()
		warnings, err = validate(ctx)
	}()
	select {
	case <-ctx.Done():
	case <-done:
	}
	// A canceled validation may have skipped a check, so its result does not count.
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	return warnings, err
}

// enter returns a context that is canceled if the request has to give way, and a function that ends the request.
func (b *StallBreaker) enter(ctx context.Context, user string) (context.Context, func()) {
	cancelable, cancel := context.WithCancelCause(ctx)
	s := &seat{breaker: b, user: user, taken: b.clock.Now(), giveWay: cancel}

	b.mu.Lock()
	defer b.mu.Unlock()
	b.seats = append(b.seats, s)
	if len(b.seats) >= minStalled && !b.watching {
		b.watching = true
		go b.watch(context.WithoutCancel(ctx))
	}
	return context.WithValue(withQuietLog(cancelable), seatKey{}, s), func() {
		b.leave(s)
		cancel(nil)
	}
}

func (b *StallBreaker) leave(s *seat) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.seats = slices.DeleteFunc(b.seats, func(other *seat) bool { return other == s })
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
		<-b.clock.After(checkInterval)
		slow, watching := b.inspect()
		if !watching {
			return
		}
		if slow {
			b.relieve(ctx)
		}
	}
}

// inspect reports whether several requests are slow, and ends the watch if too few are left. It does not ask whether
// others finish meanwhile, because a single free seat lets some finish while the rest time out.
func (b *StallBreaker) inspect() (slow, watching bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.watching = len(b.seats) >= minStalled
	return b.watching && b.clock.Since(b.seats[minStalled-1].taken) >= slowAfter, b.watching
}

// relieve turns requests away for as long as a probe is overdue. If they are merely slow, for example because of
// another webhook, the probe returns in time.
func (b *StallBreaker) relieve(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, maxProbeTime)
	defer cancel()
	go func() {
		defer cancel()
		b.probe(ctx)
	}()
	patience := probePatience
	if b.clock.Since(b.lastStall) < burstTime {
		patience = slowAfter
	}
	for wait := patience; ; wait = checkInterval {
		select {
		case <-ctx.Done():
			return
		case <-b.clock.After(wait):
			b.turnAwayOlderHalf()
		}
	}
}

// turnAwayOlderHalf picks the older requests because the API server charges a client for a seat only when its request
// ends. Until then the burst seems to have had less than its share, and gets the freed seats again.
func (b *StallBreaker) turnAwayOlderHalf() {
	b.mu.Lock()
	defer b.mu.Unlock()
	turnedAway := 0
	for _, s := range b.seats {
		if s.giveWay != nil && turnedAway < len(b.seats)/2 {
			s.giveWay(errGaveWay)
			s.giveWay = nil
			turnedAway++
		}
	}
	if turnedAway > 0 {
		b.lastStall = b.clock.Now()
		log.Log.WithName("admission").Info("the API server has no free seat, so some requests are asked to retry",
			"user", b.seats[0].user, "waiting", len(b.seats), "turnedAway", turnedAway)
	}
}
