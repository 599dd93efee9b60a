//go:build release

package keda

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"example.com/platform/autoscale-operator/test/env/adapters"
)

func TestKEDA(t *testing.T) {
	t.Parallel()
	cases := kedaCases()
	bed := startTestbed(t, cases)
	adapters.StartKEDA(t, adapters.OnLoopback(bed.Cluster()))
	runCases(t, bed, cases)
}

func kedaCases() []twinCase {
	return slices.Concat(cooldownCases(), cronCases(), prometheusCases(), resourceCases(), redisCases(), formulaCases(), activationCases(), fallbackCases(), pauseCases())
}

// scaledObject has at most 6 replicas. Its fields are parts of the manifest.
type scaledObject struct {
	minimum int
	// annotation follows "autoscaling.keda.sh/", and spec has further lines of the spec.
	annotation, spec string
	// By default, the cooldown is 20 s and there is no scale-down window.
	cooldown            int
	behavior, modifiers string
}

var (
	awake  = scaledObject{minimum: 1}
	toZero = scaledObject{}
)

func (s scaledObject) with(triggers ...string) string {
	if s.annotation != "" {
		s.annotation = "autoscaling.keda.sh/" + s.annotation
	}
	return fmt.Sprintf(`apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: $name, namespace: $namespace, annotations: {%s}}
spec:
  scaleTargetRef: {name: $name}
  minReplicaCount: %d
  maxReplicaCount: 6
  pollingInterval: 10
  cooldownPeriod: %d
  advanced:
    horizontalPodAutoscalerConfig: {behavior: {%s}}
    scalingModifiers: {%s}
  triggers: [{%s}]
  %s
`, s.annotation, s.minimum, cmp.Or(s.cooldown, 20), cmp.Or(s.behavior, noWindow), s.modifiers, strings.Join(triggers, "}, {"), s.spec)
}

const (
	noWindow   = "scaleDown: {stabilizationWindowSeconds: 0}"
	longWindow = "scaleDown: {stabilizationWindowSeconds: 90}"

	ignoresNull = "ignoreNullValues: 'true'"
	strict      = "ignoreNullValues: 'false'"

	cpuTrigger = "type: cpu, metricType: Utilization, metadata: {value: '50'}"
)

// prometheus returns a trigger for the query of a variable. Like that of redis, it asks for one replica for every 10.
func prometheus(variable string, metadata ...string) string {
	return fmt.Sprintf("type: prometheus, name: %[1]s, metadata: {serverAddress: '$prometheus', query: '$%[1]s', threshold: '10', %[2]s}", variable, strings.Join(metadata, ", "))
}

func redis(metadata ...string) string {
	return "type: redis, name: queue, metadata: {address: '$redis', listName: '$list', listLength: '10', " + strings.Join(metadata, ", ") + "}"
}

// cronZone is not a whole number of hours from UTC.
var cronZone = time.FixedZone("Asia/Kolkata", 5*3600+1800)

func cron(start, end string, replicas int) string {
	return fmt.Sprintf("type: cron, name: office, metadata: {timezone: %s, start: '$%s', end: '$%s', desiredReplicas: '%d'}", cronZone, start, end, replicas)
}

// busyThenCalm goes to 3 replicas, and in the end to 2.
func busyThenCalm(name, source string) twinCase {
	return newCase(name, source, 2, both(3, a(25)), both(2, a(15)))
}

// settledThenCalm is busyThenCalm for a target of type Value, and begins with 3 replicas. An AutoScaler's first two
// polls can be closer together than two scrapes, and the second would multiply the old average by the new pods.
func settledThenCalm(name, source string) twinCase {
	c := busyThenCalm(name, source)
	c.replicas = 3
	return c
}

// readAsZero is KEDA's way with values: a count for those that are 0 to it, and another for errors.
func readAsZero(onZero, onEmpty, onError step) outcomes {
	return outcomes{zero: onZero, negative: onZero, nan: onZero, infinite: onZero, empty: onEmpty, failing: onError, several: onError}
}

// strictly is readAsZero for ignoreNullValues: "false".
func strictly(onZero, onError step) outcomes {
	want := always(onError)
	want.zero, want.negative = onZero, onZero
	return want
}

func prometheusCases() []twinCase {
	return slices.Concat(
		busyThenCalm("prometheus", awake.with(prometheus("a"))).withEachValue(readAsZero(both(1), apart(1, 3, emptyResult), both(3)), "a"),
		busyThenCalm("prometheus without null values", awake.with(prometheus("a", strict))).withEachValue(strictly(both(1), both(3)), "a"),
		settledThenCalm("prometheus of type Value that ignores null values", awake.with("metricType: Value, "+prometheus("average", ignoresNull))).
			withEachValue(readAsZero(both(1), both(1), both(3)), "a"),
		[]twinCase{
			newCase("prometheus with a rate", awake.with(prometheus("rate")), 3,
				both(1, a(0)).lagging(30*time.Second), both(3, a(25)), both(2, a(15)).lagging(30*time.Second)),
			newCase("prometheus with the advice for an empty result", awake.with(prometheus("a")), 3,
				apart(1, 3, emptyResult), both(1, editProfile("spec: {onEmpty: Zero}")), both(2, a(15))),
			newCase("prometheus at the tolerance and the maximum", awake.with(prometheus("a")), 3, both(3, a(32)), both(4, a(34)), both(6, a(1e9))),
			newCase("two triggers of which one fails", awake.with(prometheus("a"), prometheus("b")), 2,
				both(3, a(15), b(25)), both(3, set("b", failing)), both(4, a(35)), both(1, a(5), b(5))),
			newCase("scaled to 0 by hand", awake.with(prometheus("a")), 1, both(2, a(15)), apart(2, 0, stoppedByHand, scaleToZero)),
			newCase("deployed with 0 replicas", awake.with(prometheus("a")), 1, both(2, a(15)), apart(2, 0, stoppedByDeploy, deployZero)),
		},
	)
}

func resourceCases() []twinCase {
	memory := func(metricType, metadata string) string {
		return "type: memory, metricType: " + metricType + ", metadata: {" + metadata + "}"
	}
	withoutRequests := func(name, trigger string) twinCase {
		c := newCase(name, awake.with(trigger), 2, both(2, cpu(0.1)), both(2, cpu(2)))
		c.withoutRequests = true
		return c
	}
	return []twinCase{
		newCase("cpu", awake.with(cpuTrigger), 2, both(3, cpu(1.25)), both(1, cpu(0)), both(2, cpu(0.75))),
		newCase("cpu of a container", awake.with("type: cpu, metricType: AverageValue, metadata: {value: 500m, containerName: app}"), 2, both(3, cpu(1.25)), both(1, cpu(0))),
		newCase("cpu without samples", awake.with(cpuTrigger), 3, both(3, cpu(1.25)), both(3, losePodMetrics, cpu(0))),
		newCase("cpu alone never goes to 0", toZero.with(cpuTrigger), 2, both(1, cpu(0)), both(1)),
		withoutRequests("cpu without requests", cpuTrigger),
		newCase("cpu while the queue is empty", toZero.with(cpuTrigger, prometheus("a")), 2,
			both(3, cpu(1.25), a(5)), apart(0, 3, busyPods, a(0)), both(0, cpu(0))),
		newCase("cpu without samples while the queue is empty", toZero.with(cpuTrigger, prometheus("a")), 2,
			both(2, a(15)), both(2, losePodMetrics), apart(0, 2, busyPods, a(0))),

		newCase("memory above its target", awake.with(memory("Utilization", "value: '30'")), 2, both(6)),
		newCase("memory below its target", awake.with(memory("AverageValue", "value: 2Gi")), 3, both(1)),
		newCase("memory without samples", awake.with(memory("Utilization", "value: '50'"), prometheus("a")), 3,
			both(3, a(25)), both(3, losePodMetrics, a(5))),
		withoutRequests("memory without requests", memory("Utilization", "value: '30'")),
		newCase("memory of an unknown container", awake.with(memory("Utilization", "value: '30', containerName: typo")), 2, both(2), both(2)),
		newCase("memory while the queue is empty", toZero.with(memory("Utilization", "value: '50'"), prometheus("a")), 2, both(3, a(25)), both(0, a(0))),
	}
}

func redisCases() []twinCase {
	return []twinCase{
		newCase("redis", awake.with(redis()), 2, both(3, list(25)), both(1, list(0)), both(2, list(15))),
		newCase("redis with a set in another database", awake.with(redis("databaseIndex: '2'")), 2,
			both(3, fill(2, "SADD", 25), list(55)), both(1, fill(2, "SADD", 0))),
		newCase("redis to zero", toZero.with(redis("activationListLength: '5'")), 0, both(0, list(5)), both(1, list(6)), both(3, list(25)), both(0, list(0))),
		newCase("redis that is down", toZero.with(redis()), 2, both(3, list(25)), both(3, stopRedis), both(2, startRedis, list(15))),
		newCase("redis that is down at 0", toZero.with(redis()), 0, both(0), apart(0, 1, wakesOnFailure, stopRedis), both(0, startRedis)),
		newCase("redis that is down, with a fallback", scaledObject{minimum: 1, spec: fallback(4, "static")}.with(redis()), 2,
			both(2, list(15)), apart(2, 4, redisOutage, stopRedis), both(3, startRedis, list(25))),
		newCase("redis that is down alongside another trigger", awake.with(redis(), prometheus("a")), 2,
			both(3, list(25), a(5)), both(3, stopRedis).forNow(), apart(3, 4, redisOutage, a(35))),
		newCase("redis that is down in a formula", scaledObject{minimum: 1, modifiers: formula("queue + a")}.with(redis(), prometheus("a")), 2,
			both(3, list(20), a(5)), both(3, stopRedis), apart(3, 4, lostQueue, a(35))),
	}
}

func cronCases() []twinCase {
	begins, ends := cron("soon", "later", 3), cron("earlier", "soon", 3)
	return []twinCase{
		newCase("cron begins", awake.with(begins), 2, both(1), both(3).soon()),
		newCase("cron begins at 0", toZero.with(begins), 0, both(0), both(3).soon()),
		newCase("cron begins while scale-ups are paused", scaledObject{minimum: 1, annotation: "paused-scale-out: 'true'"}.with(begins), 1, both(1), apart(1, 3, unpausedCron).soon()),
		newCase("cron ends", scaledObject{minimum: 1, behavior: longWindow}.with(ends), 1, both(3), both(1).soon().after(90*time.Second)),
		newCase("cron ends at 0", scaledObject{cooldown: 90}.with(ends), 0, both(3), both(0).soon().after(90*time.Second)),
		newCase("cron ends alongside a metric", scaledObject{minimum: 1, behavior: longWindow}.with(ends, prometheus("a")), 1,
			both(3, a(5)), apart(3, 1, endOfCron).soon().forNow(), both(1).forNow()),
		newCase("cron begins while a metric fails", awake.with(begins, prometheus("a")), 2, both(2, set("a", failing)), both(3).soon()),
		newCase("cron ends while a metric fails", awake.with(ends, prometheus("a")), 2, both(3, set("a", failing)), both(3).soon()),
		newCase("cron is a minimum within the maximum", awake.with(cron("earlier", "later", 2), prometheus("a")), 1, both(3, a(25)), both(2, set("a", nan))),
		newCase("cron above the maximum", awake.with(cron("earlier", "later", 50)), 5, both(6)),
		newCase("cron for 0 replicas", awake.with(cron("earlier", "later", 0)), 2, apart(2, 1, rejectedCron)),
		newCase("cron without a time zone", awake.with("type: cron, metadata: {start: '0 0 1 1 *', end: '1 0 1 1 *', desiredReplicas: '1'}"), 2, apart(2, 1, rejectedCron)),
	}
}

func formula(text string) string { return "target: '10', formula: '" + text + "'" }

func formulaCases() []twinCase {
	over := func(text string, metadata ...string) string {
		return scaledObject{minimum: 1, modifiers: formula(text)}.with(prometheus("a", metadata...), prometheus("b"))
	}
	sumToZero := scaledObject{modifiers: formula("a + b") + ", activationTarget: '8'"}.with(prometheus("a"), prometheus("b"))
	average := scaledObject{minimum: 1, modifiers: formula("average * 2") + ", metricType: Value"}
	return slices.Concat(
		newCase("a term of a formula", over("a + b"), 2, both(3, a(10), b(15)), both(1, a(2), b(3))).withEachValue(readAsZero(both(2), both(2), both(3)), "a"),
		newCase("a term without null values", over("a + b", strict), 2, both(3, a(10), b(15))).withEachValue(strictly(both(2), both(3)), "a"),
		newCase("all terms of a formula to zero", sumToZero, 2, both(2, a(10), b(5))).withEachValue(readAsZero(both(0), apart(0, 2, emptyResult), both(2)), "a", "b"),
		[]twinCase{
			newCase("a formula's activation", sumToZero, 0, both(0, a(4), b(4)), both(1, b(5)), both(0, a(0))),
			newCase("a formula that is negative", over("a - b"), 2, both(3, a(30), b(5)), apart(6, 1, negativeFormula, b(60))),
			newCase("a formula that divides", over("a / b"), 2, both(3, a(50), b(2)), apart(1, 3, divisionByZero, b(0)), both(1, a(0))),
			newCase("a formula with a condition", over("a > 20 && b < 1 ? a : min(a, b) + 10"), 2, both(3, a(25), b(0)), both(2, b(5)), both(1, set("a", nan))),
			newCase("a formula with functions", over("let c = count([a, b], {# > 1}); float(c) * ceil(mean([a, b])) + abs(-2 ** 2)"), 2, both(3, a(15), b(6)), both(2, b(1))),
			newCase("a formula of type Value", average.with(prometheus("average")), 3, both(3, a(12.5)), both(1, a(0)), both(2, a(7.5))),
			newCase("a formula alongside cpu", scaledObject{minimum: 1, modifiers: formula("a * 2")}.with(prometheus("a"), cpuTrigger), 2,
				both(3, a(2), cpu(1.25)), both(4, a(18))),
			newCase("a formula that leaves out a trigger", over("a * 2"), 2, both(3, a(12), b(55)), apart(3, 1, unusedTerm, set("b", failing), a(2))),
			newCase("a formula that leaves out a cron trigger", scaledObject{minimum: 1, modifiers: formula("a * 2")}.with(prometheus("a"), cron("earlier", "later", 3)), 2,
				apart(1, 3, unusedCron, a(2))),
		},
	)
}

func activationCases() []twinCase {
	above20 := prometheus("a", "activationThreshold: '20'")
	return slices.Concat(
		newCase("idle", toZero.with(prometheus("a")), 0, both(0, a(0)), both(2, a(15))).
			withEachValue(readAsZero(both(0), apart(0, 1, emptyResult), apart(0, 1, wakesOnFailure)), "a"),
		[]twinCase{
			newCase("activation", toZero.with(above20), 0, both(0, a(20)), both(3, a(21)), both(0, a(19))),
			newCase("activation with a minimum", awake.with(above20), 1, both(2, a(15))),
			newCase("activation by one of two triggers", toZero.with(above20, prometheus("b")), 0, both(0, a(15), b(0)), both(2, b(0.5)), both(0, b(0))),
			newCase("activation while another trigger fails", toZero.with(prometheus("a"), prometheus("b")), 0, both(2, a(15), set("b", failing)), both(2, a(0))),
			newCase("activation with an idle count of 0", scaledObject{minimum: 2, spec: "idleReplicaCount: 0"}.with(prometheus("a")), 0, both(2, a(5)), both(0, a(0)), both(3, a(25))),
			// KEDA sets the idle count at each poll, and its HPA restores the minimum at each sync.
			newCase("activation with an idle count of 1", scaledObject{minimum: 2, spec: "idleReplicaCount: 1"}.with(prometheus("a")), 3,
				both(3, a(25)), apart(1, 2, idleAboveZero, a(0)).flapping()),
			newCase("activation that is forced", scaledObject{annotation: "force-activation: 'true'"}.with(prometheus("a")), 2, both(1, a(0)), both(1)),
			newCase("activation that is forced at 0", scaledObject{annotation: "force-activation: 'true'"}.with(prometheus("a")), 0, apart(1, 0, alwaysActive, a(0))),
			newCase("activation below 0", toZero.with(prometheus("a", "activationThreshold: '-1'")), 0, apart(1, 0, alwaysActive, a(0))),
			newCase("activation after scaling to 0 by hand", toZero.with(prometheus("a")), 1, both(2, a(15)), apart(2, 0, stoppedByHand, scaleToZero)),
			newCase("activation after a deploy with 0 replicas", toZero.with(prometheus("a")), 1, both(2, a(15)), both(2, deployZero)),
		},
	)
}

func cooldownCases() []twinCase {
	const defaults = `{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: $name, namespace: $namespace},
  spec: {scaleTargetRef: {name: $name}, triggers: [{%s}]}}`
	const slowly = "scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Pods, value: 1, periodSeconds: 600}]}"
	trigger := prometheus("a")
	return slices.Concat(
		[]twinCase{
			newCase("the default cooldown", fmt.Sprintf(defaults, trigger), 2, both(3, a(25)), both(0, a(0)).after(5*time.Minute)),
			newCase("the default window", fmt.Sprintf(defaults, trigger), 2, both(3, a(25)), both(1, a(5)).after(5*time.Minute)),
			newCase("a cooldown that is longer than the window", scaledObject{cooldown: 120}.with(trigger), 2,
				both(3, a(25)), both(1, a(0)).forNow(), both(0).after(time.Minute)),
			newCase("a cooldown that work interrupts", scaledObject{cooldown: 90}.with(trigger), 1,
				both(1, a(5)), both(1, a(0)).forNow(), both(1, a(5)).forNow(), both(0, a(0)).after(90*time.Second)),
			newCase("a cooldown with slow scale-downs", scaledObject{behavior: slowly}.with(trigger), 3, both(3, a(25)), apart(0, 2, limitedScaleDown, a(0))),
			newCase("a cooldown without scale-downs", scaledObject{behavior: "scaleDown: {selectPolicy: Disabled}"}.with(trigger), 3,
				both(3, a(25)), apart(0, 3, limitedScaleDown, a(0))),
			newCase("no initial cooldown", scaledObject{cooldown: 120}.with(trigger), 1, apart(0, 1, initialCooldown, a(0)), both(0).after(time.Minute)),
			newCase("a long initial cooldown", scaledObject{spec: "initialCooldownPeriod: 120"}.with(trigger), 1, apart(1, 0, initialCooldown, a(0)), both(0).after(time.Minute)),
		},
		newCase("a cooldown that is shorter than the window", scaledObject{behavior: "scaleDown: {stabilizationWindowSeconds: 300}"}.with(prometheus("a", ignoresNull)), 2, both(2, a(15))).
			withEachValue(readAsZero(both(0), both(0), both(2)), "a"),
	)
}

func fallback(replicas int, behavior string) string {
	return fmt.Sprintf("fallback: {failureThreshold: 2, replicas: %d, behavior: %s}", replicas, behavior)
}

func fallbackCases() []twinCase {
	to := func(replicas int, behavior string) scaledObject {
		return scaledObject{minimum: 1, spec: fallback(replicas, behavior)}
	}
	fails, trigger := set("a", failing), prometheus("a")
	overFormula := func(behavior, modifiers string) string {
		return scaledObject{minimum: 1, spec: fallback(4, behavior), modifiers: modifiers}.with(trigger, prometheus("b"))
	}
	return slices.Concat(
		busyThenCalm("a fallback", to(4, "currentReplicasIfHigher").with(trigger)).withEachValue(readAsZero(both(1), apart(1, 4, emptyFallsBack), both(4).late(lateFallback)), "a"),
		[]twinCase{
			newCase("a fallback without null values", to(4, "static").with(prometheus("a", strict)), 2,
				both(2, a(15)), both(4, set("a", nan)).late(lateFallback), both(1, set("a", negative)), both(4, set("a", empty)).late(lateFallback)),
			newCase("a fallback after many failures", scaledObject{minimum: 1, spec: "fallback: {failureThreshold: 14, replicas: 4}"}.with(trigger), 2,
				both(2, a(15)), both(4, fails).after(time.Minute)),
			newCase("a fallback of type Value", to(4, "static").with("metricType: Value, "+prometheus("average")), 2, both(2, a(15)), both(4, fails).late(lateFallback)),
			newCase("a static fallback below the count", to(2, "static").with(trigger), 3, both(3, a(25)), apart(2, 3, loweringFallback, fails)),
			newCase("a fallback to 0", scaledObject{spec: fallback(0, "static")}.with(trigger), 3, both(3, a(25)), apart(1, 3, loweringFallback, fails)),
			newCase("a fallback to the current count", to(4, "currentReplicas").with(trigger), 3, both(3, a(25)), both(3, fails)),
			newCase("a fallback to the higher count", to(2, "currentReplicasIfHigher").with(trigger), 3, both(3, a(25)), both(3, fails)),
			newCase("a fallback to the lower count", to(2, "currentReplicasIfLower").with(trigger), 3, both(3, a(25)), apart(2, 3, loweringFallback, fails)),
			newCase("a fallback at 0", scaledObject{spec: fallback(3, "static")}.with(trigger), 0, both(0, a(0)), both(3, fails), both(0, a(0))),
			newCase("a fallback for one of two triggers", to(4, "static").with(trigger, prometheus("b")), 2,
				both(2, a(15), b(15)), apart(4, 2, partialFallback, fails), both(4, set("b", failing))),
			newCase("a fallback alongside cpu", to(4, "static").with(trigger, cpuTrigger), 2, both(2, a(15)), apart(4, 2, partialFallback, fails)),
			newCase("a fallback while scale-ups are paused", scaledObject{minimum: 1, spec: fallback(4, "static"), annotation: "paused-scale-out: 'true'"}.with(trigger), 2,
				both(2, a(15)), apart(2, 4, limitedFallback, fails)),
			newCase("a fallback for a formula", overFormula("static", formula("a + b")), 2, both(2, a(10), b(5)), both(4, fails).late(lateFallback)),
			newCase("a fallback for a formula with a fractional target", overFormula("static", "target: '9.5', formula: a + b"), 2,
				both(2, a(10), b(5)), apart(2, 4, ignoredFallback, fails)),
			newCase("a fallback within a formula", overFormula("scalingModifiers", formula("a ?? b")), 2, both(2, a(15), b(25)), apart(3, 2, formulaFallback, fails)),
		},
	)
}

func pauseCases() []twinCase {
	paused := func(minimum int, annotation string) string {
		return scaledObject{minimum: minimum, annotation: annotation}.with(prometheus("a", ignoresNull))
	}
	unpause := func(annotation string) action {
		return edit(original, "metadata: {annotations: {autoscaling.keda.sh/"+annotation+": null}}")
	}
	resume := edit(draft, "spec: {paused: null, pauseReason: null}")
	return slices.Concat(
		newCase("a pause", paused(0, "paused: 'true'"), 1, both(1, a(25))).withEachValue(always(both(1)), "a"),
		newCase("a pause of scale-downs", paused(0, "paused-scale-in: 'true'"), 1, both(2, a(15))).withEachValue(always(both(2)), "a"),
		[]twinCase{
			newCase("a pause that ends", paused(1, "paused: 'true'"), 1, both(1, a(25)), both(3, unpause("paused"), resume)),
			newCase("a pause at 0 that ends", paused(0, "paused: 'true'"), 0, both(0, a(15)), both(0, set("a", failing)), both(2, a(15), unpause("paused"), resume)),
			newCase("a pause that is off", paused(1, "paused: 'false'"), 1, both(3, a(25))),
			newCase("a pause at a count", paused(1, "paused-replicas: '2'"), 1, apart(2, 1, pausedReplicas, a(25)), both(3, unpause("paused-replicas"), resume)),
			newCase("a pause at a count of 0", paused(0, "paused-replicas: '0'"), 0, both(0, a(15)), both(2, unpause("paused-replicas"), resume)),
			newCase("a pause of scale-downs that ends", paused(1, "paused-scale-in: 'true'"), 3,
				both(3, a(5)), both(1, unpause("paused-scale-in"), edit(draft, "spec: {behavior: {scaleDown: {selectPolicy: Max}}}"))),
			newCase("a pause of scale-ups", paused(0, "paused-scale-out: 'true'"), 2,
				both(2, a(35)), both(0, set("a", nan)), apart(0, 1, pausedScaleOut, a(25))),
		},
	)
}
