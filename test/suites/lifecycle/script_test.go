//go:build release

package lifecycle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// script is the life of one service. Any subset of its events is a valid script too, because a person
// skips a step that makes no sense at the time.
type script struct {
	seed uint64
	setup
	events []event
}

// setup is what a service starts with.
type setup struct {
	kind    kind
	metrics []metric
	tool    tool
	// scaler and replicas are those of the first revision.
	scaler   scaler
	replicas int32
	bounds   bounds
	// minActive applies while the minimum is 0.
	minActive int32
	schedule  schedule
	// established makes the first pods an hour old, so that they are past any warm-up.
	established bool
	// jobsWindow is the time that a sample of the metric jobs says it spans.
	jobsWindow time.Duration
	load       load
	// busyWait is how long the AutoScaler waits for pods with long jobs. With 0 it does not know of them.
	busyWait time.Duration
	busyBy   busySignal
	// running is the count that the workload has before its autoscaler is installed, or 0 if they come together.
	running  int32
	strategy strategy
	sidecar  sidecar
	grace    time.Duration
	// saturates limits what an overloaded pod reports, as a CPU limit does.
	saturates bool
	// slowDown allows a scale-down of one pod per period.
	slowDown bool
	// day is the length of an ordinary day, and 0 in other scripts. Until it ends, a pod takes startup to become Ready.
	day, startup time.Duration
	// warmup and settling are podWarmupSeconds and podSettlingSeconds. The manifest leaves out a 0.
	warmup, settling time.Duration
}

// strategy is the field of a workload's spec that says how it rolls out.
type strategy string

const (
	defaultStrategy strategy = ""
	oneUpOneDown    strategy = "strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}"
	noSurge         strategy = "strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}"
	oneUp           strategy = "strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}"
	fullSurge       strategy = "strategy: {rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}}"
	recreate        strategy = "strategy: {type: Recreate}"
	onDelete        strategy = "updateStrategy: {type: OnDelete}"
	partitioned     strategy = "updateStrategy: {rollingUpdate: {partition: 2}}"
	unpartitioned   strategy = "updateStrategy: {rollingUpdate: {partition: 0}}"
)

type sidecar string

const (
	noSidecar     sidecar = "no sidecar"
	plainSidecar  sidecar = "a sidecar"
	nativeSidecar sidecar = "a native sidecar"
)

// busySignal is what tells the AutoScaler that a pod has a long job.
type busySignal string

const (
	oneGauge  busySignal = "a gauge"
	twoGauges busySignal = "one of two gauges"
	busyCPU   busySignal = "their CPU"
)

// defect is what is wrong with a release.
type defect string

const (
	crashes    defect = "its pods crash"
	cannotPull defect = "its image cannot be pulled"
	neverReady defect = "its pods never become Ready"
	rejected   defect = "its ServiceAccount is missing"
)

// unset stands for a count that a manifest or a command leaves out.
const unset int32 = -1

type kind string

const (
	deployment         kind = "Deployment"
	statefulSet        kind = "parallel StatefulSet"
	orderedStatefulSet kind = "ordered StatefulSet"
	// customKind has no ready count, and opaqueKind has no selector either.
	customKind kind = "custom resource"
	opaqueKind kind = "custom resource without a selector"
)

func (k kind) isStatefulSet() bool { return k == statefulSet || k == orderedStatefulSet }

func (k kind) rolls() bool { return k == deployment || k.isStatefulSet() }

type metric string

const (
	// These follow the traffic.
	cpu     metric = "CPU"
	jobs    metric = "jobs per pod (Pods)"
	latency metric = "latency (External, Value)"
	// These follow the queue.
	externalQueue   metric = "queue (External)"
	objectQueue     metric = "queue (Object)"
	prometheusQueue metric = "queue (Prometheus)"
	// memory is the same in every pod, whatever the load.
	memory metric = "memory"
)

func (s *setup) has(metrics ...metric) bool {
	return slices.ContainsFunc(s.metrics, func(m metric) bool { return slices.Contains(metrics, m) })
}

func (s *setup) hasQueue() bool { return s.has(externalQueue, objectQueue, prometheusQueue) }

// canWake reports whether a minimum of 0 is valid.
func (s *setup) canWake() bool { return s.hasQueue() || s.has(latency) || s.schedule.effect == floor }

type tool string

const (
	serverSideApply tool = "server-side apply"
	fluxLibrary     tool = "Flux"
	helmServerSide  tool = "Helm, server-side"
	helmThreeWay    tool = "Helm, three-way merge"
)

type scaler string

const (
	noScaler   scaler = "no autoscaler"
	hpa        scaler = "an HPA"
	autoScaler scaler = "an AutoScaler"
	dryRun     scaler = "a dry run"
)

type bounds struct{ low, high int32 }

// load is given as the number of pods that each of its parts needs.
type load struct{ traffic, queue int32 }

func (l load) String() string {
	return fmt.Sprintf("traffic for %d pods, queue for %d", l.traffic, l.queue)
}

type schedule struct {
	effect   effect
	replicas int32
	period   period
}

type effect string

const (
	floor      effect = "a minimum"
	ceiling    effect = "a maximum"
	freezeDown effect = "a freeze of scale-downs"
	freezeAll  effect = "a freeze"
)

type period string

const (
	always period = "throughout"
	begins period = "begins"
	ends   period = "ends"
)

// event is a step of a person, a change of the load, or a fault.
type event struct {
	// number is its position in the script as it was drawn.
	number int
	what   happening
	at     time.Duration
	// lasts is the length of a fault or a timed pause, or how long the script goes on after another event.
	lasts    time.Duration
	replicas int32
	bounds   bounds
	load     load
	pods     slots
	defect   defect
}

type happening string

const (
	loadChanges happening = "the load changes"

	firstDeploy      happening = "install"
	deploy           happening = "deploy"
	deployBroken     happening = "deploy a broken release"
	repair           happening = "go back to a working release and the usual policy"
	deployReplicas   happening = "deploy with other replicas"
	deployBounds     happening = "deploy with other bounds"
	rollBack         happening = "roll back one revision"
	rollBackToFirst  happening = "roll back to the first revision"
	toAutoScaler     happening = "hand over to the AutoScaler"
	toHPA            happening = "hand over to an HPA"
	toDryRun         happening = "make the AutoScaler a dry run"
	toFixedCount     happening = "deploy without an autoscaler"
	pause            happening = "pause"
	resume           happening = "resume"
	scaleByHand      happening = "scale by hand"
	deleteAutoScaler happening = "delete the AutoScaler"
	replace          happening = "delete and recreate the AutoScaler"
	rename           happening = "rename the AutoScaler"

	podsPending   happening = "pods lose their node and are Pending"
	podsSlow      happening = "new pods start slowly"
	podsUnready   happening = "pods are unready"
	podsBusy      happening = "pods are unready while they work"
	podsCrash     happening = "pods crash"
	podsUnscraped happening = "pods have no metrics"
	sidecarsCrash happening = "sidecars crash"

	jobRuns     happening = "a Job runs with the workload's labels"
	barePodRuns happening = "a bare pod runs with the workload's labels"
	drain       happening = "pods are evicted within their disruption budget"
	longJobs    happening = "pods run long jobs"

	metricsFail     happening = "metrics fail"
	metricsHang     happening = "metrics hang"
	metricsThrottle happening = "metrics are throttled"
	metricsLag      happening = "metrics lag"
	metricsStale    happening = "metrics are stale"

	scaleWritesFail happening = "writes of the count fail"
	scaleWritesHang happening = "writes of the count hang"
	writesFail      happening = "all writes fail"
	responsesLost   happening = "responses to writes are lost"

	operatorKilled happening = "the operator is killed"
)

var (
	podFaults    = []happening{podsPending, podsSlow, podsUnready, podsBusy, podsCrash, podsUnscraped, sidecarsCrash}
	outages      = []happening{metricsFail, metricsHang, metricsThrottle}
	metricFaults = []happening{metricsFail, metricsHang, metricsThrottle, metricsLag, metricsStale}
	writeFaults  = []happening{scaleWritesFail, scaleWritesHang, writesFail, responsesLost}
	faults       = slices.Concat(podFaults, metricFaults, writeFaults, []happening{jobRuns, barePodRuns, drain, longJobs, operatorKilled})
)

func (e event) isStep() bool {
	return e.what != loadChanges && !slices.Contains(faults, e.what)
}

func (e event) activeAt(elapsed time.Duration) bool { return e.at <= elapsed && elapsed < e.at+e.lasts }

// slots selects pods. A StatefulSet's pod has the slot of its ordinal, and any other pod takes the lowest
// one that is free, so a replacement inherits the fault.
type slots struct{ first, last int }

const lastSlot = 99

func (s slots) contain(slot int) bool { return s.first <= slot && slot <= s.last }

func (e event) String() string {
	text := fmt.Sprintf("%d: at %s, %s", e.number, e.at, e.what)
	switch {
	case e.what == loadChanges:
		text += ": " + e.load.String()
	case e.what == deployBroken:
		text += ": " + string(e.defect)
	case e.what == deployBounds:
		text += fmt.Sprintf(": %d to %d", e.bounds.low, e.bounds.high)
	case slices.Contains([]happening{deployReplicas, toFixedCount, pause, scaleByHand}, e.what):
		text += ": " + describeReplicas(e.replicas)
	case slices.Contains(podFaults, e.what), e.what == longJobs, e.what == drain:
		text += fmt.Sprintf(": slots %d to %d", e.pods.first, e.pods.last)
	}
	if e.lasts > 0 {
		text += ", for " + e.lasts.String()
	}
	return text
}

func describeReplicas(replicas int32) string {
	if replicas == unset {
		return "no replicas given"
	}
	return fmt.Sprintf("replicas %d", replicas)
}

func (s *script) String() string {
	var text strings.Builder
	fmt.Fprintf(&text, "%s, deployed by %s with %s, %s\n", s.kind, s.tool, s.scaler, describeReplicas(s.replicas))
	fmt.Fprintf(&text, "bounds %d to %d, metrics %q\n", s.bounds.low, s.bounds.high, s.metrics)
	fmt.Fprintf(&text, "%d pods at first, %s, grace period %s, saturating %t, %s\n", s.running, s.sidecar, s.grace, s.saturates, cmp.Or(s.strategy, "default strategy"))
	fmt.Fprintf(&text, "slow scale-down %t\n", s.slowDown)
	if s.day > 0 {
		fmt.Fprintf(&text, "an ordinary day of %s: pods start in %s, warm-up %s, settling %s\n", s.day, s.startup, s.podWarmup(), s.settling)
	}
	if s.has(jobs) {
		fmt.Fprintf(&text, "a sample of jobs spans %s\n", s.jobsWindow)
	}
	if s.busyWait > 0 {
		fmt.Fprintf(&text, "a scale-down waits for long jobs for %s, and knows them by %s\n", s.busyWait, s.busyBy)
	}
	if s.canWake() {
		fmt.Fprintf(&text, "with a minimum of 0: minActiveReplicas %d\n", s.minActive)
	}
	if s.schedule.effect != "" {
		fmt.Fprintf(&text, "schedule: %s (%d), %s\n", s.schedule.effect, s.schedule.replicas, s.schedule.period)
	}
	fmt.Fprintf(&text, "%s, established pods %t\n", s.load, s.established)
	for _, e := range s.events {
		fmt.Fprintln(&text, e)
	}
	return text.String()
}

// filter returns the script with the events that keep accepts.
func (s *script) filter(keep func(event) bool) *script {
	reduced := *s
	reduced.events = slices.DeleteFunc(slices.Clone(s.events), func(e event) bool { return !keep(e) })
	return &reduced
}

// length is the time at which the day or the last event is over.
func (s *script) length() time.Duration {
	length := s.day
	for _, e := range s.events {
		length = max(length, e.at+e.lasts)
	}
	return length
}

func (s *script) loadAt(elapsed time.Duration) load {
	current := s.load
	for _, e := range s.events {
		if e.what == loadChanges && e.at <= elapsed {
			current = e.load
		}
	}
	return current
}

// active returns the first event of these kinds that is in effect.
func (s *script) active(elapsed time.Duration, kinds ...happening) (event, bool) {
	for _, e := range s.events {
		if e.activeAt(elapsed) && slices.Contains(kinds, e.what) {
			return e, true
		}
	}
	return event{}, false
}

// kill returns the script's kill of the operator without its number, or else the zero value.
func (s *script) kill() event {
	for _, e := range s.events {
		if e.what == operatorKilled {
			e.number = 0
			return e
		}
	}
	return event{}
}
