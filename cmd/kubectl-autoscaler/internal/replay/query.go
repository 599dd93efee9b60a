package replay

import (
	"errors"
	"fmt"
	"slices"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/trace"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// query returns the PromQL whose history is the load of a column.
func (s *input) query(w *column) (string, error) {
	a, p := s.autoscaler, s.profiles[w.metric]
	m := &a.Spec.Metrics[w.metric]
	if m.Resource != nil {
		p = s.platform.chartProfiles[chartProfileFor(m.Resource)]
	}
	switch {
	case p == nil && m.SourceType() != v1alpha1.MetricTypePrometheus:
		return "", fmt.Errorf("metric %s: a metric of type %s has no query for its history; export %s, and pass it with --load", m.Name, m.SourceType(), describeLoad(m))
	case p == nil:
		return "", fmt.Errorf("metric %s: its MetricProfile, which has the query, is not in the files; pass it with -f", m.Name)
	case p.Spec.Semantics == v1alpha1.SemanticsPerReplicaAverage:
		return "", fmt.Errorf("metric %s: the query of MetricProfile %q returns an average per replica; record the total, and pass it with --load", m.Name, p.Name)
	case s.lacksNamespace:
		return "", fmt.Errorf("AutoScaler %s has no namespace, which its queries need; pass it with --namespace", a.Name)
	}
	if usage := usageOf(m, p); usage.isRelative && s.hasPodLevelRequest(usage.resource) {
		return "", fmt.Errorf("metric %s: the Deployment has a pod-level %s request, which kube-state-metrics does not export; export the usage in percent of that request, added up over all pods, and pass it with --load", m.Name, usage.resource)
	}
	query, err := spec.MetricQuery(a, w.metric, p)
	if err != nil {
		return "", fmt.Errorf("metric %s: %w", m.Name, err)
	}
	if w.arrivals {
		return query.ArrivalRate, nil
	}
	return query.Load, nil
}

// hasPodLevelRequest looks at the target Deployment, if it is among the files.
func (s *input) hasPodLevelRequest(resource v1alpha1.ResourceName) bool {
	return slices.ContainsFunc(s.objects.deployments, func(d *manifest.Document) bool {
		return d.Object.GetName() == s.autoscaler.Spec.TargetRef.Name && d.Text("spec.template.spec.resources.requests."+string(resource)) != ""
	})
}

// chartProfileFor names the chart's profile whose total has the unit of a Resource metric's target.
func chartProfileFor(r *v1alpha1.ResourceMetricSource) string {
	switch {
	case r.Target.Type == v1alpha1.TargetUtilization:
		return string(r.Name)
	case r.Name == v1alpha1.ResourceCPU:
		return "cpu-cores"
	}
	return "memory-bytes"
}

// describeLoad says what the recorded load of a metric with one of the HPA's types must be.
func describeLoad(m *v1alpha1.MetricSpec) string {
	usage := usageOf(m, nil)
	what := string(usage.resource) + " usage"
	if usage.container != "" {
		what += " of the container " + usage.container
	}
	switch {
	case usage.isRelative:
		return "the " + what + " in percent of its request, added up over all pods"
	case usage.resource == v1alpha1.ResourceCPU:
		return "the " + what + " in cores, added up over all pods"
	case usage.resource == v1alpha1.ResourceMemory:
		return "the " + what + " in bytes, added up over all pods"
	case m.Pods != nil:
		return m.Pods.Metric.Name + " added up over all pods"
	case m.SourceTarget().Type == v1alpha1.TargetValue:
		return "the metric's value multiplied by the number of ready pods"
	}
	return "the metric's value"
}

// explainEmpty adds the likely causes if the total of a resource has no history.
func (s *input) explainEmpty(l *load, err error) error {
	failed := slices.IndexFunc(l.columns, func(w column) bool { return w.cursor < 0 })
	if !errors.Is(err, trace.ErrEmptyRange) || failed < 0 {
		return err
	}
	metric := l.columns[failed].metric
	usage := usageOf(&s.autoscaler.Spec.Metrics[metric], s.profiles[metric])
	if usage.resource == "" {
		return err
	}
	needs := "the metrics of cAdvisor and kube-state-metrics"
	if usage.isRelative {
		needs += ", and a " + string(usage.resource) + " request on every container (kube-state-metrics does not export pod-level requests)"
	}
	return fmt.Errorf("%w. Check the namespace and the name of the Deployment. The query needs %s; without them, export the total over all pods and pass it with --load", err, needs)
}

// resourceUsage identifies a measure of CPU or memory. It is zero for other metrics.
type resourceUsage struct {
	resource  v1alpha1.ResourceName
	container string
	// isRelative is true for a percentage of the request.
	isRelative bool
}

// usageOf takes the metric's profile, or nil.
func usageOf(m *v1alpha1.MetricSpec, p *v1alpha1.MetricProfile) resourceUsage {
	switch {
	case m.Resource != nil:
		return resourceUsage{m.Resource.Name, "", m.Resource.Target.Type == v1alpha1.TargetUtilization}
	case m.ContainerResource != nil:
		return resourceUsage{m.ContainerResource.Name, m.ContainerResource.Container, m.ContainerResource.Target.Type == v1alpha1.TargetUtilization}
	case p != nil && p.Spec.PerPod != nil:
		return resourceUsage{p.Spec.PerPod.Resource, "", p.Spec.PerPod.RelativeToRequest}
	}
	return resourceUsage{}
}
