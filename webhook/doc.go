// Package webhook decides whether an object may be stored.
//
//   - [AutoScalerValidator] refuses invalid AutoScalers and a second one for the same workload.
//   - [AutoScalerDefaulter] sets the platform's defaults.
//   - [MetricProfileValidator] refuses invalid MetricProfiles.
//   - [StallBreaker] sheds part of a burst when the API server has no seat left for the operator.
//
// `kubectl scale` is refused by the API server itself, with the ValidatingAdmissionPolicies in the chart's
// templates/guard.yaml. The chart registers these webhooks in templates/webhooks.yaml.
package webhook

import (
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// Paths of the webhooks, after the secret first part that the chart generates.
const (
	DefaulterPath     = "/mutate-autoscale-example-com-v1alpha1-autoscaler"
	AutoScalerPath    = "/validate-autoscale-example-com-v1alpha1-autoscaler"
	MetricProfilePath = "/validate-autoscale-example-com-v1alpha1-metricprofile"
)

// SetupWithManager registers the webhooks, which are served on every replica.
func SetupWithManager(mgr ctrl.Manager, authenticator *Authenticator, autoscalers *AutoScalerValidator, profiles *MetricProfileValidator) {
	for path, hook := range map[string]*admission.Webhook{
		DefaulterPath:     {Handler: &AutoScalerDefaulter{Defaults: autoscalers.Defaults}},
		AutoScalerPath:    admission.WithValidator(mgr.GetScheme(), autoscalers),
		MetricProfilePath: admission.WithValidator(mgr.GetScheme(), profiles),
	} {
		mgr.GetWebhookServer().Register("/{secret}"+path, authenticator.Handler(hook))
	}
}

// invalidError returns the API server's usual error for an invalid object.
func invalidError(kind, name string, errs field.ErrorList) error {
	return apierrors.NewInvalid(v1alpha1.GroupVersion.WithKind(kind).GroupKind(), name, errs)
}

// newErrors returns the errors that the stored object does not have: an update may keep an error, but
// not add one.
func newErrors(errs, stored field.ErrorList) field.ErrorList {
	return slices.DeleteFunc(errs, func(err *field.Error) bool {
		return slices.ContainsFunc(stored, func(known *field.Error) bool { return known.Error() == err.Error() })
	})
}
