//go:build integration && release

package upgrade

import (
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/readypod"
)

const (
	// cpuWorkload is a Deployment whose AutoScaler uses the chart's profile "cpu".
	cpuWorkload = "by-cpu"
	cpuPods     = 4
	cpuTarget   = 60
)

func (p *platform) storeCPUWorkload() {
	d := builders.Deployment(tenant, cpuWorkload, cpuPods)
	d.Spec.Template.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}
	p.create(d)
	for i := range cpuPods {
		key := client.ObjectKey{Namespace: tenant, Name: fmt.Sprintf("%s-%d", cpuWorkload, i)}
		require.NoError(p, readypod.Create(p.Context(), p.client, key, &d.Spec.Template))
	}
	p.cpuDemand(cpuPods, cpuPods)
	p.create(builders.MakeAutoScaler(tenant, cpuWorkload).Target(cpuWorkload).Poll(5).Metric("cpu", "cpu", fmt.Sprint(cpuTarget)).Obj())
	p.awaitReplicas(cpuWorkload, cpuPods)
}

// cpuDemand sets the replicas that the profile's total and its usage per pod ask for. The count shows
// which of them an operator reads.
func (p *platform) cpuDemand(byTotal, byPods int32) {
	p.metrics.On("container_cpu_usage_seconds_total").Func(func(w http.ResponseWriter, r *http.Request) {
		series := func(labels string, value float64) string {
			return fmt.Sprintf(`{"metric":{%s},"value":[%d,"%g"]}`, labels, time.Now().Unix(), value)
		}
		var result []string
		switch query := r.FormValue("query"); {
		case strings.HasPrefix(query, "sum by (pod)"):
			for i := range cpuPods {
				result = append(result, series(fmt.Sprintf(`"pod":"%s-%d"`, cpuWorkload, i), float64(byPods*cpuTarget)/100/cpuPods))
			}
		case strings.HasPrefix(query, "100 * sum") && strings.Contains(query, `owner_kind="Deployment"`):
			result = append(result, series("", float64(byTotal*cpuTarget)))
		default: // The share of the pods that are measured.
			result = append(result, series("", 1))
		}
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"status":"success","data":{"resultType":"vector","result":[%s]}}`, strings.Join(result, ","))
	})
}

// requireProfilesPerPod checks that one upgrade brought both the CRD's new field and its use.
func (p *platform) requireProfilesPerPod(endpoint string) {
	p.Helper()
	for _, name := range []string{"cpu", "cpu-cores", "memory", "memory-bytes", "http-requests"} {
		var profile v1alpha1.MetricProfile
		require.NoError(p, p.client.Get(p.Context(), client.ObjectKey{Name: name}, &profile))
		require.NotNil(p, profile.Spec.PerPod, name)
		assert.Equal(p, endpoint, profile.Spec.Endpoint, name)
	}
	p.cpuDemand(cpuPods, 6)
	p.awaitReplicas(cpuWorkload, 6)
	p.cpuDemand(6, 6)
}
