package recommend

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/verdict"
)

const none = "-"

// writeTable writes the findings, a row for each autoscaler, the total, and then the notes.
func writeTable(w io.Writer, fleet *result.Fleet) error {
	var out bytes.Buffer
	writeFindings(&out, fleet)
	table := tabwriter.NewWriter(&out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "NAMESPACE\tNAME\tRESULT\tCORES SAVED\tRAN\tREPLICAS\tSHORT MIN/DAY\tPEAK\tCHANGES/DAY\tREADY AFTER\tWHAT CHANGES")
	for i := range fleet.Workloads {
		for _, cells := range rows(&fleet.Workloads[i]) {
			for j := range cells {
				cells[j] = cli.Escape(cells[j])
			}
			fmt.Fprintln(table, strings.Join(cells, "\t"))
		}
	}
	if err := table.Flush(); err != nil {
		return err
	}
	writeSummary(&out, fleet)
	writeNotes(&out, fleet)
	_, err := out.WriteTo(w)
	return err
}

func writeFindings(w io.Writer, fleet *result.Fleet) {
	findings := fleet.Findings()
	if len(findings) == 0 {
		return
	}
	fmt.Fprintln(w, "Findings:")
	for _, f := range findings {
		fmt.Fprintf(w, "  - %s: %s\n", cli.Escape(advice.DisplayName(f.Workload)), cli.Escape(f.Message))
		if proposal := f.Proposal(); proposal != "" {
			fmt.Fprintln(w, "   ", proposal)
		}
	}
	fmt.Fprintln(w)
}

// rows returns a second row if an AutoScaler would add something.
func rows(w *result.Workload) [][]string {
	first, ran := []string{cmp.Or(w.Namespace, none), input.Reference(w.Kind, w.Name), string(w.Outcome)}, none
	if w.Recorded != nil {
		ran = fmt.Sprintf("%.1f", w.Recorded.Replicas)
	}
	r := w.Replay
	if r == nil {
		replayed := none
		if w.Recorded != nil && w.Recorded.Replayed > 0 {
			replayed = fmt.Sprintf("%.1f", w.Recorded.Replayed)
		}
		return [][]string{append(first, none, ran, replayed, none, none, none, none, none)}
	}
	all := [][]string{append(first, optionCells(r, r.Recommended, ran)...)}
	if o := r.AutoScaler; o != nil {
		all = append(all, append([]string{"", "  as an AutoScaler", string(o.Outcome)}, optionCells(r, o, "")...))
	}
	return all
}

// optionCells shows today's figures alone if the option is nil.
func optionCells(r *result.Replay, o *result.Option, ran string) []string {
	today, other, cores, changes := r.Current.Test, r.Current.Test, none, none
	if o != nil {
		other, cores, changes = o.Test, "unknown", cmp.Or(strings.Join(o.Changes, ", "), none)
	}
	if o != nil && r.CoresPerReplica > 0 {
		cores = fmt.Sprintf("%.2f", today.Cores-other.Cores)
	}
	both := func(format string, before, after float64) string {
		if o == nil {
			return fmt.Sprintf(format, before)
		}
		return fmt.Sprintf(format+" -> "+format, before, after)
	}
	return []string{
		cores, ran, both("%.1f", today.Replicas, other.Replicas), both("%.1f", today.ShortMinutesPerDay, other.ShortMinutesPerDay),
		both("%.0f%%", today.PeakUtilization, other.PeakUtilization), both("%.0f", today.ChangesPerDay, other.ChangesPerDay),
		human.Seconds(r.ReadyAfterSeconds), changes,
	}
}

func writeSummary(w io.Writer, fleet *result.Fleet) {
	t := &fleet.Confirmed().Total
	if len(fleet.Workloads) == 1 {
		fmt.Fprintf(w, "\n%s\n", cli.Escape(fleet.Workloads[0].Reason))
	} else if t.Replayed > 0 {
		fmt.Fprintf(w, "\nReplayed: %d of %d autoscalers. To change: %d.\n", t.Replayed, len(fleet.Workloads), t.Changed)
		fmt.Fprintf(w, "  Today:             %s\n", describeSum(&t.Current, nil))
		fmt.Fprintf(w, "  Suggested:         %s\n", describeSum(&t.Recommended, &t.Current))
		if t.WithAutoScalers != t.Recommended {
			fmt.Fprintf(w, "  With AutoScalers:  %s\n", describeSum(&t.WithAutoScalers, &t.Current))
		}
	}
	for _, text := range []string{t.DescribeWeek(), fleet.DescribeUnconfirmed(), t.LowerMinimums.Describe()} {
		if text != "" && len(fleet.Workloads) > 1 {
			fmt.Fprintln(w, text)
		}
	}
	if slices.ContainsFunc(fleet.Workloads, func(w result.Workload) bool { return adviceToApply(&w, false) != nil }) {
		fmt.Fprintln(w, "For the changed manifests, add -o yaml.")
	}
}

// describeSum adds the change from today, unless that is nil. Without any request it has no cores.
func describeSum(s, today *result.Sum) string {
	text := fmt.Sprintf("%.1f replicas", s.Replicas)
	if today != nil && today.Replicas > 0 {
		text += " (" + verdict.Change(today.Replicas, s.Replicas) + ")"
	}
	if s.Cores > 0 {
		text += fmt.Sprintf(", %.1f requested cores", s.Cores)
	}
	if today != nil && today.Cores > 0 {
		text += " (" + verdict.Change(today.Cores, s.Cores) + ")"
	}
	return text + fmt.Sprintf(", %.0f minutes of shortage", s.ShortMinutes)
}

func writeNotes(w io.Writer, fleet *result.Fleet) {
	var unread, notReplayed, warnings, assumptions human.Groups
	for _, text := range fleet.Errors {
		unread.Add(text, "")
	}
	for i := range fleet.Workloads {
		workload := &fleet.Workloads[i]
		name, r := advice.DisplayName(workload), workload.Replay
		if r == nil {
			notReplayed.Add(workload.Reason, name)
			continue
		}
		for _, text := range r.Warnings {
			warnings.Add(text, name)
		}
		assumptions.Add(fmt.Sprintf("The earlier days start at %s. The later days are from %s to %s.", human.Time(r.Training.From), human.Time(r.Test.From), human.Time(r.Test.To)), name)
		for _, text := range slices.Concat(r.Assumptions, fleet.Assumptions) {
			assumptions.Add(text, name)
		}
	}
	writeGroups(w, "Autoscalers may be missing:", unread, listNone)
	if len(fleet.Workloads) > 1 {
		writeGroups(w, "No advice:", notReplayed, listAll)
		writeGroups(w, "Warnings:", warnings, listAll)
	} else {
		writeGroups(w, "Warnings:", warnings, listNone)
	}
	writeGroups(w, "Assumptions:", assumptions, func(names []string) string {
		if len(names) == fleet.Total.Replayed {
			return ""
		}
		return human.Abbreviate(names)
	})
}

func listAll(names []string) string { return strings.Join(names, ", ") }

func listNone([]string) string { return "" }

// writeGroups puts a line below each text, unless list returns "" for its names.
func writeGroups(w io.Writer, heading string, notes human.Groups, list func(names []string) string) {
	if len(notes.Texts) > 0 {
		fmt.Fprintf(w, "\n%s\n", heading)
	}
	for _, text := range notes.Texts {
		fmt.Fprintln(w, "  -", cli.Escape(text))
		if names := list(notes.Names[text]); names != "" {
			fmt.Fprintln(w, "     ", cli.Escape(names))
		}
	}
}
