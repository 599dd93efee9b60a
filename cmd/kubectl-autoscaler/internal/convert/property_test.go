package convert_test

import (
	"bytes"
	"encoding/json"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/command/validate"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
)

// fields is a generated JSON object. A key that ends in "?" is present half of the time.
type fields map[string]any

// choice is a generated value that remembers its alternatives, so that a test can change it.
type choice struct {
	values []any
	index  int
}

func (c *choice) MarshalJSON() ([]byte, error) { return json.Marshal(c.values[c.index]) }

type generator struct{ *rand.Rand }

func (g generator) oneOf(values ...any) *choice { return &choice{values, g.IntN(len(values))} }

func (g generator) object(template fields) fields {
	object := fields{}
	for _, key := range slices.Sorted(maps.Keys(template)) {
		if name, optional := strings.CutSuffix(key, "?"); !optional || g.IntN(2) == 0 {
			object[name] = template[key]
		}
	}
	return object
}

func (g generator) list(item func() fields) []fields {
	items := make([]fields, 1+g.IntN(3))
	for i := range items {
		items[i] = item()
	}
	return items
}

func (g generator) pick(alternatives ...fields) fields {
	return g.object(alternatives[g.IntN(len(alternatives))])
}

func (g generator) name() *choice {
	return g.oneOf("web", "a.b.c", "0", "12e45678", "no", strings.Repeat("x", 51)+"-y", strings.Repeat("long.", 50)+"end")
}

func (g generator) text() *choice {
	return g.oneOf("orders", "Q_1", "-", "ünï cödé", `a"b\c`, "pubsub.example|lag", "12e45678", "null", "a: b # c", strings.Repeat("X", 200))
}

func (g generator) flag() *choice { return g.oneOf("true", "false") }

func (g generator) metadata(annotations fields) fields {
	annotations["owner?"], annotations["meta.helm.sh/release-name?"] = g.oneOf("a\n---\nb", "1.0", "", "~"), g.name()
	return g.object(fields{
		"name":        g.name(),
		"namespace?":  g.oneOf("shop", "1", strings.Repeat("n", 63)),
		"labels?":     g.object(fields{"app.kubernetes.io/version?": g.oneOf("1.0", "1e3", "0x1f", "yes", "", "2024-01-01"), "on?": g.oneOf("off", "017")}),
		"annotations": g.object(annotations),
	})
}

func (g generator) behavior() fields {
	rules := func() fields {
		return g.object(fields{
			"stabilizationWindowSeconds?": g.oneOf(0, 300, 3600),
			"selectPolicy?":               g.oneOf("Max", "Min", "Disabled"),
			"tolerance?":                  g.oneOf(0, 0.05, "100m", "2"),
			"policies?": g.list(func() fields {
				return fields{"type": g.oneOf("Pods", "Percent"), "value": g.oneOf(1, 900, 1<<31-1), "periodSeconds": g.oneOf(1, 15, 1800)}
			}),
		})
	}
	return g.object(fields{"scaleUp?": rules(), "scaleDown?": rules()})
}

func (g generator) quantity() *choice { return g.oneOf(1, 0.25, "1.5Gi", "1e3", "7n", "3P", "100m") }

func (g generator) selector() fields {
	return g.object(fields{
		"matchLabels?":      fields{"resource.labels/id": g.oneOf("a", "12e45678", "")},
		"matchExpressions?": []fields{{"key": g.oneOf("a.b", "1"), "operator": g.oneOf("In", "NotIn"), "values": []any{g.oneOf("x", "y.z")}}},
	})
}

func (g generator) metricV2() fields {
	average, resource := fields{"type": "AverageValue", "averageValue": g.quantity()}, g.oneOf("cpu", "memory")
	ofResource := g.pick(average, fields{"type": "Utilization", "averageUtilization": g.oneOf(1, 60, 5000)})
	ofOthers := g.pick(average, fields{"type": "Value", "value": g.quantity()})
	id := g.object(fields{"name": g.text(), "selector?": g.selector()})
	return g.pick(
		fields{"type": "Resource", "resource": fields{"name": resource, "target": ofResource}},
		fields{"type": "ContainerResource", "containerResource": fields{"name": resource, "container": g.oneOf("1", strings.Repeat("c", 63)), "target": ofResource}},
		fields{"type": "Pods", "pods": fields{"metric": id, "target": average}},
		fields{"type": "Object", "object": fields{"metric": id, "target": ofOthers, "describedObject": fields{"kind": g.oneOf("Service", "Namespace"), "name": g.name()}}},
		fields{"type": "External", "external": fields{"metric": id, "target": ofOthers}},
	)
}

func (g generator) metricV1() fields {
	return g.pick(
		fields{"type": "Resource", "resource": fields{"name": g.oneOf("cpu", "memory"), "targetAverageValue": g.quantity()}},
		fields{"type": "ContainerResource", "containerResource": fields{"name": "cpu", "container": g.oneOf("a", "b"), "targetAverageUtilization": g.oneOf(1, 60)}},
		fields{"type": "Pods", "pods": g.object(fields{"metricName": g.text(), "selector?": g.selector(), "targetAverageValue": g.quantity()})},
		fields{"type": "Object", "object": g.object(fields{"metricName": g.text(), "selector?": g.selector(), "targetValue": g.quantity(), "target": fields{"kind": "Pod", "name": g.name()}})},
		fields{"type": "External", "external": g.object(fields{"metricName": g.text(), "metricSelector?": g.selector(), "targetAverageValue": g.quantity()})},
	)
}

// embedded is JSON inside a string, as in an annotation.
type embedded struct{ value any }

func (e embedded) MarshalJSON() ([]byte, error) {
	text, err := json.Marshal(e.value)
	if err != nil {
		return nil, err
	}
	return json.Marshal(string(text))
}

func (g generator) hpa() fields {
	spec := fields{
		"scaleTargetRef": fields{"apiVersion": "apps/v1", "kind": g.oneOf("Deployment", "StatefulSet"), "name": g.name()},
		"minReplicas?":   g.oneOf(0, 2, 5), "maxReplicas": g.oneOf(5, 2000, 1<<31-1), "misspelled?": g.flag(),
	}
	version, annotations := "autoscaling/v1", fields{}
	if g.IntN(3) == 0 {
		spec["targetCPUUtilizationPercentage?"] = g.oneOf(1, 500)
		annotations[metricsAnnotation+"?"], annotations[behaviorAnnotation+"?"] = embedded{g.list(g.metricV1)}, embedded{g.behavior()}
	} else {
		version = []string{"autoscaling/v2", "autoscaling/v2beta2"}[g.IntN(2)]
		spec["metrics?"], spec["behavior?"] = g.list(g.metricV2), g.behavior()
	}
	return fields{"apiVersion": version, "kind": input.KindHPA, "metadata": g.metadata(annotations), "spec": g.object(spec)}
}

func (g generator) trigger() fields {
	number := g.oneOf("1", "20", "3000")
	activation := func() *choice { return g.oneOf("0", "7", "5000") }
	settings := map[string]fields{
		"memory": {"value": number, "containerName?": g.oneOf("a", "b")},
		"cron": {
			"start": g.oneOf("0 8 * * 1-5", "30 22 * * *", "15 0,12 * * SAT"), "end": g.oneOf("0 18 * * *", "45 6 * * MON-FRI"),
			"timezone": g.oneOf("UTC", "Asia/Kolkata"), "desiredReplicas": g.oneOf("1", "4"),
		},
		"prometheus": {
			"serverAddress": g.oneOf("http://a:9090", "https://b/x"), "threshold": g.oneOf("0.3333333", "1e3", "1e15"), "activationThreshold?": g.oneOf("0", "0.5", "-1", "1e15"),
			"query":      g.oneOf(`sum(rate(a{namespace="shop", app='web'}[1m]))`, "max_over_time(a[2d])\n", `vector(1) # "`, `a{b=~"c$"}`),
			"namespace?": g.name(), "customHeaders?": g.oneOf("A=1", "A=2"), "queryParameters?": g.oneOf("a=1", "a=2"), "ignoreNullValues?": g.flag(),
			"unsafeSsl?": g.flag(), "timeout?": g.oneOf("1000", "30s"), "authModes?": g.oneOf("basic", "tls"), "metricName?": g.text(), "futureSetting?": g.flag(),
		},
		"rabbitmq": {
			"queueName": g.text(), "mode": g.oneOf("QueueLength", "MessageRate"), "value": number, "host?": g.oneOf("amqp://a/b", "amqp://c/b"),
			"vhostName?": g.text(), "operation?": g.oneOf("sum", "avg"), "activationValue?": activation(),
		},
		"kafka": {
			"bootstrapServers": g.name(), "consumerGroup": g.text(), "topicFromEnv?": g.oneOf("A", "B"), "lagThreshold?": number, "activationLagThreshold?": activation(), "scaleToZeroOnInvalidOffset?": g.flag(),
			"allowIdleConsumers?": g.flag(),
			"offsetResetPolicy?":  g.oneOf("earliest", "latest"), "excludePersistentLag?": g.flag(), "partitionLimitation?": g.oneOf("1", "2-9"),
		},
		"redis":         {"addressFromEnv": g.oneOf("A", "B"), "listName": g.text(), "listLength?": number, "activationListLength?": activation(), "databaseIndex?": g.oneOf("0", "3"), "enableTLS?": g.flag()},
		"aws-sqs-queue": {"queueURL": g.oneOf("https://sqs/1/a", "b"), "awsRegion": g.oneOf("a", "b"), "queueLength?": number, "activationQueueLength?": activation(), "scaleOnInFlight?": g.flag(), "scaleOnDelayed?": g.flag()},
	}
	kind := slices.Sorted(maps.Keys(settings))[g.IntN(len(settings))]
	t := fields{"type": kind, "name?": g.oneOf("Ünï", "-", strings.Repeat("t", 100)), "metadata": g.object(settings[kind])}
	switch kind {
	case "memory":
		t["metricType"] = g.oneOf("Utilization", "AverageValue")
	case "cron":
	default:
		t["metricType?"], t["useCachedMetrics?"], t["authenticationRef?"] = g.oneOf("Value", "AverageValue"), g.oneOf(true, false), fields{"name": g.name()}
	}
	return g.object(t)
}

func (g generator) scaledObject() fields {
	annotations := fields{}
	for _, key := range []string{pausedScaleInAnnotation, pausedScaleOutAnnotation, forceActivationAnnotation} {
		annotations[key+"?"] = g.flag()
	}
	maps.Copy(annotations, g.pick(fields{pausedAnnotation: g.flag()}, fields{pausedReplicasAnnotation: g.oneOf("0", "3")}, fields{}))
	return fields{"apiVersion": "keda.sh/v1alpha1", "kind": input.KindScaledObject, "metadata": g.metadata(annotations), "spec": g.object(fields{
		"scaleTargetRef":   g.object(fields{"name": g.name(), "kind?": g.oneOf("Deployment", "StatefulSet"), "envSourceContainerName?": g.oneOf("a", "b")}),
		"minReplicaCount?": g.oneOf(0, 2), "maxReplicaCount?": g.oneOf(5, 2000), "idleReplicaCount?": g.oneOf(0, 1),
		"pollingInterval?": g.oneOf(1, 60), "cooldownPeriod?": g.oneOf(0, 60, 1<<31-1), "initialCooldownPeriod?": g.oneOf(0, 60),
		"triggers": g.list(g.trigger),
		"fallback?": g.object(fields{
			"failureThreshold": g.oneOf(1, 100), "replicas": g.oneOf(0, 3),
			"behavior?": g.oneOf("static", "currentReplicas", "currentReplicasIfHigher", "currentReplicasIfLower"),
		}),
		"advanced?": g.object(fields{
			"restoreToOriginalReplicaCount?": g.oneOf(true, false),
			"horizontalPodAutoscalerConfig?": g.object(fields{"name?": g.name(), "behavior?": g.behavior()}),
		}),
	})}
}

// eachChoice calls visit with the word by which a note would name the choice.
func eachChoice(value any, word string, visit func(word string, c *choice)) {
	switch v := value.(type) {
	case *choice:
		visit(word, v)
	case embedded:
		eachChoice(v.value, word, visit)
	case []any:
		eachChoice(v[0], word, visit)
	case []fields:
		for _, item := range v {
			eachChoice(item, word, visit)
		}
	case fields:
		for key, child := range v {
			// Notes name these as a whole.
			if slices.Contains([]string{"fallback", "authenticationRef"}, word) {
				key = word
			} else if word == "horizontalPodAutoscalerConfig" {
				key = word + "." + key
			}
			eachChoice(child, key, visit)
		}
	}
}

// requireValid runs the validate command, which applies the CRDs and the webhooks, with every opt-in enabled.
func requireValid(t *testing.T, manifests, source string) {
	t.Helper()
	config := filepath.Join(t.TempDir(), "config.yaml")
	require.NoError(t, os.WriteFile(config, []byte(`
limits: {maxReplicas: 100000}
metricsAPIs: {custom: true, external: true}
targetKinds: [{apiVersion: apps/v1, kind: StatefulSet}]
endpoints: [{name: main, url: "http://a"}, {name: main-2, url: "http://b"}, {name: main-3, url: "http://c"}]`), 0o600))
	var out bytes.Buffer
	streams := cli.Streams{In: strings.NewReader(manifests), Out: &out, Err: &out}
	c := validate.Command(streams)
	c.SilenceUsage, c.SilenceErrors = true, true
	code := cli.Execute(t.Context(), c, streams, []string{"-f", "-", "--config", config})
	require.Zero(t, code, "%s\n%s\n%s", &out, manifests, source)
}

func TestGeneratedAutoscalers(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	for name, tc := range map[string]struct {
		generate func(generator) fields
		args     []string
	}{
		"HPAs":                  {generator.hpa, nil},
		"HPAs through profiles": {generator.hpa, []string{"--metrics=profiles"}},
		"ScaledObjects":         {generator.scaledObject, nil},
	} {
		t.Run(name+" have valid drafts that lose no field silently", func(t *testing.T) {
			for seed := range uint64(40) {
				object := tc.generate(generator{rand.New(rand.NewPCG(seed, 0))})
				convert := func() (out, advice, source string) {
					data, err := json.Marshal(object)
					require.NoError(t, err)
					out, advice, code := run(t, string(data), tc.args...)
					require.Zero(t, code, "%s\n%s", advice, data)
					return out, advice, string(data)
				}
				out, advice, source := convert()
				requireValid(t, out, source)
				if strings.Contains(out, "minReplicas: 0\n") {
					assert.NotRegexp(t, "startIdle|ignoreManifestZero", out+advice, "these fields have no effect")
					assert.GreaterOrEqual(t, strings.Count(out, "activationThreshold:"), strings.Count(out, "kind: MetricProfile"), "every query must wake it")
				}
				assert.NotRegexp(t, `(?m): null$|<nil>|Internal error|%!`, out+advice)

				// A field is accounted for if changing it changes the draft or the notes, or if a note names it.
				notes, _, _ := strings.Cut(advice, "Next steps")
				eachChoice(object, "", func(word string, c *choice) {
					original := c.index
					c.index = (c.index + 1) % len(c.values)
					changedOut, changedAdvice, _ := convert()
					c.index = original
					if changedOut == out && changedAdvice == advice {
						isCommonWord := slices.Contains([]string{"name", "type", "value", "query", "host"}, word)
						isNamed := strings.Contains(notes, word) && (!isCommonWord || strings.Contains(notes, "exporter: "+word))
						require.True(t, isNamed, "seed %d: %s is lost in %s", seed, word, source)
					}
				})
			}
		})
	}
}
