package recommend

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/handover"
	"example.com/platform/autoscale-operator/internal/tune"
)

// autoscaler is an autoscaler of any kind, expressed as an AutoScaler.
type autoscaler struct {
	object
	// declared is the AutoScaler as it is written, or the draft that would replace an HPA or a ScaledObject.
	// effective is the same with its defaults.
	declared, effective *v1alpha1.AutoScaler
	// profiles[i] belongs to metric i. It is nil if it is missing, or if the metric has another source.
	profiles []*v1alpha1.MetricProfile
	// draft and hpa are nil for an AutoScaler.
	draft *handover.Draft
	hpa   *tune.HPA
}

// skipError is the reason why an autoscaler cannot be replayed, although nothing failed.
type skipError string

func (e skipError) Error() string { return string(e) }

func skip(format string, args ...any) error { return skipError(fmt.Sprintf(format, args...)) }

// behaviorPath is where a ScaledObject has the behavior of its HPA.
var behaviorPath = []string{"spec", "advanced", "horizontalPodAutoscalerConfig", "behavior"}

func (a *analyzer) readAutoscaler(ctx context.Context, from object) (*autoscaler, error) {
	if from.GetKind() == kindAutoScaler {
		return a.inventory.readAutoScaler(ctx, from)
	}
	if owner := from.scaledObject(); owner != "" {
		return nil, skip("KEDA created this HPA and would undo a change. Ask for %s instead.", reference(kindScaledObject, owner))
	}
	draft, err := handover.Convert(ctx, from.Unstructured, a.endpoint)
	switch {
	case err != nil && from.document != nil:
		return nil, fmt.Errorf("%s: %s", from.document.Position, describeConversionError(from, err))
	case err != nil: // the cluster has accepted the object, so the limitation is ours
		return nil, skip("It cannot be replayed: %s.", describeConversionError(from, err))
	}
	converted := &autoscaler{object: from, declared: draft.AutoScaler, effective: draft.AutoScaler.DeepCopy(), draft: draft}
	converted.effective.Namespace = cmp.Or(from.GetNamespace(), metav1.NamespaceDefault)
	v1alpha1.Default(converted.effective, v1alpha1.Defaults{})
	for _, m := range draft.AutoScaler.Spec.Metrics {
		var profile *v1alpha1.MetricProfile
		if i := slices.IndexFunc(draft.Profiles, func(p *v1alpha1.MetricProfile) bool { return p.Name == m.MetricProfileRef }); i >= 0 {
			profile = draft.Profiles[i]
		}
		converted.profiles = append(converted.profiles, profile)
	}
	behavior, err := converted.hpaBehavior()
	converted.hpa = &tune.HPA{Behavior: behavior}
	return converted, err
}

// describeConversionError rewords an error of handover for a user who did not ask for an AutoScaler. An HPA's fields
// have the same names as an AutoScaler's, but a ScaledObject's do not.
func describeConversionError(from object, err error) string {
	const rejected = "the AutoScaler would be rejected: "
	if from.GetKind() == kindHPA {
		return strings.ReplaceAll(err.Error(), rejected, "")
	}
	return strings.ReplaceAll(err.Error(), rejected, "the replay converts it to an AutoScaler, which is invalid: ")
}

func (a *autoscaler) hpaBehavior() (behavior *autoscalingv2.HorizontalPodAutoscalerBehavior, err error) {
	if a.draft.HPA != nil {
		return a.draft.HPA.Spec.Behavior, nil
	}
	fields, _, err := unstructured.NestedFieldNoCopy(a.Object, behaviorPath...)
	if err == nil {
		err = convert(fields, &behavior)
	}
	return behavior, err
}

// target returns the kind and the name of the scaled object.
func (a *autoscaler) target() (schema.GroupVersionKind, string) {
	ref := a.declared.Spec.TargetRef
	apiVersion := cmp.Or(ref.APIVersion, "apps/v1")
	return schema.FromAPIVersionAndKind(apiVersion, cmp.Or(ref.Kind, "Deployment")), ref.Name
}

// convert decodes a part of an unstructured object.
func convert[T any](fields any, into *T) error {
	data, err := json.Marshal(fields)
	if err != nil {
		return err
	}
	return json.Unmarshal(data, into)
}
