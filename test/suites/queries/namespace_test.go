//go:build integration

package queries

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/prometheus/prometheus/prompb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/utils/clock"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/charts"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env/builders"
)

var deployments = flag.Int("deployments", 5, "Deployments with 10 pods each in the namespace of TestNamespaceCost")

// directOwners matches the branch of the chart's queries that finds the pods of a StatefulSet.
var directOwners = regexp.MustCompile(`or kube_pod_owner\{.*\}`)

const (
	podsPerDeployment = 10
	day               = 24 * time.Hour
	// meanCores and dailySwing describe the CPU usage of each pod, which requests one core.
	meanCores, dailySwing = 0.5, 0.3
)

// TestNamespaceCost counts the samples that a real Prometheus reads for the chart's profile cpu, in a
// namespace with many AutoScalers and in one with a single Deployment.
func TestNamespaceCost(t *testing.T) {
	t.Parallel()
	server, now := startBackfillable(t), time.Now()
	times := readTimes(now)
	server.write(t, deploymentSeries("alone", 0, times))
	for i := range *deployments {
		server.write(t, deploymentSeries("crowded", i, times))
	}
	profiles, err := charts.MetricProfiles()
	require.NoError(t, err)
	cpu := profiles[slices.IndexFunc(profiles, func(p *v1alpha1.MetricProfile) bool { return p.Name == "cpu" })]
	measure := func(namespace string, n int, query func(*v1alpha1.AutoScaler) prometheus.MetricQuery) (samples []scaling.Sample, c cost) {
		queries := make([]prometheus.MetricQuery, n)
		for i := range queries {
			queries[i] = query(builders.MakeAutoScaler(namespace, deploymentName(i)).Target(deploymentName(i)).Metric("cpu", cpu.Name, "60").Obj())
		}
		c = server.costOf(t, func() { samples = firstSamples(t, server, queries) })
		return samples, c
	}

	live := func(a *v1alpha1.AutoScaler) prometheus.MetricQuery {
		q, err := spec.PodQuery(a, 0, cpu)
		require.NoError(t, err)
		q.Timeout = waitTimeout // the machine may be busy
		return q
	}
	_, one := measure("crowded", 1, live)
	samples, all := measure("crowded", *deployments, live)
	t.Logf("live samples of %d pods: %+v for one AutoScaler, %+v for %d", *deployments*podsPerDeployment, one, all, *deployments)
	assert.Positive(t, one.samples)
	assert.LessOrEqual(t, all.samples, 2*one.samples, "live samples")
	for _, s := range samples {
		require.Len(t, s.Usage.Pods, *deployments*podsPerDeployment)
	}

	history := func(a *v1alpha1.AutoScaler) prometheus.MetricQuery {
		a.Spec.Forecast = &v1alpha1.Forecast{Mode: v1alpha1.ForecastObserve}
		total, err := spec.MetricQuery(a, 0, cpu)
		require.NoError(t, err)
		return spec.PastLoadQuery(a, cpu, total, now)[0]
	}
	_, alone := measure("alone", 1, history)
	_, withoutDirectOwners := measure("alone", 1, func(a *v1alpha1.AutoScaler) prometheus.MetricQuery {
		q := history(a)
		require.Regexp(t, directOwners, q.Load)
		q.Load = directOwners.ReplaceAllString(q.Load, "")
		return q
	})
	assert.InEpsilon(t, withoutDirectOwners.samples, alone.samples, 0.01, "a Deployment does not pay for other kinds")
	began := time.Now()
	samples, all = measure("crowded", *deployments, history)
	t.Logf("history: %+v for an AutoScaler that is alone, %+v for %d, in %s", alone, all, *deployments, time.Since(began).Round(time.Second))
	assert.LessOrEqual(t, all.samples, 1.1*alone.samples*float64(*deployments), "a history reads no other Deployment's pods")
	for _, s := range samples {
		require.NotNil(t, s.Past)
		require.Len(t, *s.Past, scaling.ForecastDays)
		yesterday := (*s.Past)[0]
		assert.InEpsilon(t, 100*podsPerDeployment*cores(yesterday.Start), yesterday.Values[0], 0.02, "the sum of the pods' percentages")
	}
}

// firstSamples subscribes one AutoScaler to each query, and returns when all have a valid sample.
func firstSamples(t *testing.T, server *prometheusServer, queries []prometheus.MetricQuery) []scaling.Sample {
	t.Helper()
	woken := make(chan prometheus.Subscriber, len(queries))
	sampler := prometheus.NewSampler(newClient(t, server.url()), prometheus.SamplerOptions{
		Clock: clock.RealClock{}, Jitter: func() float64 { return 0 }, Wake: func(id prometheus.Subscriber, _ bool) { woken <- id },
	})
	for i := range queries {
		sampler.Subscribe(prometheus.Subscriber(deploymentName(i)), time.Hour, queries[i:i+1])
	}
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- sampler.Run(ctx) }()
	defer func() {
		stop()
		assert.NoError(t, <-done)
	}()
	var all []scaling.Sample
	for range queries {
		samples, _, _ := sampler.Samples(<-woken, time.Now())
		require.Equal(t, scaling.Valid, samples[0].Validity, samples[0].Message)
		all = append(all, samples[0])
	}
	return all
}

func deploymentName(i int) string { return fmt.Sprint("service-", i) }

func dayAngle(at time.Time) float64 { return 2 * math.Pi * float64(at.Unix()) / day.Seconds() }

func cores(at time.Time) float64 { return meanCores + dailySwing*math.Sin(dayAngle(at)) }

// cpuSeconds is the integral of cores.
func cpuSeconds(at time.Time) float64 {
	return meanCores*float64(at.Unix()) - dailySwing*math.Cos(dayAngle(at))*day.Seconds()/(2*math.Pi)
}

// readTimes returns the minutes that a live query or a history may read, and up to 9 minutes ahead for
// the time that storing them takes. All minutes of 8 days would take six times as long to store.
func readTimes(now time.Time) []time.Time {
	var times []time.Time
	for at := now.Add(-8*day - time.Hour).Truncate(time.Minute); at.Before(now.Add(9 * time.Minute)); at = at.Add(time.Minute) {
		beforePatternStep := at.Add(time.Minute).Sub(at.Add(time.Minute).Truncate(scaling.PatternStep)) <= time.Minute
		sinceThisTimeOfDay := at.Sub(now.Add(-9*day-10*time.Minute)) % day
		if beforePatternStep || sinceThisTimeOfDay < prometheus.PastLength+30*time.Minute {
			times = append(times, at)
		}
	}
	return times
}

// deploymentSeries returns the series of cAdvisor and kube-state-metrics that the profile reads.
func deploymentSeries(namespace string, i int, times []time.Time) []prompb.TimeSeries {
	constant := func(v float64) func(time.Time) float64 { return func(time.Time) float64 { return v } }
	replicaSet := deploymentName(i) + "-7d9f8b6c5d"
	series := []prompb.TimeSeries{timeSeries("kube_replicaset_owner", map[string]string{
		"namespace": namespace, "replicaset": replicaSet, "owner_kind": "Deployment", "owner_name": deploymentName(i),
	}, times, constant(1))}
	for pod := range podsPerDeployment {
		add := func(name string, labels map[string]string, value func(time.Time) float64) {
			all := map[string]string{"namespace": namespace, "pod": fmt.Sprintf("%s-%05d", replicaSet, pod)}
			maps.Copy(all, labels)
			series = append(series, timeSeries(name, all, times, value))
		}
		add("container_cpu_usage_seconds_total", map[string]string{"container": "app"}, cpuSeconds)
		add("kube_pod_container_info", map[string]string{"container": "app"}, constant(1))
		add("kube_pod_container_resource_requests", map[string]string{"container": "app", "resource": "cpu"}, constant(1))
		add("kube_pod_status_ready", map[string]string{"condition": "true"}, constant(1))
		add("kube_pod_start_time", nil, constant(float64(times[0].Unix())))
		add("kube_pod_owner", map[string]string{"owner_kind": "ReplicaSet", "owner_name": replicaSet}, constant(1))
	}
	return series
}
