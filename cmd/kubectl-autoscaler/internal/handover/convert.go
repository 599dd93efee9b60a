package handover

import (
	"context"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

// settings are the flags that shape a draft.
type settings struct {
	// endpoint is the Prometheus endpoint of the drafted MetricProfiles.
	endpoint string
	// useProfiles reads an HPA's metrics from Prometheus instead of the metrics APIs.
	useProfiles bool
}

// result is the outcome for a whole input.
type result struct {
	drafts []*draft
	// failures say what could not be read or converted, and why.
	failures []string
	// unrendered is that of the input.
	unrendered []string
	// generated counts the HPAs that were skipped because their ScaledObject is in the input.
	generated int
}

type objectKey struct{ namespace, name string }

func convertAll(ctx context.Context, in input, with settings) *result {
	r := &result{failures: slices.Clone(in.unreadable), unrendered: in.unrendered}
	scaledObjects := map[objectKey]bool{}
	for _, s := range in.sources {
		if s.GetKind() == kindScaledObject {
			scaledObjects[objectKey{s.GetNamespace(), s.GetName()}] = true
		}
	}
	for _, s := range in.sources {
		owner := metav1.GetControllerOf(s)
		if s.GetKind() == kindHPA && owner != nil && owner.Kind == kindScaledObject && scaledObjects[objectKey{s.GetNamespace(), owner.Name}] {
			r.generated++
			continue
		}
		if ctx.Err() != nil {
			break
		}
		if d, err := convert(ctx, s, with); err != nil {
			r.failures = append(r.failures, s.String()+": "+cli.Escape(err.Error()))
		} else {
			r.drafts = append(r.drafts, d)
		}
	}
	noteCollisions(r.drafts)
	return r
}

// convert returns a valid draft or an error.
func convert(ctx context.Context, s source, with settings) (*draft, error) {
	if err := validateMetadata(s.Unstructured); err != nil {
		return nil, err
	}
	if s.document != nil && len(s.document.Duplicates) > 0 {
		duplicate := s.document.Duplicates[0]
		return nil, fmt.Errorf("the key %s is duplicated in line %d: remove one", duplicate.Key, duplicate.Line)
	}
	d := newDraft(s, with)
	var err error
	switch version := s.GetAPIVersion(); s.GetKind() + " " + version {
	case kindHPA + " autoscaling/v1":
		err = d.fromHPAv1()
	case kindHPA + " autoscaling/v2", kindHPA + " autoscaling/v2beta2": // the two have the same fields
		err = d.fromHPAv2()
	case kindHPA + " autoscaling/v2beta1":
		err = errors.New("no supported cluster serves autoscaling/v2beta1, which Kubernetes 1.25 removed: read the HPA from the cluster with kubectl autoscaler handover " + s.reference() + ", or rewrite it as autoscaling/v2")
	case kindScaledObject + " keda.sh/v1alpha1":
		err = d.fromScaledObject()
	case kindScaledObject + " keda.k8s.io/v1alpha1":
		err = errors.New("keda.k8s.io/v1alpha1 is the API of KEDA 1, which is not supported: rewrite the object as keda.sh/v1alpha1")
	default:
		err = fmt.Errorf("apiVersion %s is not supported: use %s", version, kinds[s.GetKind()].GroupVersion())
	}
	if err == nil {
		err = d.validate(ctx)
	}
	if err != nil {
		return nil, err
	}
	return d, nil
}

// noteCollisions finds drafts that cannot be applied together, for example those of two overlays.
func noteCollisions(drafts []*draft) {
	byName, byTarget := map[objectKey]*draft{}, map[objectKey]*draft{}
	for _, d := range drafts {
		a := d.autoScaler
		name, target := objectKey{a.Namespace, a.Name}, objectKey{a.Namespace, string(workload.KeyOf(a.Spec.TargetRef))}
		switch {
		case byName[name] != nil:
			d.note(needsReview, "The draft for %s has the same name, and one would overwrite the other. Apply only one of them, or rename this one.", byName[name].source)
		case byTarget[target] != nil:
			d.note(needsReview, "The draft for %s scales the same workload, which can have only one AutoScaler. Merge their metrics.", byTarget[target].source)
		}
		byName[name], byTarget[target] = d, d
	}
}
