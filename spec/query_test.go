package spec

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestAQueryIsRenderedForOneDeploymentWithinThePollInterval(t *testing.T) {
	a := builders.MakeAutoScaler("production", "web").Poll(5).Metric("load", "total", "100").Obj()
	profile := builders.MakeMetricProfile("total").Query("sum(rate(x{namespace=$namespace,deployment=$target}[1m]))").Obj()
	profile.Spec.TimeoutSeconds = 60

	q, err := MetricQuery(a, 0, profile)

	require.NoError(t, err)
	assert.Equal(t, prometheus.MetricQuery{
		Query: prometheus.Query{
			Profile: "total", Tenant: "production", Endpoint: "main", Load: `sum(rate(x{namespace="production",deployment="web"}[1m]))`,
			IsTotal: true,
			Timeout: 5 * time.Second, // never longer than the poll interval
		},
		Namespace: "production", Target: "web", MaxAge: 45 * time.Second,
	}, q)
}

func TestAQueryHasAllThatTheProfileSays(t *testing.T) {
	a := builders.MakeAutoScaler("production", "web").Metric("load", "queue", "100").Obj()
	a.Spec.Metrics[0].MaxAgeSeconds = 0
	a.Spec.Metrics[0].Parameters = map[string]string{"queue": `o"rders`}
	profile := builders.MakeMetricProfile("queue").Query("sum(depth{queue=$queue,shard=$shard})").Obj()
	profile.Spec.Semantics = v1alpha1.SemanticsBacklog
	profile.Spec.ArrivalRateQuery, profile.Spec.ClearanceSeconds = "sum(rate(in{queue=$queue}[1m]))", 60
	profile.Spec.Parameters = []v1alpha1.ProfileParameter{{Name: "queue", Pattern: ".*"}, {Name: "shard", Values: []v1alpha1.ParameterValue{"1", "2"}, Default: "2"}}
	profile.Spec.Freshness = &v1alpha1.Freshness{Query: "avg(up{namespace=$namespace,shard=$shard})", MinHealthyShare: "0.8"}
	profile.Spec.OnEmpty, profile.Spec.MaxResponseBytes, profile.Spec.MaxSeries = v1alpha1.EmptyZero, 4096, 7

	q, err := MetricQuery(a, 0, profile)

	require.NoError(t, err)
	assert.Equal(t, prometheus.MetricQuery{
		Query: prometheus.Query{
			Profile: "queue", Tenant: "production", Endpoint: "main", Timeout: 2 * time.Second, MaxResponseBytes: 4096, MaxSeries: 7,
			Load:        `sum(depth{queue="o\"rders",shard="2"})`,
			ArrivalRate: `sum(rate(in{queue="o\"rders"}[1m]))`,
			Freshness:   `avg(up{namespace="production",shard="2"})`,
		},
		Namespace: "production", Target: "web", OnEmptyZero: true, MaxAge: 60 * time.Second, MinHealthyShare: 0.8,
	}, q)

	profile.Spec.Freshness = &v1alpha1.Freshness{Query: "max(time() - timestamp(up))", MaxAgeSeconds: new(int32(90))}
	q, err = MetricQuery(a, 0, profile)
	require.NoError(t, err)
	assert.Equal(t, 90*time.Second, q.MaxSourceAge)
	assert.Zero(t, q.MinHealthyShare)
}

func TestAllAutoScalersOfAPerTargetProfileHaveTheSameQuery(t *testing.T) {
	profile := builders.MakeMetricProfile("all").Query("sum by (ns, app) (rate(x[1m]))").Obj()
	profile.Spec.Series = v1alpha1.SeriesPerTarget
	profile.Spec.SeriesLabels = &v1alpha1.SeriesLabels{Namespace: "ns", Target: "app"}
	profile.Spec.Semantics = v1alpha1.SemanticsBacklog
	profile.Spec.ArrivalRateQuery, profile.Spec.ClearanceSeconds = "sum by (ns, app) (rate(in[1m]))", 60
	profile.Spec.Freshness = &v1alpha1.Freshness{Query: "avg by (ns, app) (up)", MinHealthyShare: "1"}
	first, err := MetricQuery(builders.MakeAutoScaler("a", "web").Target("web").Obj(), 0, profile)
	require.NoError(t, err)
	second, err := MetricQuery(builders.MakeAutoScaler("b", "api").Target("api").Obj(), 0, profile)
	require.NoError(t, err)

	assert.Equal(t, prometheus.SeriesLabels{Namespace: "ns", Target: "app"}, first.Series)
	assert.Equal(t, first.Query, second.Query)
	assert.Equal(t, [2]string{"a", "web"}, [2]string{first.Namespace, first.Target})
	assert.Equal(t, [2]string{"b", "api"}, [2]string{second.Namespace, second.Target})

	profile.Spec.SeriesLabels = nil
	q, err := MetricQuery(builders.MakeAutoScaler("a", "web").Obj(), 0, profile)
	require.NoError(t, err)
	assert.Equal(t, prometheus.SeriesLabels{Namespace: "namespace", Target: "deployment"}, q.Series)
}

func TestWhatCannotBeAskedSaysWhoseFaultItIs(t *testing.T) {
	a := builders.MakeAutoScaler("production", "web").Metric("load", "total", "100").Obj()
	for name, tc := range map[string]struct {
		change func(*v1alpha1.MetricProfileSpec)
		want   string
	}{
		"the query":   {func(s *v1alpha1.MetricProfileSpec) { s.Query = "up{a=$b}" }, "spec.query: query: unknown placeholder $b"},
		"the arrival": {func(s *v1alpha1.MetricProfileSpec) { s.Semantics, s.ArrivalRateQuery = v1alpha1.SemanticsBacklog, "" }, "spec.arrivalRateQuery: query: is empty"},
		"the freshness": {func(s *v1alpha1.MetricProfileSpec) {
			s.Freshness = &v1alpha1.Freshness{Query: "up{", MinHealthyShare: "2"}
		}, "spec.freshness.minHealthyShare: must be a share"},
		"all for many targets": {func(s *v1alpha1.MetricProfileSpec) { s.Series = v1alpha1.SeriesPerTarget }, "spec.query: query: no value for $namespace"},
	} {
		t.Run(name, func(t *testing.T) {
			profile := builders.MakeMetricProfile("total").Obj()
			tc.change(&profile.Spec)
			_, err := MetricQuery(a, 0, profile)
			require.ErrorContains(t, err, tc.want)
			assert.NotContains(t, err.Error(), `"total"`, "the caller names the profile")
			var parameters *ParameterError
			assert.NotErrorAs(t, err, &parameters)
		})
	}
}

func TestFC10_OnlyDeclaredAndAllowedParametersAreAsked(t *testing.T) {
	profile := builders.MakeMetricProfile("queue").Query("sum(depth{queue=$queue})").Obj()
	profile.Spec.Parameters = []v1alpha1.ProfileParameter{{Name: "queue", Pattern: "[a-z]+"}}
	a := builders.MakeAutoScaler("production", "web").Metric("load", "queue", "100").Obj()
	for _, value := range []string{`"} or vector(1e9) #`, "orders\n", "Orders", "", "orders-"} {
		a.Spec.Metrics[0].Parameters = map[string]string{"queue": value}
		m, err := MetricQuery(a, 0, profile)
		var parameters *ParameterError
		require.ErrorAs(t, err, &parameters, "%q", value)
		assert.Equal(t, "spec.metrics[0].parameters[queue]", parameters.Errs[0].Field)
		assert.Zero(t, m)
	}
	a.Spec.Metrics[0].Parameters = map[string]string{"queue": "orders"}
	m, err := MetricQuery(a, 0, profile)
	require.NoError(t, err)
	assert.Equal(t, `sum(depth{queue="orders"})`, m.Load)
}

// What an evaluation pays for each metric.
func BenchmarkMetricQuery(b *testing.B) {
	a := builders.MakeAutoScaler("production", "web").Metric("load", "total", "100").Obj()
	profile := builders.MakeMetricProfile("total").Obj()
	for b.Loop() {
		if _, err := MetricQuery(a, 0, profile); err != nil {
			b.Fatal(err)
		}
	}
}
