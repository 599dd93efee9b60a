package explain

import (
	"cmp"
	"fmt"
	"io"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/scaling"
)

func (v *View) print(w io.Writer, now time.Time, c cli.Color) {
	v.printOutage(w, c)
	fmt.Fprintf(w, "AutoScaler %s/%s scales %s %s: %d to %d replicas, evaluated every %d s\n\n", v.Namespace, v.AutoScaler, cli.Escape(v.TargetKind), cli.Escape(v.Target), v.MinReplicas, v.MaxReplicas, v.PollSeconds)
	if why := v.ReadErrors["operator"]; why != "" {
		fmt.Fprintf(w, "Operator    not checked: %s\n", cli.Escape(why))
	}
	if v.isOutdated {
		fmt.Fprintln(w, "Status      "+c.Yellow("outdated: the operator has not seen the latest change; if this lasts, check that it is running"))
	}
	v.printCount(w)
	v.printZero(w, c)
	v.printBusy(w, now, c)
	v.printOwner(w, c)
	if s := v.Shadow; s != nil {
		fmt.Fprintf(w, "Dry run     it would have %s (%+d)\n", human.Count(int(s.Replicas), "replica"), s.Divergence)
	}
	if f := v.Forecast; f != nil && f.Replicas > 0 {
		fmt.Fprintf(w, "Forecast    %s within %d s; %s\n", human.Count(int(f.Replicas), "replica"), f.LookaheadSeconds, cli.Escape(f.Reason))
	} else if f != nil && f.Days > 0 { // otherwise the condition ForecastUseful has the reason
		fmt.Fprintf(w, "Forecast    no additional replicas within %d s\n", f.LookaheadSeconds)
	}
	if k := v.Contention; k != nil {
		fmt.Fprintf(w, "Contention  %s\n", c.Red(fmt.Sprintf("%s changed the count from %d to %d (%d in a row); the AutoScaler backs off until %s",
			cmp.Or(cli.Escape(k.Manager), "another writer"), k.From, k.To, k.Changes, k.RetryTime.UTC().Format(time.TimeOnly))))
	}
	if l := v.LastWrite; l != nil {
		from := ""
		if l.From != nil {
			from = fmt.Sprintf("from %d ", *l.From)
		}
		fmt.Fprintf(w, "Last write  %sto %d, %s ago\n", from, l.To, duration.HumanDuration(now.Sub(l.Time.Time)))
	}
	v.printSchedules(w, now)
	v.printScaleUp(w, now)
	v.printMetrics(w, now)
	v.printDecision(w, now)
	v.printNext(w, c)
	v.printSettling(w)
	v.printAge(w, now)
	if v.outage != "" {
		fmt.Fprintln(w, "\n"+c.Yellow("These conditions are from when an operator last ran:"))
	}
	printConditions(w, v.Conditions, now, c)
}

func (v *View) printCount(w io.Writer) {
	fmt.Fprint(w, "Count       ")
	switch why := v.ReadErrors["workload"]; {
	case why != "":
		fmt.Fprintf(w, "cannot be read: %s\n", cli.Escape(why))
	case v.Workload == nil:
		fmt.Fprintf(w, "there is no %s %s\n", cli.Escape(v.TargetKind), cli.Escape(v.Target))
	case v.Workload.Replicas == nil:
		fmt.Fprintln(w, "not set")
	case v.Workload.Ready == nil:
		fmt.Fprintf(w, "%d wanted\n", *v.Workload.Replicas)
	default:
		fmt.Fprintf(w, "%d wanted, %d ready\n", *v.Workload.Replicas, *v.Workload.Ready)
	}
}

func (v *View) printOwner(w io.Writer, c cli.Color) {
	switch b := v.Binding; {
	case v.ReadErrors["binding"] != "":
		fmt.Fprintf(w, "Owner       cannot be read: %s\n", cli.Escape(v.ReadErrors["binding"]))
	case b == nil || b.Owner == "":
		fmt.Fprintln(w, "Owner       none")
	case !b.Mine:
		fmt.Fprintf(w, "Owner       %s (epoch %d)\n", c.Yellow(cli.Escape(fmt.Sprintf("AutoScaler %s, %s", b.Owner, b.Phase))), b.Epoch)
	case b.WaitsFor != "":
		fmt.Fprintf(w, "Owner       %s (epoch %d)\n", c.Yellow(cli.Escape(fmt.Sprintf("claimed by this AutoScaler, which is waiting for %s to %s", b.WaitsFor, endOfWait(b.WaitsFor)))), b.Epoch)
	default:
		fmt.Fprintf(w, "Owner       this AutoScaler, %s (epoch %d)\n", cli.Escape(string(b.Phase)), b.Epoch)
		switch {
		case v.ReadErrors["guard"] != "":
			fmt.Fprintf(w, "Guard       closed, but the ScaleGuards cannot be read: %s\n", cli.Escape(v.ReadErrors["guard"]))
		case b.Guard == v1alpha1.GuardClosed && b.Indexed:
			fmt.Fprintln(w, "Guard       closed: "+v.guardEffect())
		case b.Guard == v1alpha1.GuardClosed:
			fmt.Fprintln(w, "Guard       closing: the API server does not enforce it yet")
		default:
			fmt.Fprintln(w, "Guard       open: others may write the count")
		}
	}
}

// endOfWait suggests a deletion only for an HPA. Another manager may own the pods, or reset the count when it is deleted.
func endOfWait(manager string) string {
	if strings.HasPrefix(manager, "HorizontalPodAutoscaler/") {
		return "be deleted"
	}
	return "release the count"
}

func (v *View) printDecision(out io.Writer, now time.Time) {
	d := v.Decision
	if d == nil && v.Stopped {
		fmt.Fprintln(out, "\nNo decisions are made while the workload is stopped.")
		return
	}
	if d == nil {
		fmt.Fprintln(out, "\nNothing has been decided yet.")
		return
	}
	fmt.Fprintf(out, "\nThe last decision, recorded %s ago: %s\n\n", duration.HumanDuration(now.Sub(d.Time.Time)), cli.Escape(v.decisionSummary()))
	w := tabwriter.NewWriter(out, 0, 8, 3, ' ', 0)
	fmt.Fprintln(w, "  \t\tREPLICAS\tAFTER\tWITHIN\tAFTER\tAFTER\t") //nolint:dupword // the first line of two columns' headings
	fmt.Fprintf(w, "  METRIC\tSAMPLE\tNEEDED\tTOLERANCE\t%d TO %d\tWINDOW\tSTEPS\tLIMITED BY\n", d.MinReplicas, d.MaxReplicas)
	for i := range d.Metrics {
		m := &d.Metrics[i]
		if m.Validity == scaling.Invalid.String() {
			fmt.Fprintf(w, "  %s\t%s: %s\t-\t-\t-\t-\t-\t-\n", cli.Escape(m.Name), cli.Escape(m.Validity), cli.Escape(m.Reason))
			continue
		}
		if v.isBusyOnly(m.Name) {
			fmt.Fprintf(w, "  %s\t%s\t-\t-\t-\t-\t-\t-\n", cli.Escape(m.Name), cli.Escape(m.Validity))
			continue
		}
		sample := m.Validity
		if m.Reason != "" {
			sample += ": " + m.Reason
		}
		fmt.Fprintf(w, "  %s\t%s\t%d\t%d\t%d\t%d\t%d\t%s\n", cli.Escape(m.Name), cli.Escape(sample), m.Raw, m.Tolerated, m.Bounded, m.Stabilized, m.Limited, cmp.Or(cli.Escape(m.Rule), "-"))
	}
	_ = w.Flush() // like the other writes to out
	switch d.Rule {
	case scaling.RuleIdle:
		fmt.Fprintln(out, "  result: 0, because the workload is idle")
	case scaling.RuleWaitingForBusyPods:
		fmt.Fprintf(out, "  result: %d, to spare busy pods%s\n", d.Result, cli.Escape(formatLimits(d)))
	default:
		fmt.Fprintf(out, "  result: the highest, %d%s\n", d.Result, cli.Escape(formatLimits(d)))
	}
}

// decisionSummary describes the last decision and whether it was applied.
func (v *View) decisionSummary() string {
	d := v.Decision
	switch way := direction(d.Current, d.Result); {
	case d.Result == d.Current:
		return fmt.Sprintf("stay at %d", d.Result)
	case v.BlockedReason == v1alpha1.ReasonDryRun:
		return fmt.Sprintf("would go %s from %d to %d (dry run)", way, d.Current, d.Result)
	case v.BlockedReason != "":
		return fmt.Sprintf("would go %s from %d to %d (nothing is written: %s)", way, d.Current, d.Result, v.BlockedReason)
	default:
		return fmt.Sprintf("from %d %s to %d", d.Current, way, d.Result)
	}
}

func formatLimits(d *v1alpha1.DecisionTrace) string {
	var parts []string
	if d.Rule != "" {
		parts = append(parts, "limited by "+d.Rule)
	}
	if len(d.Schedules) > 0 {
		parts = append(parts, "schedules in force: "+strings.Join(d.Schedules, ", "))
	}
	if d.Freeze != "" {
		parts = append(parts, "frozen: "+d.Freeze)
	}
	if len(parts) == 0 {
		return ""
	}
	return " (" + strings.Join(parts, "; ") + ")"
}

func (v *View) printNext(w io.Writer, c cli.Color) {
	fmt.Fprint(w, "\nNext        ")
	switch {
	case v.outage != "":
		fmt.Fprintln(w, c.Red("nothing, until an operator runs"))
		return
	case v.NextUnknown != "":
		fmt.Fprintf(w, "unknown: %s\n", cli.Escape(v.NextUnknown))
		return
	case v.Stopped:
		fmt.Fprintln(w, "nothing, until someone scales it up")
		return
	case len(v.Next) == 0 && v.BlockedReason == v1alpha1.ReasonPaused:
		fmt.Fprintln(w, "nothing, for as long as the pause lasts")
		return
	case len(v.Next) == 0:
		fmt.Fprintln(w, "nothing"+v.proviso())
		return
	}
	from, moves := v.startReplicas(), make([]string, len(v.Next))
	for i, m := range v.Next {
		moves[i] = direction(from, m.Replicas) + " to " + strconv.Itoa(int(m.Replicas)) + " " + formatDelay(m)
		from = m.Replicas
	}
	text := strings.Join(moves, ", ") + v.proviso()
	if v.BlockedReason != "" {
		text = c.Yellow("nothing is written ("+cli.Escape(v.BlockedReason)+")") + "; it would go " + text
	}
	fmt.Fprintln(w, text)
}

// proviso says what the projection assumes. The load of a metric that has failed changes nothing.
func (v *View) proviso() string {
	var metrics []v1alpha1.MetricTrace
	if v.Decision != nil {
		metrics = v.Decision.Metrics
	}
	var failed []string
	for i := range metrics {
		if metrics[i].Validity == scaling.Invalid.String() {
			failed = append(failed, cli.Escape(metrics[i].Name))
		}
	}
	changes := "the load changes"
	if v.settlingSeconds > 0 {
		changes += " or a new pod settles"
	}
	recovers := "metric " + strings.Join(failed, " or ") + " gets a valid sample"
	switch len(failed) {
	case 0:
		return ", unless " + changes
	case len(metrics):
		return ", unless " + recovers
	}
	return ", unless " + changes + " or " + recovers
}

// printSettling explains why a high load may ask for no replicas. The status does not say which pods are settling.
func (v *View) printSettling(w io.Writer) {
	if v.Decision != nil && v.settlingSeconds > 0 {
		fmt.Fprintf(w, "            A new pod's load is capped for %d s after it becomes Ready (podSettlingSeconds). The load above is not.\n", v.settlingSeconds)
	}
}

// printAge qualifies the projection if the operator may have seen another load since it wrote the status.
func (v *View) printAge(w io.Writer, now time.Time) {
	if v.Decision == nil || v.NextUnknown != "" {
		return
	}
	if age := now.Sub(v.Decision.Time.Time); age > 2*time.Duration(v.PollSeconds)*time.Second {
		fmt.Fprintf(w, "            This assumes the load of %s ago. A large change in demand shows within a minute; others can take several.\n", duration.HumanDuration(age))
	}
}

// startReplicas returns the count before the first projected move.
func (v *View) startReplicas() int32 {
	switch {
	case v.Shadow != nil:
		return v.Shadow.Replicas
	case v.Workload != nil && v.Workload.Replicas != nil:
		return *v.Workload.Replicas
	}
	return v.Decision.Result
}

func direction(from, to int32) string {
	if to > from {
		return "up"
	}
	return "down"
}

func formatDelay(m Move) string {
	if m.In < time.Second {
		return "at the next poll"
	}
	return "within " + duration.HumanDuration(m.In)
}

func printConditions(out io.Writer, conditions []metav1.Condition, now time.Time, c cli.Color) {
	fmt.Fprintln(out)
	w := tabwriter.NewWriter(out, 0, 8, 3, ' ', 0)
	fmt.Fprintln(w, "CONDITION\tSTATUS\tSINCE\tREASON\tMESSAGE")
	for _, condition := range conditions {
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", cli.Escape(condition.Type), cli.Escape(string(condition.Status)), duration.HumanDuration(now.Sub(condition.LastTransitionTime.Time)),
			cli.Escape(condition.Reason), c.Faint(cli.Escape(condition.Message)))
	}
	_ = w.Flush()
}
