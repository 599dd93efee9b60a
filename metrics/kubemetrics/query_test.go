package kubemetrics

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	customv1beta2 "k8s.io/metrics/pkg/apis/custom_metrics/v1beta2"
	customclient "k8s.io/metrics/pkg/client/custom_metrics"
	externalclient "k8s.io/metrics/pkg/client/external_metrics"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// TestRequests compares each request with that of the clients which the HorizontalPodAutoscaler uses.
func TestRequests(t *testing.T) {
	type clients struct {
		custom   customclient.CustomMetricsClient
		external externalclient.ExternalMetricsClient
	}
	gets, web := labels.SelectorFromSet(labels.Set{"verb": "GET"}), labels.SelectorFromSet(labels.Set{"app": "web"})
	const unusual = "pubsub.googleapis.com|subscription|num_undelivered?#"
	for name, c := range map[string]struct {
		metric *v1alpha1.MetricSpec
		send   func(clients) error
	}{
		"for pods": {podsMetric("rps"), func(c clients) error {
			_, err := c.custom.NamespacedMetrics("shop").GetForObjects(schema.GroupKind{Kind: "Pod"}, web, "rps", gets)
			return err
		}},
		"for an Ingress": {objectMetric("networking.k8s.io/v1", "Ingress", "web"), func(c clients) error {
			_, err := c.custom.NamespacedMetrics("shop").GetForObject(schema.GroupKind{Group: "networking.k8s.io", Kind: "Ingress"}, "web", "rps", gets)
			return err
		}},
		"for a Service without an apiVersion": {objectMetric("", "Service", "web"), func(c clients) error {
			_, err := c.custom.NamespacedMetrics("shop").GetForObject(schema.GroupKind{Kind: "Service"}, "web", "rps", gets)
			return err
		}},
		"for another namespace is for the own": {objectMetric("v1", "Namespace", "rival"), func(c clients) error {
			_, err := c.custom.RootScopedMetrics().GetForObject(namespaceKind, "shop", "rps", gets)
			return err
		}},
		"for an external metric with an unusual name": {externalMetric(unusual), func(c clients) error {
			_, err := c.external.NamespacedMetrics("shop").List(unusual, gets)
			return err
		}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := startEnv(t, knownKinds(), respondText(http.StatusBadRequest, ""))
				e.first(t, c.metric)
				config := rest.CopyConfig(e.config)
				custom, err := customclient.NewForVersionForConfig(config, knownKinds(), customv1beta2.SchemeGroupVersion)
				require.NoError(t, err)
				require.Error(t, c.send(clients{custom, externalclient.NewForConfigOrDie(config)}))
				require.Len(t, e.sent(), 2)
				assert.Equal(t, e.sent()[1], e.sent()[0])
			})
		})
	}
}

func TestQueryFor(t *testing.T) {
	badSelector := externalMetric("queue")
	badSelector.External.Metric.Selector.MatchLabels["verb"] = "a,b"
	for name, c := range map[string]struct {
		metric *v1alpha1.MetricSpec
		field  string
	}{
		"rejects a metric name that leaves the namespace":  {externalMetric("../rival/queue"), "external.metric.name"},
		"rejects a metric name that is a parent directory": {podsMetric(".."), "pods.metric.name"},
		"rejects an escaped slash":                         {podsMetric("a%2Fb"), "pods.metric.name"},
		"rejects an empty metric name":                     {externalMetric(""), "external.metric.name"},
		"rejects an object name that leaves the namespace": {objectMetric("v1", "Service", "../../rival/services/web"), "object.describedObject.name"},
		"rejects the wildcard as an object name":           {objectMetric("v1", "Service", "*"), "object.describedObject.name"},
		"rejects a malformed apiVersion":                   {objectMetric("a/b/c", "Service", "web"), "object.describedObject.apiVersion"},
		"rejects a malformed selector":                     {badSelector, "external.metric.selector"},
		"rejects a metric of a profile":                    {&v1alpha1.MetricSpec{MetricProfileRef: "cpu"}, "type"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := QueryFor("shop", podSelector, c.metric)
			assert.ErrorContains(t, err, c.field+": ")
		})
	}
	t.Run("rejects an empty selector of pods", func(t *testing.T) {
		_, err := QueryFor("shop", "", podsMetric("rps"))
		assert.ErrorContains(t, err, "selector is empty")
	})
	t.Run("keeps both the labels and the expressions of a selector", func(t *testing.T) {
		metric := externalMetric("queue")
		metric.External.Metric.Selector = &metav1.LabelSelector{
			MatchLabels:      map[string]string{"topic": "orders"},
			MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "state", Operator: metav1.LabelSelectorOpNotIn, Values: []string{"dead"}}},
		}
		q, err := QueryFor("shop", "", metric)
		require.NoError(t, err)
		assert.Equal(t, "state notin (dead),topic=orders", q.request.metricSelector)
	})
	t.Run("accepts a metric without a selector", func(t *testing.T) {
		metric := externalMetric("queue")
		metric.External.Metric.Selector = nil
		q, err := QueryFor("shop", "", metric)
		require.NoError(t, err)
		assert.Equal(t, `external.metrics.k8s.io: metric "queue" in namespace shop`, q.String())
	})
}

func TestQuantity(t *testing.T) {
	decode := func(t *testing.T, raw string) (q quantity) {
		t.Helper()
		require.NoError(t, json.Unmarshal([]byte(raw), &q))
		return q
	}
	for raw, want := range map[string]float64{
		`"300m"`: 0.3, `"123456789n"`: 0.123456789, `"1.5Gi"`: 1.5 * (1 << 30), `"12e6"`: 12e6, `"1E"`: 1e18, `"-2"`: -2, `".5"`: 0.5, `7.25`: 7.25,
	} {
		t.Run("reads "+raw, func(t *testing.T) { assert.Equal(t, quantity{want, true}, decode(t, raw)) })
	}
	for _, raw := range []string{
		`"1e1000000000"`, `"1e-2147483648"`, `"1e400"`, `"1e1.5"`, `".07893E985.90504"`, `"NaN"`, `""`, `"."`, `"Ki"`, `"1x"`, `null`, `{}`,
		`"` + strings.Repeat("9", 100) + `"`,
	} {
		t.Run("rejects "+raw, func(t *testing.T) { assert.False(t, decode(t, raw).valid) })
	}
}
