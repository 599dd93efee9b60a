package advice

import (
	"fmt"
	"math"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// DisplayName identifies an autoscaler in messages, for example "shop/hpa/web".
func DisplayName(w *result.Workload) string {
	return strings.TrimPrefix(w.Namespace+"/"+input.Reference(w.Kind, w.Name), "/")
}

// asSentence ends a message with a full stop. It keeps the first letter, which may be that of a file's name.
func asSentence(text string) string { return strings.TrimSuffix(text, ".") + "." }

// formatDays rounds down, so that too little history never reads as enough.
func formatDays(d time.Duration) string {
	days := math.Floor(10*d.Hours()/day.Hours()) / 10
	if days == 1 {
		return "1 day"
	}
	return human.Exact(days) + " days"
}

// formatShare writes a share from 0 to 1 in whole percent.
func formatShare(share float64) string { return fmt.Sprintf("%.0f%%", 100*share) }
