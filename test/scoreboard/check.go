package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"text/tabwriter"
	"time"

	"example.com/platform/autoscale-operator/replay/tune"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

// check prints what the suggested settings save on the loads of at least two weeks, and fails if they have more
// shortage in total. Every choice counts, whether or not the later days confirm it.
func check(ctx context.Context, out io.Writer, recorded []loads.Load) error {
	long := slices.DeleteFunc(slices.Clone(recorded), func(l loads.Load) bool { return l.Length() < days*day })
	if len(long) == 0 {
		return fmt.Errorf("no load covers %d days; add one that does", days)
	}
	results, err := measureAll(ctx, long, recommend)
	if err != nil {
		return err
	}
	var byDefault, tested []*tune.Result
	for _, r := range results {
		byDefault, tested = append(byDefault, r.byDefault), append(tested, r.tested)
	}
	return errors.Join(report(out, "With default flags:", long, byDefault), report(out, "\nWith --capacity 100%:", long, tested))
}

func report(out io.Writer, title string, long []loads.Load, results []*tune.Result) error {
	fmt.Fprintln(out, title)
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "LOAD\tVERDICT\tTARGET\tMINIMUM\tWINDOW\tFORECAST\tSAVING\tMINUTES SHORT A DAY\tBEFORE")
	for i, r := range results {
		s := r.AutoScaler.Settings
		fmt.Fprintf(w, "%s\t%s\t%g\t%d\t%.0fs\t%t\t%.1f %%\t%.1f\t%.1f\n", long[i].Name, r.AutoScaler.Verdict,
			s.Targets[0], s.MinReplicas, s.ScaleDownWindow.Seconds(), s.Forecast,
			100*saving(r), r.AutoScaler.Later.ShortagePerDay().Minutes(), r.Today.Later.ShortagePerDay().Minutes())
	}
	if err := w.Flush(); err != nil {
		return err
	}
	return judge(out, long, results)
}

func saving(r *tune.Result) float64 { return r.AutoScaler.Later.Saving(r.Today.Later) }

func addedShortage(r *tune.Result) time.Duration {
	return r.AutoScaler.Later.ShortagePerDay() - r.Today.Later.ShortagePerDay()
}

// judge prints the totals and the worst loads, and returns an error if there is more shortage.
func judge(out io.Writer, all []loads.Load, results []*tune.Result) error {
	var logCost, logCostOfHPA float64
	var before, after time.Duration
	for _, r := range results {
		logCost += math.Log(1 - saving(r))
		logCostOfHPA += math.Log(1 - r.HPA.Later.Saving(r.Today.Later))
		before, after = before+r.Today.Later.Shortage, after+r.AutoScaler.Later.Shortage
	}
	mean := func(logCost float64) float64 { return 100 * (1 - math.Exp(logCost/float64(len(results)))) }
	costliest := slices.MinFunc(results, func(a, b *tune.Result) int { return cmp.Compare(saving(a), saving(b)) })
	shortest := slices.MaxFunc(results, func(a, b *tune.Result) int { return cmp.Compare(addedShortage(a), addedShortage(b)) })

	fmt.Fprintf(out, "\nSaving on the later days of %d loads (geometric mean): %.1f %%, and %.1f %% for a tuned HPA\n", len(results), mean(logCost), mean(logCostOfHPA))
	fmt.Fprintf(out, "Shortage in total: %.0f minutes instead of %.0f\n", after.Minutes(), before.Minutes())
	fmt.Fprintf(out, "Worst saving: %s, %.1f %%\n", all[slices.Index(results, costliest)].Name, 100*saving(costliest))
	fmt.Fprintf(out, "Worst change of shortage: %s, %+.1f minutes a day\n", all[slices.Index(results, shortest)].Name, addedShortage(shortest).Minutes())
	if after > before {
		return errors.New("the recommended settings have more shortage in total")
	}
	return nil
}
