package main

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/certs"
	"example.com/platform/autoscale-operator/cmd/internal/config"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/controller/wiring"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/webhook"
	"example.com/platform/autoscale-operator/webhook/rules"
)

// operator is what the parts of this process share.
type operator struct {
	options     *options
	config      *config.Config
	rules       *rules.Set
	mgr         manager.Manager
	clientset   *kubernetes.Clientset
	probes      *probes
	caches      *caches
	certificate *certs.Watcher
	core        *wiring.Core
}

// run returns some time after signal is done, when the process has drained.
func run(signal context.Context, o *options) error {
	cfg, err := config.Load(o.config)
	if err != nil {
		return err
	}
	source, err := prometheus.NewClient(cfg.Endpoints, time.Now)
	if err != nil {
		return err
	}
	rest, err := ctrl.GetConfig()
	if err != nil {
		return err
	}
	p, err := newOperator(rest, o, cfg)
	if err != nil {
		return err
	}
	if err := p.preflight(signal); err != nil {
		return err
	}
	ctx := drainThenStop(signal, clock.RealClock{}, o.shutdownDelay, p.probes.drain)
	if err := controller.AddIndexes(ctx, p.mgr.GetFieldIndexer()); err != nil {
		return err
	}
	p.addWebhooks()
	if err := errors.Join(p.addReconcilers(source), p.addCertificate(ctx), p.addInstallCheck(), p.addSelfChecks(), p.addMetrics(ctx), p.addProbes(ctx)); err != nil {
		return err
	}
	return p.mgr.Start(ctx)
}

// drainThenStop returns a context that ends some time after the signal. Until then the replica serves
// webhooks but is not ready: an admission request to a stopped replica would fail while the Service's
// endpoints are outdated.
func drainThenStop(signal context.Context, clk clock.Clock, delay time.Duration, drain func()) context.Context {
	ctx, cancel := context.WithCancel(context.WithoutCancel(signal))
	context.AfterFunc(signal, func() {
		drain()
		if delay > 0 {
			ctrl.Log.Info("draining", "delay", delay)
			<-clk.After(delay)
		}
		cancel()
	})
	return ctx
}

// addWebhooks serves admission on every replica.
func (p *operator) addWebhooks() {
	autoscalers := &webhook.AutoScalerValidator{
		Cached: p.core.Workloads, Live: p.mgr.GetAPIReader(), Kinds: p.config.Kinds(), Arbiter: p.core.Arbiter, Managers: p.core.Managers,
		Limits: p.config.Limits, MetricsAPIs: p.config.MetricsAPIs, Defaults: p.config.Defaults.Defaults, Rules: p.rules, FieldManager: binding.FieldManager,
		Namespaces: p.options.watchNamespaces, MarkPods: p.config.MarkPods,
		Vertical: &webhook.VerticalAutoscalers{API: p.clientset.RESTClient(), Access: p.clientset.AuthorizationV1().SubjectAccessReviews()},
		Stalls:   webhook.NewStallBreaker(p.clientset.RESTClient(), clock.RealClock{}),
	}
	if p.config.Claims.RequirePermission {
		autoscalers.Access = p.clientset.AuthorizationV1().SubjectAccessReviews()
	}
	authenticator := webhook.NewAuthenticator(p.mgr.GetClient(), p.options.webhookConfigurations, p.options.webhookClientCA != "")
	webhook.SetupWithManager(p.mgr, authenticator, autoscalers, &webhook.MetricProfileValidator{
		Endpoints: p.config.EndpointNames(), Cached: p.mgr.GetClient(), Namespaces: p.options.watchNamespaces,
	})
}

// addReconcilers runs the reconcilers and their metric queries on the leader.
func (p *operator) addReconcilers(source *prometheus.Client) error {
	recorder, err := p.newEventRecorder()
	if err != nil {
		return err
	}
	return p.core.AddReconcilers(wiring.ReconcilerOptions{
		Pods: p.clientset.CoreV1(), Prometheus: source, Events: recorder, Registry: metrics.Registry, Random: rand.Float64,
		Limits: p.config.Limits, MetricsAPIs: p.config.MetricsAPIs, MarkPods: p.config.MarkPods,
		KeepHPACounts: p.options.keepHPACounts, Writers: p.options.maxConcurrent,
	})
}
