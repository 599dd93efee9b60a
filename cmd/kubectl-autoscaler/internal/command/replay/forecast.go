package replay

import (
	"fmt"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/spec"
)

// explainForecast says what a forecast changes, or why it changes nothing, and names the metrics that it cannot use.
func (s *scenario) explainForecast(without, with *simulate.Summary) string {
	var lines []string
	for i, profile := range s.profiles {
		if obstacle := spec.NoHistory(s.autoscaler, i, profile); obstacle != "" {
			lines = append(lines, fmt.Sprintf("warning: metric %s cannot be forecast: %s", s.autoscaler.Spec.Metrics[i].Name, obstacle))
		}
	}
	switch extra := with.ReplicaHours() - without.ReplicaHours(); {
	case len(lines) == len(s.profiles):
		lines = append(lines, "The forecast adds no replicas, because no metric has a history.")
	case extra == 0:
		lines = append(lines, "The forecast adds no replicas. It needs more than 3 days of load with a daily pattern.")
	default:
		lines = append(lines, fmt.Sprintf("With the forecast, the service is short of capacity for %s instead of %s, for %+.1f replica-hours.",
			human.Duration(with.Under), human.Duration(without.Under), extra))
	}
	return strings.Join(lines, "\n")
}
