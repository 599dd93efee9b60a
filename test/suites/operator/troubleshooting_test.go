//go:build integration

package operator

import (
	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// troubleshooting causes one fault for each symptom of the page, and then follows the page.
func (r *reader) troubleshooting() {
	const noSeries = "no-series"
	scaler := func(name string) *builders.AutoScaler { return builders.MakeAutoScaler(r.namespace, name).Target(name) }
	r.create(
		builders.MakeMetricProfile(qps).Obj(),
		builders.MakeMetricProfile(noSeries).Query("sum(drill_no_such_metric)").Obj(),
		builders.Deployment(r.namespace, "web", demanded-1),
		scaler("web").Bounds(2, demanded-1).Metric("requests", qps, "100").Obj(),
		builders.Deployment(r.namespace, "search", 2*demanded),
		scaler("search").Window(0).Metric("requests", qps, "100").Metric("queue", noSeries, "10").Obj(),
		builders.Deployment(r.namespace, "mailer", 1),
		scaler("mailer").Bounds(0, 10).Metric("queue", noSeries, "10").Activation("0").Obj(),
		builders.Deployment(r.namespace, "reports", demanded),
		scaler("reports").Bounds(0, 10).Metric("queue", qps, "100").Activation("0").Obj(),
	)
	r.awaitReason("web", v1alpha1.ConditionScalingLimited, "True AtMaxReplicas", "it does not scale up")
	r.awaitReason("search", v1alpha1.ConditionScalingLimited, "True SomeMetricsInvalid", "it does not scale down")
	r.awaitReason("search", v1alpha1.ConditionMetricsAvailable, "False NoData", "the second metric has been queried")
	r.awaitReason("mailer", v1alpha1.ConditionScalingLimited, "True AllMetricsInvalid", "it does not sleep")
	r.awaitReason("reports", v1alpha1.ConditionReady, "True Managing", "it runs")
	r.run("kubectl -n production scale deployment reports --replicas=0")
	r.awaitReason("reports", v1alpha1.ConditionReady, "True TargetAtZero", "it does not wake")
	eventually(r.cluster, true, func() bool {
		_, err := r.shell.Type(r.Context(), "kubectl -n production scale deployment web --replicas=1 --dry-run=server")
		return err != nil
	}, "the guard is in force")

	r.follow("troubleshooting")

	assert.Positive(r, r.replicas("reports"))
}
