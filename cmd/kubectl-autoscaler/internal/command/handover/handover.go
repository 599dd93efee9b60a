// Package handover is the command that prints drafts of AutoScalers, with their notes and the next steps.
package handover

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/cluster"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

const long = `Draft AutoScalers to replace HPAs and KEDA ScaledObjects, with the MetricProfiles that they
need. Nothing is written to the cluster.

The drafts go to standard output. Notes and the next steps go to standard error. Every setting
is either translated or named in a note, and the notes to review are also comments in
the draft. A draft has dryRun: true and claimPolicy: Wait, so you can apply it while the old
autoscaler is still running.

Exit status: 0 if every autoscaler has a draft, 1 if only some have, 2 if none has or the input
cannot be read.`

const example = `  # From an HPA in the cluster
  kubectl autoscaler handover hpa/web -n production > draft.yaml

  # Every HPA and ScaledObject in a namespace, or in the cluster
  kubectl autoscaler handover --all -n production > drafts.yaml
  kubectl autoscaler handover -A > drafts.yaml

  # From a file, a folder or a kustomization, without a cluster
  kubectl autoscaler handover -f scaledobject.yaml --endpoint main > draft.yaml
  kubectl autoscaler handover -R -f deploy/ > drafts.yaml

  # One of several in a rendered chart
  helm template shop ./shop | kubectl autoscaler handover -f - hpa/web > draft.yaml`

// Values of --metrics.
const (
	metricsNative   = "native"
	metricsProfiles = "profiles"
)

type options struct {
	input    cluster.Flags
	all      bool
	metrics  string
	endpoint string
	streams  cli.Streams
}

// Command returns the handover command.
func Command(streams cli.Streams) *cobra.Command {
	o := &options{streams: streams}
	c := &cobra.Command{
		Use:     "handover (hpa/NAME | scaledobject/NAME | --all | -A | -l SELECTOR | -f FILENAME)",
		Short:   "Draft AutoScalers to replace HPAs and ScaledObjects",
		Long:    long,
		Example: example,
		RunE:    func(c *cobra.Command, args []string) error { return o.run(c.Context(), args) },
	}
	flags := c.Flags()
	o.input.AddTo(c, input.KindHPA, input.KindScaledObject)
	flags.BoolVar(&o.all, "all", false, "Convert every HPA and ScaledObject in the namespace.")
	flags.StringVar(&o.metrics, "metrics", metricsNative, "How to translate an HPA's metrics: native keeps them as they are, profiles reads them from Prometheus through MetricProfiles.")
	flags.StringVar(&o.endpoint, "endpoint", "main", "Name of the Prometheus endpoint in the operator's configuration.")
	choices := cobra.FixedCompletions([]string{metricsNative, metricsProfiles}, cobra.ShellCompDirectiveNoFileComp)
	_ = c.RegisterFlagCompletionFunc("metrics", choices) // the flag exists
	return c
}

func (o *options) run(ctx context.Context, args []string) error {
	if o.metrics != metricsNative && o.metrics != metricsProfiles {
		return fmt.Errorf("--metrics is %q: use %s or %s", o.metrics, metricsNative, metricsProfiles)
	}
	in, err := o.read(ctx, args)
	if err != nil {
		return err
	}
	o.warnOfOtherNamespaces(in.Objects)
	o.streams.Warn(lint.MisspelledKinds(in.Documents)...)
	r := result{unrendered: in.Notes, generated: in.DropGeneratedHPAs()}
	workingDir, _ := os.Getwd() // without it, paths stay relative
	settings := convert.Settings{Endpoint: o.endpoint, UseProfiles: o.metrics == metricsProfiles}
	r.Result = convert.All(ctx, in, settings, lint.Options{Namespace: o.input.Kube.ExplicitNamespace(), WorkingDir: workingDir})
	r.Failures = slices.Concat(in.Problems, r.Failures)
	if err := ctx.Err(); err != nil {
		return err
	}
	if len(r.Drafts) == 0 {
		return errors.New(strings.Join(r.Failures, "\n"))
	}
	if err := r.writeManifests(o.streams.Out); err != nil {
		return err
	}
	r.writeReport(o.streams.Err)
	switch {
	case len(in.Problems) > 0:
		return errors.New("some of the input could not be read, so drafts may be missing")
	case len(r.Failures) > 0:
		return cli.ErrFound
	}
	return nil
}

// warnOfOtherNamespaces names the objects in files that -n neither moves nor leaves out.
func (o *options) warnOfOtherNamespaces(objects []input.Object) {
	wanted := o.input.Kube.ExplicitNamespace()
	for _, object := range objects {
		if own := object.GetNamespace(); wanted != "" && object.Document != nil && own != wanted {
			o.streams.Warn(fmt.Sprintf("%s stays in namespace %s, because -n %s applies only to manifests without a namespace", object.Reference(), own, wanted))
		}
	}
}

// read does not take a whole namespace unless the command line says so.
func (o *options) read(ctx context.Context, args []string) (*input.Listing, error) {
	request := &input.Request{Args: args, Stdin: o.streams.In, KeepsOtherNamespaces: true, Neighbors: []schema.GroupVersionKind{convert.Canary}, Related: lint.Options{}.Related}
	wanted, err := o.input.Selection(request)
	everything := o.all || o.input.Kube.AllNamespaces
	switch {
	case err != nil:
		return nil, err
	case wanted.Name != "" && everything:
		return nil, errors.New("a name cannot be combined with --all or -A: leave one of them out")
	case len(args)+len(o.input.Names) == 0 && !everything && o.input.Selector == "" && o.input.Kube.ExplicitNamespace() == "":
		return nil, errors.New("specify what to replace: hpa/NAME, scaledobject/NAME, --all for the namespace, -A for the cluster, -l SELECTOR or -f FILENAME")
	}
	return o.input.Find(ctx, request)
}
