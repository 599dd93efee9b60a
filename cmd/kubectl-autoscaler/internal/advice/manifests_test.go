package advice

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/replay/tune"
)

func TestOwnManifest(t *testing.T) {
	const served = `uid: u, resourceVersion: "7", annotations: {owner: me, kubectl.kubernetes.io/last-applied-configuration: "{}"}, namespace:`
	const cpuMetric = "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}"
	const queue = `{type: kafka, metadata: {topic: orders, consumerGroup: shop, bootstrapServers: "kafka:9092"}}`
	const cron = `{type: cron, metadata: {timezone: UTC, start: 0 8 * * *, end: 0 18 * * *, desiredReplicas: "5"}}`
	for name, tc := range map[string]struct{ given, want string }{
		"sets a ScaledObject's trigger by its own key, and drops what the server maintains": {
			given: strings.Replace(scaledObjectWith(cron+","+queue), "namespace:", served, 1) + "  advanced:\nstatus: {hpaName: h}",
			want: `{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: web, namespace: shop, annotations: {owner: me}}, spec: {
				scaleTargetRef: {name: web}, minReplicaCount: 3, maxReplicaCount: 40, triggers: [` + cron + "," + strings.Replace(queue, "topic:", `lagThreshold: "70", topic:`, 1) + `],
				advanced: {horizontalPodAutoscalerConfig: {behavior: {scaleDown: {stabilizationWindowSeconds: 600}}}}}}`,
		},
		"writes an HPA of v1 as v2": {
			given: `{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: web, annotations: {autoscaling.alpha.kubernetes.io/conditions: "[]"}},
				spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 9}}`,
			want: `{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {
				scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 3, maxReplicas: 9,
				metrics: [` + strings.Replace(cpuMetric, "50", "70", 1) + `], behavior: {scaleDown: {stabilizationWindowSeconds: 600}}}}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			asYAML := strings.NewReplacer("\t", " ").Replace
			u := &unstructured.Unstructured{}
			require.NoError(t, yaml.Unmarshal([]byte(asYAML(tc.given)), u))
			an := &analysis{analyzer: analyzer{Options: Options{Endpoint: "main"}}}
			var err error
			an.autoscaler, err = an.readAutoscaler(t.Context(), input.Object{Unstructured: u})
			require.NoError(t, err)
			got, err := an.ownManifest(tune.Settings{Targets: []float64{10}}, tune.Settings{Targets: []float64{70}, MinReplicas: 3, ScaleDownWindow: 10 * time.Minute})
			require.NoError(t, err)
			assert.YAMLEq(t, asYAML(tc.want), got)
		})
	}
}

func TestDraftManifest(t *testing.T) {
	today, chosen := tune.Settings{Targets: []float64{50}, MinReplicas: 2}, tune.Settings{Targets: []float64{60}, MinReplicas: 4}
	withCanary := func(t *testing.T, manifest, bounds string) (string, error) {
		t.Helper()
		an := newAnalysis(t, manifest, guaranteed)
		an.neighbors = append(an.neighbors, object(t, `{apiVersion: flagger.app/v1beta1, kind: Canary, metadata: {name: web},
  spec: {targetRef: {name: web}, autoscalerRef: {primaryScalerReplicas: {`+bounds+`}}}}`))
		return an.draftManifest(t.Context(), today, chosen)
	}
	for bounds, want := range map[string]string{"": "minReplicas: 4\n", "minReplicas: 6": "minReplicas: 6\n", "maxReplicas: 3": "minReplicas: 3\n"} {
		t.Run("raises the minimum within a Canary's bounds {"+bounds+"}", func(t *testing.T) {
			got, err := withCanary(t, hpaWith(2, cpuAt50), bounds)
			require.NoError(t, err)
			assert.Contains(t, got, want)
			assert.Contains(t, got, "averageUtilization: 60")
		})
	}
	t.Run("has none if only the primary scales to zero", func(t *testing.T) {
		const trigger = `{type: prometheus, metadata: {serverAddress: "http://prometheus", query: "sum(rate(requests[1m]))", threshold: "50"}}`
		_, err := withCanary(t, scaledObjectWith(trigger), "minReplicas: 0")
		assert.ErrorContains(t, err, "allows 0 replicas")
	})
	t.Run("raises the minimum only for a downscaler's uptime", func(t *testing.T) {
		const annotations = "annotations: {downscaler/uptime: Mon-Fri 07:00-19:00 UTC, downscaler/downtime-replicas: '1'}, namespace:"
		got, err := newAnalysis(t, strings.Replace(hpaWith(2, cpuAt50), "namespace:", annotations, 1), guaranteed).draftManifest(t.Context(), today, chosen)
		require.NoError(t, err)
		assert.Regexp(t, `(?s)\n  minReplicas: 1\n.*schedules:.*\n    minReplicas: 4\n`, got)
	})
}

func TestExcerpt(t *testing.T) {
	const trigger = `{type: prometheus, metadata: {serverAddress: "http://me:hunter2@prometheus", query: "sum(rate(requests[1m]))", threshold: "10"}}` //nolint:gosec // the test needs a password to leave out
	an := newAnalysis(t, strings.Replace(scaledObjectWith(trigger), "namespace:", "annotations: {token: hunter2}, namespace:", 1), "")
	today, chosen := tune.Settings{Targets: []float64{10}, MinReplicas: 2}, tune.Settings{Targets: []float64{12}, MinReplicas: 3}
	got, err := an.excerpt(today, chosen)
	require.NoError(t, err)
	assert.YAMLEq(t, `{spec: {minReplicaCount: 3, triggers: [{type: prometheus, metadata: {threshold: "12"}}]}}`, got)
	whole, err := an.ownManifest(today, chosen)
	require.NoError(t, err)
	assert.Equal(t, 2, strings.Count(whole, "hunter2"), "the autoscaler is not modified")
}

func scaledObjectWith(triggers string) string {
	return fmt.Sprintf(`---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: web, namespace: shop}
spec:
  scaleTargetRef: {name: web}
  minReplicaCount: 2
  maxReplicaCount: 40
  triggers: [%s]
`, triggers)
}
