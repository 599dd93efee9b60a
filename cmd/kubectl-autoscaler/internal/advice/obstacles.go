package advice

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/tune"
)

// obstacleError is the reason why an autoscaler gets no advice, although nothing failed.
type obstacleError struct {
	outcome result.Outcome
	reason  string
}

func (e *obstacleError) Error() string { return e.reason }

func skip(format string, args ...any) error {
	return &obstacleError{result.Skipped, fmt.Sprintf(format, args...)}
}

func mismatch(format string, args ...any) error {
	return &obstacleError{result.Mismatch, fmt.Sprintf(format, args...)}
}

func tooLittleHistory(format string, args ...any) error {
	return &obstacleError{result.TooLittleHistory, fmt.Sprintf(format, args...)}
}

// outcomeAfter returns the outcome of an analysis that ended with an error.
func outcomeAfter(err error) result.Outcome {
	if obstacle, ok := errors.AsType[*obstacleError](err); ok {
		return obstacle.outcome
	}
	return result.Failed
}

const notALoad = "That is a result of the replicas that ran, so it cannot be replayed as a load."

// These match the name or the query of a metric. A rate of a queue's messages is a load, unlike its length.
var (
	rateWords    = regexp.MustCompile(`(?i)(^|[^a-z])(i?rate|increase|per.?sec(ond)?|[rq]ps)([^a-z]|$)`)
	queueWords   = regexp.MustCompile(`(?i)queue|backlog|messages|(^|[^a-z])(lag|pending|waiting|sqs)([^a-z]|$)`)
	latencyWords = regexp.MustCompile(`histogram_quantile`)
)

func isLoad(m metric) bool { return m.usage.Resource != v1alpha1.ResourceMemory }

// whyNoReplay returns an obstacle unless every metric has a history that can be replayed. A single one that cannot
// may decide the count at any time, and then no saving on the others comes true.
func (an *analysis) whyNoReplay() error {
	if an.autoscaler.effective.SparesBusyPods() {
		return skip("Its scale-downs wait for busy pods, which a replay cannot follow.")
	}
	for _, t := range an.autoscaler.triggers() {
		if t.isQueueLength() {
			return skip("Its %s trigger is the length of a queue. %s", t.Type, notALoad)
		}
	}
	if draft := an.autoscaler.draft; draft != nil && len(draft.Untranslated) > 0 {
		return skip("%s That may decide the count, so the effect of other settings is not known.", asSentence(draft.Untranslated[0]))
	}
	for i := range an.metrics {
		if err := an.whyNoLoad(&an.metrics[i]); err != nil {
			return err
		}
	}
	switch {
	case len(an.metrics) == 0:
		return skip("It has only schedules, so there is no load to replay.")
	case !slices.ContainsFunc(an.metrics, isLoad):
		return skip("It scales on memory alone, which does not show how much load the pods have.")
	}
	return nil
}

func (an *analysis) whyNoLoad(m *metric) error {
	name, source := m.spec.Name, m.source()
	isRate, isFromPrometheus := rateWords.MatchString(source), an.Source.Prometheus != ""
	switch reason := whyNoQuery(m); {
	case m.isNative() && m.usage.IsRelative && m.request == 0 && an.pods.areRunning:
		return skip("Metric %s is a share of the %s request, which a container of the pods lacks, so the autoscaler cannot compute it. Set the request.", name, m.usage.Resource)
	case m.usage.Resource != "":
	case m.isQueueLength():
		return skip("Metric %s is the length of a queue. %s", name, notALoad)
	case !isFromPrometheus:
	case reason != "":
		return skip("Metric %s %s.", name, reason)
	case latencyWords.MatchString(source):
		return skip("Metric %s is a latency. %s", name, notALoad)
	case !isRate && m.given == nil:
		return skip("Metric %s is not a rate, so it may be a result of the replicas that ran, like the length of a queue. If it is a load, pass what a pod can handle as --capacity %[1]s=LOAD.", name)
	}
	return nil
}

func (m *metric) isQueueLength() bool {
	isBacklog := m.profile != nil && m.profile.Spec.Semantics == v1alpha1.SemanticsBacklog
	return m.usage.Resource == "" && (isBacklog || queueWords.MatchString(m.source()) && !rateWords.MatchString(m.source()))
}

func (an *analysis) scalesOnQueue() bool {
	return slices.ContainsFunc(an.autoscaler.triggers(), func(t trigger) bool { return t.isQueueLength() }) ||
		slices.ContainsFunc(an.metrics, func(m metric) bool { return m.isQueueLength() })
}

// source returns the query of a metric, or the name under which an adapter serves it.
func (m *metric) source() string {
	switch s := &m.spec; {
	case m.profile != nil:
		return m.profile.Spec.Query
	case s.SourceMetric() != nil:
		return s.SourceMetric().Name
	}
	return m.spec.MetricProfileRef
}

// trigger is what the advice needs of a ScaledObject's trigger.
type trigger struct {
	Type     string `json:"type"`
	Metadata struct {
		Mode string `json:"mode"`
	} `json:"metadata"`
}

// queueTriggers also matches the types of queues that have no translation.
var queueTriggers = regexp.MustCompile(`kafka|redis|rabbitmq|queue|servicebus|pubsub|jetstream|pulsar`)

func (t *trigger) isQueueLength() bool {
	return (convert.IsQueue(t.Type) || queueTriggers.MatchString(t.Type)) && !strings.HasSuffix(t.Metadata.Mode, "Rate")
}

// triggers returns nothing for another kind than a ScaledObject.
func (a *autoscaler) triggers() []trigger {
	var spec struct {
		Triggers []trigger `json:"triggers"`
	}
	_ = decode.Into(a.UnstructuredContent()["spec"], &spec) // the conversion has accepted them
	return spec.Triggers
}

// isFromQueueTrigger reports whether metric i was translated from a trigger on the length of a queue.
func (a *autoscaler) isFromQueueTrigger(i int) bool {
	if a.draft == nil || i >= len(a.draft.Triggers) {
		return false
	}
	for index, t := range a.triggers() {
		if origin := a.draft.Triggers[i]; t.isQueueLength() && (origin == index || origin == convert.FromFormula) {
			return true
		}
	}
	return false
}

// hasOwnWindow reports whether someone has chosen the scale-down window, which may be for a reason that no history shows.
func (a *autoscaler) hasOwnWindow() bool {
	if a.hpa != nil {
		b := a.hpa.Behavior
		// A ScaledObject that scales to zero has its cooldown in place of a window.
		return b != nil && b.ScaleDown != nil && b.ScaleDown.StabilizationWindowSeconds != nil || a.declared.Spec.MinReplicas == 0
	}
	// Admission stores the default, so in a cluster only another value shows a choice.
	isChosen := func(b *v1alpha1.Behavior) bool {
		seconds := cmp.Or(b, &v1alpha1.Behavior{}).ScaleDownStabilizationSeconds
		return seconds != nil && (a.Document != nil || *seconds != v1alpha1.DefaultScaleDownStabilizationSeconds)
	}
	return isChosen(a.declared.Spec.Behavior) || slices.ContainsFunc(a.declared.Spec.Metrics, func(m v1alpha1.MetricSpec) bool { return isChosen(m.Behavior) })
}

// checkReplay returns an error if no advice can rest on the replay of today's settings.
func (an *analysis) checkReplay(c tune.Comparison) error {
	means := c.Later
	if means.Matches() && !c.Matches() {
		means = c.Whole
	}
	if an.result.Recorded != nil && !math.IsNaN(means.Recorded) {
		an.result.Recorded = &result.Recorded{Replicas: means.Recorded, Replayed: means.Replayed}
	}
	switch scraped := an.scrapedShare(); {
	case len(an.recorded.Clusters) > 1:
		return mismatch("Prometheus has this workload in several clusters (%s), and their loads add up. Choose one with --prometheus-label.", human.Abbreviate(an.recorded.Clusters))
	case an.hasFinding(result.TargetOutOfReach):
		return skip("Its target is out of reach, so the history may hide any amount of load. Lower the target or raise the CPU limit first.")
	case an.hasFinding(result.Saturated):
		return skip("Its pods may be saturated, so the history may hide any amount of load.")
	case an.hasFinding(result.HeldByMemory):
		return skip("Memory holds the count, so other settings for the load would save nothing.")
	case math.IsNaN(means.Recorded):
		return mismatch("Prometheus does not have the replica count, so the replay cannot be checked. It needs kube_deployment_spec_replicas or kube_pod_owner from kube-state-metrics.")
	case scraped < minScrapedShare && slices.ContainsFunc(an.metrics, func(m metric) bool { return m.usage.Resource != "" }):
		return mismatch("Only %s of the pods have container_cpu_usage_seconds_total, so the history lacks a part of the load. Check that Prometheus scrapes every node, and that no pods are Pending.", formatShare(scraped))
	case !c.Matches():
		return mismatch("%.1f replicas ran on average, but the replay of today's settings has %.1f. %s", means.Recorded, means.Replayed, an.likelyCause(c, means))
	}
	return nil
}

// likelyCause explains a replay that differs from what ran.
func (an *analysis) likelyCause(c tune.Comparison, means tune.Means) string {
	s, created := &an.autoscaler.effective.Spec, an.autoscaler.GetCreationTimestamp().Time
	isOutOfBounds := means.Recorded < float64(s.MinReplicas) || means.Recorded > float64(s.MaxReplicas)
	typos := an.autoscaler.describeTypos()
	switch ranMore := means.Recorded > means.Replayed; {
	case len(typos) > 0:
		return typos[0]
	case s.Paused || s.DryRun && an.autoscaler.draft == nil:
		return "The autoscaler is paused or a dry run."
	case ranMore && an.recorded.Burst > minBurst:
		return fmt.Sprintf("The CPU comes in bursts of %.1f times its mean, which the autoscaler sees and the history averages away.", an.recorded.Burst)
	case c.Later.Matches():
		return "The later days match, so the settings or the request have probably changed. Pass --from to leave out the days before that."
	case isOutOfBounds || c.Whole.Matches() || created.After(an.period.From) && created.Before(an.period.To):
		return "The autoscaler is probably newer than the history, or its settings have changed. Pass --from to leave out the days before that."
	case ranMore:
		return "The autoscaler may see bursts that the history averages away, its settings may have changed, or something else may set the count."
	}
	return "The settings or the request may have changed, or the history includes the pods of another cluster; choose one with --prometheus-label."
}
