package days

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"testing"
	"time"

	promclient "github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	ctrlconfig "sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/controller/wiring"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/test/env/day"
)

// failover is the time without an operator in a restart.
const failover = 15 * time.Second

// operator runs the reconcilers as cmd/manager does, without webhooks and leader election, and keeps their events.
type operator struct {
	config *rest.Config
	stop   context.CancelFunc

	mu     sync.Mutex
	events []timedEvent
}

type timedEvent struct {
	day.Event
	time time.Time
}

// startAfter stops a running operator at once.
func (o *operator) startAfter(ctx context.Context, t *testing.T, delay time.Duration) {
	t.Helper()
	if o.stop != nil {
		o.stop()
	}
	ctx, o.stop = context.WithCancel(ctx)
	time.AfterFunc(delay, func() {
		if ctx.Err() == nil {
			assert.NoError(t, o.run(ctx))
		}
	})
}

func (o *operator) run(ctx context.Context) error {
	enabled, kindsErr := workload.NewKinds([]workload.Kind{{APIVersion: "apps/v1", Kind: "StatefulSet"}})
	noPrometheus, prometheusErr := prometheus.NewClient(nil, time.Now)
	mgr, err := manager.New(o.config, manager.Options{
		Scheme: scheme, Cache: wiring.CacheOptions(nil, toolscache.NewSharedIndexInformer),
		Metrics: metricsserver.Options{BindAddress: "0"}, Controller: ctrlconfig.Controller{SkipNameValidation: new(true)},
		MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return mapper, nil },
	})
	if err := errors.Join(kindsErr, prometheusErr, err); err != nil {
		return err
	}
	core, err := wiring.AddCore(mgr, nil, enabled, nil)
	if err != nil {
		return err
	}
	err = errors.Join(controller.AddIndexes(ctx, mgr.GetFieldIndexer()), core.AddReconcilers(wiring.ReconcilerOptions{
		Pods: corev1client.NewForConfigOrDie(o.config), Prometheus: noPrometheus, Events: o, Registry: promclient.NewRegistry(),
		Random: func() float64 { return 0.5 }, // A day's Phase moves the polls instead.
		Limits: v1alpha1.DefaultLimits, MetricsAPIs: v1alpha1.MetricsAPIs{Custom: true, External: true},
	}))
	if err != nil {
		return err
	}
	return mgr.Start(ctx)
}

// Eventf records an event of the operator.
func (o *operator) Eventf(_, _ runtime.Object, eventType, reason, _, note string, args ...any) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.events = append(o.events, timedEvent{day.Event{Type: eventType, Reason: reason, Message: fmt.Sprintf(note, args...)}, time.Now()})
}

func (o *operator) addEventsTo(result *day.Result) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, e := range o.events {
		e.At = e.time.Sub(result.Began)
		result.Events = append(result.Events, e.Event)
	}
}
