package convert_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// keda returns a ScaledObject that does not scale to zero.
const (
	pausedAnnotation          = "autoscaling.keda.sh/paused"
	pausedReplicasAnnotation  = "autoscaling.keda.sh/paused-replicas"
	pausedScaleInAnnotation   = "autoscaling.keda.sh/paused-scale-in"
	pausedScaleOutAnnotation  = "autoscaling.keda.sh/paused-scale-out"
	forceActivationAnnotation = "autoscaling.keda.sh/force-activation"
)

func keda(triggers ...string) string {
	return kedaHead + "  minReplicaCount: 2\n  triggers:\n  - {" + strings.Join(triggers, "}\n  - {") + "}\n"
}

func prometheusTrigger(name, query, more string) string {
	return "type: prometheus, name: '" + name + "', metadata: {serverAddress: 'http://prometheus:9090', query: '" + query + "', threshold: '100', " + more + "}"
}

func TestResourceTriggers(t *testing.T) {
	a, _, advice := drafted(t, keda(
		"type: cpu, metadata: {type: Utilization, value: 60}",
		"type: memory, name: heap, metricType: AverageValue, metadata: {value: 512Mi, containerName: app}",
	))

	assertYAML(t, `
- {name: cpu, type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}
- {name: heap, type: ContainerResource, containerResource: {name: memory, container: app, target: {type: AverageValue, averageValue: 512Mi}}}`, a.Spec.Metrics)
	assert.Equal(t, []int32{2, 100}, []int32{a.Spec.MinReplicas, a.Spec.MaxReplicas})
	assertReview(t, advice)
}

func TestPrometheusTrigger(t *testing.T) {
	t.Run("becomes a profile", func(t *testing.T) {
		a, profiles, advice := drafted(t, keda("metricType: Value, "+prometheusTrigger("rps", `avg(rate(hits{namespace="production", app="web"}[8d]))`, "timeout: '1500', ignoreNullValues: 'true'")))

		assertYAML(t, `{endpoint: main, query: 'avg(rate(hits{namespace=$namespace, app=$target}[8d]))', semantics: PerReplicaAverage,
  allowedNamespaces: [production], onEmpty: Zero, timeoutSeconds: 2, maxRangeSeconds: 691200}`, profiles[0].Spec)
		assertYAML(t, "[{name: rps, type: Prometheus, metricProfileRef: "+profiles[0].Name+", targetPerReplica: '100'}]", a.Spec.Metrics)
		assert.Contains(t, advice, `endpoint "main" for the serverAddress http://prometheus:9090`)
		assertReview(t, advice)
	})
	t.Run("does not read an empty result as 0 unless the trigger says so", func(t *testing.T) {
		_, profiles, advice := drafted(t, keda(prometheusTrigger("a", "a", ""), prometheusTrigger("b", "b", "ignoreNullValues: 'False'")))
		assert.Empty(t, profiles[0].Spec.OnEmpty+profiles[1].Spec.OnEmpty)
		assert.Contains(t, advice, "empty result of trigger a")
		assert.NotContains(t, advice, "empty result of trigger b")
	})
	t.Run("leaves a sum of rates as it is, and guards any other query against NaN", func(t *testing.T) {
		for query, isKept := range map[string]bool{
			`sum by (a) (rate(b{c="}-/"}[1m])) * 60 or vector(0)`: true,
			`sum(rate(a[1m])) / sum(rate(b[1m]))`:                 false,
			`sum(rate(a[1m])) - 1`:                                false,
			`sum(maximum)`:                                        false,
		} {
			_, profiles, _ := drafted(t, keda(prometheusTrigger("a", query, "")))
			assert.Equal(t, isKept, profiles[0].Spec.Query == query, query)
		}
	})
	t.Run("says so if the query cannot be guarded", func(t *testing.T) {
		for _, query := range []string{"scalar(a)", strings.Repeat("a", 3000)} {
			_, profiles, advice := drafted(t, keda(prometheusTrigger("a", query, "ignoreNullValues: 'true'")))
			assert.Equal(t, query, profiles[0].Spec.Query)
			assertReview(t, advice, "negative value or NaN")
		}
	})
	t.Run("gives another tenant its own endpoint, and prints no secrets", func(t *testing.T) {
		tenant := prometheusTrigger("b", "b", "namespace: team, customHeaders: 'X-Scope-OrgID=secret,X-Key=secret', queryParameters: token=secret, authModes: bearer")
		manifest := keda(prometheusTrigger("a", "a", ""), "authenticationRef: {name: login}, "+tenant)
		_, profiles, advice := drafted(t, strings.ReplaceAll(manifest, "//prometheus:9090", "//user:secret@prometheus:9090/a?secret#secret"))

		assert.Equal(t, []string{"main", "main-2"}, []string{profiles[0].Spec.Endpoint, profiles[1].Spec.Endpoint})
		for _, want := range []string{"params: {namespace: [team]}", "customHeaders (X-Scope-OrgID, X-Key)", "queryParameters (token)", "authModes, authenticationRef login"} {
			assert.Contains(t, advice, want)
		}
		assert.NotContains(t, advice, "secret")
		assert.NotContains(t, convert.RedactAddress("user:secret@prometheus:9090"), "secret")
	})
	t.Run("keeps the workload's name where $target would not be confined to a namespace", func(t *testing.T) {
		for query, want := range map[string]string{
			`a{app="web"}`: `a{app="web"}`,
			`a{namespace="production", app="web"} / b{app="web"}`: `a{namespace=$namespace, app="web"} / b{app="web"}`,
			`a{namespace="ingress", app="web"}`:                   `a{namespace="ingress", app=$target}`,
		} {
			assert.Equal(t, want, convert.WithPlaceholders(query, "production", "web"))
		}
	})
	t.Run("puts placeholders only where they render to the same query", func(t *testing.T) {
		for _, query := range []string{`a{app!="web", app=~"web", b="web-2"}`, "a{b=`app=\"web\"`}", `a # app="web"`, `a{namespace="web"}`} {
			assert.Equal(t, query, convert.WithPlaceholders(query, "production", "web"))
		}
	})
}

func TestProfileNames(t *testing.T) {
	long := strings.Repeat("checkout-", 8) + "api"
	seen := map[string]bool{}
	for _, tc := range []struct{ metadata, query string }{
		{"{name: " + long + ", namespace: payments}", "a"},
		{"{name: " + long + "2, namespace: payments}", "a"},
		{"{name: b-c, namespace: a}", "a"},
		{"{name: b.c, namespace: a}", "a"},
		{"{name: c, namespace: a-b}", "a"},
		{"{name: web}", "a"},
		{"{name: web}", "b"},
	} {
		_, profiles, _ := drafted(t, withMetadata(keda(prometheusTrigger("", tc.query, ""), prometheusTrigger("", tc.query, "")), tc.metadata))
		require.Len(t, profiles, 2)
		for _, p := range profiles {
			assert.False(t, seen[p.Name], "%s is taken", p.Name)
			seen[p.Name] = true
		}
	}
}

func TestPauses(t *testing.T) {
	for annotation, tc := range map[string]struct {
		paused   bool
		behavior string
	}{
		"paused-replicas: '3'":     {true, "null"},
		"paused: 'true'":           {true, "null"},
		"paused: ''":               {true, "null"},
		"paused: 'false'":          {false, "null"},
		"paused-scale-in: 'true'":  {false, "{scaleDown: {selectPolicy: Disabled}}"},
		"paused-scale-out: 'true'": {false, "{scaleUp: {selectPolicy: Disabled}}"},
		"paused-scale-in: 'false'": {false, "null"},
	} {
		t.Run(annotation, func(t *testing.T) {
			a, _, advice := drafted(t, withMetadata(kedaHead+cpuTrigger, "{name: web, annotations: {autoscaling.keda.sh/"+annotation+"}}"))

			assert.Equal(t, tc.paused, a.Spec.Paused)
			assert.Equal(t, tc.paused, strings.Contains(advice, "The ScaledObject is paused"))
			assertYAML(t, tc.behavior, a.Spec.Behavior)
		})
	}
}

func TestFallback(t *testing.T) {
	const floor, lowers = "{floorReplicas: 6, afterSeconds: 15}", "KEDA also lowers the count"
	for behavior, tc := range map[string]struct {
		want   string
		review []string
	}{
		"":                        {floor, []string{lowers}},
		"static":                  {floor, []string{lowers}},
		"currentReplicasIfHigher": {floor, nil},
		"currentReplicas":         {"null", nil},
		"currentReplicasIfLower":  {"null", []string{"is not translated"}},
	} {
		t.Run("behavior "+behavior, func(t *testing.T) {
			a, _, advice := drafted(t, keda(prometheusTrigger("a", "a or vector(0)", ""))+"  fallback: {failureThreshold: 5, replicas: 6, behavior: '"+behavior+"'}\n")

			assertYAML(t, tc.want, a.Spec.Fallback)
			assertReview(t, advice, tc.review...)
		})
	}
	const kafkaTrigger = "type: kafka, metadata: {consumerGroup: g}"
	raising := func(threshold int) string {
		return fmt.Sprintf("  fallback: {failureThreshold: %d, replicas: 6, behavior: currentReplicasIfHigher}\n", threshold)
	}
	t.Run("counts the age of the last valid sample toward its delay", func(t *testing.T) {
		for threshold, want := range map[int][]int32{0: {15, 15}, 3: {25, 15}, 7: {0, 20}, 29: {0, 240}} {
			a, _, _ := drafted(t, keda(kafkaTrigger)+raising(threshold))
			assert.Equal(t, want, []int32{a.Spec.Metrics[0].MaxAgeSeconds, a.Spec.Fallback.AfterSeconds}, "after %d failures", threshold)
		}
	})
	t.Run("says so if KEDA is sooner", func(t *testing.T) {
		_, _, advice := drafted(t, keda(kafkaTrigger)+raising(3))
		assertReview(t, advice, "KEDA falls back about 40 s .* can take 60 s")
	})
	const overQueue = "  advanced: {scalingModifiers: {target: '%s', formula: jobs * 2}}\n"
	for name, tc := range map[string]struct {
		manifest string
		review   []string
	}{
		"an empty query":      {keda(prometheusTrigger("a", "a", "")), []string{"empty result of trigger a", "fallback while a query is empty"}},
		"an empty formula":    {keda(prometheusTrigger("jobs", "a", "")) + fmt.Sprintf(overQueue, "4"), []string{emptyFormula, "fallback while a query is empty"}},
		"Redis":               {keda(redisTrigger), []string{redisOutage}},
		"a whole target":      {keda("name: jobs, "+kafkaTrigger) + fmt.Sprintf(overQueue, "4"), nil},
		"a fractional target": {keda("name: jobs, "+kafkaTrigger) + fmt.Sprintf(overQueue, "4.5"), []string{"KEDA ignores the fallback"}},
		"paused scale-ups":    {withMetadata(keda(kafkaTrigger), "{name: web, annotations: {"+pausedScaleOutAnnotation+": 'true'}}"), []string{"in one step"}},
	} {
		t.Run("names what differs for "+name, func(t *testing.T) {
			_, _, advice := drafted(t, tc.manifest+raising(5))
			assertReview(t, advice, tc.review...)
		})
	}
	t.Run("does not apply to CPU", func(t *testing.T) {
		a, _, _ := drafted(t, kedaHead+cpuTrigger+"  fallback: {failureThreshold: 4, replicas: 6}\n")
		assert.Nil(t, a.Spec.Fallback)
	})
}

func TestQueues(t *testing.T) {
	for name, tc := range map[string]struct{ trigger, query, target, note string }{
		"RabbitMQ over AMQP counts ready messages": {
			"type: rabbitmq, metadata: {host: 'amqps://user:secret@mq/shop%2Feu', queueName: orders, queueLength: '7'}",
			`sum(max by (vhost, queue) (rabbitmq_queue_messages_ready{queue="orders", vhost="shop/eu"}))`, "7", "rabbitmq_prometheus",
		},
		"RabbitMQ over HTTP counts all messages": {
			"type: rabbitmq, metadata: {host: 'http://mq:15672', queueName: ^orders, useRegex: 'true', operation: max, mode: QueueLength, value: '0.5'}",
			`max(max by (vhost, queue) (rabbitmq_queue_messages{queue=~".*(?:^orders).*", vhost="/"}))`, "0.5", "belong in the exporter: host",
		},
		"RabbitMQ with its host in a Secret": {
			"type: rabbitmq, authenticationRef: {name: mq}, metadata: {queueName: orders}",
			`sum(max by (vhost, queue) (rabbitmq_queue_messages{queue="orders"}))`, "20", "protocol of trigger rabbitmq-0 is unknown",
		},
		"RabbitMQ's publish rate": {
			"type: rabbitmq, metadata: {vhostName: shop, queueName: orders, mode: MessageRate, value: '50'}",
			`sum(sum by (queue_vhost, queue) (rate(rabbitmq_queue_messages_published_total{queue="orders", queue_vhost="shop"}[2m])))`, "50", "per open channel",
		},
		"Kafka with idle consumers": {
			"type: apache-kafka, metadata: {consumerGroup: g, topic: 'a.1,b', partitionLimitation: '1,3-5', allowIdleConsumers: 'true'}",
			`sum(max by (topic, partition) (clamp_min(kafka_consumergroup_lag{consumergroup="g", topic=~"a\\.1|b", partition=~"1|3|4|5"}, 0)))`, "10", "kafka_exporter",
		},
		"Kafka with its group in the environment": {
			"type: kafka, metadata: {consumerGroupFromEnv: GROUP, lagThreshold: '50'}",
			`50 * scalar(count(max by (topic, partition) (clamp_min(kafka_consumergroup_lag{consumergroup="VALUE_OF_GROUP"}, 0))))`, "50", "Replace VALUE_OF_GROUP",
		},
		"a Redis list": {
			"type: redis-sentinel, metadata: {listName: jobs, databaseIndex: '2', password: secret}", `redis_key_size{db="db2", key="jobs"}`, "5", "redis_exporter",
		},
		"SQS with messages in flight": {
			"type: aws-sqs-queue, metadata: {queueURL: 'https://sqs.example/1/jobs.fifo', awsRegion: eu-west-1}",
			`+ max(aws_sqs_approximate_number_of_messages_not_visible_average{dimension_QueueName="jobs.fifo", region="eu-west-1"})`, "5", "YACE",
		},
	} {
		t.Run(name, func(t *testing.T) {
			a, profiles, advice := drafted(t, keda(tc.trigger))

			require.Len(t, profiles, 1)
			assert.Contains(t, profiles[0].Spec.Query, tc.query)
			assert.Equal(t, v1alpha1.SemanticsTotal, profiles[0].Spec.Semantics)
			assert.Equal(t, tc.target, a.Spec.Metrics[0].TargetPerReplica)
			assert.Contains(t, advice, tc.note)
			assert.NotContains(t, advice, "secret")
		})
	}
	t.Run("an unknown trigger next to a known one is reported", func(t *testing.T) {
		a, _, advice := drafted(t, keda("type: azure-queue", prometheusTrigger("a", "a", "")))
		assert.Len(t, a.Spec.Metrics, 1)
		assert.Contains(t, advice, "Trigger azure-queue-0 of type azure-queue is not translated")
	})
}

func TestScalingModifiers(t *testing.T) {
	withFormula := func(formula string) string {
		return keda(prometheusTrigger("a", "x", ""), prometheusTrigger("b", "y", "ignoreNullValues: 'true'"), prometheusTrigger("c", "z", "")) +
			"  advanced: {scalingModifiers: {target: '4', formula: '" + formula + "'}}\n"
	}
	t.Run("combines the triggers of an arithmetic formula", func(t *testing.T) {
		a, profiles, advice := drafted(t, withFormula("max((a + b) / 2, 1)"))

		require.Len(t, profiles, 1)
		assert.Equal(t, "4", a.Spec.Metrics[0].TargetPerReplica)
		assertReview(t, advice, emptyFormula, "Trigger c is left out")
	})
	t.Run("checks that a term is one series, unless that is evident", func(t *testing.T) {
		for query, isChecked := range map[string]bool{
			"sum(x) / max(y) or vector(0)": false, "x": true, "sum by (a) (x)": true, "sum(x) without (a)": true, "sum(x) or y": true,
		} {
			_, profiles, _ := drafted(t, keda(prometheusTrigger("a", query, ""))+"  advanced: {scalingModifiers: {target: '4', formula: a * 2}}\n")
			assert.Equal(t, isChecked, strings.Contains(profiles[0].Spec.Query, "unless on () count"), query)
		}
	})
	t.Run("says so if the query has no room for that check", func(t *testing.T) {
		long := strings.Repeat("x", prometheus.MaxTemplateBytes/2)
		_, _, advice := drafted(t, keda(prometheusTrigger("a", long, "ignoreNullValues: 'true'"))+"  advanced: {scalingModifiers: {target: '4', formula: a * 2}}\n")
		assertReview(t, advice, "returns several series")
	})
	t.Run("says what a queue that cannot be read does", func(t *testing.T) {
		_, _, advice := drafted(t, keda("name: a, "+redisTrigger, "name: b, "+redisTrigger)+"  advanced: {scalingModifiers: {target: '4', formula: a + b}}\n")
		assertReview(t, advice, "can still scale the draft up", redisOutage)
	})
	t.Run("says what a negative result does", func(t *testing.T) {
		_, _, advice := drafted(t, withFormula("a + b - c"))
		assertReview(t, advice, emptyFormula, negativeFormula)
	})
	t.Run("says what a division by 0 does", func(t *testing.T) {
		_, _, advice := drafted(t, withFormula("1 / b"))
		assertReview(t, advice, "divides by a trigger", "Trigger a is left out", "Trigger c is left out")
	})
	for formula, want := range map[string]string{
		"a + d": `"d" has no translation`, "median([a, b])": `"median" has no translation`, "a in 1..2 ? 1 : 0": `"in" has no translation`,
		"sum([a, b], 2)": "has no translation", "max([])": "has no translation", "abs(a, b)": "has no translation", "other(a)": `"other(a)" has no translation`,
		"a +": "syntax error at 1:3", "(a": "syntax error at 1:2", "max()": `"max()" has no translation`, "count(a, {# > 1})": "has no translation",
		"a > 1": "it mixes numbers with conditions", "a ? 1 : 2": "it mixes numbers with conditions", "NaN": `"NaN" has no translation`,
		"let d = a+a+a+a; let e = d+d+d+d; let f = e+e+e+e; f+f+f+f": "would be too long",
		"a + office": "there is no query for trigger office",
	} {
		t.Run("has no draft for "+formula, func(t *testing.T) {
			office := "  - {type: cron, name: office, metadata: {start: 0 8 * * *, end: 0 9 * * *, desiredReplicas: '2'}}\n  advanced"
			out, complaint, _ := run(t, strings.Replace(withFormula(formula), "  advanced", office, 1))
			assert.Empty(t, out)
			assert.Contains(t, complaint, "the formula of scalingModifiers cannot be followed")
			assert.Contains(t, complaint, want)
		})
	}
}
