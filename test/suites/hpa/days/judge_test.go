package days

import (
	"math"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"example.com/platform/autoscale-operator/test/env/day"
)

// setback is a way in which one autoscaler does clearly worse than the other.
type setback string

const (
	moreUnserved setback = "more unserved load"
	lastPodLost  setback = "no serving pod"
	lateRelease  setback = "a late release"
	falseAlarm   setback = "a false alarm"
)

const (
	// clearShare of a day's load is a clear difference in unserved load, and gainShare justifies a higher cost.
	clearShare, gainShare  = 0.01, 0.002
	costFactor, peakFactor = 1.25, 2
	// nearLimit is the share of their CPU limit from which pods may be reported.
	nearLimit = 0.8
	// roomComesWithin is how long pods may lack room before an alarm is justified.
	roomComesWithin = 2*time.Minute - hpaSyncPeriod
)

// comparison is a drawn day under both autoscalers. It sees only what a user sees, and shares no code with the rules.
type comparison struct {
	*drawnDay
	ours, hpa *day.Result
}

// worse returns how the service did worse under the operator.
func (c comparison) worse() []setback {
	found := c.behind(c.ours, c.hpa)
	if c.hasFalseAlarm() {
		found = append(found, falseAlarm)
	}
	return found
}

func (c comparison) isBetter() bool { return len(c.worse()) == 0 && len(c.behind(c.hpa, c.ours)) > 0 }

// behind applies the same standards to either side.
func (c comparison) behind(one, other *day.Result) (found []setback) {
	if one.Unserved > other.Unserved+clearShare*other.Load {
		found = append(found, moreUnserved)
	}
	if one.FewestServing() == 0 && other.FewestServing() > 0 {
		found = append(found, lastPodLost)
	}
	if c.isReleaseWanted() && min(one.Released, c.Length) > other.Released+hpaScaleDownWindow+c.podStart() {
		found = append(found, lateRelease)
	}
	return found
}

// podStart is the time that the replacement of one pod takes.
func (c comparison) podStart() time.Duration {
	return c.App.ReadyAfter + time.Duration(c.Pod.GraceSeconds+int64(c.Strategy.MinReadySeconds))*time.Second
}

// need is the number of pods that serve a load at the target.
func (c comparison) need(m day.Moment) int32 {
	return int32(math.Ceil(m.Load * (1 + c.Noise) / c.perPod))
}

func (c comparison) peakNeed(l day.Timeline) (peak int32) {
	for _, m := range l {
		peak = max(peak, c.need(m))
	}
	return peak
}

// recentNeed is the highest need that a scale-down window may still hold.
func (c comparison) recentNeed(at time.Duration) int32 {
	return c.peakNeed(c.ours.Between(at-hpaScaleDownWindow-3*hpaSyncPeriod, at))
}

// isMoreExpensive reports whether the operator spent more without serving more: over the day, at its peak, or in a rollout.
func (c comparison) isMoreExpensive() bool {
	if c.ours.Unserved < c.hpa.Unserved-gainShare*c.hpa.Load {
		return false
	}
	if c.ours.PodSeconds > costFactor*c.hpa.PodSeconds {
		return true
	}
	if c.ours.Peak() > peakFactor*c.peakNeed(c.ours.Timeline) && float64(c.ours.Peak()) > costFactor*float64(c.hpa.Peak()) {
		return true
	}
	// A healthy rollout is judged by itself, unless it is too short for a scale-down.
	end := min(c.ours.Released, c.Length)
	return !c.hasBrokenRelease() && end > drawnRelease+hpaScaleDownWindow && c.hasExcess(drawnRelease, end)
}

// hasExcess reports whether our count was on average well above both the need and the HPA's.
func (c comparison) hasExcess(from, to time.Duration) bool {
	var used, justified int32
	for at := from; at < to; at += hpaSyncPeriod {
		enough := max(c.recentNeed(at), c.hpa.At(at).Count)
		used, justified = used+max(enough, c.ours.At(at).Count), justified+enough
	}
	return float64(used) > costFactor*float64(justified)
}

// hasFalseAlarm looks for a Warning or an unhealthy condition before anything has gone wrong.
func (c comparison) hasFalseAlarm() bool {
	end := c.firstTrouble()
	isWarning := func(e day.Event) bool {
		isTrue := e.Reason == "PodsAtCPULimit" && slices.ContainsFunc(c.ours.Between(e.At-time.Minute, e.At), c.isNearLimit)
		return e.Type == corev1.EventTypeWarning && e.At < end && !isTrue
	}
	// Ready repeats the reason of any unhealthy condition. It is Unknown while the AutoScaler or all pods are new.
	isUnhealthy := func(m day.Moment) bool {
		return m.Reasons != "" && !slices.ContainsFunc([]string{"Managing", "AwaitingSamples", "NoMeasuredPods"}, m.Reports)
	}
	return slices.ContainsFunc(c.ours.Events, isWarning) || c.ours.First(isUnhealthy) < end
}

func (c comparison) isNearLimit(m day.Moment) bool {
	limit := resource.MustParse(c.Pod.CPULimit)
	return m.Load*(1+c.Noise) >= nearLimit*limit.AsApproximateFloat64()*float64(m.Serving)
}

// firstTrouble is when something first deserves an alarm.
func (c comparison) firstTrouble() time.Duration {
	first := c.ours.First(func(m day.Moment) bool { return m.Serving == 0 || m.Count == c.Bounds.Max })
	if c.hasBrokenRelease() {
		first = min(first, drawnRelease)
	}
	if c.mishap != noMishap && c.mishap != operatorRestart {
		first = min(first, c.mishapAt)
	}
	return min(first, c.ours.First(c.lacksRoom)+roomComesWithin)
}

func (c comparison) lacksRoom(m day.Moment) bool {
	if c.isQuota {
		return m.Placed >= c.room && (m.Count > m.Pods || m.Old > 0)
	}
	return c.room > 0 && m.Placed >= c.room && (m.Pods > m.Placed || m.Old > 0)
}
