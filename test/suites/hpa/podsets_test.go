package hpa

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metricsclient "k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"
)

const (
	sampleWindow = 30 * time.Second
	// lowestLevel keeps every load above the percent that the HPA's rounding may take off it.
	lowestLevel = 0.03
)

// podSet is a workload at one moment.
type podSet struct {
	now      time.Time
	replicas int32
	// resource is empty for a Pods metric.
	resource corev1.ResourceName
	// utilization is the target in percent. If it is 0, the target is averageMilli.
	utilization  int32
	averageMilli int64
	pods         []*corev1.Pod
	samples      metricsclient.PodMetricsInfo
	// kind is the difference that the set was given a cause for, or nil.
	kind *kind
}

// metricType is what a set's pods are measured by, and whether the target is an average value.
type metricType struct {
	resource corev1.ResourceName
	absolute bool
}

// generator builds a podSet. level is the usage of a typical pod as a share of requestMilli.
type generator struct {
	podSet
	random       *rand.Rand
	level        float64
	requestMilli int64
	layout       int
}

// generatePodSet returns ordinary pods, among them Pending, unscraped and terminating ones, on which both
// calculations must agree. About half of the sets also get one cause for a difference.
func generatePodSet(m metricType, random *rand.Rand, now time.Time) *podSet {
	g := generator{
		podSet: podSet{now: now, replicas: 1 + random.Int32N(40), resource: m.resource, samples: metricsclient.PodMetricsInfo{}},
		random: random, level: lowestLevel + 1.5*random.Float64(), requestMilli: 1000 * (1 + random.Int64N(4)), layout: random.IntN(3),
	}
	if g.utilization = 30 + random.Int32N(100); m.absolute {
		g.utilization, g.averageMilli = 0, g.requestMilli*int64(g.utilization)/100
	}
	for range g.replicas {
		g.addOrdinaryPod()
	}
	for range random.IntN(3) {
		g.addPod().DeletionTimestamp = &metav1.Time{Time: now}
	}
	if random.IntN(2) == 0 {
		g.kind = &kinds[random.IntN(len(kinds))]
		g.kind.cause(&g)
	}
	return &g.podSet
}

func (g *generator) addOrdinaryPod() {
	switch p := g.addPod(); g.random.IntN(12) {
	case 0:
		p.Status = corev1.PodStatus{Phase: corev1.PodPending}
		delete(g.samples, p.Name)
	case 1:
		delete(g.samples, p.Name)
	case 2:
		g.setAge(p, 4*time.Minute, true, 2*time.Minute)
	case 3:
		if g.resource == corev1.ResourceCPU {
			g.setAge(p, time.Minute, false, time.Minute)
		}
	case 4:
		if g.resource == "" {
			g.setAge(p, time.Minute, false, time.Minute)
			delete(g.samples, p.Name)
		}
	}
}

// addPod adds a pod that has been Ready for long, with a fresh sample.
func (g *generator) addPod() *corev1.Pod {
	p := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: fmt.Sprintf("web-%d", len(g.pods))}}
	p.Status.Phase = corev1.PodRunning
	g.setRequest(p, g.requestMilli)
	g.setAge(p, time.Hour, true, 59*time.Minute)
	usage := g.level * (0.7 + 0.6*g.random.Float64()) * float64(g.requestMilli)
	g.samples[p.Name] = metricsclient.PodMetric{Timestamp: g.now.Add(-10 * time.Second), Window: sampleWindow, Value: int64(usage)}
	g.pods = append(g.pods, p)
	return p
}

// setRequest spreads a request over one container, a container and a native sidecar, or the pod itself.
func (g *generator) setRequest(p *corev1.Pod, milli int64) {
	requests := func(milli int64) corev1.ResourceRequirements {
		return corev1.ResourceRequirements{Requests: corev1.ResourceList{cmp.Or(g.resource, corev1.ResourceCPU): *resource.NewMilliQuantity(milli, resource.DecimalSI)}}
	}
	switch g.layout {
	case 0:
		p.Spec.Containers = []corev1.Container{{Name: "app", Resources: requests(milli)}}
	case 1:
		p.Spec.Containers = []corev1.Container{{Name: "app", Resources: requests(milli - 100)}}
		p.Spec.InitContainers = []corev1.Container{
			{Name: "migrate", Resources: requests(9000)},
			{Name: "proxy", Resources: requests(100), RestartPolicy: new(corev1.ContainerRestartPolicyAlways)},
		}
	default:
		p.Spec.Containers, p.Spec.Resources = []corev1.Container{{Name: "app"}}, new(requests(milli))
	}
}

// setAge sets how long ago a pod started, and how long ago it became Ready or not Ready.
func (g *generator) setAge(p *corev1.Pod, age time.Duration, ready bool, changed time.Duration) {
	condition := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.NewTime(g.now.Add(-changed))}
	if ready {
		condition.Status = corev1.ConditionTrue
	}
	p.Status.StartTime, p.Status.Conditions = new(metav1.NewTime(g.now.Add(-age))), []corev1.PodCondition{condition}
}

// change applies f to about a third of the running pods that have a sample.
func (g *generator) change(f func(p *corev1.Pod)) {
	for _, p := range g.pods {
		if _, sampled := g.samples[p.Name]; sampled && g.random.IntN(3) == 0 {
			f(p)
		}
	}
}
