//go:build integration

package queries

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
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
)

// kubernetesPage returns cAdvisor, kube-state-metrics and application metrics for two pods of the
// Deployment "web", one of another Deployment, and one of the StatefulSet "web". Each pod uses 0.6 of
// 1 core and 500 MB of 1 GB, and serves 40 requests per second.
func kubernetesPage(now time.Time) string {
	var page strings.Builder
	for _, deployment := range []string{"web", "web-api"} {
		fmt.Fprintf(&page, `kube_replicaset_owner{namespace=$namespace,replicaset="%s-1",owner_kind="Deployment",owner_name=%[1]q} 1`+"\n", deployment)
	}
	for pod, owner := range map[string]string{
		"web-1-a":     `owner_kind="ReplicaSet",owner_name="web-1"`,
		"web-1-b":     `owner_kind="ReplicaSet",owner_name="web-1"`,
		"web-api-1-a": `owner_kind="ReplicaSet",owner_name="web-api-1"`,
		"web-0":       `owner_kind="StatefulSet",owner_name="web"`,
	} {
		seconds := float64(now.UnixMilli()%1e9) / 1000
		for series, value := range map[string]float64{
			`container_cpu_usage_seconds_total{%s,container="app",cpu="total"}`:                      0.6 * seconds,
			`container_cpu_usage_seconds_total{%s,container="",cpu="total"}`:                         0.6 * seconds,
			`container_memory_working_set_bytes{%s,container="app"}`:                                 5e8,
			`container_memory_working_set_bytes{%s,container=""}`:                                    5e8,
			`http_requests_total{%s,container="app",code="200"}`:                                     40 * seconds,
			`kube_pod_container_resource_requests{%s,container="app",resource="cpu",unit="core"}`:    1,
			`kube_pod_container_resource_requests{%s,container="app",resource="memory",unit="byte"}`: 1e9,
			`kube_pod_status_ready{%s,condition="true"}`:                                             1,
			`kube_pod_owner{%s,` + owner + `}`:                                                       1,
		} {
			fmt.Fprintf(&page, series+" %f\n", fmt.Sprintf(`namespace=$namespace,pod=%q`, pod), value)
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

	want := map[string]float64{"cpu": 60, "memory": 50, "http-requests": 40} // per pod
	for _, document := range strings.Split(files["autoscale-operator/templates/metricprofiles.yaml"], "\n---\n")[1:] {
		var p v1alpha1.MetricProfile
		require.NoError(t, yaml.Unmarshal([]byte(document), &p))
		if want[p.Name] == 0 {
			continue
		}
		for kind, pods := range map[string]float64{"Deployment": 2, "StatefulSet": 1} {
			a := builders.MakeAutoScaler(s.namespace, "web").Target("web").Metric("load", p.Name, "1").Obj()
			a.Spec.TargetRef.Kind = kind
			q, err := spec.MetricQuery(a, 0, &p)
			require.NoError(t, err)
			var last model.Value
			require.Eventually(t, func() bool {
				last, _, _, err = apiv1.NewAPI(server).Query(t.Context(), q.Load, time.Now())
				samples, _ := last.(model.Vector)
				// Scrapes are not exactly a second apart.
				return err == nil && len(samples) == 1 && math.Abs(float64(samples[0].Value)/(pods*want[p.Name])-1) < 0.02
			}, waitTimeout, waitInterval, "%s of the %s: %v, %v", p.Name, kind, &last, &err)
		}
		delete(want, p.Name)
	}
	require.Empty(t, want)
}
