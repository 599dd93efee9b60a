// Package recommend is the command that presents the advice for autoscalers as a table, manifests, JSON or a page.
package recommend

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/cluster"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/tune"
)

const long = `Find better settings for HPAs, KEDA ScaledObjects and AutoScalers by replaying their recorded
load. The command only reads, and the cluster needs neither the operator nor its CRDs.

It first reports findings, such as pods that may be saturated. Then it searches the target, the
minimum, the scale-down window and the forecast for the fewest replica-hours with no more shortage
than today. It chooses on the earlier days of the history and reports the later ones, on which a
Change may have up to 10% more shortage. Settings that need more CPU than the pods have shown are
only proposed, until you confirm them with --capacity after a load test. If the replay does not
match what ran, it says why and advises nothing.

Exit status: 0 if every autoscaler has a result, 1 if some could not be read, 2 if none could.`

const example = `  # Every autoscaler in the cluster, with history from its Prometheus
  kubectl autoscaler recommend -A

  # The same as a page to share
  kubectl autoscaler recommend -A --prometheus monitoring/prometheus-operated:9090 -o html > fleet.html

  # One HPA whose pods handled 80% of their CPU request in a load test, as a manifest
  kubectl autoscaler recommend hpa/web -n shop --prometheus http://localhost:9090 --capacity 80% -o yaml

  # Without a cluster
  kubectl autoscaler recommend -f hpa.yaml --load cpu.csv --ready-after 2m`

const day = 24 * time.Hour

type options struct {
	streams       cli.Streams
	input         cluster.Flags
	platform      input.PlatformFlags
	source        history.Source
	concurrency   int
	capacities    history.Capacities
	readyAfter    cli.Duration
	maxShortage   cli.Duration
	reserve       cli.Share
	lowestMinimum int32
	// flags are all flags of the command.
	flags       *pflag.FlagSet
	output      string
	autoScalers bool
	details     bool
	endpoint    string
}

// Command returns the recommend command.
func Command(streams cli.Streams) *cobra.Command {
	o := &options{streams: streams, source: history.Source{Stdin: streams.In, Now: time.Now()}}
	c := &cobra.Command{
		Use:     "recommend [[KIND/]NAME] [--prometheus ADDRESS | --load FILE]",
		Short:   "Find better settings for HPAs, ScaledObjects and AutoScalers",
		Long:    long,
		Example: example,
		RunE:    func(c *cobra.Command, args []string) error { return o.run(c.Context(), args) },
	}
	o.addFlags(c.Flags())
	o.input.AddTo(c, input.AllKinds...)
	_ = c.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(formatNames(), cobra.ShellCompDirectiveNoFileComp)) // the flag exists
	return c
}

func (o *options) addFlags(flags *pflag.FlagSet) {
	o.flags = flags
	o.platform.AddFlags(flags)
	o.source.AddFlags(flags)
	flags.IntVar(&o.concurrency, "concurrency", 2, "Number of queries that Prometheus runs at the same time.")
	flags.Var(&o.capacities, "capacity", "What one pod can handle: a share of its CPU request (80%), or a load in the unit of the target, as LOAD or METRIC=LOAD. For a single autoscaler it states the result of a load test, and allows higher targets and lower minimums, within the CPU request and limit. For several it must be a share, and can only make the advice more cautious.")
	flags.Var(&o.readyAfter, "ready-after", "Time that a new pod takes to become ready. Defaults to what the running pods took, or 2m.")
	flags.Var(&o.maxShortage, "max-shortage", "Time per day for which a workload may be short of capacity, such as 5m. Defaults to that of today's settings.")
	flags.Var(&o.reserve, "reserve", "Share of the pods that may be missing without overloading the others, which limits CPU targets. Defaults to 25%, or the workload's maxUnavailable if that is more. Less than 5% counts as 5%.")
	flags.Int32Var(&o.lowestMinimum, "lowest-minimum", 0, "Write the lower minimum that is proposed for an autoscaler at its minimum, but none below this number. It is always at least 2 and half of today's, and needs a whole week of history. If the pods would be busier than they have been, it also needs --capacity for that one autoscaler.")
	flags.StringVarP(&o.output, "output", "o", formatTable, "Output: table, yaml (the changed manifests), json or html.")
	flags.BoolVar(&o.autoScalers, "autoscalers", false, "Also search for an AutoScaler to replace each HPA or ScaledObject, and with -o yaml print those that do better. JSON, HTML and the details include this search unless it is set to false.")
	flags.BoolVar(&o.details, "details", false, "Follow the table with the findings, figures and assumptions of every autoscaler. A single autoscaler always has them.")
	flags.StringVar(&o.endpoint, "endpoint", "main", "Name of the Prometheus endpoint in the operator's configuration, for the MetricProfiles that --autoscalers prints.")
}

func (o *options) validateFlags() error {
	switch {
	case formats[o.output] == nil:
		return fmt.Errorf("--output %q: it must be one of %s", o.output, strings.Join(formatNames(), ", "))
	case o.reserve.Value != nil && *o.reserve.Value == 1:
		return errors.New("--reserve 100%: write a share of the pods from 0% to below 100%, such as 25%")
	case o.concurrency < 1:
		return fmt.Errorf("--concurrency %d: it must be at least 1", o.concurrency)
	case o.lowestMinimum < 1 && o.flags.Changed("lowest-minimum"):
		return fmt.Errorf("--lowest-minimum %d: it must be at least 1", o.lowestMinimum)
	case o.readyAfter.Exceeds(advice.MaxReadyAfter):
		return fmt.Errorf("--ready-after %s: it must be at most %s", &o.readyAfter, human.Duration(advice.MaxReadyAfter))
	case o.maxShortage.Exceeds(day):
		return fmt.Errorf("--max-shortage %s: it is a time per day, so it must be at most 24h", &o.maxShortage)
	}
	return o.source.Validate()
}

func (o *options) run(ctx context.Context, args []string) error {
	if err := o.validateFlags(); err != nil {
		return err
	}
	platform, err := o.platform.Read(ctx, check.Admission)
	if err != nil {
		return err
	}
	found, err := o.input.Find(ctx, &input.Request{Args: args, Stdin: o.streams.In, Platform: platform, Neighbors: []schema.GroupVersionKind{convert.Canary}})
	if err != nil {
		return err
	}
	o.streams.Warn(found.Notes...)
	o.streams.Warn(lint.MisspelledKinds(found.Documents)...)
	found.DropGeneratedHPAs()
	if err := o.checkSingleFlags(found); err != nil {
		return err
	}
	if err := o.connect(ctx); err != nil {
		return err
	}
	bar := cli.NewProgress(o.streams.Err)
	fleet, err := advice.Analyze(ctx, found, advice.Options{
		Inventory: found.Inventory, ChartProfiles: platform.ChartProfiles, Source: o.source, Concurrency: o.concurrency,
		Capacities: o.capacities, ReadyAfter: o.readyAfter.Value, LowestMinimum: o.lowestMinimum, Endpoint: o.endpoint,
		Search: tune.Options{MaxShortage: o.maxShortage.Value, Reserve: o.reserve.Value, OwnKindOnly: !o.showsAutoScalers(len(found.Objects))},
	}, func(done int) { o.showProgress(bar, done, len(found.Objects)) })
	bar.Clear()
	if err != nil {
		return err
	}
	fleet.Run.Flags = describeFlags(o.flags)
	if found.Objects[0].Document == nil {
		fleet.Run.Cluster = o.input.Kube.Context()
	}
	return o.report(fleet)
}

// showsAutoScalers reports whether the output has the AutoScalers that could replace other kinds. Searching for them
// takes longer than everything else.
func (o *options) showsAutoScalers(workloads int) bool {
	if o.flags.Changed("autoscalers") || o.output == formatYAML {
		return o.autoScalers
	}
	return o.output != formatTable || o.details || workloads == 1
}

// showProgress writes a few lines if there is no terminal for a bar.
func (o *options) showProgress(bar *cli.Progress, done, total int) {
	const maxLines = 10
	switch label := fmt.Sprintf("%d of %d autoscalers", done, total); {
	case bar != nil:
		bar.Show(float64(done)/float64(total), label)
	case total > 1 && done > 0 && maxLines*done/total > maxLines*(done-1)/total:
		fmt.Fprintln(o.streams.Err, label, "done")
	}
}

// checkSingleFlags rejects the flags that describe one workload if there are several.
func (o *options) checkSingleFlags(found *input.Listing) error {
	_, several := found.One()
	switch load := o.capacities.FirstLoad(); {
	case several != nil && len(o.source.Loads) > 0:
		return fmt.Errorf("--load is the load of one workload, but %w", several)
	case several != nil && load != "":
		return fmt.Errorf("--capacity %s is a load of one workload, but %w, or pass a share of the CPU request such as 80%%", load, several)
	}
	return nil
}

// connect fixes the period and tries the server once, so that a wrong address is one error instead of one per workload.
func (o *options) connect(ctx context.Context) error {
	s := &o.source
	if len(s.Loads) > 0 {
		return nil
	}
	from, to, err := s.UseDefaults()
	if err != nil {
		return err
	}
	if to.Sub(from) > advice.MaxHistory {
		return advice.ErrTooMuchHistory
	}
	if err := o.input.Connect(ctx, s, o.streams.Err); err != nil {
		return err
	}
	probe := series.Query{Expr: "vector(1)", From: to.Add(-s.Step), To: to, Step: s.Step}
	for _, err := range s.Server.Range(ctx, probe, func(text string) { o.streams.Warn(text) }) {
		if failed, ok := errors.AsType[*cluster.ProxyError](err); ok {
			return fmt.Errorf("--prometheus %s: %w", s.Prometheus, failed)
		}
		if err != nil && !errors.Is(err, series.ErrEmptyRange) {
			return fmt.Errorf("--prometheus: %w", err)
		}
	}
	return nil
}

// report writes the result, and returns the error that sets the exit status.
func (o *options) report(fleet *result.Fleet) error {
	failed := slices.DeleteFunc(slices.Clone(fleet.Workloads), func(w result.Workload) bool { return w.Outcome != result.Failed })
	problems := slices.Clone(fleet.Errors)
	for _, w := range failed {
		problems = append(problems, cli.Escape(advice.DisplayName(&w)+": "+w.Reason))
	}
	if len(failed) == len(fleet.Workloads) {
		return errors.New(strings.Join(problems, "\n"))
	}
	if err := formats[o.output](o, fleet); err != nil {
		return err
	}
	if len(problems) == 0 {
		return nil
	}
	if o.output != formatTable {
		for _, problem := range problems {
			o.streams.Warn(problem)
		}
	}
	return cli.ErrFound
}

func formatNames() []string { return slices.Sorted(maps.Keys(formats)) }
