//go:build integration

package operator

import (
	"context"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	externalv1beta1 "k8s.io/metrics/pkg/apis/external_metrics/v1beta1"
	metricsv1beta1 "k8s.io/metrics/pkg/apis/metrics/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/apiproxy"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/kinds"
	"example.com/platform/autoscale-operator/test/env/metricsapi"
)

// earlySamples serves samples that began before their pods were Ready, so the HPA controller sets their CPU aside.
type earlySamples struct {
	pods client.Reader
	// unscraped has the namespaces whose pods have no sample at all.
	unscraped sync.Map
}

func (s *earlySamples) PodMetrics(namespace string) (all []metricsv1beta1.PodMetrics) {
	var pods corev1.PodList
	if _, isUnscraped := s.unscraped.Load(namespace); isUnscraped || s.pods.List(context.Background(), &pods, client.InNamespace(namespace)) != nil {
		return nil
	}
	usage := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: resource.MustParse("100Mi")}
	for _, pod := range pods.Items {
		all = append(all, metricsv1beta1.PodMetrics{
			ObjectMeta: pod.ObjectMeta, Timestamp: metav1.Now(), Window: metav1.Duration{Duration: time.Hour},
			Containers: []metricsv1beta1.ContainerMetrics{{Name: "main", Usage: usage}},
		})
	}
	return all
}

func (*earlySamples) ExternalMetrics(string, string) []externalv1beta1.ExternalMetricValue {
	return nil
}

// backdated returns a flag with which the plugin sees the times in these JSON fields as long past.
func (c *cluster) backdated(fields ...string) string {
	proxy := apiproxy.New(c, c.Kubeconfig())
	date := regexp.MustCompile(`("(?:` + strings.Join(fields, "|") + `)":")\d{4}-\d\d-\d\d`)
	return "--kubeconfig=" + proxy.Start(c, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set("Accept", "application/json")
		response := proxy.Complete(r)
		response.Body = date.ReplaceAll(response.Body, []byte("${1}2020-01-01"))
		response.Deliver(w)
	}))
}

func TestAuditAfterDeploy(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own(), env.Nodes(1, 0), env.ControllerFlags("--drop-events", "--horizontal-pod-autoscaler-sync-period=1s"))
	samples := &earlySamples{pods: e.Client}
	server, err := metricsapi.Start(t.Context(), e.Config, samples)
	require.NoError(t, err)
	t.Cleanup(server.Close)
	reader := newCluster(t, e).userWith("reader", "list deployments.apps", "list statefulsets.apps", "list *.autoscaling", "list *.autoscale.example.com")

	const setAside, notScraped, requests = "pods might be unready", "no metrics returned", "cpu=1,memory=1Gi"
	for name, tc := range map[string]struct {
		kind              workload.Kind
		metrics, requests string
		// awaited is part of the HPA's condition after the deploy.
		awaited string
		code    int
	}{
		"passes on CPU and memory":         {workload.Deployment, "cpu memory", requests, "from memory", 0},
		"passes on CPU alone":              {workload.Deployment, "cpu", requests, setAside, 0},
		"passes before CPU is scraped":     {workload.Deployment, "cpu", requests, notScraped, 0},
		"passes for a StatefulSet":         {kinds.StatefulSet, "cpu", requests, setAside, 0},
		"fails without a request":          {workload.Deployment, "cpu", "memory=1Gi", setAside, 1},
		"does so while memory has a value": {workload.Deployment, "cpu memory", "memory=1Gi", "from memory", 1},
		"fails if memory has no value too": {workload.Deployment, "cpu memory", requests, notScraped, 1},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, e)
			if tc.awaited == notScraped {
				samples.unscraped.Store(c.namespace, true)
			}
			c.create(kinds.New(tc.kind, c.namespace, "web", 1))
			for _, args := range []string{"set resources --requests=" + tc.requests, "rollout status --timeout=1m"} {
				out, err := c.Kubectl(t, append(strings.Fields(args), tc.kind.Kind+"/web", "--namespace="+c.namespace)...).CombinedOutput()
				require.NoError(t, err, string(out))
			}
			hpa := builders.HPA(c.namespace, "web", "web")
			hpa.Spec.ScaleTargetRef.Kind = tc.kind.Kind
			for name := range strings.FieldsSeq(tc.metrics) {
				target := autoscalingv2.MetricTarget{Type: autoscalingv2.UtilizationMetricType, AverageUtilization: new(int32(50))}
				hpa.Spec.Metrics = append(hpa.Spec.Metrics, autoscalingv2.MetricSpec{
					Type: autoscalingv2.ResourceMetricSourceType, Resource: &autoscalingv2.ResourceMetricSource{Name: corev1.ResourceName(name), Target: target},
				})
			}
			c.create(hpa)
			isAwaited := func(condition autoscalingv2.HorizontalPodAutoscalerCondition) bool {
				return strings.Contains(condition.Message, tc.awaited)
			}
			eventually(c, true, func() bool { return c.get(hpa, "web") == nil && slices.ContainsFunc(hpa.Status.Conditions, isAwaited) }, tc.awaited)

			oldHPA := c.backdated("creationTimestamp")
			assert.Equal(t, tc.code, c.plugin(reader, "audit", "--fail-on=failing", oldHPA).code)
			oldDeploy := c.backdated("creationTimestamp", "lastUpdateTime", "time")
			assert.Equal(t, 1, c.plugin(reader, "audit", "--fail-on=failing", oldDeploy).code, "long after the deploy")
		})
	}
}
