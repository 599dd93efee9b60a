package hpa

import (
	"context"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"reflect"
	"regexp"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/labels"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/kubernetes/pkg/controller/podautoscaler"
	metricsclient "k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"

	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
)

// kind is a kind of difference between the pod stage and the HPA, named as in docs/concepts/pods.md.
type kind struct {
	name string
	// cause changes a set of pods so that the difference can occur.
	cause func(g *generator)
	// allows reports whether a difference is of this kind.
	allows func(s *podSet, ours, theirs result) bool
}

// result is a replica count. It is the current one if the metric is unusable.
type result struct {
	replicas int32
	usable   bool
}

func notFewer(_ *podSet, ours, theirs result) bool { return ours.replicas >= theirs.replicas }

// onlyKeepsMore allows a difference on the way down. For a Pods metric, every scale-up has to agree.
func onlyKeepsMore(s *podSet, ours, theirs result) bool {
	return notFewer(s, ours, theirs) && (s.resource != "" || ours.replicas <= s.replicas)
}

func eitherWay(*podSet, result, result) bool { return true }

// relativeOnly allows any difference for a percentage of the requests, and none for an absolute target.
func relativeOnly(s *podSet, _, _ result) bool { return s.utilization > 0 }

// rounding is the kind of difference that needs no cause.
const rounding = "Rounding"

var kinds = []kind{
	{"No request", func(g *generator) {
		g.change(func(p *corev1.Pod) { p.Spec = corev1.PodSpec{Containers: []corev1.Container{{Name: "app"}}} })
	}, func(_ *podSet, _, theirs result) bool { return !theirs.usable }},
	{"Old sample", func(g *generator) {
		g.change(func(p *corev1.Pod) {
			sample := g.samples[p.Name]
			sample.Timestamp = g.now.Add(-100 * time.Second)
			g.samples[p.Name] = sample
			g.setAge(p, time.Hour, true, 59*time.Minute)
		})
	}, eitherWay},
	{"Not Ready", func(g *generator) {
		g.change(func(p *corev1.Pod) {
			g.setAge(p, time.Hour, false, time.Minute)
			if g.resource == "" && g.random.IntN(2) == 0 { // It has never been Ready, with or without work.
				g.setAge(p, time.Minute, false, time.Minute)
				sample := g.samples[p.Name]
				sample.Value *= g.random.Int64N(2)
				g.samples[p.Name] = sample
			}
		})
	}, onlyKeepsMore},
	{"Warming up", func(g *generator) {
		if g.resource != corev1.ResourceMemory {
			g.change(func(p *corev1.Pod) { g.setAge(p, time.Minute, true, 20*time.Second) })
		}
	}, onlyKeepsMore},
	{"Memory of starting pods", func(g *generator) {
		if g.resource == corev1.ResourceMemory {
			g.change(func(p *corev1.Pod) { g.setAge(p, time.Minute, g.random.IntN(2) == 0, 35*time.Second) })
		}
	}, func(s *podSet, _, _ result) bool { return s.resource == corev1.ResourceMemory }},
	{"Never Ready, no sample", func(g *generator) {
		g.change(func(p *corev1.Pod) {
			g.setAge(p, 20*time.Second, false, 20*time.Second)
			delete(g.samples, p.Name)
		})
	}, func(s *podSet, ours, theirs result) bool {
		return s.resource != "" && max(ours.replicas, theirs.replicas) <= s.replicas
	}},
	{"Surge", func(g *generator) {
		for range 1 + g.random.Int32N(g.replicas) {
			g.addOrdinaryPod()
		}
	}, func(s *podSet, ours, theirs result) bool {
		// Surge pods change when replicas are added, but never cause more to be removed.
		return ours.replicas >= min(theirs.replicas, s.replicas)
	}},
	{"Too few pods", func(g *generator) { g.replicas += 1 + g.random.Int32N(10) }, func(s *podSet, ours, theirs result) bool {
		return ours.replicas == s.replicas || theirs.replicas == s.replicas && ours.replicas > s.replicas
	}},
	{"Different requests", func(g *generator) {
		g.change(func(p *corev1.Pod) { g.setRequest(p, 2*g.requestMilli) })
	}, relativeOnly},
	{"Resize in progress", func(g *generator) {
		g.change(func(p *corev1.Pod) {
			before := &corev1.ResourceRequirements{Requests: corev1.ResourceList{g.resource: *resource.NewMilliQuantity(g.requestMilli/2, resource.DecimalSI)}}
			p.Status.Resources, p.Status.ContainerStatuses = before, []corev1.ContainerStatus{{Name: "app", Resources: before}}
		})
	}, relativeOnly},
}

func TestPodStage(t *testing.T) {
	seen := map[string]bool{}
	for name, metric := range map[string]metricType{
		"CPU utilization":    {corev1.ResourceCPU, false},
		"memory utilization": {corev1.ResourceMemory, false},
		"CPU in cores":       {corev1.ResourceCPU, true},
		"memory in bytes":    {corev1.ResourceMemory, true},
		"a Pods metric":      {"", true},
	} {
		t.Run("differs from the HPA's ReplicaCalculator only in known kinds for "+name, func(t *testing.T) {
			for kind := range comparePodSets(t, metric) {
				seen[kind] = true
			}
		})
	}
	if seen, listed := slices.Sorted(maps.Keys(seen)), documentedKinds(t); !slices.Equal(seen, listed) {
		t.Errorf("the differences are %q, but docs/concepts/pods.md lists %q", seen, listed)
	}
}

// comparePodSets returns the number of differences of each kind.
func comparePodSets(t *testing.T, metric metricType) map[string]int {
	t.Helper()
	const sets = 4000
	random, now := rand.New(rand.NewPCG(25, 4)), time.Now()
	differences, ordinary := map[string]int{}, 0
	for n := range sets {
		s := generatePodSet(metric, random, now)
		ours, theirs := s.podStage(0), s.calculator()
		cause := "none"
		if s.kind == nil {
			ordinary++
		} else {
			cause = s.kind.name
		}
		switch {
		case ours.replicas == theirs.replicas:
		case s.isRounding(ours, theirs):
			differences[rounding]++
		case s.kind != nil && (s.kind.allows(s, ours, theirs) || s.kind.allows(s, s.podStage(1), theirs)):
			differences[cause]++
		default:
			t.Errorf("set %d with %d replicas and cause %q: the pod stage gives %+v, the HPA %+v", n, s.replicas, cause, ours, theirs)
		}
	}
	t.Logf("%d sets had no cause for a difference; differences by kind: %v", ordinary, differences)
	if ordinary < sets/3 {
		t.Errorf("only %d sets had to agree", ordinary)
	}
	return differences
}

func documentedKinds(t *testing.T) []string {
	t.Helper()
	page, err := os.ReadFile("../../../docs/concepts/pods.md")
	if err != nil {
		t.Fatal(err)
	}
	var listed []string
	for _, row := range regexp.MustCompile(`(?m)^\| \*\*(.+?)\*\* \|`).FindAllSubmatch(page, -1) {
		listed = append(listed, string(row[1]))
	}
	return slices.Sorted(slices.Values(listed))
}

// isRounding reports whether the HPA's result is ours for a utilization of up to one point less.
func (s *podSet) isRounding(ours, theirs result) bool {
	return ours.usable && theirs.usable && theirs.replicas < ours.replicas && theirs.replicas >= s.podStage(1).replicas
}

// podStage is the count after the tolerance, with the load lowered by some units of the target's last digit.
func (s *podSet) podStage(lowered float64) result {
	measure := &scaling.PodMetric{
		RelativeToRequest: s.utilization > 0, Memory: s.resource == corev1.ResourceMemory, Work: s.resource == "",
		Warmup: 5 * time.Minute, WarmupIsLowerBound: s.resource == "", MaxAge: time.Minute,
	}
	usage := &scaling.Usage{Pods: map[string]scaling.PodSample{}}
	for name, sample := range s.samples {
		usage.Pods[name] = scaling.PodSample{Value: float64(sample.Value) / 1000, At: sample.Timestamp, Window: sample.Window}
	}
	var pods []scaling.Pod
	for _, p := range s.pods {
		pods = append(pods, kubepods.Describe(p, scaling.PodRequest{Resource: string(s.resource)}))
	}
	target, unit := float64(s.utilization), 1.0
	if s.utilization == 0 {
		target, unit = float64(s.averageMilli)/1000, 0.001
	}
	load := measure.Measure(pods, usage, s.replicas, s.now)
	if _, measured := load.Average(); measured > 0 {
		// The HPA truncates the average of all pods, including those that it assumes a usage for.
		for i := range load.Measured {
			load.Measured[i].Load = max(0, load.Measured[i].Load-lowered*unit*float64(len(pods))/float64(measured))
		}
	}
	policy := &scaling.Policy{MinReplicas: 1, MaxReplicas: math.MaxInt32, PollInterval: period, Metrics: []scaling.Metric{{
		TargetPerReplica: target, PerPod: measure, Behavior: scaling.Behavior{ToleranceUp: 0.1, ToleranceDown: 0.1},
	}}}
	o := &scaling.Observation{Now: s.now, Current: s.replicas, Samples: []scaling.Sample{{Validity: scaling.Valid, Pods: load}}}
	d, _ := scaling.Decide(policy, o, scaling.Memory{})
	return result{replicas: d.Replicas, usable: d.Usable()}
}

// fixedSamples serves the samples of a set. The calculator calls no other methods for metrics of pods.
type fixedSamples struct {
	metricsclient.MetricsClient
	samples metricsclient.PodMetricsInfo
}

func (f fixedSamples) GetResourceMetric(context.Context, corev1.ResourceName, string, labels.Selector, string) (metricsclient.PodMetricsInfo, time.Time, error) {
	return maps.Clone(f.samples), time.Time{}, nil
}

func (f fixedSamples) GetRawMetric(string, string, labels.Selector, labels.Selector) (metricsclient.PodMetricsInfo, time.Time, error) {
	return maps.Clone(f.samples), time.Time{}, nil
}

func (s *podSet) calculator() result {
	indexer := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
	for _, p := range s.pods {
		utilruntime.Must(indexer.Add(p))
	}
	calculator := podautoscaler.NewReplicaCalculator(fixedSamples{samples: s.samples}, corelisters.NewPodLister(indexer), 5*time.Minute, 30*time.Second)
	ctx, all := context.Background(), labels.Everything()
	var replicas int32
	var err error
	switch {
	case s.resource == "":
		replicas, _, _, err = calculator.GetMetricReplicas(s.replicas, s.averageMilli, "jobs", defaultTolerances(), "default", all, all)
	case s.utilization > 0:
		replicas, _, _, _, err = calculator.GetResourceReplicas(ctx, s.replicas, s.utilization, s.resource, defaultTolerances(), "default", all, "")
	default:
		replicas, _, _, err = calculator.GetRawResourceReplicas(ctx, s.replicas, s.averageMilli, s.resource, defaultTolerances(), "default", all, "")
	}
	if err != nil {
		return result{replicas: s.replicas}
	}
	return result{replicas: max(1, replicas), usable: true}
}

// defaultTolerances returns the HPA's. Kubernetes exports the type, but neither its fields nor a constructor.
func defaultTolerances() podautoscaler.Tolerances {
	var tolerances podautoscaler.Tolerances
	for _, field := range reflect.ValueOf(&tolerances).Elem().Fields() {
		reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem().SetFloat(0.1)
	}
	return tolerances
}
