package history

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/spec"
)

// query returns the PromQL whose history is the load of a column.
func (s *Subject) query(ctx context.Context, r *reader, w *column) (string, error) {
	a, p := s.AutoScaler, s.Profiles[w.metric]
	m := &a.Spec.Metrics[w.metric]
	usage := UsageOf(m, p)
	if resource, _ := m.SourceResource(); resource != "" {
		p = s.ChartProfiles[usage.ChartProfile()]
	}
	switch {
	case p == nil && m.SourceType() != v1alpha1.MetricTypePrometheus:
		return "", fmt.Errorf("metric %s: a metric of type %s has no query for its history; export %s, and pass it with --load", m.Name, m.SourceType(), DescribeLoad(m))
	case p == nil:
		return "", fmt.Errorf("metric %s: its MetricProfile, which has the query, is not in the files; pass it with -f", m.Name)
	case p.Spec.Semantics == v1alpha1.SemanticsPerReplicaAverage:
		return "", fmt.Errorf("metric %s: the query of MetricProfile %q returns an average per replica; record the total, and pass it with --load", m.Name, p.Name)
	case s.LacksNamespace:
		return "", fmt.Errorf("AutoScaler %s has no namespace, which its queries need; pass it with --namespace", a.Name)
	}
	if usage.IsRelative && usage.Container == "" && slices.Contains(s.PodLevelRequests, usage.Resource) {
		return "", fmt.Errorf("metric %s: the workload has a pod-level %s request, which kube-state-metrics does not export; export the usage in percent of that request, added up over all pods, and pass it with --load", m.Name, usage.Resource)
	}
	if usage.Resource == v1alpha1.ResourceCPU && s.isChartProfile(p) {
		return r.cpuQuery(ctx, w.name, usage)
	}
	query, err := spec.MetricQuery(a, w.metric, p)
	if err != nil {
		return "", fmt.Errorf("metric %s: %w", m.Name, err)
	}
	if w.arrivals {
		return query.ArrivalRate, nil
	}
	return narrowToContainer(query.Load, usage), nil
}

func (r *reader) cpuQuery(ctx context.Context, metric string, usage Usage) (string, error) {
	window, err := r.rateWindow(ctx)
	if err != nil {
		return "", fmt.Errorf("metric %s: %w", metric, err)
	}
	query, err := r.workload.render(cpuTotal(usage.IsRelative, window))
	return narrowToContainer(query, usage), err
}

// narrowToContainer makes a total count the usage and the request of a single container.
func narrowToContainer(query string, usage Usage) string {
	if usage.Container == "" {
		return query
	}
	container := "container=" + strconv.QuoteToASCII(usage.Container)
	request := "resource=" + strconv.Quote(string(usage.Resource))
	return strings.NewReplacer(`container!=""`, container, request, request+", "+container).Replace(query)
}
