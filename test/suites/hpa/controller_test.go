package hpa

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	scalefake "k8s.io/client-go/scale/fake"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	_ "k8s.io/kubernetes/pkg/apis/apps/install"
	_ "k8s.io/kubernetes/pkg/apis/autoscaling/install"
	defaults "k8s.io/kubernetes/pkg/apis/autoscaling/v2"
	"k8s.io/kubernetes/pkg/controller/podautoscaler"
	metricsclient "k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"

	simulation "example.com/platform/autoscale-operator/replay/simulate/hpa"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

const period = 15 * time.Second

var deployment = autoscalingv2.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Name: "web"}

// scenario is an HPA with the count at the beginning, and the metrics' values at each
// evaluation: nil for one that has none.
type scenario struct {
	name     string
	spec     autoscalingv2.HorizontalPodAutoscalerSpec
	replicas int32
	usages   [][]*int64
}

func TestTheSimulationDecidesAsTheController(t *testing.T) {
	// The default ones slow down by real time what fails often.
	utilruntime.ErrorHandlers = nil
	klog.LogToStderr(false)
	klog.SetOutput(io.Discard)
	random := rand.New(rand.NewPCG(37, 2))
	var scenarios []scenario
	for n := range 40 {
		s := randomScenario(random)
		s.name = fmt.Sprintf("random load %d", n)
		scenarios = append(scenarios, s)
	}
	for _, load := range loads.Synthetic(37, 1) {
		scenarios = append(scenarios, scoreboardScenario(&load, random))
	}
	changes := 0
	for _, s := range scenarios {
		t.Run(s.name, func(t *testing.T) {
			var decided []int32
			synctest.Test(t, func(t *testing.T) { decided = play(t, &s) })
			changes += compare(t, &s, decided)
		})
	}
	if changes < 400 {
		t.Errorf("%d changes prove little", changes)
	}
}

// compare plays the scenario to the simulation, and counts the changes.
func compare(t *testing.T, s *scenario, decided []int32) (changes int) {
	t.Helper()
	simulated, err := simulation.New(&s.spec)
	if err != nil {
		t.Fatal(err)
	}
	begin, current := time.Unix(0, 0), s.replicas
	for n, values := range s.usages {
		usages := make([]simulation.Usage, len(values))
		for i, v := range values {
			if v != nil {
				usages[i] = simulation.Usage{Milli: *v, Known: true}
			}
		}
		d := simulated.Decide(begin.Add(time.Duration(n)*period), current, usages)
		if d.Replicas != decided[n] {
			t.Fatalf("evaluation %d, from %d replicas: the controller asks for %d, and the simulation decides %+v", n, current, decided[n], d)
		}
		if d.Replicas != current {
			changes++
		}
		current = d.Replicas
	}
	return changes
}

// scoreboardScenario is a default HPA with a morning, from 6:00 to 12:00, of a load of the
// scoreboard. One in twenty queries fails.
func scoreboardScenario(load *loads.Load, r *rand.Rand) scenario {
	s := scenario{name: load.Name, replicas: 1, spec: *simulation.Spec(1, 1000, []simulation.Metric{{Name: "metric-0", Target: resource.MustParse("1")}})}
	s.spec.ScaleTargetRef = deployment
	for _, v := range load.Values[len(load.Values)/4 : len(load.Values)/2] {
		usage := new(int64(math.Ceil(v * 1000)))
		if r.IntN(20) == 0 {
			usage = nil
		}
		s.usages = append(s.usages, []*int64{usage})
	}
	return s
}

// randomScenario has loads that jump, drift, stay on a bound of the tolerance and vanish.
func randomScenario(r *rand.Rand) scenario {
	low := 1 + r.Int32N(4)
	s := scenario{replicas: 1 + r.Int32N(25), spec: autoscalingv2.HorizontalPodAutoscalerSpec{
		MinReplicas: &low, MaxReplicas: low + 10 + r.Int32N(40),
		ScaleTargetRef: deployment,
	}}
	targets := []int64{100_000, 7_500, 333}
	n := 1 + r.IntN(2)
	for i := range n {
		s.spec.Metrics = append(s.spec.Metrics, externalMetric(fmt.Sprintf("metric-%d", i), targets[r.IntN(len(targets))]))
	}
	if r.IntN(3) > 0 {
		s.spec.Behavior = &autoscalingv2.HorizontalPodAutoscalerBehavior{ScaleUp: randomRules(r), ScaleDown: randomRules(r)}
	}
	level := make([]float64, n) // in replicas
	for i := range level {
		level[i] = r.Float64() * 20
	}
	for range 120 {
		usages := make([]*int64, n)
		for i := range usages {
			target := s.spec.Metrics[i].External.Target.AverageValue.MilliValue()
			switch r.IntN(40) {
			case 0, 1, 2:
				level[i] = r.Float64() * 45
			case 3:
				level[i] = math.Round(level[i]) * 1.1 // the end of the tolerance
			case 4:
				level[i] = 0
			case 5:
				continue // no value
			case 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20:
				level[i] *= 0.8 + 0.4*r.Float64()
			}
			usages[i] = new(int64(level[i] * float64(target)))
		}
		s.usages = append(s.usages, usages)
	}
	return s
}

func externalMetric(name string, milli int64) autoscalingv2.MetricSpec {
	return autoscalingv2.MetricSpec{Type: autoscalingv2.ExternalMetricSourceType, External: &autoscalingv2.ExternalMetricSource{
		Metric: autoscalingv2.MetricIdentifier{Name: name},
		Target: autoscalingv2.MetricTarget{Type: autoscalingv2.AverageValueMetricType, AverageValue: resource.NewMilliQuantity(milli, resource.DecimalSI)},
	}}
}

func randomRules(r *rand.Rand) *autoscalingv2.HPAScalingRules {
	if r.IntN(4) == 0 {
		return nil
	}
	rules := &autoscalingv2.HPAScalingRules{}
	if r.IntN(2) == 0 {
		rules.StabilizationWindowSeconds = new(r.Int32N(40) * 15)
	}
	if r.IntN(2) == 0 {
		rules.SelectPolicy = new([]autoscalingv2.ScalingPolicySelect{
			autoscalingv2.MaxChangePolicySelect, autoscalingv2.MinChangePolicySelect, autoscalingv2.MinChangePolicySelect, autoscalingv2.DisabledPolicySelect,
		}[r.IntN(4)])
	}
	for range r.IntN(3) {
		p := autoscalingv2.HPAScalingPolicy{Type: autoscalingv2.PodsScalingPolicy, Value: 1 + r.Int32N(6), PeriodSeconds: 15 + r.Int32N(12)*15}
		if r.IntN(2) == 0 {
			p.Type, p.Value = autoscalingv2.PercentScalingPolicy, 10+r.Int32N(150)
		}
		rules.Policies = append(rules.Policies, p)
	}
	if r.IntN(3) == 0 {
		rules.Tolerance = resource.NewMilliQuantity(r.Int64N(300), resource.DecimalSI)
	}
	return rules
}

// environment is the Deployment and the metrics that the controller sees.
type environment struct {
	metricsclient.MetricsClient // of which only external metrics are asked

	mu       sync.Mutex
	scenario *scenario
	replicas int32
	// decided are the counts after each evaluation.
	decided []int32
	// evaluation counts the controller's looks at the scale, from 1.
	evaluation int
}

// play runs the controller in a bubble of fake time, and gives the count after each
// evaluation.
func play(t *testing.T, s *scenario) []int32 {
	t.Helper()
	e := &environment{scenario: s, replicas: s.replicas}
	hpa := &autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: metav1.ObjectMeta{Namespace: "test", Name: "web"}, Spec: *s.spec.DeepCopy()}
	defaults.SetDefaults_HorizontalPodAutoscaler(hpa) // as the API server would
	client := fake.NewClientset(hpa)
	factory := informers.NewSharedInformerFactory(client, 0)
	scales := &scalefake.FakeScaleClient{}
	scales.AddReactor("get", "deployments", e.get)
	scales.AddReactor("update", "deployments", e.set)
	ctx, cancel := context.WithCancel(t.Context())
	controller := podautoscaler.NewHorizontalController(ctx, client.CoreV1(), scales, client.AutoscalingV2(),
		testrestmapper.TestOnlyStaticRESTMapper(legacyscheme.Scheme), e, factory.Autoscaling().V2().HorizontalPodAutoscalers(),
		factory.Core().V1().Pods(), period, 5*time.Minute, 0.1, 5*time.Minute, 30*time.Second)
	factory.Start(ctx.Done())
	go controller.Run(ctx, 1)
	<-time.After(time.Duration(len(s.usages))*period - period/2)
	synctest.Wait()
	e.mu.Lock()
	if e.evaluation != len(s.usages) {
		t.Errorf("%d evaluations in %d periods", e.evaluation, len(s.usages))
	}
	decided := append(e.decided, e.replicas)
	e.mu.Unlock()
	cancel()
	factory.Shutdown()
	return decided
}

func (e *environment) get(clienttesting.Action) (bool, runtime.Object, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.evaluation > 0 {
		e.decided = append(e.decided, e.replicas)
	}
	e.evaluation++
	return true, &autoscalingv1.Scale{
		ObjectMeta: metav1.ObjectMeta{Namespace: "test", Name: "web"},
		Spec:       autoscalingv1.ScaleSpec{Replicas: e.replicas},
		Status:     autoscalingv1.ScaleStatus{Replicas: e.replicas, Selector: "app=web"},
	}, nil
}

func (e *environment) set(action clienttesting.Action) (bool, runtime.Object, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	scale := action.(clienttesting.UpdateAction).GetObject().(*autoscalingv1.Scale)
	e.replicas = scale.Spec.Replicas
	return true, scale, nil
}

var errNoValue = errors.New("no value")

// GetExternalMetric gives the value of this evaluation.
func (e *environment) GetExternalMetric(name, _ string, _ labels.Selector) ([]int64, time.Time, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	var i int
	if _, err := fmt.Sscanf(name, "metric-%d", &i); err != nil {
		return nil, time.Time{}, err
	}
	usage := e.scenario.usages[e.evaluation-1][i]
	if usage == nil {
		return nil, time.Time{}, errNoValue
	}
	return []int64{*usage}, time.Now(), nil
}
