package convert

import (
	"math"
	"slices"
	"strconv"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// The API's limits.
const (
	maxCooldownSeconds = 86400
	minPollSeconds     = 5
)

// cannotWakeError says why a draft might not wake a workload that its source wakes. Such a draft does not scale to zero.
type cannotWakeError string

func (e cannotWakeError) Error() string { return string(e) }

// scalesToZero is known before the metrics are added, because they differ for such a draft.
func (d *Draft) scalesToZero() bool { return d.AutoScaler.Spec.MinReplicas == 0 }

// noteStaysAwake explains why the draft has a higher minimum than its source.
func (d *Draft) noteStaysAwake(reason cannotWakeError) {
	d.note(NeedsReview, "The %s scales to zero, but the draft does not, because %s. A workload that is at 0 when it is handed over stays there: scale it to 1 first.", d.Source.GetKind(), reason)
}

// keepAwake records that a draft would wake the workload late or never.
func (d *Draft) keepAwake(reason string) {
	if d.scalesToZero() {
		d.awakeBecause = reason
	}
}

// addAlwaysOn keeps such a draft awake by a schedule. Unlike minReplicas: 1, that also wakes a workload that is at 0 when
// it is handed over or deployed.
func (d *Draft) addAlwaysOn() error {
	s := &d.AutoScaler.Spec
	switch {
	case d.awakeBecause == "":
		return nil
	case len(s.Schedules) >= maxSchedules:
		return cannotWakeError(d.awakeBecause)
	}
	name := d.scheduleName("always-on")
	awake := max(ptr.Deref(s.ScaleToZero, v1alpha1.ScaleToZero{}).MinActiveReplicas, 1)
	// Each period overlaps the next.
	s.Schedules = append(s.Schedules, v1alpha1.Schedule{Name: name, Start: "0 0 * * *", DurationSeconds: 2 * 86400, MinReplicas: &awake})
	d.note(NeedsReview, "The %s scales to zero, but the draft's schedule %s keeps it awake, because %s. Remove the schedule if you accept that.", d.Source.GetKind(), name, d.awakeBecause)
	return nil
}

// noteWakeOnFailure is for every source that scales to zero: none wakes a workload just because its metrics fail.
// Scaling to zero is KEDA's default, but a deliberate setting in an HPA, so the kind of note differs.
func (d *Draft) noteWakeOnFailure(kind NoteKind) {
	canFail := slices.ContainsFunc(d.AutoScaler.Spec.Metrics, func(m v1alpha1.MetricSpec) bool { return m.ActivationThreshold != "" })
	if canFail && d.awakeBecause == "" {
		d.note(kind, "The %s leaves the workload at 0 while its metrics fail. The draft wakes it when a metric fails for longer than maxAgeSeconds, because work may be waiting. If it must not run then, make the metric report 0 instead of failing.", d.Source.GetKind())
	}
}

// wantsZero applies KEDA's rules: the minimum defaults to 0, idleReplicaCount replaces it while no trigger is
// active, and a workload with only cpu and memory triggers is always active.
func (s *scaledObjectSpec) wantsZero() bool {
	canWake := slices.ContainsFunc(s.Triggers, func(t *trigger) bool { return !t.isResource() })
	return canWake && ptr.Deref(s.IdleReplicaCount, s.MinReplicaCount) == 0
}

// setKEDAZero lowers the minimum to 0. It always sets the cooldown, because KEDA's default does not depend on the
// scale-down window.
func (d *Draft) setKEDAZero(s *scaledObjectSpec) {
	wanted := ptr.Deref(s.CooldownPeriod, kedaCooldownSeconds)
	cooldown := min(max(wanted, 0), maxCooldownSeconds)
	if cooldown < wanted {
		d.note(NeedsReview, "cooldownPeriod is lowered from %d to %d, the most that an AutoScaler allows.", wanted, cooldown)
	}
	out := &d.AutoScaler.Spec
	out.ScaleToZero = &v1alpha1.ScaleToZero{CooldownSeconds: &cooldown}
	if out.MinReplicas > 1 {
		out.ScaleToZero.MinActiveReplicas = out.MinReplicas
	}
	out.MinReplicas = 0

	if polling := s.PollingInterval; polling != nil && *polling < out.PollIntervalSeconds {
		out.PollIntervalSeconds = max(*polling, minPollSeconds)
		d.note(Remark, "pollingInterval has become pollIntervalSeconds: %d, which decides how soon an idle workload wakes. The minimum is %d.", out.PollIntervalSeconds, minPollSeconds)
	} else if polling != nil {
		d.note(Remark, "pollingInterval is not needed: the AutoScaler reads its metrics every 15 s, even while the workload is idle.")
	}
	d.note(General, "KEDA wakes a workload at 0, no matter who scaled it there. A draft that scales to zero does so after a deploy, a patch or an edit that sets replicas: 0, but kubectl scale --replicas=0 stops it until someone scales it up again.")
}

// noteKEDAZeroDifferences compares the finished draft with KEDA, which moves to and from 0 without its HPA. It must
// be called before the pause annotations change the behavior.
func (d *Draft) noteKEDAZeroDifferences(s *scaledObjectSpec) {
	if !d.scalesToZero() {
		d.note(General, "KEDA restarts a workload that someone has scaled to 0. A draft with a minimum above 0 leaves it stopped after kubectl scale --replicas=0 or a deploy with replicas: 0.")
		return
	}
	d.noteInitialCooldown(s)
	if d.awakeBecause != "" {
		return
	}
	d.noteWakeOnFailure(s.Fallback.wakeNoteKind())
	if b := d.AutoScaler.Spec.Behavior; b != nil && b.ScaleDown != nil {
		if b.ScaleDown.SelectPolicy == v1alpha1.SelectDisabled {
			d.note(NeedsReview, "KEDA scales to zero even with scaleDown.selectPolicy: Disabled, but an AutoScaler does not. Remove that setting to let the workload become idle.")
		} else if len(b.ScaleDown.Policies) > 0 {
			d.note(NeedsReview, "KEDA goes to 0 in one step, while an AutoScaler follows the scaleDown policies on the way there.")
		}
	}
	if slices.ContainsFunc(s.Triggers, func(t *trigger) bool { return t.Type == "cpu" }) {
		d.note(NeedsReview, "Unlike KEDA, an AutoScaler does not scale to zero while cpu asks for more than the minimum of an active workload, or has no data.")
	}
}

func (d *Draft) noteInitialCooldown(s *scaledObjectSpec) {
	initial, cooldown := ptr.Deref(s.InitialCooldownPeriod, 0), *d.AutoScaler.Spec.ScaleToZero.CooldownSeconds
	switch differs := initial != cooldown && d.awakeBecause == ""; {
	case differs && s.InitialCooldownPeriod == nil:
		d.note(General, "A new AutoScaler waits for its cooldown before it scales to zero. By default, a new ScaledObject that finds no work does not wait.")
	case differs:
		d.note(NeedsReview, "A new AutoScaler waits for its cooldown of %d s before it scales to zero. A new ScaledObject that finds no work waits %d s (initialCooldownPeriod).", cooldown, initial)
	case s.InitialCooldownPeriod != nil:
		d.note(Remark, "initialCooldownPeriod is not needed, because a new AutoScaler waits for its whole cooldown before it scales to zero.")
	}
}

// noteUnusedZeroSettings names the settings of a ScaledObject whose draft does not scale to zero.
func (d *Draft) noteUnusedZeroSettings(s *scaledObjectSpec) {
	if idle := ptr.Deref(s.IdleReplicaCount, 0); idle != 0 {
		d.note(NeedsReview, "idleReplicaCount is %d, but an idle workload always has 0 replicas. The draft keeps minReplicas instead.", idle)
	} else if !s.wantsZero() && (s.IdleReplicaCount != nil || s.MinReplicaCount == 0) {
		d.note(Remark, "KEDA does not scale to zero on cpu and memory triggers alone, regardless of minReplicaCount and idleReplicaCount, so minReplicas is %d.", d.AutoScaler.Spec.MinReplicas)
	}
	if s.CooldownPeriod != nil {
		d.note(Remark, "cooldownPeriod applies only to scaling to zero. The scale-down window delays every other scale-down, as it does under KEDA.")
	}
	if s.InitialCooldownPeriod != nil {
		d.note(Remark, "initialCooldownPeriod applies only to scaling to zero.")
	}
	if s.PollingInterval != nil {
		d.note(Remark, "pollingInterval is not needed: KEDA's HPA reads its metrics every 15 s regardless, and so does the AutoScaler.")
	}
}

// takeActivation returns a trigger's activation threshold. It leaves the setting for a note if it has no effect.
func (d *Draft) takeActivation(t *trigger, key string) float64 {
	if !d.scalesToZero() {
		return 0
	}
	text := t.take(key)
	value, isNumber := parseActivation(text)
	if !isNumber {
		t.reject(key, text, "a number")
	}
	return value
}

// parseActivation returns KEDA's default of 0 for an empty text.
func parseActivation(text string) (value float64, isNumber bool) {
	if text = strings.TrimSpace(text); text == "" {
		return 0, true
	}
	value, err := strconv.ParseFloat(text, 64)
	return value, err == nil && !math.IsNaN(value) && !math.IsInf(value, 0)
}

// setActivation gives the metric that was added last a threshold, if the draft scales to zero.
func (d *Draft) setActivation(threshold float64) error {
	if !d.scalesToZero() {
		return nil
	}
	metrics := d.AutoScaler.Spec.Metrics
	m := &metrics[len(metrics)-1]
	switch text, err := formatTarget(threshold); {
	case threshold < 0:
		return cannotWakeError("a negative activation threshold keeps metric " + strconv.Quote(m.Name) + " active")
	case threshold == 0:
		m.ActivationThreshold = "0"
	case err != nil:
		return cannotWakeError("the activation threshold of metric " + strconv.Quote(m.Name) + " is not between 1e-9 and 1e23")
	default:
		m.ActivationThreshold = text
	}
	return nil
}

// wakesHPA reports whether an HPA can read the metric while the workload has no pods.
func wakesHPA(m autoscalingv2.MetricSpec) bool { return m.Object != nil || m.External != nil }

// setHPAZero translates minReplicas: 0. Like an AutoScaler, an HPA scales to zero after its scale-down window.
func (d *Draft) setHPAZero(metrics []autoscalingv2.MetricSpec) {
	if !slices.ContainsFunc(metrics, wakesHPA) {
		d.note(Remark, "An HPA needs an Object or External metric to scale to zero, so minReplicas is 1.")
		return
	}
	out := &d.AutoScaler.Spec
	out.MinReplicas = 0
	if isStopped(d.Source.Unstructured) {
		out.Paused = true
		out.PauseReason = "the workload was stopped under its HPA"
		d.note(NeedsReview, "Someone has scaled the workload to 0, so the HPA does not wake it. An AutoScaler would, so the draft has paused: true. Remove it to let the workload wake.")
	}
	if d.UseProfiles && slices.ContainsFunc(metrics, func(m autoscalingv2.MetricSpec) bool { return m.Pods != nil }) {
		d.keepAwake("the query that replaces its Pods metric has no data without pods")
	} else if slices.ContainsFunc(metrics, func(m autoscalingv2.MetricSpec) bool { return !wakesHPA(m) }) {
		d.note(NeedsReview, "The HPA keeps its last pod while that pod's own metrics are above 0. An AutoScaler removes it once the Object and External metrics are 0, unless the pod's metrics ask for a second replica.")
	}
}

// isStopped reports whether an HPA's status says that it is not scaling because someone else set the count to 0.
func isStopped(hpa *unstructured.Unstructured) bool {
	value, _, _ := unstructured.NestedFieldNoCopy(hpa.Object, "status", "conditions")
	conditions, _ := value.([]any)
	return slices.ContainsFunc(conditions, func(item any) bool {
		condition, _ := item.(map[string]any)
		return condition["type"] == string(autoscalingv2.ScalingActive) && condition["reason"] == "ScalingDisabled"
	})
}
