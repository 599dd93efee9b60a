// Package install installs the operator's chart for an operator that runs outside of the
// cluster. It renders what `helm install` does and leaves out what only pods need.
package install

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"helm.sh/helm/v4/pkg/chart/v2/loader"
	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/chart"
)

const (
	// Namespace is the default namespace of an installation.
	Namespace = chart.Namespace
	// ServiceAccount is the operator's account in the default installation.
	ServiceAccount = chart.Name
	// CertSecret is the Secret with the serving certificate of the default installation.
	CertSecret = chart.Name + "-serving-cert"
)

// tokenTTL is how long the operator's token lasts; installing again makes a new one.
const tokenTTL = 7 * 24 * time.Hour

// Options describe an installation.
type Options struct {
	// Root is the checkout whose chart is installed; by default it is the one that the
	// working directory is in.
	Root string
	// Dir receives the operator's files.
	Dir string
	// Name and Namespace are the release's. Two installations of one cluster need names,
	// namespaces and watchNamespaces of their own.
	Name, Namespace string
	// WebhookPort is the port of 127.0.0.1 on which the operator will serve its
	// webhooks; 0 installs no webhooks.
	WebhookPort int
	// Guard installs the admission policies that keep held replica counts.
	Guard bool
	// Values are the chart's, as for `helm install`.
	Values map[string]any
}

// Installation is what an operator is started with.
type Installation struct {
	// Config is the client configuration of the operator's own account.
	Config *rest.Config
	// Kubeconfig is the same as a file.
	Kubeconfig string
	// ConfigFile is the operator's configuration.
	ConfigFile string
	// CertDir holds tls.crt and tls.key of the serving certificate, for webhooks that a
	// test serves.
	CertDir string
	// WebhookPort is the port that the webhooks were registered with, or 0.
	WebhookPort int

	// args are those of the chart's Deployment.
	args []string
}

// Args are the arguments of the chart's Deployment for an operator with this configuration
// file, on this machine. The addresses of its metrics and probes are the caller's to choose;
// "0" turns metrics off.
func (i *Installation) Args(config, metrics, probes string) []string {
	return append(slices.Clone(i.args), // The last one of a flag counts.
		"--kubeconfig="+i.Kubeconfig,
		"--config="+config,
		"--metrics-bind-address="+metrics,
		"--metrics-secure=false",
		"--health-probe-bind-address="+probes,
	)
}

// Apply installs the chart with admin's rights, or updates what is there. It returns when
// the API server serves the new kinds, grants the operator's rights and enforces the guard.
func Apply(ctx context.Context, admin *rest.Config, options Options) (*Installation, error) {
	result, err := apply(ctx, admin, options)
	if err != nil {
		return nil, fmt.Errorf("install the operator: %w", err)
	}
	return result, nil
}

func apply(ctx context.Context, admin *rest.Config, options Options) (*Installation, error) {
	release, err := options.release(admin)
	if err != nil {
		return nil, err
	}
	rendered, err := chart.Render(release, options.values())
	if err != nil {
		return nil, err
	}
	profiles, err := chart.MetricProfiles(release, options.values())
	if err != nil {
		return nil, err
	}
	i := newInstallation(&options)
	objects, account, err := i.adapt(rendered)
	if err != nil {
		return nil, err
	}
	c, err := client.New(admin, client.Options{})
	if err != nil {
		return nil, err
	}
	if err := applyAll(ctx, c, objects); err != nil {
		return nil, err
	}
	// The webhook lets the chart's own profiles pass, so the operator need not run yet.
	if err := applyEach(ctx, c, profiles); err != nil {
		return nil, err
	}
	if i.Config, err = Login(ctx, admin, release.Namespace, account, i.Kubeconfig); err != nil {
		return nil, fmt.Errorf("the operator's kubeconfig: %w", err)
	}
	return i, waitAuthorized(ctx, i.Config, account, objects)
}

// release is what Helm would render the chart for.
func (o *Options) release(admin *rest.Config) (chart.Release, error) {
	r := chart.Release{Name: o.Name, Namespace: cmp.Or(o.Namespace, Namespace), CreateNamespace: true}
	if o.Root != "" {
		r.Chart = filepath.Join(o.Root, "charts", chart.Name)
	}
	cluster, err := discovery.NewDiscoveryClientForConfig(admin)
	if err != nil {
		return r, err
	}
	version, err := cluster.ServerVersion()
	if err != nil {
		return r, err
	}
	r.KubeVersion = version.GitVersion
	if version.EmulationMinor != "" {
		r.KubeVersion = version.EmulationMajor + "." + version.EmulationMinor
	}
	_, served, err := cluster.ServerGroupsAndResources()
	for _, list := range served {
		for i := range list.APIResources {
			r.APIVersions = append(r.APIVersions, list.GroupVersion+"/"+list.APIResources[i].Kind)
		}
	}
	return r, err
}

// values returns the caller's values over the defaults for running outside a pod.
func (o *Options) values() map[string]any {
	values := map[string]any{
		"guard": map[string]any{"enabled": o.Guard},
		// There are no Service endpoints to drain.
		"shutdownDelaySeconds": 0,
	}
	if o.WebhookPort != 0 {
		values["webhook"] = map[string]any{"port": o.WebhookPort}
	}
	return loader.MergeMaps(values, o.Values)
}

func newInstallation(o *Options) *Installation {
	return &Installation{
		Kubeconfig:  filepath.Join(o.Dir, "operator.kubeconfig"),
		ConfigFile:  filepath.Join(o.Dir, "config", "config.yaml"),
		CertDir:     filepath.Join(o.Dir, "webhook-certs"),
		WebhookPort: o.WebhookPort,
	}
}

// adapt writes the operator's files, and returns the objects that are of use without pods, and
// the name of the operator's account. The serving certificate is for this machine.
func (i *Installation) adapt(rendered []*unstructured.Unstructured) (objects []*unstructured.Unstructured, account string, err error) {
	if err := errors.Join(os.MkdirAll(i.CertDir, 0o700), os.MkdirAll(filepath.Dir(i.ConfigFile), 0o700)); err != nil {
		return nil, "", err
	}
	cert, key, err := certificate(i.CertDir)
	if err != nil {
		return nil, "", fmt.Errorf("the webhooks' certificate: %w", err)
	}
	for _, o := range rendered {
		switch o.GetKind() {
		case "Service", "PodDisruptionBudget", "NetworkPolicy", "Issuer", "Certificate":
			continue
		case "Deployment":
			var d appsv1.Deployment
			if err = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &d); err != nil {
				return nil, "", err
			}
			account, i.args = d.Spec.Template.Spec.ServiceAccountName, d.Spec.Template.Spec.Containers[0].Args
			o = secret(d.Namespace, i.args, cert, key)
		case "ConfigMap":
			if config, found, _ := unstructured.NestedString(o.Object, "data", "config.yaml"); found {
				err = os.WriteFile(i.ConfigFile, []byte(config), 0o600)
			}
		case "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration":
			if i.WebhookPort == 0 {
				continue
			}
			err = redirect(o, i.WebhookPort, cert)
		}
		if err != nil {
			return nil, "", fmt.Errorf("%s %s: %w", o.GetKind(), o.GetName(), err)
		}
		objects = append(objects, o)
	}
	return objects, account, nil
}

// Login returns the client configuration of an account, and writes it to path.
func Login(ctx context.Context, admin *rest.Config, namespace, account, path string) (*rest.Config, error) {
	clientset, err := kubernetes.NewForConfig(admin)
	if err != nil {
		return nil, err
	}
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(tokenTTL / time.Second))}}
	answer, err := clientset.CoreV1().ServiceAccounts(namespace).CreateToken(ctx, account, request, metav1.CreateOptions{})
	if err != nil {
		return nil, err
	}
	config := rest.AnonymousClientConfig(admin)
	config.BearerToken = answer.Status.Token
	config.QPS = -1
	kubeconfig := clientcmdapi.NewConfig()
	kubeconfig.Clusters[account] = &clientcmdapi.Cluster{
		Server: config.Host, CertificateAuthorityData: config.CAData, CertificateAuthority: config.CAFile,
	}
	kubeconfig.AuthInfos[account] = &clientcmdapi.AuthInfo{Token: config.BearerToken}
	kubeconfig.Contexts[account] = &clientcmdapi.Context{Cluster: account, AuthInfo: account, Namespace: namespace}
	kubeconfig.CurrentContext = account
	return config, clientcmd.WriteToFile(*kubeconfig, path)
}
