package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

const (
	// selfCheckInterval is also the delay of the first check, in which a new installation's Service gets its endpoints.
	selfCheckInterval = time.Minute
	// selfCheckTimeout outlasts the longest timeout of a webhook.
	selfCheckTimeout = 40 * time.Second
	// probeName is the only AutoScaler that the chart lets the operator apply.
	probeName = "autoscale-webhook-probe"
	// fallbackAnnotation is on the webhook configurations if the guard is set to Preserve, and the chart was rendered
	// for a cluster that cannot do that.
	fallbackAnnotation = "autoscale.example.com/preserve-unavailable"
)

var (
	ownDenial     = regexp.MustCompile(`admission webhook "autoscalers\.autoscale\.example\.com" denied`)
	ownFailedCall = regexp.MustCompile(`failed calling webhook "[^"]*\.autoscale\.example\.com"`)
	secretInPath  = regexp.MustCompile(`/[a-z0-9]{32,}/`)
)

// selfCheck looks for a fault of the installation that would otherwise show only when somebody depends on it.
type selfCheck struct {
	// find returns the problem, or "" if there is none. After an error, that is unknown.
	find func(context.Context) (problem string, err error)
	// gauge has no labels. It is a vector so that it has no series while the result is unknown.
	gauge  *prometheus.GaugeVec
	log    logr.Logger
	logged string
}

func newSelfCheck(metric prometheus.GaugeOpts, find func(context.Context) (string, error)) *selfCheck {
	return &selfCheck{find: find, gauge: prometheus.NewGaugeVec(metric, nil), log: ctrl.Log.WithName("selfcheck").WithValues("metric", metric.Name)}
}

// addSelfChecks runs the checks on the leader.
func (p *operator) addSelfChecks() error {
	// The manager's client would time out before a webhook that hangs.
	c, err := client.New(p.mgr.GetConfig(), client.Options{HTTPClient: p.mgr.GetHTTPClient(), Scheme: p.mgr.GetScheme(), Mapper: p.mgr.GetRESTMapper()})
	if err != nil {
		return err
	}
	namespace := p.options.namespace
	if len(p.options.watchNamespaces) > 0 {
		namespace = slices.Min(p.options.watchNamespaces) // The chart grants the permission there.
	}
	webhooks := newSelfCheck(
		prometheus.GaugeOpts{Name: "autoscale_webhook_unreachable", Help: "1 if the API server could not call the webhooks for the last probe, otherwise 0."},
		func(ctx context.Context) (string, error) {
			return webhookProblem(probeWebhooks(ctx, c, namespace))
		})
	guard := newSelfCheck(
		prometheus.GaugeOpts{Name: "autoscale_guard_outdated", Help: "1 if the cluster could keep counts during deploys and the guard was installed without that, otherwise 0."},
		func(ctx context.Context) (string, error) {
			return guardProblem(ctx, p.mgr.GetClient(), p.clientset.AdmissionregistrationV1().RESTClient(), p.options.webhookConfigurations)
		})
	return errors.Join(metrics.Registry.Register(webhooks.gauge), metrics.Registry.Register(guard.gauge), p.mgr.Add(webhooks), p.mgr.Add(guard))
}

// Start implements manager.Runnable.
func (c *selfCheck) Start(ctx context.Context) error {
	_ = wait.PollUntilContextCancel(ctx, selfCheckInterval, false, func(ctx context.Context) (bool, error) {
		c.run(ctx)
		return false, nil
	}) // It fails only when the process ends.
	return nil
}

// run updates the gauge, and logs a result that differs from the previous one.
func (c *selfCheck) run(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, selfCheckTimeout)
	defer cancel()
	detail, err := c.find(ctx)
	message := "the installation has a problem"
	switch {
	case err != nil:
		message, detail = "the installation cannot be checked", err.Error()
		c.gauge.Reset()
	case detail != "":
		c.gauge.WithLabelValues().Set(1)
	default:
		message = "the installation passes the check again"
		c.gauge.WithLabelValues().Set(0)
	}
	if detail != c.logged {
		c.logged = detail
		c.log.Info(message, "detail", secretInPath.ReplaceAllString(detail, "/SECRET/"))
	}
}

// probeWebhooks creates an invalidAutoScaler as a dry run. It uses a server-side apply, because RBAC can limit
// that to one name, unlike a plain create.
func probeWebhooks(ctx context.Context, c client.Client, namespace string) error {
	probe := invalidAutoScaler(namespace, probeName)
	probe.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("AutoScaler"))
	manifest, err := json.Marshal(probe)
	if err != nil {
		return err
	}
	return c.Patch(ctx, probe, client.RawPatch(types.ApplyPatchType, manifest), client.FieldOwner(probeName), client.DryRunAll)
}

// webhookProblem interprets the response to creating an invalidAutoScaler.
func webhookProblem(response error) (string, error) {
	switch {
	case response == nil:
		return "the API server admits an invalid AutoScaler, so it does not call the webhook or ignores its failure", nil
	case ownFailedCall.MatchString(response.Error()):
		return response.Error(), nil
	case ownDenial.MatchString(response.Error()):
		return "", nil
	}
	return "", fmt.Errorf("creating an AutoScaler as a server-side dry run: %w", response)
}

// guardProblem finds out whether the cluster has gained MutatingAdmissionPolicies since the chart was rendered.
func guardProblem(ctx context.Context, cached client.Reader, admissionAPI rest.Interface, name string) (string, error) {
	var configuration admissionv1.ValidatingWebhookConfiguration
	if err := cached.Get(ctx, client.ObjectKey{Name: name}, &configuration); err != nil || configuration.Annotations[fallbackAnnotation] == "" {
		return "", err
	}
	var served metav1.APIResourceList
	if err := admissionAPI.Get().Do(ctx).Into(&served); err != nil {
		return "", fmt.Errorf("discovering the kinds of admission policies: %w", err)
	}
	if !slices.ContainsFunc(served.APIResources, func(r metav1.APIResource) bool { return r.Kind == "MutatingAdmissionPolicy" }) {
		return "", nil
	}
	return "the cluster can keep replica counts during deploys, but the guard was installed for an older Kubernetes; run helm upgrade with the same values", nil
}
