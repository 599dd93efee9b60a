//go:build release

package lifecycle

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"
)

const (
	// blockSize is the number of consecutive seeds that agree on the faults that can affect every service.
	// Every other block has none, so that an operator that mishandles them cannot hide its other bugs.
	blockSize = 250
	// lastEvent is the latest time at which an event begins, and lastFault that at which a fault ends, except in an incident.
	lastEvent = 68 * time.Second
	lastFault = 75 * time.Second
	// mostSteps and mostLoads limit what a script costs.
	mostSteps, mostLoads = 5, 4
)

// dice draws the parts of a script.
type dice struct {
	*rand.Rand
	setup *setup
	// disturbed is set in the blocks in which the operator is killed and metrics are throttled.
	disturbed bool
	// end is the time at which the last fault ends.
	end time.Duration
}

func oneOf[T any](d dice, choices ...T) T { return choices[d.IntN(len(choices))] }

func someOf[T any](d dice, n int, choices []T) []T {
	chosen := make([]T, n)
	for i := range chosen {
		chosen[i] = oneOf(d, choices...)
	}
	return chosen
}

func (d dice) chance(percent int) bool { return d.IntN(100) < percent }

func (d dice) seconds(low, high int) time.Duration {
	return time.Duration(low+d.IntN(high-low+1)) * time.Second
}

// draw returns the script of a seed. In a script that drew from all events, each would cut short the effect of
// the last. So a script first draws a few kinds of steps and faults, and then repeats those (swarm testing).
func draw(seed uint64) *script {
	s := &script{seed: seed}
	d := dice{Rand: rand.New(rand.NewPCG(seed, 0)), setup: &s.setup, disturbed: seed/blockSize%2 == 1}
	switch percentile := d.IntN(100); {
	case percentile < incidentPercent:
		d.end = oneOf(d, shortIncident, shortIncident, longIncident)
		d.drawIncident(s)
	case percentile < incidentPercent+dayPercent:
		d.end = longIncident
		d.drawDay(s)
	default:
		d.end = lastFault
		d.drawLifecycle(s)
		if s.tool == serverSideApply && seed%3 == 0 {
			s.tool = fluxLibrary
		}
	}
	if d.disturbed {
		at := []time.Duration{25 * time.Second, time.Minute}[seed/blockSize/2%2]
		s.events = append(s.events, event{what: operatorKilled, at: at, lasts: 5 * time.Second})
		if s.busyWait == mediumBusyWait {
			s.busyWait = takeoverBusyWait
		}
	}
	slices.SortStableFunc(s.events, func(a, b event) int { return cmp.Compare(a.at, b.at) })
	for i := range s.events {
		s.events[i].number = i + 1
	}
	return s
}

// drawLifecycle draws a service to which people do many things in a short time.
func (d dice) drawLifecycle(s *script) {
	d.drawSetup()
	d.drawPods()
	if s.scaler != autoScaler {
		s.events = append(s.events, event{what: toAutoScaler})
	}
	type mix struct{ steps, faults int }
	kinds := oneOf(d, mix{0, 0}, mix{0, 1}, mix{0, 1}, mix{0, 1}, mix{0, 2}, mix{1, 1}, mix{2, 0}, mix{2, 0}, mix{3, 0}, mix{2, 1}, mix{3, 2})
	s.events = slices.Concat(s.events, d.loads(), d.steps(someOf(d, kinds.steps, d.moves())))
	for _, what := range someOf(d, kinds.faults, d.faults()) {
		s.events = append(s.events, d.spells(what)...)
	}
	if s.kind != opaqueKind && len(s.metrics) > 0 && d.chance(20) {
		d.addLongJobs(s)
	}
}

func (d dice) drawPods() {
	s := d.setup
	s.sidecar = oneOf(d, noSidecar, noSidecar, plainSidecar, nativeSidecar)
	s.grace = oneOf(d, 0, 0, 0, 3*time.Second, 8*time.Second)
	switch {
	case s.kind == deployment:
		s.strategy = oneOf(d, defaultStrategy, defaultStrategy, defaultStrategy, oneUpOneDown, oneUpOneDown, oneUp, oneUp, noSurge, fullSurge, recreate)
	case s.kind.isStatefulSet():
		s.strategy = oneOf(d, defaultStrategy, defaultStrategy, defaultStrategy, onDelete, partitioned)
	}
}

func (d dice) drawBusySignal() {
	d.setup.busyBy = oneOf(d, oneGauge, twoGauges, busyCPU)
	if d.setup.busyBy == busyCPU && d.setup.has(cpu) {
		d.setup.busyBy = oneGauge
	}
}

func (d dice) brokenRelease() event {
	if !d.setup.kind.rolls() {
		return event{what: deploy}
	}
	return event{what: deployBroken, defect: oneOf(d, crashes, crashes, cannotPull, neverReady, rejected)}
}

func (d dice) drawSetup() {
	s := d.setup
	s.kind = oneOf(d, deployment, deployment, deployment, statefulSet, statefulSet, orderedStatefulSet, customKind, opaqueKind)
	s.tool = serverSideApply
	if d.chance(12) { // A call of Helm costs half as much as the rest of a script.
		s.tool = oneOf(d, helmServerSide, helmThreeWay)
	}
	d.drawMetrics()
	if len(s.metrics) == 0 || d.chance(15) {
		d.drawSchedule()
	}
	s.minActive = oneOf[int32](d, 1, 1, 2)
	s.bounds = d.bounds()
	s.scaler = oneOf(d, autoScaler, autoScaler, autoScaler, autoScaler, hpa, noScaler)
	if s.scaler == hpa && s.kind == opaqueKind {
		s.scaler = noScaler // An HPA needs a selector.
	}
	s.replicas = oneOf(d, unset, unset, unset, 1, 3)
	if s.scaler == autoScaler && s.bounds.low == 0 && d.chance(25) {
		s.replicas = 0
	}
	s.established = d.chance(50)
}

func (d dice) drawMetrics() {
	s := d.setup
	if d.chance(4) {
		return
	}
	queue := oneOf(d, externalQueue, objectQueue, prometheusQueue)
	traffic := oneOf(d, cpu, cpu, jobs, jobs, latency)
	if s.kind == opaqueKind {
		traffic = latency
	}
	s.metrics = oneOf(d, []metric{traffic}, []metric{queue}, []metric{traffic, queue}, []metric{traffic, queue})
	if s.kind != opaqueKind && d.chance(25) {
		s.metrics = append(s.metrics, memory)
	}
	s.jobsWindow = sampleInterval
	if s.has(jobs) && d.chance(30) {
		s.jobsWindow = longWindow
	}
}

func (d dice) drawSchedule() {
	s := &d.setup.schedule
	s.effect, s.period = floor, ends
	if len(d.setup.metrics) > 0 {
		s.effect = oneOf(d, floor, floor, floor, ceiling, freezeDown, freezeAll)
	}
	if s.effect == floor || s.effect == ceiling {
		s.replicas, s.period = oneOf[int32](d, 2, 3), oneOf(d, always, begins, ends, ends)
	}
}

// bounds often returns the lowest maximum that is valid.
func (d dice) bounds() bounds {
	b := bounds{low: oneOf[int32](d, 1, 1, 2), high: oneOf[int32](d, 1, 4, 8, 8)}
	if d.setup.canWake() && d.chance(85) {
		b.low = 0
	}
	b.high = max(b.high, b.low, d.setup.minActive)
	return b
}

// loads sets the first load, and returns its changes. The load moves among two or three levels, and stays at each
// either for less than the scale-down window or for long enough that the count follows.
func (d dice) loads() []event {
	levels := []int32{oneOf[int32](d, 0, 1), oneOf[int32](d, 3, 4, 5)}
	if d.setup.bounds.low == 0 && d.chance(70) {
		levels[0] = 0
	}
	if d.chance(30) {
		levels = append(levels, 2)
	}
	other := func(level int32) int32 {
		return oneOf(d, slices.DeleteFunc(slices.Clone(levels), func(l int32) bool { return l == level })...)
	}
	movesTogether := !d.setup.hasQueue() || !d.setup.has(cpu, jobs, latency) || d.chance(35)
	next := func(l load) load {
		switch {
		case movesTogether:
			level := other(l.queue)
			return load{level, level}
		case d.chance(35):
			return load{other(l.traffic), l.queue}
		}
		return load{l.traffic, other(l.queue)}
	}
	d.setup.load = load{oneOf(d, levels...), oneOf(d, levels...)}
	if movesTogether {
		d.setup.load.traffic = d.setup.load.queue
	}

	var changes []event
	current, bursty := d.setup.load, d.chance(40)
	for at := d.seconds(5, 25); at <= lastEvent && len(changes) < mostLoads; {
		current = next(current)
		changes = append(changes, event{what: loadChanges, at: at, load: current})
		if bursty && current.queue != levels[0] {
			at += d.seconds(6, 9)
		} else {
			at += d.seconds(22, 36)
		}
	}
	if d.chance(30) {
		changes = append(changes, event{what: loadChanges, at: lastFault, load: next(current)})
	}
	return changes
}

// addLongJobs also makes the load begin high, and fall when the operator must know of the jobs.
func (d dice) addLongJobs(s *script) {
	s.busyWait = oneOf(d, shortBusyWait, longBusyWait, longBusyWait, longBusyWait)
	d.drawBusySignal()
	high, low := oneOf[int32](d, 4, 5), oneOf[int32](d, 0, 1, 2)
	fall := event{what: loadChanges, at: d.seconds(22, 36), load: load{low, low}}
	s.load = load{high, high}
	s.events = slices.DeleteFunc(s.events, func(e event) bool { return e.what == loadChanges && e.at < fall.at+2*window })
	s.events = slices.Concat(s.events, []event{fall}, d.spells(longJobs))
}

// move returns a step, and perhaps the one with which people follow it up.
type move func() []event

func (d dice) moves() []move {
	one := func(e event) []event { return []event{e} }
	perhapsThen := func(percent int, first, next event) []event {
		if d.chance(percent) {
			return []event{first, next}
		}
		return one(first)
	}
	byHand := func() []event { return one(event{what: scaleByHand, replicas: oneOf[int32](d, 0, 0, 0, 1, 3)}) }
	handOver := func() []event {
		away := oneOf(d,
			event{what: toHPA}, event{what: toDryRun}, event{what: rollBackToFirst},
			event{what: toFixedCount, replicas: oneOf[int32](d, 1, 3)},
		)
		return perhapsThen(60, away, event{what: toAutoScaler})
	}
	return []move{
		byHand, byHand, handOver, handOver,
		func() []event {
			return one(oneOf(d, event{what: deploy}, d.brokenRelease(), event{what: rollBack}, event{what: deployBounds, bounds: d.bounds()}))
		},
		func() []event { return one(event{what: deployReplicas, replicas: oneOf(d, unset, 0, 0, 0, 1, 3)}) },
		func() []event {
			return perhapsThen(85, event{what: pause, replicas: oneOf(d, unset, 0, 0, 1, 5)}, event{what: resume})
		},
		func() []event {
			return one(event{what: pause, replicas: oneOf(d, unset, 0, 0, 0, 5), lasts: d.seconds(12, 20)})
		},
		func() []event { return perhapsThen(60, event{what: deleteAutoScaler}, event{what: deploy}) },
		func() []event { return one(event{what: oneOf(d, replace, replace, rename)}) },
	}
}

// steps goes through the moves again and again. A step comes before the operator can react to the last one, just
// after that, or when the count has settled.
func (d dice) steps(moves []move) []event {
	var steps []event
	at := d.seconds(5, 25)
	for i := 0; len(moves) > 0 && len(steps) < mostSteps && at <= lastEvent; i++ {
		for _, e := range moves[i%len(moves)]() {
			e.at = min(at, lastEvent)
			steps = append(steps, e)
			at += oneOf(d, d.seconds(0, 2), d.seconds(5, 10), d.seconds(16, 24), d.seconds(16, 24))
		}
	}
	return steps
}

// faults returns those that can affect the service, the likelier ones more than once.
func (d dice) faults() []happening {
	s := d.setup
	kinds := slices.Concat(
		slices.Repeat([]happening{podsPending, podsSlow, podsUnready}, 3),
		[]happening{podsCrash, drain, metricsFail, metricsHang, metricsLag, metricsStale}, writeFaults,
	)
	if s.has(cpu, jobs, memory) {
		kinds = append(kinds, podsUnscraped)
	}
	if s.sidecar != noSidecar {
		kinds = append(kinds, sidecarsCrash)
	}
	// A custom resource's pods cannot always be told from a Job's.
	if s.has(cpu, jobs) && s.kind != customKind {
		kinds = append(kinds, jobRuns, jobRuns)
	}
	if s.has(jobs) {
		kinds = append(kinds, slices.Repeat([]happening{podsBusy}, 6)...)
	}
	if d.disturbed {
		kinds = append(kinds, metricsThrottle, metricsThrottle)
	}
	return kinds
}

// spells returns the times at which a fault is in effect: throughout the script, or once or twice.
func (d dice) spells(what happening) []event {
	e := event{what: what, lasts: d.end}
	isPodFault := slices.Contains(podFaults, what) || what == longJobs || what == drain
	if isPodFault {
		e.pods = oneOf(d, slots{0, 0}, slots{0, 1}, slots{1, lastSlot}, slots{2, lastSlot}, slots{0, lastSlot})
	}
	switch what {
	case podsSlow:
		e.pods = slots{0, lastSlot}
	case longJobs:
		// Kubernetes removes the newest pods first.
		e.pods = oneOf(d, e.pods, slots{1, 1}, slots{2, 2}, slots{3, 3}, slots{2, 3})
	}
	if isPodFault && d.chance(60) || d.chance(10) {
		return []event{e}
	}
	var spells []event
	for e.at = d.seconds(2, 40); e.at <= lastEvent && len(spells) < 2; e.at += e.lasts + d.seconds(5, 30) {
		e.lasts = min(d.seconds(10, 50), d.end-e.at)
		spells = append(spells, e)
	}
	return spells
}
