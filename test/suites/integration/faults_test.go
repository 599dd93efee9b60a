//go:build integration

package integration

import (
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// fault is a failure injected into one call.
type fault string

const (
	// killed ends the process right before the call. Work between calls has no side effects, so this
	// covers a crash at any point since the last write.
	killed fault = "killed before"
	// refused fails the request before it reaches the API server.
	refused fault = "refused"
	// lost executes the request but drops the response.
	lost fault = "answer lost"
	// conflicting fails a write with a conflict.
	conflicting fault = "conflict"
	// disturbed runs faults.disturb right before the call.
	disturbed fault = "disturbed"
)

// call names an API request. Sampler and event recorder calls have the prefix "local".
type call string

func (c call) isWrite() bool {
	return !strings.HasPrefix(string(c), "local ") && !strings.HasPrefix(string(c), "get ") && !strings.HasPrefix(string(c), "list ")
}

// supports reports whether the fault can be injected into the call.
func (c call) supports(f fault) bool {
	isLocal := strings.HasPrefix(string(c), "local ")
	switch f {
	case killed:
		return c.isWrite() || isLocal
	case refused:
		return !isLocal
	}
	return c.isWrite()
}

var errKilled = errors.New("this process was killed")

// faults records every call of a process and fails one call per evaluation.
type faults struct {
	mu    sync.Mutex // lists run in a separate goroutine
	calls []call     // made by the current evaluation
	at    int        // index of the failing call, or negative for none
	fault fault
	// dead makes all further calls fail.
	dead bool
	// scaled runs after each stored replica count.
	scaled  func()
	disturb func()
}

// begin starts an evaluation in which a call fails.
func (f *faults) begin(at int, injected fault) { f.calls, f.at, f.fault = nil, at, injected }

// next records a call and returns its fault.
func (f *faults) next(c call) fault {
	n := len(f.calls)
	f.calls = append(f.calls, c)
	switch {
	case f.dead:
		return killed
	case n != f.at:
		return ""
	}
	f.dead = f.fault == killed
	return f.fault
}

// local records a local call and reports whether the process is still alive.
func (f *faults) local(name string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	injected := f.next(call("local " + name))
	if injected == disturbed {
		f.disturb()
	}
	return injected != killed
}

func (f *faults) roundTrip(name string, send func() (*http.Response, error)) (*http.Response, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch f.next(call(name)) {
	case killed:
		return nil, errKilled
	case refused:
		return errorResponse(errInternal)
	case conflicting:
		return errorResponse(apierrors.NewConflict(schema.GroupResource{}, name, errors.New("somebody else wrote it")))
	case lost:
		if response, err := send(); err != nil || response.StatusCode >= http.StatusBadRequest {
			return response, err
		}
		f.wrote(name)
		return errorResponse(apierrors.NewTimeoutError("the answer was lost", 0))
	case disturbed:
		f.disturb()
	}
	response, err := send()
	if err == nil && response.StatusCode < http.StatusBadRequest {
		f.wrote(name)
	}
	return response, err
}

func (f *faults) wrote(name string) {
	if name == "update deployments/scale" {
		f.scaled()
	}
}

// Eventf counts as a call, so the process can be killed right before an event.
func (f *faults) Eventf(_, _ runtime.Object, _, reason, _, _ string, _ ...any) {
	f.local("event " + reason)
}

// loadSampler returns the simulation's load at once.
type loadSampler struct {
	s      *simulation
	faults *faults
}

func (l *loadSampler) Subscribe(prometheus.Subscriber, time.Duration, []prometheus.MetricQuery) {
	l.faults.local("subscribe")
}

func (l *loadSampler) Unsubscribe(prometheus.Subscriber) { l.faults.local("unsubscribe") }

func (l *loadSampler) Samples(_ prometheus.Subscriber, now time.Time) (samples []scaling.Sample, newest time.Time, ready bool) {
	if l.faults.local("samples") {
		load := l.s.load()
		l.s.seen = append(l.s.seen, observation{now, demand(load)})
		samples = []scaling.Sample{{Value: load, Validity: scaling.Valid}}
	}
	return samples, now, true
}
