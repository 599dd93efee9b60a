// Package convert drafts AutoScalers to replace HPAs and ScaledObjects. It does no input or output.
//
// It keeps two promises: a draft passes validation or is not returned, and every setting of the
// source is either translated or named in a note.
package convert

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
)

// Settings are the flags that shape a draft.
type Settings struct {
	// Endpoint is the Prometheus endpoint of the drafted MetricProfiles.
	Endpoint string
	// UseProfiles reads an HPA's metrics from Prometheus instead of the metrics APIs.
	UseProfiles bool
	// Neighbors are the input's other objects. Complete looks for workloads and Flagger Canaries among them.
	Neighbors []*unstructured.Unstructured
}

// Complete is One, and also follows what other tools do with the source and its workload. Its draft is the one to apply.
// adjust may be nil. It changes the settings before a downscaler's schedules are derived from them.
func Complete(ctx context.Context, s input.Object, with Settings, adjust func(*v1alpha1.AutoScaler) error) (*Draft, error) {
	canary := with.canaryOf(s)
	if canary != nil {
		s = forPrimary(s, canary)
	}
	d, err := One(ctx, s, with)
	if err == nil && adjust != nil {
		err = adjust(d.AutoScaler)
	}
	if err != nil {
		return nil, err
	}
	if canary != nil {
		d.noteCanary(canary)
	}
	d.followDownscaler()
	d.noteManifestZero()
	return d, nil
}

// One returns a valid draft of what the source itself says, or an error.
func One(ctx context.Context, s input.Object, with Settings) (*Draft, error) {
	const unsubstituted = "it contains the variable %s, so pipe the substituted manifest to -f -"
	if variable := cmp.Or(findVariable(s.GetName()), findVariable(s.GetNamespace()), findVariable(s.WorkloadName())); variable != "" {
		return nil, fmt.Errorf(unsubstituted, variable)
	}
	d, err := translate(ctx, s, with)
	switch variable := findVariable(s.Object["spec"]); {
	case variable == "":
	case err != nil:
		return nil, fmt.Errorf(unsubstituted+"; as it is, %w", variable, err)
	default:
		d.note(NeedsReview, "The source contains the variable %s, which the draft treats as text. Pipe the substituted manifest to -f -, unless your tooling substitutes it in the draft too.", variable)
	}
	return d, err
}

func translate(ctx context.Context, s input.Object, with Settings) (*Draft, error) {
	if err := decode.Metadata(s.Unstructured); err != nil {
		return nil, err
	}
	if s.Document != nil && len(s.Document.Duplicates) > 0 {
		duplicate := s.Document.Duplicates[0]
		return nil, fmt.Errorf("the key %s is duplicated in line %d: remove one", duplicate.Key, duplicate.Line)
	}
	d := newDraft(s, with)
	var err error
	switch version := s.GetAPIVersion(); s.GetKind() + " " + version {
	case input.KindHPA + " autoscaling/v1":
		err = d.fromHPAv1()
	case input.KindHPA + " autoscaling/v2", input.KindHPA + " autoscaling/v2beta2": // the two have the same fields
		err = d.fromHPAv2()
	case input.KindHPA + " autoscaling/v2beta1":
		err = errors.New("no supported cluster serves autoscaling/v2beta1, which Kubernetes 1.25 removed: read the HPA from the cluster with kubectl autoscaler handover " + s.Reference() + ", or rewrite it as autoscaling/v2")
	case input.KindScaledObject + " keda.sh/v1alpha1":
		err = d.fromScaledObject()
	case input.KindScaledObject + " keda.k8s.io/v1alpha1":
		err = errors.New("keda.k8s.io/v1alpha1 is the API of KEDA 1, which is not supported: rewrite the object as keda.sh/v1alpha1")
	default:
		err = fmt.Errorf("apiVersion %s is not supported: use %s", version, input.KindNamed(s.GetKind()).GroupVersion())
	}
	if err == nil {
		err = d.Validate(ctx)
	}
	if err != nil {
		return nil, err
	}
	if s.Document != nil && s.Document.LacksPatches {
		d.note(NeedsReview, "The source's kustomization could not be rendered, so the draft lacks its patches. Pipe the output of kubectl kustomize to -f -.")
	}
	return d, nil
}
