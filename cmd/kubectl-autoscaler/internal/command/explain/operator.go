package explain

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/operator"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// operatorStatus returns whether an operator runs for the view's namespace.
func (g *gatherer) operatorStatus(ctx context.Context, v *View, serverTime time.Time) operator.Status {
	installations, err := operator.Read(ctx, g.client, serverTime)
	if err != nil {
		return operator.Unread(err)
	}
	var decided time.Time
	if v.Decision != nil {
		decided = v.Decision.Time.Time
	}
	return installations.For(v.Namespace, decided)
}

// addOperator withdraws the projection if no operator would carry it out.
func (v *View) addOperator(status operator.Status) {
	if status.WhyUnknown != "" {
		v.recordError("operator", errors.New(status.WhyUnknown))
	}
	if status.Outage != "" {
		v.outage = status.Outage
		v.Next = []Move{}
		v.NextUnknown = status.Outage
	}
}

func (v *View) printOutage(w io.Writer, c cli.Color) {
	if v.outage == "" {
		return
	}
	fmt.Fprintf(w, "%s %s.\n", c.Red("Warning:"), cli.Escape(v.outage))
	fmt.Fprintf(w, "This AutoScaler scales nothing, and its metrics, decision and conditions below are out of date. See %s.\n\n",
		lint.Manual("docs/runbooks.md#autoscaleoperatordown"))
}
