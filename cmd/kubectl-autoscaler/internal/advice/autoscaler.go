package advice

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
	"example.com/platform/autoscale-operator/replay/tune"
)

// autoscaler is an autoscaler of any kind, expressed as an AutoScaler.
type autoscaler struct {
	input.Object
	// declared is the AutoScaler as it is written, or the draft that would replace an HPA or a ScaledObject.
	// effective is the same with its defaults.
	declared, effective *v1alpha1.AutoScaler
	// profiles[i] belongs to metric i. It is nil if it is missing, or if the metric has another source.
	profiles []*v1alpha1.MetricProfile
	// draft and hpa are nil for an AutoScaler.
	draft *convert.Draft
	hpa   *tune.HPA
}

func (a *analyzer) readAutoscaler(ctx context.Context, from input.Object) (*autoscaler, error) {
	if from.GetKind() == input.KindAutoScaler {
		read, err := a.Inventory.ReadAutoScaler(ctx, from)
		if err != nil {
			return nil, err
		}
		return &autoscaler{Object: from, declared: read.Declared, effective: read.Effective, profiles: read.Profiles}, nil
	}
	if owner := from.ScaledObject(); owner != "" {
		return nil, skip("KEDA created this HPA and would undo a change. Ask for %s instead.", input.Reference(input.KindScaledObject, owner))
	}
	draft, err := convert.One(ctx, input.Object{Unstructured: from.Unstructured}, convert.Settings{Endpoint: a.Endpoint})
	switch {
	case err != nil && from.Document != nil:
		return nil, fmt.Errorf("%s: %s", decode.PositionOf(from.Document, err), describeConversionError(from, err))
	case err != nil: // the cluster has accepted the object, so the limitation is ours
		return nil, skip("It cannot be replayed: %s.", describeConversionError(from, err))
	}
	converted := &autoscaler{Object: from, declared: draft.AutoScaler, effective: draft.AutoScaler.DeepCopy(), draft: draft}
	converted.effective.Namespace = cmp.Or(from.GetNamespace(), metav1.NamespaceDefault)
	v1alpha1.Default(converted.effective, v1alpha1.Defaults{})
	for _, m := range draft.AutoScaler.Spec.Metrics {
		var profile *v1alpha1.MetricProfile
		if i := slices.IndexFunc(draft.Profiles, func(p *v1alpha1.MetricProfile) bool { return p.Name == m.MetricProfileRef }); i >= 0 {
			profile = draft.Profiles[i]
		}
		converted.profiles = append(converted.profiles, profile)
	}
	converted.hpa = &tune.HPA{Behavior: draft.Behavior}
	return converted, nil
}

// describeConversionError rewords an error of handover for a user who did not ask for an AutoScaler. An HPA's fields
// have the same names as an AutoScaler's, but a ScaledObject's do not.
func describeConversionError(from input.Object, err error) string {
	rejection, isRejected := errors.AsType[*convert.RejectionError](err)
	if !isRejected {
		return err.Error()
	}
	prefix := "the replay converts it to an AutoScaler, which is invalid: "
	if from.GetKind() == input.KindHPA {
		prefix = ""
	}
	return strings.Replace(err.Error(), rejection.Error(), rejection.Describe(prefix), 1) // err may wrap it
}

// describeTypos has a sentence for each unknown field of an HPA or a ScaledObject in a file. In a cluster, such a
// field is newer than the plugin.
func (a *autoscaler) describeTypos() []string {
	if a.draft == nil || a.Document == nil {
		return nil
	}
	var sentences []string
	for _, path := range a.draft.UnknownFields {
		sentences = append(sentences, fmt.Sprintf("The manifest has an unknown field %q, which is ignored. Check its spelling and indentation.", path))
	}
	return sentences
}

// target returns the kind and the name of the scaled object.
func (a *autoscaler) target() (schema.GroupVersionKind, string) {
	ref := a.declared.Spec.TargetRef
	apiVersion := cmp.Or(ref.APIVersion, "apps/v1")
	return schema.FromAPIVersionAndKind(apiVersion, cmp.Or(ref.Kind, "Deployment")), ref.Name
}
