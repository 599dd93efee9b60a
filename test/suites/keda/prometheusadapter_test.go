//go:build release

package keda

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"example.com/platform/autoscale-operator/test/env/adapters"
)

// TestAdapter has a cluster of its own, because only one server can provide the external metrics API.
func TestAdapter(t *testing.T) {
	t.Parallel()
	cases := adapterCases()
	bed := startTestbed(t, cases)
	adapters.StartPrometheusAdapter(t, adapters.OnLoopback(bed.Cluster()), bed.PrometheusURL, "testdata/adapter.yaml", adapters.External, adapters.Custom)
	runCases(t, bed, cases)
}

func hpa(minimum int, metrics ...string) string {
	return fmt.Sprintf(`apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: $name, namespace: $namespace}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $name}
  minReplicas: %d
  maxReplicas: 6
  behavior: {%s}
  metrics: [{%s}]
`, minimum, noWindow, strings.Join(metrics, "}, {"))
}

const (
	perReplica = "target: {type: AverageValue, averageValue: '10'}"
	asAWhole   = "target: {type: Value, value: '10'}"
	ofSignalA  = "selector: {matchLabels: {signal: a}}"

	podsMetric      = "type: Pods, pods: {metric: {name: work_of_pod, " + ofSignalA + "}, " + perReplica + "}"
	objectTotal     = "type: Object, object: {describedObject: {apiVersion: v1, kind: Service, name: entry}, metric: {name: work, " + ofSignalA + "}, " + perReplica + "}"
	objectAverage   = "type: Object, object: {describedObject: {apiVersion: v1, kind: Service, name: $name}, metric: {name: work_per_replica, " + ofSignalA + "}, " + asAWhole + "}"
	externalAverage = "type: External, external: {metric: {name: work_per_replica, selector: {matchLabels: {signal: a, service: $name}}}, " + asAWhole + "}"
	cpuMetric       = "type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}"
)

func externalTotal(name string) string {
	return "type: External, external: {metric: {name: " + name + ", " + ofSignalA + "}, " + perReplica + "}"
}

func adapterCases() []twinCase {
	// The adapter turns NaN into 0 for a custom metric. For an external one it converts it to an integer, as it
	// does infinity, which on amd64 gives the lowest one.
	belowZero := apart(1, 3, negativeValue)
	custom := outcomes{zero: both(1), negative: belowZero, nan: both(1), infinite: belowZero, empty: both(3), failing: both(3), several: both(1)}
	external := custom
	external.nan = belowZero
	// For an AverageValue, the HPA takes a negative sum for an overflow.
	total, overflow := external, apart(6, 3, negativeValue)
	total.negative = overflow
	return slices.Concat(
		busyThenCalm("Pods", hpa(1, podsMetric)).withEachValue(custom, "a"),
		busyThenCalm("Object", hpa(1, objectTotal)).withEachValue(custom, "a"),
		settledThenCalm("Object of type Value", hpa(1, objectAverage)).withEachValue(custom, "a"),
		busyThenCalm("External", hpa(1, externalTotal("work"))).withEachValue(total, "a"),
		settledThenCalm("External of type Value", hpa(1, externalAverage)).withEachValue(external, "a"),
		[]twinCase{
			newCase("External in upper case", hpa(1, externalTotal("Work")), 2, both(3, a(25))),
			newCase("External with the advice for negative values", hpa(1, externalTotal("guarded_work")), 2,
				both(3, a(25)), both(1, set("a", nan)), both(3, a(25)), both(1, set("a", infinite)), both(1, set("a", negative)).forNow()),
			newCase("External that fails alongside cpu", hpa(1, externalTotal("work"), cpuMetric), 2, both(3, set("a", failing), cpu(1.25)), both(3, cpu(0))),
			newCase("External to zero", hpa(0, externalTotal("work")), 2, both(0, a(0)), both(3, a(25)), both(0, a(0))),
			newCase("External that fails at 0", hpa(0, externalTotal("work")), 1, both(0, a(0)), apart(0, 1, wakesOnFailure, set("a", failing)).after(5*time.Minute)),
			newCase("External that has just failed", hpa(1, externalTotal("work"), cpuMetric), 2,
				both(3, a(5), cpu(1.25)), apart(3, 1, lastValue, fail("a"), cpu(0))),
			newCase("External to zero alongside cpu", hpa(0, externalTotal("work"), cpuMetric), 1, both(2, a(15), cpu(0.2)), apart(1, 0, lastPod, a(0))),
			newCase("Object to zero", hpa(0, objectTotal), 2, both(0, a(0)), both(3, a(25)), both(0, set("a", nan))),
		},
	)
}
