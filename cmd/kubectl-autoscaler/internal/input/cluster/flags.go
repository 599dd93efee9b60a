// Package cluster gives a command every form of input: the files of package input, or else a live cluster.
package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube"
)

// Flags are all flags that select autoscalers. A command calls AddTo, and then Find or FindKey.
type Flags struct {
	input.Flags
	Kube kube.Flags
}

// AddTo gives a command the flags, the arguments and the completion for some kinds of autoscaler. A command for
// AutoScalers alone works on a single one, and has no -A.
func (f *Flags) AddTo(c *cobra.Command, kinds ...string) {
	f.Kinds = kinds
	f.AddFlags(c.Flags())
	if len(kinds) > 1 {
		f.Kube.AddAll(c.Flags())
	} else {
		f.Kube.Add(c.Flags())
	}
	c.Args, c.ValidArgsFunction = cobra.MaximumNArgs(2), f.complete
}

// Find returns at least one autoscaler, or an error.
func (f *Flags) Find(ctx context.Context, r *input.Request) (*input.Listing, error) {
	if len(f.Names) > 0 {
		return f.FindInFiles(ctx, r, f.Kube.ExplicitNamespace())
	}
	wanted, err := f.Selection(r)
	if err != nil {
		return nil, err
	}
	if wanted.Name != "" && f.Kube.AllNamespaces {
		return nil, errors.New("a name cannot be combined with -A; pass its namespace with -n")
	}
	c := &cluster{platform: r.Platform}
	if c.namespace, err = f.Kube.Namespace(); err != nil {
		return nil, err
	}
	if c.client, err = f.Kube.Client(); err != nil {
		return nil, err
	}
	found, err := c.find(ctx, wanted)
	if err != nil {
		return nil, err
	}
	for _, kind := range r.Neighbors {
		// They only refine the result, and a cluster may lack the kind or forbid it.
		objects, _ := c.list(ctx, kind, labels.Everything())
		for _, o := range objects {
			found.Neighbors = append(found.Neighbors, o.Unstructured)
		}
	}
	return found, nil
}

// FindKey returns the one AutoScaler in the cluster that a command line means. Files only supply its name. If nothing
// is selected, the error lists those of the namespace.
func (f *Flags) FindKey(ctx context.Context, command string, r *input.Request) (client.ObjectKey, error) {
	r.IsSingle = true
	wanted, err := f.Selection(r)
	if err != nil {
		return client.ObjectKey{}, err
	}
	namespace, err := f.Kube.Namespace()
	switch needsSearch := len(f.Names) > 0 || f.Selector != ""; {
	case err != nil, !needsSearch && wanted.Name != "":
		return client.ObjectKey{Namespace: namespace, Name: wanted.Name}, err
	case !needsSearch:
		return client.ObjectKey{}, f.missingName(ctx, command, namespace)
	}
	found, err := f.Find(ctx, r)
	if err != nil {
		return client.ObjectKey{}, err
	}
	if len(found.Problems) > 0 {
		return client.ObjectKey{}, errors.New(strings.Join(found.Problems, "\n"))
	}
	one, err := found.One()
	if err != nil {
		return client.ObjectKey{}, err
	}
	return client.ObjectKey{Namespace: cmp.Or(one.GetNamespace(), namespace), Name: one.GetName()}, nil
}

func (f *Flags) missingName(ctx context.Context, command, namespace string) error {
	message := fmt.Sprintf("NAME is missing: specify an AutoScaler, as in kubectl autoscaler %s web", command)
	switch names, err := f.Kube.Names(ctx, input.KindNamed(input.KindAutoScaler).GroupVersionKind, namespace); {
	case err != nil:
		return errors.New(message) // the list is only a hint
	case len(names) == 0:
		return fmt.Errorf("%s; namespace %s has none (kubectl get autoscalers -A lists those of all namespaces)", message, namespace)
	default:
		return fmt.Errorf("%s; namespace %s has %s", message, namespace, strings.Join(names, ", "))
	}
}

// GetAutoScaler reads an AutoScaler, or says what to do if there is none.
func GetAutoScaler(ctx context.Context, reader client.Reader, key client.ObjectKey) (*v1alpha1.AutoScaler, error) {
	a := &v1alpha1.AutoScaler{}
	switch err := reader.Get(ctx, key, a); {
	case meta.IsNoMatchError(err):
		return nil, errors.New("the cluster has no AutoScalers: the operator's CRDs are not installed there (see docs/getting-started/install.md)")
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("there is no AutoScaler %s in namespace %s (kubectl get autoscalers -A lists them)", cli.Escape(key.Name), cli.Escape(key.Namespace))
	case err != nil:
		return nil, fmt.Errorf("read AutoScaler %s: %w", cli.Escape(key.String()), err)
	case a.DecodeError != "":
		return nil, fmt.Errorf("AutoScaler %s cannot be decoded: %s", key, cli.Escape(a.DecodeError))
	}
	return a, nil
}

// complete offers the kinds if there are several, and then the names in the namespace.
func (f *Flags) complete(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	var offers []string
	prefix := typed[:strings.Index(typed, "/")+1]
	if len(args) == 0 && prefix == "" && len(f.Kinds) > 1 {
		for _, kind := range f.Kinds {
			offers = append(offers, input.Reference(kind, ""))
		}
		return offers, cobra.ShellCompDirectiveNoSpace | cobra.ShellCompDirectiveNoFileComp
	}
	wanted, err := f.Selection(&input.Request{Args: []string{prefix + "name"}})
	namespace, namespaceErr := f.Kube.Namespace()
	if len(args) == 0 && err == nil && namespaceErr == nil {
		names, _ := f.Kube.Names(c.Context(), input.KindNamed(wanted.Kinds[0]).GroupVersionKind, namespace) // nothing is offered then
		for _, name := range names {
			offers = append(offers, prefix+name)
		}
	}
	return offers, cobra.ShellCompDirectiveNoFileComp
}
