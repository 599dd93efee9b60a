// Package replay simulates an AutoScaler on recorded load and compares it with other autoscalers.
package replay

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/installation"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/report"
	"example.com/platform/autoscale-operator/scaling/simulate"
)

const long = `Replay recorded load through the operator's policy, with a simulated clock and simulated pod
startup. The command needs no cluster.

The load must be the total of the service, in the unit of the metric's target: for a CPU
utilization, the sum of all pods' percentages. Gaps and NaN count as invalid samples. An
AutoScaler without metrics needs only --from and --to. spec.paused and spec.dryRun are ignored.

--compare runs the same load through an HPA, the same AutoScaler with a forecast, or other
manifests. All are measured against the same capacity per replica.`

const example = `  # What would this policy have done on a day that was recorded?
  kubectl autoscaler replay -f autoscaler.yaml,profile.yaml --load day.csv

  # Compare with an HPA with the same bounds and target, as HTML
  kubectl autoscaler replay -f autoscaler.yaml --load day.csv --compare hpa -o html > replay.html

  # Would a forecast have helped in the last two weeks?
  kubectl autoscaler replay -f autoscaler.yaml --load weeks.csv --compare forecast --ready-after 2m

  # The last week, read from Prometheus with the profile's query
  kubectl autoscaler replay -f autoscaler.yaml,profile.yaml --prometheus http://localhost:9090 --from 168h

  # A Grafana export in local time, with several series
  kubectl autoscaler replay -f autoscaler.yaml --load export.csv --column web --timezone Europe/Berlin

  # Two metrics, and a chart for a pull request
  kubectl autoscaler replay -f autoscaler.yaml --load requests=r.json --load queue=q.csv -o png > replay.png`

// Platform injects the dependencies that would double the packages of the standalone replay binary.
type Platform struct {
	// Defaults parses the operator's configuration.
	Defaults func(*installation.Installation) (v1alpha1.Defaults, v1alpha1.Limits, error)
	// Validate checks an object against its CRD's schema.
	Validate func(ctx context.Context, obj any) field.ErrorList
}

type options struct {
	streams    cli.Streams
	platform   *Platform
	files      []string
	name       string
	namespace  string
	config     string
	source     history.Source
	readyAfter time.Duration
	replicas   int32
	compare    []string
	capacity   []string
	fail, late percentFlag
	output     string
}

const maxReadyAfter = 24 * time.Hour

var formats = map[string]func(io.Writer, *report.Options) report.Writer{
	"table": report.NewTable, "chart": report.NewText, "csv": report.NewCSV, "json": report.NewJSON,
	"html": report.NewHTML, "svg": report.NewSVG, "png": report.NewPNG,
}

// Command returns the replay command. If platform is nil, it has no --config flag.
func Command(streams cli.Streams, platform *Platform) *cobra.Command {
	o := &options{streams: streams, platform: platform}
	o.source = history.Source{Stdin: streams.In, Now: time.Now(), Warn: o.warn}
	c := &cobra.Command{
		Use:     "replay [NAME]",
		Short:   "Simulate an AutoScaler on recorded load and compare it with others",
		Long:    long,
		Example: example,
		Args:    cobra.MaximumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) > 0 {
				o.name = args[0]
			}
			return o.run(c.Context())
		},
	}
	flags := c.Flags()
	flags.StringSliceVarP(&o.files, "filename", "f", nil, "Files or folders with the AutoScaler and its MetricProfiles, - for standard input. NAME selects one of several AutoScalers.")
	flags.StringVarP(&o.namespace, "namespace", "n", "", "Namespace of an AutoScaler that has none. Only queries need it.")
	if platform != nil {
		flags.StringVar(&o.config, "config", "", "Helm values of the operator's chart, or its configuration file, for the defaults, limits and label matchers.")
	}
	o.source.AddFileFlags(flags)
	flags.StringVar(&o.source.Prometheus, "prometheus", "", "URL of a Prometheus to read the load from, using the profiles' queries.")
	o.source.Connection.AddFlags(flags)
	flags.StringVar(&o.source.From, "from", "", "Start of the replay: RFC 3339 (2026-11-27T08:00:00Z), Unix seconds, or a duration before now (168h).")
	flags.StringVar(&o.source.To, "to", "", "End of the replay, in the same formats. Defaults to now with --prometheus.")
	flags.DurationVar(&o.source.Step, "step", 0, "Time between two recorded values. Defaults to the poll interval with --prometheus, and is detected in files.")
	flags.DurationVar(&o.readyAfter, "ready-after", 30*time.Second, "Time that a new pod takes to become ready.")
	flags.Int32Var(&o.replicas, "replicas", 0, "Initial replica count. Defaults to minReplicas.")
	flags.StringArrayVar(&o.compare, "compare", nil, "Baseline to compare with: hpa for an HPA with the same bounds and targets, forecast for the same AutoScaler with a forecast, or a file with a HorizontalPodAutoscaler or another AutoScaler. Can be repeated.")
	flags.StringArrayVar(&o.capacity, "capacity", nil, "Load that one replica can handle. Defaults to targetPerReplica plus the larger of 10% and toleranceUp. With several metrics METRIC=LOAD for each.")
	flags.Var(&o.fail, "fail", "Share of the queries that fail, such as 5%. Failures are the same for every autoscaler and run.")
	flags.Var(&o.late, "late", "Share of the queries that return the previous poll's value, as after a late scrape.")
	flags.StringVarP(&o.output, "output", "o", "table", "Output: table (the changes), chart (for a terminal), csv or json (every decision), html, svg or png.")
	_ = c.MarkFlagRequired("filename") // the flag exists
	_ = c.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(slices.Sorted(maps.Keys(formats)), cobra.ShellCompDirectiveNoFileComp))
	return c
}

func (o *options) validateFlags() error {
	_, known := formats[o.output]
	switch {
	case !known:
		return fmt.Errorf("--output %q: it must be one of %s", o.output, strings.Join(slices.Sorted(maps.Keys(formats)), ", "))
	case o.source.Prometheus != "" && len(o.source.Loads) > 0:
		return history.ErrOneSource
	case o.source.Prometheus != "" && o.source.From == "":
		return errors.New("--prometheus requires --from, as in --from 168h")
	case o.readyAfter < 0 || o.readyAfter > maxReadyAfter:
		return fmt.Errorf("--ready-after %s: it must be from 0s to %s", o.readyAfter, maxReadyAfter)
	case o.source.Step < 0 || o.source.Step > 0 && o.source.Step < time.Second:
		return fmt.Errorf("--step %s: it must be at least 1s", o.source.Step)
	case o.replicas < 0:
		return fmt.Errorf("--replicas %d: it must be at least 1", o.replicas)
	case o.output == "png" && cli.IsTerminal(o.streams.Out):
		return errors.New("cannot write a PNG to a terminal; redirect it to a file, as in -o png > replay.png")
	}
	return nil
}

func (o *options) warn(text string) { fmt.Fprintln(o.streams.Err, "warning:", cli.Escape(text)) }

func (o *options) run(ctx context.Context) error {
	if err := o.validateFlags(); err != nil {
		return err
	}
	in, err := o.readInput(ctx)
	if err != nil {
		return err
	}
	if in.capacities, err = in.parseCapacities(o.capacity); err != nil {
		return err
	}
	if in.autoscaler.ForecastMode() != v1alpha1.ForecastOff && !slices.Contains(o.compare, forecast) {
		o.compare = append(o.compare, forecast)
	}
	baselines, err := o.baselines(ctx, in)
	if err != nil {
		return err
	}
	load, err := o.source.Open(ctx, in.subject())
	if err != nil {
		return err
	}
	defer load.Close()
	in.warnOfBacklogs(o.warn)
	if o.source.Prometheus == "" {
		in.explainLoads(o.streams.Err)
	}
	return o.simulate(ctx, in, baselines, load)
}

func (o *options) simulate(ctx context.Context, in *input, baselines []baseline, load *history.Load) error {
	autoscalers := []simulate.Autoscaler{simulate.NewPolicy(in.autoscaler, in.profiles, inOrder(len(in.profiles)))}
	opts := in.reportOptions()
	opts.Missing = cli.NewColor(o.streams.Out).Red("×")
	opts.Interval = max(time.Second, min(opts.Interval, load.Step()))
	for _, r := range baselines {
		autoscalers = append(autoscalers, r.autoscaler)
		opts.Autoscalers = append(opts.Autoscalers, r.name)
		opts.Interval = min(opts.Interval, r.autoscaler.Interval())
	}
	replicas := in.autoscaler.Spec.MinReplicas
	if o.replicas > 0 {
		replicas = o.replicas
	}
	out := bufio.NewWriterSize(o.streams.Out, 64<<10)
	writer := formats[o.output](out, opts)
	to := &recorder{Writer: writer, summaries: make([]simulate.Summary, len(autoscalers)), progress: newProgress(o.streams, o.output, load.FractionRead)}
	err := simulate.Run(ctx, simulate.Options{
		Start: load.Start(), Capacities: in.capacities, Replicas: replicas, ReadyAfter: o.readyAfter,
		Faults: simulate.Faults{Failing: float64(o.fail), Late: float64(o.late)},
	}, load, autoscalers, to)
	to.progress.clear()
	if err != nil {
		return err
	}
	if err := writer.Close(to.summaries); err != nil {
		return err
	}
	if err := out.Flush(); err != nil {
		return err
	}
	for i, with := range o.compare {
		if with == forecast {
			fmt.Fprintln(o.streams.Err, forecastSummary(&to.summaries[0], &to.summaries[i+1]))
		}
	}
	return nil
}

// forecastSummary compares the results with and without a forecast.
func forecastSummary(without, with *simulate.Summary) string {
	if with.ReplicaSeconds == without.ReplicaSeconds {
		return "The forecast adds no replicas. It needs more than 3 days of load with a daily pattern."
	}
	return fmt.Sprintf("With the forecast the service is short of replicas for %s instead of %s, for %+.1f replica-hours (%+.1f%%).",
		with.Under, without.Under, with.ReplicaHours()-without.ReplicaHours(), 100*(with.ReplicaSeconds/without.ReplicaSeconds-1))
}

// recorder accumulates summaries and forwards steps to the report.
type recorder struct {
	report.Writer
	summaries []simulate.Summary
	progress  *progress
}

// Step implements simulate.Recorder.
func (r *recorder) Step(s *simulate.Step) error {
	r.progress.step(s.At)
	r.summaries[s.Of].Add(s)
	return r.Writer.Step(s)
}

func inOrder(n int) []int {
	order := make([]int, n)
	for i := range order {
		order[i] = i
	}
	return order
}
