package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap/zapcore"
	"k8s.io/apimachinery/pkg/util/validation"
	clientconfig "sigs.k8s.io/controller-runtime/pkg/client/config"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"example.com/platform/autoscale-operator/binding"
)

// options of the command line.
type options struct {
	config    string
	namespace string
	// watchNamespaces are sorted; empty: all.
	watchNamespaces       []string
	metricsAddress        string
	metricsSecure         bool
	probeAddress          string
	webhookPort           int
	webhookConfigurations string
	webhookClientCA       string
	certSecret            string
	certificate           string
	leaderElect           bool
	keepHPACounts         bool
	maxConcurrent         int
	gracefulShutdown      time.Duration
	shutdownDelay         time.Duration
	version               bool
	logging               zap.Options
}

func parseOptions(args []string) (*options, error) {
	o := &options{}
	flags := o.flags()
	if err := flags.Parse(args); err != nil {
		return nil, err
	}
	if rest := flags.Args(); len(rest) > 0 {
		return nil, fmt.Errorf("unexpected argument %q", rest[0])
	}
	if o.namespace == "" && !o.version {
		return nil, errors.New("--namespace is required; in a Pod, set POD_NAMESPACE from metadata.namespace")
	}
	return o, nil
}

func (o *options) flags() *flag.FlagSet {
	f := flag.NewFlagSet(binding.FieldManager, flag.ContinueOnError)
	f.SetOutput(io.Discard) // the caller prints errors
	f.StringVar(&o.config, "config", "/etc/autoscale-operator/config.yaml", "path of the configuration file; see docs/reference/configuration.md")
	f.StringVar(&o.namespace, "namespace", os.Getenv("POD_NAMESPACE"), "the operator's own namespace, which contains its lease and its certificate; defaults to $POD_NAMESPACE")
	f.Func("watch-namespaces", "comma-separated list of the namespaces to manage; all namespaces if empty", func(value string) (err error) {
		o.watchNamespaces, err = splitNamespaces(value)
		return err
	})
	f.StringVar(&o.metricsAddress, "metrics-bind-address", ":8443", `address on which to serve /metrics; "0" disables it`)
	f.BoolVar(&o.metricsSecure, "metrics-secure", true, "serve metrics over HTTPS with the webhooks' certificate, and only to accounts that are authorized to get /metrics")
	f.StringVar(&o.probeAddress, "health-probe-bind-address", ":8081", "address on which to serve /healthz and /readyz")
	f.IntVar(&o.webhookPort, "webhook-port", 9443, "port on which to serve the admission webhooks")
	f.StringVar(&o.webhookConfigurations, "webhook-configurations", binding.FieldManager, "name of the operator's ValidatingWebhookConfiguration and MutatingWebhookConfiguration; only the paths in them are served")
	f.StringVar(&o.webhookClientCA, "webhook-client-ca", "", "file with the CA of the API server's client certificate; if set, webhook requests must present such a certificate")
	f.StringVar(&o.certSecret, "cert-secret", "autoscale-operator-serving-cert", "name of the Secret in the operator's namespace that contains the serving certificate: tls.crt, tls.key and, optionally, ca.crt")
	f.StringVar(&o.certificate, "certificate", "", "name of the cert-manager Certificate for --cert-secret; its conditions are reported while the Secret has no valid certificate")
	f.BoolVar(&o.leaderElect, "leader-elect", true, "let only one replica scale at a time; required if you run more than one")
	f.BoolVar(&o.keepHPACounts, "keep-hpa-counts", false, "tell the guard which workloads an HPA scales; the chart's guard.keepHPACounts sets this")
	f.IntVar(&o.maxConcurrent, "max-concurrent-reconciles", 16, "number of running AutoScalers that may write to the API server at the same time; one namespace gets at most half")
	f.DurationVar(&o.gracefulShutdown, "graceful-shutdown-timeout", 20*time.Second, "how long to wait for running evaluations to finish at shutdown")
	f.DurationVar(&o.shutdownDelay, "shutdown-delay", 5*time.Second, "how long to keep serving after a termination signal, so that the Service can stop routing to this replica")
	f.BoolVar(&o.version, "version", false, "print the version and exit")
	clientconfig.RegisterFlags(f)
	// Stack traces do not explain errors of the API server.
	o.logging.StacktraceLevel = zapcore.PanicLevel
	o.logging.BindFlags(f)
	return f
}

func usage() string {
	var text strings.Builder
	f := (&options{}).flags()
	f.SetOutput(&text)
	fmt.Fprintf(&text, "Usage of %s:\n", binding.FieldManager)
	f.PrintDefaults()
	return text.String()
}

func splitNamespaces(value string) ([]string, error) {
	if strings.TrimSpace(value) == "" {
		return nil, nil
	}
	list := strings.Split(value, ",")
	for i := range list {
		list[i] = strings.TrimSpace(list[i])
		if problems := validation.IsDNS1123Label(list[i]); len(problems) > 0 {
			return nil, fmt.Errorf("%q is not a namespace: %s", list[i], strings.Join(problems, "; "))
		}
	}
	slices.Sort(list)
	return slices.Compact(list), nil
}

func describeNamespaces(list []string) string {
	switch len(list) {
	case 0:
		return "all namespaces"
	case 1:
		return "namespace " + list[0]
	}
	return "namespaces " + strings.Join(list, ", ")
}
