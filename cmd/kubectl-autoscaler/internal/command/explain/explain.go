// Package explain shows an AutoScaler's last decision and projects its next ones.
package explain

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/cluster"
)

const long = `Show the owner of the replica count, each stage of the last decision, the conditions, and
the next changes if the load stays constant. For a workload at 0, it shows whether that is
idle or stopped, and what wakes it. If no operator has run for two minutes, it says so first.

For the last scale-up, it shows how long the new pods took to be created, scheduled, started
and Ready, and what would shorten the longest of these stages.

The projection runs the operator's policy on the recommendations in the status. The status
is not written at every poll, so it may lag behind the load.`

const example = `  # Why does it not scale down?
  kubectl autoscaler explain web

  # Print again on every change
  kubectl autoscaler explain web -n production --watch

  # As JSON
  kubectl autoscaler explain autoscaler/web -o json | jq .next`

type options struct {
	input   cluster.Flags
	output  string
	watch   bool
	streams cli.Streams
	now     func() time.Time
}

// Command returns the explain command.
func Command(streams cli.Streams) *cobra.Command {
	o := &options{streams: streams, now: time.Now}
	c := &cobra.Command{
		Use:     "explain (NAME | -l SELECTOR | -f FILENAME)",
		Short:   "Explain an AutoScaler's last decision and project the next ones",
		Long:    long,
		Example: example,
		RunE:    func(c *cobra.Command, args []string) error { return o.run(c.Context(), args) },
	}
	flags := c.Flags()
	o.input.AddTo(c, input.KindAutoScaler)
	flags.StringVarP(&o.output, "output", "o", "", "Output format: json. Defaults to text.")
	flags.BoolVarP(&o.watch, "watch", "w", false, "Print again whenever the AutoScaler changes.")
	return c
}

func (o *options) run(ctx context.Context, args []string) error {
	if o.output != "" && o.output != "json" {
		return fmt.Errorf("--output %q: it must be json, or left out", o.output)
	}
	key, err := o.input.FindKey(ctx, "explain", &input.Request{Args: args, Stdin: o.streams.In})
	if err != nil {
		return err
	}
	namespace, name := key.Namespace, key.Name
	c, err := o.input.Kube.Client()
	if err != nil {
		return err
	}
	g := &gatherer{client: c}
	if err := o.show(ctx, g, namespace, name); err != nil || !o.watch {
		return err
	}
	return o.follow(ctx, c, g, namespace, name)
}

func (o *options) show(ctx context.Context, g *gatherer, namespace, name string) error {
	now := o.now()
	v, err := g.view(ctx, namespace, name, now)
	if err != nil {
		return err
	}
	v.addOperator(g.operatorStatus(ctx, v, o.input.Kube.ServerTime()))
	if o.output == "json" {
		encoder := json.NewEncoder(o.streams.Out)
		encoder.SetIndent("", "  ")
		return encoder.Encode(v)
	}
	v.print(o.streams.Out, now, cli.NewColor(o.streams.Out))
	return nil
}

// follow prints on every change until ctx is done or the AutoScaler is deleted. It restarts watches that the API
// server closes.
func (o *options) follow(ctx context.Context, c client.WithWatch, g *gatherer, namespace, name string) error {
	lastVersion := ""
	for ctx.Err() == nil {
		w, err := c.Watch(ctx, &v1alpha1.AutoScalerList{}, client.InNamespace(namespace), client.MatchingFields{"metadata.name": name})
		if err != nil {
			return fmt.Errorf("watch AutoScaler %s/%s: %w", namespace, name, err)
		}
		err = o.handleEvents(ctx, w, &lastVersion, func() error { return o.show(ctx, g, namespace, name) })
		w.Stop()
		if err != nil {
			return err
		}
	}
	return nil
}

var errDeleted = errors.New("the AutoScaler has been deleted")

// handleEvents calls show once for each new resource version.
func (o *options) handleEvents(ctx context.Context, w watch.Interface, lastVersion *string, show func() error) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case event, open := <-w.ResultChan():
			switch a, ok := event.Object.(*v1alpha1.AutoScaler); {
			case !open:
				return nil
			case event.Type == watch.Deleted:
				return errDeleted
			case event.Type == watch.Error:
				if err := apierrors.FromObject(event.Object); !apierrors.IsResourceExpired(err) && !apierrors.IsGone(err) {
					return err
				}
				return nil
			case !ok || a.ResourceVersion == *lastVersion:
			case *lastVersion == "" && event.Type == watch.Added: // already printed
				*lastVersion = a.ResourceVersion
			default:
				*lastVersion = a.ResourceVersion
				fmt.Fprintf(o.streams.Out, "\n--- %s\n\n", o.now().UTC().Format(time.TimeOnly))
				if err := show(); err != nil {
					return err
				}
			}
		}
	}
}
