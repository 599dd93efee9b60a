package kubemetrics

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	customv1beta1 "k8s.io/metrics/pkg/apis/custom_metrics/v1beta1"
	customv1beta2 "k8s.io/metrics/pkg/apis/custom_metrics/v1beta2"
	externalv1beta1 "k8s.io/metrics/pkg/apis/external_metrics/v1beta1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

func TestResourceMetrics(t *testing.T) {
	namespace := func() http.HandlerFunc {
		return podList(
			pod("whole", container("app", "250000000n", "1Mi"), container("proxy", "500m", "1024Ki")),
			pod("no-proxy", container("app", "300m", "3Mi")),
			pod("half", container("app", "1", "1Mi"), container("proxy", "", "1Mi")),
			pod("negative", container("app", "-1", "1Mi")),
			pod("no-containers"))
	}
	for name, c := range map[string]struct {
		metric *v1alpha1.MetricSpec
		want   map[string]float64
	}{
		"CPU is in cores, of the pods whose containers are all measured": {resourceMetric("cpu"), map[string]float64{"whole": 0.75, "no-proxy": 0.3}},
		"memory is in bytes":                              {resourceMetric("memory"), map[string]float64{"whole": 2 << 20, "no-proxy": 3 << 20, "half": 2 << 20, "negative": 1 << 20}},
		"a container is measured whatever the others are": {containerMetric("cpu", "app"), map[string]float64{"whole": 0.25, "no-proxy": 0.3, "half": 1}},
		"a pod without the container has no entry":        {containerMetric("memory", "proxy"), map[string]float64{"whole": 1 << 20, "half": 1 << 20}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				measured := time.Now().Add(-10 * time.Second)
				s := startEnv(t, nil, namespace()).first(t, c.metric)
				assert.Equal(t, c.want, podValues(t, s))
				assert.WithinDuration(t, measured, s.Usage.Pods["whole"].At, 0)
				assert.Equal(t, 15*time.Second, s.Usage.Pods["whole"].Window)
			})
		})
	}
	t.Run("an unknown container is named", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			s := startEnv(t, nil, namespace()).first(t, containerMetric("cpu", "ap"))
			assert.Equal(t, reasonNoData, s.Reason)
			assert.Contains(t, s.Message, `"ap"; check containerResource.container`)
		})
	})
	t.Run("a namespace is listed once at its shortest interval", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, nil, namespace())
			metrics := []*v1alpha1.MetricSpec{resourceMetric("cpu"), resourceMetric("memory"), containerMetric("cpu", "app")}
			for i := range 30 {
				e.subscribe(t, Subscriber(fmt.Sprint(i)), "shop", time.Duration(1+i%2)*interval, metrics[i%3])
			}
			pass(6 * interval) // The search for metrics-server's refresh has ended.
			before := len(e.sent())
			pass(10 * interval)
			assert.Len(t, e.sent(), before+10)
			assert.Equal(t, "/apis/metrics.k8s.io/v1beta1/namespaces/shop/pods?", e.sent()[0])
			assert.Same(t, e.sample(t, "0").Usage, e.sample(t, "3").Usage)
		})
	})
	t.Run("polls follow metrics-server's refresh", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			refreshed := func() time.Time { return time.Now().Add(-7 * time.Second).Truncate(interval).Add(7 * time.Second) }
			e := startEnv(t, nil, func(w http.ResponseWriter, r *http.Request) {
				p := pod("web", container("app", "1", "1Mi"))
				p.Timestamp.Time = refreshed().Add(-10 * time.Second) // as the kubelet has measured it
				podList(p)(w, r)
			})
			e.subscribe(t, "a", "shop", interval, resourceMetric("cpu"))
			pass(4 * interval)
			_, arrived, _ := e.Samples("a", time.Now())
			assert.WithinRange(t, arrived, refreshed(), refreshed().Add(2*time.Second))
		})
	})
	t.Run("the configuration's rate limit delays no namespace", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			list := namespace()
			e := startEnv(t, nil, func(w http.ResponseWriter, r *http.Request) {
				<-time.After(50 * time.Millisecond)
				list(w, r)
			})
			for i := range 100 {
				e.subscribe(t, Subscriber(fmt.Sprint(i)), fmt.Sprint("team-", i), interval, resourceMetric("cpu"))
			}
			pass(time.Second)
			for i := range 100 {
				assert.Equal(t, scaling.Valid, e.sample(t, Subscriber(fmt.Sprint(i))).Validity)
			}
		})
	})
	t.Run("a server with only v1 is read", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			s := startEnv(t, nil, serving("metrics.k8s.io", "v1", namespace())).first(t, resourceMetric("cpu"))
			assert.Len(t, podValues(t, s), 2)
		})
	})
	t.Run("FC-13: a huge exponent leaves only its pod unmeasured", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			const item = `{"metadata":{"name":%q},"window":"15s","containers":[{"name":"app","usage":{"cpu":%q}}]}`
			body := `{"items":[` + fmt.Sprintf(item, "huge", "1e1000000000") + "," + fmt.Sprintf(item, "fine", "2") + `]}`
			s := startEnv(t, nil, respondText(http.StatusOK, body)).first(t, resourceMetric("cpu"))
			assert.Equal(t, map[string]float64{"fine": 2}, podValues(t, s))
		})
	})
}

func TestPodsMetrics(t *testing.T) {
	web1, web2 := corev1.ObjectReference{Name: "web-1"}, corev1.ObjectReference{Name: "web-2"}
	half, two := resource.MustParse("500m"), resource.MustParse("2k")
	for version, list := range map[string]http.HandlerFunc{
		"v1beta1": respond(customv1beta1.MetricValueList{Items: []customv1beta1.MetricValue{
			{DescribedObject: web1, Value: half, WindowSeconds: new(int64(30))}, {DescribedObject: web2, Value: two}, {DescribedObject: web2, Value: half},
		}}),
		"v1beta2": respond(customv1beta2.MetricValueList{Items: []customv1beta2.MetricValue{
			{DescribedObject: web1, Value: half, WindowSeconds: new(int64(30))}, {DescribedObject: web2, Value: half}, {DescribedObject: web2, Value: two},
		}}),
	} {
		t.Run("are read from an adapter with "+version, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := startEnv(t, nil, serving("custom.metrics.k8s.io", version, list))
				s := e.first(t, podsMetric("rps"))
				assert.Equal(t, map[string]float64{"web-1": 0.5, "web-2": 2000}, podValues(t, s))
				assert.Equal(t, 30*time.Second, s.Usage.Pods["web-1"].Window)
				assert.Equal(t, time.Minute, s.Usage.Pods["web-2"].Window)
				assert.Equal(t, s.At, s.Usage.Pods["web-1"].At, "a value without a timestamp is new")
				before := len(e.sent())
				pass(interval)
				assert.Len(t, e.sent(), before+1, "the version is remembered")
			})
		})
	}
}

func TestObjectAndExternalMetrics(t *testing.T) {
	external, object := externalMetric("queue"), objectMetric("networking.k8s.io/v1", "Ingress", "web")
	patient := externalMetric("queue")
	patient.MaxAgeSeconds = 300
	for name, c := range map[string]struct {
		metric *v1alpha1.MetricSpec
		values []string
		age    time.Duration // of the first
		want   scaling.Sample
	}{
		"external items are summed":          {external, []string{"1500m", "2", "0"}, 0, scaling.Sample{Value: 3.5, Validity: scaling.Valid}},
		"0 is a value":                       {external, []string{"0"}, 0, scaling.Sample{Validity: scaling.Valid}},
		"no external item is not 0":          {external, nil, 0, scaling.Sample{Reason: reasonNoData}},
		"a negative sum is invalid":          {external, []string{"1", "-2"}, 0, scaling.Sample{Reason: scaling.ReasonInvalidValue}},
		"an item beyond float64 is invalid":  {external, []string{"1", "1e309"}, 0, scaling.Sample{Reason: scaling.ReasonInvalidValue}},
		"one old item stops scale-down":      {external, []string{"1", "2"}, 2 * time.Minute, scaling.Sample{Value: 3, Validity: scaling.ScaleUpOnly, Reason: reasonStaleSample}},
		"maxAgeSeconds accepts a slow store": {patient, []string{"1"}, 2 * time.Minute, scaling.Sample{Value: 1, Validity: scaling.Valid}},
		"an object has one value":            {object, []string{"1Ki"}, 0, scaling.Sample{Value: 1024, Validity: scaling.Valid}},
		"an object without a value is not 0": {object, nil, 0, scaling.Sample{Reason: reasonNoData}},
		"an object's values are not summed":  {object, []string{"1", "2"}, 0, scaling.Sample{Reason: reasonMultipleSeries}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var list externalv1beta1.ExternalMetricValueList
				at := time.Now().Add(-c.age)
				for _, value := range c.values {
					list.Items = append(list.Items, externalv1beta1.ExternalMetricValue{Value: resource.MustParse(value), Timestamp: metav1.NewTime(at)})
					at = time.Now()
				}
				s := startEnv(t, knownKinds(), respond(list)).first(t, c.metric)
				s.At, s.Message = time.Time{}, ""
				assert.Equal(t, c.want, s)
			})
		})
	}
}

// hangingMapper does not respond until the channel is closed.
type hangingMapper struct {
	meta.RESTMapper
	released chan struct{}
}

func (m hangingMapper) RESTMapping(kind schema.GroupKind, _ ...string) (*meta.RESTMapping, error) {
	<-m.released
	return m.RESTMapper.RESTMapping(kind)
}

func TestFailures(t *testing.T) {
	cpu, queue := resourceMetric("cpu"), externalMetric("queue")
	hang := func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }
	for name, c := range map[string]struct {
		metric          *v1alpha1.MetricSpec
		handler         http.HandlerFunc
		reason, message string
	}{
		"a missing metrics-server": {cpu, http.NotFound, ReasonMetricsAPINotFound, "metrics.k8s.io: the cluster does not serve this API; install metrics-server"},
		"a missing adapter":        {queue, http.NotFound, ReasonMetricsAPINotFound, "install a metrics adapter"},
		"an unknown version":       {queue, serving("external.metrics.k8s.io", "v9", hang), ReasonMetricsAPINotFound, "install a metrics adapter"},
		"an unknown metric": {
			queue, serving("external.metrics.k8s.io", "v1beta1", http.NotFound), reasonNoData, `metric "queue" with labels "verb=GET"; check the name and the labels`,
		},
		"a missing permission":      {cpu, respondText(403, ""), ReasonMetricsAPIForbidden, `grant its ServiceAccount "list" on "pods"`},
		"a stopped metrics-server":  {cpu, respondText(503, "service unavailable"), ReasonMetricsAPIUnavailable, "check that metrics-server is running"},
		"a hanging metrics-server":  {cpu, hang, reasonTimeout, "within 10s; check that metrics-server is running"},
		"a failing adapter":         {queue, respondText(500, ""), ReasonMetricsAPIUnavailable, "HTTP 500"},
		"a rejected selector":       {queue, respondText(400, ""), reasonQueryRejected, "check the metric's name and selector"},
		"too many requests":         {cpu, respondText(429, ""), reasonRateLimited, "HTTP 429"},
		"a redirect":                {cpu, http.RedirectHandler("/elsewhere", http.StatusTemporaryRedirect).ServeHTTP, ReasonMetricsAPIUnavailable, "HTTP 307"},
		"a namespace without pods":  {cpu, podList(), reasonNoData, "kubectl top pods"},
		"a page of HTML":            {cpu, respondText(200, "<html>"), reasonBadResponse, "APIService"},
		"an item without a value":   {queue, respondText(200, `{"items":[{"value":null}]}`), scaling.ReasonInvalidValue, "not a finite quantity"},
		"a response that is huge":   {cpu, respondText(200, strings.Repeat(" ", maxResponseBytes+1)), reasonResponseTooLarge, "32 MiB"},
		"a kind that nobody serves": {objectMetric("", "Ingress", "web"), hang, ReasonUnknownObjectKind, `no kind "Ingress"; check the apiVersion`},
	} {
		t.Run(name+" is explained", func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := startEnv(t, knownKinds(), c.handler)
				s := e.first(t, c.metric)
				assert.Equal(t, scaling.Invalid, s.Validity)
				assert.Equal(t, c.reason, s.Reason)
				assert.Contains(t, s.Message, c.message)
				pass(interval)
				assert.Equal(t, s.Message, e.sample(t, "a").Message)
			})
		})
	}
	t.Run("a mapper that hangs times out", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			mapper := hangingMapper{knownKinds(), make(chan struct{})}
			defer close(mapper.released)
			assert.Equal(t, reasonTimeout, startEnv(t, mapper, hang).first(t, objectMetric("v1", "Service", "web")).Reason)
		})
	})
	t.Run("the server's text is logged once, and is in no message", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, nil, respondText(500, `{"kind":"Status","message":"series of rival"}`))
			assert.NotContains(t, e.first(t, cpu).Message, "rival")
			pass(interval)
			e.mu.Lock()
			defer e.mu.Unlock()
			assert.Equal(t, []string{"metrics.k8s.io: the metrics of pods in namespace shop: series of rival"}, e.logged)
			require.Len(t, e.observed, 2)
			assert.Equal(t, "metrics.k8s.io MetricsAPIUnavailable", e.observed[0])
		})
	})
	t.Run("Retry-After pauses only the namespace that it was sent for", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, nil, func(w http.ResponseWriter, r *http.Request) {
				if !strings.Contains(r.URL.Path, "/namespaces/throttled/") {
					podList(pod("web-1", container("app", "1", "")))(w, r)
					return
				}
				w.Header().Set("Retry-After", "100")
				w.WriteHeader(http.StatusTooManyRequests)
			})
			e.subscribe(t, "a", "throttled", interval, cpu)
			e.subscribe(t, "b", "shop", interval, cpu)
			pass(95 * time.Second)
			assert.Equal(t, reasonRateLimited, e.sample(t, "a").Reason)
			assert.Equal(t, scaling.Valid, e.sample(t, "b").Validity)
			assert.WithinDuration(t, time.Now(), e.sample(t, "b").At, interval)
		})
	})
	t.Run("Retry-After is honored", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := startEnv(t, nil, func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Retry-After", "100")
				w.WriteHeader(http.StatusTooManyRequests)
			})
			e.first(t, cpu)
			pass(time.Minute)
			assert.Len(t, e.sent(), 1)
			assert.Equal(t, reasonRateLimited, e.sample(t, "a").Reason)
		})
	})
}
