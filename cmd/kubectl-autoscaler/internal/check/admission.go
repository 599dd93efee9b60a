package check

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	admissionv1 "k8s.io/api/admission/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// request returns an anonymous dry-run create request.
func request(object []byte) admission.Request {
	return admission.Request{AdmissionRequest: admissionv1.AdmissionRequest{
		Operation: admissionv1.Create, DryRun: new(true), Object: runtime.RawExtension{Raw: object},
	}}
}

func applyResponse(result admission.Response, text []byte, to *unstructured.Unstructured) error {
	if !result.Allowed {
		return &apierrors.StatusError{ErrStatus: *result.Result}
	}
	if len(result.Patches) == 0 {
		return nil
	}
	encoded, err := json.Marshal(result.Patches)
	if err != nil {
		return err
	}
	patch, err := jsonpatch.DecodePatch(encoded)
	if err != nil {
		return err
	}
	if text, err = patch.Apply(text); err != nil {
		return err
	}
	return to.UnmarshalJSON(text)
}

// addUndecodable adds nothing if the schema has reported the cause.
func (i *item) addUndecodable(err error) {
	if !i.refused {
		i.addFinding(LevelError, RuleAdmission, "", err.Error())
	}
}

// admitProfile calls the MetricProfile webhook. Without --config, any endpoint is accepted.
func (c *checker) admitProfile(ctx context.Context, i *item) {
	var p v1alpha1.MetricProfile
	if err := decode.Into(i.object.Object, &p); err != nil || i.refused && p.DecodeError != "" {
		i.addUndecodable(err)
		return
	}
	c.replace(i)
	c.admitted[i.key()] = i.Document
	v := c.profiles
	if !c.isConfigured() {
		v.Endpoints = []string{p.Spec.Endpoint}
		i.addFinding(LevelNote, RuleAdmission, "spec.endpoint", fmt.Sprintf("endpoint %q was not checked; pass the operator's configuration with --config", p.Spec.Endpoint))
	}
	warnings, err := v.ValidateCreate(ctx, &p)
	i.addErrors(RuleAdmission, err)
	i.addWarnings(RuleAdmission, warnings)
	if !i.refused {
		c.store.profiles[p.Name] = &p
	}
}

// admitAutoScaler calls the AutoScaler webhook as if all earlier objects had been created.
func (c *checker) admitAutoScaler(ctx context.Context, i *item) {
	var a v1alpha1.AutoScaler
	if err := decode.Into(i.object.Object, &a); err != nil || i.refused && a.DecodeError != "" {
		i.addUndecodable(err)
		return
	}
	c.replace(i)
	c.store.assignUID(&a)
	defer c.lendProfiles(i, &a)()
	v := c.autoscalers
	v.Kinds = c.kindsFor(i, &a)
	defer c.lendWorkload(i, &a, v.Kinds)()
	if !c.isConfigured() {
		v.MetricsAPIs = v1alpha1.MetricsAPIs{Custom: true, External: true}
		noteMetricsAPIs(i, &a)
		v.MarkPods = true
		noteMarkPods(i, &a, v.Kinds)
	}
	if c.lacksNamespace(i, &a) {
		v.Rules = nil
	}
	warnings, err := v.ValidateCreate(admission.NewContextWithRequest(ctx, request(nil)), &a)
	i.addErrors(RuleAdmission, err)
	i.addWarnings(RuleAdmission, warnings)
	c.linkHolder(ctx, i, &a)
	if a.DecodeError != "" {
		return
	}
	c.store.add(&a, i.refused, c.startTime)
	c.admitted[i.key()] = i.Document
	free := c.managers.Find(ctx, a.Namespace, targetOf(&a).key) == nil && c.store.bindings[bindingOf(&a)] == nil
	if free && !a.Spec.DryRun {
		c.store.bind(&a)
	}
}

// noteMetricsAPIs names the opt-in that each metric needs, if it is unknown whether the platform has it.
func noteMetricsAPIs(i *item, a *v1alpha1.AutoScaler) {
	for n := range a.Spec.Metrics {
		source := a.Spec.Metrics[n].SourceType()
		if key := (v1alpha1.MetricsAPIs{}).MissingFor(source); key != "" {
			i.addFinding(LevelNote, RuleAdmission, fmt.Sprintf("spec.metrics[%d]", n),
				fmt.Sprintf("a metric of type %s needs config.%s in the chart's values; pass the values with --config to check this", source, key))
		}
	}
}

// noteMarkPods says what depends on config.markPods, if it is unknown whether the platform has set it.
func noteMarkPods(i *item, a *v1alpha1.AutoScaler, kinds workload.Kinds) {
	if kind, err := kinds.Of(a.Spec.TargetRef); err == nil && a.SparesBusyPods() && kind.HonorsDeletionCost() {
		i.addFinding(LevelNote, RuleAdmission, "spec.metrics", "unless config.markPods is set in the chart's values, this workload shrinks only "+
			"while none of its pods is busy; pass the values with --config to check this")
	}
}

// replace removes an earlier object of the same name, as kubectl apply would overwrite it.
func (c *checker) replace(i *item) {
	if before, found := c.admitted[i.key()]; found {
		i.addFinding(LevelWarning, RuleSet, "metadata.name", "another object in the given files has the same name; the one that is applied last wins")
		i.findings[len(i.findings)-1].See = &before.Position
		c.store.remove(i.key())
	}
}

// linkHolder links conflict findings to the position of the workload's owner.
func (c *checker) linkHolder(ctx context.Context, i *item, a *v1alpha1.AutoScaler) {
	see, found := manifest.Position{}, false
	var manager *binding.ManagerError
	if errors.As(c.managers.Find(ctx, a.Namespace, targetOf(a).key), &manager) {
		see, found = c.managerPositions[managerKey(manager.Kind, manager.Namespace, manager.Name)]
	} else if b := c.store.bindings[bindingOf(a)]; b != nil {
		see, found = c.admitted[types.NamespacedName{Namespace: b.Namespace, Name: b.Spec.OwnerRef.Name}].Position, true
	}
	if !found {
		return
	}
	for n := range i.findings {
		f := &i.findings[n]
		about := f.Field == "spec.targetRef.name" && f.Level == LevelError || f.Field == "spec.claimPolicy" || f.Field == "spec.dryRun"
		if about && f.Rule == RuleAdmission {
			f.See = &see
			if f.Level == LevelError {
				f.Check = lint.TwoOwners
			}
		}
	}
}
