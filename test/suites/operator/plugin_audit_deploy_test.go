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
	// settled has the namespaces whose samples are late enough to count.
	settled sync.Map
}

func (s *earlySamples) PodMetrics(namespace string) (all []metricsv1beta1.PodMetrics) {
	var pods corev1.PodList
	if _, isUnscraped := s.unscraped.Load(namespace); isUnscraped || s.pods.List(context.Background(), &pods, client.InNamespace(namespace)) != nil {
		return nil
	}
	window := time.Hour
	if _, isSettled := s.settled.Load(namespace); isSettled {
		window = 0
	}
	usage := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: resource.MustParse("100Mi")}
	for _, pod := range pods.Items {
		all = append(all, metricsv1beta1.PodMetrics{
			ObjectMeta: pod.ObjectMeta, Timestamp: metav1.Now(), Window: metav1.Duration{Duration: window},
			Containers: []metricsv1beta1.ContainerMetrics{{Name: "main", Usage: usage}},
		})
	}
	return all
}

func (*earlySamples) ExternalMetrics(string, string) []externalv1beta1.ExternalMetricValue {
	return nil
}

// backdated returns a flag with which the plugin sees the times in these JSON fields as long past, up to the given one.
func (c *cluster) backdated(upTo time.Time, fields ...string) string {
	proxy := apiproxy.New(c, c.Kubeconfig())
	timestamp := regexp.MustCompile(`("(?:` + strings.Join(fields, "|") + `)":")(\d{4}-[\d:T-]+Z)`)
	backdate := func(field []byte) []byte {
		if string(timestamp.FindSubmatch(field)[2]) > upTo.UTC().Format(time.RFC3339) {
			return field
		}
		return timestamp.ReplaceAll(field, []byte("${1}2020-01-01T00:00:00Z"))
	}
	return "--kubeconfig=" + proxy.Start(c, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set("Accept", "application/json")
		response := proxy.Complete(r)
		response.Body = timestamp.ReplaceAllFunc(response.Body, backdate)
		response.Deliver(w)
	}))
}

// These are parts of the HPA controller's conditions.
const (
	cpuSetAside = "pods might be unready"
	notScraped  = "no metrics returned"
	onlyMemory  = "from memory"
	allMeasured = "successfully calculate"
	hpaDisabled = "scaling is disabled"
)

// hpaService is the workload "web" under the real HPA controller.
type hpaService struct {
	*cluster
	kind workload.Kind
}

// rollOut changes the workload with kubectl, and waits for its pods.
func (s hpaService) rollOut(change string) {
	s.Helper()
	for _, args := range []string{change, "rollout status --timeout=1m"} {
		out, err := s.Kubectl(s.T, append(strings.Fields(args), s.kind.Kind+"/web", "--namespace="+s.namespace)...).CombinedOutput()
		require.NoError(s, err, string(out))
	}
}

func (s hpaService) createHPA(resources string, minimum int32) {
	s.Helper()
	hpa := builders.HPA(s.namespace, "web", "web")
	hpa.Spec.ScaleTargetRef.Kind = s.kind.Kind
	hpa.Spec.MinReplicas = &minimum
	for name := range strings.FieldsSeq(resources) {
		target := autoscalingv2.MetricTarget{Type: autoscalingv2.UtilizationMetricType, AverageUtilization: new(int32(50))}
		hpa.Spec.Metrics = append(hpa.Spec.Metrics, autoscalingv2.MetricSpec{
			Type: autoscalingv2.ResourceMetricSourceType, Resource: &autoscalingv2.ResourceMetricSource{Name: corev1.ResourceName(name), Target: target},
		})
	}
	s.create(hpa)
}

func (s hpaService) awaitHPA(message string) {
	s.Helper()
	isAwaited := func(c autoscalingv2.HorizontalPodAutoscalerCondition) bool {
		return strings.Contains(c.Message, message)
	}
	eventually(s.cluster, true, func() bool {
		var hpa autoscalingv2.HorizontalPodAutoscaler
		return s.get(&hpa, "web") == nil && slices.ContainsFunc(hpa.Status.Conditions, isAwaited)
	}, message)
}

func TestAuditAfterDeploy(t *testing.T) {
	t.Parallel()
	e := env.New(t, env.Own(), env.Nodes(1, 0), env.ControllerFlags("--drop-events", "--horizontal-pod-autoscaler-sync-period=1s"))
	samples := &earlySamples{pods: e.Client}
	server, err := metricsapi.Start(t.Context(), e.Config, samples)
	require.NoError(t, err)
	t.Cleanup(server.Close)
	reader := newCluster(t, e).userWith("reader", "list deployments.apps", "list statefulsets.apps", "list *.autoscaling", "list *.autoscale.example.com")

	const requests = "cpu=1,memory=1Gi"
	for name, tc := range map[string]struct {
		kind              workload.Kind
		metrics, requests string
		// injected is the request that admission adds to the pods.
		injected corev1.ResourceName
		// awaited is part of the HPA's condition after the deploy.
		awaited string
		code    int
	}{
		"passes on CPU and memory":                    {workload.Deployment, "cpu memory", requests, "", onlyMemory, 0},
		"passes on CPU alone":                         {workload.Deployment, "cpu", requests, "", cpuSetAside, 0},
		"passes before CPU is scraped":                {workload.Deployment, "cpu", requests, "", notScraped, 0},
		"passes before memory is scraped":             {workload.Deployment, "cpu memory", requests, "", notScraped, 0},
		"passes for a StatefulSet":                    {kinds.StatefulSet, "cpu", requests, "", cpuSetAside, 0},
		"fails without a request":                     {workload.Deployment, "cpu", "memory=1Gi", "", cpuSetAside, 1},
		"does so while memory has a value":            {workload.Deployment, "cpu memory", "memory=1Gi", "", onlyMemory, 1},
		"passes once an injected request is measured": {workload.Deployment, "cpu memory", "cpu=1", corev1.ResourceMemory, onlyMemory, 0},
		"takes it for missing until then":             {workload.Deployment, "cpu memory", "cpu=1", corev1.ResourceMemory, notScraped, 1},
	} {
		t.Run(name, func(t *testing.T) {
			s := hpaService{newCluster(t, e), tc.kind}
			if tc.awaited == notScraped {
				samples.unscraped.Store(s.namespace, true)
			}
			if tc.injected != "" {
				// The reader may not list LimitRanges, so this one is as invisible as a webhook.
				defaults := corev1.LimitRangeItem{Type: corev1.LimitTypeContainer, DefaultRequest: corev1.ResourceList{tc.injected: resource.MustParse("1Gi")}}
				s.create(&corev1.LimitRange{
					ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "defaults"},
					Spec:       corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{defaults}},
				})
			}
			s.create(kinds.New(tc.kind, s.namespace, "web", 1))
			s.rollOut("set resources --requests=" + tc.requests)
			s.createHPA(tc.metrics, 1)
			s.awaitHPA(tc.awaited)

			oldHPA := s.backdated(time.Now(), "creationTimestamp")
			assert.Equal(t, tc.code, s.plugin(reader, "audit", oldHPA).code)
			oldDeploy := s.backdated(time.Now().Add(time.Hour), "creationTimestamp", "lastUpdateTime", "time")
			assert.Equal(t, 1, s.plugin(reader, "audit", oldDeploy).code, "long after the deploy")
		})
	}

	for name, tc := range map[string]struct {
		kind    workload.Kind
		metrics string
		minimum int32
		// history has the conditions that the HPA goes through, long before a deploy whose pods are not scraped.
		history []string
		code    int
	}{
		"passes if the HPA worked until the deploy": {workload.Deployment, "cpu memory", 1, []string{allMeasured}, 0},
		"fails if it never had a sample":            {workload.Deployment, "cpu", 1, []string{notScraped}, 1},
		"does so for a StatefulSet":                 {kinds.StatefulSet, "cpu", 1, []string{notScraped}, 1},
		"fails if it lost its samples earlier":      {workload.Deployment, "cpu", 1, []string{allMeasured, notScraped}, 1},
		"passes if the deploy wakes a Deployment":   {workload.Deployment, "cpu memory", 1, []string{notScraped, hpaDisabled}, 0},
		"passes if it wakes a StatefulSet":          {kinds.StatefulSet, "cpu", 1, []string{allMeasured, hpaDisabled}, 0},
		"does so below the HPA's minimum":           {kinds.StatefulSet, "cpu", 2, []string{allMeasured, hpaDisabled}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := hpaService{newCluster(t, e), tc.kind}
			s.create(kinds.New(tc.kind, s.namespace, "web", tc.minimum))
			s.rollOut("set resources --requests=" + requests)
			s.createHPA(tc.metrics, tc.minimum)
			for _, condition := range tc.history {
				switch condition {
				case allMeasured:
					samples.settled.Store(s.namespace, true)
				case notScraped:
					samples.unscraped.Store(s.namespace, true)
				case hpaDisabled:
					s.rollOut("scale --replicas=0")
				}
				s.awaitHPA(condition)
			}
			past := time.Now()
			eventually(s.cluster, true, func() bool { return time.Now().Unix() > past.Unix() }, "timestamps have whole seconds")

			samples.unscraped.Store(s.namespace, true)
			// With minReadySeconds, the controller has time to see that a woken Deployment is unavailable.
			s.rollOut(`patch --patch={"spec":{"replicas":1,"minReadySeconds":2,"template":{"metadata":{"labels":{"version":"2"}}}}}`)
			s.awaitHPA(notScraped)

			oldHistory := s.backdated(past, "creationTimestamp", "lastTransitionTime", "lastUpdateTime", "lastScaleTime", "time")
			assert.Equal(t, tc.code, s.plugin(reader, "audit", oldHistory).code)
		})
	}
}
