package kubemetrics

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	metricsv1beta1 "k8s.io/metrics/pkg/apis/metrics/v1beta1"
	"k8s.io/utils/clock"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

const (
	interval    = 15 * time.Second
	podSelector = "app=web"
)

// env is a sampler and an API server without a network, for synctest bubbles.
type env struct {
	*Sampler
	config *rest.Config

	mu       sync.Mutex
	handler  http.HandlerFunc
	requests []string
	logged   []string
	observed []string
}

func (e *env) RoundTrip(req *http.Request) (*http.Response, error) {
	e.mu.Lock()
	e.requests = append(e.requests, req.URL.Path+"?"+req.URL.RawQuery)
	e.mu.Unlock()
	w := httptest.NewRecorder()
	w.Header().Set("Content-Type", "application/json")
	e.handler(w, req)
	if err := req.Context().Err(); err != nil {
		return nil, err
	}
	return w.Result(), nil
}

func knownKinds() meta.RESTMapper {
	networking, core := schema.GroupVersion{Group: "networking.k8s.io", Version: "v1"}, corev1.SchemeGroupVersion
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{networking, core})
	mapper.Add(networking.WithKind("Ingress"), meta.RESTScopeNamespace)
	mapper.Add(core.WithKind("Service"), meta.RESTScopeNamespace)
	mapper.Add(core.WithKind("Pod"), meta.RESTScopeNamespace)
	return mapper
}

// startEnv runs a sampler until the test ends.
func startEnv(t *testing.T, mapper meta.RESTMapper, handler http.HandlerFunc) *env {
	t.Helper()
	e := &env{handler: handler}
	e.config = &rest.Config{Host: "http://apiserver.test", Transport: e, QPS: 1, Burst: 1}
	record := func(to *[]string, text string) {
		e.mu.Lock()
		defer e.mu.Unlock()
		*to = append(*to, text)
	}
	var err error
	e.Sampler, err = NewSampler(e.config, mapper, SamplerOptions{
		Clock: clock.RealClock{}, Jitter: func() float64 { return 0 },
		Log:     func(q *Query, text string) { record(&e.logged, q.String()+": "+text) },
		Observe: func(_, endpoint, reason string, _ time.Duration) { record(&e.observed, endpoint+" "+reason) },
	})
	require.NoError(t, err)
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- e.Run(ctx) }()
	synctest.Wait() // Otherwise its first tick races with what the test does next.
	t.Cleanup(func() {
		stop()
		require.NoError(t, <-done)
	})
	synctest.Wait()
	return e
}

func (e *env) subscribe(t *testing.T, id Subscriber, namespace string, every time.Duration, metric *v1alpha1.MetricSpec) {
	t.Helper()
	q, err := QueryFor(namespace, podSelector, metric)
	require.NoError(t, err)
	e.Subscribe(id, every, []Query{q})
}

func (e *env) sample(t *testing.T, id Subscriber) scaling.Sample {
	t.Helper()
	samples, _, ready := e.Samples(id, time.Now())
	require.True(t, ready)
	return samples[0]
}

// first subscribes to a metric in namespace shop, and returns its first sample.
func (e *env) first(t *testing.T, metric *v1alpha1.MetricSpec) scaling.Sample {
	t.Helper()
	e.subscribe(t, "a", "shop", interval, metric)
	pass(Timeout + time.Second)
	return e.sample(t, "a")
}

func (e *env) sent() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.requests
}

func pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

func respond(object any) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		if err := json.NewEncoder(w).Encode(object); err != nil {
			panic(err)
		}
	}
}

func respondText(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		_, _ = w.Write([]byte(body))
	}
}

// serving is an API server with one version of a group, at which the handler responds.
func serving(group, version string, handler http.HandlerFunc) http.HandlerFunc {
	mux := http.NewServeMux()
	mux.Handle("/apis/"+group, respond(metav1.APIGroup{Versions: []metav1.GroupVersionForDiscovery{{Version: version}}}))
	mux.Handle("/apis/"+group+"/"+version+"/", handler)
	return mux.ServeHTTP
}

func container(name, cpu, memory string) metricsv1beta1.ContainerMetrics {
	usage := corev1.ResourceList{}
	for name, used := range map[corev1.ResourceName]string{corev1.ResourceCPU: cpu, corev1.ResourceMemory: memory} {
		if used != "" {
			usage[name] = resource.MustParse(used)
		}
	}
	return metricsv1beta1.ContainerMetrics{Name: name, Usage: usage}
}

// pod is a PodMetrics of 15 s that ended 10 s ago.
func pod(name string, containers ...metricsv1beta1.ContainerMetrics) metricsv1beta1.PodMetrics {
	return metricsv1beta1.PodMetrics{
		ObjectMeta: metav1.ObjectMeta{Name: name}, Containers: containers,
		Timestamp: metav1.NewTime(time.Now().Add(-10 * time.Second)), Window: metav1.Duration{Duration: 15 * time.Second},
	}
}

func podList(pods ...metricsv1beta1.PodMetrics) http.HandlerFunc {
	return respond(metricsv1beta1.PodMetricsList{Items: pods})
}

func resourceMetric(name v1alpha1.ResourceName) *v1alpha1.MetricSpec {
	return &v1alpha1.MetricSpec{Resource: &v1alpha1.ResourceMetricSource{Name: name}}
}

func containerMetric(name v1alpha1.ResourceName, container string) *v1alpha1.MetricSpec {
	return &v1alpha1.MetricSpec{ContainerResource: &v1alpha1.ContainerResourceMetricSource{Name: name, Container: container}}
}

func identifier(name string) v1alpha1.MetricIdentifier {
	return v1alpha1.MetricIdentifier{Name: name, Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"verb": "GET"}}}
}

func podsMetric(name string) *v1alpha1.MetricSpec {
	return &v1alpha1.MetricSpec{Pods: &v1alpha1.PodsMetricSource{Metric: identifier(name)}}
}

func objectMetric(apiVersion, kind, name string) *v1alpha1.MetricSpec {
	return &v1alpha1.MetricSpec{Object: &v1alpha1.ObjectMetricSource{
		DescribedObject: v1alpha1.ObjectReference{APIVersion: apiVersion, Kind: kind, Name: name}, Metric: identifier("rps"),
	}}
}

func externalMetric(name string) *v1alpha1.MetricSpec {
	return &v1alpha1.MetricSpec{External: &v1alpha1.ExternalMetricSource{Metric: identifier(name)}}
}

func podValues(t *testing.T, s scaling.Sample) map[string]float64 {
	t.Helper()
	require.Equal(t, scaling.Valid, s.Validity, s.Message)
	values := map[string]float64{}
	for name, pod := range s.Usage.Pods {
		values[name] = pod.Value
	}
	return values
}
