//go:build bench

package twin

import (
	"fmt"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	customv1beta2 "k8s.io/metrics/pkg/apis/custom_metrics/v1beta2"
	externalv1beta1 "k8s.io/metrics/pkg/apis/external_metrics/v1beta1"
	metricsv1beta1 "k8s.io/metrics/pkg/apis/metrics/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/podmodel"
	"example.com/platform/autoscale-operator/test/env/script"
)

// pool is the workers of one contender with the jobs of one seed, in their own namespace.
type pool struct {
	contender
	series *jobSeries
	jobPool
}

// contest runs all pools and serves their metrics, the same to Prometheus and through the metrics APIs.
type contest struct {
	mu          sync.Mutex
	began       time.Time
	byNamespace map[string]*pool
}

func (c *contest) install(t *testing.T, admin client.Client) {
	t.Helper()
	for _, page := range []string{"busy-pods", "scale-to-zero"} {
		profile := script.Object[v1alpha1.MetricProfile](t, page, "MetricProfile")
		for namespace := range c.byNamespace {
			profile.Spec.AllowedNamespaces = append(profile.Spec.AllowedNamespaces, v1alpha1.NamespaceName(namespace))
		}
		require.NoError(t, admin.Create(t.Context(), profile))
	}
	for namespace, p := range c.byNamespace {
		workers := script.Object[appsv1.Deployment](t, "busy-pods", "Deployment")
		if p.scaler == gracefulHPA {
			workers.Spec.Template.Spec.TerminationGracePeriodSeconds = new(int64(longestJob.Seconds()))
		}
		p.grace = time.Duration(*workers.Spec.Template.Spec.TerminationGracePeriodSeconds) * time.Second
		for _, object := range []client.Object{workers, p.autoscaler(t)} {
			object.SetNamespace(namespace)
			require.NoError(t, admin.Create(t.Context(), object))
		}
	}
}

// autoscaler returns the manual's AutoScaler with the contender's window, or an HPA with the same targets.
func (p *pool) autoscaler(t *testing.T) client.Object {
	t.Helper()
	a := script.Object[v1alpha1.AutoScaler](t, "busy-pods", "AutoScaler")
	a.Spec.Behavior = &v1alpha1.Behavior{ScaleDownStabilizationSeconds: &p.window}
	queue, jobs := &a.Spec.Metrics[0], &a.Spec.Metrics[1]
	require.NotEmpty(t, jobs.TargetPerReplica, "the manual's AutoScaler does not count the running jobs")
	if p.series.workerPerJob {
		queue.TargetPerReplica = "1"
	}
	if p.scaler == control {
		jobs.BusyThreshold, a.Spec.MaxBusyWaitSeconds = "", nil
	}
	if !p.scaler.isHPA() {
		return a
	}
	target := func(m *v1alpha1.MetricSpec) autoscalingv2.MetricTarget {
		return autoscalingv2.MetricTarget{Type: autoscalingv2.AverageValueMetricType, AverageValue: new(resource.MustParse(m.TargetPerReplica))}
	}
	hpa := builders.HPA(a.Namespace, a.Name, a.Spec.TargetRef.Name)
	hpa.Spec.MinReplicas, hpa.Spec.MaxReplicas = new(int32(1)), a.Spec.MaxReplicas
	hpa.Spec.Behavior = &autoscalingv2.HorizontalPodAutoscalerBehavior{ScaleDown: &autoscalingv2.HPAScalingRules{StabilizationWindowSeconds: &p.window}}
	hpa.Spec.Metrics = []autoscalingv2.MetricSpec{
		{Type: autoscalingv2.ExternalMetricSourceType, External: &autoscalingv2.ExternalMetricSource{Metric: autoscalingv2.MetricIdentifier{Name: queue.Name}, Target: target(queue)}},
		{Type: autoscalingv2.PodsMetricSourceType, Pods: &autoscalingv2.PodsMetricSource{Metric: autoscalingv2.MetricIdentifier{Name: jobs.Name}, Target: target(jobs)}},
	}
	return hpa
}

// run steps every pool once a second.
func (c *contest) run(nodes *cluster.RunningNodes, length time.Duration) {
	c.mu.Lock()
	c.began = time.Now()
	c.mu.Unlock()
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for last := time.Duration(0); last < length; <-ticker.C {
		now, pods := time.Since(c.began), nodes.Pods()
		for namespace, p := range c.byNamespace {
			ready := map[string]bool{}
			for _, pod := range pods {
				if pod.Namespace == namespace && pod.DeletionTimestamp == nil {
					ready[pod.Name] = podmodel.IsReady(pod)
				}
			}
			c.mu.Lock()
			p.step(now, now-last, ready)
			c.mu.Unlock()
		}
		last = now
	}
}

// sample returns the value of the queue's metric and the jobs of each worker, which are nil before the first scrape.
func (c *contest) sample(namespace string) (queue int64, jobs map[string]int64, at metav1.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.byNamespace[namespace]
	s := p.served(time.Since(c.began))
	if s.busy == nil {
		return 0, nil, at
	}
	queue, jobs = int64(s.waiting), map[string]int64{}
	if p.series.workerPerJob {
		queue += int64(s.running)
	}
	for pod, busy := range s.busy {
		if jobs[pod] = 0; busy {
			jobs[pod] = 1
		}
	}
	return queue, jobs, metav1.NewTime(c.began.Add(s.at))
}

// ServeHTTP exports the series that the manual's profiles query.
func (c *contest) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/plain; version=0.0.4")
	for namespace := range c.byNamespace {
		queue, jobs, _ := c.sample(namespace)
		if jobs != nil {
			fmt.Fprintf(w, "redis_key_size{namespace=%q,key=\"jobs\"} %d\n", namespace, queue)
		}
		for pod, n := range jobs {
			fmt.Fprintf(w, "jobs_in_progress{namespace=%q,app=\"worker\",pod=%q} %d\n", namespace, pod, n)
		}
	}
}

func (*contest) PodMetrics(string) []metricsv1beta1.PodMetrics { return nil }

func (c *contest) ExternalMetrics(namespace, name string) []externalv1beta1.ExternalMetricValue {
	queue, _, at := c.sample(namespace)
	return []externalv1beta1.ExternalMetricValue{{MetricName: name, Timestamp: at, Value: *resource.NewQuantity(queue, resource.DecimalSI)}}
}

func (c *contest) CustomMetrics(namespace, _, name string, _ labels.Selector) []customv1beta2.MetricValue {
	_, jobs, at := c.sample(namespace)
	var values []customv1beta2.MetricValue
	for pod, n := range jobs {
		values = append(values, customv1beta2.MetricValue{
			DescribedObject: corev1.ObjectReference{Kind: "Pod", Namespace: namespace, Name: pod},
			Metric:          customv1beta2.MetricIdentifier{Name: name}, Timestamp: at, Value: *resource.NewQuantity(n, resource.DecimalSI),
		})
	}
	return values
}
