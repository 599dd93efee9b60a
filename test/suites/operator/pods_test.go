//go:build integration

package operator

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	externalv1beta1 "k8s.io/metrics/pkg/apis/external_metrics/v1beta1"
	metricsv1beta1 "k8s.io/metrics/pkg/apis/metrics/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/kubemetrics"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/kinds"
	"example.com/platform/autoscale-operator/test/env/metricsapi"
	"example.com/platform/autoscale-operator/test/env/readypod"
)

// busyPods serves a usage of 0.9 cores for each of the named pods.
type busyPods []string

func (names busyPods) PodMetrics(namespace string) []metricsv1beta1.PodMetrics {
	var all []metricsv1beta1.PodMetrics
	for _, name := range names {
		all = append(all, metricsv1beta1.PodMetrics{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Timestamp: metav1.Now(), Window: metav1.Duration{Duration: 15 * time.Second},
			Containers: []metricsv1beta1.ContainerMetrics{{Name: "main", Usage: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("900m")}}},
		})
	}
	return all
}

func (busyPods) ExternalMetrics(string, string) []externalv1beta1.ExternalMetricValue { return nil }

// readyPod creates a pod of the Deployment "web" that requests 1 core and has been Ready for an hour.
func (c *cluster) readyPod(name string) {
	c.Helper()
	template := builders.Deployment(c.namespace, "web", 1).Spec.Template
	template.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}
	require.NoError(c, readypod.Create(c.Context(), c.user, client.ObjectKey{Namespace: c.namespace, Name: name}, &template))
}

func TestResourceMetric(t *testing.T) {
	t.Run("needs metrics-server and nothing else, and shows what it measured", func(t *testing.T) {
		c := newCluster(t, env.New(t, env.Own(), env.Webhooks()))
		c.StartOperator(t, env.OperatorOptions{Config: "{}"})
		c.create(builders.Deployment(c.namespace, "web", 5))
		for _, name := range []string{"web-a", "web-b", "web-c", "web-d", "web-unscraped"} {
			c.readyPod(name)
		}
		c.create(builders.MakeAutoScaler(c.namespace, "web").Poll(5).Utilization(v1alpha1.ResourceCPU, 60).Obj())
		c.awaitReason("web", v1alpha1.ConditionMetricsAvailable, "False "+kubemetrics.ReasonMetricsAPINotFound, "without metrics-server")
		assert.EqualValues(t, 5, c.replicas("web"))

		server, err := metricsapi.Start(t.Context(), c.Config, busyPods{"web-a", "web-b", "web-c", "web-d", "another"})
		require.NoError(t, err)
		t.Cleanup(server.Close)
		c.awaitReplicas("web", 6, "4 measured pods at 90 % of a target of 60 %")
		c.awaitReason("web", v1alpha1.ConditionMetricsAvailable, "True "+v1alpha1.ReasonSamplesValid, "with metrics-server")
		table, err := c.Kubectl(t, "get", "autoscaler", "--namespace="+c.namespace).CombinedOutput()
		require.NoError(t, err, "%s", table)
		assert.Contains(t, string(table), " 90%/60% ")
		explained := c.plugin(c.userWith("reader", "get,list autoscalers.autoscale.example.com"), "explain", "web").out
		assert.Regexp(t, `Load +90%, target 60%, sampled \d+s ago\n +Pods +4 measured\n +1 not measured, without a sample: web-unscraped\n`, explained)

		server.Close()
		require.Eventually(t, func() bool {
			return c.reason("web", v1alpha1.ConditionMetricsAvailable) == "False "+kubemetrics.ReasonMetricsAPIUnavailable
		}, 2*time.Minute, waitInterval, "when the last sample has expired")
		assert.EqualValues(t, 6, c.replicas("web"))
		c.assertNoForbiddenRequests()
	})

	t.Run("says why no pod is measured", func(t *testing.T) {
		c := newCluster(t, env.New(t, env.Own(), env.Webhooks(), env.TargetKinds()))
		require.NoError(t, kinds.InstallCRDs(t.Context(), c.Config))
		server, err := metricsapi.Start(t.Context(), c.Config, busyPods{"web-a"})
		require.NoError(t, err)
		t.Cleanup(server.Close)
		c.StartOperator(t, env.OperatorOptions{Config: kinds.Config})

		template := builders.Deployment(c.namespace, "web", 1).Spec.Template
		template.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}
		template.Spec.Containers = append(template.Spec.Containers, corev1.Container{Name: "injected", Image: "example.com/proxy"})
		require.NoError(t, readypod.Create(t.Context(), c.user, c.key("web-a"), &template))
		cache := kinds.New(kinds.Cache, c.namespace, "cache", 3)
		c.create(builders.Deployment(c.namespace, "web", 1), cache)
		require.NoError(t, c.user.Status().Patch(t.Context(), cache, client.RawPatch(types.MergePatchType, []byte(`{"status":{"size":3,"selector":"app=typo"}}`))))
		c.create(builders.MakeAutoScaler(c.namespace, "web").Poll(5).Utilization(v1alpha1.ResourceCPU, 60).Obj(),
			builders.MakeAutoScaler(c.namespace, "cache").Workload(kinds.Cache, "cache").Poll(5).Utilization(v1alpha1.ResourceCPU, 60).Obj())
		reader := c.userWith("reader", "get,list *.*")

		c.awaitReason("web", v1alpha1.ConditionMetricsAvailable, "False "+v1alpha1.ReasonMissingRequest, "the sidecar has no request")
		assert.Regexp(t, `Request +resources.requests.cpu is missing in container injected\n`, c.plugin(reader, "explain", "web").out)
		withoutPods := c.plugin(c.userWith("narrow", "get,list *.autoscale.example.com", "get *.apps"), "explain", "web")
		assert.Zero(t, withoutPods.code)
		assert.Contains(t, withoutPods.out, "every container, including sidecars")
		assert.NotContains(t, withoutPods.out, "is missing in")

		require.Eventually(t, func() bool {
			return strings.Contains(c.plugin(reader, "explain", "cache").out, `the selector "app=typo" matches no pod`)
		}, 3*time.Minute, 5*time.Second)
	})
}
