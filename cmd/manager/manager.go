package main

import (
	"context"
	"crypto/x509"
	"net/http"

	cmapi "github.com/cert-manager/cert-manager/pkg/apis/certmanager/v1"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apifields "k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/leaderelection"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/internal/config"
	"example.com/platform/autoscale-operator/controller/wiring"
	"example.com/platform/autoscale-operator/webhook"
	"example.com/platform/autoscale-operator/webhook/rules"
)

func newScheme() *runtime.Scheme {
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		v1alpha1.AddToScheme, workload.AddToScheme, autoscalingv1.AddToScheme, autoscalingv2.AddToScheme, corev1.AddToScheme,
		admissionv1.AddToScheme, apiextensionsv1.AddToScheme, cmapi.AddToScheme,
	} {
		utilruntime.Must(add(s))
	}
	return s
}

func newOperator(restConfig *rest.Config, o *options, cfg *config.Config) (*operator, error) {
	restConfig.QPS = -1 // the API server's priority and fairness limits the load
	restConfig.UserAgent = binding.FieldManager
	p := &operator{options: o, config: cfg, probes: &probes{log: ctrl.Log.WithName("readiness")}, caches: &caches{namespaces: o.watchNamespaces}}
	p.caches.namespaceExists = func(ctx context.Context, namespace string) bool {
		err := p.mgr.GetAPIReader().Get(ctx, client.ObjectKey{Name: namespace}, &corev1.Namespace{})
		return !apierrors.IsNotFound(err)
	}
	clientCA, err := o.clientCA()
	if err != nil {
		return nil, err
	}
	if p.rules, err = rules.New(cfg.Rules, cfg.Defaults.Defaults); err != nil {
		return nil, err
	}
	leader := &lease{clock: clock.RealClock{}}
	if err := p.connect(restConfig, p.managerOptions(clientCA, leader)); err != nil {
		return nil, err
	}
	// The lock records its events through the manager, so it is created after that.
	leader.Interface, err = leaderelection.NewResourceLock(rest.CopyConfig(restConfig), p.mgr, leaderelection.Options{
		LeaderElection: o.leaderElect, LeaderElectionID: binding.FieldManager, LeaderElectionNamespace: o.namespace, RenewDeadline: renewDeadline,
	})
	if err != nil {
		return nil, err
	}
	if p.clientset, err = kubernetes.NewForConfigAndClient(restConfig, p.mgr.GetHTTPClient()); err != nil {
		return nil, err
	}
	if p.core, err = wiring.AddCore(p.mgr, o.watchNamespaces, cfg.Kinds(), cfg.Managers); err != nil {
		return nil, err
	}
	p.core.Arbiter.PreviousLeader = leader.previousLeader
	return p, nil
}

// connect creates the manager. Every request that does not fill a cache has a deadline,
// so that no worker waits forever.
func (p *operator) connect(restConfig *rest.Config, options ctrl.Options) error {
	timed := rest.CopyConfig(restConfig)
	timed.Timeout = binding.WriteTimeout
	httpClient, err := rest.HTTPClientFor(timed)
	if err != nil {
		return err
	}
	options.Client.HTTPClient = httpClient
	options.MapperProvider = func(c *rest.Config, _ *http.Client) (meta.RESTMapper, error) {
		return apiutil.NewDynamicRESTMapper(c, httpClient)
	}
	mgr, err := ctrl.NewManager(restConfig, options)
	if err != nil {
		return err
	}
	live, err := client.New(restConfig, client.Options{HTTPClient: httpClient, Scheme: options.Scheme, Mapper: mgr.GetRESTMapper()})
	p.mgr = managerWithReader{mgr, live}
	return err
}

// managerWithReader replaces the manager's live reader, which shares its HTTP client with the watches.
type managerWithReader struct {
	ctrl.Manager
	live client.Reader
}

// GetAPIReader implements manager.Manager.
func (m managerWithReader) GetAPIReader() client.Reader { return m.live }

func (p *operator) managerOptions(clientCA *x509.CertPool, leader *lease) ctrl.Options {
	o := p.options
	ownWebhooks := cache.ByObject{Field: apifields.OneTermEqualSelector(metav1.ObjectNameField, o.webhookConfigurations)}
	cached := wiring.CacheOptions(o.watchNamespaces, p.caches.newInformer)
	cached.ByObject[&autoscalingv2.HorizontalPodAutoscaler{}] = cache.ByObject{Transform: reduceHPA}
	cached.ByObject[&v1alpha1.AutoScaler{}] = cache.ByObject{Transform: autoScalerReducer(p.rules)}
	cached.ByObject[&admissionv1.ValidatingWebhookConfiguration{}] = ownWebhooks
	cached.ByObject[&admissionv1.MutatingWebhookConfiguration{}] = ownWebhooks
	return ctrl.Options{
		Scheme:                              newScheme(),
		Cache:                               cached,
		Metrics:                             metricsserver.Options{BindAddress: "0"}, // see addMetrics
		HealthProbeBindAddress:              "0",                                     // see probes
		WebhookServer:                       webhook.NewServer(o.webhookPort, p.webhookTLS(clientCA), p.probes.draining.Load),
		LeaderElection:                      o.leaderElect,
		LeaderElectionID:                    binding.FieldManager,
		LeaderElectionResourceLockInterface: leader,
		LeaderElectionReleaseOnCancel:       true,
		LeaseDuration:                       new(leaseDuration),
		RenewDeadline:                       new(renewDeadline),
		RetryPeriod:                         new(retryPeriod),
		GracefulShutdownTimeout:             &o.gracefulShutdown,
	}
}
