package days

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/test/env/day"
)

// check judges one aspect of a day.
type check = func(t *testing.T, ours, hpa *day.Result)

func allOf(checks ...check) check {
	return func(t *testing.T, ours, hpa *day.Result) {
		t.Helper()
		for _, c := range checks {
			c(t, ours, hpa)
		}
	}
}

func alwaysServing(pods int32) check {
	return func(t *testing.T, ours, _ *day.Result) {
		t.Helper()
		assert.GreaterOrEqual(t, ours.FewestServing(), pods, "the fewest serving pods")
	}
}

func endsServing(pods int32) check {
	return func(t *testing.T, ours, _ *day.Result) {
		t.Helper()
		assert.GreaterOrEqual(t, ours.Last().Serving, pods, "the serving pods at the end")
	}
}

func endsAt(count int32) check {
	return func(t *testing.T, ours, _ *day.Result) {
		t.Helper()
		assert.Equal(t, count, ours.Last().Count, "the count at the end")
	}
}

func hasCounts(counts ...int32) check {
	return func(t *testing.T, ours, _ *day.Result) {
		t.Helper()
		assert.Equal(t, counts, ours.Counts())
	}
}

// releasedLikeHPA compares the times from the last step to the end of the rollout.
func releasedLikeHPA(margin time.Duration) check {
	return func(t *testing.T, ours, hpa *day.Result) {
		t.Helper()
		assert.NotEqual(t, day.Never, hpa.Released, "the release under the HPA")
		assert.LessOrEqual(t, ours.Released-ours.StepsDone, hpa.Released-hpa.StepsDone+margin, "the time until the release")
	}
}

func warnsOf(reason string) check {
	return func(t *testing.T, ours, _ *day.Result) {
		t.Helper()
		assert.Contains(t, ours.Warnings(), reason)
	}
}

func noWarning(t *testing.T, ours, _ *day.Result) {
	t.Helper()
	assert.Empty(t, ours.Warnings())
}

func isReleased(t *testing.T, ours, _ *day.Result) {
	t.Helper()
	assert.NotEqual(t, day.Never, ours.Released, "the release")
}

func servesLikeHPA(t *testing.T, ours, hpa *day.Result) {
	t.Helper()
	assert.GreaterOrEqual(t, ours.FewestServing(), hpa.FewestServing(), "the fewest serving pods, compared with the HPA's")
}

// dipsForOneStart is the price of a fix that goes out before a raise is taken back: while the first pods of the fix
// start, fewer serve than under the HPA.
func dipsForOneStart(pods int32) check {
	return allOf(alwaysServing(pods), func(t *testing.T, ours, hpa *day.Result) {
		t.Helper()
		dip := ours.First(func(m day.Moment) bool { return m.Serving < hpa.FewestServing() })
		afterwards := ours.Between(dip+2*day.Ordinary.ReadyAfter, 2*day.Never)
		assert.GreaterOrEqual(t, afterwards.FewestServing(), hpa.FewestServing(), "the serving pods after one start")
	})
}
