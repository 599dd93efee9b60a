// Package kube builds clients from kubectl's flags and kubeconfig.
package kube

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/pflag"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // registers the auth providers that kubectl has, such as oidc
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/pager"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// Flags are kubectl's connection and namespace flags.
type Flags struct {
	rules     *clientcmd.ClientConfigLoadingRules
	overrides clientcmd.ConfigOverrides
	// AllNamespaces is -A.
	AllNamespaces bool
	clock         serverClock
}

// Add registers --kubeconfig, --context, --cluster, --user, --server, --as, --token,
// --request-timeout, -n and the rest of what kubectl has.
func (f *Flags) Add(flags *pflag.FlagSet) {
	f.rules = clientcmd.NewDefaultClientConfigLoadingRules()
	flags.StringVar(&f.rules.ExplicitPath, clientcmd.RecommendedConfigPathFlag, "", "Path to the kubeconfig file to use.")
	clientcmd.BindOverrideFlags(&f.overrides, flags, clientcmd.RecommendedConfigOverrideFlags(""))
	if n := flags.Lookup(clientcmd.FlagNamespace); n != nil {
		n.Shorthand, n.Usage = "n", "Namespace to use. Defaults to the context's."
	}
	f.registerCompletions(flags)
}

// AddAll registers -A too.
func (f *Flags) AddAll(flags *pflag.FlagSet) {
	f.Add(flags)
	flags.BoolVarP(&f.AllNamespaces, "all-namespaces", "A", false, "Use all namespaces.")
}

func (f *Flags) config() clientcmd.ClientConfig {
	return clientcmd.NewNonInteractiveDeferredLoadingClientConfig(f.rules, &f.overrides)
}

// Namespace returns the namespace from the flags or the context, or "" for all.
func (f *Flags) Namespace() (string, error) {
	if f.AllNamespaces {
		return metav1.NamespaceAll, nil
	}
	namespace, _, err := f.config().Namespace()
	if clientcmd.IsEmptyConfig(err) {
		return metav1.NamespaceDefault, nil // as kubectl, where there is no kubeconfig
	}
	if err != nil {
		return "", fmt.Errorf("determine the namespace: %w", err)
	}
	return namespace, nil
}

// ExplicitNamespace returns the value of -n, ignoring the context.
func (f *Flags) ExplicitNamespace() string { return f.overrides.Context.Namespace }

// RESTConfig loads the client configuration.
func (f *Flags) RESTConfig() (*rest.Config, error) {
	config, err := f.config().ClientConfig()
	if clientcmd.IsEmptyConfig(err) {
		return nil, errors.New("load kubeconfig: there is no kubeconfig, or no current context in it; name the file with --kubeconfig or KUBECONFIG, and a context of it with --context")
	}
	if err != nil {
		return nil, fmt.Errorf("load kubeconfig: %w", err)
	}
	config.UserAgent = "kubectl-autoscaler"
	config.QPS, config.Burst = 50, 100 // same as kubectl
	return config, nil
}

// Client returns an uncached client with the user's credentials. It runs discovery, so that a cluster that cannot be
// queried fails once, and a missing login is not taken for a missing permission.
func (f *Flags) Client() (client.WithWatch, error) {
	config, err := f.RESTConfig()
	if err != nil {
		return nil, err
	}
	config.Wrap(f.clock.wrap)
	c, err := NewClient(config)
	if err != nil {
		return nil, err
	}
	switch _, err := c.RESTMapper().RESTMapping(workload.Deployment.GroupKind()); {
	case apierrors.IsUnauthorized(err), apierrors.IsForbidden(err): // even an account without a role may run discovery
		return nil, fmt.Errorf("log in to the cluster at %s: %w; check the kubeconfig and its credentials for an empty or expired token", config.Host, err)
	case err != nil && !meta.IsNoMatchError(err):
		return nil, fmt.Errorf("reach the cluster at %s: %w", config.Host, err)
	}
	return c, nil
}

// FieldManager is the plugin's name in managedFields. It must not start with "kubectl", because Flux removes the fields
// of such managers, which would end a pause.
const FieldManager = "autoscaler-cli"

// NewClient returns an uncached client that knows the kinds that the plugin reads.
func NewClient(config *rest.Config) (client.WithWatch, error) {
	scheme := runtime.NewScheme()
	if err := errors.Join(clientgoscheme.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	c, err := client.NewWithWatch(config, client.Options{Scheme: scheme, FieldOwner: FieldManager})
	if err != nil {
		return nil, fmt.Errorf("reach the cluster at %s: %w", config.Host, err)
	}
	return c, nil
}

// List reads in pages and retains only the result of keep. It falls back to a full list if the continue token
// expires.
func List[O runtime.Object, K any](ctx context.Context, reader client.Reader, newList func() client.ObjectList, keep func(O) K, options ...client.ListOption) ([]K, error) {
	var kept []K
	_, _, err := pager.New(func(ctx context.Context, page metav1.ListOptions) (runtime.Object, error) {
		if page.Continue == "" {
			kept = nil
		}
		l := newList()
		if err := reader.List(ctx, l, append(slices.Clip(options), client.Limit(page.Limit), client.Continue(page.Continue))...); err != nil {
			return nil, err
		}
		err := meta.EachListItem(l, func(item runtime.Object) error {
			kept = append(kept, keep(item.(O)))
			return nil
		})
		return &metav1.PartialObjectMetadataList{ListMeta: metav1.ListMeta{Continue: l.GetContinue()}}, err // the pager needs only the token
	}).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, err
	}
	return kept, nil
}

// Context returns the name of the kubeconfig's context that is in use, or "".
func (f *Flags) Context() string {
	config, _ := f.config().RawConfig() // an error shows when a client is made
	return cmp.Or(f.overrides.CurrentContext, config.CurrentContext)
}
