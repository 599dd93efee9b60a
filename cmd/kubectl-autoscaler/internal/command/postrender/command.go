// Package postrender is the Helm post-renderer, which replaces the HPAs in a chart's output with AutoScalers.
package postrender

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

const long = `Replace each HPA in the manifests on standard input with an AutoScaler, and pass everything
else through unchanged. Use it as a Helm post-renderer, so that neither the chart nor its values
have to change. It needs no cluster. For the steps, see docs/tasks/helm-charts.md.

An HPA stays if it cannot be converted. It also stays if its draft has something to review or to
set up first, until you name it with --accept. The reason goes to standard error, and into a
comment above the HPA, because Helm hides standard error.

Exit status: 0 even if HPAs stay, 2 if the input or a flag is wrong. There is then no output.`

const example = `  # See what would change
  helm template shop ./shop | kubectl autoscaler post-render

  # Keep the HPAs, and add AutoScalers as dry runs
  helm upgrade shop ./shop --post-renderer kubectl-autoscaler --post-renderer-args post-render --post-renderer-args --trial

  # Replace the HPAs
  helm upgrade shop ./shop --post-renderer kubectl-autoscaler --post-renderer-args post-render`

type options struct {
	trial      bool
	patchFiles []string
	accepted   []string
}

// Command returns the post-render command.
func Command(streams cli.Streams) *cobra.Command {
	o := &options{}
	c := &cobra.Command{
		Use:     "post-render",
		Short:   "Replace the HPAs of a Helm chart with AutoScalers, as a post-renderer",
		Long:    long,
		Example: example,
		Args:    cobra.NoArgs,
		RunE:    func(c *cobra.Command, _ []string) error { return o.run(c.Context(), streams) },
	}
	c.Flags().BoolVar(&o.trial, "trial", false, "Keep each HPA, and add its AutoScaler as a dry run.")
	c.Flags().StringArrayVar(&o.patchFiles, "patch", nil, "File with partial AutoScalers, which are merged into those of the same name. One without a name applies to all. Can be repeated.")
	c.Flags().StringSliceVar(&o.accepted, "accept", nil, "Names of HPAs to replace even though their drafts have something to review or to set up first.")
	return c
}

func (o *options) run(ctx context.Context, streams cli.Streams) error {
	if file, ok := streams.In.(*os.File); ok && cli.IsTerminal(file) {
		return errors.New("the manifests must be on standard input: pipe the output of helm template to this command")
	}
	chart, err := read(ctx, streams.In, manifest.Stdin)
	if err != nil {
		return err
	}
	r := &renderer{trial: o.trial, accepted: o.accepted}
	for _, d := range chart.Documents {
		r.objects = append(r.objects, d.Object)
	}
	hpas := slices.DeleteFunc(slices.Clone(chart.Documents), func(d *manifest.Document) bool { return !isHPA(d.Object) })
	for _, name := range o.accepted {
		if !slices.ContainsFunc(hpas, func(d *manifest.Document) bool { return d.Object.GetName() == name }) {
			return fmt.Errorf("--accept %s: %w", name, noSuchHPA(hpas))
		}
	}
	if r.patches, err = readPatches(ctx, o.patchFiles, hpas); err != nil {
		return err
	}
	outcomes := map[*manifest.Document]*outcome{}
	for _, hpa := range hpas {
		if outcomes[hpa], err = r.convert(ctx, hpa); err != nil {
			return err
		}
	}
	text, err := rewrite(chart.Sections, outcomes)
	if err := errors.Join(err, ctx.Err()); err != nil {
		return err
	}
	for _, hpa := range hpas {
		fmt.Fprint(streams.Err, outcomes[hpa].message(""))
	}
	_, err = io.WriteString(streams.Out, text)
	return err
}

// read fails unless it can read the whole file, because Helm deletes any object that is missing from the output.
func read(ctx context.Context, stdin io.Reader, name string) (*manifest.Set, error) {
	anyKind := func(_, _ string) bool { return true }
	files := &input.Files{Names: []string{name}}
	set, err := files.Read(ctx, &manifest.Source{In: stdin, Keep: anyKind, Ours: anyKind, KeepsText: true})
	if err != nil {
		return nil, err
	}
	var errs []error
	for _, e := range set.Errors {
		errs = append(errs, fmt.Errorf("%s: %s", e.Position, e.Message))
	}
	if set.Empty() {
		return nil, errors.New("the input has no objects; check the file or the command that provides it")
	}
	return set, errors.Join(errs...)
}

func noSuchHPA(hpas []*manifest.Document) error {
	if len(hpas) == 0 {
		return errors.New("the input has no HPA; turn on autoscaling in the chart's values, or remove --patch and --accept")
	}
	var names []string
	for _, hpa := range hpas {
		names = append(names, hpa.Object.GetName())
	}
	return fmt.Errorf("the input has no such HPA; name one of %s", human.Abbreviate(names))
}
