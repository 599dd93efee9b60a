package convert

import (
	"cmp"
	"strconv"

	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

type kedaFallback struct {
	FailureThreshold int32  `json:"failureThreshold"`
	Replicas         int32  `json:"replicas"`
	Behavior         string `json:"behavior"`
}

// wakeNoteKind asks for a review of a wake on failure if the fallback rules it out, and it is not just KEDA's default.
func (f *kedaFallback) wakeNoteKind() NoteKind {
	if f != nil && (f.Replicas < 1 || f.Behavior == "currentReplicas" || f.Behavior == "currentReplicasIfLower") {
		return NeedsReview
	}
	return General
}

// The API's limits for fallback.afterSeconds.
const (
	minFallbackSeconds = 15
	maxFallbackSeconds = 86400
)

// soonestFallbackSeconds is how long a fallback can take with the lowest settings: a sample stays valid for a poll
// interval and three timeouts, and its expiry may be noticed a poll later.
const soonestFallbackSeconds = 60

// setFallback never lowers the count, because missing data does not mean that the load is low.
func (d *Draft) setFallback(s *scaledObjectSpec) {
	f, out := s.Fallback, &d.AutoScaler.Spec
	if f == nil {
		return
	}
	if len(d.Profiles) == 0 {
		d.note(Remark, "fallback is left out, because the draft has no metric that KEDA would apply it to.")
		return
	}
	if f.Replicas < 1 && s.wantsZero() {
		d.note(NeedsReview, "With fallback.replicas: 0, KEDA scales the workload to zero while its triggers fail. The draft keeps it running.")
		return
	}
	switch behavior := cmp.Or(f.Behavior, "static"); behavior {
	case "currentReplicasIfHigher":
	case "static":
		d.note(NeedsReview, "With fallback.behavior static, KEDA also lowers the count to fallback.replicas when a trigger fails. An AutoScaler only raises it.")
	case "currentReplicas":
		d.note(Remark, "fallback.behavior currentReplicas needs no setting: an AutoScaler keeps the count while its metrics fail.")
		return
	default:
		d.note(NeedsReview, "fallback with behavior %s is not translated: an AutoScaler keeps the count while its metrics fail.", behavior)
		return
	}
	if f.Replicas < 1 {
		d.note(Remark, "fallback is left out, because %d replicas would never raise the count.", f.Replicas)
		return
	}
	out.Fallback = &v1alpha1.Fallback{FloorReplicas: min(f.Replicas, out.MaxReplicas)}
	// KEDA falls back at the first failure above the threshold, and counts both its own polls and those of its HPA.
	polling := int64(min(max(ptr.Deref(s.PollingInterval, kedaPollingSeconds), 1), maxFallbackSeconds))
	d.setFallbackDelay((int64(f.FailureThreshold) + 1) * polling * syncSeconds / (polling + syncSeconds))
	d.noteFallbackDifferences(s)
}

// setFallbackDelay divides the delay between two settings: afterSeconds begins only when the last valid sample is
// older than maxAgeSeconds.
func (d *Draft) setFallbackDelay(seconds int64) {
	out := &d.AutoScaler.Spec
	maxAge := min(max(seconds-minFallbackSeconds, syncSeconds), v1alpha1.DefaultMaxAgeSeconds)
	out.Fallback.AfterSeconds = int32(min(max(seconds-maxAge, minFallbackSeconds), maxFallbackSeconds))
	if seconds < soonestFallbackSeconds {
		d.note(NeedsReview, "KEDA falls back about %d s after a trigger begins to fail. The draft can take %d s.", seconds, soonestFallbackSeconds)
	}
	if maxAge == v1alpha1.DefaultMaxAgeSeconds {
		return
	}
	for i := range out.Metrics {
		if m := &out.Metrics[i]; m.MetricProfileRef != "" {
			m.MaxAgeSeconds = int32(maxAge)
		}
	}
	d.note(Remark, "The fallback applies after maxAgeSeconds plus afterSeconds. The draft lowers maxAgeSeconds to %d, to come closer to KEDA's delay.", maxAge)
}

func (d *Draft) noteFallbackDifferences(s *scaledObjectSpec) {
	if d.sources > 1 {
		d.note(NeedsReview, "KEDA applies its fallback when one trigger fails. An AutoScaler applies it when all metrics fail, and until then only stops scaling down.")
	}
	if d.failsWhenEmpty {
		d.note(NeedsReview, "The draft also applies its fallback while a query is empty, so an idle service may run %d replicas. KEDA counts that result as 0.", d.AutoScaler.Spec.Fallback.FloorReplicas)
	}
	if b := d.AutoScaler.Spec.Behavior; b != nil && (b.ScaleUp != nil || ptr.Deref(b.ScaleUpStabilizationSeconds, 0) > 0) {
		d.note(NeedsReview, "The draft goes to its fallback in one step, while KEDA follows the limits on scale-ups, or their pause.")
	}
	modifiers := s.Advanced.ScalingModifiers
	if _, err := strconv.ParseInt(string(modifiers.Target), 10, 64); err != nil && modifiers.Formula != "" {
		d.note(NeedsReview, "KEDA ignores the fallback, because the target of scalingModifiers is not a whole number. The draft applies it; remove it if you do not want that.")
	}
}
