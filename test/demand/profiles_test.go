//go:build integration

package demand

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/api"
	apiv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling/prometheus"
	"example.com/platform/autoscale-operator/test/env/chart"
)

// kubernetesPage returns cAdvisor, kube-state-metrics and application metrics for two pods of "web"
// and one of another Deployment. Each pod uses 0.6 of 1 core and 500 MB of 1 GB, and serves 40
// requests per second.
func kubernetesPage(now time.Time) string {
	var page strings.Builder
	for pod, deployment := range map[string]string{"web-1-a": "web", "web-1-b": "web", "web-api-1-a": "web-api"} {
		seconds := float64(now.UnixMilli()%1e9) / 1000
		for series, value := range map[string]float64{
			`container_cpu_usage_seconds_total{%s,container="app",cpu="total"}`:                                                   0.6 * seconds,
			`container_cpu_usage_seconds_total{%s,container="",cpu="total"}`:                                                      0.6 * seconds,
			`container_memory_working_set_bytes{%s,container="app"}`:                                                              5e8,
			`container_memory_working_set_bytes{%s,container=""}`:                                                                 5e8,
			`http_requests_total{%s,container="app",code="200"}`:                                                                  40 * seconds,
			`kube_pod_container_resource_requests{%s,container="app",resource="cpu",unit="core"}`:                                 1,
			`kube_pod_container_resource_requests{%s,container="app",resource="memory",unit="byte"}`:                              1e9,
			`kube_pod_status_ready{%s,condition="true"}`:                                                                          1,
			`kube_pod_owner{%s,owner_kind="ReplicaSet",owner_name="` + deployment + `-1"}`:                                        1,
			`kube_replicaset_owner{%s,replicaset="` + deployment + `-1",owner_kind="Deployment",owner_name="` + deployment + `"}`: 1,
		} {
			labels := fmt.Sprintf(`namespace=$namespace,pod=%q`, pod)
			if strings.HasPrefix(series, "kube_replicaset_owner") {
				if strings.HasSuffix(pod, "b") {
					continue // shares the first pod's ReplicaSet
				}
				labels = `namespace=$namespace`
			}
			fmt.Fprintf(&page, series+" %f\n", labels, value)
		}
	}
	return page.String()
}

func TestTheMetricProfilesOfTheChartOnScrapedSeries(t *testing.T) {
	t.Parallel()
	s := prepareTestEnv(t, shared)
	s.serveFunc(kubernetesPage)
	j := s.job()
	j.HonorLabels = true // as in kube-prometheus-stack
	shared.scrape(t, j)
	server, err := api.NewClient(api.Config{Address: shared.url()})
	require.NoError(t, err)
	files, err := chart.Files(&chart.Release{}, chart.Set("metricProfiles.enabled=true"))
	require.NoError(t, err)

	want := map[string]float64{"cpu": 120, "memory": 100, "http-requests": 80}
	for _, document := range strings.Split(files["autoscale-operator/templates/metricprofiles.yaml"], "\n---\n")[1:] {
		var p v1alpha1.MetricProfile
		require.NoError(t, yaml.Unmarshal([]byte(document), &p))
		if want[p.Name] == 0 {
			continue
		}
		expr, err := prometheus.Render(p.Spec.Query, prometheus.Vars{Namespace: s.namespace, Target: "web", Parameters: map[string]string{"metric": "http_requests_total"}})
		require.NoError(t, err)
		var last model.Value
		require.Eventually(t, func() bool {
			last, _, _, err = apiv1.NewAPI(server).Query(t.Context(), expr, time.Now())
			samples, _ := last.(model.Vector)
			// Scrapes are not exactly a second apart.
			return err == nil && len(samples) == 1 && math.Abs(float64(samples[0].Value)/want[p.Name]-1) < 0.02
		}, waitTimeout, waitInterval, "%s: %v, %v", p.Name, &last, &err)
		delete(want, p.Name)
	}
	require.Empty(t, want)
}
