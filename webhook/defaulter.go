package webhook

import (
	"context"
	"encoding/json"
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// AutoScalerDefaulter stores the platform's defaults in new AutoScalers, so that later changes of the
// defaults do not affect them.
//
// controller-runtime's Defaulter would return the whole Go struct, in which a missing required field is 0
// or "", so that the schema no longer reports it.
type AutoScalerDefaulter struct {
	Defaults v1alpha1.Defaults
}

// Handle implements admission.Handler.
func (d *AutoScalerDefaulter) Handle(_ context.Context, req admission.Request) admission.Response {
	object := decodeRaw(req.Object.Raw)
	if object == nil || object.deleted {
		return admission.Allowed("") // the schema reports errors
	}
	// This is the only webhook that runs before the schema, whose errors do not say how to write a number.
	if errs := v1alpha1.UnquotedFractions(object.specJSON); len(errs) > 0 {
		status := apierrors.NewInvalid(v1alpha1.GroupVersion.WithKind("AutoScaler").GroupKind(), req.Name, errs).Status()
		response := admission.Denied("")
		response.Result = &status
		return response
	}
	defaults, err := d.platformDefaults()
	if err != nil {
		return admission.Errored(http.StatusInternalServerError, err)
	}
	if old := decodeRaw(req.OldObject.Raw); old != nil {
		defaults = old.defaultsForUpdate(object.spec, defaults)
		old.dropOverridingPolicies(object.spec)
	}
	object.spec.setDefaults(defaults)
	before, after, err := object.encodeChange()
	if err != nil {
		return admission.Errored(http.StatusInternalServerError, err)
	}
	warnings := formatEach(warnInvalidNumber, v1alpha1.NumberHints(object.specJSON))
	return admission.PatchResponseFromRaw(before, after).WithWarnings(warnings...)
}

// platformDefaults returns the fields that are stored in an AutoScaler that sets none of them.
func (d *AutoScalerDefaulter) platformDefaults() (rawFields, error) {
	var a v1alpha1.AutoScaler
	v1alpha1.Default(&a, d.Defaults)
	behavior, err := runtime.DefaultUnstructuredConverter.ToUnstructured(a.Spec.Behavior)
	return rawFields{"pollIntervalSeconds": a.Spec.PollIntervalSeconds, "claimPolicy": a.Spec.ClaimPolicy, behaviorField: behavior}, err
}

// encodeChange returns the spec as it was sent and as it is now, each in an object of its own.
func (o *rawAutoScaler) encodeChange() (before, after []byte, err error) {
	if before, err = json.Marshal(map[string]json.RawMessage{"spec": o.specJSON}); err != nil {
		return nil, nil, err
	}
	after, err = json.Marshal(map[string]rawFields{"spec": o.spec})
	return before, after, err
}
