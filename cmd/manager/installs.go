package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/controller/wiring"
)

// watchAnnotation of an install's ValidatingWebhookConfiguration has the namespaces that it watches,
// separated by commas, or allNamespaces.
const (
	watchAnnotation = "autoscale.example.com/watch-namespaces"
	allNamespaces   = "*"
)

const installCheckInterval = time.Minute

// overlapError reports an older install for some of the same namespaces, or in the same namespace.
type overlapError struct {
	other *admissionv1.ValidatingWebhookConfiguration
	// watched are the namespaces that both watch; empty: both run in the namespace own.
	watched, own string
}

func (e *overlapError) Error() string {
	other := "ValidatingWebhookConfiguration " + e.other.Name
	if release := e.other.Annotations["meta.helm.sh/release-name"]; release != "" {
		other = fmt.Sprintf("Helm release %s in namespace %s", release, e.other.Annotations["meta.helm.sh/release-namespace"])
	}
	const replace = "replace the other as in docs/getting-started/install.md#an-installation-already-exists, which keeps your AutoScalers"
	if e.watched == "" {
		return fmt.Sprintf("another autoscale-operator runs in namespace %s (%s); install this one into another namespace, or %s", e.own, other, replace)
	}
	return fmt.Sprintf("another autoscale-operator watches %s (%s); set watchNamespaces of both so that they do not overlap, or %s", e.watched, other, replace)
}

// checkInstalls returns an *overlapError if an older install overlaps with this one.
func checkInstalls(ctx context.Context, reader client.Reader, o *options) error {
	var all admissionv1.ValidatingWebhookConfigurationList
	if err := reader.List(ctx, &all); err != nil {
		return fmt.Errorf("listing the installations of the operator: %w", err)
	}
	return findOverlap(all.Items, o)
}

// findOverlap compares this install with the older ones, so that exactly one of two runs.
func findOverlap(all []admissionv1.ValidatingWebhookConfiguration, o *options) error {
	slices.SortFunc(all, func(a, b admissionv1.ValidatingWebhookConfiguration) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	for i := range all {
		value, isInstall := all[i].Annotations[watchAnnotation]
		switch {
		case isOwn(&all[i], o):
			return nil
		case !isInstall:
			continue
		}
		var watched []string
		if value != allNamespaces {
			watched, _ = splitNamespaces(value) // an invalid list counts as all namespaces
		}
		if intersect(watched, o.watchNamespaces) {
			return &overlapError{other: &all[i], watched: describeNamespaces(watched)}
		}
		if slices.ContainsFunc(all[i].Webhooks, func(w admissionv1.ValidatingWebhook) bool { return servedFrom(w, o.namespace) }) {
			return &overlapError{other: &all[i], own: o.namespace}
		}
	}
	return nil
}

// isOwn reports whether a configuration has the name that this process was given, and its webhooks are not
// served from another namespace.
func isOwn(c *admissionv1.ValidatingWebhookConfiguration, o *options) bool {
	return c.Name == o.webhookConfigurations && !slices.ContainsFunc(c.Webhooks, func(w admissionv1.ValidatingWebhook) bool {
		return w.ClientConfig.Service != nil && !servedFrom(w, o.namespace)
	})
}

func servedFrom(w admissionv1.ValidatingWebhook, namespace string) bool {
	return w.ClientConfig.Service != nil && w.ClientConfig.Service.Namespace == namespace
}

// intersect treats an empty list as all namespaces.
func intersect(a, b []string) bool {
	return len(a) == 0 || len(b) == 0 || slices.ContainsFunc(a, func(name string) bool { return slices.Contains(b, name) })
}

// addInstallCheck repeats the check, because an older install may be changed. The process ends on an
// overlap.
func (p *operator) addInstallCheck() error {
	return p.mgr.Add(wiring.NonLeaderRunnable(func(ctx context.Context) error {
		err := wait.PollUntilContextCancel(ctx, installCheckInterval, false, func(ctx context.Context) (bool, error) {
			err := checkInstalls(ctx, p.mgr.GetAPIReader(), p.options)
			if errors.As(err, new(*overlapError)) {
				return false, err
			}
			if err != nil {
				ctrl.Log.Error(err, "checking for other installations again in a minute")
			}
			return false, nil
		})
		if ctx.Err() != nil {
			return nil //nolint:nilerr // the process ends
		}
		return err
	}))
}
