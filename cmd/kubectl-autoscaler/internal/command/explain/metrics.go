package explain

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// Source is where the samples of a metric come from.
type Source struct {
	Metric      string `json:"metric"`
	Description string `json:"description"`
	// Query is the PromQL as the operator sends it. It is empty for other sources, and if the
	// MetricProfile cannot be read.
	Query string `json:"query,omitempty"`
	// BusyThreshold is as in the spec. BusyOnly is set if the metric has no target.
	BusyThreshold string `json:"busyThreshold,omitempty"`
	BusyOnly      bool   `json:"busyOnly,omitempty"`

	// missingRequest names the containers that lack the request to which the target refers.
	missingRequest string
}

// sourcesOf describes each metric's source. profiles[i] is nil if it is not known.
func sourcesOf(a *v1alpha1.AutoScaler, profiles []*v1alpha1.MetricProfile) []Source {
	available := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionMetricsAvailable)
	seesPods := available == nil || available.Reason != v1alpha1.ReasonPodsForbidden
	sources := make([]Source, len(a.Spec.Metrics))
	for i, profile := range profiles {
		m := &a.Spec.Metrics[i]
		sources[i] = Source{Metric: m.Name, Description: describeSource(m), BusyThreshold: m.BusyThreshold, BusyOnly: m.IsBusyOnly()}
		if profile == nil {
			continue
		}
		render := spec.MetricQuery
		if profile.Spec.PerPod != nil && seesPods {
			render = spec.PodQuery
		}
		// The condition MetricsAvailable tells why a query cannot be rendered.
		if q, err := render(a, i, profile); err == nil {
			sources[i].Query = strings.TrimSpace(q.Load)
		}
	}
	return sources
}

func describeSource(m *v1alpha1.MetricSpec) string {
	if m.SourceType() == v1alpha1.MetricTypePrometheus {
		return "MetricProfile " + m.MetricProfileRef
	}
	resource, container := m.SourceResource()
	text := string(resource)
	if id := m.SourceMetric(); id != nil {
		text = id.Name
		if id.Selector != nil {
			text += "{" + metav1.FormatLabelSelector(id.Selector) + "}"
		}
	}
	switch {
	case container != "":
		text += " of container " + container
	case m.SourceIsPerPod():
		text += " of each pod"
	case m.Object != nil:
		text += fmt.Sprintf(" of %s %s", m.Object.DescribedObject.Kind, m.Object.DescribedObject.Name)
	}
	return text + ", from " + m.SourceAPI()
}

// printMetrics shows what each metric measured at the last decision.
func (v *View) printMetrics(w io.Writer, now time.Time) {
	for _, source := range v.Sources {
		fmt.Fprintf(w, "\nMetric      %s: %s\n", cli.Escape(source.Metric), cli.Escape(source.Description))
		if d := v.Decision; d != nil {
			if i := slices.IndexFunc(d.Metrics, func(m v1alpha1.MetricTrace) bool { return m.Name == source.Metric }); i >= 0 {
				printSample(w, &d.Metrics[i], now)
			}
		}
		if source.missingRequest != "" {
			fmt.Fprintf(w, "  Request   %s\n", cli.Escape(source.missingRequest))
		}
		if source.BusyThreshold != "" {
			fmt.Fprintf(w, "  Threshold a pod is busy above %s\n", cli.Escape(source.BusyThreshold))
		}
		label := "Query"
		for line := range strings.Lines(source.Query) {
			fmt.Fprintf(w, "  %-10s%s\n", label, cli.Escape(strings.TrimRight(line, "\r\n")))
			label = ""
		}
	}
}

func printSample(w io.Writer, m *v1alpha1.MetricTrace, now time.Time) {
	if m.Target != "" {
		fmt.Fprintf(w, "  Load      %s, target %s", cli.Escape(cmp.Or(m.Value, "unknown")), cli.Escape(m.Target))
		if m.SampleTime != nil {
			fmt.Fprintf(w, ", sampled %s ago", duration.HumanDuration(now.Sub(m.SampleTime.Time)))
		}
		fmt.Fprintln(w)
	}
	if m.Failing != "" {
		fmt.Fprintf(w, "  Failing   %s; the last valid sample counts until it is too old\n", cli.Escape(m.Failing))
	}
	if m.Pods == nil {
		return
	}
	fmt.Fprintf(w, "  Pods      %d measured\n", m.Pods.Measured)
	for _, skipped := range m.Pods.Skipped {
		names := strings.Join(skipped.Names, ", ")
		if more := int(skipped.Count) - len(skipped.Names); more > 0 {
			names += fmt.Sprintf(" and %d more", more)
		}
		why := cmp.Or(skipReasons[scaling.SkipReason(skipped.Reason)], skipped.Reason)
		fmt.Fprintf(w, "            %d %s: %s\n", skipped.Count, cli.Escape(why), cli.Escape(names))
	}
}

var skipReasons = map[scaling.SkipReason]string{
	scaling.SkipTerminating: "left out, terminating",
	scaling.SkipPending:     "left out, Pending",
	scaling.SkipNeverReady:  "left out, not Ready yet",
	scaling.SkipNoContainer: "not measured, without the container",
	scaling.SkipNoRequest:   "not measured, without a request",
	scaling.SkipNoSample:    "not measured, without a sample",
	scaling.SkipStaleSample: "not measured, sample too old",
	scaling.SkipWarmingUp:   "not measured, warming up",
}
