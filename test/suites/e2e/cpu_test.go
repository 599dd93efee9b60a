//go:build release

package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/env/binaries"
)

// An item costs a millisecond of CPU, so a load in items per second is also one in millicores. A
// replica is to use 40 % of 100m. Handling the orders costs extra, about 65m on a busy machine, so
// the counts are ranges.
const (
	cpuRequest = "100m"
	cpuTarget  = 40
	// cpuMaxReplicas is above every expected count, so that it cannot hide an overshoot.
	cpuMaxReplicas = 12
	// metricsTimeout covers several steps, each of which waits for new pods to be measured.
	metricsTimeout = 4 * time.Minute
)

// cpuLoad is a load and the replica counts that fit it.
type cpuLoad struct {
	millicores   int
	fewest, most int32
}

var (
	lowCPU  = cpuLoad{50, 2, 4}
	highCPU = cpuLoad{180, 5, 8}
	noCPU   = cpuLoad{0, 1, 1}
)

// TestCPU replaces a real HPA on a cluster that has metrics-server and no Prometheus.
func TestCPU(t *testing.T) {
	w := newTestEnv(t, fixtures{metricsServer: true, report: "cpu.md"})
	w.create(cpuBoundService(), cpuHPA())
	var handedOver time.Time
	for _, s := range []struct {
		name string
		run  func(*testEnv)
	}{
		{"the chart installs without a values file", (*testEnv).installWithoutPrometheus},
		{"the HPA scales the service", func(w *testEnv) { w.expectCPUScaling("the HPA", lowCPU) }},
		{"the AutoScaler takes over and keeps the capacity", func(w *testEnv) { handedOver = w.takeOverFromHPA() }},
		{"more CPU adds replicas", func(w *testEnv) { w.expectCPUScaling("the AutoScaler", highCPU) }},
		{"no CPU removes them", func(w *testEnv) { w.expectCPUScaling("the AutoScaler", noCPU) }},
	} {
		if !w.step(s.name, s.run) {
			return
		}
	}
	changes := w.recorder.since(shop, service, handedOver)
	require.NotEmpty(t, changes)
	for _, c := range changes {
		w.report("- %d to %d replicas, %s after the handover", c.from, c.to, c.seen.Sub(handedOver).Round(time.Second))
		assert.Equal(t, binding.FieldManager, c.by)
		assert.LessOrEqual(t, c.to, highCPU.most)
	}
}

func cpuBoundService() *appsv1.Deployment {
	d := deployment(shop, service, 1)
	container := &d.Spec.Template.Spec.Containers[0]
	container.Args = []string{"--cpu-per-item=1ms"}
	container.Resources.Requests[corev1.ResourceCPU] = resource.MustParse(cpuRequest)
	return d
}

func cpuHPA() *autoscalingv2.HorizontalPodAutoscaler {
	return &autoscalingv2.HorizontalPodAutoscaler{
		ObjectMeta: metav1.ObjectMeta{Namespace: shop, Name: service},
		Spec: autoscalingv2.HorizontalPodAutoscalerSpec{
			ScaleTargetRef: autoscalingv2.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Name: service},
			MaxReplicas:    cpuMaxReplicas,
			Metrics: []autoscalingv2.MetricSpec{{
				Type: autoscalingv2.ResourceMetricSourceType,
				Resource: &autoscalingv2.ResourceMetricSource{
					Name:   corev1.ResourceCPU,
					Target: autoscalingv2.MetricTarget{Type: autoscalingv2.UtilizationMetricType, AverageUtilization: new(int32(cpuTarget))},
				},
			}},
			Behavior: &autoscalingv2.HorizontalPodAutoscalerBehavior{
				ScaleDown: &autoscalingv2.HPAScalingRules{StabilizationWindowSeconds: new(int32(window))},
			},
		},
	}
}

// installWithoutPrometheus sets only what the test's cluster requires: its image, and no cert-manager.
func (w *testEnv) installWithoutPrometheus() {
	w.helm("install", release, w.chart(), "--namespace="+systemNamespace, "--create-namespace", "--wait", "--timeout=3m",
		"--set=image.repository="+repository+",image.tag="+currentTag+",certificates.mode=generated")
}

// expectCPUScaling sets the load and waits for a count that fits it, with all replicas Ready.
func (w *testEnv) expectCPUScaling(who string, load cpuLoad) {
	w.Helper()
	w.setLoad(load.millicores)
	took := w.eventually(fmt.Sprintf("%s to scale for %dm", who, load.millicores), metricsTimeout, func(ctx context.Context) error {
		desired, ready, err := w.replicaCounts(ctx, shop, service)
		if err == nil && (desired < load.fewest || desired > load.most || ready != desired) {
			err = fmt.Errorf("%d desired and %d ready, want %d to %d", desired, ready, load.fewest, load.most)
		}
		return err
	})
	w.report("- %dm of CPU: %s had the replicas Ready after %s", load.millicores, who, took.Round(time.Second))
}

// takeOverFromHPA follows docs/tasks/handover.md, and returns the time at which the AutoScaler held the count.
func (w *testEnv) takeOverFromHPA() time.Time {
	draft := w.draft("hpa/" + service)
	require.Contains(w, draft, "dryRun: true")
	w.applyDraft(draft)
	w.waitForCondition(shop, service, v1alpha1.ConditionMetricsAvailable, v1alpha1.ReasonSamplesValid)

	w.applyDraft(strings.Replace(draft, "dryRun: true", "dryRun: false", 1))
	w.waitForCondition(shop, service, v1alpha1.ConditionBound, v1alpha1.ReasonWaitingForRelease)
	w.kubectl("--namespace="+shop, "delete", "hpa", service)
	w.waitForCondition(shop, service, v1alpha1.ConditionBound, v1alpha1.ReasonClaimHeld)
	claimed := time.Now()

	w.consistently("the count to fit the load for longer than the scale-down window", 2*window*time.Second, func(ctx context.Context) error {
		desired, _, err := w.replicaCounts(ctx, shop, service)
		if err == nil && (desired < lowCPU.fewest || desired > lowCPU.most) {
			err = fmt.Errorf("it is %d", desired)
		}
		return err
	})
	w.report("```\n%s```", w.must(w.tools.Path(binaries.Kubectl), "--namespace="+shop, "get", "autoscaler", service))
	return claimed
}

// draft returns the manifest that the handover command prints. Its advice goes to the test's log.
func (w *testEnv) draft(source string) string {
	w.Helper()
	plugin, err := binaries.Checkout(w.Context(), os.Stderr, "./cmd/kubectl-autoscaler")
	require.NoError(w, err)
	command := exec.CommandContext(w.Context(), plugin, "handover", source, "--namespace="+shop, "--kubeconfig="+w.kubeconfig)
	command.Stderr = w.Output()
	draft, err := command.Output()
	require.NoError(w, err)
	return string(draft)
}

func (w *testEnv) applyDraft(draft string) {
	w.Helper()
	path := filepath.Join(w.dir, "draft.yaml")
	require.NoError(w, os.WriteFile(path, []byte(draft), 0o600))
	w.kubectl("apply", "--filename="+path)
}
