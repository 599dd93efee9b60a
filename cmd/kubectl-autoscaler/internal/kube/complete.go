package kube

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// completionTimeout is short because the user is waiting for shell completion.
const completionTimeout = 3 * time.Second

// registerCompletions registers shell completion for the flags. Errors result in no suggestions.
func (f *Flags) registerCompletions(flags *pflag.FlagSet) {
	for name, names := range map[string]func(context.Context) []string{
		clientcmd.FlagNamespace:    f.namespaces,
		clientcmd.FlagContext:      f.fromKubeconfig(func(c *api.Config) []string { return keys(c.Contexts) }),
		clientcmd.FlagClusterName:  f.fromKubeconfig(func(c *api.Config) []string { return keys(c.Clusters) }),
		clientcmd.FlagAuthInfoName: f.fromKubeconfig(func(c *api.Config) []string { return keys(c.AuthInfos) }),
	} {
		// cobra stores completions per flag, so any command can register them.
		var holder cobra.Command
		holder.Flags().AddFlag(flags.Lookup(name))
		_ = holder.RegisterFlagCompletionFunc(name, func(c *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) { // the flag exists and has no completion yet
			return names(c.Context()), cobra.ShellCompDirectiveNoFileComp
		})
	}
}

func (f *Flags) fromKubeconfig(names func(*api.Config) []string) func(context.Context) []string {
	return func(context.Context) []string {
		config, err := f.config().RawConfig()
		if err != nil {
			return nil
		}
		return names(&config)
	}
}

func keys[T any](all map[string]T) []string { return slices.Sorted(maps.Keys(all)) }

func (f *Flags) namespaces(ctx context.Context) []string {
	names, _ := f.Names(ctx, corev1.SchemeGroupVersion.WithKind("Namespace"), metav1.NamespaceAll) // nothing is offered then
	return names
}

// Names lists up to 500 object names of a kind, with a short timeout.
func (f *Flags) Names(ctx context.Context, kind schema.GroupVersionKind, namespace string) ([]string, error) {
	config, err := f.RESTConfig()
	if err != nil {
		return nil, err
	}
	config.Timeout = completionTimeout
	reader, err := client.New(config, client.Options{})
	if err != nil {
		return nil, err
	}
	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(kind)
	if err := reader.List(ctx, &list, client.InNamespace(namespace), client.Limit(500)); err != nil {
		return nil, err
	}
	names := make([]string, len(list.Items))
	for i := range list.Items {
		names[i] = list.Items[i].Name
	}
	return names, nil
}
