package convert_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// kedaToZero returns a ScaledObject with KEDA's default minimum of 0, and further fields of the spec.
func kedaToZero(fields string, triggers ...string) string {
	return strings.Replace(keda(triggers...), "  minReplicaCount: 2\n", "  "+strings.ReplaceAll(fields, ", ", "\n  ")+"\n", 1)
}

func thresholds(a *v1alpha1.AutoScaler) []string {
	var all []string
	for _, m := range a.Spec.Metrics {
		all = append(all, m.ActivationThreshold)
	}
	return all
}

const (
	redisTrigger = "type: redis, metadata: {listName: jobs}"
	cpuOnly      = "type: cpu, metricType: Utilization, metadata: {value: '60'}"
)

func TestScaledObjectToZero(t *testing.T) {
	for name, tc := range map[string]struct{ fields, want string }{
		"has KEDA's defaults":                     {"", "{cooldownSeconds: 300}"},
		"keeps a cooldown of 0":                   {"minReplicaCount: 0, cooldownPeriod: 0", "{cooldownSeconds: 0}"},
		"keeps the minimum while it is active":    {"idleReplicaCount: 0, minReplicaCount: 3", "{cooldownSeconds: 300, minActiveReplicas: 3}"},
		"needs no active minimum of 1":            {"idleReplicaCount: 0, minReplicaCount: 1", "{cooldownSeconds: 300}"},
		"needs no initial cooldown that is short": {"initialCooldownPeriod: 60, cooldownPeriod: 90", "{cooldownSeconds: 90}"},
	} {
		t.Run(name, func(t *testing.T) {
			a, _, advice := drafted(t, kedaToZero(tc.fields, redisTrigger, cpuOnly))

			assert.Zero(t, a.Spec.MinReplicas)
			assertYAML(t, tc.want, a.Spec.ScaleToZero)
			assert.Equal(t, []string{"", "0"}, thresholds(a))
			review := []string{"while cpu asks"}
			if strings.Contains(tc.fields, "initialCooldownPeriod") {
				review = append(review, initialCooldown)
			}
			assertReview(t, advice, review...)
		})
	}
	t.Run("carries over the activation threshold of each trigger", func(t *testing.T) {
		a, _, _ := drafted(t, kedaToZero("",
			prometheusTrigger("a", "a", "activationThreshold: '0.5'"),
			"type: redis, metadata: {listName: jobs, activationListLength: '2'}",
			"type: kafka, metadata: {consumerGroup: g, activationLagThreshold: '3'}",
			"type: aws-sqs-queue, metadata: {queueURL: jobs, activationQueueLength: 4}",
			"type: rabbitmq, metricType: Value, metadata: {queueName: jobs, activationValue: '5'}",
		))
		assert.Equal(t, []string{"0.5", "2", "3", "4", "5"}, thresholds(a))
	})
	t.Run("takes the threshold of a formula from its activationTarget", func(t *testing.T) {
		a, _, _ := drafted(t, kedaToZero("", prometheusTrigger("a", "a", "activationThreshold: '9'"))+"  advanced: {scalingModifiers: {target: '4', activationTarget: '2', formula: a * 2}}\n")
		assert.Equal(t, []string{"2"}, thresholds(a))
	})
	t.Run("wakes on waiting messages when it scales on the publish rate", func(t *testing.T) {
		a, profiles, advice := drafted(t, kedaToZero("", "type: rabbitmq, metadata: {vhostName: shop, queueName: jobs, mode: MessageRate, value: '50', activationValue: '1'}"))
		require.Len(t, profiles, 2)
		assert.Equal(t, `sum(max by (vhost, queue) (rabbitmq_queue_messages{queue="jobs", vhost="shop"}))`, profiles[1].Spec.Query)
		assert.Equal(t, []string{"1", "1"}, thresholds(a))
		assert.Contains(t, advice, "targetPerReplica: 1T only wakes the workload")
	})
	t.Run("needs no metric for cron triggers", func(t *testing.T) {
		a, _, advice := drafted(t, kedaToZero("", cronTrigger("0 8 * * *", "0 18 * * *")))
		assert.Zero(t, a.Spec.MinReplicas)
		assert.Empty(t, a.Spec.Metrics)
		assertReview(t, advice)
	})
	t.Run("keeps the active minimum during a cron trigger", func(t *testing.T) {
		a, _, _ := drafted(t, kedaToZero("idleReplicaCount: 0, minReplicaCount: 8", cronTrigger("0 8 * * *", "0 18 * * *")))
		assert.EqualValues(t, 8, *a.Spec.Schedules[0].MinReplicas)
	})
	t.Run("warns that a disabled scale-down keeps it awake", func(t *testing.T) {
		_, _, advice := drafted(t, kedaToZero("", redisTrigger)+"  advanced: {horizontalPodAutoscalerConfig: {behavior: {scaleDown: {selectPolicy: Disabled}}}}\n")
		assert.Contains(t, advice, "Remove that setting to let the workload become idle")
	})
	t.Run("warns that a paused scale-out does not keep it idle", func(t *testing.T) {
		_, _, advice := drafted(t, withMetadata(kedaToZero("", redisTrigger), "{name: web, annotations: {"+pausedScaleOutAnnotation+": 'true'}}"))
		assert.Contains(t, advice, "still wakes an idle workload")
	})
	t.Run("polls at least as often as KEDA", func(t *testing.T) {
		for polling, want := range map[string]int32{"1": 5, "10": 10, "60": 15} {
			a, _, _ := drafted(t, kedaToZero("pollingInterval: "+polling, redisTrigger))
			assert.Equal(t, want, a.Spec.PollIntervalSeconds)
		}
	})
	t.Run("can wake after a pause at 0", func(t *testing.T) {
		a, _, _ := drafted(t, withMetadata(kedaToZero("", redisTrigger), "{name: web, annotations: {"+pausedReplicasAnnotation+": '0'}}"))
		assert.True(t, a.Spec.Paused)
		assert.Zero(t, a.Spec.MinReplicas)
	})
	t.Run("is kept awake by a schedule if a trigger is not translated", func(t *testing.T) {
		a, _, advice := drafted(t, kedaToZero("idleReplicaCount: 0, minReplicaCount: 2", redisTrigger, "type: azure-queue"))
		for _, at := range []string{"2027-03-28T00:00:00Z", "2027-10-31T23:59:59Z"} {
			assert.EqualValues(t, 2, minimumAt(t, a, at))
		}
		assert.Zero(t, a.Spec.MinReplicas, "it may be at 0 when it is handed over")
		assert.Contains(t, advice, "it would miss the work")
	})
	t.Run("warns that an empty result keeps it awake", func(t *testing.T) {
		_, _, advice := drafted(t, kedaToZero("", prometheusTrigger("a", "a", "")))
		assert.Contains(t, advice, "or it never scales to zero")
	})

	for name, tc := range map[string]struct {
		manifest, note string
		minimum        int32
	}{
		"a threshold is negative":   {kedaToZero("", prometheusTrigger("a", "a", "activationThreshold: '-1'")), "a negative activation threshold", 1},
		"activation is forced":      {withMetadata(kedaToZero("", redisTrigger), "{name: web, annotations: {"+forceActivationAnnotation+": 'true'}}"), "keeps it active", 1},
		"it has only a cpu trigger": {kedaToZero("", cpuOnly), "KEDA does not scale to zero on cpu and memory triggers alone", 1},
		"its idle count is above 0": {kedaToZero("idleReplicaCount: 1, minReplicaCount: 3", redisTrigger), "idleReplicaCount is 1", 3},
	} {
		t.Run("keeps a replica if "+name, func(t *testing.T) {
			a, _, advice := drafted(t, tc.manifest)

			assert.Equal(t, tc.minimum, a.Spec.MinReplicas)
			assert.Nil(t, a.Spec.ScaleToZero)
			assert.Equal(t, []string{""}, thresholds(a))
			assert.Contains(t, advice, tc.note)
		})
	}
}

func TestHPAToZero(t *testing.T) {
	const (
		external = "{type: External, external: {metric: {name: q}, target: {type: AverageValue, averageValue: 5}}}"
		pods     = "{type: Pods, pods: {metric: {name: rps}, target: {type: AverageValue, averageValue: 5}}}"
	)
	hpa := func(metrics ...string) string {
		return strings.Replace(hpaHead, "minReplicas: 2", "minReplicas: 0", 1) + "  metrics: [" + strings.Join(metrics, ", ") + "]\n"
	}
	for _, mode := range []string{"native", "profiles"} {
		t.Run("wakes on an external metric, with --metrics="+mode, func(t *testing.T) {
			a, _, _ := drafted(t, hpa(external), "--metrics="+mode)

			assert.Zero(t, a.Spec.MinReplicas)
			assert.Nil(t, a.Spec.ScaleToZero)
			assert.False(t, a.Spec.Paused)
			assert.Equal(t, []string{"0"}, thresholds(a))
		})
	}
	t.Run("warns that the last pod does not keep it awake", func(t *testing.T) {
		a, _, advice := drafted(t, hpa(pods, external))
		assert.Equal(t, []string{"", "0"}, thresholds(a))
		assert.Contains(t, advice, "keeps its last pod")
	})
	t.Run("leaves a workload stopped that someone scaled to 0", func(t *testing.T) {
		a, _, advice := drafted(t, hpa(external)+"status: {conditions: [{type: ScalingActive, status: 'False', reason: ScalingDisabled}]}\n")
		assert.True(t, a.Spec.Paused)
		assert.Contains(t, advice, "Someone has scaled the workload to 0")
	})
	t.Run("keeps a replica if nothing could wake it", func(t *testing.T) {
		a, _, advice := drafted(t, hpa(pods))
		assert.EqualValues(t, 1, a.Spec.MinReplicas)
		assert.Contains(t, advice, "needs an Object or External metric")
	})
	t.Run("keeps a replica if a drafted query needs pods", func(t *testing.T) {
		a, _, advice := drafted(t, hpa(pods, external), "--metrics=profiles")
		assert.EqualValues(t, 1, minimumAt(t, a, "2027-01-01T12:00:00Z"))
		assert.Contains(t, advice, "has no data without pods")
	})
}
