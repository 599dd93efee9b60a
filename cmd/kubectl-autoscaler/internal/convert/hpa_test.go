package convert_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/charts"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
)

const (
	metricsAnnotation  = "autoscaling.alpha.kubernetes.io/metrics"
	behaviorAnnotation = "autoscaling.alpha.kubernetes.io/behavior"
)

func hpaV1(annotation, value string) string {
	manifest := strings.Replace(hpaHead, "/v2", "/v1", 1)
	return withMetadata(manifest, "{name: web, namespace: production, annotations: {"+annotation+": '"+value+"'}}")
}

func TestHPAMetrics(t *testing.T) {
	for name, tc := range map[string]struct{ entry, optIn string }{
		"cpu":        {"type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}", ""},
		"memory":     {"type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 512Mi}}", ""},
		"app-cpu":    {"type: ContainerResource, containerResource: {name: cpu, container: app, target: {type: AverageValue, averageValue: 500m}}", ""},
		"http-rps":   {"type: Pods, pods: {metric: {name: http_rps, selector: {matchLabels: {value: '12e45678'}}}, target: {type: AverageValue, averageValue: 1k}}", "custom"},
		"latency":    {"type: Object, object: {describedObject: {apiVersion: v1, kind: Service, name: web}, metric: {name: latency}, target: {type: Value, value: 200m}}, maxAgeSeconds: 300", "custom"},
		"pubsub-lag": {"type: External, external: {metric: {name: 'pubsub|lag', selector: {matchExpressions: [{key: a, operator: Exists}]}}, target: {type: AverageValue, averageValue: '30'}}, maxAgeSeconds: 300", "external"},
	} {
		for _, version := range []string{"v2", "v2beta2"} {
			t.Run("carries over "+name+" in "+version, func(t *testing.T) {
				a, profiles, advice := drafted(t, strings.Replace(hpaHead, "v2", version, 1)+"  metrics: [{"+strings.TrimSuffix(tc.entry, ", maxAgeSeconds: 300")+"}]\n")

				assertYAML(t, "[{name: "+name+", "+tc.entry+"}]", a.Spec.Metrics)
				assert.Empty(t, profiles)
				assertReview(t, advice)
				if tc.optIn == "" {
					assert.NotContains(t, advice, prerequisiteHeading)
				} else {
					assert.Contains(t, advice, "config.metricsAPIs."+tc.optIn+": true")
				}
			})
		}
	}
	t.Run("defaults to 80% CPU", func(t *testing.T) {
		a, _, _ := drafted(t, hpaHead)
		assertYAML(t, "[{name: cpu, type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]", a.Spec.Metrics)
		assert.Equal(t, []int32{2, 20}, []int32{a.Spec.MinReplicas, a.Spec.MaxReplicas})
	})
	t.Run("uses the target that the HPA controller uses", func(t *testing.T) {
		a, _, advice := drafted(t, hpaHead+"  metrics: [{type: Resource, resource: {name: memory, target: {type: Utilization, averageValue: 1Gi}}}]\n")
		assertYAML(t, "{type: AverageValue, averageValue: 1Gi}", a.Spec.Metrics[0].Resource.Target)
		assert.Contains(t, advice, "that the HPA does not use")
	})
	t.Run("rewrites quantities that an AutoScaler does not accept", func(t *testing.T) {
		for given, want := range map[string]v1alpha1.Quantity{"0.5": "500m", "'1e3'": "1000", "250u": "0.00025", "15n": "0.000015m", "2P": "2000T"} {
			a, _, _ := drafted(t, metric("{type: Value, value: "+given+"}"))
			assert.Equal(t, want, a.Spec.Metrics[0].External.Target.Value)
		}
	})
	t.Run("names a field of another version", func(t *testing.T) {
		_, _, advice := drafted(t, hpaHead+"  targetCPUUtilizationPercentage: 50\n")
		assert.Contains(t, advice, `unknown field "spec.targetCPUUtilizationPercentage"`)
	})
}

func TestBounds(t *testing.T) {
	t.Run("names the value that raises the platform's limit", func(t *testing.T) {
		a, _, advice := drafted(t, strings.Replace(hpaHead, "maxReplicas: 20", "maxReplicas: 2000", 1))
		assert.Equal(t, int32(2000), a.Spec.MaxReplicas)
		assert.Contains(t, advice, "config.limits.maxReplicas to at least 2000")
	})
}

func TestHPAv1(t *testing.T) {
	t.Run("puts the CPU target after the annotation's metrics", func(t *testing.T) {
		a, _, advice := drafted(t, hpaV1(metricsAnnotation, `[
  {"type":"Resource","resource":{"name":"memory","targetAverageUtilization":75}},
  {"type":"Object","object":{"target":{"kind":"Service","name":"web"},"metricName":"rps","targetValue":"0","averageValue":"2k"}}]`)+"  targetCPUUtilizationPercentage: 70\n")

		assertYAML(t, `
- {name: memory, type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 75}}}
- {name: rps, type: Object, maxAgeSeconds: 300, object: {describedObject: {kind: Service, name: web}, metric: {name: rps}, target: {type: AverageValue, averageValue: 2k}}}
- {name: cpu, type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}`, a.Spec.Metrics)
		assert.Empty(t, a.Annotations)
		assertReview(t, advice)
	})
	t.Run("reads the behavior in the API server's capitalization", func(t *testing.T) {
		a, _, _ := drafted(t, hpaV1(behaviorAnnotation, `{"ScaleUp":null,"ScaleDown":{"StabilizationWindowSeconds":60,"SelectPolicy":"Min","Policies":[{"Type":"Pods","Value":1,"PeriodSeconds":30}]}}`))
		assertYAML(t, "{scaleDownStabilizationSeconds: 60, scaleDown: {selectPolicy: Min, policies: [{type: Pods, value: 1, periodSeconds: 30}]}}", a.Spec.Behavior)
	})
	t.Run("names an unknown field of an annotation", func(t *testing.T) {
		_, _, advice := drafted(t, hpaV1(behaviorAnnotation, `{"scaleIn":{}}`))
		assert.Contains(t, advice, `unknown field "scaleIn"`)
	})
}

func TestBehavior(t *testing.T) {
	const policies = "policies: [{type: Percent, value: 50, periodSeconds: 60}, {type: Pods, value: 5, periodSeconds: 10}]"
	for name, tc := range map[string]struct{ from, want string }{
		"leaves out an empty behavior": {"{}", "null"},
		"keeps every policy":           {"{scaleUp: {" + policies + "}, scaleDown: {selectPolicy: Min, " + policies + "}}", "{scaleUp: {" + policies + "}, scaleDown: {selectPolicy: Min, " + policies + "}}"},
		"disables either direction":    {"{scaleUp: {selectPolicy: Disabled}, scaleDown: {selectPolicy: Disabled}}", "{scaleUp: {selectPolicy: Disabled}, scaleDown: {selectPolicy: Disabled}}"},
		"keeps explicit defaults": {
			"{scaleUp: {stabilizationWindowSeconds: 0, tolerance: 0}, scaleDown: {stabilizationWindowSeconds: 300, tolerance: 100m}}",
			"{scaleUpStabilizationSeconds: 0, toleranceUp: '0', scaleDownStabilizationSeconds: 300, toleranceDown: '0.1'}",
		},
		"gives Min the default policies to choose from": {
			"{scaleUp: {selectPolicy: Min}}",
			"{scaleUp: {selectPolicy: Min, policies: [{type: Pods, value: 4, periodSeconds: 15}, {type: Percent, value: 100, periodSeconds: 15}]}}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			a, _, advice := drafted(t, hpaHead+"  behavior: "+tc.from+"\n")

			assertYAML(t, tc.want, a.Spec.Behavior)
			assert.Empty(t, a.Spec.Schedules)
			assert.NotContains(t, advice, reviewHeading)
		})
	}
	t.Run("mentions the smaller first steps of an HPA without behavior", func(t *testing.T) {
		a, _, advice := drafted(t, hpaHead)
		assert.Nil(t, a.Spec.Behavior)
		assert.Contains(t, advice, "1, 4, 8, 16")
	})
}

func TestMetricsAsProfiles(t *testing.T) {
	for name, tc := range map[string]struct{ manifest, profile, target, note string }{
		"a utilization": {hpaHead, "cpu", "80", "metricProfiles.enabled"},
		"an amount": {
			hpaHead + "  metrics: [{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}}]\n", "cpu-cores", "0.5", "metricProfiles.enabled",
		},
		"one container": {
			hpaHead + "  metrics: [{type: ContainerResource, containerResource: {name: memory, container: app, target: {type: Utilization, averageUtilization: 60}}}]\n",
			"memory", "60", `container "app" alone`,
		},
		"a KEDA trigger": {kedaHead + "  triggers: [{type: memory, metricType: AverageValue, metadata: {value: 512Mi}}]\n", "memory-bytes", "536870912", "metricProfiles.enabled"},
	} {
		t.Run("uses a profile of the chart for "+name, func(t *testing.T) {
			a, profiles, advice := drafted(t, tc.manifest, "--metrics=profiles")

			assert.Empty(t, profiles)
			require.Len(t, a.Spec.Metrics, 1)
			assert.Equal(t, []string{tc.profile, tc.target}, []string{a.Spec.Metrics[0].MetricProfileRef, a.Spec.Metrics[0].TargetPerReplica})
			assert.Contains(t, advice, tc.note)

			ofChart, err := charts.MetricProfiles()
			require.NoError(t, err)
			i := slices.IndexFunc(ofChart, func(p *v1alpha1.MetricProfile) bool { return p.Name == tc.profile })
			require.GreaterOrEqual(t, i, 0)
			query := strings.ReplaceAll(ofChart[i].Spec.Query, `, pod!="<others>"`, "") // this matcher has no effect on the result
			assert.Contains(t, strings.Join(strings.Fields(query), " "), strings.Join(strings.Fields(convert.PodsOfTarget("StatefulSet")), " "))
		})
	}
	t.Run("guesses the queries of an adapter", func(t *testing.T) {
		a, profiles, advice := drafted(t, hpaHead+`  metrics:
  - type: External
    external:
      metric: {name: queue-length, selector: {matchLabels: {app.io/queue: orders}, matchExpressions: [{key: zone, operator: NotIn, values: [a.1, b]}]}}
      target: {type: AverageValue, averageValue: "30"}
  - {type: Pods, pods: {metric: {name: http_requests}, target: {type: AverageValue, averageValue: 500m}}}
  - {type: Object, object: {describedObject: {kind: Ingress, name: shop}, metric: {name: http_requests}, target: {type: Value, value: 2k}}}
`, "--metrics=profiles")

		require.Len(t, profiles, 3)
		assert.Equal(t, `sum({__name__="queue-length", namespace=$namespace, app_io_queue="orders", zone!~"a\\.1|b"})`, profiles[0].Spec.Query)
		assert.Equal(t, "sum(http_requests{namespace=$namespace}"+convert.PodsOfTarget("")+")", profiles[1].Spec.Query)
		var got []string
		for i, m := range a.Spec.Metrics {
			assert.Equal(t, profiles[i].Name, m.MetricProfileRef)
			got = append(got, m.Name+" "+m.TargetPerReplica+" "+string(profiles[i].Spec.Semantics))
		}
		assert.Equal(t, []string{"queue-length 30 Total", "http-requests 0.5 Total", "http-requests-2 2000 PerReplicaAverage"}, got)
		assert.Contains(t, advice, `Metric "http_requests" describes Ingress "shop"`)
		assert.Contains(t, advice, "query is a guess")
		assert.NotContains(t, advice, "metricsAPIs")
	})
}
