package check

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// checkCounts looks in the cluster for the AutoScalers of the workloads that set their count. It goes by the survey, since
// Kustomize may change a name, a namespace or the count, and returns the items of the workloads that only the survey has.
func (s *server) checkCounts(ctx context.Context, r *repository, files *contents, items []*item) []*item {
	admitted := sets.New(files.admitted...)
	unmatched := map[*manifest.Document]*item{}
	for _, i := range items {
		if i.unmatched != nil {
			unmatched[i.Document] = i
		}
	}
	var added []*item
	for _, d := range files.surveyed {
		i := unmatched[d]
		if d.Origin != nil && !admitted.Has(d) {
			i = r.renderedCount(d)
		}
		if i == nil || d.Rendering().Chart != "" {
			continue
		}
		if unmatched[d] == nil {
			added = append(added, i)
		}
		if err := checkSendable(d); err != nil {
			s.skip(i, err.Error())
			continue
		}
		s.checkReplicas(ctx, r.linter, i)
	}
	return added
}

// renderedCount returns an item for a rendered workload that sets its count, and otherwise nil.
func (r *repository) renderedCount(d *manifest.Document) *item {
	kind, isWorkload := r.targetKinds.Find(d.Object.GroupVersionKind().GroupKind())
	if !isWorkload || !r.linter.AppliesCount(d) {
		return nil
	}
	object := d.Object.DeepCopy()
	if object.GetNamespace() == "" {
		namespace, _ := r.defaultNamespace() // the kubeconfig has already been loaded
		object.SetNamespace(namespace)
	}
	return &item{Document: d, object: object, name: title(object), unmatched: &workloadDocument{d, kind}}
}

// checkReplicas notes the replica count in a manifest if the workload's AutoScaler is only in the cluster. An account
// that may not list AutoScalers still passes.
func (s *server) checkReplicas(ctx context.Context, linter *lint.Linter, i *item) {
	d, id := i.unmatched, i.unmatched.id()
	id.namespace = i.object.GetNamespace()
	all, listed := s.autoScalers[id.namespace]
	if !listed {
		var err error
		if all, err = s.listAutoScalers(ctx, id.namespace); err != nil {
			s.listErrors[id.namespace] = err
			i.addFinding(LevelNote, RuleServer, d.kind.ReplicasField(), "whether an AutoScaler owns this count is unknown: "+err.Error())
		}
		s.autoScalers[id.namespace] = all
	}
	if err := s.listErrors[id.namespace]; err != nil {
		s.skip(i, err.Error())
	}
	for n := range all {
		a := &all[n]
		if a.Spec.DryRun || targetOf(a) != id || !linter.ResetsCount(a, d.Document) {
			continue
		}
		message := fmt.Sprintf("AutoScaler %q in the cluster owns this count, but %s", a.Name, linter.CountAdvice(a, d.Document))
		f := i.addFinding(LevelNote, RuleServer, d.kind.ReplicasField(), message)
		f.Check = lint.SetsReplicas
		f.Reason = linter.CountAcceptance(a, d.Document)
		return
	}
}

func (s *server) listAutoScalers(ctx context.Context, namespace string) ([]v1alpha1.AutoScaler, error) {
	if s.connErr != nil {
		return nil, s.connErr
	}
	if len(content.IsPathSegmentName(namespace)) > 0 {
		return nil, fmt.Errorf("the namespace %q is invalid", namespace)
	}
	var list v1alpha1.AutoScalerList
	err := s.client.List(ctx, &list, client.InNamespace(namespace))
	s.noteConnection(err)
	if s.lookupErr == nil && isFailedRead(err) && !apierrors.IsNotFound(err) { // discovery may still list a deleted CRD
		s.lookupErr = fmt.Errorf("list the AutoScalers of namespace %s at %s: %w", namespace, s.host, err)
	}
	return list.Items, err
}
