package controller

import (
	"context"
	"errors"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

// scaleEvent is a write that succeeded. recommended is nil where it is not known.
type scaleEvent struct {
	target      string
	from, to    int32
	recommended *int32
	rule        string
}

func (s *scaleEvent) String() string {
	text := fmt.Sprintf("scaled Deployment %s from %d to %d", s.target, s.from, s.to)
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
	if !e.mayWrite() || e.backingOff() || e.target.replicas == to {
		return true, nil
	}
	version, err := r.writeScale(ctx, e, to)
	if err != nil {
		e.scaleError = err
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
// It returns the Deployment's resourceVersion.
func (r *Reconciler) writeScale(ctx context.Context, e *evaluation, replicas int32) (version string, err error) {
	defer r.locks.lock(e.target.key)()
	deployment := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: e.target.key.Namespace, Name: e.target.key.Name}}
	scale, err := r.verifiedScale(ctx, e, deployment)
	if err != nil {
		return "", err
	}
	scale.Spec.Replicas = replicas
	// The write may succeed without an answer. managedFields tell at the next evaluation.
	e.state.unconfirmed = &count{target: e.target.uid, replicas: e.target.replicas}
	ctx, cancel := context.WithTimeout(ctx, binding.WriteTimeout)
	defer cancel()
	err = r.Client.SubResource("scale").Update(ctx, deployment, client.WithSubResourceBody(scale), client.FieldOwner(FieldManager))
	return scale.ResourceVersion, err
}

// verifiedScale returns the Deployment's scale if the AutoScaler's spec, the Deployment with its count
// (live) and the owner (live) are those of the decision.
func (r *Reconciler) verifiedScale(ctx context.Context, e *evaluation, deployment *appsv1.Deployment) (*autoscalingv1.Scale, error) {
	ctx, cancel := context.WithTimeout(ctx, claimDeadline)
	defer cancel()
	var latest v1alpha1.AutoScaler
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(e.autoScaler), &latest); err != nil {
		return nil, err
	}
	if latest.UID != e.autoScaler.UID || latest.Generation != e.autoScaler.Generation {
		return nil, staleError("the AutoScaler's spec changed")
	}
	var scale autoscalingv1.Scale
	if err := r.Client.SubResource("scale").Get(ctx, deployment, &scale); err != nil {
		return nil, err
	}
	switch {
	case scale.UID != e.target.uid:
		return nil, staleError("the Deployment was replaced")
	case scale.Spec.Replicas != e.target.replicas:
		return nil, staleError("the replica count was changed")
	}
	// Last, because the next owner may have written the count that was just read.
	return &scale, r.Arbiter.Verify(ctx, *e.claim.ownership)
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
