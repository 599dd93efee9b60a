//go:build integration

// Package integration tests the operator's code on a real API server.
package integration

import (
	"context"
	"errors"
	"net/http"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.uber.org/zap/zapcore"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	ctrlwebhook "sigs.k8s.io/controller-runtime/pkg/webhook"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/webhook"
)

var (
	environment *env.Env
	// admin is in the break-glass group, so it bypasses the guard.
	admin client.WithWatch
)

func TestMain(m *testing.M) {
	log.SetLogger(zap.New(zap.WriteTo(os.Stderr), zap.UseDevMode(true), zap.Level(zapcore.ErrorLevel)))
	env.Main(m, func(e *env.Env) error { return prepare(context.Background(), e) }, env.Webhooks(), env.Guard(), env.TargetKinds())
}

// prepare serves the operator's webhooks from this process.
func prepare(ctx context.Context, e *env.Env) (err error) {
	environment = e
	admin, err = client.NewWithWatch(e.UserConfig("admin", "system:masters", "autoscale.example.com:break-glass"), client.Options{Scheme: env.Scheme})
	if err != nil {
		return err
	}
	if err := controller.AddIndexes(ctx, indexes); err != nil {
		return err
	}
	if err := serveWebhooks(ctx); err != nil {
		return err
	}
	return exemptNamespaces(ctx)
}

// serveWebhooks simulates two webhook replicas, each with its own arbiter.
func serveWebhooks(ctx context.Context) error {
	operator, err := client.NewWithWatch(environment.Operator, client.Options{Scheme: env.Scheme})
	if err != nil {
		return err
	}
	cached := indexed(operator)
	managers, err := binding.NewManagers(binding.ManagersOptions{Cached: cached, Live: operator})
	if err != nil {
		return err
	}
	replica := func() http.Handler {
		return admission.WithValidator(env.Scheme, &webhook.AutoScalerValidator{
			Cached: cached, Live: operator, Managers: managers, Limits: v1alpha1.DefaultLimits, FieldManager: binding.FieldManager,
			Arbiter: binding.NewArbiter(binding.ArbiterOptions{Live: operator, Writer: operator, Clock: clock.RealClock{}, Managers: managers, IsValid: spec.IsValid}),
		})
	}
	server := ctrlwebhook.NewServer(ctrlwebhook.Options{Host: install.WebhookHost, Port: environment.WebhookPort, CertDir: environment.WebhookCertDir})
	// As in the operator, a webhook call reads no configuration from the API server.
	validating, mutating, err := webhookConfigurations(ctx)
	if err != nil {
		return err
	}
	authenticator := webhook.NewAuthenticator(fake.NewClientBuilder().WithObjects(validating, mutating).Build(), validating.Name, false)
	for path, hook := range map[string]http.Handler{
		webhook.AutoScalerPath:    &replicas{handlers: []http.Handler{replica(), replica()}},
		webhook.DefaulterPath:     &replicas{handlers: []http.Handler{&admission.Webhook{Handler: admission.HandlerFunc(setDefaults)}}},
		webhook.MetricProfilePath: admission.WithValidator(env.Scheme, &webhook.MetricProfileValidator{Endpoints: []string{"main"}, Cached: cached}),
	} {
		server.Register("/{secret}"+path, authenticator.Handler(hook))
	}
	go func() { utilruntime.Must(server.Start(ctx)) }()
	return nil
}

func webhookConfigurations(ctx context.Context) (*admissionv1.ValidatingWebhookConfiguration, *admissionv1.MutatingWebhookConfiguration, error) {
	key := client.ObjectKey{Name: "autoscale-operator"}
	validating, mutating := &admissionv1.ValidatingWebhookConfiguration{}, &admissionv1.MutatingWebhookConfiguration{}
	return validating, mutating, errors.Join(admin.Get(ctx, key, validating), admin.Get(ctx, key, mutating))
}

// platformDefaults are nil unless a test sets them.
var platformDefaults atomic.Pointer[v1alpha1.Defaults]

func setDefaults(ctx context.Context, req admission.Request) admission.Response {
	defaulter := webhook.AutoScalerDefaulter{Defaults: ptr.Deref(platformDefaults.Load(), v1alpha1.Defaults{})}
	return defaulter.Handle(ctx, req)
}

// replicas serves requests round-robin unless operatorDown is set.
type replicas struct {
	handlers []http.Handler
	next     atomic.Uint32
}

var operatorDown atomic.Bool

func (s *replicas) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if operatorDown.Load() {
		panic(http.ErrAbortHandler)
	}
	s.handlers[int(s.next.Add(1))%len(s.handlers)].ServeHTTP(w, r)
}

// withoutWebhooks labels a namespace where tests can store objects that admission would reject.
const withoutWebhooks = "test-without-webhooks"

// exemptNamespaces disables the webhooks in namespaces labeled withoutWebhooks and waits for the
// change to take effect.
func exemptNamespaces(ctx context.Context) error {
	validating, mutating, err := webhookConfigurations(ctx)
	if err != nil {
		return err
	}
	others := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
		{Key: withoutWebhooks, Operator: metav1.LabelSelectorOpDoesNotExist},
	}}
	for i := range validating.Webhooks {
		validating.Webhooks[i].NamespaceSelector = others
	}
	for i := range mutating.Webhooks {
		mutating.Webhooks[i].NamespaceSelector = others
	}
	for _, c := range []client.Object{validating, mutating} {
		if err := admin.Update(ctx, c); err != nil {
			return err
		}
	}
	exempt := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "exempt", Labels: map[string]string{withoutWebhooks: "true"}}}
	if err := admin.Create(ctx, exempt); err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, 30*time.Second, true, func(ctx context.Context) (bool, error) {
		return tryInvalidSchedule(ctx, exempt.Name) == nil && tryInvalidSchedule(ctx, metav1.NamespaceDefault) != nil, nil
	})
}

// tryInvalidSchedule dry-runs the creation of an AutoScaler that only the webhook rejects.
func tryInvalidSchedule(ctx context.Context, namespace string) error {
	a := builders.MakeAutoScaler(namespace, "probe").Obj()
	a.Spec.Schedules = []v1alpha1.Schedule{unparsable}
	return admin.Create(ctx, a, client.DryRunAll)
}

// enableWebhooks turns admission on in a namespace that began without it.
func (h *harness) enableWebhooks() {
	h.Helper()
	var ns corev1.Namespace
	require.NoError(h, admin.Get(h.Context(), client.ObjectKey{Name: h.namespace}, &ns))
	delete(ns.Labels, withoutWebhooks)
	h.update(&ns)
	require.Eventually(h, func() bool { return tryInvalidSchedule(h.Context(), h.namespace) != nil },
		20*time.Second, 50*time.Millisecond, "the webhooks did not take effect")
}
