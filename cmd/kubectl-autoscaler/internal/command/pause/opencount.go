package pause

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/targets"
)

// openCountWarning says how to keep deploys from lowering the count during a pause without --replicas. It is empty
// if there is no count to protect.
func (s *session) openCountWarning(ctx context.Context, flags []string) string {
	a := s.autoScaler
	if a.Spec.PauseKeepsCount || checkOwner(a) != nil {
		return ""
	}
	replicas, isLive := s.currentCount(ctx)
	if replicas == 0 {
		return ""
	}
	const risk = "a deploy can lower the count during this pause, even with an unchanged manifest, if that sets replicas; to keep it, "
	if !s.mayKeepCounts() {
		return risk + "suspend deploys"
	}
	if !isLive {
		return risk + "pause again with --replicas and the workload's current count"
	}
	command := fmt.Sprintf("kubectl autoscaler pause %s -n %s --replicas %d", a.Name, a.Namespace, replicas)
	return risk + "run: " + strings.Join(append([]string{command}, flags...), " ")
}

// currentCount reads the workload's count. It falls back on the status, which may be stale, because a pause
// does not require access to the workload.
func (s *session) currentCount(ctx context.Context) (replicas int32, isLive bool) {
	a := s.autoScaler
	w, err := targets.Get(ctx, s.client, a.Namespace, workload.KeyOf(a.Spec.TargetRef))
	if err != nil || !w.HasReplicas {
		return ptr.Deref(a.Status.TargetReplicas, 0), false
	}
	return w.Replicas, true
}

// repeatedFlags returns the flags, quoted for a shell, with which another pause has the same length and reason, and
// goes to the same cluster.
func (o *pauseOptions) repeatedFlags(c *cobra.Command) (flags []string) {
	if length := o.length.Value; length != nil {
		text := o.length.String()
		if rounded, _ := cli.ParseDuration(text); rounded != *length {
			text = length.String()
		}
		flags = append(flags, "--for", text)
	}
	for _, name := range []string{"reason", "context", "kubeconfig"} {
		if flag := c.Flag(name); flag != nil && flag.Changed {
			flags = append(flags, "--"+name, "'"+strings.ReplaceAll(flag.Value.String(), "'", `'\''`)+"'")
		}
	}
	return flags
}
