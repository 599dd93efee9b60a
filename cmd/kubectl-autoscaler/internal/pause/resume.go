package pause

import (
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

const resumeLong = `End an AutoScaler's pause.

It continues from the current count: up at once, and down when the demand has been lower for a
whole window. The window also ran during the pause, so a scale-down may follow at once.`

// ResumeCommand returns the resume command.
func ResumeCommand(streams cli.Streams) *cobra.Command {
	o := &common{}
	c := &cobra.Command{
		Use:     "resume NAME",
		Short:   "Let a paused AutoScaler scale again",
		Long:    resumeLong,
		Example: "  kubectl autoscaler resume web",
		RunE: func(c *cobra.Command, args []string) error {
			s, err := o.open(c, args)
			if err != nil {
				return err
			}
			if err := s.apply(c.Context(), pauseFields{}); err != nil {
				return err
			}
			a := s.autoScaler
			fmt.Fprintf(streams.Out, "AutoScaler %s/%s is resumed\n", a.Namespace, a.Name)
			if able := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionAbleToScale); able != nil && able.Status == metav1.ConditionFalse {
				fmt.Fprintf(streams.Err, "warning: %s: %s\n", cli.Escape(able.Reason), cli.Escape(able.Message))
			}
			return nil
		},
	}
	o.addTo(c)
	return c
}
