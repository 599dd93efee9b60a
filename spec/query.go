package spec

import (
	"cmp"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// MetricQuery translates metric i of a valid AutoScaler into its query. Its timeout is never longer
// than the poll interval. The error is a *ParameterError, or names the invalid field of the
// profile.
func MetricQuery(a *v1alpha1.AutoScaler, i int, profile *v1alpha1.MetricProfile) (prometheus.MetricQuery, error) {
	if errs := CheckParameters(a, i, profile); len(errs) > 0 {
		return prometheus.MetricQuery{}, &ParameterError{errs}
	}
	m, s := &a.Spec.Metrics[i], &profile.Spec
	q := prometheus.MetricQuery{
		Query: prometheus.Query{
			Profile:          profile.Name,
			Tenant:           a.Namespace,
			Endpoint:         s.Endpoint,
			IsTotal:          s.Semantics == v1alpha1.SemanticsTotal,
			Timeout:          min(seconds(cmp.Or(s.TimeoutSeconds, v1alpha1.DefaultTimeoutSeconds)), PollInterval(a)),
			MaxResponseBytes: s.MaxResponseBytes,
			MaxSeries:        int(s.MaxSeries),
		},
		Namespace:   a.Namespace,
		Target:      a.Spec.TargetRef.Name,
		OnEmptyZero: s.OnEmpty == v1alpha1.EmptyZero,
		MaxAge:      seconds(cmp.Or(m.MaxAgeSeconds, v1alpha1.DefaultMaxAgeSeconds)),
	}
	vars := prometheus.Vars{Namespace: a.Namespace, Target: a.Spec.TargetRef.Name, Parameters: parameterValues(m, profile)}
	if setsKind(s) {
		vars.Parameters[kindPlaceholder] = string(targetKind(a))
	}
	if s.Series == v1alpha1.SeriesPerTarget {
		// All AutoScalers of the profile share one query.
		vars, q.Tenant, q.Series = prometheus.Vars{}, "", seriesLabels(s)
	}
	var err error
	if q.Load, err = prometheus.Render(s.Query, vars); err != nil {
		return q, fmt.Errorf("spec.query: %w", err)
	}
	switch s.Semantics {
	case v1alpha1.SemanticsPerReplicaAverage:
		q.Pods = prometheus.PodCountQuery(q.Load)
	case v1alpha1.SemanticsBacklog:
		if q.ArrivalRate, err = prometheus.Render(s.ArrivalRateQuery, vars); err != nil {
			return q, fmt.Errorf("spec.arrivalRateQuery: %w", err)
		}
	}
	if f := s.Freshness; f != nil {
		if q.Freshness, err = prometheus.Render(f.Query, vars); err != nil {
			return q, fmt.Errorf("spec.freshness.query: %w", err)
		}
		q.MaxSourceAge = seconds(value(f.MaxAgeSeconds))
		if f.MinHealthyShare != "" {
			if q.MinHealthyShare, err = v1alpha1.ParseShare(f.MinHealthyShare); err != nil {
				return q, fmt.Errorf("spec.freshness.minHealthyShare: %w", err)
			}
		}
	}
	return q, nil
}

// PodQuery is like [MetricQuery], for the query per pod of a profile that has one.
func PodQuery(a *v1alpha1.AutoScaler, i int, profile *v1alpha1.MetricProfile) (prometheus.MetricQuery, error) {
	perPod := profile.Spec.PerPod
	// The freshness query describes the total. Which pods lack a sample is seen directly.
	single := *profile
	single.Spec.Query, single.Spec.Freshness, single.Spec.OnEmpty = perPod.Query, nil, v1alpha1.EmptyInvalid
	q, err := MetricQuery(a, i, &single)
	q.PodLabel, q.PodWindow = podLabel(perPod), seconds(cmp.Or(perPod.WindowSeconds, v1alpha1.DefaultPodWindowSeconds))
	return q, err
}

func podLabel(p *v1alpha1.PerPodQuery) string {
	return cmp.Or(string(p.PodLabel), v1alpha1.DefaultPodLabel)
}

func seriesLabels(s *v1alpha1.MetricProfileSpec) prometheus.SeriesLabels {
	labels := prometheus.SeriesLabels{Namespace: v1alpha1.DefaultNamespaceLabel, Target: v1alpha1.DefaultTargetLabel}
	if s.SeriesLabels != nil {
		labels.Namespace = cmp.Or(string(s.SeriesLabels.Namespace), labels.Namespace)
		labels.Target = cmp.Or(string(s.SeriesLabels.Target), labels.Target)
	}
	return labels
}

var semantics = map[v1alpha1.MetricSemantics]scaling.Semantics{
	v1alpha1.SemanticsTotal:             scaling.Total,
	v1alpha1.SemanticsPerReplicaAverage: scaling.PerReplicaAverage,
	v1alpha1.SemanticsBacklog:           scaling.Backlog,
}

// key identifies what a metric measures. Steps and intervals are not part of it: past
// recommendations stay valid when they change.
func key(m *v1alpha1.MetricSpec, profile *v1alpha1.MetricProfile, up, down time.Duration) uint64 {
	h := fnv.New64a()
	fmt.Fprintf(h, "%q %q %q %d %d", m.Name, m.MetricProfileRef, m.TargetPerReplica, up, down)
	if m.SourceTarget() != nil {
		_ = json.NewEncoder(h).Encode(m.SourceOnly()) // these types always encode, and a hash accepts every write
	}
	if profile != nil {
		s := &profile.Spec
		if s.PerPod != nil {
			fmt.Fprintf(h, " %+v", *s.PerPod)
		}
		fmt.Fprintf(h, " %q %q %q %q %d %q %q", s.Endpoint, s.Query, s.Semantics, s.ArrivalRateQuery, s.ClearanceSeconds, s.Series, s.OnEmpty)
		if s.Series == v1alpha1.SeriesPerTarget {
			fmt.Fprintf(h, " %q", seriesLabels(s))
		}
		values := parameterValues(m, profile)
		for _, name := range slices.Sorted(maps.Keys(values)) {
			fmt.Fprintf(h, " %q=%q", name, values[name])
		}
	}
	return h.Sum64()
}
