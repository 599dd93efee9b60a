package controller

import (
	"context"
	"errors"
	"fmt"
	"strings"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// scaleEvent is a write that succeeded. recommended is nil where it is not known.
type scaleEvent struct {
	target      workload.Key
	from, to    int32
	recommended *int32
	rule        string
}

func (s *scaleEvent) String() string {
	text := fmt.Sprintf("scaled %s %s from %d to %d", s.target.Kind(), s.target.Name(), s.from, s.to)
	var why []string
	if s.recommended != nil {
		why = append(why, fmt.Sprintf("recommended %d", *s.recommended))
	}
	if s.rule != "" {
		why = append(why, "rule "+s.rule)
	}
	if len(why) > 0 {
		text += " (" + strings.Join(why, ", ") + ")"
	}
	return text
}

// scale writes the decided count if it differs and this AutoScaler may write.
func (r *Reconciler) scale(ctx context.Context, e *evaluation) (bool, error) {
	e.detectContention()
	to := e.decision.Replicas
	if !e.mayWrite() || e.backingOff() || e.target.replicas == to && !e.target.unset {
		return true, nil
	}
	if to < e.target.replicas && !r.ensureMarks(ctx, e) || !r.hasWriteSlot(e, true) {
		e.unchanged = true
		return true, nil
	}
	version, err := r.writeScale(ctx, e, to)
	if err != nil {
		e.scaleError = err
		if apierrors.IsNotFound(err) {
			e.state.scalable = ""
		}
		if isStale(err) {
			e.requeueAfter = conflictDelay
		}
		r.Telemetry.observeWriteError(scaleErrorReason(err))
		return true, nil
	}
	e.state.scaled(e, to, version)
	e.scaled = true
	r.Telemetry.observeWrite(e)
	return true, nil
}

// writeScale writes the count if the facts of the decision are still true. The API server checks UID and
// resourceVersion once more. Otherwise the decision is dropped and never applied to other facts.
// It returns the workload's resourceVersion.
func (r *Reconciler) writeScale(ctx context.Context, e *evaluation, replicas int32) (version string, err error) {
	defer r.locks.lock(e.bindingName())()
	marksIdle := replicas == 0 && !e.claim.binding.Spec.Idle
	if replicas == 0 {
		if err := r.setIdle(ctx, e, true); err != nil {
			return "", err
		}
	}
	scale, err := r.verifiedScale(ctx, e)
	if err != nil {
		if marksIdle {
			r.withdrawIdle(ctx, e)
		}
		return "", err
	}
	scale.Spec.Replicas = replicas
	// The write may succeed without an answer. managedFields tell at the next evaluation.
	e.state.held.writeSent(count{target: e.target.uid, replicas: e.target.replicas})
	e.state.sentRemoval = e.removalAt(replicas)
	err = r.updateScale(ctx, e.target.kind, scale)
	return scale.ResourceVersion, err
}

// updateScale is the only write to /scale. It waits as long as the API server may take, because the
// workload's lock must outlast the write.
func (r *Reconciler) updateScale(ctx context.Context, kind workload.Kind, scale *autoscalingv1.Scale) error {
	ctx, cancel := context.WithTimeout(ctx, binding.WriteTimeout)
	defer cancel()
	return kind.UpdateScale(ctx, r.Client, scale, FieldManager)
}

// verifiedScale returns the workload's scale if the AutoScaler's spec, the workload with its count
// (live) and the owner (live) are those of the decision.
func (r *Reconciler) verifiedScale(ctx context.Context, e *evaluation) (*autoscalingv1.Scale, error) {
	ctx, cancel := context.WithTimeout(ctx, claimDeadline)
	defer cancel()
	var latest v1alpha1.AutoScaler
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(e.autoScaler), &latest); err != nil {
		return nil, err
	}
	if latest.UID != e.autoScaler.UID || latest.Generation != e.autoScaler.Generation {
		return nil, staleError("the AutoScaler's spec changed")
	}
	scale, err := r.liveScale(ctx, &e.target)
	switch {
	case err != nil:
		return nil, err
	case scale.UID != e.target.uid:
		return nil, staleError("the " + e.workload().Kind() + " was replaced")
	case scale.Spec.Replicas != e.target.replicas:
		return nil, staleError("the replica count was changed")
	}
	// Last, because the next owner may have written the count that was just read.
	return scale, r.Arbiter.Verify(ctx, *e.claim.ownership)
}

// liveScale reads the scale from the API server, which cannot serve it while the count is unset.
func (r *Reconciler) liveScale(ctx context.Context, t *target) (*autoscalingv1.Scale, error) {
	if !t.unset {
		return t.kind.GetScale(ctx, r.Client, t.key)
	}
	w, err := workload.Get(ctx, r.Arbiter.Live, t.kind, t.key)
	if err != nil {
		return nil, err
	}
	if !w.HasReplicas {
		w.Replicas = t.replicas
	}
	return w.Scale(), nil
}

// staleError says that a decision came too late.
type staleError string

func (e staleError) Error() string { return string(e) + " since the decision was made" }

// isStale reports whether a write failed because the facts had changed.
func isStale(err error) bool {
	var stale staleError
	return errors.As(err, &stale) || errors.Is(err, binding.ErrOwnershipLost) || apierrors.IsConflict(err) || apierrors.IsNotFound(err)
}

// scaleErrorReason is the reason of AbleToScale after a failed write.
func scaleErrorReason(err error) string {
	switch {
	case isStale(err):
		return v1alpha1.ReasonScaleConflict
	case apierrors.IsForbidden(err):
		return v1alpha1.ReasonForbidden
	}
	return v1alpha1.ReasonScaleFailed
}
