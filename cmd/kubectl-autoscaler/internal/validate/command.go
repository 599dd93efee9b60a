// Package validate checks manifests without a cluster. It runs the API server's schema validation with the
// embedded CRDs, and then the operator's webhooks.
package validate

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/human"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/installation"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kustomize"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/manifest"
)

const long = `Run the admission checks on manifests, without a cluster.

The input is YAML or JSON from files, folders or standard input ("-"). AutoScalers and
MetricProfiles are checked against the CRDs and the operator's webhooks, as if they were
created in order. Deployments, the other kinds of workloads that --config enables, Namespaces,
and replica managers such as HPAs and ScaledObjects serve as context. Other kinds are only
counted.

In a folder, files that are not manifests, such as Helm templates and values, are skipped.
Local kustomizations are rendered, and each is checked on its own.

A MetricProfile or workload that is missing from the files causes a note, not a failure.
--complete treats it as nonexistent, and --server adds a server-side dry run.

Exit status: 0 if nothing would be rejected, 1 if something would, 2 if a file cannot be read
or the command failed.`

const examples = `  # A whole repository, with the values that the operator's chart is installed with
  kubectl autoscaler validate -R -f . --config platform/values.yaml --exclude testdata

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
	files     []string
	recursive bool
	exclude   []string
	config    string
	complete  bool
	server    bool
	strict    bool
	output    string
	kube      kube.Flags
	clock     clock.PassiveClock
}

// Command returns the validate command.
func Command(streams cli.Streams) *cobra.Command {
	o := &options{clock: clock.RealClock{}}
	c := &cobra.Command{
		Use:     "validate -f FILENAME",
		Short:   "Run the admission checks on manifests, without a cluster",
		Long:    long,
		Example: examples,
		Args:    noArgs,
		RunE:    func(c *cobra.Command, _ []string) error { return o.run(c.Context(), streams) },
	}
	o.flags(c)
	return c
}

// noArgs suggests -f for a positional argument.
func noArgs(_ *cobra.Command, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("%q: name files and folders with -f", args[0])
	}
	return nil
}

func (o *options) flags(c *cobra.Command) {
	f := c.Flags()
	f.StringSliceVarP(&o.files, "filename", "f", nil, `File or folder to read, or "-". Can be repeated or comma-separated.`)
	f.BoolVarP(&o.recursive, "recursive", "R", false, "Read folders recursively.")
	f.StringArrayVar(&o.exclude, "exclude", nil, "Files or folders to leave out of a folder, as a pattern like those of .gitignore. Can be repeated.")
	f.StringVar(&o.config, "config", "", "Helm values of the operator's chart, or its configuration file, for the platform's limits, defaults, rules, endpoints, kinds and replica managers. Without it, the built-in limits and managers apply, and any endpoint or kind is accepted.")
	f.BoolVar(&o.complete, "complete", false, "Assume that only the given objects exist, so that a missing MetricProfile or workload is a warning.")
	f.BoolVar(&o.server, "server", false, "Also run a server-side dry run. Nothing is stored.")
	f.BoolVar(&o.strict, "warnings-as-errors", false, "Exit with status 1 if there are warnings.")
	f.StringVarP(&o.output, "output", "o", "text", "Output format: text, json, github (GitHub Actions annotations) or sarif (2.1.0).")
	_ = c.MarkFlagFilename("filename", "yaml", "yml", "json")                                                         // the flag is there
	_ = c.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(formats(), cobra.ShellCompDirectiveNoFileComp)) // likewise
	var cluster pflag.FlagSet
	o.kube.Add(&cluster)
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

func (o *options) run(ctx context.Context, streams cli.Streams) error {
	write, known := writers[o.output]
	switch {
	case len(o.files) == 0:
		return errors.New("nothing to validate; name a file or a folder with -f, or the standard input with -f -")
	case !known:
		return fmt.Errorf("--output %q is not supported; use one of %s", o.output, strings.Join(formats(), ", "))
	}
	// Discard the webhooks' logs, which repeat their responses.
	report, failed := o.validate(log.IntoContext(ctx, logr.Discard()), streams)
	if report == nil {
		return failed
	}
	if err := write(streams.Out, report); err != nil {
		return fmt.Errorf("write the report: %w", err)
	}
	if n := report.countUnreadable(); n > 0 {
		failed = errors.Join(failed, fmt.Errorf("%s could not be read as manifests; see the report", human.Count(n, "document")))
	}
	switch {
	case failed != nil:
		return failed
	case report.count(LevelError) > 0, o.strict && report.count(LevelWarning) > 0:
		return cli.ErrFound
	}
	return nil
}

// validate may return both a report and an error from the cluster.
func (o *options) validate(ctx context.Context, streams cli.Streams) (*Report, error) {
	in, err := installation.Read(o.config)
	if err != nil {
		return nil, err
	}
	r, err := newRepository(in, o.clock)
	if err != nil {
		return nil, err
	}
	r.complete, r.defaultNamespace, r.explicitNamespace = o.complete, o.kube.Namespace, o.kube.ExplicitNamespace()
	source := &manifest.Source{In: streams.In, Recursive: o.recursive, Keep: r.keep, Ours: isOurs, Exclude: o.exclude}
	if err := source.Validate(); err != nil {
		return nil, err
	}
	set, err := read(ctx, source, o.files)
	if err != nil {
		return nil, err
	}
	if set.Empty() {
		return nil, fmt.Errorf("no objects were read from %s; check the command before the pipe", strings.Join(o.files, ", "))
	}
	builds, err := kustomize.Render(ctx, source, set)
	if err != nil {
		return nil, err
	}
	items, err := r.check(ctx, newGroups(set.Documents, builds, r.explicitNamespace != ""))
	if err != nil {
		return nil, err
	}
	if o.server {
		err = o.checkOnServer(ctx, r, items)
	}
	return newReport(set, len(builds), items), err
}

// read returns when ctx is done, because a pipe may block forever.
func read(ctx context.Context, source *manifest.Source, files []string) (*manifest.Set, error) {
	done := make(chan *manifest.Set, 1)
	go func() { done <- source.Read(files...) }()
	select {
	case set := <-done:
		return set, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func newReport(set *manifest.Set, rendered int, items []*item) *Report {
	r := &Report{Files: set.Files, Ignored: set.Ignored, Skipped: len(set.Skipped), Rendered: rendered}
	order := map[string]int{}
	addFile := func(file string) {
		if _, known := order[file]; !known {
			order[file] = len(order)
		}
	}
	for _, d := range set.Documents {
		addFile(d.File)
	}
	for _, t := range set.Errors {
		r.add([]Finding{{Level: LevelError, Rule: RuleReadable, Position: t.Position, Message: t.Message}})
	}
	for _, t := range set.Notes {
		r.add([]Finding{{Level: LevelNote, Rule: RuleReadable, Position: t.Position, Message: t.Message}})
	}
	seen := map[*manifest.Document]bool{}
	for _, i := range items {
		if !seen[i.Document] {
			seen[i.Document] = true
			r.Checked++
		}
		r.add(i.findings)
	}
	for i := range r.Findings {
		addFile(r.Findings[i].Position.File)
	}
	r.sort(order)
	r.removeRepeats()
	return r
}
