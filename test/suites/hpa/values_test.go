package hpa

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/kubernetes/pkg/controller/podautoscaler"
	metricsclient "k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"

	"example.com/platform/autoscale-operator/scaling"
)

// valueCase is a workload with an Object or External metric. Values are in thousandths.
type valueCase struct {
	metricsclient.MetricsClient
	replicas, ready int32
	value, target   int64
}

func (c valueCase) GetObjectMetric(string, string, *autoscalingv2.CrossVersionObjectReference, labels.Selector) (int64, time.Time, error) {
	return c.value, time.Time{}, nil
}

func (c valueCase) GetExternalMetric(string, string, labels.Selector) ([]int64, time.Time, error) {
	return []int64{c.value}, time.Time{}, nil
}

// calculator returns the HPA's counts for an Object and for an External metric.
func (c valueCase) calculator(semantics scaling.Semantics) (object, external int32) {
	indexer := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
	for i := range c.replicas {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: fmt.Sprint(i)}, Status: corev1.PodStatus{Phase: corev1.PodRunning}}
		if i < c.ready {
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
		}
		utilruntime.Must(indexer.Add(pod))
	}
	hpa := podautoscaler.NewReplicaCalculator(c, corelisters.NewPodLister(indexer), 5*time.Minute, 30*time.Second)
	count := func(replicas int32, _ int64, _ time.Time, err error) int32 {
		utilruntime.Must(err)
		return max(1, replicas)
	}
	tolerances, ref, all := defaultTolerances(), &autoscalingv2.CrossVersionObjectReference{}, labels.Everything()
	if semantics == scaling.Total {
		return count(hpa.GetObjectPerPodMetricReplicas(c.replicas, c.target, "load", tolerances, "default", ref, all)),
			count(hpa.GetExternalPerPodMetricReplicas(c.replicas, c.target, "load", tolerances, "default", nil))
	}
	return count(hpa.GetObjectMetricReplicas(c.replicas, c.target, "load", tolerances, "default", ref, all, all)),
		count(hpa.GetExternalMetricReplicas(c.replicas, c.target, "load", tolerances, "default", nil, all))
}

func (c valueCase) policy(semantics scaling.Semantics) int32 {
	p := &scaling.Policy{MinReplicas: 1, MaxReplicas: math.MaxInt32, PollInterval: period, Metrics: []scaling.Metric{{
		Semantics: semantics, TargetPerReplica: float64(c.target) / 1000, Behavior: scaling.Behavior{ToleranceUp: 0.1, ToleranceDown: 0.1},
	}}}
	sample := scaling.Sample{Validity: scaling.Valid, Value: float64(c.value) / 1000, WithoutPods: true, Replicas: c.replicas, Ready: c.ready}
	d, _ := scaling.Decide(p, &scaling.Observation{Now: time.Now(), Current: c.replicas, Samples: []scaling.Sample{sample}}, scaling.Memory{})
	return d.Replicas
}

func TestMetricsWithoutPods(t *testing.T) {
	compare := func(t *testing.T, semantics scaling.Semantics, allowed func(c valueCase, ours, theirs int32) bool) {
		t.Helper()
		random := rand.New(rand.NewPCG(25, 5))
		for range 2000 {
			c := valueCase{replicas: 1 + random.Int32N(40), target: 100_000 + random.Int64N(900_000)}
			c.ready, c.value = min(c.replicas, random.Int32N(2*c.replicas)), random.Int64N(3*c.target)
			if semantics == scaling.Total {
				c.value = random.Int64N(3 * c.target * int64(c.replicas))
			}
			ours := c.policy(semantics)
			if object, external := c.calculator(semantics); object != external || ours != object && !allowed(c, ours, object) {
				t.Errorf("%+v: the policy gives %d, the HPA %d for an Object and %d for an External metric", c, ours, object, external)
			}
		}
	}
	t.Run("an AverageValue gives the count of the HPA's ReplicaCalculator", func(t *testing.T) {
		compare(t, scaling.Total, func(valueCase, int32, int32) bool { return false })
	})
	t.Run("a Value differs only with unready pods, by keeping more of the count or staying within the tolerance", func(t *testing.T) {
		compare(t, scaling.PerReplicaAverage, func(c valueCase, ours, theirs int32) bool {
			keepsMore := theirs < ours && ours <= c.replicas
			tolerated := ours == c.replicas && float64(theirs) <= math.Ceil(1.1*float64(c.replicas))
			return c.ready < c.replicas && (keepsMore || tolerated)
		})
	})
}
