package count

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/condition"
	"example.com/platform/autoscale-operator/controller/internal/stored"
)

const (
	// undoneAtOnce is how many changes in a row are undone without a wait. One release may write the
	// count several times.
	undoneAtOnce = 3
	// contentionResetAfter is how long a write must last for the next foreign change to be undone at once.
	contentionResetAfter = v1alpha1.DefaultPollIntervalSeconds * time.Second
	// backOff is the wait for a writer that returns sooner than that. An HPA waits as long.
	backOff = 15 * time.Second
	// maxRetryAhead is more than any wait of ours, so a later retry time comes from a clock that was ahead.
	maxRetryAhead = 2 * backOff
	// contentionRetention is how long the status shows a foreign change after it was undone.
	contentionRetention = 15 * time.Minute
	// maxManager bounds the names in a status; see v1alpha1.Contention.
	maxManager = 1024 - len("…")
)

// change compares a workload's count with the one at the last evaluation.
type change struct {
	now      time.Time
	from, to int32
	setBy    string // the field managers that own the count
}

// nextContention returns the contention after an evaluation, nil where there is none any more.
func nextContention(was *v1alpha1.Contention, c *change) *v1alpha1.Contention {
	if was != nil && (c.now.Sub(was.RetryTime.Time) >= contentionRetention || was.RetryTime.Sub(c.now) > maxRetryAhead) {
		was = nil
	}
	if c.from == c.to {
		return was
	}
	now := stored.Time(c.now)
	next := &v1alpha1.Contention{Manager: condition.Shorten(c.setBy, maxManager), From: c.from, To: c.to, Changes: 1, Time: *now, RetryTime: *now}
	if was != nil && c.now.Sub(was.RetryTime.Time) < contentionResetAfter {
		next.Changes = was.Changes + 1
	}
	switch {
	case was != nil && c.now.Before(was.RetryTime.Time):
		next.RetryTime = was.RetryTime // more changes do not extend the wait
	case next.Changes > undoneAtOnce:
		next.RetryTime = metav1.NewTime(now.Add(backOff))
	}
	return next
}

// DetectContention looks for a change by another writer since the last evaluation.
func (s *State) DetectContention(f *Facts, base int32) {
	if !f.InCharge() {
		s.leaveToOthers()
		return
	}
	c := change{now: f.Now, from: f.Target.Replicas, to: f.Target.Replicas, setBy: strings.Join(f.Target.SetBy, ", ")}
	if f.Target.ScaledByUs() {
		c.setBy = binding.FieldManager // a write of ours is in the baseline: it is another operator's
	}
	if last, known := s.held.lastSeen(f.Target.UID); known && !f.Stored.MayHaveBeenInactive {
		c.from = last
	}
	s.contention = nextContention(s.contention, &c)
	s.held.observed(Count{Target: f.Target.UID, Replicas: f.Target.Replicas}, base)
}

// ContentionEnd is when a contention is over if nothing happens until then.
func ContentionEnd(c *v1alpha1.Contention) time.Time {
	return c.RetryTime.Add(2 * contentionResetAfter)
}

// OtherWriter names who changed the count.
func OtherWriter(c *v1alpha1.Contention) string {
	if c.Manager == "" {
		return "an unknown writer"
	}
	return fmt.Sprintf("field manager %q", c.Manager)
}

// Contention returns the last change by another writer, or nil if there was none for a while.
func (s *State) Contention() *v1alpha1.Contention { return s.contention }

// Contended reports whether another writer changed the replica count recently.
func Contended(c *v1alpha1.Contention, now time.Time) bool {
	return c != nil && now.Before(ContentionEnd(c))
}

// BackingOff reports whether the count must not be written yet.
func (s *State) BackingOff(now time.Time) bool {
	return s.contention != nil && now.Before(s.contention.RetryTime.Time)
}
