// Package validate is the command that checks the autoscalers in manifests.
package validate

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/chart"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

const long = `Check AutoScalers, HPAs and KEDA ScaledObjects in manifests, without a cluster.

The input is YAML or JSON from files, folders or standard input ("-"). A folder that is given
as an argument is read with its subfolders. AutoScalers and MetricProfiles are checked against
the CRDs and the operator's webhooks, as if they were created in order.

Autoscalers of all three kinds also get these checks:

  sets-replicas     the workload's manifest sets the replica count
  two-owners        two autoscalers scale one workload
  wrong-target      the reference has the wrong kind or group, or was not renamed by Kustomize
  missing-target    the workload is not among the files (only with --complete)
  missing-request   a Utilization target has no request to refer to
  vpa-conflict      a VerticalPodAutoscaler changes that request
  blocks-drains     a PodDisruptionBudget allows no eviction at the minimum
  unscoped-query    a MetricProfile also reads workloads of the same name in other namespaces
  invalid-value     the cluster rejects a bound or a target of an HPA or a ScaledObject

To accept a finding, annotate its object with accept.autoscale.example.com/CHECK: REASON.

Local kustomizations and Helm charts are rendered, and each rendering is checked on its own.
Other files that are not manifests are skipped. The summary says how many autoscalers were
checked against their workload, and what was not checked.

A MetricProfile or workload that is missing from the files causes a note, not a failure.
--complete treats it as nonexistent, and --server adds a server-side dry run. An HPA or a
ScaledObject fails that only if an AutoScaler in the cluster holds its workload. With
--server, pass only the manifests of that cluster.

Exit status: 1 if a check has a finding or an object would be rejected, 2 if a file cannot be
read, --server cannot connect or log in, or the command failed, and otherwise 0.`

const examples = `  # Fail if any autoscaler in a repository has a fault
  kubectl autoscaler validate .

  # A whole repository, with the values that the operator's chart is installed with
  kubectl autoscaler validate . --config platform/values.yaml --exclude testdata

  # Output of Kustomize and Helm, with the platform's own limits and rules
  set -o pipefail
  kubectl kustomize overlays/production | kubectl autoscaler validate -f - --config operator.yaml
  helm template shop ./chart | kubectl autoscaler validate -n production -f -

  # Annotations in a pull request on GitHub, and a report for its code scanning
  kubectl autoscaler validate -f deploy/ -o github
  kubectl autoscaler validate -f deploy/ -o sarif > validate.sarif

  # Add a server-side dry run
  kubectl autoscaler validate -f deploy/ --server`

type options struct {
	check.Options
	strict, failsOnChecks bool
	showsSkipped          bool
	output                string
}

// Command returns the validate command.
func Command(streams cli.Streams) *cobra.Command {
	o := &options{Options: check.Options{Clock: clock.RealClock{}}}
	c := &cobra.Command{
		Use:     "validate (PATH... | -f FILENAME)",
		Short:   "Check autoscalers in manifests, without a cluster",
		Long:    long,
		Example: examples,
		Args:    pathsExist,
		RunE: func(c *cobra.Command, paths []string) error {
			o.Files.Names = append(o.Files.Names, paths...)
			if len(paths) > 0 && !c.Flags().Changed("recursive") {
				o.Files.Recursive = true
			}
			return o.run(c.Context(), streams)
		},
	}
	o.flags(c)
	return c
}

// pathsExist catches an argument such as hpa/web, which names an autoscaler in the other commands.
func pathsExist(_ *cobra.Command, args []string) error {
	for _, path := range args {
		if _, err := os.Stat(path); path != manifest.Stdin && errors.Is(err, os.ErrNotExist) {
			return fmt.Errorf("%q: no such file or folder; the arguments of validate are paths", path)
		}
	}
	return nil
}

func (o *options) flags(c *cobra.Command) {
	f := c.Flags()
	o.Files.AddFlags(f)
	o.Selector.AddFlag(f, "objects to report on")
	cli.OneFileVar(f, &o.Config, "config", "Helm values of the operator's chart, or its configuration file, for the platform's limits, defaults, rules, endpoints, kinds and replica managers. Without it, the built-in limits and managers apply, and any endpoint or kind is accepted.")
	f.BoolVar(&o.Complete, "complete", false, "Assume that only the given objects exist, so that a missing MetricProfile or workload is a warning.")
	f.BoolVar(&o.RenderCharts, "render-charts", true, fmt.Sprintf("Render the Helm charts in the folders, with their default values and with each values file alongside them. Nothing is downloaded. A rendering may use %s of CPU time and %d MiB of memory.", chart.DefaultLimits.CPU, chart.DefaultLimits.Memory>>20))
	f.BoolVar(&o.showsSkipped, "show-skipped", false, "List all input that was skipped or not checked, instead of only counting it.")
	f.BoolVar(&o.Server, "server", false, "Also run a server-side dry run of the autoscalers and MetricProfiles, except those of charts. Nothing is stored.")
	f.BoolVar(&o.strict, "warnings-as-errors", false, "Exit with status 1 if there are warnings.")
	f.BoolVar(&o.failsOnChecks, "checks-as-errors", true, "Exit with status 1 if a named check, such as sets-replicas, has a finding. Set it to false to only report those.")
	f.StringVarP(&o.output, "output", "o", "text", "Output format: text, json, github (GitHub Actions annotations) or sarif (2.1.0).")
	_ = c.MarkFlagFilename("filename", "yaml", "yml", "json")                                                           // the flag is there
	_ = c.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(o.formats(), cobra.ShellCompDirectiveNoFileComp)) // likewise
	var cluster pflag.FlagSet
	o.Kube.Add(&cluster)
	cluster.VisitAll(func(flag *pflag.Flag) {
		// Skip kubectl's --server, which collides with ours.
		if flag.Name != clientcmd.FlagAPIServer {
			f.AddFlag(flag)
		}
	})
	if n := f.Lookup(clientcmd.FlagNamespace); n != nil {
		n.Usage = "Namespace for objects without one. Defaults to the context's."
	}
}

// failsOn reports whether a finding fails the run.
func (o *options) failsOn(f check.Finding) bool {
	return f.Level == check.LevelError || o.strict && f.Level == check.LevelWarning || o.failsOnChecks && f.IsFault(o.Complete)
}

func (o *options) run(ctx context.Context, streams cli.Streams) error {
	write, known := o.writers()[o.output]
	switch {
	case len(o.Files.Names) == 0:
		return errors.New("nothing to validate; name a file or a folder, or - for the standard input")
	case !known:
		return fmt.Errorf("--output %q is not supported; use one of %s", o.output, strings.Join(o.formats(), ", "))
	}
	// Discard the webhooks' logs, which repeat their responses.
	report, failed := o.Run(log.IntoContext(ctx, logr.Discard()), streams)
	if report == nil {
		return failed
	}
	if err := write(streams.Out, report); err != nil {
		return fmt.Errorf("write the report: %w", err)
	}
	if n := report.CountUnreadable(); n > 0 {
		failed = errors.Join(failed, fmt.Errorf("%s could not be read as manifests; see the report", human.Count(n, "document")))
	}
	switch {
	case failed != nil:
		return failed
	case slices.ContainsFunc(report.Findings, o.failsOn):
		return cli.ErrFound
	}
	return nil
}
