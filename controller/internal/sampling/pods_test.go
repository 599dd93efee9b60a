package sampling

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// onePod is both the source of a workload's only pod and the sampler of its usage.
type onePod struct {
	echoSampler
	pod     scaling.Pod
	listErr error
	usage   map[string]scaling.PodSample
	// isUnselected hides the pod from the selector, and noData its usage from the sampler.
	isUnselected, noData bool
}

func (s *onePod) Pods(context.Context, types.NamespacedName, kubepods.Query) ([]scaling.Pod, error) {
	if s.isUnselected {
		return nil, nil
	}
	return []scaling.Pod{s.pod}, s.listErr
}

func (*onePod) Release(types.NamespacedName) {}

func (s *onePod) Samples(prometheus.Subscriber, time.Time) (samples []scaling.Sample, newest time.Time, ready bool) {
	if s.noData {
		return []scaling.Sample{invalid(prometheus.ReasonNoData, "no value")}, noon, true
	}
	return []scaling.Sample{{Validity: scaling.Valid, At: noon, Usage: &scaling.Usage{Pods: s.usage}}}, noon, true
}

// readCPU reads the CPU utilization of a Deployment whose pod, unless changed, uses a quarter of its request.
func readCPU(t *testing.T, change func(*onePod)) Result {
	t.Helper()
	source := &onePod{
		pod:   scaling.Pod{Name: "web", Ready: true, Request: 2, Started: noon.Add(-time.Hour), ReadyChanged: noon.Add(-time.Hour)},
		usage: map[string]scaling.PodSample{"web": {Value: 0.5, At: noon, Window: 15 * time.Second}},
	}
	change(source)
	r := &Reader{Pods: source, Sources: []Source{&SourceOf[float64]{
		Types: []v1alpha1.MetricType{v1alpha1.MetricTypeResource}, Sampler: source,
		QueryFor: func(string, string, *v1alpha1.MetricSpec) (float64, error) { return 0, nil },
	}}}
	a := builders.MakeAutoScaler("ns", "web").Utilization(v1alpha1.ResourceCPU, 60).Obj()
	perPod := &scaling.PodMetric{RelativeToRequest: true, Warmup: 5 * time.Minute, MaxAge: time.Minute}
	policy := &scaling.Policy{PollInterval: 15 * time.Second, Metrics: []scaling.Metric{{PerPod: perPod}}}
	w, err := workload.Deployment.View(builders.Deployment("ns", "web", 1))
	require.NoError(t, err)
	inputs, _, err := r.FindSources(t.Context(), a)
	require.NoError(t, err)
	return r.Read(t.Context(), &State{}, Request{Now: noon, AutoScaler: a, Policy: policy, Target: &target.Target{Object: w, Replicas: 1}}, inputs)
}

func TestReadPods(t *testing.T) {
	t.Run("relates the usage to the pod's request", func(t *testing.T) {
		s := readCPU(t, func(*onePod) {}).Samples[0]
		assert.Equal(t, scaling.Valid, s.Validity)
		assert.InDelta(t, 25, s.Value, 1e-9)
	})
	forbidden := apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("no role"))
	for name, tc := range map[string]struct {
		change          func(*onePod)
		reason, message string
		needsFix        bool
	}{
		"waits for the first list of pods": {func(s *onePod) { s.listErr = kubepods.ErrNotSynced }, v1alpha1.ReasonAwaitingSamples, "first time", false},
		"names a missing permission":       {func(s *onePod) { s.listErr = forbidden }, v1alpha1.ReasonPodsForbidden, "list and watch pods", false},
		"reports a list that fails":        {func(s *onePod) { s.listErr = errors.New("down") }, v1alpha1.ReasonPodsUnavailable, "cannot be listed", false},
		"asks for a missing request":       {func(s *onePod) { s.pod.Request = 0 }, v1alpha1.ReasonMissingRequest, "resources.requests.cpu", true},
		"asks for a missing container":     {func(s *onePod) { s.pod.NoContainer = true }, v1alpha1.ReasonContainerNotFound, "containerResource.container", true},
		"does not measure a Pending pod":   {func(s *onePod) { s.pod.Phase = scaling.PodPending }, v1alpha1.ReasonNoMeasuredPods, "no pod is running", false},
		"does not measure a pod's start":   {func(s *onePod) { s.pod.Started, s.pod.ReadyChanged = noon, noon }, v1alpha1.ReasonNoMeasuredPods, "still starting", false},
		"does not treat no sample as 0":    {func(s *onePod) { clear(s.usage) }, v1alpha1.ReasonNoMeasuredPods, "no sample", false},
		"names a selector that matches no pod": {
			func(s *onePod) { s.isUnselected = true }, v1alpha1.ReasonNoMeasuredPods, `the selector "app=web" matches no pod`, false,
		},
		"names that selector if the source has no data": {
			func(s *onePod) { s.isUnselected, s.noData = true, true }, prometheus.ReasonNoData, `the selector "app=web" matches no pod`, false,
		},
		"does not measure an old sample": {
			func(s *onePod) { s.usage["web"] = scaling.PodSample{Value: 0.5, At: noon.Add(-10 * time.Minute)} },
			v1alpha1.ReasonNoMeasuredPods, "too old", false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			result := readCPU(t, tc.change)
			s := result.Samples[0]
			assert.Equal(t, scaling.Invalid, s.Validity)
			assert.Equal(t, tc.reason, s.Reason)
			assert.Contains(t, s.Message, tc.message)
			assert.Equal(t, tc.needsFix, NeedsFix(s))
			assert.Equal(t, tc.reason == v1alpha1.ReasonAwaitingSamples, result.Awaiting)
		})
	}
}
