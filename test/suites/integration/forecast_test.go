//go:build integration

package integration

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/clock"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/promserver/promtest"
)

func TestReplicasAreAddedBeforeTheLoadGrowsAsOnTheDaysBefore(t *testing.T) {
	h := newHarness(t)
	source, err := prometheus.NewClient([]prometheus.Endpoint{{Name: "main", URL: promtest.Start(t)}}, time.Now)
	require.NoError(t, err)
	sampler := prometheus.NewSampler(source, prometheus.SamplerOptions{Clock: clock.RealClock{}, Jitter: func() float64 { return 0 }})
	go func() { _ = sampler.Run(t.Context()) }()
	h.restartWith(func(o *controller.Options) { o.Sampler = sampler })

	// In 90 seconds the load grows from 200 to 800, as it did on every previous day.
	query := fmt.Sprintf("vector(200) + 600 * ((time() - %d) %% 86400 < bool 43200)", time.Now().Add(90*time.Second-365*24*time.Hour).Unix())
	profile := builders.MakeMetricProfile(h.namespace + "-daily").Query(query).Obj()
	h.create(profile)
	a := builders.MakeAutoScaler(h.namespace, "web").UpAtOnce().Metric("load", profile.Name, "100").Obj()
	a.Spec.Forecast = &v1alpha1.Forecast{Mode: v1alpha1.ForecastObserve, TimeZone: "Europe/Berlin"}
	h.deployment(2)
	h.create(a)

	var stored *v1alpha1.AutoScaler
	require.Eventually(t, func() bool {
		h.clock.SetTime(time.Now())
		stored = h.poll()
		return stored.Status.Forecast != nil && stored.Status.Forecast.Replicas == 8
	}, time.Minute, 100*time.Millisecond, "the forecast")
	assert.Equal(t, int32(2), *stored.Status.TargetReplicas, "Observe mode does not scale")
	assert.Contains(t, stored.Status.Forecast.Reason, "on at least 2 of the last 7 days the load grew by 600 within 165 s")
	assert.True(t, meta.IsStatusConditionTrue(stored.Status.Conditions, v1alpha1.ConditionForecastUseful))

	stored.Spec.Forecast.Mode = v1alpha1.ForecastScale
	h.update(stored)
	stored = h.poll()
	assert.Equal(t, int32(8), *stored.Status.TargetReplicas)
	assert.Equal(t, "ForecastFloor", stored.Status.LastDecision.Rule)
}
