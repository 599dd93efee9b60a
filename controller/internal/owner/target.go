package owner

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/memo"
	"example.com/platform/autoscale-operator/controller/internal/target"
)

// State is what a process remembers about an AutoScaler's workload, to save work.
type State struct {
	// scalable is the workload that is not known to lack a scale subresource.
	scalable types.UID
	writers  memo.Of[memo.Version, target.Writers]
	// zeroFailed is set if the last attempt to scale was one to 0, and failed.
	zeroFailed bool
}

// RetriesZero reports whether writing this count would repeat a failed attempt to scale to 0.
func (s *State) RetriesZero(replicas int32) bool { return s.zeroFailed && replicas == 0 }

// FindTarget returns an AutoScaler's workload, or says in the target why there is nothing to scale. A workload
// without a count is accepted only if it is the owned one, whose count is then restored.
func (o *Owner) FindTarget(ctx context.Context, s *State, a *v1alpha1.AutoScaler, owned types.UID) (target.Target, error) {
	t := target.Of(a)
	kind, notEnabled := o.Kinds.Of(a.Spec.TargetRef)
	if notEnabled != nil {
		t.Missing, t.Message = v1alpha1.ReasonKindNotEnabled, notEnabled.Error()
		return t, nil //nolint:nilerr // a kind that is not enabled is a fact of the evaluation
	}
	t.Kind = kind
	w, err := workload.Get(ctx, o.Workloads, kind, t.Name, client.UnsafeDisableDeepCopy)
	switch {
	case meta.IsNoMatchError(err):
		t.Missing, t.Message = v1alpha1.ReasonTargetNotFound, fmt.Sprintf("the cluster does not serve %s of %s; install its CRD", kind.Kind, kind.APIVersion)
	case apierrors.IsNotFound(err):
		t.Missing, t.Message = v1alpha1.ReasonTargetNotFound, fmt.Sprintf("there is no %s in namespace %q", t.Key.Describe(), t.Name.Namespace)
	case err != nil:
		return t, err
	case w.GetDeletionTimestamp() != nil:
		t.Missing, t.Message = v1alpha1.ReasonTargetTerminating, t.Key.Describe()+" is being deleted"
	case !w.HasReplicas && w.GetUID() != owned:
		t.Missing, t.Message = v1alpha1.ReasonReplicasNotSet, fmt.Sprintf("%s has no %s, so its replica count is unknown; set it once: kubectl -n %s scale %s/%s --replicas=N",
			t.Key.Describe(), kind.ReplicasField(), t.Name.Namespace, kind.GroupResource(), t.Name.Name)
	case o.lacksScale(ctx, s, w):
		t.Missing, t.Message = v1alpha1.ReasonScaleNotServed, fmt.Sprintf("%s of %s has no scale subresource; add subresources.scale to that version of the CRD, "+
			"or ask the platform's administrator to list a version that has one in config.targetKinds", kind.Kind, kind.APIVersion)
	default:
		t.Describe(w)
		t.Writers = s.writers.Get(memo.VersionOf(w), func() target.Writers { return target.WritersOf(w) })
	}
	return t, nil
}

// lacksScale reports whether a custom resource has no scale subresource. It stops asking the API server once
// the answer is no, until a write finds none.
func (o *Owner) lacksScale(ctx context.Context, s *State, w *workload.Workload) bool {
	if s.scalable == w.GetUID() {
		return false
	}
	lacks := w.LacksScale(ctx, o.Client, o.Arbiter.Live)
	if !lacks {
		s.scalable = w.GetUID()
	}
	return lacks
}
