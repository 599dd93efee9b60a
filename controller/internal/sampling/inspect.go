package sampling

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/memo"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/scaling"
)

// revisionKey limits the reads of an unchanged workload's newest revision to one a minute. A failed or outdated
// response therefore does not last.
type revisionKey struct {
	workload memo.Version
	minute   int64
}

// findAvailability describes a workload whose status shows that it lacks pods or is rolling out.
func (e *reading) findAvailability() {
	w, hasStatus := e.Target.Object, e.Ready > 0 || e.Starting
	hasPreview, lacksPods := w.HasPreview(), hasStatus && e.Ready < e.Target.Replicas
	if e.Target.Replicas == 0 || e.Rollout == nil && !hasPreview && !lacksPods {
		return
	}
	a := &scaling.Availability{Ready: e.Ready, MinReady: w.MinReady(), Preview: hasPreview, NeverRaise: !isDeployment(w)}
	a.MaxUnavailable.Pods, a.MaxUnavailable.Percent = w.MaxUnavailable()
	if !w.Kind.HonorsDeletionCost() {
		a.MaxUnavailable.Pods = max(a.MaxUnavailable.Pods, 1) // Without ReplicaSets, it may replace a pod in place.
	}
	e.Availability = a
}

func isDeployment(w *workload.Workload) bool {
	return w.Kind.GroupKind() == workload.Deployment.GroupKind()
}

// Inspect adds the pods to a result that has an Availability. They are watched until an evaluation does without them.
func (r *Reader) Inspect(ctx context.Context, s *State, request Request, result *Result) {
	e, a := &reading{Request: request, state: s}, result.Availability
	s.inspected = true
	all, problem := r.findPods(ctx, e, scaling.PodRequest{})
	newest, rejection := all, e.Target.Object.Rejection()
	if isRolling := result.Rollout != nil || a.Preview; isRolling && problem.Reason == "" {
		if revision := r.newestRevision(ctx, e); revision != nil {
			newest, problem = r.selectPods(ctx, e, revision.Selector, scaling.PodRequest{})
			rejection, a.MajorityDecides = revision.Rejection, isDeployment(e.Target.Object)
		}
	}
	switch problem.Reason {
	case "":
		a.All, a.Newest = podList(all, e.Target.Object.Rejection()), podList(newest, rejection)
	case v1alpha1.ReasonAwaitingSamples:
		result.Again = min(result.Again, retry.Soon)
	default:
		result.InspectionFailure = problem.Message
	}
}

// newestRevision returns nil if the revision is not known, for example because a role lacks the permission.
func (r *Reader) newestRevision(ctx context.Context, e *reading) *workload.Revision {
	w := e.Target.Object
	if e.state.revision == nil {
		e.state.revision = &memo.Of[revisionKey, *workload.Revision]{}
	}
	return e.state.revision.Get(revisionKey{memo.VersionOf(w), e.Now.Truncate(time.Minute).Unix()}, func() *workload.Revision {
		ctx, cancel := context.WithTimeout(ctx, selectorTimeout)
		defer cancel()
		revision, err := w.NewestRevision(ctx, r.Live)
		if err != nil {
			log.FromContext(ctx).Info("the newest revision is not known, so a failing pod of any revision holds the count", "error", err.Error())
		}
		return revision
	})
}

func podList(pods []scaling.Pod, rejection workload.Rejection) *scaling.PodList {
	list := &scaling.PodList{Pods: pods, RejectedSince: rejection.Since}
	switch {
	case rejection.IsFullQuota():
		list.Rejection = scaling.ProblemNoRoom
	case rejection.Message != "":
		list.Rejection = scaling.ProblemRejected
	}
	return list
}
