package convert

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/spec"
)

// addProfile adds a metric with a MetricProfile of its own.
func (d *Draft) addProfile(name string, from v1alpha1.MetricProfileSpec, target float64) error {
	targetText, err := formatTarget(target)
	if err != nil {
		return err
	}
	a := d.AutoScaler
	name = d.addMetric(v1alpha1.MetricSpec{Name: name, TargetPerReplica: targetText})
	p := &v1alpha1.MetricProfile{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "MetricProfile"},
		ObjectMeta: metav1.ObjectMeta{Name: profileName(d.Source, name, from.Query), Labels: a.Labels},
		Spec:       from,
	}
	p.Spec.Endpoint = cmp.Or(p.Spec.Endpoint, d.Endpoint)
	p.Spec.AllowedNamespaces = []v1alpha1.NamespaceName{cmp.Or(v1alpha1.NamespaceName(a.Namespace), v1alpha1.AllNamespaces)}
	if a.Namespace == "" {
		d.note(Prerequisite, "The source has no namespace, so the draft's MetricProfiles allow every namespace. Pass -n NAMESPACE to restrict them, or edit allowedNamespaces.")
	}
	if kind := a.Spec.TargetRef.Kind; kind != "" {
		p.Spec.TargetKinds = []v1alpha1.KindName{v1alpha1.KindName(kind)}
	}
	allowRange(p)
	a.Spec.Metrics[len(a.Spec.Metrics)-1].MetricProfileRef = p.Name
	d.Profiles = append(d.Profiles, p)
	return nil
}

// allowRange raises maxRangeSeconds if the query looks back further than the default allows.
func allowRange(p *v1alpha1.MetricProfile) {
	const day = 24 * 3600
	for _, seconds := range []int32{0, day, 2 * day, 8 * day, 30 * day} {
		if p.Spec.MaxRangeSeconds = seconds; len(spec.ValidateMetricProfile(p)) == 0 {
			return
		}
	}
}

// addAsProfile replaces one of the HPA's metric sources with a query to Prometheus.
func (d *Draft) addAsProfile(m *v1alpha1.MetricSpec) error {
	target := m.SourceTarget()
	value := float64(target.AverageUtilization)
	if target.Type != v1alpha1.TargetUtilization {
		var err error
		if value, err = v1alpha1.ParsePositiveDecimal(string(cmp.Or(target.AverageValue, target.Value))); err != nil {
			return err
		}
	}
	switch {
	case m.Resource != nil:
		return d.addChartProfile(m.Resource.Name, target.Type, value)
	case m.ContainerResource != nil:
		d.note(NeedsReview, "The HPA measures the %s of container %q alone, while the chart's MetricProfile measures all containers. Compare the two in the dry run.", m.ContainerResource.Name, m.ContainerResource.Container)
		return d.addChartProfile(m.ContainerResource.Name, target.Type, value)
	case m.Pods != nil:
		return d.addGuessedProfile(m.Pods.Metric, podsOfTarget(d.AutoScaler.Spec.TargetRef.Kind), target.Type, value)
	case m.Object != nil:
		object := m.Object.DescribedObject
		d.note(NeedsReview, "Metric %q describes %s %q. Select that object in the query of its profile.", m.Name, object.Kind, object.Name)
		return d.addGuessedProfile(m.Object.Metric, "", target.Type, value)
	}
	return d.addGuessedProfile(m.External.Metric, "", target.Type, value)
}

func (d *Draft) addChartProfile(resource v1alpha1.ResourceName, targetType v1alpha1.MetricTargetType, value float64) error {
	if resource != v1alpha1.ResourceCPU && resource != v1alpha1.ResourceMemory {
		return fmt.Errorf("the resource %q is not supported: use cpu or memory", resource)
	}
	profile := history.Usage{Resource: resource, IsRelative: targetType == v1alpha1.TargetUtilization}.ChartProfile()
	target, err := formatTarget(value)
	if err != nil {
		return err
	}
	d.addMetric(v1alpha1.MetricSpec{Name: string(resource), MetricProfileRef: profile, TargetPerReplica: target})
	d.note(Prerequisite, "MetricProfile %q needs the chart value metricProfiles.enabled: true.", profile)
	return nil
}

// podsOfTarget selects the series of the workload's pods, as the chart's MetricProfiles do. A Deployment's kind is empty.
func podsOfTarget(kind string) string {
	const throughReplicaSets = ` and on (pod) (
  label_replace(kube_pod_owner{namespace=$namespace, owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
  and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=%s, owner_name=$target}
`
	if kind == "" {
		return fmt.Sprintf(throughReplicaSets, `"Deployment"`) + ")"
	}
	return fmt.Sprintf(throughReplicaSets, "$target_kind") + "  or kube_pod_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}\n)"
}

// addGuessedProfile guesses the query from the metric's name. The real one is in the adapter's rules.
func (d *Draft) addGuessedProfile(m v1alpha1.MetricIdentifier, filter string, targetType v1alpha1.MetricTargetType, value float64) error {
	d.note(NeedsReview, "Metric %q comes from a metrics adapter, so its profile's query is a guess. Replace it with the query from the adapter's rules.", m.Name)
	semantics := v1alpha1.SemanticsTotal
	if targetType == v1alpha1.TargetValue {
		semantics = v1alpha1.SemanticsPerReplicaAverage
		d.note(NeedsReview, "Metric %q has a target of type Value, which suits an average. If it is a total, set its profile's semantics to Total and targetPerReplica to what one replica can handle.", m.Name)
	}
	query := "sum(" + selector(m.Name, append([]string{"namespace=$namespace"}, matchers(m.Selector)...)...) + filter + ")"
	return d.addProfile(m.Name, v1alpha1.MetricProfileSpec{Query: query, Semantics: semantics}, value)
}

var (
	metricName     = regexp.MustCompile(`^[a-zA-Z_:][a-zA-Z0-9_:]*$`)
	notInLabelName = regexp.MustCompile(`^[0-9]|[^a-zA-Z0-9_]`)
)

// matchers converts a label selector to PromQL. Like Prometheus' service discovery, it replaces the characters that
// a label name cannot have with underscores.
func matchers(from *metav1.LabelSelector) []string {
	if from == nil {
		return nil
	}
	var all []string
	for _, key := range slices.Sorted(maps.Keys(from.MatchLabels)) {
		all = append(all, equals(notInLabelName.ReplaceAllString(key, "_"), from.MatchLabels[key]))
	}
	for _, e := range from.MatchExpressions {
		condition := map[metav1.LabelSelectorOperator]string{
			metav1.LabelSelectorOpIn:           "=~" + anyOf(e.Values),
			metav1.LabelSelectorOpNotIn:        "!~" + anyOf(e.Values),
			metav1.LabelSelectorOpExists:       `!=""`,
			metav1.LabelSelectorOpDoesNotExist: `=""`,
		}[e.Operator]
		all = append(all, notInLabelName.ReplaceAllString(e.Key, "_")+condition)
	}
	return all
}

func equals(label, value string) string { return label + "=" + strconv.Quote(value) }

// anyOf returns a quoted regular expression that matches exactly the values.
func anyOf(values []string) string {
	patterns := make([]string, len(values))
	for i, value := range values {
		patterns[i] = regexp.QuoteMeta(value)
	}
	return strconv.Quote(strings.Join(patterns, "|"))
}

// selector builds a PromQL selector. It uses __name__ if the metric's name is not an identifier.
func selector(metric string, matchers ...string) string {
	if !metricName.MatchString(metric) {
		return "{" + strings.Join(append([]string{equals("__name__", metric)}, matchers...), ", ") + "}"
	}
	return metric + "{" + strings.Join(matchers, ", ") + "}"
}
