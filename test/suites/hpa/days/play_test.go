package days

import (
	"context"
	"flag"
	"fmt"
	"regexp"
	"runtime/debug"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/test/env/day"
	"example.com/platform/autoscale-operator/test/env/metricsapi"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

var timelines = flag.Bool("timelines", false, "log the timelines of the days that pass, too")

// shutdownTime lets every goroutine end, since a bubble's clock stops when its test returns.
const shutdownTime = 5 * time.Minute

func TestMain(m *testing.M) {
	utilruntime.ErrorHandlers = nil //nolint:reassign // one of them sleeps until a time from outside the bubble
	klog.SetLoggerWithOptions(logr.Discard(), klog.ContextualLogger(true))
	log.SetLogger(logr.Discard())
	debug.SetGCPercent(800) // The heap is small, and nearly all of it is garbage.
	m.Run()
}

// playAll plays and judges named days.
func playAll(t *testing.T, days []day.Day) {
	t.Helper()
	for _, d := range days {
		t.Run(d.Name, func(t *testing.T) {
			t.Parallel()
			ours, hpa := playBoth(t, d, "")
			d.Judge(t, ours, hpa)
		})
	}
}

// playBoth plays a day under each autoscaler, and prints it if the test fails. The command that repeats the test needs
// the environment.
func playBoth(t *testing.T, d day.Day, environment string) (ours, hpa *day.Result) {
	t.Helper()
	t.Cleanup(func() {
		if t.Failed() || *timelines {
			pattern := strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "'", ".")
			command := fmt.Sprintf("%s RUN='^%s$' make test-days", environment, pattern)
			t.Logf("%s\n\nAutoScaler:\n%s\n\nHPA:\n%s\n\nTo repeat it: %s", d, ours, hpa, strings.TrimSpace(command))
		}
		// A finished parallel test keeps this function, and a result keeps its whole cluster in memory.
		ours, hpa = nil, nil
	})
	return play(t, d, day.MetricsAPI), play(t, d, day.HPA)
}

// play plays a day under one autoscaler, in a cluster and a bubble of its own.
func play(t *testing.T, d day.Day, scaler day.Scaler) (result *day.Result) {
	t.Helper()
	var playErr error
	synctest.Test(t, func(t *testing.T) {
		defer pass(shutdownTime)
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		server := newAPIServer(t)
		model, err := podmodel.StartWithoutServers(ctx, server.config("kubelet", watchLag{}), podmodel.Options{Tick: time.Second})
		require.NoError(t, err)
		defer model.Stop()
		server.metrics = metricsapi.Handler(model)
		startWorkloadControllers(ctx, t, server.config("controllers", watchLag{pods: d.Lag.Status, others: d.Lag.Spec}), d.Kind)
		config := server.config("autoscaler", watchLag{d.Lag.Watch, d.Lag.Watch})
		ours := &operator{config: config}
		if scaler == day.HPA {
			startHPAController(ctx, t, config)
		} else {
			ours.startAfter(ctx, t, 0)
		}
		person, err := client.NewWithWatch(server.config("person", watchLag{}), client.Options{Scheme: scheme, Mapper: mapper})
		require.NoError(t, err)
		result, playErr = d.Play(ctx, day.Cluster{
			Client: person, Model: model, Namespace: namespace,
			// Names decide the order of requests. With one name, the sides differ only in what the autoscalers do.
			Workload:   string(day.MetricsAPI),
			SetTrouble: server.setTrouble, RestartOperator: func() { ours.startAfter(ctx, t, failover) },
		}, scaler)
		ours.addEventsTo(result)
	})
	assert.NoError(t, playErr, "under %s", scaler)
	require.NotEmpty(t, result.Timeline)
	return result
}
