package pause

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

const resumeLong = `End an AutoScaler's pause.

The AutoScaler continues from the current count. It scales up immediately if it needs to, and
scales down once the demand has been lower for a full window. The window keeps running during
a pause, so the first scale-down can happen right away.

A count above the maximum is lowered without waiting for the window. To keep it for a while,
add a one-off schedule first (docs/manual-takeover.md#after-the-pause).

An idle workload can wake again. One that you scaled to 0 stays stopped until you scale it up,
unless the pause had an end and the AutoScaler has minReplicas: 0.`

// ResumeCommand returns the resume command.
func ResumeCommand(streams cli.Streams) *cobra.Command {
	o := &common{}
	c := &cobra.Command{
		Use:     "resume (NAME | -l SELECTOR | -f FILENAME)",
		Short:   "Let a paused AutoScaler scale again",
		Long:    resumeLong,
		Example: "  kubectl autoscaler resume web",
		RunE:    func(c *cobra.Command, args []string) error { return o.resume(c, args, streams) },
	}
	o.addTo(c)
	return c
}

// resume succeeds if the AutoScaler is not paused, so that a script can repeat it.
func (o *common) resume(c *cobra.Command, args []string, streams cli.Streams) error {
	s, err := o.open(c, args)
	if err != nil {
		return err
	}
	a, outcome := s.autoScaler, "is not paused"
	if a.Spec.Paused {
		warnAboveMaximum(streams, a, o.input.Kube.ServerTime())
		if err := s.apply(c.Context(), pauseFields{}); err != nil {
			return err
		}
		if err := s.awaitOperator(c.Context(), func() { fmt.Fprintln(streams.Err, "waiting for the operator") }); err != nil {
			return fmt.Errorf("%w; %s", err, operatorDown)
		}
		outcome = "is resumed"
	}
	fmt.Fprintf(streams.Out, "AutoScaler %s/%s %s\n", a.Namespace, a.Name, outcome)
	if able := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionAbleToScale); able != nil && able.Status == metav1.ConditionFalse {
		fmt.Fprintf(streams.Err, "warning: %s: %s\n", cli.Escape(able.Reason), cli.Escape(able.Message))
	}
	return nil
}

// warnAboveMaximum announces a scale-down that no window delays, whatever the load.
func warnAboveMaximum(streams cli.Streams, a *v1alpha1.AutoScaler, now time.Time) {
	bounds, err := spec.ScheduleAt(a, now)
	replicas := a.Status.TargetReplicas
	if err != nil || replicas == nil || *replicas <= bounds.MaxReplicas || bounds.Freeze != scaling.FreezeNone {
		return
	}
	streams.Warn(fmt.Sprintf("%d replicas are above the maximum of %d, so the count is lowered without waiting for the scale-down window; "+
		"if the service needs them, pause again, and raise the maximum as in docs/manual-takeover.md#after-the-pause", *replicas, bounds.MaxReplicas))
}
