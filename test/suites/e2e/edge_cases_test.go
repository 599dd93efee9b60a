//go:build release

package e2e

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// Each case has its own Deployment. At caseTarget items per second per replica, the service's load
// yields caseReplicas.
const (
	caseReplicas = 4
	caseTarget   = "210"
	// roundedLoad removes measurement noise, which other scenarios cover.
	roundedLoad = "round(" + load + ", 200)"
	// holdDuration exceeds the window plus a poll interval, so any scale-down happens within it.
	holdDuration = (window + 10) * time.Second
)

type edgeCase struct {
	*testEnv
	name       string
	deployment *appsv1.Deployment
	profile    *v1alpha1.MetricProfile
	autoscaler *v1alpha1.AutoScaler
}

// edgeCases runs the cases in parallel, each on its own Deployment.
func (w *testEnv) edgeCases() {
	for name, try := range map[string]func(*edgeCase){
		"an empty vector is not zero": func(r *edgeCase) {
			r.expectHoldOnBadMetric(func(p *v1alpha1.MetricProfile) {
				p.Spec.Query = `sum(rate(no_such_metric{namespace=$namespace}[1m]))`
			}, prometheus.ReasonNoData)
		},
		"NaN is not zero": func(r *edgeCase) {
			r.expectHoldOnBadMetric(func(p *v1alpha1.MetricProfile) { p.Spec.Query = "0 * " + load + " / (0 * " + load + ")" }, scaling.ReasonInvalidValue)
		},
		"a timeout is not zero": func(r *edgeCase) {
			r.expectHoldOnBadMetric(func(p *v1alpha1.MetricProfile) { p.Spec.Endpoint = "hanging" }, prometheus.ReasonTimeout)
		},
		"one metric fails, another one asks for more":  (*edgeCase).scalesUpDegraded,
		"one metric fails, another one asks for fewer": (*edgeCase).holdsDegraded,
		"a dry run recommends and writes nothing":      (*edgeCase).dryRun,
		"paused, it recommends and writes nothing":     (*edgeCase).paused,
		"a target that is recreated":                   (*edgeCase).recreated,
	} {
		w.parallel(name, func(w *testEnv) {
			r := &edgeCase{testEnv: w, name: "row-" + shortHash(name)}
			r.deployment = deployment(shop, r.name, caseReplicas)
			r.profile = profile(r.name, roundedLoad)
			r.autoscaler = builders.MakeAutoScaler(shop, r.name).Target(r.name).Metric("items", r.name, caseTarget).
				Poll(5).Window(window).Obj()
			r.create(r.deployment, r.profile, r.autoscaler)
			r.Cleanup(func() { r.remove(r.autoscaler, r.deployment, r.profile) })
			r.waitForCondition(shop, r.name, v1alpha1.ConditionReady, v1alpha1.ReasonManaging)
			r.waitForReplicas(shop, r.name, caseReplicas, 2*timeout)
			try(r)
			assert.NotEmpty(r, r.recorder.since(shop, r.name, time.Time{}), "the recorder must have seen the Deployment")
		})
	}
}

func (r *edgeCase) multiplyMetric(factor string) {
	r.Helper()
	r.updateProfile(func(p *v1alpha1.MetricProfile) { p.Spec.Query = factor + " * " + roundedLoad })
}

func (r *edgeCase) updateProfile(mutate func(*v1alpha1.MetricProfile)) {
	r.Helper()
	r.eventually("the profile to be changed", timeout, func(ctx context.Context) error {
		if err := r.client.Get(ctx, client.ObjectKeyFromObject(r.profile), r.profile); err != nil {
			return err
		}
		mutate(r.profile)
		return r.client.Update(ctx, r.profile)
	})
}

// expectHoldOnBadMetric breaks the metric, expects no scaling, and then restores the metric.
func (r *edgeCase) expectHoldOnBadMetric(broken func(*v1alpha1.MetricProfile), reason string) {
	r.Helper()
	r.updateProfile(broken)
	message := r.waitForCondition(shop, r.name, v1alpha1.ConditionMetricsAvailable, reason)
	r.waitForCondition(shop, r.name, v1alpha1.ConditionScalingLimited, scaling.RuleAllMetricsInvalid)
	r.consistently("no scale-down without a sample", holdDuration, r.hasReplicas(r.name, caseReplicas))
	r.updateProfile(func(p *v1alpha1.MetricProfile) { p.Spec.Query, p.Spec.Endpoint = roundedLoad, "main" })
	r.waitForCondition(shop, r.name, v1alpha1.ConditionMetricsAvailable, v1alpha1.ReasonSamplesValid)
	r.report("- %s: %d replicas for %s, `%s: %s`", r.title(), caseReplicas, holdDuration, reason, message)
}

func (r *edgeCase) title() string { return baseName(r.Name()) }

// addFailingMetric adds a second metric that never has a sample.
func (r *edgeCase) addFailingMetric() {
	r.Helper()
	broken := profile(r.name+"-broken", `sum(rate(no_such_metric{namespace=$namespace}[1m]))`)
	r.create(broken)
	r.Cleanup(func() { r.remove(broken) })
	r.updateAutoScaler(r.autoscaler, func(a *v1alpha1.AutoScaler) {
		a.Spec.Metrics = append(a.Spec.Metrics, v1alpha1.MetricSpec{
			Name: "broken", Type: v1alpha1.MetricTypePrometheus, MetricProfileRef: broken.Name, TargetPerReplica: "1",
		})
	})
	message := r.waitForCondition(shop, r.name, v1alpha1.ConditionMetricsAvailable, prometheus.ReasonNoData)
	assert.Contains(r, message, "broken")
}

func (r *edgeCase) scalesUpDegraded() {
	r.addFailingMetric()
	r.multiplyMetric("2")
	took := r.waitForReplicas(shop, r.name, 2*caseReplicas, 2*timeout)
	r.waitForCondition(shop, r.name, v1alpha1.ConditionMetricsAvailable, prometheus.ReasonNoData)
	r.report("- %s: %d → %d replicas after %.0f s, MetricsAvailable is False", r.title(), caseReplicas, 2*caseReplicas, took.Seconds())
}

func (r *edgeCase) holdsDegraded() {
	r.addFailingMetric()
	r.multiplyMetric("0.3")
	r.waitForRecommendation(r.name, 2, 2)
	r.consistently("no scale-down while one metric fails", holdDuration, r.hasReplicas(r.name, caseReplicas))
	r.report("- %s: %d replicas for %s", r.title(), caseReplicas, holdDuration)
}

func (r *edgeCase) dryRun() {
	r.updateAutoScaler(r.autoscaler, func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = true })
	r.waitForCondition(shop, r.name, v1alpha1.ConditionReady, v1alpha1.ReasonDryRun)
	r.eventually("the binding to be released", timeout, func(ctx context.Context) error {
		b, err := r.binding(ctx, shop, r.name)
		if apierrors.IsNotFound(err) || err == nil && b.Status.Phase != v1alpha1.PhaseHeld {
			return nil
		}
		return errors.Join(err, errors.New("the binding is still Held"))
	})
	r.multiplyMetric("2")
	r.waitForRecommendation(r.name, 2*caseReplicas, 2*caseReplicas)
	r.consistently("a dry run writes nothing", 10*time.Second, r.hasReplicas(r.name, caseReplicas))
	a, err := r.testEnv.autoscaler(r.Context(), shop, r.name)
	require.NoError(r, err)
	assert.EqualValues(r, 2*caseReplicas, a.Status.Shadow.Replicas)
	r.report("- %s: %d recommended, the shadow has %d, the Deployment %d", r.title(), 2*caseReplicas, a.Status.Shadow.Replicas, caseReplicas)
}

func (r *edgeCase) paused() {
	r.updateAutoScaler(r.autoscaler, func(a *v1alpha1.AutoScaler) { a.Spec.Paused, a.Spec.PauseReason = true, "acceptance" })
	r.waitForCondition(shop, r.name, v1alpha1.ConditionReady, v1alpha1.ReasonPaused)
	r.multiplyMetric("2")
	r.waitForRecommendation(r.name, 2*caseReplicas, 2*caseReplicas)
	r.consistently("no scaling while paused", 10*time.Second, r.hasReplicas(r.name, caseReplicas))
	// Scale manually, as described in docs/manual-takeover.md.
	r.kubectl("--namespace="+shop, "scale", "deployment", r.name, "--replicas=5")
	r.consistently("the manual replica count is kept", 10*time.Second, r.hasReplicas(r.name, 5))
	r.updateAutoScaler(r.autoscaler, func(a *v1alpha1.AutoScaler) { a.Spec.Paused, a.Spec.PauseReason = false, "" })
	r.waitForReplicas(shop, r.name, 2*caseReplicas, 2*timeout)
	r.report("- %s: %d recommended, 5 by hand stayed 5; resumed, it went to %d", r.title(), 2*caseReplicas, 2*caseReplicas)
}

func (r *edgeCase) recreated() {
	old, err := r.binding(r.Context(), shop, r.name)
	require.NoError(r, err)
	require.Equal(r, r.deployment.UID, old.Spec.TargetUID)
	r.remove(r.deployment)
	r.deployment = deployment(shop, r.name, caseReplicas)
	r.create(r.deployment)
	r.eventually("the binding to reference the new Deployment", timeout, func(ctx context.Context) error {
		b, err := r.binding(ctx, shop, r.name)
		if err == nil && (b.Spec.TargetUID != r.deployment.UID || b.Status.Phase != v1alpha1.PhaseHeld) {
			err = fmt.Errorf("the binding is %+v, %+v", b.Spec, b.Status)
		}
		return err
	})
	r.waitForCondition(shop, r.name, v1alpha1.ConditionReady, v1alpha1.ReasonManaging)
	r.multiplyMetric("0.6")
	began := time.Now()
	r.eventually("the new Deployment to be scaled", 2*timeout, func(context.Context) error {
		if len(r.recorder.since(shop, r.name, began)) == 0 {
			return errors.New("no replica change yet")
		}
		return nil
	})
	b, err := r.binding(r.Context(), shop, r.name)
	require.NoError(r, err)
	r.report("- %s: the claim is about the new UID (epoch %d, then %d), and the new one is scaled", r.title(), old.Spec.Epoch, b.Spec.Epoch)
}
