package history

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// The series of cAdvisor and kube-state-metrics that are named in messages.
const (
	cpuSeries        = "container_cpu_usage_seconds_total"
	memorySeries     = "container_memory_working_set_bytes"
	podOwnerSeries   = "kube_pod_owner"
	replicaSetSeries = "kube_replicaset_owner"
	requestSeries    = "kube_pod_container_resource_requests"
	readySeries      = "kube_pod_status_ready"
)

// Fragments of queries. They have the placeholders of the chart's profiles, and [workload.render] adds the label
// matchers after each namespace=$namespace, as the chart does.
const (
	inNamespace  = `namespace=$namespace`
	ofPods       = inNamespace + `, pod!="<others>"`
	ofContainers = `{` + ofPods + `, container!="", container!="POD"}`
	cpuCounter   = cpuSeries + ofContainers
	readiness    = readySeries + `{` + ofPods + `, condition="true"}`

	ownedReplicaSets = replicaSetSeries + `{` + inNamespace + `, owner_kind=$target_kind, owner_name=$target}`

	// ownedPods has a series for each pod that the workload owns, directly or through a ReplicaSet.
	ownedPods = `(
  label_replace(kube_pod_owner{` + ofPods + `, owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
  and on (replicaset) ` + ownedReplicaSets + `
  or kube_pod_owner{` + ofPods + `, owner_kind=$target_kind, owner_name=$target}
)`

	// cpuRequests has the request of each pod.
	cpuRequests = `sum by (pod) (max by (pod, container) (
  kube_pod_container_resource_requests{` + ofPods + `, resource="cpu"}
  or (
    kube_pod_init_container_resource_requests{` + ofPods + `, resource="cpu"}
    and on (pod, container) kube_pod_init_container_info{` + ofPods + `, restart_policy="Always"}
  )
))`
)

// servingShare returns how much each pod counts in a window. A pod's start is not load, so in its first five
// minutes it counts by the share of the window in which it was Ready. Later it counts in full, because an
// overloaded pod is not Ready either. So does a pod whose readiness is not recorded.
//
// In the one window in which a pod becomes Ready, its total is off by at most a quarter of the difference
// between its usage before and after.
func servingShare(window time.Duration) string {
	return `min by (pod) (
  avg_over_time(` + over(readiness, window) + `) unless on (pod) kube_pod_start_time{` + ofPods + `} < time() - 300
  or kube_pod_owner{` + ofPods + `}
)`
}

// cpuTotal returns the CPU usage of all pods, in cores or in percent of their requests. The chart's total is the
// usage of one moment, which misrepresents a step if the load comes in bursts, so this one is a mean over a window.
func cpuTotal(isRelative bool, window time.Duration) string {
	perPod := cpuByPod(window) + ` * ` + servingShare(window)
	if isRelative {
		perPod += ` * 100 / ` + cpuRequests
	}
	return `sum(` + perPod + ` and on (pod) ` + ownedPods + `)`
}

func cpuByPod(window time.Duration) string {
	return `sum by (pod) (max by (pod, container) (rate(` + over(cpuCounter, window) + `)))`
}

func over(selector string, window time.Duration) string {
	return fmt.Sprintf("%s[%ds]", selector, int(window.Seconds()))
}

// chartScope finds the matchers that the chart has added to a total: the namespace, and the platform's labels.
var chartScope = regexp.MustCompile(`\{(namespace=\$namespace.*?), pod!="<others>"`)

func scopeOf(p *v1alpha1.MetricProfile) string {
	if p == nil {
		return inNamespace
	}
	if match := chartScope.FindStringSubmatch(p.Spec.Query); match != nil {
		return match[1]
	}
	return inNamespace
}

// isChartProfile reports whether a profile has the query of the chart's profile of that name, with any label matchers.
func (s *Subject) isChartProfile(p *v1alpha1.MetricProfile) bool {
	bare := func(p *v1alpha1.MetricProfile) string {
		return strings.ReplaceAll(p.Spec.Query, scopeOf(p), inNamespace)
	}
	return p != nil && s.ChartProfiles[p.Name] != nil && bare(p) == bare(s.ChartProfiles[p.Name])
}

// workload selects the series of the scaled object and its pods.
type workload struct {
	namespace, kind, name string
	// scope has the matchers of every selector.
	scope string
}

// workload prefers the label matchers that the user has given to those of a profile in the cluster.
func (s *Subject) workload() workload {
	target := s.AutoScaler.Spec.TargetRef
	w := workload{namespace: s.AutoScaler.Namespace, kind: cmp.Or(target.Kind, kindDeployment), name: target.Name}
	w.scope = scopeOf(s.ChartProfiles[string(v1alpha1.ResourceCPU)])
	for _, p := range s.Profiles {
		if w.scope == inNamespace && s.isChartProfile(p) {
			w.scope = scopeOf(p)
		}
	}
	return w
}

const kindDeployment = "Deployment"

func (w workload) render(template string) (string, error) {
	vars := prometheus.Vars{Namespace: w.namespace, Target: w.name, Parameters: map[string]string{"target_kind": w.kind}}
	query, err := prometheus.Render(strings.ReplaceAll(template, inNamespace, w.scope), vars)
	return prometheus.NarrowToPods(query, w.name), err
}
