package spec

import (
	"math"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// maxSkippedNames is how many pods a status names for each reason.
const maxSkippedNames = 3

// Load returns each metric's value and target for kubectl get, for example "57%/60%,300Mi/512Mi".
func Load(t *v1alpha1.DecisionTrace) string {
	var parts []string
	for i := range t.Metrics {
		switch m := &t.Metrics[i]; {
		case m.Target == "": // schedules have none
		case m.Value == "":
			parts = append(parts, "<unknown>/"+m.Target)
		default:
			parts = append(parts, m.Value+"/"+m.Target)
		}
	}
	return strings.Join(parts, ",")
}

// describeSample adds to a trace what was measured.
func describeSample(t *v1alpha1.MetricTrace, m *scaling.Metric, s *scaling.Sample, validity scaling.Validity, replicas int32) {
	t.Target = formatLoad(m, m.TargetPerReplica)
	if s.Pods != nil {
		t.Pods = describePods(s.Pods)
	}
	if validity == scaling.Invalid || s.Pods != nil && len(s.Pods.Measured) == 0 {
		return
	}
	t.Value = formatLoad(m, m.PerReplica(s, replicas))
	if !s.At.IsZero() {
		t.SampleTime = new(metav1.NewTime(s.At))
	}
}

func describePods(load *scaling.PodLoad) *v1alpha1.PodsTrace {
	t := &v1alpha1.PodsTrace{}
	_, t.Measured = load.Average()
	for _, pod := range load.Skipped {
		i := slices.IndexFunc(t.Skipped, func(s v1alpha1.SkippedPods) bool { return s.Reason == string(pod.Reason) })
		if i < 0 {
			i, t.Skipped = len(t.Skipped), append(t.Skipped, v1alpha1.SkippedPods{Reason: string(pod.Reason)})
		}
		group := &t.Skipped[i]
		group.Count++
		if group.Count <= maxSkippedNames {
			group.Names = append(group.Names, pod.Name)
		}
	}
	return t
}

// formatLoad writes a load as a whole percentage, or as a quantity with about three significant digits.
func formatLoad(m *scaling.Metric, load float64) string {
	base, suffixes := 1000.0, []string{"", "k", "M", "G", "T"}
	switch {
	case m.PerPod != nil && m.PerPod.RelativeToRequest && load < 1e6:
		return strconv.FormatFloat(load, 'f', 0, 64) + "%"
	case m.PerPod != nil && m.PerPod.Memory:
		base, suffixes = 1024, []string{"", "Ki", "Mi", "Gi", "Ti"}
	case load > 0 && load < 1:
		load, suffixes = load*1000, []string{"m"}
	}
	for load >= base && len(suffixes) > 1 {
		load, suffixes = load/base, suffixes[1:]
	}
	if load >= 100 && load < 1e6 {
		return strconv.FormatFloat(math.Round(load), 'f', 0, 64) + suffixes[0]
	}
	return strconv.FormatFloat(load, 'g', 3, 64) + suffixes[0]
}
