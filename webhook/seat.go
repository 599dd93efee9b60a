package webhook

import (
	"context"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// retryAfterSeconds is when client-go sends a rejected request again.
const retryAfterSeconds = 1

// errShed is the cause with which a stall cancels a request, and the response if that rejects it.
var errShed = apierrors.NewTooManyRequests(
	"the API server has no capacity left to check this request; run the deploy again, or deploy fewer AutoScalers at once",
	retryAfterSeconds)

// phase says what a stall may do to a request.
type phase int

const (
	// mayBeRejected means that the request can be rejected with a 429, and then sent again.
	mayBeRejected phase = iota
	// mustBeKept means that the request has reached its claim, and a 429 would make its retry claim again.
	mustBeKept
	// collectsWarnings means that the request has passed every check, and can be admitted without its lookups.
	collectsWarnings
)

// seat is a request that the StallBreaker can shed. A nil seat is a request that is never shed.
type seat struct {
	breaker *StallBreaker
	user    string
	taken   time.Time
	cancel  context.CancelCauseFunc
	// logger is not muted when the request is shed, unlike that of its context.
	logger logr.Logger

	// The breaker's mutex guards these.
	phase  phase
	isShed bool
}

// setPhase does not revive a request that has been shed.
func (s *seat) setPhase(p phase) {
	if s == nil {
		return
	}
	s.breaker.mu.Lock()
	defer s.breaker.mu.Unlock()
	s.phase = p
}

// leave ends the request.
func (s *seat) leave() {
	if s == nil {
		return
	}
	s.breaker.remove(s)
	s.cancel(nil)
}

// await returns the result of a step, or errShed as soon as the request is shed. It does not wait for the step to notice,
// because not every wait ends with the context: a client's RESTMapper is locked during discovery, which needs a seat too.
func await[R result | admission.Warnings](ctx context.Context, s *seat, step func() (R, error)) (R, error) {
	if s == nil {
		return step()
	}
	var r, none R
	var err error
	done := make(chan struct{})
	go func() {
		defer close(done)
		// The webhook's server recovers only from a panic in its own goroutine.
		defer func() {
			if cause := recover(); cause != nil {
				s.logger.Error(nil, "the validation of an AutoScaler panicked", "cause", cause, "stack", string(debug.Stack()))
				err = apierrors.NewInternalError(fmt.Errorf("panic: %v", cause))
			}
		}()
		r, err = step()
	}()
	select {
	case <-ctx.Done():
	case <-done:
	}
	// A canceled step may have skipped a check or misread a lookup, so its result does not count.
	if ctx.Err() != nil {
		return none, context.Cause(ctx)
	}
	return r, err
}
